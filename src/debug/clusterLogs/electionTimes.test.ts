// An election gets a time, and a leader a "since", only from lines that show when it happened. Times are in seconds.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertySuites } from '../../../scripts/suites.ts';
import { explainingQuestion } from './clusterQuestion.ts';
import { ACTUAL_ELECTIONS, analyzeLogLines, sampleLogLines } from './logs.fixture.ts';
import { parseLogTime } from './logTime.ts';
import { statusSummary } from './statusTexts.ts';

const A = 'a'.repeat(16);
const B = 'b'.repeat(16);
const C = 'c'.repeat(16);
const ZERO_MS = Date.UTC(2030, 0, 1, 10);
const iso = (s: number) => new Date(ZERO_MS + s * 1000).toISOString();
const etcd = (s: number, text: string) => `${iso(s)} I | raft: ${A} ${text}`;
const hashicorp = (s: number, text: string) => `${iso(s)} [INFO]  agent.server.raft: ${text}`;
const msIn = (text: string) => parseLogTime(text)!.ms;

const starts = (s: number, term: number) => `${iso(s)} I | raft: newRaft ${A} [peers: [], term: ${term}, commit: 1]`;
const timesOut = (s: number, term: number) => etcd(s, `is starting a new election at term ${term}`);
const leads = (s: number, term: number) => etcd(s, `became leader at term ${term}`);
const wins = (s: number, term: number) => [
  timesOut(s, term - 1),
  etcd(s, `became candidate at term ${term}`),
  leads(s, term),
];
const follows = (s: number, leader = C, term = 8) => etcd(s, `elected leader ${leader} at term ${term}`);
const loses = (s: number, leader: string, term = 8) => etcd(s, `lost leader ${leader} at term ${term}`);
const hears = (s: number, type: string, oldTerm = 7) =>
  etcd(s, `[term: ${oldTerm}] received a ${type} message with higher term from ${C} [term: 8]`);
const answers = (s: number, answer: string, candidate = C) =>
  etcd(s, `[logterm: 7, index: 5, vote: 0] ${answer} ${candidate} [logterm: 7, index: 5] at term 8`);

const hTimesOut = (s: number, leader: string) =>
  hashicorp(s, `heartbeat timeout reached, starting election: last-leader=${leader}`);
const hFollows = (s: number) => hashicorp(s, 'entering follower state: follower="Node at a:1 [Follower]" leader=c:1');
const hLeads = (s: number) => hashicorp(s, 'entering leader state: leader="Node at a:1 [Leader]"');
const hWins = (s: number, term: number) => [
  hashicorp(s, 'initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:a:1}]"'),
  hTimesOut(s, ''),
  hashicorp(s, `entering candidate state: node="Node at a:1 [Candidate]" term=${term}`),
  hLeads(s),
];

const report = (...files: string[][]) => analyzeLogLines(files)[0]!;
/** Returns the time of each listed election, or null if it has none. */
const times = (...files: string[][]) =>
  report(...files).elections.map(({ time }) => (time === null ? null : (msIn(time) - ZERO_MS) / 1000));

describe('a member’s own win is listed', () => {
  const restored = [timesOut(5, 8), starts(30, 1), ...wins(31, 2)];

  it.each<[string, string[], number[]]>([
    ['after its term has gone back', restored, [31]],
    ['in term 1', wins(0, 1), [0]],
    ['after a wipe', [...hWins(0, 2), ...hWins(20, 3), ...hWins(40, 2)], [0, 20, 40]],
    ['in a term that it had won before a wipe', [...hWins(0, 2), ...hWins(20, 2)], [0, 20]],
    ['in the same term, without any other line', [leads(0, 2), leads(20, 2)], [0, 20]],
    ['without a term or any other line', [hLeads(0), hLeads(20)], [0, 20]],
  ])('%s', (_, lines, expected) => {
    expect(times(lines)).toEqual(expected);
    expect(report(lines).status).toMatchObject({ isSinceExact: true, since: { text: iso(expected.at(-1)!) } });
  });

  it('without the cause of an earlier one', () => {
    const transfer = [etcd(0, `[term 7] received MsgTimeoutNow from ${C}`), ...wins(0, 8).slice(1)];
    expect(statusSummary(report(transfer)).reason).toContain('Before the last election');
    expect(statusSummary(report([...transfer, ...restored])).reason).not.toContain('handed');
    const later = [`${iso(99)} I | raft: ${B} elected leader ${A} at term 9`];
    expect(statusSummary(report(transfer, later)).reason).toBe('');
  });
});

describe('a follower', () => {
  it.each<[string, string[]]>([
    ['joins', [hears(0, 'MsgHeartbeat', 0), etcd(0, 'became follower at term 8'), follows(0)]],
    ['returns', [hears(0, 'MsgHeartbeat'), etcd(0, 'became follower at term 8'), follows(0)]],
    ['only gets a heartbeat', [hears(0, 'MsgHeartbeat', 0)]],
    ['only names its leader', [follows(0)]],
    ['finds its leader after a PreVote', [etcd(0, 'became pre-candidate at term 8'), loses(0, C), follows(2)]],
    ['may have found its leader again', [loses(0, C), follows(0.5)]],
    ['of hashicorp/raft only names its leader', [hFollows(0)]],
    ['of hashicorp/raft finds its leader again', [hTimesOut(0, 'c:1'), hFollows(0.5)]],
  ])('that %s shows no election, and no “since”', (_, lines) => {
    const cluster = report(lines);
    expect(cluster.elections).toEqual([]);
    expect(statusSummary(cluster).state).toMatch(/^(c+|c:1) leads at the end of these logs(, in term 8)?\.$/);
    expect(explainingQuestion(cluster)).toBeNull();
  });

  it.each<[string, string[]]>([
    ['votes for the winner', [answers(9, 'cast MsgVote for'), follows(10)]],
    ['gets the winner’s request', [hears(9, 'MsgVote'), follows(10)]],
    [
      'has handed over to the winner',
      [etcd(9, `[term 7] starts to transfer leadership to ${C}`), hears(9, 'MsgVote'), loses(9, A), follows(10)],
    ],
    ['led long before its vote', [loses(0, A, 7), answers(9, 'cast MsgVote for'), follows(10)]],
    ['refuses the winner', [answers(9, 'rejected MsgVote from'), follows(10)]],
    ['gets the winner’s request late', [hears(10, 'MsgApp'), follows(10), answers(10, 'rejected MsgVote from')]],
    ['has just lost another leader', [loses(9, B), follows(10)]],
    ['has just lost that leader in an earlier term', [loses(9, C, 7), follows(10)]],
    ['of hashicorp/raft has just lost another leader', [hTimesOut(9, 'b:1'), hFollows(10)]],
  ])('that %s shows the election with its time', (_, lines) => {
    expect(times(lines)).toEqual([10]);
    expect(report(lines).status).toMatchObject({ isSinceExact: true, since: { text: iso(10) } });
  });

  it.each<[string, string[]]>([
    ['lost another leader long before', [timesOut(0, 7), loses(0, B, 7), follows(60)]],
    ['restarts after another leader', [follows(0, B, 7), starts(60, 7), hears(60, 'MsgApp'), follows(60)]],
    ['changes its leader', [etcd(0, `changed leader from ${B} to ${C} at term 8`)]],
    ['names the same leader in a higher term', [follows(0, C, 7), follows(60)]],
    ['of hashicorp/raft names another leader', [hFollows(0).replace('c:1', 'b:1'), hFollows(60)]],
    [
      'reads a request when it wakes as a leader',
      [
        answers(60, 'ignored MsgVote from'),
        hears(60, 'MsgVote'),
        etcd(60, `changed leader from ${A} to ${C} at term 8`),
      ],
    ],
    ['voted long before', [answers(0, 'cast MsgVote for'), follows(60)]],
    ['voted for another member', [answers(60, 'cast MsgVote for', B), follows(60)]],
    ['stands when it returns', [starts(59, 7), timesOut(60, 7), hears(60, 'MsgApp'), follows(60)]],
    ['led until it was paused', [etcd(60, 'stepped down to follower since quorum is not active'), follows(60)]],
  ])('that %s shows the election without a time', (_, lines) => {
    expect(times(lines)).toEqual([null]);
    expect(report(lines).status.isSinceExact).toBe(false);
  });

  it('that saw the election dates it, although another’s clock names the leader earlier', () => {
    const other = [`${iso(0)} I | raft: ${B} elected leader ${C} at term 8`];
    expect(times(other, [hears(10, 'MsgVote'), follows(10)])).toEqual([10]);
  });
});

describe.each(Object.keys(ACTUAL_ELECTIONS))('cut and filtered logs of %s', (name) => {
  const TIMEOUT_MS = 2000;
  const WIN = /became leader at|entering leader state/;
  const CANDIDACY = /became (pre-)?candidate|entering candidate state/;
  const logs = sampleLogLines(name);
  const timesWith = (pattern: RegExp, lines: string[][]) =>
    lines
      .flat()
      .filter((line) => pattern.test(line))
      .map(msIn);
  const realWins = timesWith(WIN, logs);
  const realTries = timesWith(CANDIDACY, logs);
  const distance = (ms: number, real: number[]) => Math.min(...real.map((other) => Math.abs(other - ms)));

  const fraction = fc.nat(100).map((percent) => percent / 100);
  const cuts = fc.array(fc.tuple(fraction, fraction), { minLength: 3, maxLength: 3 });
  const words = ['leader', 'became|entering', 'elect', 'term', 'Vote|vote', 'INFO|info', 'WARN|warn', 'follower'];
  const search = fc.subarray(words, { maxLength: 3 }).map((chosen) => new RegExp(chosen.join('|')));

  for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 200 }))
    it('date only real elections, and keep every win', suite, async () => {
      expect(realWins).toHaveLength(ACTUAL_ELECTIONS[name]!.length);
      const property = fc.property(fc.subarray([0, 1, 2], { minLength: 1 }), cuts, search, (members, ends, pattern) => {
        const excerpts = members.map((i) => {
          const [from, to] = ends[i]!.map((end) => Math.round(end * logs[i]!.length)).sort((a, b) => a - b);
          return logs[i]!.slice(from, to).filter((line) => pattern.test(line));
        });
        const clusters = analyzeLogLines(excerpts);
        const dated = clusters.flatMap(({ elections }) => elections).filter(({ time }) => time !== null);
        // An election without a winner has the time at which it began.
        for (const { time, leader } of dated)
          expect(distance(msIn(time!), leader ? realWins : realTries), time!).toBeLessThanOrEqual(TIMEOUT_MS);
        for (const { status } of clusters)
          if (status.leadership === 'leader' && status.isSinceExact)
            expect(distance(msIn(status.since!.text), realWins)).toBeLessThanOrEqual(TIMEOUT_MS);
        // hashicorp/raft logs a win in two lines.
        const listed = dated.filter(({ leader }) => leader).map(({ time }) => msIn(time!));
        for (const ms of timesWith(WIN, excerpts)) expect(distance(ms, listed), `win at ${ms}`).toBeLessThan(50);
      });
      await fc.assert(property, runs);
    });
});

describe.each(['etcd-text', 'etcd-json'])('filtered logs of %s', (name) => {
  const NAMED = /(?:(?:elected leader|changed leader from \w+ to) \w+|became leader) at term (\d+)/;
  // One of the sample's leaders is paused. A learner gets no requests for votes, and never times out.
  const members = sampleLogLines(name);
  const learner = members[0]!.filter((line) => !/Vote|candidate|election|lost leader|became leader/.test(line));
  const excerpt = fc.record({
    log: fc.constantFrom(0, 1, 2, 3),
    words: fc.constantFrom('', 'leader', 'elected leader'),
    tail: fc.constantFrom(5, 30, 100, 300, 100_000),
  });

  for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 200 }))
    it('list each rise of the leader’s term, and each later leader of the timeline', suite, async () => {
      const property = fc.property(
        fc.uniqueArray(excerpt, { minLength: 1, maxLength: 2, selector: ({ log }) => log % 3 }),
        (chosen) => {
          const excerpts = chosen.map(({ log, words, tail }) =>
            [...members, learner][log]!.filter((line) => line.includes(words)).slice(-tail),
          );
          const clusters = analyzeLogLines(excerpts);
          const listed = clusters
            .flatMap(({ elections }) => elections)
            .filter(({ leader }) => leader)
            .map(({ term }) => term);
          for (const lines of excerpts) {
            const terms = lines.map((line) => Number(NAMED.exec(line)?.[1])).filter(Boolean);
            expect(listed).toEqual(expect.arrayContaining(terms.filter((term) => term > terms[0]!)));
          }
          for (const { status } of clusters) {
            const drawn = status.periods.flatMap(({ term }) => term ?? []);
            expect(listed).toEqual(expect.arrayContaining(drawn.filter((term) => term > drawn[0]!)));
          }
        },
      );
      await fc.assert(property, runs);
    });
});

it('takes the winner from Consul’s announcement, but no time, and forgets the failed call to it', () => {
  const { elections, status } = report([
    hTimesOut(0, 'c:1'),
    hashicorp(0, 'entering candidate state: node="Node at a:1 [Candidate]" term=5'),
    hashicorp(0, 'failed to make requestVote RPC: target="{Voter s3 c:1}" error=EOF'),
    hashicorp(10, 'Adding LAN server: server="s3 (Addr: tcp/c:1) (DC: dc1)"'),
    hashicorp(12, 'entering follower state: follower="Node at a:1 [Follower]" leader='),
    hashicorp(12, 'New leader elected: payload=s3'),
  ]);
  expect(elections).toMatchObject([{ leader: 'c:1', time: null }]);
  expect(status).toMatchObject({ leader: 'c:1', isSinceExact: false, links: [] });
});

it('counts a member’s own win once, although Consul announces it too', () => {
  const label = hashicorp(0, 'Adding LAN server: server="s1 (Addr: tcp/192.0.2.1:1) (DC: dc1)"');
  expect(times([label, ...hWins(5, 2), hashicorp(5, 'New leader elected: payload=s1')])).toEqual([5]);
});

it('doesn’t read one second backwards because some of its lines have whole seconds', () => {
  const lines = [
    `${iso(0.32)} I | rafthttp: peer ${B} became active`,
    hears(0, 'MsgApp'),
    etcd(0, `changed leader from ${B} to ${C} at term 8`),
  ];
  expect(report(lines).elections).toMatchObject([{ leader: C, previous: B }]);
});

it('lists an election of two rounds that a follower’s log shows, without a time', () => {
  const { elections } = report([follows(0), loses(3600, C, 9), follows(3602.5, B, 10)]);
  expect(elections).toMatchObject([{ term: 10, leader: B, time: null }]);
});

it('dates an election without a winner by its beginning', () => {
  expect(report([timesOut(5, 7)]).elections).toMatchObject([{ leader: null, time: iso(5) }]);
});

it('names no winner for the terms that a member has missed', () => {
  const { elections } = report([leads(0, 8), follows(60, B, 10)]);
  expect(elections.slice(1)).toMatchObject([
    { firstTerm: 9, term: null, leader: null },
    { term: 10, leader: B, time: null },
  ]);
});

it.each<[string, string[]]>([
  ['only names its leader', [follows(600)]],
  ['finds its leader again', [loses(600, C), follows(600.5)]],
])('a follower that %s much later adds nothing to that leader’s election', (_, lines) => {
  const winner = [`${iso(0)} I | raft: ${C} became leader at term 8`];
  expect(report(winner, lines).elections).toEqual(report(winner).elections);
});

it('takes two lines within a second for one win', () => {
  expect(times([hLeads(0), hLeads(1)])).toEqual([0]);
  expect(report([hLeads(0), hLeads(1)]).status.since?.text).toBe(iso(0));
});

it('ignores the requests of an election’s losers for five seconds', () => {
  const count = (s: number) => report([follows(0), answers(s, 'rejected MsgVote from', B)]).status.refusedVotes.length;
  expect([count(5), count(6)]).toEqual([0, 1]);
});
