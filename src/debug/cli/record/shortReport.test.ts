import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { CodePath, PathLine } from '../../codePaths/codePath.ts';
import { examineFile } from '../../importers/examine.fixture.ts';
import type { Finding, RecordingInfo } from '../../recording/recording.ts';
import { shortReportLines } from './shortReport.ts';

const example = (name: string) =>
  readFileSync(new URL(`../../../../recorder/testdata/example/${name}`, import.meta.url));
const base = examineFile(gunzipSync(example('trace.ndjson.gz')))[0] as RecordingInfo;
const source = { lines: `${example('raft.go')}`.split('\n') };
const wrong = base.firstWrong as Finding;
const path = wrong.path as CodePath;
const report = (changes: Partial<RecordingInfo>, hasListing = true, otherRows = 0) =>
  shortReportLines('x', { ...base, ...changes }, ({ line }) => ({ line, source }), hasListing, otherRows);
const marked = (lines: string[]) => lines.filter((line) => /^ +> /.test(line));
const said = (message: string) =>
  ({ explanation: { message, failure: 'no-agreement', cause: wrong, signs: [], ruledOut: [], step: 0 } }) as const;
const withOthers = (n: number) => ({ findings: [wrong, ...Array.from({ length: n }, () => ({ ...wrong }))] });

it.each([{}, said('long '.repeat(200)), said('x'.repeat(999)), said('很长'.repeat(200)), withOthers(20)])(
  'a first problem takes at most 26 lines of 120 characters, and keeps its marked lines (%#)',
  (changes) => {
    const lines = report(changes);
    // A section's last line takes its two headings with it.
    expect(lines.length).toBeGreaterThanOrEqual(24);
    expect(lines.length).toBeLessThanOrEqual(26);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(120);
    expect(marked(lines)).toHaveLength(path.lines.filter(({ isDeciding }) => isDeciding).length);
  },
);

it.each([1, 7, 10])('leaves room for %i other lines, and keeps the line at fault', (otherRows) => {
  const lines = report({}, true, otherRows);
  expect(lines.length + otherRows).toBeGreaterThanOrEqual(23);
  expect(lines.length + otherRows).toBeLessThanOrEqual(26);
  expect(lines.join('\n')).toContain(` ${(path.fault ?? path.lines.at(-1))?.location.line} | `);
});

it('keeps the line that a value came from longer than the lines that fill in a reply', () => {
  const line = (func: string, line: number, more: Partial<PathLine>) =>
    ({ location: { file: 'raft.go', func, line }, at: 0, step: 0, reads: [], writes: [], ...more }) as PathLine;
  const log = { name: 'rf.log', value: 'len 2' };
  const writes = [{ name: 'reply.Success', value: 'false' }];
  const lines = [
    line('Raft.InstallSnapshot', 1, { origin: log, writes: [log] }),
    ...Array.from({ length: 24 }, (_, i) => line('Raft.AppendEntries', 339 + i, { writes, isDeciding: i >= 18 })),
  ];
  const shown = report({ findings: [{ ...wrong, path: { lines } }] });
  expect(shown.join('\n')).toMatch(/This is where rf.log = len 2 came from.\n.*InstallSnapshot/);
  expect([shown.length, marked(shown).length]).toEqual([26, 6]);
});

it('keeps its listing if the other lines are too many for one screen', () => {
  expect(report({}, true, 11)).toEqual(report({}));
});

it.each([
  [2, null],
  [3, 'The trace has 1 more finding.'],
])('with %i further findings, it says: %s', (n, more) => {
  const text = report(withOthers(n)).join('\n');
  expect([text.match(/broken rule:/g)?.length, /The trace has.*/.exec(text)?.[0] ?? null]).toEqual([3, more]);
});

it.each([
  ['rule', 0],
  ['hint', 1],
] as const)('a later %s shows %i lines of code', (kind, lines) => {
  const text = report({ findings: [{ ...wrong, kind }] }, false);
  expect(text.filter((line) => line.includes(' | '))).toHaveLength(lines);
});

it('shows every value of a condition', async () => {
  const names = fc.array(fc.stringMatching(/^[a-z]{1,40}$/), { maxLength: 10 });
  const property = fc.property(names, (list) => {
    const reads = list.map((name, i) => ({ name, value: `${i}` }));
    const condition = { ...(path.lines.at(-1) as PathLine), outcome: false, reads };
    const lines = report({ findings: [{ ...wrong, path: { lines: [condition] } }] });
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(120);
    for (const { name, value } of reads) expect(lines.join(' ').replaceAll(/ +/g, ' ')).toContain(`${name} = ${value}`);
  });
  await fc.assert(property, { seed: 1, numRuns: 50 });
});

it('gives no listing to a rule that doesn’t explain the failure', () => {
  const lines = report({ explanation: { ...said('boom').explanation, cause: null } });
  expect(lines.join('\n')).toMatch(/The test said: boom.*may be unrelated.*broken rule:/s);
  expect(lines.filter((line) => line.includes(' | '))).toHaveLength(1);
});
