// The everyday forms of a file give the result of the clean one, and no change to a file makes an importer crash.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertySuites } from '../../../scripts/suites.ts';
import { judgeRecordingFile } from '../findings/judgeRecordingFile.ts';
import { examineFileAsJson, fileErrorText } from './examine.fixture.ts';
import { runGeneratorToEnd } from './importer.ts';
import { openRecordingFile } from './openRecording.ts';
import { ETCD_RUN, labHistoryForKey, labTesterHtml, RAFT_VIZ_RUN, stepTexts } from './samples.fixture.ts';
import {
  openRecordingBytes,
  openRecordingText,
  type RawTraceLine,
  smallCorrectTrace,
  toNdjson,
} from './traceSteps.fixture.ts';

const SAMPLES = { trace: smallCorrectTrace().lines, etcd: ETCD_RUN, 'RAFT-VIZ': RAFT_VIZ_RUN };

type Form = (lines: readonly RawTraceLine[]) => string | Uint8Array;
const each =
  (write: (json: string, i: number) => string): Form =>
  (lines) =>
    lines.map((line, i) => write(JSON.stringify(line), i)).join('\n');

const FORMS: Readonly<Record<string, Form>> = {
  'UTF-16': (lines) => Buffer.from(`\ufeff${toNdjson(lines)}`, 'utf16le'),
  'a BOM and CR LF': (lines) => `\ufeff${toNdjson(lines).replaceAll('\n', '\r\n')}`,
  CR: (lines) => toNdjson(lines).replaceAll('\n', '\r'),
  'a Markdown fence': (lines) => `My run:\n\`\`\`json\n${toNdjson(lines)}\`\`\`\n`,
  'an open brace in the output before each indented line': each((json) => `{\n  10:15:00 ${json}`),
  'much output before it': (lines) => '10:15:00 S1 starting\n'.repeat(2000) + toNdjson(lines),
  'other output between': each((json) => `${json}\n\nconfig: {\n{"level":"info","ts":1,"event":"tick"}\nS1 {2 [a]}`),
  'a prefix, a suffix and colours': each((json) => `\u001b[32m10:15:00\u001b[0m [{main}] {"a":1} ${json} (raft.go:7)`),
  'a logger’s JSON around it': each((json) => JSON.stringify({ log: `${json}\n`, stream: 'stdout' })),
  'a logger’s quotes around it': each((json) => `level=info msg=${JSON.stringify(json)}`),
  'numbers in quotes': each((json) => json.replace(/:(-?[\d.]+|true|false)(?=[,}])/g, ':"$1"')),
  'one array': (lines) => JSON.stringify(lines),
  'a pretty array': (lines) => JSON.stringify(lines, null, 2),
  'an array in an object': (lines) => JSON.stringify({ events: lines }, null, 2),
  'pretty objects': (lines) => lines.map((line) => JSON.stringify(line, null, '\t')).join('\n'),
  'no line ends': (lines) => toNdjson(lines).replaceAll('\n', ''),
  'a cut last line': (lines) => toNdjson(lines) + JSON.stringify(lines.at(-1)).slice(0, 45).slice(0, -2),
};

describe.each(Object.entries(SAMPLES))('%s', (_, lines) => {
  const clean = toNdjson(lines);

  it.each(Object.entries(FORMS))('is the same with %s', (name, form) => {
    const outcome = name === 'a cut last line' ? 'part' : 'ok';
    const file = form(lines);
    expect(stepTexts(typeof file === 'string' ? openRecordingText(file) : openRecordingBytes(file))).toEqual(
      stepTexts(openRecordingText(clean)),
    );
    expect(examineFileAsJson(file)).toMatchObject([{ outcome, checked: examineFileAsJson(clean)[0]?.checked }]);
  });

  it('twice in a file is two runs, also if the first was cut off', () => {
    const steps = examineFileAsJson(clean)[0]?.steps;
    expect(examineFileAsJson(`${clean}${JSON.stringify(lines.at(-1)).slice(0, -3)}${clean}`)).toMatchObject([
      { run: 1, line: 1, outcome: 'part', steps, remarks: [{ code: 'cut-line', line: lines.length + 1 }] },
      { run: 2, line: lines.length + 1, outcome: 'ok', steps, remarks: [] },
    ]);
  });

  it.each([
    ['utf8', 'utf16le'],
    ['utf16le', 'utf8'],
  ] as const)('in %s isn’t ok if a run in %s was appended', (first, second) => {
    const file = Buffer.concat([Buffer.from(`\ufeff${clean}`, first), Buffer.from(clean, second)]);
    expect(examineFileAsJson(file)).toMatchObject([{ outcome: 'part' }]);
  });

  it('names the lines that it leaves out, and isn’t ok if one was an event', () => {
    const file = each((json, i) => (i === 1 ? `${json}\nhello` : i === lines.length - 2 ? json.slice(0, -5) : json));
    expect(examineFileAsJson(file(lines))).toMatchObject([
      {
        outcome: 'part',
        remarks: expect.arrayContaining([
          { code: 'other-lines', count: 1, line: 3 },
          { code: 'damaged-lines', count: 1, line: lines.length },
        ]),
      },
    ]);
  });
});

describe('a mangled file gives a verdict or a message', () => {
  const annotations = [{ Tag: '$ Failure', Start: 100, End: 200, Description: 'partition = [1] [0] / crash = [2]' }];
  const files = {
    ...Object.fromEntries(Object.entries(SAMPLES).map(([name, lines]) => [name, toNdjson(lines)])),
    'the lab’s page': labTesterHtml({ Partitions: [labHistoryForKey(1)], Annotations: annotations }),
    'printed lines': '004127 TIMR S2 timer 5\n004128 VOTE S2 asks S0, term 3\n10:15:02.004117 [1] leads\n',
  };
  const ODD = [
    '-1',
    '0',
    '1',
    '2',
    '7',
    '0.5',
    '1e99',
    '4000000000',
    '9007199254740991',
    'null',
    'true',
    '""',
    '"n1"',
  ].concat([
    '"__proto__"',
    '"constructor"',
    '[]',
    '[null]',
    '[{}]',
    '{}',
    '{"toString":1}',
    '{"@":"9-1"}',
    '{"@":"1-900"}',
    '{',
    '"',
    '\n',
  ]);
  const place = fc.nat({ max: 100_000 }).map((n) => n * 7919);
  const edits = fc.array(fc.tuple(fc.nat({ max: 5 }), place, place, fc.constantFrom(...ODD)), {
    minLength: 1,
    maxLength: 6,
  });

  function mangled(text: string, [how, a, b, odd]: readonly [number, number, number, string]): string {
    const lines = text.split('\n');
    if (how === 0) return lines.toSpliced(a % lines.length, 1).join('\n');
    if (how === 1) return lines.toSpliced(a % lines.length, 0, lines[b % lines.length] ?? '').join('\n');
    if (how === 2) return text.slice(0, a % (text.length + 1)) + odd + text.slice((a % (text.length + 1)) + (b % 20));
    const values = [...text.matchAll(/(?<=:)("[^"]*"|[\w.-]+|\{[^{}]*\})/g)];
    const value = values[a % values.length];
    return value ? text.slice(0, value.index) + odd + text.slice(value.index + value[0].length) : text;
  }

  for (const [runs, suite] of propertySuites({ seed: 31, numRuns: 200 }))
    it.each(Object.entries(files))('%s', suite, async (_, file) => {
      const property = fc.property(edits, (changes) => {
        const text = changes.reduce(mangled, file);
        expect(fileErrorText(text) ?? 'x has a verdict').toMatch(/^x\b/);
      });
      await fc.assert(property, runs);
    });
});

describe('of several runs, the page shows', () => {
  const wrong = smallCorrectTrace().add({ e: 'apply', n: 2, index: 1, command: 'y' });
  const shown = (corrections = {}) => {
    const opening = openRecordingFile('x');
    opening.push(
      new TextEncoder().encode(toNdjson([...smallCorrectTrace().lines, ...wrong.lines, ...smallCorrectTrace().lines])),
    );
    return runGeneratorToEnd(judgeRecordingFile(opening, corrections)).info;
  };

  it('the first that fails', () => {
    expect(shown()).toMatchObject({ run: 2, runs: [{ outcome: 'ok' }, { outcome: 'fail' }, { outcome: 'ok' }] });
  });

  it('the one that the user chooses', () => expect(shown({ run: '3' })).toMatchObject({ run: 3, findings: [] }));
});

it.each([
  [5, 'fail'],
  [3, 'ok'],
])('a trace of an election alone, with two votes of %i, is judged: %s', (of, outcome) => {
  const lines = [
    ...Array.from({ length: of }, (_, n) => ({ t: 0, e: 'boot', n, life: 1, of })),
    { t: 1000, e: 'state', n: 0, is: { state: 'Candidate', currentTerm: 1, votedFor: 0 } },
    {
      t: 2000,
      e: 'call',
      id: 1,
      from: 0,
      to: 1,
      m: 'RequestVote',
      args: { term: 1, candidateId: 0, lastLogIndex: 0, lastLogTerm: 0 },
    },
    { t: 3000, e: 'recv', id: 1 },
    { t: 4000, e: 'state', n: 1, is: { state: 'Follower', currentTerm: 1, votedFor: 0 } },
    { t: 5000, e: 'reply', id: 1, is: { term: 1, voteGranted: true } },
    { t: 6000, e: 'state', n: 0, is: { state: 'Leader' } },
    { t: 7000, e: 'back', id: 1, ok: true },
  ];
  expect(examineFileAsJson(toNdjson(lines))).toMatchObject([
    { outcome, checked: expect.arrayContaining(['election-majority']) },
  ]);
});
