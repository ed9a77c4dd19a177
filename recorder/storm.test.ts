// Runs the storm, the recorder's own test, on correct Rafts, on Rafts with planted bugs, and in labs that it can't test.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { LONG, longUnless } from '../scripts/suites.ts';
import { classifyTestFailure } from '../src/debug/clues/testMessage.ts';
import type { FindingFacts } from '../src/debug/findings/findingFacts.ts';
import { analyzeTrace, emptyFolder, needsVirtualTime, once, record, tracePath } from './go.fixture.ts';
import { makeLab, replaceInFile } from './lab.ts';
import { makeCondInstallLab, makeProcessLab, makeStormLab, type StormBug } from './stormLab.ts';

const TEST = 'TestStormBeyondTheLab';
const stormLab = once(() => makeStormLab(emptyFolder('storm')));

/** Runs seeds until the test fails, and returns their traces in order. */
function storm(lab: string, seeds: number, bug?: StormBug) {
  const result = record(lab, ['-storm', '-fast', `${seeds}`], bug);
  const earlier = Array.from({ length: seeds }, (_, i) =>
    join(lab, 'raft-traces', 'seeds', `seed-${i + 1}-${TEST}.ndjson`),
  );
  expect(result.status, result.output).not.toBe(2);
  return { ...result, traces: [...earlier.filter(existsSync), tracePath(lab, TEST)].map((path) => readFileSync(path)) };
}

function expectPassing(lab: string, seeds: number) {
  const result = storm(lab, seeds);
  expect([result.status, result.traces.length], result.output).toEqual([0, seeds]);
  for (const trace of result.traces) expect(analyzeTrace(trace).outcome).toBe('ok');
  return result;
}

interface Line {
  readonly t: number;
  readonly e: string;
  readonly id?: number;
}

const linesOf = (trace: Buffer | undefined): Line[] =>
  `${trace}`
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

it('a correct Raft passes restarts, partitions, snapshots and requests that are up to 2 s late', LONG, () => {
  const { output, traces } = expectPassing(stormLab(), 2);
  expect(output).toContain('the storm goes beyond the lab');
  const lines = linesOf(traces[0]);
  expect(lines.map(({ e }) => e)).toEqual(expect.arrayContaining(['crash', 'link', 'snapshot', 'restore']));
  const sentAt = new Map(lines.filter(({ e }) => e === 'call').map(({ id, t }) => [id, t]));
  const longestUs = Math.max(...lines.filter(({ e }) => e === 'recv').map(({ id, t }) => t - (sentAt.get(id) ?? t)));
  expect(longestUs).toBeGreaterThan(1_000_000);
  // labrpc adds up to 27 ms.
  expect(longestUs).toBeLessThan(2_050_000);
  expect(existsSync(join(stormLab(), 'rafttrace_storm_test.go'))).toBe(false);
});

it('a correct Raft of 2025 passes', LONG, () => {
  expectPassing(makeLab(emptyFolder('storm 2025'), 2025), 4);
});

it('a correct Raft of 2026 passes without Kill, a crash stops it, and a bug is found', LONG, () => {
  const lab = makeProcessLab(emptyFolder('storm 2026'));
  const { traces } = expectPassing(lab, 2);
  expect(linesOf(traces[0]).map(({ e }) => e)).toEqual(expect.arrayContaining(['crash', 'snapshot', 'restore']));
  const findings = storm(lab, 2, 'vote-not-durable').traces.flatMap((trace) => analyzeTrace(trace).findings);
  expect(findings.map(({ facts }) => facts.code)).toContain('not-restored');
});

it('a correct Raft with CondInstallSnapshot passes', LONG, () => {
  const { traces } = expectPassing(makeCondInstallLab(emptyFolder('storm with CondInstallSnapshot')), 4);
  expect(traces.join('')).toContain('"e":"restore"');
});

it('a Raft without snapshots passes a storm without them', LONG, () => {
  const lab = makeLab(emptyFolder('storm without snapshots'), 2021);
  replaceInFile(join(lab, 'raft.go'), 'Raft) Snapshot(', 'Raft) Snapshot(int, []byte) {}\nfunc (rf *Raft) unused(');
  const { output, traces } = expectPassing(lab, 1);
  expect(output).toContain('the storm takes no snapshots');
  expect(`${traces[0]}`).not.toContain('"e":"snapshot"');
});

/** Each bug with its finding, and enough seeds to show it whichever runs the seeds give. */
const KNOWN_BUGS: readonly (readonly [StormBug, readonly FindingFacts['code'][], number])[] = [
  ['stale-acks', ['old-reply-counted', 'match-too-high', 'next-past-log'], 100],
  ['old-tail-stays', ['tail-kept'], 4],
  ['good-tail-lost', ['tail-dropped'], 12],
  ['stale-install', ['old-snapshot-installed'], 12],
  ['vote-not-durable', ['not-restored'], 2],
];

for (const [bug, codes, seeds] of KNOWN_BUGS)
  it(`finds the bug ${bug}, which MIT's tests miss`, LONG, () => {
    const shows = (trace: Buffer) => analyzeTrace(trace).findings.some(({ facts }) => codes.includes(facts.code));
    expect(storm(stormLab(), seeds, bug).traces.reverse().some(shows)).toBe(true);
  });

for (const [bug, failure] of [
  ['skips-entry', 'out-of-order'],
  ['changes-command', 'commands-differ'],
  ['wrong-snapshot-index', 'bad-snapshot'],
  ['empty-snapshot', 'bad-snapshot'],
  ['never-applies', 'no-agreement'],
] as const)
  it(`the test itself fails at the bug ${bug}`, LONG, () => {
    const { status, traces } = storm(stormLab(), 3, bug);
    const { verdict } = analyzeTrace(traces.at(-1));
    expect([status, verdict && classifyTestFailure(verdict).failure]).toEqual([1, failure]);
  });

it('record prints the finding, the lines that led to it, and a command with -storm', LONG, () => {
  needsVirtualTime();
  const words = ['scripts/run.mjs', 'src/debug/cli/record.ts', stormLab(), '--storm', '--no-open', '--lang', 'en'];
  const env = { ...process.env, LAB_BUG: 'stale-install' };
  const { status, stdout } = spawnSync(process.execPath, words, { cwd: join(import.meta.dirname, '..'), env });
  expect(status).toBe(1);
  expect(`${stdout}`).toContain('Older snapshot installed');
  // Only a path has the values that a line has read.
  expect(`${stdout}`).toMatch(/\| +if bug == "stale-install".*\n +true: .*args\.LastIncludedIndex = \d+/);
  expect(`${stdout}`).toMatch(/record -- .*-seed \d+ .*-storm/);
});

it("record runs the storm after the lab's tests, and keeps their exit status", LONG, () => {
  needsVirtualTime();
  const lab = makeStormLab(emptyFolder('storm by default'));
  // On an unreliable network, even this Raft can take too long to elect a leader.
  replaceInFile(join(lab, 'raft_test.go'), 'func TestUnreliableC', 'func unused');
  // With --for, a slow computer doesn't cut the storm short.
  const words = ['scripts/run.mjs', 'src/debug/cli/record.ts', lab, '--fast', '1', '--for', '1h', '--lang', 'en'];
  const { status, stdout } = spawnSync(process.execPath, words, { cwd: join(import.meta.dirname, '..') });
  expect([status, `${stdout}`]).toEqual([0, expect.stringMatching(/No test failed.*Beyond your.*1 run of 1 test/s)]);
});

function withoutSaves(lab: string): string {
  replaceInFile(join(lab, 'raft.go'), 'rf.persister.Save(state.Bytes(), rf.snapshot)', '');
  return lab;
}

/** The testers before 2021 know no snapshots. */
function withOldTester(lab: string): string {
  replaceInFile(join(lab, 'cluster.go'), 'm.SnapshotValid', 'false');
  return lab;
}

function otherLab(lab: string): string {
  const folder = join(lab, '..', 'labrpc');
  writeFileSync(join(folder, 'labrpc_test.go'), 'package labrpc\n');
  return folder;
}

for (const [name, make, message] of [
  ['a lab of 2020', (folder) => withOldTester(makeLab(folder, 2020)), 'seems to be older'],
  ['a folder without Raft', (folder) => otherLab(makeLab(folder, 2021)), '-storm tests only Raft'],
  ['a Raft that saves nothing', (folder) => withoutSaves(makeLab(folder, 2021)), 'Finish the part on persistence'],
] satisfies [string, (folder: string) => string, string][])
  it(`says why it can't test ${name}`, longUnless(name === 'a lab of 2020'), () => {
    const { status, output } = record(make(emptyFolder(`storm in ${name}`)), ['-storm']);
    expect([status, output]).toEqual([2, expect.stringContaining(message)]);
  });

it("refuses to run the lab's tests with -storm", () => {
  const { status, output } = record(stormLab(), ['-storm', '-run', '3B']);
  expect([status, output]).toEqual([2, expect.stringContaining('Leave out -run')]);
});
