// Records our own small Raft in the styles in which students write theirs, and checks the lines of code that the traces name.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { sourceNear } from '../src/cli/labSource.ts';
import { readRuns } from '../src/cli/readRuns.ts';
import type { CodePlace } from '../src/model/codePlace.ts';
import type { RecordingInfo } from '../src/model/recording.ts';
import { makeStyledLab, type Style } from './styledLab.ts';

const root = mkdtempSync(join(tmpdir(), 'raft-styles-'));
const recorder = join(root, 'raft-trace');
const labs = {} as Record<Style, string>;
const STYLES: readonly Style[] = ['objects', 'eventLoop', 'locks'];

beforeAll(() => {
  execFileSync('go', ['build', '-o', recorder, join(import.meta.dirname, 'raft-trace.go')]);
  for (const style of STYLES) labs[style] = makeStyledLab(join(root, style), style);
});
afterAll(() => rmSync(root, { recursive: true }));

interface Line {
  readonly e: string;
  readonly id?: number;
  readonly is?: Readonly<Record<string, unknown>>;
  readonly at?: number | Readonly<Record<string, number>>;
}

function record(style: Style, options: string, bug = '') {
  const env = { ...process.env, LAB_BUG: bug };
  const { status, stdout, stderr } = spawnSync(recorder, options.split(' '), {
    cwd: labs[style],
    env,
    encoding: 'utf8',
  });
  if (!bug) expect(status, stdout + stderr).toBe(0);
}

function traceOf(style: Style, test: string) {
  const path = join(labs[style], 'raft-traces', `${test}.ndjson`);
  const lines = readFileSync(path, 'utf8')
    .trim()
    .split('\n')
    .map((line): Line => JSON.parse(line));
  /** The text of a place's line, which its hash must confirm. */
  function textOf(place: CodePlace): string {
    const found = sourceNear(path)(place);
    expect(found?.line).toBe(place.line);
    return found?.source.lines[place.line - 1]?.trim() ?? '';
  }
  /** The different lines of code at which events of one kind, or one of their fields, were made. */
  function codeOf(kind: string, field?: string): string[] {
    const ids = lines.filter(({ e }) => e === kind).map(({ at }) => (typeof at === 'object' ? at[field ?? ''] : at));
    const places = lines.filter(({ e, id }) => e === 'place' && ids.includes(id));
    return [...new Set(places.map((place) => textOf(place as unknown as CodePlace)))];
  }
  return { lines, textOf, codeOf, info: () => readRuns(path)[0] as RecordingInfo };
}

/** The fields that have changed without an assignment that the recorder knows of. */
function unexplained(lines: readonly Line[]): string[] {
  return lines
    .filter(({ e }) => e === 'state')
    .flatMap(({ is = {}, at = {} }) =>
      Object.keys(is).filter((field) => !Object.keys(at).some((path) => path.split('.')[0] === field)),
    );
}

describe.each(STYLES)('a Raft in the style %s', (style) => {
  it('is read in full, and gets no finding', () => {
    record(style, '-fast 1 -run RestartC|SnapshotD');
    for (const test of ['TestRestartC', 'TestSnapshotD']) {
      const { info, lines } = traceOf(style, test);
      const { untold, skipped, findings, fields } = info();
      expect({ test, untold, skipped, findings }).toEqual({ test, untold: [], skipped: 0, findings: [] });
      expect(fields.filter(({ key, field }) => /^server\.(?!snapshot)/.test(key) && field === null)).toEqual([]);
      expect(unexplained(lines)).toEqual([]);
    }
  });

  it('names the lines that call, reply, save and apply', () => {
    const { codeOf } = traceOf(style, 'TestSnapshotD');
    const each = (pattern: RegExp, count: number) => Array(count).fill(expect.stringMatching(pattern));
    expect(codeOf('call')).toEqual(each(/\.Call\("Raft\./, 3));
    expect(codeOf('reply', 'VoteGranted')).toEqual(['reply.VoteGranted = true']);
    expect(codeOf('reply', 'return')).toContain('}');
    expect(codeOf('save')).toEqual(each(/^rf\.persister\.Save\(/, 1));
    expect(codeOf('start')).toEqual(each(/^return/, 1));
    expect(codeOf('apply')).toEqual(each(/^rf\.applyCh <- (m|ApplyMsg\{CommandValid)/, 1));
    expect(codeOf('restore')).toEqual(each(/^rf\.applyCh <- (m|ApplyMsg\{SnapshotValid)/, 1));
  });

  it('with a bug gets a finding that names its line', () => {
    record(style, '-fast 1 -run AgreementB', 'commits-alone');
    const { info, textOf } = traceOf(style, 'TestAgreementB');
    const [first] = info().firstWrong?.code ?? [];
    expect(first && textOf(first.place)).toBe('rf.commitIndex = index // planted');
  });
});

it('a helper’s line comes with the line that called it', () => {
  const { lines, textOf } = traceOf('objects', 'TestRestartC');
  const places = lines.filter(({ e }) => e === 'place') as unknown as (Omit<CodePlace, 'from'> &
    Line & { from?: number })[];
  const callers = places
    .filter(({ func }) => func === 'offsetLog.replace')
    .flatMap(({ from }) => places.filter(({ id }) => id === from))
    .map((place) => textOf({ ...place, from: null }));
  expect(callers).toContain('rf.log.replace(at, args.Entries[i:])');
});

it('each critical section becomes one line, however it assigns', () => {
  record('locks', '-fast 1 -run Syntax');
  const states = traceOf('locks', 'TestSyntax').lines.filter(({ e, is }) => e === 'state' && (is?.odd || is?.log));
  expect(states.slice(1).map(({ is }) => is?.odd ?? is?.log)).toMatchObject([
    { numbers: [3, 2, 1] },
    { numbers: [4, 2, 1] },
    { numbers: [4, 5, 1] },
    { numbers: [1, 4, 5] },
    { numbers: [1, 7, 5] },
    { table: { 1: 1 } },
    { table: expect.toSatisfy((table) => JSON.stringify(table) === '{}') },
    { byIndex: { firstIndex: 5, entries: { '@': '2' } } },
    { pointer: 8 },
    { ring: { value: 1 } },
    { numbers: [9, 7, 5], number: 7 },
    { '@': '3' },
    { '@': '1' },
    { number: 1, flag: 1 },
    { number: 5 },
  ]);
});

// Compiling Go's library for the race detector takes a minute, so that needs RACE=1.
it('the recorder reads the state in real time too', () => {
  record('locks', `${process.env.RACE ? '-race ' : ''}-run AgreementB`);
  const { info, lines } = traceOf('locks', 'TestAgreementB');
  expect(info()).toMatchObject({ untold: [], findings: [] });
  expect(unexplained(lines)).toEqual([]);
});
