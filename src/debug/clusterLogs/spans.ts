// Splits one member's log into spans, each from one known leader to the next. A span uses only that member's clock.

import type { Term } from '../../model/base/ids.ts';
import type { LogEvent, LogEventKind } from './logEvent.ts';
import type { MemberId } from './report.ts';

/** The part of one member's log that is about one election. */
export interface ElectionSpan {
  readonly member: MemberId;
  /** How often the member's term has gone backwards, as it does when a cluster is created again. */
  readonly era: number;
  /** The member's log events before the election, during it, and afterwards until the next election. */
  readonly before: readonly LogEvent[];
  readonly during: readonly LogEvent[];
  readonly after: readonly LogEvent[];
  /** The member's previous leader, which may be itself, and the last term before the election. */
  readonly oldLeader: MemberId | null;
  readonly oldTerm: Term | null;
  /** The winner of the election; null if the member's log doesn't name it. */
  readonly outcome: ElectionWinner | null;
  /** The member became a candidate without a timeout. In hashicorp/raft, that happens only in a leadership transfer. */
  readonly standsAtOnce: boolean;
  /** The member's log ends before it has a leader again. */
  readonly isLast: boolean;
}

export interface ElectionWinner {
  readonly leader: MemberId;
  readonly term: Term | null;
  readonly event: LogEvent;
  readonly writer: MemberId;
}

/** The kinds of events after which a member has no leader. */
const LEADERLESS_KINDS: ReadonlySet<LogEventKind> = new Set([
  'starts',
  'stops',
  'leaves',
  'times-out',
  'tries-again',
  'stands',
  'votes',
  'loses-leader',
  'steps-down',
  'hears-term',
  'no-majority',
  'takes-over',
]);

const isLeaderless = ({ kind, peer }: LogEvent) =>
  LEADERLESS_KINDS.has(kind) || (kind === 'removed' && peer === undefined);

/** A hashicorp/raft member doesn't log that it has found a leader. After this long without a candidacy, it must have a leader. */
const QUIET_MS = 60_000;

/** Returns the time between two log events of one member, or null if either has no timestamp. */
export const msBetween = (a: LogEvent | undefined, b: LogEvent | undefined): number | null =>
  a?.time && b?.time ? b.time.ms - a.time.ms : null;

/** Lines that are at most this far apart are about one moment. It's the default election timeout of both libraries. */
export const SAME_MOMENT_MS = 1000;

/** Returns whether both lines are wins, and different ones. A filter may have removed all lines between them. */
export const winsAgain = (earlier: LogEvent | undefined, event: LogEvent): boolean =>
  earlier?.kind === 'leads' && event.kind === 'leads' && (msBetween(earlier, event) ?? 0) > SAME_MOMENT_MS;

export const firstEventOfKind = (lines: readonly LogEvent[], ...kinds: readonly LogEventKind[]): LogEvent | undefined =>
  lines.find(({ kind }) => kinds.includes(kind));

/** `namesLeaders` is true if the member logs every new leader, as etcd does. `isComplete` is true if no lines were filtered out. */
export function splitIntoElectionSpans(
  member: MemberId,
  lines: readonly LogEvent[],
  namesLeaders: boolean,
  isComplete: boolean,
): ElectionSpan[] {
  const spans: (ElectionSpan & { after: readonly LogEvent[]; isLast: boolean })[] = [];
  let before: LogEvent[] = [];
  let during: LogEvent[] = [];
  /** The latest event in `during` that left the member without a leader. */
  let latest: LogEvent | undefined;
  let known: ElectionWinner | null = null;
  let highest = 0;
  let era = 0;
  let candidateTerm: Term | null = null;
  let standsAtOnce = false;

  function close(outcome: ElectionWinner | null): void {
    const oldLeader =
      firstEventOfKind(during, 'loses-leader')?.peer ??
      outcome?.event.oldLeader ??
      previousLeader(member, during, known) ??
      (leadershipLoss({ before, during }) ? member : null);
    const knownTerm = oldLeader === known?.leader ? known.term : null;
    const oldTerm = namesLeaders ? (previousTerm(during) ?? knownTerm) : (knownTerm ?? previousTerm(during));
    // A follower that restarts in the middle of a later election doesn't know who led just before that election.
    const joined =
      firstEventOfKind(during, 'starts') && oldLeader !== member && firstEventOfKind(during, 'stands', 'votes')?.term;
    const old =
      joined && joined - 1 > (oldTerm ?? 0) ? { oldLeader: null, oldTerm: joined - 1 } : { oldLeader, oldTerm };
    const previous = spans.at(-1);
    if (previous) previous.after = before;
    spans.push({ member, era, before, during, after: [], ...old, outcome, standsAtOnce, isLast: false });
    [before, during, latest, known, candidateTerm, standsAtOnce] = [[], [], undefined, outcome, null, false];
  }

  function acceptLeader(event: LogEvent): void {
    const leader = event.kind === 'leads' ? member : (event.peer ?? member);
    const term = event.term ?? (event.kind === 'leads' ? candidateTerm : null);
    const isRepeated = during.length === 0 && leader === known?.leader && (term === null || term === known.term);
    const isSecondWin = winsAgain(known?.event, event);
    if (isRepeated && !isSecondWin) return;
    // A member that was wiped can win the same term twice.
    if (term !== null && (term < highest || (isSecondWin && term === known?.term))) era++;
    highest = term ?? highest;
    during.push(event);
    close({ leader, term, event, writer: member });
  }

  /** Returns whether the member must have had a leader since its last event, although it didn't log that. */
  function hadLeaderMeanwhile(event: LogEvent, next: LogEvent | undefined): boolean {
    if (namesLeaders || !latest) return false;
    if ((msBetween(latest, event) ?? 0) > QUIET_MS) return true;
    if (event.kind === 'starts') return latest.kind !== 'starts';
    if (event.kind === 'stands') return !isTimeout(latest) && latest.kind !== 'stands';
    if (event.kind !== 'times-out') return false;
    const lastTerm = candidateTerm ?? known?.term ?? null;
    return !!event.peer || (lastTerm !== null && next?.kind === 'stands' && (next.term ?? 0) > lastTerm + 2);
  }

  for (const [i, event] of lines.entries()) {
    if (event.kind === 'leads' || event.kind === 'follows') acceptLeader(event);
    else if (!isLeaderless(event)) (during.length > 0 ? during : before).push(event);
    else {
      if (hadLeaderMeanwhile(event, lines[i + 1])) close(null);
      if (event.kind === 'stands') {
        // Versions that log no term here have no leadership transfers. The first line of an excerpt may follow a timeout that was
        // cut off.
        if (!namesLeaders && isComplete && i > 0 && event.term !== undefined && !latest) standsAtOnce = true;
        candidateTerm = event.term ?? null;
      }
      during.push(event);
      latest = event;
    }
  }
  const isLast = during.length > 0;
  if (isLast) close(null);
  const last = spans.at(-1);
  if (last) Object.assign(last, { isLast, after: before });
  return spans;
}

const isTimeout = ({ kind }: LogEvent) => kind === 'times-out' || kind === 'tries-again';

function previousLeader(member: MemberId, during: readonly LogEvent[], known: ElectionWinner | null): MemberId | null {
  // Only a leader writes these lines. hashicorp/raft's line about a newer term doesn't include the term.
  const [first] = during;
  if (first?.kind === 'no-majority' || (first?.kind === 'hears-term' && first.term === undefined)) return member;
  return firstEventOfKind(during, 'times-out', 'takes-over')?.peer || (known?.leader ?? null);
}

/** Returns the line in which the member says that it led until the span began. */
export function leadershipLoss({ before, during }: Pick<ElectionSpan, 'before' | 'during'>): LogEvent | undefined {
  const [first, second] = during;
  const event =
    first?.kind === 'times-out' && !first.peer ? before.at(-1) : first?.kind === 'steps-down' ? second : undefined;
  return event?.kind === 'loses-leadership' ? event : undefined;
}

function previousTerm(during: readonly LogEvent[]): Term | null {
  for (const { kind, term, oldTerm } of during) {
    if (oldTerm !== undefined) return oldTerm;
    if (term === undefined) continue;
    if (kind === 'stands') return term - 1;
    // A new etcd member starts in term 0, and moves to term 1 without an election.
    if (kind === 'times-out' || kind === 'takes-over' || kind === 'starts') return Math.max(1, term);
  }
  return null;
}
