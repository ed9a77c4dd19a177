// A member's role ends when its next process begins. Times are in seconds.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { analyzeLogLines, sampleLogLines } from './logs.fixture.ts';
import { axisSpans } from './views/axisSpans.ts';
import { sketchOf } from './views/sketchOf.ts';

const [A, B, C] = ['a', 'b', 'c'].map((letter) => letter.repeat(16)) as [string, string, string];
const iso = (s: number) => new Date(Date.UTC(2030, 0, 1, 10) + s * 1000).toISOString();
const line = (s: number, text: string) => `${iso(s).replace('T', ' ').slice(0, -1)} I | ${text}`;
const banner = (s: number) => line(s, 'etcdmain: etcd Version: 3.4.16');
const DAMAGED = 'etcdserver: recovering backend from snapshot error: failed to find database snapshot file';

/** A has won term 2, and the member runs until `last`. */
const life = (id: string, last: number, first = 0) => [
  banner(first - 2),
  line(first - 1, `raft: newRaft ${id} [peers: [], term: 1, commit: 4, applied: 0]`),
  line(first, id === A ? `raft: ${A} became leader at term 2` : `raft: raft.node: ${id} elected leader ${A} at term 2`),
  line(last, 'mvcc: finished scheduled compaction'),
];
const failedStart = (s: number, error = DAMAGED) => [banner(s), line(s + 1, error)];

const savedForms = (logs: string[][]) => [
  logs,
  logs.map((log) => log.toReversed()),
  [logs.flat()],
  [logs.flatMap((log, i) => log.map((text) => `etcd-${i}  | ${text}`))],
];

function expectNoLeader(files: string[][]) {
  const cluster = analyzeLogLines(files)[0]!;
  const { leadership, leader, members, periods } = cluster.status;
  expect([leadership, leader, periods.at(-1)?.leadership]).toEqual(['unknown', null, 'unknown']);
  expect(members.filter(({ role }) => role === 'leader')).toEqual([]);
  expect(sketchOf(cluster)?.servers.filter(({ shape }) => shape === 'leader') ?? []).toEqual([]);
  expect(axisSpans(cluster).filter(({ start }) => start === 1)).toEqual([]);
  return cluster.status;
}

it('gives no member a role after a power cut and failed starts, however the logs are saved', async () => {
  const member = fc.record({
    last: fc.integer({ min: 1, max: 17_000 }),
    start: fc.integer({ min: 18_000, max: 18_020 }),
    tries: fc.integer({ min: 1, max: 3 }),
    error: fc.constantFrom(DAMAGED, 'etcdmain: an error that no pattern knows'),
  });
  const property = fc.property(fc.tuple(member, member, member), (members) => {
    const logs = members.map(({ last, start, tries, error }, i) => [
      ...life([A, B, C][i]!, last),
      ...Array.from({ length: tries }, (_, n) => failedStart(start + 5 * n, error)).flat(),
    ]);
    for (const files of [...savedForms(logs), ...logs.map((log) => [log])])
      expect(expectNoLeader(files).members.filter(({ role }) => role !== 'unknown')).toEqual([]);
  });
  await fc.assert(property, { numRuns: 20 });
});

it('still names the damaged data', () => {
  const { problems } = expectNoLeader([[...life(A, 600), ...failedStart(18_000)]]);
  expect(problems).toMatchObject([{ member: A, problem: 'damaged-data' }]);
});

it('doesn’t let a killed leader lead while a majority fails to start', () => {
  expectNoLeader([life(A, 600), ...[B, C].map((id) => [...life(id, 600), ...failedStart(18_000)])]);
});

it('keeps a leader that runs through a follower’s failed start', () => {
  const logs = [life(A, 18_010), [...life(B, 600), ...failedStart(18_000)], life(C, 18_010)];
  for (const files of savedForms(logs)) {
    const { leader, members } = analyzeLogLines(files)[0]!.status;
    expect([leader, members[1]?.role]).toEqual([A, 'unknown']);
  }
});

it('doesn’t take the first banner of an appended log for a restart', () => {
  expect(analyzeLogLines([[...life(A, 10), ...life(B, 600, 500)]])[0]!.status.leader).toBe(A);
});

it('ignores the earlier banner of an appended log whose member never started', () => {
  expect(
    analyzeLogLines([[...life(A, 600), ...failedStart(5, 'etcdmain: bind: address in use')]])[0]!.status.leader,
  ).toBe(A);
});

it('takes no later line of a follower as proof that its leader runs', () => {
  expectNoLeader([[...life(A, 600), ...failedStart(18_000)], life(B, 18_020)]);
});

it('ends the role at a banner without a time', () => {
  const log = [
    `${iso(0)} [INFO]  nomad.raft: entering leader state: leader="Node at 192.0.2.1:4647 [Leader]"`,
    `${iso(600)} [INFO]  nomad.raft: snapshot complete up to: index=100`,
    '==> Starting Nomad agent...',
    `${iso(18_000)} [ERROR] nomad: failed to start Raft: error="failed to load any existing snapshots"`,
  ];
  for (const lines of [log, log.toReversed(), log.slice(0, -1)]) expectNoLeader([lines]);
});

it('ends the roles of a real cluster whose members begin again, as JSON', () => {
  const logs = sampleLogLines('etcd-json').map((lines) => {
    const start = lines.find((text) => text.includes('starting an etcd server'))!;
    return [...lines, start.replace(/"ts":"\d{4}/, '"ts":"2099')];
  });
  expectNoLeader(logs);
});
