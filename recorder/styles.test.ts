// Records our own small Raft in the styles in which students write theirs, and checks the lines of code that the traces name.
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { LONG } from '../scripts/suites.ts';
import { sourceFinderForTrace } from '../src/debug/cli/trace/labSource.ts';
import type { SourceLocation } from '../src/debug/recording/sourceLocation.ts';
import { analyzeTrace, emptyFolder, once, readTrace, record, recordPassing, tracePath } from './go.fixture.ts';
import { makeLab, replaceInFile } from './lab.ts';
import { makeStyledLab, type Style } from './styledLab.ts';

/** A lab that is written and recorded when a test first needs it. */
function styledLab(style: Style) {
  const folder = once(() => makeStyledLab(emptyFolder(style), style));
  const recorded = once(() => {
    recordPassing(folder(), ['-fast', '1', '-run', 'RestartC|SnapshotD|Syntax']);
    return folder();
  });
  return { folder, recorded };
}

const LABS = { objects: styledLab('objects'), eventLoop: styledLab('eventLoop'), locks: styledLab('locks') };

interface Line {
  readonly e: string;
  readonly id?: number;
  readonly is?: Readonly<Record<string, unknown>>;
  readonly at?: number | Readonly<Record<string, number>>;
}

function traceOf(lab: string, test: string) {
  const path = tracePath(lab, test);
  const file = readTrace(lab, test);
  const lines = `${file}`
    .trim()
    .split('\n')
    .map((line): Line => JSON.parse(line));
  /** The text of a place's line, which its hash must confirm. */
  function textOf(place: SourceLocation): string {
    const found = sourceFinderForTrace(path)(place);
    expect(found?.line).toBe(place.line);
    return found?.source.lines[place.line - 1]?.trim() ?? '';
  }
  /** The different lines of code at which events of one kind, or one of their fields, were made. */
  function codeOf(kind: string, field?: string): string[] {
    const ids = lines.filter(({ e }) => e === kind).map(({ at }) => (typeof at === 'object' ? at[field ?? ''] : at));
    const places = lines.filter(({ e, id }) => e === 'place' && ids.includes(id));
    return [...new Set(places.map((place) => textOf(place as unknown as SourceLocation)))];
  }
  return { lines, textOf, codeOf, info: () => analyzeTrace(file) };
}

/** The fields that have changed without an assignment that the recorder knows of. */
function unexplained(lines: readonly Line[]): string[] {
  return lines
    .filter(({ e }) => e === 'state')
    .flatMap(({ is = {}, at = {} }) =>
      Object.keys(is).filter((field) => !Object.keys(at).some((path) => path.split('.')[0] === field)),
    );
}

for (const [style, { folder, recorded }] of Object.entries(LABS))
  describe(`a Raft in the style ${style}`, LONG, () => {
    it('is read in full, and gets no finding', () => {
      for (const test of ['TestRestartC', 'TestSnapshotD']) {
        const { info, lines } = traceOf(recorded(), test);
        const { untold, skipped, findings, fields } = info();
        expect({ test, untold, skipped, findings }).toEqual({ test, untold: [], skipped: 0, findings: [] });
        expect(fields.filter(({ key, field }) => /^server\.(?!snapshot)/.test(key) && field === null)).toEqual([]);
        expect(unexplained(lines)).toEqual([]);
      }
    });

    it('names the lines that call, reply, save and apply', () => {
      const { codeOf } = traceOf(recorded(), 'TestSnapshotD');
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
      record(folder(), ['-fast', '1', '-run', 'AgreementB'], 'commits-alone');
      const { info, textOf } = traceOf(folder(), 'TestAgreementB');
      const [first] = info().firstWrong?.code ?? [];
      expect(first && textOf(first.place)).toBe('rf.commitIndex = index // planted');
    });
  });

it('a helper’s line comes with the line that called it', LONG, () => {
  const { lines, textOf } = traceOf(LABS.objects.recorded(), 'TestRestartC');
  const places = lines.filter(({ e }) => e === 'place') as unknown as (Omit<SourceLocation, 'from'> &
    Line & { from?: number })[];
  const callers = places
    .filter(({ func }) => func === 'offsetLog.replace')
    .flatMap(({ from }) => places.filter(({ id }) => id === from))
    .map((place) => textOf({ ...place, from: null }));
  expect(callers).toContain('rf.log.replace(at, args.Entries[i:])');
});

it('each critical section becomes one line, however it assigns', LONG, () => {
  const states = traceOf(LABS.locks.recorded(), 'TestSyntax').lines.filter(
    ({ e, is }) => e === 'state' && (is?.odd || is?.log),
  );
  expect(states.slice(1).map(({ is }) => is?.odd ?? is?.log)).toMatchObject([
    { numbers: [3, 2, 1] },
    { numbers: [4, 2, 1] },
    { numbers: [4, 5, 1] },
    { numbers: [1, 4, 5] },
    { numbers: [1, 7, 5] },
    { table: { 1: 1 } },
    { table: expect.toSatisfy((table) => JSON.stringify(table) === '{}') },
    // The test's own goroutine makes the next two entries, so their ids are from the second block.
    { byIndex: { firstIndex: 5, entries: { '@': '257' } } },
    { pointer: 8 },
    { ring: { value: 1 } },
    { numbers: [9, 7, 5], number: 7 },
    { '@': '258' },
    { '@': '1' },
    { number: 1, flag: 1 },
    { number: 5 },
  ]);
});

it.each([
  ['in real time', []],
  ['under the race detector', ['-race']],
])('the recorder reads the state %s too', LONG, (_, options) => {
  const lab = LABS.locks.folder();
  recordPassing(lab, [...options, '-run', 'AgreementB']);
  const { info, lines } = traceOf(lab, 'TestAgreementB');
  expect(info()).toMatchObject({ untold: [], findings: [] });
  expect(unexplained(lines)).toEqual([]);
});

it('a save method that a student has added to the Persister is seen', LONG, () => {
  const lab = makeLab(emptyFolder('own save'), 2021);
  const method = 'func (p *Persister) keep(b []byte) {\n\tp.mu.Lock()\n\tdefer p.mu.Unlock()\n\tp.state = b\n}\n\n';
  replaceInFile(join(lab, 'persister.go'), 'func MakePersister', `${method}func MakePersister`);
  replaceInFile(join(lab, 'raft.go'), 'Save(state.Bytes(), rf.snapshot)', 'keep(state.Bytes())');
  recordPassing(lab, ['-fast', '1', '-run', 'RestartC']);
  const { codeOf, info } = traceOf(lab, 'TestRestartC');
  expect([codeOf('save'), info().findings]).toEqual([['rf.persister.keep(state.Bytes())'], []]);
});
