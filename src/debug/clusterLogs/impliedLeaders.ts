// Adds the leaders that a log names in another way than by the library's own line.
import type { LogEvent, LogEventKind } from './logEvent.ts';

/** The announcement of a leader, and the events after which it would come too late. */
const ROLE_KINDS: ReadonlySet<LogEventKind> = new Set(['follows', 'hears-term', 'times-out', 'takes-over', 'starts']);

/**
 * Returns one member's events, with a `follows` after each message of a new leader that isn't announced. etcd logs
 * "elected leader" only if the leader's id changes, so a member that has missed the re-election of its leader logs
 * nothing but that leader's first message.
 */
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

/**
 * Turns Consul's "New leader elected" into a `follows`, if a line gives the address for its name. `labels` are those
 * lines of all files, but the log's own latest counts first. A server that returns logs old announcements again, so only
 * the first after the member's own timeout or candidacy names a winner.
 */
export function withAnnouncedLeaders(events: readonly LogEvent[], labels: readonly LogEvent[]): LogEvent[] {
  const addresses = new Map<string | undefined, string>();
  const note = ({ label }: LogEvent): unknown => label && addresses.set(label[1], label[0]);
  labels.toReversed().forEach(note);
  let awaitsWinner = false;
  return events.map((event) => {
    note(event);
    const peer = awaitsWinner ? addresses.get(event.announced) : undefined;
    if (['times-out', 'tries-again', 'stands'].includes(event.kind)) awaitsWinner = true;
    if (['starts', 'leads', 'follows'].includes(event.kind) || event.announced !== undefined) awaitsWinner = false;
    return peer ? { ...event, kind: 'follows', peer } : event;
  });
}
