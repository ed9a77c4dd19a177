// No leader is drawn while all members may have been dead. Times are in seconds.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { analyzeLogLines, sampleLogLines } from './logs.fixture.ts';
import { axisSpans } from './views/axisSpans.ts';

const [A, B, C] = ['a', 'b', 'c'].map((letter) => letter.repeat(16)) as [string, string, string];
const ZERO_MS = Date.UTC(2030, 0, 1, 10);
const line = (s: number, text: string) =>
  `${new Date(ZERO_MS + s * 1000).toISOString().replace('T', ' ').slice(0, -1)} I | ${text}`;
const routine = (s: number) => line(s, 'mvcc: finished scheduled compaction');
const banner = (s: number) => [
  line(s - 4, 'pkg/flags: recognized a variable'),
  line(s, 'etcdmain: etcd Version: 3.4.23'),
];
const starts = (s: number, id: string) => line(s, `raft: newRaft ${id} [peers: [], term: 2, commit: 4, applied: 0]`);
const elected = (s: number, id: string, term: number) =>
  line(
    s,
    id === A
      ? `raft: ${A} became leader at term ${term}`
      : `raft: raft.node: ${id} elected leader ${A} at term ${term}`,
  );
const restarted = (id: string, last: number, start: number, bootS = 1) => [
  elected(0, id, 2),
  routine(last),
  ...banner(start - bootS),
  starts(start, id),
  elected(18_100, id, 3),
];

const periods = (files: string[][]) => analyzeLogLines(files)[0]!.status.periods;
const timesOfTerm2 = (...files: string[][]) =>
  periods(files)
    .filter(({ term }) => term === 2)
    .map(({ from, to }) => [from, to].map(({ ms }) => (ms - ZERO_MS) / 1000));

it('ends a leader’s period at the last line before a power cut, however the logs are saved', async () => {
  const member = fc.tuple(fc.integer({ min: 1, max: 17_000 }), fc.integer({ min: 18_000, max: 18_050 }), fc.nat(300));
  const property = fc.property(fc.tuple(member, member, member), (times) => {
    const logs = [A, B, C].map((id, i) => restarted(id, ...times[i]!));
    const prefixed = logs.flatMap((log, i) => log.map((text) => `etcd-${i}  | ${text}`));
    const rotated = logs.flatMap((log) => [log.slice(0, 2), log.slice(2)]);
    for (const files of [logs, logs.map((log) => log.toReversed()), [prefixed], [logs.flat()], rotated])
      expect(timesOfTerm2(...files)).toEqual([[0, Math.max(...times.map(([last]) => last))]]);
    expect(periods(logs)[1]?.leadership).toBe('unknown');
  });
  await fc.assert(property, { numRuns: 25 });
});

it('changes nothing if one member runs through, but a log that just ends doesn’t show that', () => {
  const others = [restarted(A, 50, 18_000), restarted(B, 60, 18_000)];
  const quiet = [elected(0, C, 2), routine(19_000)];
  expect(timesOfTerm2(...others, quiet)).toEqual([[0, 18_000]]);
  expect(timesOfTerm2(...others, quiet.toReversed())).toEqual([[0, 18_000]]);
  expect(timesOfTerm2(...others, [elected(0, C, 2), routine(70)])).toEqual([[0, 70]]);
  // This member's new process fails before its Raft starts.
  expect(timesOfTerm2(...others, [elected(0, C, 2), ...banner(17_999), routine(19_000)])).toEqual([[0, 60]]);
});

it('goes on with a leader that a follower finds again', () => {
  const log = [elected(0, B, 2), routine(10), routine(499), starts(500, B), elected(501, B, 2), routine(600)];
  expect(timesOfTerm2(log)).toEqual([
    [0, 10],
    [500, 600],
  ]);
});

it('knows that a quiet leader has run if a follower finds it again in the same term', () => {
  const follower = [elected(0, B, 2), starts(500, B), elected(501, B, 2), routine(600)];
  expect(timesOfTerm2([elected(0, A, 2)], follower)).toEqual([[0, 600]]);
  // A cluster that is set up anew can have the same leader in the same term.
  const setUpAnew = [elected(0, A, 2), routine(10), starts(500, A), elected(501, A, 2)];
  expect(timesOfTerm2(setUpAnew, follower)[0]).toEqual([0, 10]);
  const wiped = follower.map((text) => text.replace('term: 2, commit: 4', 'term: 0, commit: 0'));
  expect(timesOfTerm2(setUpAnew.slice(0, 2), wiped)[0]).toEqual([0, 10]);
});

it('keeps a quiet leader through any restarts of followers that find it again', async () => {
  const restarts = fc.uniqueArray(fc.integer({ min: 1, max: 500 }), { minLength: 1, maxLength: 3 });
  const follower = (id: string, minutes: number[]) => [
    elected(0, id, 2),
    ...minutes
      .toSorted((a, b) => a - b)
      .flatMap((m) => [...banner(m * 60), starts(m * 60, id), elected(m * 60 + 1, id, 2)]),
  ];
  const property = fc.property(restarts, restarts, (b, c) => {
    const logs = [[elected(0, A, 2)], follower(B, b), follower(C, c)];
    for (const files of [logs, logs.toReversed(), logs.map((log) => log.toReversed())])
      expect(timesOfTerm2(...files)).toEqual([[0, Math.max(...b, ...c) * 60 + 1]]);
  });
  await fc.assert(property, { numRuns: 15 });
});

it('doesn’t take another program’s line for a member’s', () => {
  const log = restarted(A, 50, 18_000).map((text) => `etcd-1  | ${text}`);
  expect(timesOfTerm2(log.toSpliced(2, 0, `cron-1  | ${routine(9000)}`))).toEqual([[0, 50]]);
});

it('knows from a winner’s votes that a silent follower of hashicorp/raft has run', () => {
  const logs = sampleLogLines('hashicorp-text');
  const seconds = (files: string[][], wanted: number) => {
    const { from, to } = periods(files).find(({ term }) => term === wanted)!;
    return Math.round((to.ms - from.ms) / 1000);
  };
  // Only the leader, m2, was restarted after term 7, and all members after term 11.
  expect([seconds(logs, 7), seconds(logs.slice(1), 7), seconds(logs, 11)]).toEqual([36, 0, 0]);
});

it('ends the period if every new process fails before its Raft starts', () => {
  expect(timesOfTerm2([elected(0, A, 2), routine(50), ...banner(18_000), routine(18_001)])).toEqual([[0, 50]]);
});

it.each([0, 0.3])('keeps a leader that wins in the second of its banner, which is logged %d s into it', (s) => {
  const log = [elected(-900, A, 1), ...banner(s), starts(0, A), elected(0, A, 2), routine(3600)];
  expect(timesOfTerm2(log)).toEqual([[0, 3600]]);
});

it('keeps the election of a leader whose period is split, or has no length', () => {
  const votes = line(0, `raft: ${B} [logterm: 1, index: 3, vote: 0] cast MsgVote for ${A} [logterm: 1] at term 2`);
  const log = [votes, elected(0, B, 2), starts(500, B), elected(501, B, 2), routine(600)];
  expect(axisSpans(analyzeLogLines([log])[0]!)).toMatchObject([
    { ms: 0, election: 0 },
    { ms: 100_000, election: 0 },
  ]);
});
