// How a cluster is at the end of its logs, and why. The lines follow the programs' sources. Times are in seconds.
import { describe, expect, it } from 'vitest';
import { clusterLogWarnings, electionsTitle } from './electionTexts.ts';
import { analyzeLogLines, openLogLines, sampleLogLines } from './logs.fixture.ts';
import type { ClusterStatus, LinkError, MemberProblemCode } from './report.ts';
import { sketchOf } from './views/sketchOf.ts';

const [A, B, C] = ['a'.repeat(16), 'b'.repeat(16), 'c'.repeat(16)];
const iso = (s: number) => new Date(Date.UTC(2030, 0, 1, 10) + s * 1000).toISOString();
const etcd = (s: number, text: string) => `${iso(s).replace('T', ' ').slice(0, -1)} W | ${text}`;
const zap = (s: number, msg: string, fields = {}) =>
  JSON.stringify({ level: 'warn', ts: iso(s), caller: 'rafthttp/http.go:1', msg, ...fields });
const hclog = (s: number, text: string) => `${iso(s)} [WARN]  ${text}`;
const raft = (s: number, text: string) => hclog(s, `agent.server.raft: ${text}`);

const REFUSED = 'dial tcp 192.0.2.2:2380: connect: connection refused';
const round = (s: number, peers = [B, C], id = A) => [
  etcd(s, `raft: ${id} is starting a new election at term 7`),
  ...peers.map((peer) => etcd(s, `raft: ${id} [logterm: 7, index: 9] sent MsgPreVote request to ${peer} at term 7`)),
];
const probe = (s: number, peer: string, error = REFUSED) =>
  zap(s, 'prober detected unhealthy status', { 'remote-peer-id': peer, error });
const follows = (s: number, id: string, leader: string, term: number) =>
  etcd(s, `raft: raft.node: ${id} elected leader ${leader} at term ${term}`);
const active = (s: number, peer: string) => etcd(s, `rafthttp: peer ${peer} became active`);

const stands = (s: number, id = 'a:1') => [
  raft(s, 'Election timeout reached, restarting election'),
  raft(s, `entering candidate state: node="Node at ${id} [Candidate]" term=8`),
];
const fails = (s: number, id: string, error = REFUSED) =>
  raft(s, `failed to make requestVote RPC: target="{Voter ${id} ${id}}" error="${error}" term=8`);
const starts = (s: number, ids: string[]) =>
  raft(
    s,
    `initial configuration: index=1 servers="[${ids.map((id) => `{Suffrage:Voter ID:${id} Address:${id}}`).join(' ')}]"`,
  );

function statusOf(...files: (string | string[])[][]): ClusterStatus {
  const clusters = analyzeLogLines(files.map((lines) => lines.flat()));
  expect(clusters).toHaveLength(1);
  return clusters[0]?.status as ClusterStatus;
}

const linksOf = ({ links }: ClusterStatus) => links.map(({ from, to, error }) => `${from[0]}>${to[0]} ${error}`);

describe('a link', () => {
  it.each<[string, LinkError]>([
    [REFUSED, 'refused'],
    ['dial tcp 192.0.2.2:2380: i/o timeout', 'timeout'],
    ['dial tcp 192.0.2.2:2380: connect: no route to host', 'no-route'],
    ['dial tcp: lookup m2 on 192.0.2.53:53: no such host', 'unknown-host'],
    [
      'dial tcp: lookup m2 on 192.0.2.53:53: read udp 192.0.2.1:9->192.0.2.53:53: read: connection refused',
      'unknown-host',
    ],
    ['x509: certificate has expired or is not yet valid', 'certificate'],
    ['remote error: tls: bad certificate', 'certificate'],
    ['tls: first record does not look like a TLS handshake', 'tls-mismatch'],
    ['remote error: tls: internal error', 'tls'],
    ['cluster ID mismatch', 'cluster-mismatch'],
    ['dial tcp 0.0.0.0:2380: connect: connection refused', 'wrong-address'],
    [`peer ${B} failed to find local node ${A}`, 'not-a-member'],
    ['EOF', 'closed'],
    ['something new', 'other'],
  ])('with “%s” has the error %s', (text, error) => {
    expect(linksOf(statusOf([round(0), probe(1, B, text)]))).toEqual([`a>b ${error}`]);
  });

  it('has its commonest error, and cites it', () => {
    const errors = [REFUSED, 'x509: bad', 'x509: bad', 'EOF', 'EOF', 'EOF'];
    expect(statusOf([round(0), errors.map((error, s) => probe(s, B, error))]).links).toMatchObject([
      {
        error: 'certificate',
        count: 6,
        evidence: { line: 6, time: iso(2), message: 'prober detected unhealthy status: x509: bad' },
      },
    ]);
  });

  it.each([
    ['it has worked since', [active(2, B)]],
    ['only the probe from before it worked is reported', [active(2, B), probe(6, B)]],
    ['the peer has answered', [etcd(2, `raft: ${A} received MsgPreVoteResp from ${B} at term 7`)]],
    ['it hasn’t failed for over a minute', round(62)],
  ])('isn’t broken if %s', (_, rest) => expect(statusOf([round(0), probe(1, B), rest]).links).toEqual([]));

  it('isn’t broken if later rounds of hashicorp/raft pass without a refusal', () => {
    expect(linksOf(statusOf([stands(0), fails(0, 'b:1'), stands(2)]))).toEqual(['a>b refused']);
    expect(linksOf(statusOf([stands(0), fails(0, 'b:1'), stands(2), stands(4)]))).toEqual([]);
  });

  it('fails on TLS if that peer’s own connections do, but not if a client’s do', () => {
    const rejects = (host: string) =>
      etcd(
        2,
        `embed: rejected connection from "${host}:5" (error "remote error: tls: bad certificate", ServerName "")`,
      );
    expect(linksOf(statusOf([round(0), probe(1, B), rejects('192.0.2.2')]))).toEqual(['a>b certificate']);
    expect(linksOf(statusOf([round(0), probe(1, B), rejects('192.0.2.9')]))).toEqual(['a>b refused']);
  });

  it('to the loopback address of another machine has a wrong address', () => {
    expect(statusOf([stands(0, '192.0.2.1:1'), fails(0, '127.0.0.1:1')]).links[0]?.error).toBe('wrong-address');
    expect(statusOf([stands(0, '127.0.0.1:2'), fails(0, '127.0.0.1:1')]).links[0]?.error).toBe('refused');
  });
});

describe('the log of the other side', () => {
  const calls = [0, 10, 20].flatMap((s) => [...round(s), probe(s, B)]);
  const stops = (s: number) => etcd(s, 'pkg/osutil: received terminated signal, shutting down...');
  const startsB = (s: number) => etcd(s, `raft: newRaft ${B} [peers: [], term: 7, commit: 9]`);
  const roundsB = (...times: number[]) => times.flatMap((s) => round(s, [A, C], B));

  it.each<[LinkError, string, string[]]>([
    ['stopped', 'ends with a shutdown', [...roundsB(-20), stops(-10)]],
    ['not-listening', 'goes on meanwhile', roundsB(0, 10, 20)],
    ['refused', 'ends earlier', roundsB(-10, 0)],
    ['refused', 'starts only at the end', [...roundsB(-10), startsB(19), ...roundsB(25)]],
    ['refused', 'is in another time zone', roundsB(-10, 3600)],
  ])('makes a refusal “%s” if it %s', (error, _, lines) => {
    expect(linksOf(statusOf(calls, lines))).toEqual([`a>b ${error}`]);
  });

  it('doesn’t explain a link that has worked since its shutdown', () => {
    expect(linksOf(statusOf([active(-1, B), calls], [roundsB(-20), stops(-10)]))).toEqual(['a>b refused']);
  });

  it('isn’t needed to tell a shutdown from a wrong member list', () => {
    const lost = etcd(0, `rafthttp: lost the TCP streaming connection with peer ${B} (stream Message reader)`);
    const unknown = etcd(
      1,
      `rafthttp: failed to dial ${B} on stream Message (peer ${B} failed to find local node ${A})`,
    );
    expect(linksOf(statusOf([lost, unknown, round(2)]))).toEqual(['a>b other']);
  });
});

describe('Vault', () => {
  const boots = (s: number) => hclog(s, 'proxy environment: http_proxy=""');
  const core = (s: number, text: string) => hclog(s, `core: ${text}`);
  const ran = (id: string) => [
    starts(0, ['a:1', 'b:1', 'c:1']),
    raft(0, `entering follower state: follower="Node at ${id} [Follower]"`),
  ];
  const leads = raft(1, 'entering leader state: leader="Node at a:1 [Leader]"');
  const asksSealed = (s: number) => [
    core(s, 'failed to get raft challenge: leader_addr=http://m3:8200'),
    '  | * Vault is sealed',
  ];

  it('has no leader if a majority was restarted and is still sealed', () => {
    expect(statusOf([ran('a:1'), leads, boots(500)], [ran('b:1'), boots(10)])).toMatchObject({
      leadership: 'none',
      reason: { problem: 'sealed' },
      problems: [{ member: 'a:1' }, { member: 'b:1' }],
    });
    expect(statusOf([ran('a:1'), leads, boots(10)])).toMatchObject({
      leadership: 'unknown',
      reason: { problem: 'sealed' },
    });
  });

  const PROXY = 'http://me:secret@proxy.example';
  it.each([
    hclog(10, `proxy environment: http_proxy=${PROXY} https_proxy="${PROXY}" no_proxy=secret`),
    hclog(10, `proxy environment: no_proxy=secret https_proxy="${PROXY}"`),
    JSON.stringify({ '@message': 'proxy environment', '@timestamp': iso(10), http_proxy: PROXY, no_proxy: 'secret' }),
  ])('is cited without its proxy settings: %s', (line) => {
    const clusters = analyzeLogLines([[...ran('a:1'), leads, line]]);
    expect(clusters[0]?.status.problems).toMatchObject([
      {
        problem: 'sealed',
        evidence: { message: expect.stringMatching(/^proxy environment( …)?$/), isVaultStart: true },
      },
    ]);
    expect(JSON.stringify(clusters)).not.toContain('secret');
  });

  it('can’t reach peers that were started again and are sealed', () => {
    const peer = (id: string) => [ran(id), '==> Vault shutdown triggered', core(5, 'vault is sealed'), boots(6)];
    const status = statusOf([ran('a:1'), stands(100), fails(100, 'b:1'), fails(100, 'c:1')], peer('b:1'), peer('c:1'));
    expect(linksOf(status)).toEqual(['a>b sealed', 'a>c sealed']);
    expect(status.reason).toMatchObject({ code: 'no-majority' });
  });

  it.each([
    ['unsealed', core(11, 'vault is unsealed')],
    ['running its Raft', starts(11, ['a:1'])],
    ['shut down', '==> Vault shutdown triggered'],
  ])('isn’t sealed once it’s %s', (_, line) => expect(statusOf([ran('a:1'), boots(10), line]).problems).toEqual([]));

  it('names only the main reason why it hasn’t joined', () => {
    const fresh = [boots(0), core(1, 'security barrier not initialized'), ...asksSealed(1)];
    const waits = core(2, 'failed to retry join raft cluster: err="waiting for unseal keys to be supplied"');
    expect(statusOf(fresh).problems).toMatchObject([{ problem: 'joins-sealed' }]);
    expect(statusOf([fresh, waits, asksSealed(2)]).problems).toMatchObject([{ problem: 'sealed' }]);
  });

  it('doesn’t blame its leader for a late attempt to join, or for another server’s', () => {
    const leader = [starts(0, ['a:1']), leads, ...asksSealed(2)];
    expect(statusOf(leader).reason).toBeNull();
    expect(statusOf(leader, [core(3, 'security barrier not initialized')]).problems).toMatchObject([
      { member: '1.log' },
    ]);
  });
});

describe('a member’s name', () => {
  const json = (module: string, message: string, fields = {}) =>
    JSON.stringify({ '@message': message, '@module': module, '@timestamp': iso(0), ...fields });
  const empty = json('nomad.raft', 'initial configuration', { servers: '[]' });
  const node = stands(1, '192.0.2.1:1');

  it.each<[string, string[]]>([
    ['Consul', [hclog(0, 'agent.server: Adding LAN server: server="m1 (Addr: tcp/192.0.2.1:1) (DC: a)"'), ...node]],
    ['Nomad', [...[1, 2].map((i) => hclog(0, `nomad: adding server: name=m${i} addr=192.0.2.${i}:1 dc=a`)), ...node]],
    [
      'Nomad’s JSON',
      [
        empty,
        ...[1, 2].map((i) => json('nomad', 'adding server', { addr: { IP: `192.0.2.${i}`, Port: 1 }, name: `m${i}` })),
      ],
    ],
    [
      'Vault’s JSON',
      [
        json('storage.raft', 'creating Raft', { config: '&raft.Config{LocalID:"m1", NotifyCh:nil}' }),
        json('storage.raft', 'initial configuration', { servers: '[{Suffrage:Voter ID:m1 Address:192.0.2.1:1}]' }),
      ],
    ],
    ['etcd’s text', [etcd(0, 'embed: name = m1'), ...round(1, [])]],
    ['etcd’s JSON', [zap(0, 'starting an etcd server', { name: 'm1' }), ...round(1, [])]],
  ])('is read from %s, and adds no member', (_, lines) => {
    expect(analyzeLogLines([lines])[0]?.members).toMatchObject([{ name: 'm1', isAnonymous: false, files: ['0.log'] }]);
  });
});

describe('the reason', () => {
  const refuses = (since: string) => raft(0, `rejecting vote request since ${since}: from=a:1`);
  const ignores = etcd(
    0,
    `raft: ${A} [logterm: 7, index: 9, vote: 0] ignored MsgVote from ${B} [logterm: 7, index: 5] at term 7: lease is not expired (remaining ticks: 5)`,
  );
  const deposed = (by: string) => [
    etcd(1, `raft: ${A} [term: 7] received a MsgVote message with higher term from ${by} [term: 9]`),
    etcd(1, `raft: raft.node: ${A} lost leader ${A} at term 9`),
  ];
  const stepsDown = raft(1, 'failed to contact quorum of nodes, stepping down');

  it.each<[string, (string | string[])[][], object]>([
    [
      'two of three are unreachable',
      [[round(0), probe(1, B), probe(1, C)]],
      { code: 'no-majority', member: A, peers: [B, C], needs: 1 },
    ],
    [
      'the only peer is unreachable',
      [[round(0, [B]), round(2, [B]), probe(3, B)]],
      { code: 'no-majority', peers: [B] },
    ],
    ['one of three is unreachable', [[round(0), probe(1, B)]], { code: 'broken-links', peers: [B], silent: [C] }],
    [
      'two of five are unreachable',
      [[starts(0, ['a:1', 'b:1', 'c:1', 'd:1', 'e:1']), stands(1), fails(1, 'b:1'), fails(1, 'c:1')]],
      { code: 'broken-links' },
    ],
    ['the size is unknown', [[stands(1), fails(1, 'b:1'), fails(1, 'c:1')]], { code: 'broken-links' }],
    [
      'the two others could elect each other',
      [[round(0), probe(1, B), probe(1, C)], [round(0, [A, C], B)], [round(0, [A, B], C)]],
      { code: 'broken-links' },
    ],
    [
      'a voter doesn’t know the candidate',
      [[stands(0)], [refuses('node is not in configuration')]],
      { code: 'votes-refused', member: 'a:1', refusal: 'not-in-configuration' },
    ],
    ['the candidate is no voter', [[refuses('node is not a voter')]], { refusal: 'not-a-voter' }],
    ['the candidate’s log is behind', [[stands(0)], [refuses('our last index is greater')]], { refusal: 'log-behind' }],
    ['a voter has a leader', [[ignores]], { member: B, peers: [A], refusal: 'has-leader' }],
    ['an ignored candidate deposes the leader', [[ignores, deposed(B)]], { code: 'disrupted', member: B }],
    ['another member deposes it', [[ignores, deposed(C)]], { code: 'unknown' }],
    ['the leader steps down', [[stepsDown]], { code: 'stepped-down', peers: [] }],
    [
      'the leader steps down with a broken link',
      [[fails(0, 'b:1'), stepsDown]],
      { code: 'stepped-down', peers: ['b:1'] },
    ],
    ['nobody answers in two rounds', [[round(0), round(2)]], { code: 'no-answer', peers: [B, C] }],
    ['there is only one round', [[round(0)]], { code: 'unknown' }],
    [
      'the member has another address',
      [[starts(0, ['192.0.2.1:1', '192.0.2.2:1']), stands(1, '192.0.2.9:1')]],
      { problem: 'address-changed' },
    ],
    [
      'it has no peers because it can’t join',
      [
        [
          raft(0, 'no known peers, aborting election'),
          hclog(1, `agent: Join cluster failed, will retry: error="${REFUSED}"`),
        ],
      ],
      { problem: 'cannot-join', error: 'refused' },
    ],
    [
      'it said only once that it has no peers',
      [
        [
          raft(0, 'no known peers, aborting election'),
          hclog(900, 'agent: Coordinate update error: error="No cluster leader"'),
        ],
      ],
      { problem: 'no-peers' },
    ],
    [
      'it has no peers because its calls fail',
      [
        [
          raft(0, 'no known peers, aborting election'),
          hclog(1, `nomad: failed to confirm peer status: error="failed to get conn: ${REFUSED}"`),
        ],
      ],
      { problem: 'rpc-failed', error: 'refused' },
    ],
    ['it has found peers since', [[raft(0, 'no known peers, aborting election'), stands(5)]], { code: 'unknown' }],
    ['no line is known', [[zap(0, 'starting an etcd server')]], { code: 'nothing-recognised' }],
  ])('if %s', (_, files, reason) => expect(statusOf(...files).reason).toMatchObject(reason));

  it.each<[MemberProblemCode, string[]]>([
    ['removed', [zap(0, 'server error', { error: 'the member has been permanently removed from the cluster' })]],
    [
      'log-lost',
      ['panic: tocommit(90) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?'],
    ],
    ['damaged-data', [zap(0, 'discovery failed', { error: 'walpb: crc mismatch' })]],
    ['disk-full', [raft(0, 'failed to commit logs: error="write raft.db: no space left on device"')]],
    ['already-bootstrapped', [etcd(0, `etcdmain: member ${A} has already been bootstrapped`)]],
    ['cluster-mismatch', [`Jan  1 10:00:00 m1 etcd[7]: request cluster ID mismatch (got ${A} want ${B})`]],
    [
      'members-mismatch',
      [zap(0, 'discovery failed', { error: 'error validating peerURLs {}: member count is unequal' })],
    ],
    ['id-mismatch', [zap(0, 'ignored streaming request; ID mismatch')]],
    [
      'bootstrap-conflict',
      [hclog(0, 'nomad: peer has a conflicting expect value. All nodes should expect the same number')],
    ],
    ['bootstrap-conflict', [hclog(0, 'agent.server: Two nodes are in bootstrap mode.')]],
    ['tls-mismatch', [hclog(0, 'nomad.rpc: TLS connection attempted, server not configured for TLS')]],
    ['certificate', [hclog(0, 'nomad.rpc: failed TLS handshake: error="remote error: tls: bad certificate"')]],
    ['gossip-key', [hclog(0, 'memberlist: failed to receive: No installed keys could decrypt the message')]],
    ['certificate', [zap(0, 'rejected connection on peer endpoint', { error: 'remote error: tls: bad certificate' })]],
    [
      'joins-sealed',
      [hclog(0, 'core: failed to get raft challenge: leader_addr=http://m1:8200'), '  | * Vault is sealed'],
    ],
    ['not-a-voter', [raft(0, 'not part of stable configuration, aborting election')]],
    ['unknown-peer', [etcd(0, `rafthttp: failed to find member ${B} in cluster ${C}`)]],
    ['no-servers', [hclog(0, 'agent.anti_entropy: failed to sync remote state: error="No known Consul servers"')]],
  ])('is the problem %s', (problem, lines) => expect(statusOf(lines).reason).toMatchObject({ problem }));

  it('isn’t a failed join that has worked since', () => {
    const failed = hclog(0, `agent.server: Join cluster failed, will retry: error="${REFUSED}"`);
    expect(statusOf([failed]).reason).toMatchObject({ problem: 'cannot-join' });
    expect(
      statusOf([failed, hclog(30, 'agent: Join cluster completed. Synced with initial agents')]).reason,
    ).toBeNull();
  });

  it('isn’t a leader if only a pre-candidate’s lease speaks of one', () => {
    const becomes = (role: string) => etcd(0, `raft: ${A} became ${role} at term 7`);
    const standing = [...round(0, []), becomes('pre-candidate')];
    const status = statusOf([standing, ignores]);
    expect(status.leadership).toBe('none');
    expect(status.reason).not.toMatchObject({ refusal: 'has-leader' });
    for (const end of [becomes('follower'), follows(0, A, C, 7)])
      expect(statusOf([standing, end, ignores]).leadership).toBe('leader');
  });

  it.each([
    [2, 7, 'none'],
    [40, 7, 'leader'],
    [2, 8, 'leader'],
    [40, 8, 'leader'],
  ])('takes a lease %i s after a PreVote in term 7, in term %i, for: %s', (s, term, leadership) => {
    const votes = `[logterm: ${term}, index: 9, vote: ${C}] ignored MsgPreVote from ${B} [logterm: 7, index: 9]`;
    const lease = etcd(s, `raft: ${A} ${votes} at term ${term}: lease is not expired (remaining ticks: 1)`);
    const standing = [...round(0, []), etcd(0, `raft: ${A} became pre-candidate at term 7`)];
    expect(statusOf([standing, lease]).leadership).toBe(leadership);
  });

  it('isn’t a refused vote if the leader has reached that candidate since', () => {
    const late = raft(0, 'rejecting vote request since we have a leader: from=b:1 leader=a:1');
    expect(statusOf([late]).reason).toMatchObject({ refusal: 'has-leader' });
    expect(statusOf([late, raft(0, 'pipelining replication: peer="{Voter b b:1}"')]).reason).toBeNull();
  });

  it('isn’t a client’s certificate', () => {
    const client = zap(1, 'rejected connection on client endpoint', { error: 'remote error: tls: bad certificate' });
    expect(statusOf([round(0), client]).reason).toEqual({ code: 'unknown' });
  });
});

describe('the state', () => {
  const bLeads = [follows(0, B, B, 7)];
  const aLoses = [follows(0, A, B, 7), ...round(100), ...round(110)];

  it('is a leader again after an election that was won', () => {
    expect(statusOf([round(0), probe(1, B), active(2, B), follows(3, A, B, 8)])).toMatchObject({
      leadership: 'leader',
      leader: B,
      term: 8,
      reason: null,
    });
  });

  it('has the term of each member’s last line', () => {
    const asks = (kind: string) =>
      etcd(100, `raft: ${A} [logterm: 7, index: 9] sent ${kind} request to ${B} at term 8`);
    const termOf = (...lines: string[]) => statusOf(lines).members.find(({ id }) => id === A)?.term;
    expect(termOf(etcd(100, `raft: ${A} became candidate at term 8`), asks('MsgVote'))).toBe(8);
    expect(termOf(asks('MsgPreVote'))).toBe(8);
    const signal = zap(1, 'received signal; shutting down', { signal: 'terminated' });
    expect(termOf(follows(0, A, A, 7), signal, follows(1, A, B, 8))).toBe(8);
  });

  it('is no leader if the leader’s log ends before the others lose it', () => {
    const status = statusOf(aLoses, bLeads);
    expect(status).toMatchObject({
      leadership: 'none',
      since: { text: '2030-01-01 10:01:40.000' },
      isSinceExact: true,
    });
    expect(status.members.map(({ process, role }) => `${process} ${role}`)).toEqual([
      'running leaderless',
      'unknown unknown',
      'unknown unknown',
    ]);
    expect(status.periods.map(({ leadership, from, to }) => [leadership, to.ms - from.ms])).toEqual([
      ['leader', 100_000],
      ['none', 10_000],
    ]);
  });

  it('is a leader if its log goes on while one member is cut off', () => {
    expect(statusOf(aLoses, [bLeads, probe(109, A)])).toMatchObject({ leadership: 'leader', leader: B });
  });

  it('is unknown if the log goes on for long without a complaint', () => {
    expect(statusOf([stands(0), fails(0, 'b:1'), hclog(400, 'agent: Synced node info')])).toMatchObject({
      leadership: 'unknown',
      reason: null,
    });
  });

  it('has the configuration, and who was stopped or removed', () => {
    const status = statusOf([
      etcd(0, `raft: ${A} switched to configuration voters=(${BigInt(`0x${A}`)} ${BigInt(`0x${B}`)})`),
      etcd(0, `etcdserver/membership: removed member ${C} from cluster 1`),
      etcd(1, 'pkg/osutil: received terminated signal, shutting down...'),
    ]);
    expect(status.configurations).toMatchObject([{ member: A, voters: [A, B] }]);
    expect(status.members).toMatchObject([{ process: 'stopped' }, { isRemoved: false }, { isRemoved: true }]);
  });
});

it('sums up slowness without an election', () => {
  const { slowness, leadership } = statusOf([
    zap(0, 'slow fdatasync', { took: '5.9s' }),
    etcd(1, 'wal: sync duration of 3.2s, expected less than 1s'),
    etcd(2, 'etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 250ms, to 1)'),
    etcd(3, `rafthttp: the clock difference against peer ${B} is too high [1m2s > 1s]`),
  ]);
  expect([leadership, ...slowness.map(({ kind, count, maxMs }) => `${kind} ${count} ${maxMs}`)]).toEqual([
    'leader',
    'slow-sync 2 5900',
    'late-heartbeat 1 250',
    'clock-difference 1 62000',
  ]);
});

const EXCERPT = [starts(0, ['a:1', 'b:1', 'c:1']), ...stands(1), fails(1, 'b:1'), fails(1, 'c:1')];

it.each<[string, string[]]>([
  ['in a Markdown fence', ['My log:', '```text', ...EXCERPT, '```']],
  ['without timestamps', EXCERPT.map((line) => line.slice(25))],
  ['from journald', EXCERPT.map((line) => `Jan  1 10:00:00 m1 consul[7]: ${line}`)],
  ['from docker compose, in colour', EXCERPT.map((line) => `\u001b[36mm1  | \u001b[0m${line}`)],
  ['without line ends', [EXCERPT.join(' ')]],
])('reads an excerpt %s', (_, lines) => {
  expect(statusOf(lines)).toMatchObject({ leadership: 'none', reason: { code: 'no-majority', peers: ['b:1', 'c:1'] } });
});

it('doesn’t take a student’s output for a cluster’s log', () => {
  expect(
    openLogLines(['2030/01/01 10:00:00 [WARN] S1: No cluster leader, no leader at term 3']).clusterLog(),
  ).toBeNull();
});

describe('a line that only a leader logs', () => {
  const config = (suffrage: string, id: string) =>
    `updating configuration: command=AddNonvoter servers="[{Suffrage:Voter ID:b:1 Address:b:1} {Suffrage:${suffrage} ID:${id} Address:${id}}]"`;
  const ADDED = 'added peer, starting replication: peer=a:1';
  const OLDER = 'appendEntries rejected, sending older logs: peer="{Voter a:1 a:1}" next=4';
  const down = (s: number) => raft(s, 'entering follower state: follower="Node at b:1 [Follower]" leader=');
  const refuses = (s: number, why = 'in configuration') =>
    raft(s, `rejecting vote request since node is not ${why}: from=a:1`);

  it.each([
    [config('Nonvoter', 'a:1'), 'leader'],
    [ADDED, 'leader'],
    [OLDER, 'leader'],
    ['removed peer, stopping replication: peer=c:1 last-index=4', 'leader'],
    ['pipelining replication: peer="{Voter a:1 a:1}"', 'leader'],
    ['failed to contact: server-id=a:1 time=501ms', 'leader'],
    ['aborting pipeline replication: peer="{Voter a:1 a:1}"', 'none'],
  ])('“%s” beside a candidate gives %s', (text, leadership) => {
    expect(statusOf([stands(0)], [refuses(0.5), raft(1, text)]).leadership).toBe(leadership);
  });

  it.each<[string, (string | string[])[][], string]>([
    ['after its candidacy', [[stands(0), raft(1, OLDER)]], 'leader'],
    ['just after a step down', [[down(0), raft(10, OLDER)]], 'unknown'],
    ['long after a step down', [[down(0), raft(11, OLDER)]], 'leader'],
    ['after a step down and a timeout', [[down(0), stands(2, 'b:1'), raft(3, OLDER)]], 'none'],
    ['after a lost majority', [[stands(0), raft(20, 'failed to contact quorum of nodes'), raft(21, OLDER)]], 'none'],
    ['a minute before the end', [[raft(0, ADDED), refuses(60)]], 'leader'],
    ['earlier than that', [[raft(0, ADDED), refuses(61)]], 'unknown'],
    ['before another member stands', [[stands(2)], [refuses(0), raft(1, ADDED)]], 'none'],
    ['on both sides of that', [[stands(2)], [refuses(0), raft(1, ADDED), raft(3, OLDER)]], 'leader'],
    [
      'long before it stands again',
      [
        [stands(0), stands(5)],
        [refuses(0), raft(1, ADDED)],
      ],
      'none',
    ],
    ['of etcd', [[zap(0, 'leader failed to send out heartbeat on time')]], 'leader'],
    ['of etcd, after a timeout', [[round(0), zap(20, 'leader failed to send out heartbeat on time')]], 'none'],
  ])('%s', (_, files, leadership) => expect(statusOf(...files).leadership).toBe(leadership));

  it.each([
    ['in configuration', 2, config('Nonvoter', 'a:1'), 0],
    ['in configuration', 2, ADDED, 0],
    ['in configuration', 0, ADDED, 1],
    ['in configuration', 2, config('Voter', 'c:1'), 1],
    ['in configuration', 2, `${config('Voter', 'c:1').replace('AddNonvoter', 'RemoveServer server-id=a:1')}`, 1],
    ['a voter', 2, config('Nonvoter', 'a:1'), 1],
    ['a voter', 2, config('Voter', 'a:1'), 0],
  ])('leaves of the refusal “not %s”, at %d with “%s”: %d', (why, s, text, left) => {
    const own = s > 1 ? [refuses(1, why), raft(s, text)] : [raft(s, text), refuses(1, why)];
    expect(statusOf([stands(0)], own).refusedVotes).toHaveLength(left);
  });

  it.each([
    [1, 1, 'running', true],
    [-1, 1, 'unknown', false],
    [1, 5, 'unknown', false],
  ])('is missing in logs that end at %d, beside a candidate until %d', (s, end, process, hasCaveat) => {
    const [cluster] = analyzeLogLines([[...stands(0), ...stands(end)], [refuses(s)], [refuses(s + 0.1)]]);
    expect(cluster?.status.members.map((member) => member.process)).toEqual([process, process, 'running']);
    expect(cluster && clusterLogWarnings(cluster).join().includes('may have one')).toBe(hasCaveat);
  });

  it('is missing in a shared file, whose last line counts for its writer', () => {
    const of = (name: string, lines: string[]) => lines.map((line) => `${name}  | ${line}`);
    const lines = [
      of('x', [refuses(-1)]),
      of('y', [refuses(-1)]),
      of('z', stands(0)),
      of('y', [hclog(1, 'agent: ok')]),
    ];
    const remarks = (files: string[][]) =>
      analyzeLogLines(files).flatMap((one) => sketchOf(one)?.servers.map(({ remark }) => remark));
    expect(statusOf(lines).members.map(({ id, process }) => `${id} ${process}`)).toEqual([
      'a:1 running',
      'x unknown',
      'y running',
    ]);
    expect(remarks([lines.flat()])).toEqual(['has no leader', '', '']);
    expect(remarks(lines.slice(0, 3))).toEqual(['has no leader', 'log ends earlier', 'log ends earlier']);
  });

  it('is missing beside a refused vote, which is part of an election', () => {
    expect(analyzeLogLines([[refuses(0)]]).map(electionsTitle)).toEqual([
      'Requests for votes, but no whole election in these logs of hashicorp/raft',
    ]);
  });
});

describe('Consul’s servers', () => {
  const leads = raft(0, 'entering leader state: leader="Node at a:1 [Leader]"');
  const isFollower = raft(0, 'entering follower state: follower="Node at b:1 [Follower]" leader=a:1');
  const timesOut = (s: number, leader = 'a:1') =>
    raft(s, `heartbeat timeout reached, starting election: last-leader=${leader}`);
  const elected = (s: number) => hclog(s, 'agent.server: New leader elected: payload=a');
  const noLeader = (s: number) => hclog(s, 'agent: Coordinate update error: error="No cluster leader"');
  const leaves = hclog(10, 'agent.server: server starting leave');

  it.each([timesOut(20), noLeader(20), raft(20, 'not part of stable configuration, aborting election')])(
    'may have a leader if one that leaves logs %s',
    (line) => {
      expect(statusOf([isFollower, line]).leadership).toBe('none');
      expect(statusOf([isFollower, leaves, line])).toMatchObject({ leadership: 'unknown', reason: null });
      expect(statusOf([leads], [isFollower, leaves, line]).leader).toBe('a:1');
      expect(statusOf([isFollower, timesOut(8), leaves, line]).leadership).toBe('none');
    },
  );

  it('keep their leader if a removed one misses it', () => {
    const removes = raft(10, 'removed peer, stopping replication: peer=b:1');
    expect(statusOf([leads, removes], [isFollower, timesOut(20)]).leader).toBe('a:1');
  });

  it.each([
    ['the leader would miss itself', [leads, timesOut(20)]],
    ['the leader would time out', [leads, timesOut(0.2, '')]],
    ['an election is announced twice', [leads, elected(0.1), elected(0.2), noLeader(20)]],
    ['no line names its writer', [elected(0.1), elected(0.2), noLeader(20)]],
    ['the lines have labels', [`(s1) ${leads}`, `(s2) ${noLeader(20)}`]],
  ])('aren’t one member in a merged log, in which %s', (_, lines) => {
    const [cluster] = analyzeLogLines([lines]);
    expect(cluster?.remarks).toContainEqual({ code: 'mixed', file: '0.log' });
    expect(cluster?.status.leadership).not.toBe('none');
  });

  it('aren’t one member if their logs of the same time follow each other', () => {
    const replicates = raft(30, 'pipelining replication: peer="{Voter c:1 c:1}"');
    expect(statusOf([leads, replicates, noLeader(10), noLeader(20)]).leader).toBe('a:1');
  });
});

describe('a follower that finds its leader again', () => {
  const missed = [...round(60, []), etcd(60, `raft: raft.node: ${A} lost leader ${C} at term 7`), follows(62, A, C, 7)];
  const restarted = [etcd(60, `raft: newRaft ${A} [peers: [], term: 7, commit: 9]`), follows(62, A, C, 7)];

  it.each([
    ['a timeout', missed],
    ['a restart', restarted],
  ])('after %s shows no election, and no start of the leadership', (_, lines) => {
    const [cluster] = analyzeLogLines([lines]);
    expect(cluster?.elections).toEqual([]);
    expect(cluster?.status).toMatchObject({ leadership: 'leader', leader: C, term: 7, isSinceExact: false });
    expect(cluster?.status.periods.map(({ leadership }) => leadership)).not.toContain('none');
  });

  it('leaves the election that its log does show', () => {
    const heard = etcd(0, `raft: ${A} [term: 6] received a MsgVote message with higher term from ${C} [term: 7]`);
    const [cluster] = analyzeLogLines([[heard, follows(0, A, C, 7), ...missed]]);
    expect(cluster?.elections).toMatchObject([{ term: 7, leader: C }]);
    expect(cluster?.status.isSinceExact).toBe(false);
  });

  it('in any excerpt of a real log adds no election after the term’s first', () => {
    for (const lines of sampleLogLines('etcd-json'))
      for (const [i, line] of lines.entries()) {
        const term = /(?:is starting a new election at term|newRaft .* term:) (\d+)/.exec(line)?.[1];
        const elections = term ? analyzeLogLines([lines.slice(i, i + 200)]).flatMap((one) => one.elections) : [];
        expect(elections.filter((one) => one.term !== null && one.term <= Number(term))).toEqual([]);
      }
  });
});
