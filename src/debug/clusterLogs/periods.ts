// Lays a cluster's elections on one axis of time. This trusts the members' clocks, but never lets time go back.

import { groupBy } from '../../model/base/groupBy.ts';
import { isWitnessed, type MergedElection } from './elections.ts';
import type { MemberView } from './memberView.ts';
import type { ClusterStatus, LeaderPeriod, LogSystem, LogTime } from './report.ts';
import { type ElectionSpan, firstEventOfKind } from './spans.ts';

type Change = Pick<LeaderPeriod, 'leadership' | 'leader' | 'term'> & { readonly from: LogTime | null | undefined };
type EndState = Pick<ClusterStatus, 'leadership' | 'leader' | 'term' | 'since'>;

const NOBODY = { leader: null, term: null } as const;

const inOrder = (times: readonly (LogTime | null | undefined)[]): LogTime[] =>
  times.flatMap((time) => time ?? []).sort((a, b) => a.ms - b.ms);

const startTime = ({ during }: ElectionSpan): LogTime | null | undefined => during.find(({ time }) => time)?.time;

function leaderLost(spans: readonly ElectionSpan[]): Change {
  return { from: inOrder(spans.map(startTime))[0], leadership: 'none', ...NOBODY };
}

/**
 * Returns the change to an unknown leader, after the members' last try to be elected. A follower of hashicorp/raft
 * doesn't log that it has found a leader, so without any try, it may have had one at once.
 */
function winnerMissed(system: LogSystem, spans: readonly ElectionSpan[]): Change {
  const tries = spans.map(({ during }) => firstEventOfKind(during.toReversed(), 'stands', 'times-out')?.time);
  const from = inOrder(tries).at(-1) ?? (system === 'hashicorp' ? leaderLost(spans).from : null);
  return { from, leadership: 'unknown', ...NOBODY };
}

/** Returns those of one member's spans after which it may have had a leader, before its last span began. */
function spansBeforeLastLeader(own: readonly ElectionSpan[]): ElectionSpan[] {
  const last = own.findLastIndex(({ standsAtOnce, during: [first] }, i) => {
    const before = own[i - 1];
    // Only a leader asks a member to stand at once, and a timeout names the leader that was last heard.
    if (!before || standsAtOnce || (first?.kind === 'times-out' && first.peer)) return true;
    return firstEventOfKind(before.during.toReversed(), 'stands', 'steps-down')?.kind === 'steps-down';
  });
  return own.slice(0, last);
}

function changesIn(system: LogSystem, election: MergedElection): Change[] {
  const { spans, leader, previous, term, outcome } = election;
  if (!isWitnessed(election)) return [{ from: outcome?.event.time, leadership: 'leader', leader, term }];
  // Another member may have been cut off long before the leader was lost.
  const main = spans.filter(({ member }) => member === leader || member === previous);
  const witnesses = (main.length > 0 ? main : spans).toSorted(
    (a, b) => (startTime(a)?.ms ?? 0) - (startTime(b)?.ms ?? 0),
  );
  const earlier = [...groupBy(witnesses, ({ member }) => member).values()].flatMap(spansBeforeLastLeader);
  const ended = new Set(earlier);
  const isCurrent = (span: ElectionSpan): boolean => !ended.has(span);
  return [
    ...earlier.flatMap((span) => [leaderLost([span]), winnerMissed(system, [span])]),
    leaderLost(witnesses.filter(isCurrent)),
    outcome
      ? { from: outcome.event.time, leadership: 'leader', leader, term }
      : winnerMissed(system, spans.filter(isCurrent)),
  ];
}

export function leaderPeriods(
  system: LogSystem,
  elections: readonly MergedElection[],
  state: EndState,
  views: readonly MemberView[],
): LeaderPeriod[] {
  const times = views.flatMap(({ events }) => [
    events.find(({ time }) => time)?.time,
    events.findLast(({ time }) => time)?.time,
  ]);
  const [start, end] = [inOrder(times)[0], inOrder(times).at(-1)];
  if (!start || !end) return [];
  const { since, ...last } = state;
  const lastFrom = since ?? (state.leadership === 'unknown' ? end : start);
  const changes: Change[] = [
    { from: start, leadership: 'unknown', ...NOBODY },
    ...elections.flatMap((election) => changesIn(system, election)),
  ];
  const periods: LeaderPeriod[] = [];
  let to = end;
  for (const { from, ...change } of [{ ...last, from: lastFrom }, ...changes.reverse()]) {
    if (!from || from.ms >= to.ms) continue;
    const next = periods.at(-1);
    const isSame = next?.leadership === change.leadership && next.leader === change.leader && next.term === change.term;
    periods.push({ ...change, from, to: isSame ? (periods.pop()?.to ?? to) : to });
    to = from;
  }
  return periods.reverse();
}
