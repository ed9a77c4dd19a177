// Puts the members' views together: whether the cluster has a leader at the end of its logs, and what is wrong then. Terms decide
// what came later. The members' clocks decide only where terms can't.
import { majority } from '../../model/raft/quorum.ts';
import type { MergedElection } from './elections.ts';
import { type LogEvent, linkErrorIn, toLogLine } from './logEvent.ts';
import { type MemberView, memberView, RECENT_MS } from './memberView.ts';
import { leaderPeriods } from './periods.ts';
import { findReason } from './reason.ts';
import {
  type BrokenLink,
  type ClusterStatus,
  type LinkError,
  type LoggedMember,
  type LogSystem,
  MEMBER_PROBLEMS,
  type MemberId,
  type MemberStatus,
  type RefusedVote,
} from './report.ts';
import { slownessOf } from './slowness.ts';
import { firstEventOfKind, msBetween } from './spans.ts';

/** A leader without a majority steps down within this time, with the default timeouts. */
const STEP_DOWN_MS = 3000;
/** Lines of two members count as ordered only if they are further apart than this. */
const CLOCK_MARGIN_MS = 3000;
/** Both libraries repeat a refused call within this time. */
const RETRY_MS = 10_000;

/** Without timestamps, only lines of one file can be compared. */
function isAfter(a: LogEvent | undefined, b: LogEvent | undefined, marginMs = 0): boolean {
  const ms = msBetween(b, a);
  return ms === null ? !!a && a.file === b?.file && a.line > b.line : ms > marginMs;
}

const endOf = ({ events }: MemberView) => events.findLast(({ time }) => time) ?? events.at(-1);
const byFirst = (a: MemberView, b: MemberView) => msBetween(b.first, a.first) ?? 0;

/** Returns the members that have no leader, leaving out those whose logs end before the last election was won. */
function leaderlessIn(views: readonly MemberView[], won: MergedElection | undefined): MemberView[] {
  const isLater = ({ leaderTerm, last }: MemberView) =>
    leaderTerm !== null && won?.term != null ? leaderTerm >= won.term : !isAfter(won?.outcome?.event, last);
  return views.filter((view) => view.role === 'leaderless' && isLater(view)).sort(byFirst);
}

/** Returns the view of the leader or of one of its followers, unless the other logs show that its leadership has ended. */
function leaderWitness(
  views: readonly MemberView[],
  won: MergedElection | undefined,
  leaderless: readonly MemberView[],
): MemberView | undefined {
  const own = views.find(({ member }) => member === won?.leader);
  const hasEnded =
    own?.first && own.role !== 'leader' && own.role !== 'follower' && (own.term ?? Infinity) >= (won?.term ?? 0);
  return views
    .filter(({ role, leader, term, first }) => {
      if (role !== 'leader' && role !== 'follower') return false;
      if (leader === null) return !hasEnded || isAfter(first, own.last);
      return leader === (won?.leader ?? leader) ? !hasEnded : term === null && isAfter(first, won?.outcome?.event);
    })
    .sort(
      (a, b) =>
        Number(b.role === 'leader') - Number(a.role === 'leader') ||
        Number(!!b.leader) - Number(!!a.leader) ||
        Number(b.isFirstExact) - Number(a.isFirstExact),
    )
    .find((view) =>
      // The log of a member that was killed just ends, so it has to go on while the others look for a leader.
      leaderless.every(
        ({ first, last }) =>
          (isAfter(endOf(view), first, view.role === 'leader' ? STEP_DOWN_MS : 0) &&
            !isAfter(last, endOf(view), RECENT_MS)) ||
          (view.last?.isByLeader && isAfter(view.last, first) && !isAfter(last, view.last, STEP_DOWN_MS)),
      ),
    );
}

/** Whether a member's unfinished start came after the end of another's log. */
const beginsAfter = ({ events }: MemberView, other: MemberView): boolean =>
  isAfter(firstEventOfKind(events, 'begins'), endOf(other), CLOCK_MARGIN_MS);

/** Returns the member whose log shows when the leader was lost. A member that was cut off earlier doesn't. */
function lossWitness(
  views: readonly MemberView[],
  won: MergedElection | undefined,
  leaderless: readonly MemberView[],
): MemberView | undefined {
  const own = views.find(({ member }) => member === won?.leader);
  const lastLed = own?.role === 'leader' ? endOf(own) : own?.first;
  return leaderless.find(({ first }) => !isAfter(lastLed, first, STEP_DOWN_MS)) ?? leaderless.at(-1);
}

/** These errors don't say what is wrong with the other side. */
const VAGUE_ERRORS: readonly LinkError[] = ['refused', 'closed', 'tls', 'other'];

/** Returns what the log of the other side adds to a link's error. */
function explainedError({ from, to, error }: BrokenLink, views: readonly MemberView[]): LinkError {
  const [caller, target] = [from, to].map((id) => views.find(({ member }) => member === id));
  if (!caller || !target || !VAGUE_ERRORS.includes(error)) return error;
  const calls = caller.events.filter(({ peer }) => peer === to);
  const success = calls.findLast(({ kind }) => kind === 'connected' || kind === 'answered');
  const end = endOf(target);
  // The other side has run since its log ended.
  if (isAfter(success, end, CLOCK_MARGIN_MS)) return error;
  if (target.isStopped) return 'stopped';
  if (target.isSealed) return 'sealed';
  const start = target.events.findLast(({ kind }) => kind === 'starts') ?? target.events[0];
  const refusals = calls.filter(({ text }) => linkErrorIn(text) === 'refused');
  const whileRunning = (call: LogEvent) =>
    isAfter(call, start, CLOCK_MARGIN_MS) && !isAfter(success, call) && isAfter(end, call, CLOCK_MARGIN_MS);
  const endsTogether = Math.abs(msBetween(refusals.at(-1), end) ?? Infinity) <= RETRY_MS;
  return error === 'refused' && endsTogether && refusals.some(whileRunning) ? 'not-listening' : error;
}

/** Returns whether a leader has had the candidate in its configuration since the refusal. Followers don't log that change. */
function isAddedSince({ candidate, refusal, evidence }: RefusedVote, views: readonly MemberView[]): boolean {
  const events = views.flatMap((view) => view.events);
  const refused = events.find(({ file, line }) => file === evidence.file && line === evidence.line);
  const adds = ({ kind, peer, names = [], voters = [] }: LogEvent) =>
    refusal === 'not-a-voter'
      ? voters.includes(candidate)
      : refusal === 'not-in-configuration' &&
        ((peer === candidate && kind !== 'removed') || names.some(([id]) => id === candidate));
  return events.some((event) => event.isByLeader && adds(event) && isAfter(event, refused));
}

function removedMembers(views: readonly MemberView[]): Set<MemberId> {
  const removed = new Map<MemberId, boolean>();
  const events = views.flatMap(({ member, events: own }) =>
    own
      .filter(({ kind, voters, isByLeader }) => kind === 'removed' || voters || (isByLeader && kind === 'names'))
      .map((event) => ({ member, event })),
  );
  for (const { member, event } of events.sort((a, b) => msBetween(b.event, a.event) ?? 0)) {
    // A configuration that is read at a start may be older than the removal.
    if (event.kind !== 'starts') for (const id of event.voters ?? []) removed.set(id, false);
    if (event.kind === 'names' && event.peer) removed.set(event.peer, false);
    if (event.kind === 'removed') removed.set(event.peer ?? member, true);
  }
  return new Set([...removed].flatMap(([id, isRemoved]) => (isRemoved ? [id] : [])));
}

export function clusterStatus(
  system: LogSystem,
  members: readonly LoggedMember[],
  logs: ReadonlyMap<MemberId, readonly LogEvent[]>,
  elections: readonly MergedElection[],
): ClusterStatus {
  const sizes = new Set([...logs.values()].flat().flatMap(({ voters }) => voters?.length ?? []));
  const views = members.flatMap(({ id }) => (logs.has(id) ? memberView(system, id, logs.get(id) ?? [], sizes) : []));
  const won = elections.findLast(({ leader }) => leader !== null);
  const leaderless = leaderlessIn(views, won);
  const removed = removedMembers(views);
  // A server that hashicorp/raft has removed may go on running, and misses a leader that the others still have.
  const remaining = leaderless.filter(({ member }) => system === 'etcd' || !removed.has(member));
  const quorum = majority(Math.max(3, members.length));
  const claimant = leaderWitness(views, won, remaining);
  const unstarted = views.filter((view) => claimant && !removed.has(view.member) && beginsAfter(view, claimant));
  // The log of a killed member just ends. It shows no leader for a later time in which a majority hasn't started.
  const led = unstarted.length < quorum ? claimant : undefined;
  const witness = led ?? lossWitness(views, won, remaining);
  const sealed = views.filter(({ isSealed, size }) => isSealed && size !== null);
  const isMostlySealed = sealed.length >= quorum;
  const leadership = led ? 'leader' : witness || isMostlySealed ? 'none' : 'unknown';
  const state = {
    leadership,
    leader: led?.leader ?? null,
    term: led?.leader === won?.leader ? (won?.term ?? null) : null,
    since: (witness ?? views.find(({ member }) => member === won?.leader))?.first?.time ?? null,
  } as const;

  const isOld = (view: MemberView) => views.some((other) => isAfter(endOf(other), endOf(view), RECENT_MS));
  const current = views.filter(
    (view) => view === witness || leaderless.includes(view) || view.isSealed || !isOld(view),
  );
  // A follower of hashicorp/raft calls nobody, so its failed calls are from an election that is over.
  const callers = current.filter((view) => system === 'etcd' || !led || view === led || leaderless.includes(view));
  const isToOwnLeader = ({ from, to }: BrokenLink) => system !== 'etcd' && from === led?.member && to === led.leader;
  const isMember = (id: MemberId) => !removed.has(id) || views.length === 1;
  const place = (id: MemberId) => members.findIndex((member) => member.id === id);
  const facts = {
    links: callers
      .filter((view) => !view.isStopped || leaderless.includes(view) || !witness)
      .flatMap(({ links }) => links.toSorted((a, b) => place(a.to) - place(b.to)))
      .map((link) => ({ ...link, error: explainedError(link, views) }))
      .filter((link) => isMember(link.from) && !removed.has(link.to) && !isToOwnLeader(link)),
    // A refused vote no longer matters to a member that has found a leader.
    refusedVotes: current
      .flatMap(({ refusedVotes }) => refusedVotes)
      .filter(({ candidate }) => !logs.has(candidate) || leaderless.some(({ member }) => member === candidate))
      .filter((vote) => !isAddedSince(vote, views)),
    problems: current
      .flatMap((view) => (led && view.role === 'leaderless' && !leaderless.includes(view) ? [] : view.problems))
      .filter(({ member, problem }) => (isMember(member) || !witness) && !(led && problem === 'rpc-failed'))
      .filter(({ problem }) => problem !== 'server-without-leader' || leadership === 'unknown')
      .sort((a, b) => MEMBER_PROBLEMS.indexOf(a.problem) - MEMBER_PROBLEMS.indexOf(b.problem)),
  };
  const withoutKnownLeader = leadership === 'unknown' ? current : leaderless;
  const found = findReason({ ...facts, leadership, leaderless, withoutKnownLeader });
  const isUnrecognised = views.every(({ events }) =>
    events.every(({ kind }) => kind === 'unrecognised' || kind === 'label'),
  );

  function memberStatus({ id }: LoggedMember): MemberStatus {
    const view = views.find(({ member }) => member === id);
    // A log that ends with a leader, while the others have none, is of a member that may have been killed.
    const isCurrent =
      view && (leadership === 'none' ? leaderless.includes(view) || view.isSealed : current.includes(view));
    const role = isCurrent && (view.role !== 'leader' || id === state.leader) ? view.role : 'unknown';
    const goesOn =
      view &&
      isAfter(endOf(view), witness?.first) &&
      !views.some((other) => isAfter(endOf(other), endOf(view), CLOCK_MARGIN_MS));
    return {
      id,
      process: view?.isStopped ? 'stopped' : isCurrent || goesOn ? 'running' : 'unknown',
      role: id === state.leader ? 'leader' : role,
      term: view?.finalTerm ?? null,
      isRemoved: removed.has(id),
    };
  }

  return {
    ...state,
    since: witness ? state.since : null,
    isSinceExact: witness?.isFirstExact ?? false,
    reason: isUnrecognised ? { code: 'nothing-recognised' } : (found?.reason ?? null),
    evidence: [...(witness?.first ? [toLogLine(witness.member, witness.first)] : []), ...(found?.lines ?? [])].filter(
      (one, i, all) => all.findLastIndex(({ file, line }) => file === one.file && line === one.line) === i,
    ),
    members: members.map(memberStatus),
    ...facts,
    configurations: views.flatMap(({ member, configuration }) =>
      configuration?.voters
        ? [{ member, voters: configuration.voters, evidence: toLogLine(member, configuration) }]
        : [],
    ),
    slowness: views.flatMap((view) => slownessOf(system, view)),
    periods: leaderPeriods(system, elections, state, views),
  };
}
