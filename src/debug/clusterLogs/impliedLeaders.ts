// Adds the leaders that etcd doesn't announce. It logs "elected leader" only if the leader's id changes, so a member
// that has missed the re-election of its leader logs nothing but that leader's first message.
import type { LogEvent, LogEventKind } from './logEvent.ts';

/** The announcement of a leader, and the events after which it would come too late. */
const ROLE_KINDS: ReadonlySet<LogEventKind> = new Set(['follows', 'hears-term', 'times-out', 'takes-over', 'starts']);

/** Returns one member's events, with a `follows` after each message of a new leader that isn't announced. */
export function addImpliedLeaders(events: readonly LogEvent[]): LogEvent[] {
  const roles = events.filter(({ kind }) => ROLE_KINDS.has(kind));
  const unannounced = new Set(
    roles.filter(({ kind, leader, term }, i) => {
      const next = roles[i + 1];
      return kind === 'hears-term' && leader && !(next?.kind === 'follows' && next.term === term);
    }),
  );
  return events.flatMap((event) => (unannounced.has(event) ? [event, { ...event, kind: 'follows' }] : [event]));
}
