// Scenarios as people type and paste them: each gives the same scenario as the clean text, or a message at the right place.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertySuites } from '../../scripts/suites.ts';
import { decodeText } from '../files/decodeText.ts';
import { printable } from '../files/printable.ts';
import { serverProcesses } from '../model/scenario/processes.ts';
import { DEFAULT_SETUP, SETUP_OPTIONS } from '../model/scenario/setup.ts';
import { encodingProblemText } from '../wording/problems/encoding.ts';
import { commandArbitrary } from './arbitrary.fixture.ts';
import { formatError, parseErrorsOf } from './errors.fixture.ts';
import { parse, parseCondition } from './parse.ts';
import { print } from './print.ts';
import { printCommand } from './printCommand.ts';
import { reparse } from './sourceText.ts';

const CLEAN = `raft 1
nodes 5  seed 42  latency 10..30

await leader within 5000
let old = leader
partition $old, any follower | rest # 1
call c1 put x 1; heal
call c1 put "k 2" "3;4"
repeat 2 { drop next AppendEntries n1 > n2; call c1 put y 2}
cut n1 <> n2
@900 expect n1.currentTerm >= 1 - 1
expect snapshotSize of n1 <= 9
expect $old.commitIndex != 7
expect answer c1 = "3;4"
await violation I5
`;

/** What a text means, without the text itself. */
function meaning(text: string) {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return { ...parsed.scenario, source: null };
}

function errors(text: string): string[] {
  return parseErrorsOf(text).map(({ line, column, message }) => `${line}:${column} ${message}`);
}

const fullWidth = (character: string) => String.fromCharCode(character.charCodeAt(0) + 0xfee0);
const outsideQuotes = (pattern: RegExp, change: (found: string) => string) =>
  CLEAN.replace(/"[^"]*"|[^"]+/g, (part) => (part.startsWith('"') ? part : part.replace(pattern, change)));
const KEYWORD = /\b(?!old\b)[a-z]\w+/gi;

describe('a scenario means the same', () => {
  it.each(
    Object.entries({
      'with CRLF': CLEAN.replaceAll('\n', '\r\n'),
      'with CR': CLEAN.replaceAll('\n', '\r'),
      'with line separators': CLEAN.replaceAll('\n', '\u2028'),
      'with a byte order mark': `\ufeff${CLEAN}`,
      'in capitals': outsideQuotes(KEYWORD, (word) => word.toUpperCase()),
      'with capital first letters': outsideQuotes(KEYWORD, (word) => word.charAt(0).toUpperCase() + word.slice(1)),
      'with English quotes': CLEAN.replace(/"(.*?)"/g, '“$1”'),
      'with German quotes': CLEAN.replace(/"(.*?)"/g, '„$1“'),
      'with one curly quote of two': CLEAN.replace(/"(.*?)"/g, '"$1”'),
      'with full-width punctuation': outsideQuotes(/[#{};,|=<>!@$.-]/g, fullWidth),
      'with full-width digits': outsideQuotes(/(?<![xy] )\d/g, fullWidth),
      'with tabs': outsideQuotes(/ /g, () => '\t'),
      'with no-break and wide spaces': outsideQuotes(/ /g, () => '\xa0\u3000'),
      'with zero-width spaces': outsideQuotes(/ |\n/g, (blank) => `\u200b${blank}\u200b`),
      'with dashes, ellipses and signs': CLEAN.replace('-', '–')
        .replace('..', '…')
        .replace('>=', '≥')
        .replace('!=', '≠'),
    }),
  )('%s', (_, text) => expect(meaning(text)).toEqual(meaning(CLEAN)));

  it('in a Markdown fence, and its lines keep their numbers', () => {
    const quoted = `\`\`\`\n${CLEAN}\`\`\``.replace(/^/gm, '> ');
    for (const fenced of [`\`\`\`raft\n${CLEAN}\`\`\`\n`, `~~~\n${CLEAN}~~~`, `\`\`\`\n${CLEAN}`, quoted]) {
      expect(meaning(fenced)).toEqual(meaning(`\n${CLEAN}`));
      const prose = `Raft 1 is "easy:\n\`\`\`sh\nnpm start\n\`\`\`\n${fenced}`;
      expect(meaning(prose)).toEqual(meaning(`\n\n\n\n\n${CLEAN}`));
    }
  });

  it('when a fenced one is given another seed and a command by hand', () => {
    const parsed = parse('Try:\n```\nRAFT 1\nSeed 1\n```\nEnjoy!');
    if (!parsed.ok) throw new Error('not read');
    const { userCommands } = meaning('raft 1\nby hand\n@5 heal');
    const setup = { ...parsed.scenario.setup, seed: 2 };
    expect(reparse({ ...parsed.scenario, setup, userCommands })).toMatchObject({ scenario: { setup, userCommands } });
  });
});

describe('other spellings of options and commands', () => {
  const switches = Object.values(SETUP_OPTIONS).filter(({ kind }) => kind === 'switch' || kind === 'order');
  const starts = [...switches.map(({ keyword }) => keyword), 'heal; switch prevote', 'job wordcount backups'];

  it.each([
    ['on', ['yes', 'True', 'ENABLED'], starts],
    ['off', ['no', 'False', 'disabled'], [...starts, 'workload', 'nemesis', 'job wordcount map-sleep']],
  ])('mean %s', (word, others, lines) => {
    for (const line of lines)
      for (const other of others)
        expect(meaning(`raft 1\n${line} ${other}`)).toEqual(meaning(`raft 1\n${line} ${word}`));
  });

  it('never get the opposite as a suggestion', () => {
    expect(errors('raft 1\nheal\nbug no no-dedup')[0]).toMatch(/Did you mean "off"/);
  });

  it.each([
    'Conflict-Hints off  CHECK-quorum on  PreVote on  NoOp off',
    'vary PreVote on | Read-Index on',
    'job wordcount Task-Timeout 500',
    'Bug No-Dedup',
    'TimeOut n1; Give-Up c1; Switch PreVote On; expect Harm Double-Append',
  ])('may have capitals: %s', (line) => {
    const withoutLabels = (text: string) => {
      const scenario = meaning(`raft 1\n${text}`);
      return { ...scenario, rows: scenario.rows?.map(({ setup }) => setup) };
    };
    expect(withoutLabels(line)).toEqual(withoutLabels(line.toLowerCase()));
  });

  it('take `duplicate next` for the command, and `duplicate 5%` for the option', () => {
    const { setup, script } = meaning('raft 1\nduplicate 5%\nduplicate next RequestVoteReply n2 > n1');
    expect([setup.duplicate, script.length]).toEqual([50, 1]);
  });

  for (const [runs, suite] of propertySuites({ seed: 3, numRuns: 300 }))
    it('let any command be the first line of the script', suite, async () => {
      const asFirstLine = fc.property(commandArbitrary(DEFAULT_SETUP), (command) => {
        const line = printCommand(command);
        fc.pre(parse(`raft 1\nheal\n${line}`).ok);
        expect(meaning(`raft 1\n${line}`).script[0]?.action).toEqual(
          meaning(`raft 1\nheal\n${line}`).script[1]?.action,
        );
      });
      await fc.assert(asFirstLine, runs);
    });
});

describe('what the writer has chosen stays as it is', () => {
  it.each([
    'None',
    'Heal',
    '你好，世界',
    '你好；世界',
    '你好；',
    'a；b',
    '１',
    '＃1',
    'a–b…',
    '“a',
    'it’s',
    '👩\u200d💻',
  ])('the value %s', (value) => {
    const bare = meaning(`raft 1\ncall c1 cas ${value} ${value} ${value}`);
    expect(bare.script[0]?.action).toMatchObject({ command: { call: { key: value, expected: value, value } } });
  });

  it('captions, code, names and texts in quotes', () => {
    const { title, setup, script } = meaning(
      'raft 1\ntitle “A” Title；＃1…\njob grep "“a” b" input Text\nstop Leader\nlet myName = w1\nrule adoptTerm {\n  // “A”；\n  ```\n}',
    );
    expect(title).toBe('“A” Title；＃1…');
    expect(setup.job).toMatchObject({ pattern: '“a” b', input: { name: 'Text' } });
    expect(script.map(({ action }) => action)).toMatchObject([
      { text: 'Leader' },
      { name: 'myName' },
      { command: { code: '// “A”；\n```' } },
    ]);
  });

  it('a Chinese lesson, also when it’s printed', () => {
    const lines = [
      'title 第一课：选举',
      'stop “你好”，世界；好｛的｝',
      'question 会丢吗？ {',
      '  choice 会',
      '    correct',
    ];
    const text = ['raft 1', ...lines, '    because 对。', '  choice 不会', '    because 错！', '}', 'reveal'].join(
      '\n',
    );
    const typed = text
      .replace(' {', '｛')
      .replace('\n}', '\n｝')
      .replace(/^( *\w+) /gm, '$1\u3000');
    expect(print({ ...meaning(typed), source: '' }).replaceAll('\n\n', '\n')).toBe(`${text}\n`);
  });

  it('values that would now be read otherwise without quotes, when they are printed', () => {
    const scenario = meaning('raft 1\ncall c1 put "“a”" "1；heal"');
    const printed = meaning(print({ ...scenario, source: '' }));
    expect(printed.script[0]?.action).toEqual(scenario.script[0]?.action);
  });

  it('the names of a recording’s servers', () => {
    const setup = { ...DEFAULT_SETUP, servers: 2, processes: serverProcesses(1, ['S0', 'S1']) };
    expect(parseCondition('S1.currentTerm > 1', setup)).toMatchObject({ ok: true });
  });
});

describe('an error', () => {
  it('has the line and column of the text as it was written', () => {
    expect(errors('Try:\r> ```\r> RAFT 1\r> \u200bHEAL； Crsh n1\r> ```')).toEqual([
      '4:10 Expected a command, but found "Crsh". Did you mean "crash"?',
    ]);
  });

  it('names the cause', () => {
    expect(errors('```\nraft 1\n```\n```\nraft 1\n```')[0]).toMatch(/^4:1 A second scenario .* line 1/);
    expect(errors('raft 1\nheal\n```')[0]).toMatch(/^3:1 .*Markdown fence/);
    expect(errors('raft 1\nexpect value x＝1 on all')[0]).toMatch(/^2:.*The ＝ in x＝1 .* Write = instead/);
    expect(errors('raft 1\ncall c1 put x ‘a b’')[0]).toMatch(/^2:18 .*The ‘ in ‘a .* quotes/);
  });

  it.each([
    ['title：我的课', 'The Chinese mark ： has no meaning'],
    ['heal。', 'The Chinese mark 。 has no meaning'],
    ['await leader。', 'The Chinese mark 。 has no meaning'],
    ['crash（n1）', 'The Chinese mark （ has no meaning'],
    ['cut n1 》 n2', 'Write > instead'],
    ['repeat 2 【', 'Write { instead'],
    ['wait 100～200', 'Write .. instead'],
    ['stop这是讲解。', 'Put a space after "stop"'],
    ['await n1。x = 1', 'Expected a field'],
  ])('names what a Chinese keyboard has made of %s', (line, message) => {
    expect(errors(`raft 1\n${line}`)).toEqual([expect.stringContaining(message)]);
  });

  for (const [runs, suite] of propertySuites({ seed: 7, numRuns: 500 }))
    it('is all that a mangled file can cause, and it is safe to print', suite, async () => {
      const piece = fc.constantFrom(...'“”„"\\；｛｝＃＝…\r\n\t\u200b\u202e\x1b\0{}A１', '\n```\n', '\n> ', '');
      const edit = fc.tuple(fc.nat(CLEAN.length), fc.nat(9), piece);
      const damage = fc.array(fc.tuple(fc.nat(CLEAN.length), fc.nat(255)), { maxLength: 1 });
      const encoding = fc.constantFrom('utf8', 'utf8', 'utf16le', 'latin1');
      const mangled = fc.property(fc.array(edit, { maxLength: 6 }), encoding, damage, (edits, saveAs, flips) => {
        const edited = edits.reduce((text, [at, cut, put]) => text.slice(0, at) + put + text.slice(at + cut), CLEAN);
        const bytes = Buffer.from(edited, saveAs);
        for (const [at, byte] of flips) bytes[at] = byte;
        const decoded = decodeText(bytes);
        if (!decoded.ok) return void expect(encodingProblemText(decoded)).toMatch(/UTF-8\.$/);
        const parsed = parse(decoded.text);
        if (parsed.ok) return void expect(reparse(parsed.scenario)).toEqual(parsed);
        for (const { line, column, message } of parsed.errors.map(formatError)) {
          expect(column).toBeLessThanOrEqual((decoded.text.split('\n')[line - 1] as string).length + 1);
          expect(printable(message)).toBe(message);
        }
      });
      await fc.assert(mangled, runs);
    });
});
