// Versions and situations that testdata doesn't have. The lines follow the programs' sources.
import { expect, it } from 'vitest';
import { readLogs } from './logs.fixture.ts';

const signs = (...files: string[]) =>
  readLogs(files.map((text) => text.trim().split('\n'))).flatMap(({ elections }) =>
    elections.map(({ term, previous, leader, sign }) => `${term} ${previous}>${leader} ${sign}`),
  );

const [A, B, C] = ['aaaaaaaaaaaaaaaa', 'bbbbbbbbbbbbbbb', 'cccccccccccccccc'];
const etcd = (...lines: readonly (readonly [number, string])[]) =>
  lines.map(([second, text]) => `2018-03-01 10:00:${`${second}`.padStart(2, '0')}.000000 I | ${text}`).join('\n');

const bWins = [
  [10, `raft: ${B} is starting a new election at term 7`],
  [10, `raft: ${B} became candidate at term 8`],
  [10, `raft: raft.node: ${B} lost leader ${A} at term 8`],
  [10, `raft: ${B} became leader at term 8`],
] as const;

const aIsDeposed = [
  [10, `raft: ${A} [term: 7] received a MsgVote message with higher term from ${B} [term: 8]`],
  [10, `raft: raft.node: ${A} changed leader from ${A} to ${B} at term 8`],
] as const;

it('counts a connection as lost only if it was closed, and is still missing at the election', () => {
  const lost = [8, `rafthttp: lost the TCP streaming connection with peer ${A} (stream Message reader)`] as const;
  const silent = [8, `rafthttp: failed to read ${A} on stream Message (read tcp 10.0.0.1:2380: i/o timeout)`] as const;
  expect(signs(etcd(lost, ...bWins))).toEqual([`8 ${A}>${B} leader-unreachable`]);
  expect(signs(etcd(lost, silent, ...bWins))).toEqual([`8 ${A}>${B} connection-trouble`]);
  expect(signs(etcd(lost, [9, `rafthttp: peer ${A} became active`], ...bWins))).toEqual([
    `8 ${A}>${B} connection-trouble`,
  ]);
  expect(signs(etcd([8, `rafthttp: peer ${C} became inactive`], ...bWins))).toEqual([`8 ${A}>${B} leader-silent`]);
});

it('blames a disk only if the leader waited for it when it lost its followers', () => {
  const sync = (second: number, took: string) =>
    [second, `wal: sync duration of ${took}, expected less than 1s`] as const;
  expect(signs(etcd(...aIsDeposed, sync(50, '1m2.5s')))).toEqual([`8 ${A}>${B} leader-slow-disk`]);
  expect(signs(etcd(...aIsDeposed, sync(50, '2.5s')))).toEqual([`8 ${A}>${B} higher-term`]);
  expect(signs(etcd(sync(1, '2.5s'), ...aIsDeposed))).toEqual([`8 ${A}>${B} higher-term`]);
  expect(signs(etcd(sync(9, '2.5s'), ...bWins))).toEqual([`8 ${A}>${B} other-slow-disk`]);
  const alone = [9, `raft: ${A} stepped down to follower since quorum is not active`] as const;
  expect(signs(etcd(sync(9, '2.5s'), ...bWins), etcd(alone, ...aIsDeposed))).toEqual([
    `8 ${A}>${B} follower-slow-disk`,
  ]);
});

it('doesn’t take a transfer that failed for the cause', () => {
  const tried = [7, `raft: ${A} [term 7] starts to transfer leadership to ${C}`] as const;
  expect(signs(etcd(tried, ...aIsDeposed))).toEqual([`8 ${A}>${B} higher-term`]);
});

it('sees that a member deposed the leader right after its restart', () => {
  const start = [9, `raft: newRaft ${B} [peers: [${A},${B},${C}], term: 7, commit: 5, applied: 5]`] as const;
  const [timeout, stands, , leads] = bWins;
  expect(signs(etcd(start, timeout, stands, leads), etcd(...aIsDeposed))).toEqual([`8 ${A}>${B} member-restarted`]);
});

it('lists no election for a PreVote that came to nothing', () => {
  const follows = `raft: raft.node: ${B} elected leader ${A} at term 7`;
  const inVain = etcd([1, follows], bWins[0], [10, `raft: raft.node: ${B} lost leader ${A} at term 7`], [12, follows]);
  expect(signs(inVain)).toEqual([`7 null>${A} not-shown`]);
  expect(
    signs(`
2025-01-01T10:00:00.000Z [WARN]  storage.raft: heartbeat timeout reached, starting election: last-leader-addr=a:8201 last-leader-id=a
2025-01-01T10:00:00.000Z [INFO]  storage.raft: entering candidate state: node="Node at b:8201 [Candidate]" term=8
2025-01-01T10:00:00.010Z [INFO]  storage.raft: pre-vote campaign failed, waiting for election timeout: term=8 tally=1 refused=2
2025-01-01T10:00:01.000Z [INFO]  storage.raft: entering follower state: follower="Node at b:8201 [Follower]" leader-address=a:8201 leader-id=a`),
  ).toEqual([]);
});

const VAULT_LEADS = `
2025-01-01T09:00:00.000+0100 [INFO]  storage.raft: election won: term=7 tally=2
2025-01-01T09:00:00.000+0100 [INFO]  storage.raft: entering leader state: leader="Node at a:8201 [Leader]"`;

it('reads Vault’s step-down and shutdown', () => {
  const steppedDown = `${VAULT_LEADS}
2025-01-01T10:00:00.000+0100 [WARN]  core: stepping down from active operation to standby
2025-01-01T10:00:00.400+0100 [INFO]  storage.raft: entering follower state: follower="Node at a:8201 [Follower]" leader-address= leader-id=`;
  expect(signs(steppedDown).at(-1)).toBe('null a:8201>null handed-over');
  const stopped = `${VAULT_LEADS}
==> Vault shutdown triggered
2025-01-01T10:00:30.000+0100 [INFO]  storage.raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:a:8201}]"
2025-01-01T10:00:30.000+0100 [INFO]  storage.raft: entering follower state: follower="Node at a [Follower]" leader-address= leader-id=`;
  expect(signs(stopped).at(-1)).toBe('null a:8201>null leader-stopped');
});

it('sees a partition only from both sides', () => {
  const cutOff = `${VAULT_LEADS}
2025-01-01T10:00:00.000+0100 [WARN]  storage.raft: failed to contact quorum of nodes, stepping down
2025-01-01T10:00:06.000+0100 [WARN]  storage.raft: heartbeat timeout reached, starting election: last-leader-addr= last-leader-id=
2025-01-01T10:00:06.000+0100 [INFO]  storage.raft: entering candidate state: node="Node at a:8201 [Candidate]" term=8
2025-01-01T10:00:16.000+0100 [ERROR] storage.raft: failed to make requestVote RPC: target="{Voter b b:8201}" error="read tcp: i/o timeout" term=8`;
  const rest = `
2025/01/01 03:00:05 [WARN] raft: Heartbeat timeout from "a:8201" reached, starting election
2025/01/01 03:00:05 [INFO] raft: Node at b:8201 [Candidate] entering Candidate state in term 8
2025/01/01 03:00:05 [INFO] raft: Election won. Tally: 2`;
  expect(signs(cutOff).at(-1)).toBe('null a:8201>null no-majority');
  expect(signs(cutOff, rest).at(-1)).toBe('8 a:8201>b:8201 leader-cut-off');
});

it('reads rqlite, whose logs have no terms by default, and says that the clocks decide', () => {
  const log = (
    id: string,
    rest: string,
  ) => `[store] 2024/06/26 07:00:00 opening store with node ID ${id}, listening on ${id}:4002
[store] 2024/06/26 07:00:02 node a at a:4002 is now Leader
${rest}`;
  const b = log(
    'b',
    `[raft] 2024/06/26 07:45:20 [WARN]  heartbeat timeout reached, starting election: last-leader-addr=a:4002 last-leader-id=a
[store] 2024/06/26 07:45:20 Leader is now unknown
[raft] 2024/06/26 07:45:20 [ERROR] failed to make requestVote RPC: target="{Voter a a:4002}" error="dial tcp: connect: connection refused" term=3
[store] 2024/06/26 07:45:21 this node (ID=b, addr=b:4002) is now Leader`,
  );
  const c = log('c', '[store] 2024/06/26 07:45:24 node b at b:4002 is now Leader');
  expect(signs(b, c)).toEqual(['null null>a:4002 not-shown', 'null a:4002>b:4002 leader-unreachable']);
  expect(readLogs([b.split('\n')])[0]?.remarks).toEqual([{ code: 'by-clock' }]);
});
