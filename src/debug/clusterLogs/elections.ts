// Merges the members' logs into elections. Log spans are matched by term, and by clock only if a log has no terms.

import { groupBy } from '../../model/base/groupBy.ts';
import type { Term } from '../../model/base/ids.ts';
import { showsCandidacy } from './electionTimes.ts';
import type { MemberId } from './report.ts';
import { type ElectionSpan, type ElectionWinner, firstEventOfKind, msBetween } from './spans.ts';

export interface MergedElection {
  readonly era: number;
  readonly term: Term | null;
  /** The last term before the election. */
  oldTerm: Term | null;
  readonly leader: MemberId | null;
  previous: MemberId | null;
  /** The log line that names the winner, taken from the winner's own log if possible. */
  readonly outcome: ElectionWinner | null;
  /** The part of each member's log that is about this election. */
  spans: ElectionSpan[];
  readonly ms: number | null;
  /** Whether a log names another leader before this one. */
  readonly changesLeader: boolean;
}

const isDated = ({ outcome }: Pick<ElectionSpan, 'outcome'>): boolean => !!outcome?.event.datesElection;

/** Returns whether the logs show when the election was won or how it began, and not only who has won it. */
export const isWitnessed = (election: MergedElection): boolean =>
  isDated(election) ||
  election.spans.some((span) => leavesTerm(span) && (showsElection(span) || span.during.some(showsCandidacy)));

/** Whether a member's log names one leader, and then another. `changed leader from` does that in one line. */
const changesLeader = ({ oldLeader, outcome }: ElectionSpan): boolean =>
  oldLeader !== null && outcome !== null && outcome.leader !== oldLeader;

/**
 * Returns the elections that the logs prove. If they name a leader, and then one of a higher term, an election has
 * happened, even if nothing shows when. The first leader may have led for weeks.
 */
export function listProvenElections(elections: readonly MergedElection[]): MergedElection[] {
  const firstWon = [
    ...groupBy(
      elections.filter(({ term }) => term !== null),
      ({ era }) => era,
    ).values(),
  ].map(([first]) => first);
  const hasHigherTerm = ({ era, term }: MergedElection): boolean =>
    firstWon.some((first) => first?.era === era && (first.term ?? 0) < (term ?? 0));
  return elections.filter((election) => isWitnessed(election) || hasHigherTerm(election) || election.changesLeader);
}

/** Lines without terms belong to the same election if their times differ by at most this. */
const SAME_TIME_MS = 10_000;

const spanTimeMs = ({ outcome, during }: ElectionSpan): number | null =>
  (outcome?.event ?? during[0])?.time?.ms ?? null;
const isWinner = ({ member, outcome }: ElectionSpan) => outcome?.leader === member;

/** Returns the elections in order. `byClock` is true if the order of some elections depends on the members' clocks. */
export function mergeElections(spans: readonly ElectionSpan[]): {
  readonly elections: MergedElection[];
  readonly byClock: boolean;
} {
  const won = wonElections(spans);
  const own = new Set(won.flatMap((election) => election.spans));
  const open: ElectionSpan[] = [];
  const termless: ElectionSpan[] = [];
  for (const span of spans.filter((span) => !own.has(span))) {
    const { era, oldTerm } = span;
    if (oldTerm === null) {
      if (span.outcome?.term == null) termless.push(span);
      continue;
    }
    if (!leavesTerm(span)) continue;
    const next = won[firstIndex(won, (one) => (one.era - era || (one.term ?? 0) - oldTerm) > 0)];
    if (next?.era === era && leadsTo(span, oldTerm, next)) next.spans.push(span);
    else if (showsElection(span)) open.push(span);
  }
  const others = [...groupBy(open, ({ era, oldTerm }) => `${era} ${oldTerm}`).values()].map(electionWithoutTerm);
  const rank = ({ term, oldTerm }: MergedElection) => term ?? (oldTerm ?? 0) + 0.5;
  const byTerm = [...won, ...others].sort((a, b) => a.era - b.era || rank(a) - rank(b));
  const elections = withTermless(byTerm, termless);
  for (const [i, election] of elections.entries()) setPreviousLeader(election, elections[i - 1]);
  return { elections, byClock: elections.length > Math.max(1, byTerm.length) };
}

/** Binary search: returns the first index at which `holds` is true. It must be true for all later items too. */
function firstIndex<T>(items: readonly T[], holds: (item: T) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(items[middle] as T)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Returns the span of the member that knew the winner first. One that was away learns of it long after the election. */
function firstToEnd(spans: readonly ElectionSpan[]): ElectionSpan {
  return spans.reduce((first, span) =>
    (msBetween(first.outcome?.event, span.outcome?.event) ?? 0) < 0 ? span : first,
  );
}

/** Returns an election for each term with a known leader, with the log spans that lead directly to it. */
function wonElections(spans: readonly ElectionSpan[]): MergedElection[] {
  const known = spans.filter(({ outcome }) => outcome?.term != null);
  const won = [...groupBy(known, ({ era, outcome }) => `${era} ${outcome?.term} ${outcome?.leader}`).values()]
    .map((all) => ({ all, best: all.find(isWinner) ?? firstToEnd(all.some(isDated) ? all.filter(isDated) : all) }))
    .sort((a, b) => a.best.era - b.best.era || (a.best.outcome?.term ?? 0) - (b.best.outcome?.term ?? 0));
  return won.map(({ all, best }, i): MergedElection => {
    const { era, outcome } = best;
    const term = outcome?.term ?? 0;
    const before = won[i - 1]?.best;
    const lastWon = before?.era === era ? (before.outcome?.term ?? 0) : 0;
    const own = all.filter((span) => runsUpTo(span, term, lastWon));
    const oldTerm = own.reduce((lowest, span) => Math.min(lowest, span.oldTerm ?? lowest), term - 1);
    return {
      era,
      term,
      oldTerm,
      leader: outcome?.leader ?? null,
      previous: null,
      outcome,
      spans: own,
      ms: spanTimeMs(best),
      changesLeader: all.some(changesLeader),
    };
  });
}

/** Returns whether the member saw this election from its start. A member that was down may have missed other leaders. */
function runsUpTo(span: ElectionSpan, term: Term, lastWon: Term): boolean {
  const { oldTerm, during } = span;
  if (oldTerm === null) return during.length > 1 && leavesTerm(span);
  if (oldTerm >= term || oldTerm < lastWon) return false;
  if (oldTerm === term - 1) return true;
  // etcd logs the loss of a leader with the term of the candidate that has caused it.
  if (firstEventOfKind(during, 'loses-leader')?.term === oldTerm + 1 && !firstEventOfKind(during, 'starts'))
    return true;
  const first = firstEventOfKind(during, 'stands', 'votes');
  return first !== undefined && (first.term === oldTerm + 1 || !firstEventOfKind(during, 'starts'));
}

/** Returns whether the span may lead to a later term. With PreVote, even a candidate can stay in its term. */
function leavesTerm(span: ElectionSpan): boolean {
  const { outcome, oldTerm, oldLeader } = span;
  if (outcome?.term != null && oldTerm !== null) return outcome.term > oldTerm;
  return !outcome || isDated(span) || outcome.event.announced !== undefined || outcome.leader !== oldLeader;
}

/** Returns whether there was no other leader between a log span and the next election with a known winner. */
function leadsTo(span: ElectionSpan, oldTerm: Term, next: MergedElection): boolean {
  const start = next.oldTerm ?? 0;
  if (start <= oldTerm) return true;
  // If a member's log ends while it's a candidate, it may have won.
  if (
    span.isLast &&
    span.during.findLast(({ kind }) => kind === 'stands' || kind === 'steps-down')?.kind !== 'steps-down'
  )
    return false;
  const candidateTerm = span.during.findLast(({ kind }) => kind === 'stands')?.term ?? oldTerm;
  return (
    next.spans.length > 0 &&
    start <= candidateTerm + 1 &&
    next.spans.every(({ oldLeader }) => oldLeader === span.oldLeader || (oldLeader === null && start <= candidateTerm))
  );
}

/** A start or stop of a member isn't evidence of an election, unless the member was the leader and its log continues. */
function showsElection({ member, oldLeader, during, outcome, isLast }: ElectionSpan): boolean {
  if (!outcome && firstEventOfKind(during, 'hears-term')) return true;
  if (firstEventOfKind(during, 'times-out', 'stands', 'no-majority', 'votes')) return true;
  return (
    oldLeader === member &&
    !(isLast && during[0]?.kind === 'stops' && !firstEventOfKind(during, 'starts', 'hears-term'))
  );
}

/** Creates an election whose winning term is in no log. */
function electionWithoutTerm(spans: ElectionSpan[]): MergedElection {
  const termless = spans.filter(({ outcome }) => outcome?.term === null);
  const best = termless.find(isWinner) ?? termless.find(isDated) ?? termless[0];
  const { era, oldTerm, during } = spans[0] as ElectionSpan;
  const outcome = best?.outcome ?? null;
  const ms = (outcome?.event ?? during[0])?.time?.ms ?? null;
  return {
    era,
    term: null,
    oldTerm,
    leader: outcome?.leader ?? null,
    previous: null,
    outcome,
    spans,
    ms,
    changesLeader: spans.some(changesLeader),
  };
}

/** Adds each log span without terms to the election that is nearest in time, or makes it a new election. */
function withTermless(byTerm: readonly MergedElection[], termless: readonly ElectionSpan[]): MergedElection[] {
  const byTime = (a: MergedElection, b: MergedElection) => (a.ms ?? 0) - (b.ms ?? 0);
  const added: MergedElection[] = [];
  let timed = byTerm.filter(({ ms }) => ms !== null).sort(byTime);
  // Winners are handled first, then members that name a winner, so that the other members find their elections.
  const rounds = groupBy(termless, (span) => (isWinner(span) ? 0 : span.outcome ? 1 : 2));
  for (const round of [0, 1, 2] as const) {
    const fresh: MergedElection[] = [];
    for (const span of (rounds.get(round) ?? []).sort((a, b) => (spanTimeMs(a) ?? 0) - (spanTimeMs(b) ?? 0))) {
      const near = round === 0 ? undefined : (nearest(timed, span) ?? nearest(fresh, span));
      if (near) near.spans.push(span);
      else if (span.outcome || showsElection(span)) fresh.push(electionWithoutTerm([span]));
    }
    for (const election of fresh) added.push(election);
    timed = [...timed, ...fresh.filter(({ ms }) => ms !== null)].sort(byTime);
  }
  const line = ({ spans }: MergedElection) => spans[0]?.during[0]?.line ?? 0;
  added.sort((a, b) => byTime(b, a) || line(b) - line(a));
  const all: MergedElection[] = [];
  const add = (election: MergedElection) => {
    // A restarted member logs the existing leader, which doesn't mean a new election.
    const isOld = election.term === null && election.leader !== null && election.leader === all.at(-1)?.leader;
    if (!isOld || election.spans.some((span) => isWinner(span) || firstEventOfKind(span.during, 'stands')))
      all.push(election);
  };
  for (const election of byTerm) {
    while (added.length > 0 && byTime(added.at(-1) as MergedElection, election) < 0) add(added.pop() as MergedElection);
    all.push(election);
  }
  for (const election of added.reverse()) add(election);
  return all;
}

function nearest(timed: readonly MergedElection[], span: ElectionSpan): MergedElection | undefined {
  const ms = spanTimeMs(span);
  if (ms === null) return undefined;
  const end = span.during.findLast(({ kind }) => kind === 'stands' || kind === 'tries-again')?.time?.ms ?? ms;
  const at = firstIndex(timed, (election) => (election.ms ?? 0) >= ms);
  const distance = (election: MergedElection) =>
    Math.max(0, ms - (election.ms ?? 0), (election.ms ?? 0) - Math.max(ms, end));
  const fits = (election: MergedElection) =>
    distance(election) <= SAME_TIME_MS &&
    (!span.outcome || span.outcome.leader === election.leader) &&
    !election.spans.some(({ member }) => member === span.member);
  return timed
    .slice(Math.max(0, at - 2), at + 2)
    .filter(fits)
    .sort((a, b) => distance(a) - distance(b))[0];
}

/** Sets the election's previous leader, and removes the log spans of members that last knew an earlier leader. */
function setPreviousLeader(election: MergedElection, before: MergedElection | undefined): void {
  const named = election.spans.filter(({ oldLeader }) => oldLeader !== null);
  const latest = named.find(isWinner) ?? named.toSorted((a, b) => (b.oldTerm ?? 0) - (a.oldTerm ?? 0))[0];
  const isNext = before?.era === election.era && before.term !== null && before.term === election.oldTerm;
  election.previous = isNext ? before.leader : (latest?.oldLeader ?? null);
  election.spans = election.spans.filter(({ oldLeader }) => oldLeader === null || oldLeader === election.previous);
}
