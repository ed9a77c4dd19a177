// Which lines a report on a recording has.
import { expect, it } from 'vitest';
import { examineFile } from '../../importers/examine.fixture.ts';
import type { Explanation, Finding, RecordingInfo } from '../../recording/recording.ts';
import { findingCodeLines } from './codeReport.ts';
import { traceWithFindingIn } from './source.fixture.ts';
import { createFolderReport } from './traceFolder.ts';
import { recordingJson } from './traceJson.ts';
import { traceReportHeading, traceReportLines } from './traceReport.ts';

const base = examineFile(traceWithFindingIn('raft/raft.go'))[0] as RecordingInfo;
const wrong = base.firstWrong as Finding;
const info = (changes: Partial<RecordingInfo>): RecordingInfo => ({
  ...base,
  title: 'T',
  endsAt: 1260,
  verdict: null,
  ...changes,
});
const textOf = (changes: Partial<RecordingInfo>) => traceReportLines('x', info(changes), 1, () => null).join('\n');
const because = (cause: Finding | null, changes: Partial<Explanation> = {}) => ({
  explanation: {
    message: 'a\nb',
    failure: 'terms-change',
    cause,
    signs: [],
    ruledOut: [],
    step: 0,
    ...changes,
  } as const,
});

it.each<[Partial<RecordingInfo>, number, string]>([
  [{}, 1, 'FAIL x: T, 3 servers, 1.3 s'],
  [{ outcome: 'part', run: 2, line: 9 }, 2, 'part x, run 2 (line 9): T, 3 servers, 1.3 s'],
  [{ outcome: 'unchecked', servers: [], untold: ['times'] }, 1, 'none x: T'],
])('a run with %j, of %i, has the heading “%s”', (changes, runs, heading) => {
  expect(traceReportHeading('x', info(changes), runs)).toBe(heading);
});

it.each([
  ['rule rule rule rule rule', 0, '1 2 3'],
  ['rule rule rule rule hint', 0, '1 2 3 5'],
  ['hint hint hint rule rule', 3, '1 2 3 4'],
])('of the findings %s, with the first broken rule at %i, those of the steps %s are in full', (kinds, first, steps) => {
  const findings = kinds.split(' ').map((kind, i) => ({ ...wrong, kind: kind as 'rule', step: i + 1 }));
  const text = textOf({ findings, firstWrong: findings[first] ?? null });
  expect([...text.matchAll(/^ {5}\S.*step (\d), .*\n {7}/gm)].map(([, step]) => step).join(' ')).toBe(steps);
});

it.each<[string, Partial<RecordingInfo>, RegExp, RegExp]>([
  [
    'one time',
    { findings: [{ ...wrong, times: 1, at: 500, step: 4 }] },
    /0\.5 s, step 4, first broken rule/,
    /times\)|incomplete/,
  ],
  [
    'two times',
    { findings: [{ ...wrong, times: 2 }], firstWrong: null },
    /, broken rule: .* \(2 times\)/,
    /first broken/,
  ],
  [
    'a hint without times',
    { findings: [{ ...wrong, kind: 'hint' }], untold: ['times'] },
    /\n {5}step \d+, hint: /,
    / s, step/,
  ],
  ['a cause', because(wrong), /The test said: a b\n.*likely cause, first broken rule/s, /can’t tell|Ruled out/],
  ['no message', because(null, { message: null }), /doesn’t have the test’s message/, /The test said|likely cause/],
  ['no failure', { outcome: 'ok', findings: [], firstWrong: null, obstacle: null }, /^ok .*$/, /checked/],
])('a report with %s', (_, changes, said, unsaid) => {
  expect(textOf(changes)).toMatch(said);
  expect(textOf(changes)).not.toMatch(unsaid);
});

it.each([
  [null, true],
  [wrong, false],
])('after a failure, unchecked rules get a line only if the cause is unknown (%#)', (cause, hasLine) => {
  const obstacle = { code: 'no-logs', rules: 9, field: null } as const;
  expect(textOf({ ...because(cause), obstacle }).includes('9 rules weren’t checked')).toBe(hasLine);
});

it('a cut file takes one more line', () => {
  expect(textOf({ isCut: true }).split('\n').length - textOf({ isCut: false }).split('\n').length).toBe(1);
});

it.each([
  [140, ''],
  [141, '…'],
])('a line of code with %i characters ends in “%s”', (length, ending) => {
  const find = () => ({ line: 5, source: { lines: Array(5).fill('x'.repeat(length)) } });
  expect(findingCodeLines(wrong, find)).toContain(`>    5 | ${'x'.repeat(140 - ending.length)}${ending}`);
});

it('a folder’s summary has failures first, and counts messages that differ only in numbers together', () => {
  const report = createFolderReport();
  const good = info({ outcome: 'ok', firstWrong: null, findings: [] });
  const failed = ['index 1', 'index 22'].map((message) => info(because(null, { message })));
  const lines = [good, good, good, { ...good, findings: [wrong] }, ...failed].map((one) => report.linesOf('x', one, 1));
  expect(lines[1]).toEqual([traceReportHeading('x', good, 1)]);
  expect(report.summary(0).join('\n')).toMatch(
    /^\nOf 6 runs, 2 failed:\n {3}2 no known cause for “index N”.*\n {3}3 no broken rule\n {3}1 only a hint/,
  );
});

it('--json leads with the user’s line, not with the tester’s', () => {
  const [pointer] = wrong.code as [Finding['code'][number]];
  const own = { ...pointer.place, file: 'kvraft1/client.go', from: null };
  const inTester = (from: typeof own | null) => ({ ...pointer, place: { ...own, file: 'tester1/clnts.go', from } });
  const finding = { ...wrong, code: [inTester(null), inTester(own)] };
  const json = recordingJson(info({ findings: [finding], firstWrong: finding, ...because(finding) }));
  for (const one of [json.findings[0], json.firstWrong, json.explanation?.cause])
    expect(one?.code.map(({ place }) => place.file)).toEqual(['kvraft1/client.go', 'tester1/clnts.go']);
});
