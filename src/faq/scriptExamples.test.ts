import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parse } from '../scenario/parse.ts';
import { loadFullTranslation } from '../translations/loadFullTranslation.ts';
import { withTranslation } from '../translations/translate.ts';
import { adviceOn, splitExamples } from '../wording/scenario/advice.ts';
import { listExamples } from '../wording/scenario/reference.ts';
import { findExamples } from './scriptExamples.ts';

function adviceFor(line: string) {
  const text = `raft 1\nclients 2\n${line}`;
  const read = parse(text);
  return read.ok ? undefined : adviceOn(text, read.errors, findExamples)[0];
}

const codeOf = (line: string) => line.replace(/ *#.*/, '').trim();

/** A caption is translated, and so is left out. */
const startOf = (line: string) => codeOf(line).replace(/^note .*/, 'note');

it.each([
  ['slow disk leader 2s', 'disk followers 5..10'],
  ['reads lease', 'lease-reads on'],
  ['reads local', 'bug local-read'],
  ['expect snapshot installed', 'expect n3.snapshotIndex > 0'],
  ['await converged', 'await logs agree'],
  ['expect same leader', 'await leader; let l = leader; always leader = $l'],
  ['expect leader changed', 'await leader; let l = leader; crash $l; await leader != $l'],
  ['await another leader', 'await leader; let l = leader; crash $l; await leader != $l'],
  ['drop reply to c1', 'drop next answer servers > c1'],
  ['bug double vote', 'bug vote-twice'],
  ['mapreduce', 'job wordcount workers 3 splits 8 reduces 2'],
])('after “%s”, offers no correction, and shows “%s” first', (typed, example) => {
  const { correction, message } = adviceFor(typed)!;
  expect([correction, codeOf(message.split('\n')[1] ?? message)]).toEqual([null, example]);
  expect(message).not.toContain('You can write');
});

it.each(['frobnicate leader', 'expect purple', 'crash', 'crash purple'])(
  'keeps the list of keywords after “%s”',
  (typed) => {
    expect(adviceFor(typed)?.message).toMatch(/^[^\n]*You can write: [^\n]*$/);
  },
);

it('shows at most three examples for any words, the same in each language, and none by a number or an id', async () => {
  const chinese = await loadFullTranslation('zh-Hans');
  const words = listExamples().flatMap(({ line }) => line.match(/[a-z-]+/gi) ?? []);
  let shown = 0;
  const property = fc.property(fc.constantFrom('', 'expect'), fc.array(fc.constantFrom(...words)), (verb, picked) => {
    const typed = [verb, ...picked].join(' ');
    const examples = findExamples(typed).map(codeOf);
    shown += examples.length;
    expect(examples.length).toBeLessThanOrEqual(3);
    expect(withTranslation(chinese, () => findExamples(typed)).map(startOf)).toEqual(examples.map(startOf));
    expect(findExamples(`${typed} n2 500 # snapshot`).map(codeOf)).toEqual(examples);
  });
  await fc.assert(property, { numRuns: 100 });
  expect(shown).toBeGreaterThan(100);
});

it('lets the editor set each example apart from its explanation, in every language', async () => {
  const split = () => splitExamples(adviceFor('slow disk leader 2s')?.message ?? '');
  expect(split().text).toMatch(/Similar examples:$/);
  expect(split().examples[0]).toEqual({ code: 'disk followers 5..10', explanation: 'a slow disk: ms for each write' });
  const chinese = withTranslation(await loadFullTranslation('zh-Hans'), split).examples;
  expect(chinese.map(({ code }) => code)).toEqual(split().examples.map(({ code }) => code));
  expect(chinese[0]?.explanation).toMatch(/磁盘/);
});
