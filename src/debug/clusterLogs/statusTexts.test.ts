import { describe, expect, it } from 'vitest';
import { clusterWith, election, logLine, member } from './report.fixture.ts';
import type {
  BrokenLink,
  ClusterStatus,
  LinkError,
  LoggedElection,
  MemberProblem,
  MemberStatus,
  Slowness,
  StatusReason,
} from './report.ts';
import { mainSlowness, nameIn, signText, statusDetails, statusSummary, summaryEvidence } from './statusTexts.ts';

type Status = Partial<ClusterStatus>;

const NONE: Status = { leadership: 'none', leader: null };
const UNKNOWN: Status = { leadership: 'unknown', leader: null };
const since = { text: '2024-05-01 10:00:00.123', ms: 0 };
const HALF_DAY_MS = 12 * 3_600_000;

const endingAt = (ms: number): Status => ({
  periods: [{ from: since, to: { text: '', ms }, leadership: 'none', leader: null, term: null }],
});
const processes = (...all: MemberStatus['process'][]): MemberStatus[] =>
  all.map((process, i) => ({ id: 'abc'.charAt(i), process, role: 'unknown', term: null, isRemoved: false }));
const link = (from: string, to: string, error: LinkError, line = 1): BrokenLink => ({
  from,
  to,
  error,
  count: 1,
  evidence: logLine(line),
});
const problem = (
  id: string,
  code: MemberProblem['problem'],
  error: LinkError | null = null,
  line = 1,
): MemberProblem => ({
  member: id,
  problem: code,
  error,
  evidence: logLine(line),
});
const slow = (rest: Partial<Slowness> = {}): Slowness => ({
  member: 'b',
  kind: 'slow-sync',
  isWithoutLeader: false,
  count: 2,
  maxMs: null,
  isRecent: true,
  evidence: logLine(7),
  ...rest,
});
const refused = (refusal: 'has-leader' | 'not-a-voter' | 'not-in-configuration'): StatusReason => ({
  code: 'votes-refused',
  member: 'a',
  peers: ['b'],
  refusal,
});
const SLOW_TEXT = 'b had 2 slow writes to its disk.';

it('names an anonymous member by its file only if there are other logs', () => {
  const anonymous = member('x.log', { isAnonymous: true });
  const [alone, among] = [[], ['b.log']].map((files) =>
    clusterWith({ leader: 'x.log' }, { members: [anonymous, member('b', { name: 'infra2', files })] }),
  );
  expect(
    [alone, among].map((one) => one && [nameIn(one, 'x.log'), nameIn(one, 'b'), statusSummary(one).state]),
  ).toEqual([
    ['this member', 'infra2', 'This member leads at the end of these logs.'],
    ['the member in x.log', 'infra2', 'The member in x.log leads at the end of these logs.'],
  ]);
});

it.each<[string, Status]>([
  ['a leads at the end of these logs, in term 2, since 10:00:00.', { since }],
  ['a leads at the end of these logs, in term 2.', { since, isSinceExact: false }],
  ['a leads at the end of these logs.', { since, term: null }],
  ['a leads at the end of these logs.', { members: processes('stopped', 'stopped', 'stopped') }],
  ['There is a leader at the end of these logs.', { leader: null }],
  ['No leader at the end of these logs.', NONE],
  ['No leader since 10:00:00.', { ...NONE, since, ...endingAt(HALF_DAY_MS) }],
  ['No leader since 2024-05-01 10:00:00.123.', { ...NONE, since, ...endingAt(HALF_DAY_MS + 1) }],
  ['No leader since 10:00:00 or earlier.', { ...NONE, since, isSinceExact: false }],
  [
    'These logs end with the shutdown of a, b and c.',
    { ...UNKNOWN, members: processes('stopped', 'stopped', 'stopped') },
  ],
  [
    'These logs don’t show whether there is a leader at their end.',
    { ...UNKNOWN, members: processes('stopped', 'running', 'stopped') },
  ],
  ['No line in these logs was recognised.', { ...UNKNOWN, reason: { code: 'nothing-recognised' } }],
])('gives the state “%s”', (state, status) => {
  expect(statusSummary(clusterWith(status)).state).toBe(state);
});

describe('the reason', () => {
  const links = [link('c', 'b', 'tls'), link('a', 'b', 'refused'), link('a', 'c', 'timeout')];
  const [one, both] = [
    { member: 'a', peers: ['b'] },
    { member: 'a', peers: ['b', 'c'] },
  ];
  const NO_B = 'a can’t reach b: the connection is refused.';
  const NO_C = 'It can’t reach c: the connection times out.';

  it.each<[StatusReason, string]>([
    [{ code: 'nothing-recognised' }, ''],
    [{ code: 'unknown' }, 'No line that was recognised says why.'],
    [{ code: 'no-answer', ...both }, 'a keeps asking b and c for a vote. Its log shows no answer.'],
    [
      { code: 'disrupted', ...one },
      'a stood for election while there was a leader, and its higher term ended that leadership.',
    ],
    [{ code: 'stepped-down', member: 'a', peers: [] }, 'a led, heard from no majority in time, and stepped down.'],
    [{ code: 'stepped-down', ...one }, `${NO_B} It led, and stepped down without a majority.`],
    [refused('has-leader'), 'a stands for election, but gets no vote from b, where there still is a leader.'],
    [{ code: 'no-majority', ...one, needs: 1 }, `${NO_B} It needs that member for a majority.`],
    [{ code: 'no-majority', ...both, needs: 1 }, `${NO_B} ${NO_C} It needs one of them for a majority.`],
    [{ code: 'broken-links', ...one, silent: ['c'] }, `${NO_B} Its log shows no vote from c either.`],
    [{ code: 'broken-links', ...one, silent: [] }, `${NO_B} The logs don’t show whether that costs it the majority.`],
  ])('%j is told', (reason, text) => {
    expect(statusSummary(clusterWith({ ...NONE, links, reason })).reason).toBe(text);
  });

  it('says nothing of a majority while there is a leader', () => {
    expect(statusSummary(clusterWith({ links, reason: { code: 'broken-links', ...one, silent: [] } }))).toMatchObject({
      reason: NO_B,
      next: expect.stringContaining('Check that those members run'),
    });
  });

  it.each<[MemberProblem, string]>([
    [problem('a', 'cannot-join'), 'a can’t join the cluster.'],
    [
      problem('a', 'cannot-join', 'timeout'),
      'a can’t join the cluster: the connection times out. The same goes for b.',
    ],
    [problem('a', 'rpc-failed', 'timeout'), 'a can’t reach a server: the connection times out.'],
    [problem('a', 'removed', 'timeout'), 'a was removed from the cluster.'],
    [
      problem('a', 'address-changed'),
      'a runs at an address that isn’t in its own configuration. The voters in it are at x and y.',
    ],
  ])('is a member’s problem, with those that share it: %#', (own, text) => {
    const status: Status = {
      reason: { code: 'member-problem', ...own },
      problems: [own, problem('b', 'cannot-join', 'timeout')],
      configurations: [
        { member: 'b', voters: ['z'], evidence: logLine(1) },
        { member: 'a', voters: ['x', 'y'], evidence: logLine(1) },
      ],
    };
    expect(statusSummary(clusterWith(status)).reason).toBe(text);
  });

  it.each<[Partial<Slowness>, string]>([
    [{}, SLOW_TEXT],
    [{ maxMs: 999 }, `${SLOW_TEXT} The worst was 0.999 s.`],
    [{ maxMs: 1234 }, `${SLOW_TEXT} The worst was 1.2 s.`],
  ])('is slowness %j, in place of no reason', (rest, reason) => {
    const summary = statusSummary(clusterWith({ ...NONE, reason: { code: 'unknown' }, slowness: [slow(rest)] }));
    expect(summary).toMatchObject({ reason, next: expect.stringContaining('the disk’s latency') });
  });

  it.each<[string, Partial<LoggedElection>, Status, boolean]>([
    ['that the leader won', {}, {}, true],
    ['that another won', { leader: 'c' }, {}, false],
    ['with an unknown cause', { cause: 'unknown' }, {}, false],
    ['at the first start', { cause: 'first-start' }, {}, false],
    ['beside a clear error', {}, { links: [link('a', 'b', 'tls')] }, false],
  ])('has the cause of a last election only if that explains the state: one %s', (_, rest, status, isTold) => {
    const { reason } = statusSummary(clusterWith(status, { elections: [election(rest)] }));
    expect(reason).toBe(isTold ? 'Before the last election: b was told to shut down while it led.' : '');
  });
});

it.each<[string, boolean, Status, Partial<Slowness>, Partial<LoggedElection>?]>([
  ['it is old, and nothing else is wrong', true, {}, { isRecent: false }],
  ['it is old, beside other trouble', false, { reason: { code: 'unknown' } }, { isRecent: false }],
  ['the member had no leader', false, {}, { isWithoutLeader: true }],
  ['requests are slow under a leader', true, {}, { kind: 'slow-request' }],
  ['requests are slow without one', false, NONE, { kind: 'slow-request' }],
  ['links only close or fail', true, { links: [link('a', 'b', 'closed'), link('a', 'c', 'other')] }, {}],
  ['one link has a clear error', false, { links: [link('a', 'b', 'closed'), link('a', 'c', 'tls')] }, {}],
  ['votes are refused for a leader', true, { reason: refused('has-leader') }, {}],
  ['votes are refused to a learner', false, { reason: refused('not-a-voter') }, {}],
  ['votes are refused to a stranger', false, { reason: refused('not-in-configuration') }, {}],
  ['a member has a problem', false, { reason: { code: 'member-problem', ...problem('a', 'removed') } }, {}],
  ['all were shut down', false, { ...UNKNOWN, members: processes('stopped', 'stopped', 'stopped') }, {}],
  ['a restart caused the last election', false, {}, {}, {}],
  ['a slow disk caused it', true, {}, {}, { cause: 'slow-disk' }],
])('whether the summary names slowness if %s: %s', (_, isNamed, status, rest, last = undefined) => {
  const cluster = clusterWith({ ...status, slowness: [slow(rest)] }, { elections: last ? [election(last)] : [] });
  expect(mainSlowness(cluster)).toEqual(isNamed ? [slow(rest)] : []);
});

it.each<[Partial<LoggedElection>, string]>([
  [{ sign: 'leader-silent', about: 'a' }, 'a heard nothing from b in time'],
  [{ sign: 'leader-silent', about: 'a', previous: null }, 'a had no leader, and started an election.'],
  [{ previous: null }, 'b was told to shut down'],
])('tells the sign %j', (rest, text) => {
  expect(signText(clusterWith({}), election(rest))).toContain(text);
});

it.each([
  [[logLine(1), logLine(7)], 2],
  [[logLine(1), logLine(7, 'b.log')], 3],
])('cites the line of a slowness once: %#', (evidence, count) => {
  expect(summaryEvidence(clusterWith({ evidence, slowness: [slow()] }))).toHaveLength(count);
});

it.each<[string, Status, string[]]>([
  [
    'a link that the summary lacks',
    { links: [link('a', 'b', 'refused', 1), link('a', 'c', 'tls', 2)] },
    ['a can’t reach c: the TLS handshake fails.'],
  ],
  ['a new problem', { problems: [problem('b', 'cannot-join', null, 2)] }, ['b can’t join the cluster.']],
  [
    'no problem that the summary has',
    { problems: [problem('a', 'cannot-join'), problem('b', 'cannot-join', null, 2)] },
    [],
  ],
  ['a stopped member', { members: processes('running', 'stopped') }, ['b was shut down.']],
  [
    'a stopped member only if no link says so',
    {
      members: processes('running', 'stopped', 'stopped'),
      links: [link('a', 'b', 'stopped'), link('a', 'c', 'refused')],
    },
    ['c was shut down.'],
  ],
  ['no member of a shutdown of all', { ...UNKNOWN, members: processes('stopped', 'stopped', 'stopped') }, []],
  [
    'a removed member only if it has no such problem',
    {
      members: processes('stopped', 'stopped').map((one) => ({ ...one, isRemoved: true })),
      problems: [problem('a', 'removed'), problem('b', 'cannot-join')],
    },
    ['b was removed from the cluster.'],
  ],
  [
    'slowness without a leader',
    { slowness: [slow({ isWithoutLeader: true })] },
    [`${SLOW_TEXT} It had no leader at that time.`],
  ],
])('the details have %s', (_, status, texts) => {
  expect(statusDetails(clusterWith({ evidence: [logLine(1)], ...status })).map(({ text }) => text)).toEqual(texts);
});
