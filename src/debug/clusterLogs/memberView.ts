// Reads from one member's log how things are at its end: whether it has a leader, whom it can't reach, and what it complains about.
// Only that member's clock is used.

import { groupBy } from '../../model/base/groupBy.ts';
import type { Term } from '../../model/base/ids.ts';
import { isOutsideConfiguration, LOOPBACK, lacksAddress, withLoopbackLinks } from './addresses.ts';
import { type LogEvent, type LogEventKind, linkErrorIn, toLogLine } from './logEvent.ts';
import {
  type BrokenLink,
  type LinkError,
  type LogSystem,
  MEMBER_PROBLEMS,
  type MemberId,
  type MemberProblem,
  type MemberProblemCode,
  type MemberStatus,
  type RefusedVote,
} from './report.ts';
import { msBetween, winsAgain } from './spans.ts';

export interface Role {
  readonly role: MemberStatus['role'];
  /** The leader that it has, if a line names it. */
  readonly leader: MemberId | null;
  readonly term: Term | null;
  /** The last term in which it can have had a leader. */
  readonly leaderTerm: Term | null;
  /** The first and the last line that show the role. */
  readonly first?: LogEvent | undefined;
  readonly last?: LogEvent | undefined;
  /** The log also shows what was before `first`. */
  readonly isFirstExact: boolean;
}

export interface MemberView extends Role {
  readonly member: MemberId;
  readonly events: readonly LogEvent[];
  readonly isStopped: boolean;
  /** The term at the very end. `term` is from before a shutdown, in which a leader hands over to the next term. */
  readonly finalTerm: Term | null;
  readonly isSealed: boolean;
  /** The last line that lists the voters. */
  readonly configuration: LogEvent | undefined;
  /** The number of voters, if the log shows it. */
  readonly size: number | null;
  /** The lines of the last minute since it last had a leader. */
  readonly recent: readonly LogEvent[];
  /** The peers that it has lately asked for their votes, without an answer. */
  readonly silentPeers: readonly MemberId[];
  readonly links: readonly BrokenLink[];
  readonly refusedVotes: readonly RefusedVote[];
  readonly problems: readonly MemberProblem[];
}

/** Both libraries repeat an error at least this often while it lasts. An older one says nothing about the end of the log. */
export const RECENT_MS = 60_000;
/** If a log goes on for this long with only other lines, what it said before no longer holds. */
const STALE_MS = 5 * RECENT_MS;
/** etcd probes a peer every 4 s, and may report the old result meanwhile. */
const PROBE_MS = 5000;
/** A request that a leader sent before it stepped down ends within this time, the usual timeout of hashicorp/raft's transport. */
const REQUEST_MS = 10_000;

const LEADERLESS: ReadonlySet<LogEventKind> = new Set([
  'times-out',
  'tries-again',
  'stands',
  'asks',
  'loses-leader',
  'no-majority',
  'no-leader',
]);
export const WITH_LEADER: ReadonlySet<LogEventKind> = new Set(['leads', 'follows', 'has-leader', 'gains-leadership']);
/** After these, a member has no leader, but may find one at once. hashicorp/raft doesn't log that. */
const UNSURE: ReadonlySet<LogEventKind> = new Set(['starts', 'steps-down', 'hears-term', 'loses-leadership']);

/** Either announcement may be an old one, so after two with different names, the leader is unknown. */
const contradictsAnnouncement = ({ leader, first }: Role, { announced }: LogEvent): boolean =>
  leader !== null && first?.announced !== undefined && announced !== undefined && announced !== first.announced;

export function nextRole(system: LogSystem, member: MemberId, old: Role, event: LogEvent): Role {
  const { kind, peer } = event;
  const term = event.term ?? event.oldTerm ?? old.term;
  const hasLeader = old.role === 'leader' || old.role === 'follower';
  const begins = { term, first: event, last: event, isFirstExact: true };
  if (event.problem === 'sealed') return { ...NO_ROLE, ...begins, isFirstExact: hasLeader };
  if (kind === 'unsealed' && old.last?.problem === 'sealed') return { ...old, last: event };
  // A role ends with its process. A member that had no leader, or was sealed, is no better off in the next one.
  if (kind === 'begins' && old.role !== 'leaderless' && old.last?.problem !== 'sealed')
    return { ...NO_ROLE, ...begins, leaderTerm: old.leaderTerm, isFirstExact: false };
  if (kind === 'leads' || kind === 'follows') {
    const leader = kind === 'leads' ? member : (peer ?? member);
    if (hasLeader && leader === old.leader && term === old.term && !winsAgain(old.first, event)) return old;
    // A follower of hashicorp/raft doesn't log its term.
    const known = kind === 'leads' ? term : (event.term ?? null);
    const role = leader === member ? 'leader' : 'follower';
    return { ...begins, role, leader, term: known, leaderTerm: known, isFirstExact: !!event.datesElection };
  }
  // This line comes late, so it counts only if no other has said more.
  const mayLead = !old.last || (hasLeader && (old.leader ?? member) === member);
  if (kind === 'loses-leadership' && !mayLead) return old;
  if (
    kind === 'gains-leadership' ||
    kind === 'has-leader' ||
    (kind === 'refuses-vote' && event.refusal === 'has-leader')
  ) {
    const leader = kind === 'gains-leadership' ? member : event.leader || null;
    if (hasLeader && (leader === null || leader === old.leader) && !contradictsAnnouncement(old, event)) return old;
    return {
      ...begins,
      role: leader === member ? 'leader' : 'follower',
      leader,
      term: null,
      leaderTerm: null,
      isFirstExact: false,
    };
  }
  // A request from before the election may still fail afterwards.
  const isLate = kind === 'no-leader' && !event.problem && (msBetween(old.first, event) ?? Infinity) < PROBE_MS;
  if (hasLeader && isLate) return old;
  if (!LEADERLESS.has(kind) && !UNSURE.has(kind)) return old;
  const lostNow = hasLeader || (kind === 'times-out' && !!peer);
  const continues =
    !lostNow && old.first && (old.role === 'leaderless' || (msBetween(old.last, event) ?? 0) <= RECENT_MS);
  const stays = system === 'etcd' || kind === 'starts' || old.last?.kind === 'no-majority';
  const isSure = LEADERLESS.has(kind) || (old.role === 'leaderless' && stays);
  const before =
    kind === 'stands' && event.term
      ? event.term - 1
      : kind === 'times-out' || kind === 'starts'
        ? event.term
        : event.oldTerm;
  return {
    ...begins,
    ...(continues ? old : { isFirstExact: lostNow || kind === 'loses-leader' || kind === 'no-majority' }),
    role: isSure ? 'leaderless' : 'unknown',
    leader: null,
    term,
    leaderTerm: before ?? old.leaderTerm,
    last: event,
  };
}

/** Returns the role after a line that only a leader logs. An excerpt may lack the election. etcd names every new leader. */
function afterLeaderLine(system: LogSystem, member: MemberId, old: Role, event: LogEvent): Role {
  if (old.role === 'leader') return { ...old, last: event };
  const hasJustEnded = (line: LogEvent | undefined) =>
    !!line &&
    (line.kind === 'no-majority' || !LEADERLESS.has(line.kind)) &&
    (msBetween(line, event) ?? 0) <= REQUEST_MS;
  const isLate = system === 'etcd' ? !!old.last : hasJustEnded(old.first) || hasJustEnded(old.last);
  return isLate || old.leader ? old : { ...NO_ROLE, role: 'leader', leader: member, first: event, last: event };
}

export const NO_ROLE: Role = { role: 'unknown', leader: null, term: null, leaderTerm: null, isFirstExact: false };

const afterLast = (events: readonly LogEvent[], test: (event: LogEvent) => boolean) =>
  events.slice(events.findLastIndex(test) + 1);

const hadLeader = ({ kind, peer }: LogEvent): boolean => WITH_LEADER.has(kind) || (kind === 'times-out' && !!peer);

/**
 * Returns the panics about lost entries that precede the last leader's first message, but have the same time as it, or
 * none. Such lines may be in reverse order, so the message may have caused the panic.
 */
function panicsBeforeLeader(events: readonly LogEvent[]): LogEvent[] {
  const at = events.findLastIndex(hadLeader);
  const last = events[at];
  if (last?.kind !== 'follows' || !last.leader) return [];
  const before = afterLast(events.slice(0, at), (event) => event.kind === 'starts' || hadLeader(event));
  return before.filter(({ problem, time }) => problem === 'log-lost' && time?.ms === last.time?.ms);
}

const peersIn = (events: readonly LogEvent[], kind: LogEventKind) =>
  new Set(events.flatMap((event) => (event.kind === kind && event.peer ? [event.peer] : [])));

/** Finds the line at which a member began to leave, if it missed its leader afterwards. A healthy leader stops calling it, too. */
function leaveBeforeLoss(events: readonly LogEvent[]): LogEvent | undefined {
  const life = afterLast(events, ({ kind }) => kind === 'starts' || kind === 'leads');
  const at = life.findIndex(({ kind }) => kind === 'leaves');
  return life.slice(at).some(({ kind }) => LEADERLESS.has(kind)) ? life[at] : undefined;
}

/** `sizes` has the numbers of voters in the configurations of all logs. */
export function memberView(
  system: LogSystem,
  member: MemberId,
  events: readonly LogEvent[],
  sizes: ReadonlySet<number>,
): MemberView {
  const life = afterLast(events, ({ kind }) => kind === 'starts' || kind === 'starts-sealed');
  const stop = life.find(({ kind, problem }) => kind === 'stops' || problem === 'removed');
  // A member that shuts down closes its own connections.
  const untilStop = stop ? events.slice(0, events.indexOf(stop) + 1) : events;
  const exit = leaveBeforeLoss(untilStop) ?? stop;
  const running = exit ? events.slice(0, events.indexOf(exit) + 1) : events;
  // A log of only warnings doesn't show that a leader steps down, so an old line of a leader proves nothing.
  const showsLeader = (event: LogEvent) => event.isByLeader && (msBetween(event, running.at(-1)) ?? 0) <= RECENT_MS;
  const role = running.reduce(
    (old, event) => (showsLeader(event) ? afterLeaderLine : nextRole)(system, member, old, event),
    NO_ROLE,
  );
  const isStale = (event: LogEvent | undefined) => (msBetween(event, running.at(-1)) ?? 0) > STALE_MS;
  const end = running.findLast(({ kind, time }) => time && kind !== 'unrecognised' && kind !== 'begins');
  const isRecent = (event: LogEvent) => (msBetween(event, end) ?? 0) <= RECENT_MS && !isStale(event);
  const sinceLeader = afterLast(running, hadLeader);
  // The library logs only once that it can't stand, and Vault that it's sealed.
  const stillHolds = (event: LogEvent) =>
    event.problem === 'sealed'
      ? event === role.last
      : event.kind === 'no-leader' && !!event.problem && !isStale(role.last);
  const recent = sinceLeader.filter((event) => isRecent(event) || stillHolds(event));
  const configuration = running.findLast(({ voters }) => voters?.length);
  const [asked, answered] = [peersIn(recent, 'asks'), peersIn(recent, 'answered')];
  // etcd's alarm outlasts elections and restarts.
  const alarm = running.findLast(({ kind, problem }) => kind === 'disarmed' || problem === 'quota-full');
  const freshConfiguration = configuration && sinceLeader.includes(configuration) ? configuration : undefined;
  const current = running
    .slice(configuration ? running.indexOf(configuration) : 0)
    .filter((event) => event === freshConfiguration || isRecent(event));
  const links = brokenLinks(system, member, running, isRecent);
  const own = problems(
    member,
    [
      ...panicsBeforeLeader(running).filter(isRecent),
      ...recent.filter(({ problem }) => problem !== 'quota-full'),
      ...(alarm ? [alarm] : []),
    ],
    role,
    freshConfiguration,
  );
  const isSealed = own.some(({ problem }) => problem === 'sealed');
  const lastRole = role.role === 'leaderless' && isStale(role.last) ? { ...role, ...NO_ROLE } : role;
  return {
    ...lastRole,
    ...(exit && role.role !== 'leaderless' && { role: 'unknown', leader: null, first: exit, last: exit }),
    member,
    events,
    isStopped: !!stop,
    finalTerm: events.slice(running.length).findLast(({ term }) => term !== undefined)?.term ?? lastRole.term,
    isSealed,
    configuration,
    size: sizeOf(running, recent, asked.size, sizes),
    recent,
    silentPeers: [...asked].filter((peer) => !answered.has(peer)),
    links: isSealed ? [] : withLoopbackLinks(system, links, member, running, current),
    refusedVotes: refusedVotes(
      member,
      afterLast(recent, ({ kind }) => kind === 'starts'),
      role,
    ),
    problems: own,
  };
}

/**
 * A candidate of etcd logs a request to every voter. Otherwise the last line with voters or a majority counts. A follower of
 * hashicorp/raft doesn't log changes of its configuration, so that line is out of date if the member has called more voters since.
 */
function sizeOf(
  events: readonly LogEvent[],
  recent: readonly LogEvent[],
  asked: number,
  sizes: ReadonlySet<number>,
): number | null {
  const listed = events.findLast(({ voters }) => voters?.length)?.voters?.length;
  const quorum = afterLast(events, ({ voters }) => !!voters?.length).findLast((event) => event.quorum)?.quorum;
  const rounds = recent.filter(({ kind }) => kind === 'times-out').length;
  if (asked > 1 || (asked > 0 && rounds > 1)) return Math.max(asked + 1, listed ?? 0);
  const called = peersIn(recent.filter(isVoteRequest), 'disconnected').size + 1;
  // Two sizes have the same majority. The larger claims less, so the smaller needs a configuration that shows it.
  const isShown = (size: number) => size === listed || (size === called && sizes.has(size));
  const size = quorum ? 2 * quorum - (isShown(2 * quorum - 2) ? 2 : 1) : listed;
  return size && size >= called ? size : null;
}

export const isVoteRequest = ({ kind, text }: LogEvent): boolean => kind === 'asks' || /requestVote/i.test(text);

function brokenLinks(
  system: LogSystem,
  from: MemberId,
  events: readonly LogEvent[],
  isRecent: (event: LogEvent) => boolean,
): BrokenLink[] {
  // A candidate of hashicorp/raft logs only failures. A call that fails at once would have failed again in its last two rounds.
  const lastRounds = system === 'hashicorp' ? events.filter(({ kind }) => kind === 'stands').at(-2) : undefined;
  const lately = new Set(lastRounds ? events.slice(events.indexOf(lastRounds)) : events);
  const isSuccess = ({ kind }: LogEvent) => kind === 'connected' || kind === 'answered';
  return [...groupBy(events, ({ peer }) => peer)].flatMap(([to, all]): BrokenLink[] => {
    const success = all.findLast(isSuccess);
    const failures = afterLast(all, (event) => event === success).filter(
      (event) =>
        event.kind === 'disconnected' ||
        (event.kind === 'probe-failed' && (msBetween(success, event) ?? Infinity) > PROBE_MS),
    );
    const last = failures.at(-1);
    if (!to || to === from || !last || !isRecent(last) || isOutsideConfiguration(to, events)) return [];
    // An etcd that shuts down closes its streams, and then answers for a moment that it doesn't know the caller.
    const isShutdown = (event: LogEvent) =>
      event !== failures[0] &&
      event.text.includes('failed to find local node') &&
      (msBetween(failures[0], event) ?? 0) <= PROBE_MS;
    const [error, evidence] = commonestError(
      failures.filter((event) => (msBetween(event, last) ?? 0) <= RECENT_MS && !isShutdown(event)),
      last,
    );
    if (error === 'refused' && !lately.has(last)) return [];
    const handshake = failedHandshake(events, evidence);
    const link = { from, to, error, count: failures.length, evidence: toLogLine(from, evidence) };
    if (handshake && (error === 'refused' || error === 'closed') && (msBetween(handshake, last) ?? 0) <= PROBE_MS)
      return [{ ...link, error: linkErrorIn(handshake.text) ?? error, evidence: toLogLine(from, handshake) }];
    return [link];
  });
}

/** Finds a failed TLS handshake from the host that a call failed to reach. That host is up, and TLS keeps the two apart. */
function failedHandshake(events: readonly LogEvent[], call: LogEvent): LogEvent | undefined {
  const host = /dial tcp ([\d.]+):/.exec(call.text)?.[1];
  if (!host || LOOPBACK.test(host)) return undefined;
  return events.findLast(
    ({ problem, text }) => (problem === 'certificate' || problem === 'tls-mismatch') && text.includes(`"${host}:`),
  );
}

/** Returns the commonest error with its last line. A closed connection says little, so any other known error comes before it. */
function commonestError(failures: readonly LogEvent[], last: LogEvent): readonly [LinkError, LogEvent] {
  const weight = (error: LinkError, lines: readonly LogEvent[]) =>
    error === 'other' ? -1 : error === 'closed' ? 0 : lines.length;
  const [commonest] = [...groupBy(failures.toReversed(), ({ text }): LinkError => linkErrorIn(text) ?? 'other')].sort(
    (a, b) => weight(...b) - weight(...a),
  );
  return [commonest?.[0] ?? 'other', commonest?.[1][0] ?? last];
}

function refusedVotes(member: MemberId, recent: readonly LogEvent[], { role, first }: Role): RefusedVote[] {
  // A candidate that the leader reaches becomes its follower.
  const kinds: readonly LogEventKind[] = ['refuses-vote', 'answered', 'votes'];
  const answers = recent.filter(({ kind, text }) => kinds.includes(kind) || text.includes('pipelining replication'));
  const latest = new Map(answers.map((event) => [`${event.kind === 'answered'} ${event.peer}`, event]));
  return [...latest.values()].flatMap((event) => {
    const { kind, peer, refusal } = event;
    // The losers of an election go on asking for a moment.
    const isLate = (first?.kind === 'leads' || first?.kind === 'follows') && (msBetween(first, event) ?? 0) <= PROBE_MS;
    if (!peer || !refusal || isLate || (refusal === 'has-leader' && role !== 'leader' && role !== 'follower'))
      return [];
    const [voter, candidate] = kind === 'answered' ? [peer, member] : [member, peer];
    return [{ voter, candidate, refusal, evidence: toLogLine(member, event) }];
  });
}

/** The events that end a problem, besides finding a leader. A member that stands has joined a cluster, and is a voter. */
const ENDED_BY: Readonly<Partial<Record<MemberProblemCode, readonly (LogEventKind | MemberProblemCode)[]>>> = {
  sealed: ['starts', 'unsealed', 'stops', 'not-initialised'],
  'no-peers': ['stands'],
  'not-a-voter': ['stands'],
  'joins-sealed': ['stands', 'joined'],
  'cannot-join': ['stands', 'joined'],
  'no-servers': ['stands', 'joined'],
  'not-initialised': ['starts', 'joined', 'initialised'],
  'unknown-peer': ['connected'],
};

/** A Vault that hasn't joined logs several of these. The first says the most. */
const JOIN_PROBLEMS: readonly MemberProblemCode[] = ['sealed', 'joins-sealed', 'cannot-join', 'not-initialised'];

function problems(
  member: MemberId,
  recent: readonly LogEvent[],
  { role }: Role,
  configuration: LogEvent | undefined,
): MemberProblem[] {
  const isOver = (problem: MemberProblemCode, event: LogEvent) =>
    recent
      .slice(recent.indexOf(event) + 1)
      .some((later) => ENDED_BY[problem]?.some((end) => end === later.kind || end === later.problem));
  // "Vault is sealed" is also the answer to a user's command.
  const isJoining = recent.some(({ problem }) => problem === 'cannot-join');
  const hasMoved = role === 'leaderless' && lacksAddress(configuration, member);
  const found = MEMBER_PROBLEMS.filter((problem) => problem !== 'joins-sealed' || isJoining).flatMap((problem) => {
    const lines = recent.filter((event) => event.problem === problem);
    const last = lines.at(-1);
    if (last && isOver(problem, last)) return [];
    const event =
      problem === 'address-changed' && hasMoved
        ? configuration
        : (lines.findLast(({ text }) => linkErrorIn(text)) ?? last);
    return event
      ? [{ member, problem, error: linkErrorIn(event.text) ?? null, evidence: toLogLine(member, event) }]
      : [];
  });
  // A leader may still log the failure of an earlier attempt to join.
  const main = role === 'leader' ? undefined : found.find(({ problem }) => JOIN_PROBLEMS.includes(problem));
  return found.filter((one) => one === main || !JOIN_PROBLEMS.includes(one.problem));
}
