// Decides which lines show when an election happened. A member's own win always does. A follower may learn of a leader
// weeks after the win, so its line counts only if the election was going on at that moment.
import type { LogEvent, LogEventKind } from './logEvent.ts';
import type { MemberId } from './report.ts';
import { firstEventOfKind, msBetween, SAME_MOMENT_MS } from './spans.ts';

/** The kinds of events with which a follower loses its leader. */
const LOSS_KINDS: readonly LogEventKind[] = ['loses-leader', 'times-out', 'takes-over', 'steps-down'];
const CANDIDACY_KINDS: readonly LogEventKind[] = ['times-out', 'tries-again', 'takes-over', 'stands'];

/** Returns whether the line shows that `peer` has asked for a vote. */
const isRequest = ({ kind, text }: LogEvent): boolean =>
  kind === 'votes' || kind === 'refuses-vote' || (kind === 'hears-term' && /\bMsgVote\b/.test(text));

/** Returns whether the line shows a candidacy. In etcd, a follower loses its leader to one, which may be its own. */
export const showsCandidacy = (event: LogEvent): boolean =>
  isRequest(event) ||
  CANDIDACY_KINDS.includes(event.kind) ||
  (event.kind === 'loses-leader' && event.peer !== event.self);

const namesLeader = ({ kind }: LogEvent): boolean => kind === 'leads' || kind === 'follows';

/** `event` names a leader, and `known` is the one before. `before` and `after` reach to the next such lines. */
function datesElection(
  member: MemberId,
  known: MemberId | undefined,
  before: readonly LogEvent[],
  event: LogEvent,
  after: readonly LogEvent[],
): boolean {
  const leader = event.peer ?? member;
  // Consul's announcement comes by gossip, and may be late.
  if (event.announced !== undefined) return false;
  if (leader === member) return true;
  const isNear = (line: LogEvent): boolean => Math.abs(msBetween(line, event) ?? 0) <= SAME_MOMENT_MS;
  const lost = before.find(({ kind, peer }) => peer && LOSS_KINDS.includes(kind))?.peer ?? event.oldLeader ?? known;
  // A leader that was paused reads all that was sent meanwhile at once. One that hands over is awake.
  const end = firstEventOfKind(before, 'starts', 'no-majority', 'hears-term', ...LOSS_KINDS) ?? event;
  const isAwake = end.kind === 'starts' || before.some((line) => line.kind === 'hands-over' && isNear(line));
  if (lost === member && isNear(end) && !isAwake) return false;
  // The winner's first entries can overtake its request.
  const requests = [...before, ...after.filter(({ kind }) => kind === 'refuses-vote')];
  if (requests.some((line) => line.peer === leader && isRequest(line) && isNear(line))) return true;
  // A member that starts hasn't just had a leader.
  const loss = firstEventOfKind(before, 'starts', ...LOSS_KINDS);
  if (!loss || loss.kind === 'starts' || !isNear(loss) || lost === undefined || lost === member) return false;
  return lost !== leader || (event.term ?? 0) > (loss.term ?? Infinity);
}

/** Returns one member's events, with `datesElection` set on those that name a leader. */
export function markElectionTimes(member: MemberId, events: readonly LogEvent[]): LogEvent[] {
  const marked = [...events];
  const named = [...events.entries()].filter(([, event]) => namesLeader(event));
  for (const [i, [at, event]] of named.entries()) {
    const [lastAt = -1, last] = named[i - 1] ?? [];
    const known = last && (last.peer ?? member);
    const before = events.slice(lastAt + 1, at);
    const after = events.slice(at + 1, named[i + 1]?.[0]);
    marked[at] = { ...event, datesElection: datesElection(member, known, before, event, after) };
  }
  return marked;
}
