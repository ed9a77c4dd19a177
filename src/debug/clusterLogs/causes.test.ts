// Versions and situations that testdata doesn't have. The lines follow the programs' sources.
import { expect, it } from 'vitest';
import { analyzeLogLines } from './logs.fixture.ts';

const signs = (...files: string[]) =>
  analyzeLogLines(files.map((text) => text.trim().split('\n'))).flatMap(({ elections }) =>
    elections.map(({ term, previous, leader, sign }) => `${term} ${previous}>${leader} ${sign}`),
  );

const [A, B] = ['aaaaaaaaaaaaaaaa', 'bbbbbbbbbbbbbbb'];
const etcd = (...lines: readonly (readonly [number, string])[]) =>
  lines.map(([second, text]) => `2018-03-01 10:00:${`${second}`.padStart(2, '0')}.000000 I | ${text}`).join('\n');

it('lists no election for a PreVote that came to nothing', () => {
  const follows = `raft: raft.node: ${B} elected leader ${A} at term 7`;
  const inVain = etcd(
    [1, follows],
    [10, `raft: ${B} is starting a new election at term 7`],
    [10, `raft: raft.node: ${B} lost leader ${A} at term 7`],
    [12, follows],
  );
  expect(signs(inVain)).toEqual([]);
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
  expect(signs(b, c)).toEqual(['null a:4002>b:4002 leader-unreachable']);
  expect(analyzeLogLines([b.split('\n')])[0]?.remarks).toEqual([{ code: 'by-clock' }]);
});
