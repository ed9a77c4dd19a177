// What `trace` says about incomplete recordings, and about folders with all kinds of files.
import { readFileSync, symlinkSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { call, enterFolder, jsonIn } from '../../cli/command.fixture.ts';
import { examineFile } from '../importers/examine.fixture.ts';
import { smallCorrectTrace, TestTraceBuilder, toNdjson } from '../importers/traceSteps.fixture.ts';

/** The first line names a version of Go, as the recorder's does. */
const ndjson = ({ lines }: TestTraceBuilder) => `${toNdjson(lines).trimEnd().replace('}', ',"go":"go1.25"}')}\n`;
const UNENDED = ndjson(smallCorrectTrace());
const PASSED = ndjson(smallCorrectTrace().verdict(true));
const FAILED = ndjson(smallCorrectTrace().verdict(false));
const SKIPPED = `${UNENDED}{"e":"verdict","verdict":"skip"}\n`;
const HAND_WRITTEN = UNENDED.replace(/,"go":"[^"]*"/, '');
const HEADER = PASSED.slice(0, PASSED.indexOf('\n') + 1);
const ETCD_LOG = ['became candidate', 'became leader']
  .map((what, i) => `{"level":"info","ts":"2026-03-01T10:00:0${i}.000Z","msg":"8e9e05c52164694d ${what} at term 2"}\n`)
  .join('');

async function trace(files: Parameters<typeof enterFolder>[0], words: string) {
  enterFolder(files);
  const called = await call('trace', words);
  return { ...called, text: (called.stdout + called.stderr).replaceAll('\\', '/') };
}

describe('a file', () => {
  it.each<[string, string | Uint8Array, number, RegExp]>([
    ['with an election', ndjson(new TestTraceBuilder().elect(0, 1, [1]).verdict(true)), 0, /^ok .*passed\n$/],
    ['written by hand, without a verdict', HAND_WRITTEN, 0, /^ok /],
    ['written by hand, with half a line', `${HAND_WRITTEN}{"e`, 2, /^part .*is cut off/s],
    ['of the recorder, without a verdict', UNENDED, 2, /^part .*ends before its test did/s],
    ['with CRLF, without a verdict', UNENDED.replaceAll('\n', '\r\n'), 2, /^part /],
    ['with a verdict that says nothing', `${UNENDED}{"e":"verdict"}`, 2, /^part /],
    ['whose gzip is cut off', gzipSync(PASSED).subarray(0, -12), 2, /^part .*was cut off/s],
    ['that is full', PASSED.replace('{"e":"verdict"', '{"t":9000000,"e":"full"}\n$&'), 2, /^part .*maximum size/s],
    ['without its first call', PASSED.replace(/.*"call".*\n/, ''), 2, /^part /],
    ['of a skipped test', SKIPPED, 2, /^skip .*the test was skipped\n$/],
    ['of a test that was skipped at once', `${HEADER}{"e":"verdict","verdict":"skip"}\n`, 2, /^skip .*skipped\n$/],
    [
      'without the line of an entry',
      PASSED.replace(/.*"entry","id":2.*\n/, ''),
      2,
      /^part [^?]*Lines are missing[^?]*$/,
    ],
    ['with a skipped and a passed test', SKIPPED + PASSED, 0, /^skip .*\nok /],
    ['whose first run has no verdict', UNENDED + PASSED, 2, /^part .*\nok /s],
    ['that ends just after a second run began', PASSED + HEADER, 2, /^part .*Another run begins/s],
    ['with a failed test without servers', `${HEADER}{"e":"verdict","verdict":"fail"}\n${PASSED}`, 2, /^part /],
    ['with a failed and an unended run', FAILED + UNENDED, 1, /^FAIL .*\npart /s],
  ])('%s', async (_, content, status, text) => {
    expect(await trace({ x: content }, 'x')).toMatchObject({ status, text: expect.stringMatching(text) });
  });

  it('of a failed test is never ok, wherever its last lines are cut off', LONG, () => {
    for (let end = FAILED.length - 130; end < FAILED.length; end++)
      expect(examineFile(FAILED.slice(0, end))[0]?.outcome, `${end}`).toMatch(/part|fail/);
  });

  it('questions a correction that the recording contradicts', async () => {
    const { text } = await trace({ x: PASSED }, 'x --field server.commitIndex=votedFor');
    expect(text.split('\n')[1]).toMatch(/You named votedFor as commitIndex, but .* The candidates are: commitIndex/);
  });

  it.each([
    [
      'without currentTerm',
      /"currentTerm":\d+,|"votedFor":-?\d+,|,?"commitIndex":\d+/g,
      '',
      /Your currentTerm .* Add it/,
    ],
    ['as a number', /"log":{[^}]*}/g, '"log":1', /Your log .* needs the whole log/],
  ])('with a log %s is not ok', async (_, pattern, replacement, text) => {
    const content = PASSED.replace(pattern, replacement).replaceAll('{,', '{');
    expect(await trace({ x: content }, 'x')).toMatchObject({ status: 2, text: expect.stringMatching(text) });
  });

  it('with a gap between the dummy entry and a compacted log names the gap', async () => {
    const recorded = gunzipSync(readFileSync(new URL('../importers/testdata/ok-snapshot.ndjson.gz', import.meta.url)));
    const x = `${recorded}`.replace(/"log":{"@":"(?!1\b)/g, '$&1,');
    const { status, text } = await trace({ x }, 'x');
    expect([status, text]).toEqual([2, expect.stringMatching(/Your log .* positions don’t fit their indexes/)]);
  });

  it('asks for the one field that couldn’t be read', async () => {
    const content = PASSED.replace(/("e":"entry".*?)"term":(\d+)/gi, '$1"era":7$2');
    const { status, text } = await trace({ x: content }, 'x');
    expect([status, text.trimEnd().split('\n').at(-1)?.trim()]).toEqual([
      2,
      expect.stringMatching(
        /^Your log entries couldn’t be read, so \d+ rules weren’t checked\. Which field is the term\? Name it with --field entry\.term=NAME\. The candidates are: era\.$/,
      ),
    ]);
  });

  it('gives advice that works if the votes are in a map', async () => {
    const x = PASSED.replace(/"votedFor":(-?\d+)/g, '"votes":{"1":$1},"currentLeader":7');
    const { status, text } = await trace({ x }, 'x');
    expect(status).toBe(2);
    expect(text).toMatch(/--field server\.votedFor=NAME\. .* If .* map, use --field server\.votedFor=none /);
    expect((await trace({ x }, 'x --field server.votedFor=none')).status).toBe(0);
  });
});

describe('a folder', () => {
  const manyNotes = Object.fromEntries(Array.from({ length: 25 }, (_, i) => [`f/${i}.md`, 'notes']));

  it.each<[string, Parameters<typeof enterFolder>[0], number, RegExp]>([
    ['a failed test under another name', { 'f/a.ndjson': PASSED, 'f/b/c/d.txt': FAILED }, 1, /FAIL f.b.c.d\.txt/],
    ['a hidden gzip file', { 'f/a.ndjson': PASSED, 'f/.b': gzipSync(FAILED) }, 1, /FAIL f.\.b/],
    [
      'a gzip file that is cut off early',
      { 'f/a': PASSED, 'f/b.gz': gzipSync(FAILED).subarray(0, 30) },
      2,
      /b\.gz was cut off/,
    ],
    ['a failed test and an empty recording', { 'f/a.ndjson': '', 'f/b.ndjson': FAILED }, 1, /a\.ndjson is empty/],
    ['a passed test and an empty recording', { 'f/a.ndjson': '', 'f/b.ndjson': PASSED }, 2, /1 file couldn’t be read/],
    ['a recording that ends after its first line', { 'f/a.ndjson': PASSED, 'f/b.txt': HEADER }, 2, /b\.txt has no/],
    [
      'other files',
      { 'f/a': PASSED, 'f/b.wasm': Uint8Array.of(0, 255, 7), 'f/c.log': '004127 VOTE S2 hi', 'f/.git/d': FAILED },
      0,
      /\nLeft out, .*: f\/\.git\/, f\/b\.wasm, f\/c\.log\.\n$/,
    ],
    ['many other files', { ...manyNotes, 'f/a': PASSED }, 0, /f\/9\.md and 15 more\.\n$/],
    ['no recording', { 'f/a.md': 'notes' }, 2, /f\/a\.md\.\nf has no recordings/],
    ['a cluster’s log', { 'f/m.log': ETCD_LOG }, 2, /^\w+ leads at the end of these logs.*\nlogs f\/m\.log/s],
    ['a cluster’s log and a recording', { 'f/m.log': ETCD_LOG, 'f/a': PASSED }, 0, /elections: .* trace .*m\.log'?\n$/],
  ])('with %s', async (_, files, status, text) => {
    expect(await trace(files, 'f')).toMatchObject({ status, text: expect.stringMatching(text) });
  });

  it('is read in the order of the seeds, and standard output has only JSON', async () => {
    const called = await trace({ 'f/seed-10': PASSED, 'f/seed-2': PASSED, 'f/notes': 'x' }, 'f --json');
    expect(jsonIn(called).map(({ file }) => String(file).slice(2))).toEqual(['seed-2', 'seed-10']);
    expect(called.stderr).toMatch(/^Left out.*notes/);
  });

  it('may have a link to itself', async () => {
    const folder = enterFolder({ a: PASSED });
    symlinkSync(folder, 'loop', 'junction');
    expect(await call('trace', '.')).toMatchObject({ status: 0, stdout: expect.stringMatching(/Left out.*loop/) });
  });
});

it('a failure wins over a missing file and a cluster’s log', async () => {
  expect((await trace({ a: FAILED, b: ETCD_LOG }, 'nowhere a b')).status).toBe(1);
});
