// A banner ends a leader's role with every prefix that we read, and a line that only looks like one doesn't.
import { expect, it } from 'vitest';
import { analyzeLogLines } from './logs.fixture.ts';

const [A, B] = ['a', 'b'].map((letter) => letter.repeat(16));
/** Times are in seconds, and the year changes at 3,600. */
const date = (s: number) => new Date(Date.UTC(2030, 11, 31, 23) + s * 1000);
const iso = (s: number) => date(s).toISOString();
const plain = (s: number) => iso(s).replace('T', ' ').slice(0, -1);
const syslog = (s: number) =>
  date(s)
    .toUTCString()
    .replace(/.*, (\d+) (\w+) \d+ (\S+) GMT/, '$2 $1 $3');
const pid = (s: number) => (s > 600 ? 9 : 5);

const PREFIXES: Record<string, (text: string, s: number) => string> = {
  none: (text) => text,
  journalctl: (text, s) => `${syslog(s)} h1 agent[${pid(s)}]: ${text}`,
  'short-precise': (text, s) => `${syslog(s)}.000123 h1 agent[${pid(s)}]: ${text}`,
  'short-iso': (text, s) => `${iso(s).slice(0, 19)}+0000 h1 agent[${pid(s)}]: ${text}`,
  'short-full': (text, s) => `Tue ${plain(s).slice(0, 19)} UTC h1 agent[${pid(s)}]: ${text}`,
  'syslog in another zone': (text, s) => `${syslog(s - 28_800)} h1 agent: ${text}`,
  'journalctl -o json': (MESSAGE, s) =>
    JSON.stringify({ MESSAGE, _HOSTNAME: 'h1', _PID: `${pid(s)}`, __REALTIME_TIMESTAMP: `${+date(s)}000` }),
  'json-file': (text, s) => JSON.stringify({ log: `${text}\n`, time: iso(s) }).replaceAll('>', '\\u003e'),
  'docker logs -t': (text, s) => `${iso(s)} ${text}`,
  compose: (text) => `agent-1  | ${text}`,
  kubectl: (text) => `[pod/agent-0/agent] ${text}`,
  grep: (text) => `m1.log:${text}`,
  stern: (text) => `agent-0 agent ${text}`,
  'a padded column': (text) => `agent-0   ${text}`,
};

const capnslog = (text: string) => (s: number) => `${plain(s)} I | ${text}`;
const zap = (msg: string) => (s: number) => JSON.stringify({ level: 'info', ts: iso(s), logger: 'raft', msg });
const hclog = (text: string) => (s: number) => `${iso(s)} [INFO]  ${text}`;
const ELECTED = [`${A} became leader at term 2`, `raft.node: ${A} elected leader ${A} at term 2`];
const LEADS = 'entering leader state: leader="Node at 192.0.2.1:4647 [Leader]"';
/** Nomad and Consul 1.7 indent what they log, but not the lines with an arrow. */
const hashicorp = (logger: string, name: string, indent = '') => [
  (s: number) => indent + hclog(`${logger}.raft: ${LEADS}`)(s),
  (s: number) => indent + hclog(`${logger}.raft: added peer, starting replication: peer=192.0.2.2:4647`)(s),
  () => `==> Starting ${name} agent...`,
];
const hcjson =
  (module: string, message: string, fields = {}) =>
  (s: number) =>
    JSON.stringify({ '@level': 'info', '@message': message, '@module': module, '@timestamp': iso(s), ...fields });

/** Two lines of a leader, and the banner. */
const SYSTEMS = {
  'etcd 3.4': [...ELECTED.map((text) => `raft: ${text}`), 'etcdmain: etcd Version: 3.4.16'].map(capnslog),
  'etcd 3.4 with zap': [...ELECTED, 'starting an etcd server'].map(zap),
  'etcd 3.5': [...ELECTED, 'Running: '].map(zap),
  Consul: hashicorp('agent.server', 'Consul'),
  'Consul 1.7': hashicorp('agent.server', 'Consul', '    '),
  Nomad: hashicorp('nomad', 'Nomad', '    '),
  'Nomad with log_json': [
    hcjson('nomad.raft', 'entering leader state', { leader: 'Node at 192.0.2.1:4647 [Leader]' }),
    hcjson('nomad.raft', 'added peer, starting replication', { peer: '192.0.2.2:4647' }),
    hcjson('agent', 'Starting Nomad agent...'),
  ],
};

const leadershipOf = (...files: string[][]) => analyzeLogLines(files)[0]?.status.leadership;

it.each(Object.entries(PREFIXES))('with the prefix %s, each system’s banner ends the leader’s role', (_, prefix) => {
  for (const [system, writers] of Object.entries(SYSTEMS)) {
    for (const start of [1800, 18_000]) {
      const lines = [0, 600, start].map((s, i) => prefix(writers[i]!(s), s));
      const failed = [...lines, prefix('panic: log not found', start + 1)];
      const results = [lines.slice(0, 2), lines, failed, failed.toReversed()].map((log) => leadershipOf(log));
      expect.soft(results, `${system} at ${start}`).toEqual(['leader', 'unknown', 'unknown', 'unknown']);
    }
  }
});

it.each(Object.entries(PREFIXES))('with the prefix %s, an appended client’s log deposes nobody', (_, prefix) => {
  const writers = [...SYSTEMS.Consul, hclog('agent: Synced node info'), hclog('agent: Synced check')];
  for (const end of [300, 900]) {
    const lines = [0, 600, 100, 101, end].map((s, i) => prefix(writers[i]!(s), s));
    expect.soft(leadershipOf(lines), `until ${end}`).toBe('leader');
  }
});

it.each(Object.entries(PREFIXES))('with the prefix %s, a Nomad server that has restarted runs', (_, prefix) => {
  const logged = (s: number, text: string) => prefix(`    ${hclog(text)(s)}`, s);
  const lines = [
    logged(5, `nomad.raft: ${LEADS}`),
    prefix('==> Caught signal: terminated', 600),
    logged(600, 'nomad: shutting down server'),
    prefix('==> Starting Nomad agent...', 605),
    logged(605, 'nomad.raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:192.0.2.1:4647}]"'),
    logged(605, 'nomad.raft: entering follower state: follower="Node at 192.0.2.1:4647 [Follower]" leader-id='),
    logged(607, `nomad.raft: ${LEADS}`),
  ];
  expect(analyzeLogLines([lines])[0]?.status).toMatchObject({
    leadership: 'leader',
    members: [{ process: 'running' }],
  });
});

it('doesn’t take the date of Consul’s build for the time of its start', () => {
  const lines = [0, 600, 900].map((s, i) => SYSTEMS.Consul[i]!(s));
  expect(leadershipOf([...lines, "  Build Date: '2023-10-31 14:00:00 +0000 UTC'", 'panic: no log'])).toBe('unknown');
});

it.each(['panic: log not found', '==> client.log <=='])('takes no time for a banner from below “%s”', (end) => {
  const lines = [0, 600, 900].map((s, i) => SYSTEMS.Consul[i]!(s));
  expect(leadershipOf([...lines, end, hclog('agent: Synced node info')(60)])).toBe('unknown');
});

it('ignores the output of “etcd --version”, wherever it’s pasted', () => {
  const leader = [
    capnslog(`raft: ${ELECTED[0]}`)(0),
    capnslog(`rafthttp: health check for peer ${B} could not connect: dial tcp 192.0.2.2:2380: i/o timeout`)(330),
  ];
  const cutOff = [
    capnslog(`raft: raft.node: ${B} elected leader ${A} at term 2`)(0),
    capnslog(`raft: raft.node: ${B} lost leader ${A} at term 3`)(300),
    capnslog(`raft: ${B} became candidate at term 20`)(329),
  ];
  for (const place of [0, 1, 2]) {
    const pasted = leader.toSpliced(place, 0, '$ etcd --version', 'etcd Version: 3.4.23', 'Git SHA: Not provided');
    expect([leadershipOf(pasted), leadershipOf(pasted, cutOff)]).toEqual(['leader', 'leader']);
  }
});

it('believes etcd’s banner without a time if the log has none either', () => {
  expect([leadershipOf(ELECTED), leadershipOf([...ELECTED, 'etcd Version: 3.3.11'])]).toEqual(['leader', 'unknown']);
});
