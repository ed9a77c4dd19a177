import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { propertySuites } from '../../../scripts/suites.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import { decodeText } from '../../files/decodeText.ts';
import { DEFAULT_LINK_VIEW, decodeLink, encodeLink, linkSource, textOfLink } from '../../links/link.ts';
import { at } from '../../model/base/list.ts';
import { ENGINE_VERSION } from '../../model/base/version.ts';
import { machineData } from '../../model/kv/kv.ts';
import { DEFAULT_SETUP } from '../../model/scenario/setup.ts';
import { serversOf, type World } from '../../model/world.ts';
import { parseCommand } from '../../scenario/parse.ts';
import { printCommand } from '../../scenario/printCommand.ts';
import { scenarioSourceText } from '../../scenario/sourceText.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { withUserCommands } from '../store/selectors.ts';
import { expandShortForm, looksLikeRequest, parseRequest, retryOnMissingKey } from './typedRequest.ts';

const request = (typed: string): ReturnType<typeof parseRequest> =>
  parseRequest(expandShortForm(typed), 'c1', DEFAULT_SETUP);

it.each([
  ['put lang C#', 'c1 put lang "C#"'],
  ['put msg hi!', 'c1 put msg "hi!"'],
  ['put face =)', 'c1 put face "=)"'],
  ['put pw "***" to n2', 'c1 put pw *** literal to n2'],
  ['vput stars 5* 0', 'c1 vput stars 5* literal 0'],
  ['cas C# none a=b', 'c1 cas "C#" none "a=b"'],
  ['put x=5', 'c1 put x 5'],
  ['put x = 5', 'c1 put x 5'],
  ['x=5', 'c1 put x 5'],
  ['delete=del', 'c1 put delete del'],
  ['c1 "a b" += "1"', 'c1 append "a b" 1'],
  ['城市＝上海', 'c1 put 城市 上海'],
  ['ｃ１ “a b” ＋＝ １', 'c1 append "a b" １'],
  ['put x＝5 to n2', 'c1 put x 5 to n2'],
  ['set x ＝ 5', 'c1 put x 5'],
  ['x＝a＝b', 'c1 put x a＝b'],
  ['a＝b=c', 'c1 put a＝b c'],
  ['put a＝b c', 'c1 put a＝b c'],
  ['get a＝b', 'c1 get a＝b'],
  ['del x', 'c1 delete x'],
  ['set name Ada', 'c1 put name Ada'],
  ['c1 SET x=5 to n2', 'c1 put x 5 to n2'],
  ['set = 5', 'c1 put set 5'],
  ['cas none none "none"', 'c1 cas none none none'],
  ['delete none', 'c1 delete none'],
])('reads %s', (typed, line) => {
  const command = request(typed);
  expect(typeof command === 'string' ? command : printCommand(command)).toBe(`call ${line}`);
});

it('takes read for get, and write for put, but only from a client', () => {
  expect(['read x', 'c2 Write x 1', 'read = 5'].map((typed) => request(typed))).toEqual(
    ['get x', 'c2 put x 1', 'put read 5'].map((typed) => request(typed)),
  );
  expect(looksLikeRequest('read me')).toBe(false);
});

it.each(['x!=5', 'x==5', 'x＝＝5', 'x！＝5', 'x-=1', 'incr age', 'settle x 1'])(
  'names the usual operations for %s',
  (typed) => {
    expect(request(typed)).toBe('Begin with put, get, append, cas or delete.');
  },
);

it.each(['cas lock me none', 'cas lock me none to n2', 'put lock none', 'lock=none', 'vput lock none 0'])(
  'doesn’t store a text for %s',
  (typed) => {
    expect(request(typed)).toContain('send “delete lock”');
  },
);

it.each([
  ['', 'cas lock nil alice', 'cas lock none alice'],
  ['', 'c2 cas "a b" "" "none"', 'c2 cas "a b" none "none"'],
  ['', 'cas lock none alice', undefined],
  ['call c2 put lock bob; await answered', 'cas lock nil alice', undefined],
])('offers none to a cas only if its key was missing (%#)', (before, typed, offer) => {
  const run = (...requests: string[]) => {
    const calls = requests.map((one) => `call ${/^c\d/.test(one) ? '' : 'c1'} ${one}; await answered`);
    return runTrial(read(['raft 1', 'nodes 1  clients 2', before, ...calls, 'end'].join('\n')), { until: null }).world;
  };
  expect(retryOnMissingKey(typed, 'c1', run(typed))?.text).toBe(offer);
  if (offer) expect(at(run(typed, offer).operations, 1)?.result?.ok).toBe(true);
});

it.each(['set', 'x=', 'put =5', 'put x "a"#b', 'put x 1; get x', 'x = 2 if 1'])('refuses %s', (typed) => {
  expect(request(typed)).toContain('Example');
});

it.each([
  ['x C#', 'C'],
  ['x "5*"', '5*'],
  ['x ＝1', '＝1'],
  ['x literal', 'literal'],
  ['x=1', '1'],
])('keeps comments and wildcards in a script: put %s', (rest, value) => {
  const parsed = parseCommand(`call c1 put ${rest}`, DEFAULT_SETUP);
  expect(parsed).toHaveProperty('command.call', { type: 'put', key: 'x', value, expected: null });
});

const part = fc.oneof(
  fc.constantFrom(...'#*=;{}!,|\\"“”\'$%&+ ＃；｝＝\u200b\ufeff\u2028\0', 'none', 'to', 'literal', '```'),
  fc.string({ unit: 'binary', maxLength: 2 }),
);
const text = fc.oneof(
  fc.constantFrom('__proto__', 'constructor', '5*'),
  fc.string({ unit: part, maxLength: 4 }),
  fc.string({ unit: part, maxLength: 2 }),
);

/** Has quotes only where a user can't do without them. */
const asTyped = (word: string, needsQuotes: RegExp): string =>
  needsQuotes.test(word) || /^$|\s|^["“”„＂]/.test(word)
    ? `"${word.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`
    : word;

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 200 })) {
  it(`a value comes back from get, also in a link and a file (${runs.numRuns} runs)`, suite, async () => {
    const comesBack = fc.property(text, text, async (key, value) => {
      const { session, state } = testSession();
      await session.load(read('raft 1\nnodes 1\ntimeout n1'));
      await session.seek({ tick: 50 });
      for (const typed of [`put ${asTyped(key, /=/)} ${asTyped(value, /^(=|none)$/)}`, `get ${asTyped(key, /=/)}`]) {
        const command = request(typed);
        if (typeof command === 'string') throw new Error(command);
        await session.perform(command);
      }
      const until = { tick: 300 };
      await session.seek(until);
      const scenario = withUserCommands(state());
      const link = { ...linkSource(scenario, null), engine: ENGINE_VERSION, cursor: null, fingerprint: null };
      const opened = decodeLink(`#${encodeLink({ ...link, view: DEFAULT_LINK_VIEW })}`);
      const file = decodeText(new TextEncoder().encode(scenarioSourceText(scenario)));
      const texts = [opened.ok ? textOfLink(opened.link) : '', 'text' in file ? file.text : ''];
      for (const world of [state().world as World, ...texts.map((one) => runTrial(read(one), { until }).world)]) {
        expect(at(world.operations, 1)?.result?.value).toBe(value);
        expect(serversOf(world).flatMap(({ machine }) => Object.entries(machineData(machine)))).toEqual([[key, value]]);
      }
    });
    await fc.assert(comesBack, runs);
  });
}
