// No healthy term is drawn as a time without a leader, and no member is cut off from itself. Times are in seconds.
import { describe, expect, it } from 'vitest';
import { ACTUAL_ELECTIONS, analyzeLogLines, sampleLogLines } from './logs.fixture.ts';

const A = 'a'.repeat(16);
const B = 'b'.repeat(16);
const iso = (s: number) => new Date(Date.UTC(2030, 0, 1, 10) + s * 1000).toISOString();
const etcd = (s: number, text: string) => `${iso(s).replace('T', ' ').slice(0, -1)} I | raft: ${text}`;
const hashicorp = (s: number, text: string) => `${iso(s)} [WARN]  agent.server.raft: ${text}`;

const report = (...files: string[][]) => analyzeLogLines(files)[0]!;
const periods = (...files: string[][]) =>
  report(...files).status.periods.map(
    ({ leadership, term, from, to }) => `${term ?? leadership}: ${(to.ms - from.ms) / 1000} s`,
  );

describe('a leader of etcd that is elected again', () => {
  const wins = (s: number, id: string, term: number) => [
    etcd(s - 1, `${id} is starting a new election at term ${term - 1}`),
    etcd(s - 1, `${id} became candidate at term ${term}`),
    etcd(s, `${id} became leader at term ${term}`),
  ];
  const stepsDown = (s: number) => etcd(s, `${A} stepped down to follower since quorum is not active`);
  const leader = [...wins(1, A, 2), stepsDown(10), ...wins(15, A, 3), stepsDown(100)];
  const hears = (type: string) => [
    etcd(1, `raft.node: ${B} elected leader ${A} at term 2`),
    etcd(16, `${B} [term: 2] received a ${type} message with higher term from ${A} [term: 3]`),
    etcd(16, `${B} became follower at term 3`),
  ];

  it.each(['MsgApp', 'MsgHeartbeat', 'MsgSnap', 'MsgTimeoutNow', 'MsgReadIndexResp'])('is known by its %s', (type) => {
    const follower = [...hears(type), ...wins(108, B, 4)];
    expect(periods(leader, follower)).toEqual(['none: 1 s', '2: 9 s', 'none: 5 s', '3: 85 s', 'none: 8 s']);
    expect(periods(follower)).toEqual(['2: 15 s', '3: 91 s', 'none: 1 s']);
    const { status, elections } = report(hears(type));
    expect(status).toMatchObject({ leadership: 'leader', leader: A, term: 3, isSinceExact: false, reason: null });
    expect(elections).toMatchObject([{ term: 3, leader: A, time: null }]);
  });

  it('leads from when the first follower knew it, in either order of the files', () => {
    const id = 'c'.repeat(16);
    const voter = [
      etcd(1, `raft.node: ${id} elected leader ${A} at term 2`),
      etcd(5, `${id} [term: 2] received a MsgVote message with higher term from ${A} [term: 3]`),
      etcd(5, `raft.node: ${id} lost leader ${A} at term 3`),
      etcd(6, `raft.node: ${id} elected leader ${A} at term 3`),
    ];
    for (const files of [
      [hears('MsgApp'), voter],
      [voter, hears('MsgApp')],
    ]) {
      expect(periods(...files)).toEqual(['2: 4 s', 'none: 1 s', '3: 10 s']);
      expect(report(...files).status.isSinceExact).toBe(true);
    }
  });

  it.each(['MsgVote', 'MsgAppResp', 'MsgHeartbeatResp', 'MsgPreVoteResp'])('isn’t known by a %s', (type) => {
    expect(report(hears(type)).status.leader).toBeNull();
  });
});

it.each(Object.keys(ACTUAL_ELECTIONS))('one log of %s has no outage where all three show a leader', (cluster) => {
  const logs = sampleLogLines(cluster);
  const led = report(...logs).status.periods.filter(({ leadership }) => leadership === 'leader');
  const outages = logs.flatMap((log) => report(log).status.periods).filter(({ leadership }) => leadership === 'none');
  const overlapsMs = outages.flatMap(({ from, to }) =>
    led.map((term) => Math.min(to.ms, term.to.ms) - Math.max(from.ms, term.from.ms)),
  );
  expect(overlapsMs.length).toBeGreaterThan(0);
  // Members miss their leader up to one election timeout apart.
  expect(Math.max(...overlapsMs)).toBeLessThan(2000);
});

const stands = (s: number, term: number) =>
  hashicorp(s, `entering candidate state: node="Node at a:1 [Candidate]" term=${term}`);

it('ends an outage of hashicorp/raft at the last try, if the member then stays a follower', () => {
  const log = (...between: string[]) => [
    hashicorp(0, 'heartbeat timeout reached, starting election: last-leader=b:1'),
    stands(1, 3),
    ...between,
    hashicorp(40, 'initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:a:1}]"'),
    hashicorp(41, 'heartbeat timeout reached, starting election: last-leader='),
    stands(41, 4),
    hashicorp(42, 'entering leader state: leader="Node at a:1 [Leader]"'),
  ];
  expect(periods(log())).toEqual(['none: 42 s']);
  expect(periods(log(hashicorp(2, 'entering follower state: follower="Node at a:1 [Follower]" leader=')))).toEqual([
    'none: 1 s',
    'unknown: 39 s',
    'none: 2 s',
  ]);
});

describe('a member’s link to itself', () => {
  const MIXED = [{ code: 'mixed', file: '0.log' }];
  const REFUSED = 'dial tcp 192.0.2.1:1: connect: connection refused';
  const fails = (id: string, error: string) =>
    hashicorp(2, `failed to make requestVote RPC: target="{Voter ${id} a:1}" error="${error}"`);
  const starts = hashicorp(0, 'initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:a:1}]"');

  it.each([
    [
      'shows mixed lines of etcd',
      [etcd(0, `${A} became follower at term 2`), etcd(1, `failed to dial ${A} on stream Message (${REFUSED})`)],
      MIXED,
    ],
    ['shows mixed lines of hashicorp/raft', [starts, stands(1, 3), fails('a', REFUSED)], MIXED],
    ['may be one to its old id', [starts, stands(1, 3), fails('old', REFUSED)], []],
    ['may be its own, unless it was refused', [stands(1, 3), fails('old', 'dial tcp a:1: i/o timeout')], []],
  ])('%s, and is never reported', (_, lines, remarks) => {
    expect(report(lines)).toMatchObject({ remarks, status: { links: [] } });
  });
});
