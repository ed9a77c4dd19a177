// Notices that somebody has merged several servers' logs without prefixes. Many lines don't name their writer.
import { type LogEvent, type LogEventKind, linkErrorIn } from './logEvent.ts';
import type { LogSystem, MemberId } from './report.ts';
import { msBetween } from './spans.ts';

/** `server1: ` or `[consul-b] ` before the date. The name of a rotated file, such as `consul.log.1`, is no such label. */
const LABEL = /^\W?(?!\S*log)([a-z][\w.-]{0,40}(?: ?\d|[ -][a-z]))\W{1,8}\d{4}[-/]\d\d[-/]\d\d/i;
/** Each server of Consul logs this once for an election. */
const ANNOUNCEMENT = /New leader elected: \S+/;
/** No server wins two elections within this time, with Consul's timeouts. */
const SAME_ELECTION_MS = 1000;

/** Whether the lines can't all be from `writer`. */
export function hasSeveralWriters(
  system: LogSystem,
  lines: readonly LogEvent[],
  writer: MemberId | undefined,
): boolean {
  if (writer !== undefined && callsItself(system, lines, writer)) return true;
  if (system === 'etcd') return false;
  const labels = new Set(lines.flatMap(({ text }) => LABEL.exec(text)?.[1] ?? []));
  const missesItself = lines.some(({ kind, peer }) => kind === 'times-out' && !!peer && peer === writer);
  return labels.size > 1 || missesItself || repeatsAnnouncement(lines) || timesOutAsLeader(lines);
}

const LINK_KINDS: readonly LogEventKind[] = ['connected', 'disconnected', 'probe-failed'];

/**
 * Whether a line is about a link to the writer. A server of hashicorp/raft does call its own address if an old id has
 * that too. It listens there, so only a refused connection counts, and only if the log shows no second id.
 */
function callsItself(system: LogSystem, lines: readonly LogEvent[], writer: MemberId): boolean {
  const calls = lines.filter(({ kind, peer }) => peer === writer && LINK_KINDS.includes(kind));
  if (system === 'etcd') return calls.length > 0;
  if (!calls.some(({ text }) => linkErrorIn(text) === 'refused')) return false;
  const own = lines.flatMap(({ names = [] }) => names).filter(([address]) => address === writer);
  return new Set(own.map(([, id]) => id)).size <= 1;
}

function repeatsAnnouncement(lines: readonly LogEvent[]): boolean {
  return lines
    .filter(({ text }) => ANNOUNCEMENT.test(text))
    .some((event, i, all) => {
      const before = all[i - 1];
      // The very same line may only have been pasted twice.
      if (!before || before.text === event.text) return false;
      const isSame = ANNOUNCEMENT.exec(before.text)?.[0] === ANNOUNCEMENT.exec(event.text)?.[0];
      return isSame && Math.abs(msBetween(before, event) ?? Infinity) < SAME_ELECTION_MS;
    });
}

/** A leader has no election timer. An excerpt may lack its step down, so the timeout has to come right after the win. */
function timesOutAsLeader(lines: readonly LogEvent[]): boolean {
  const roles = lines.filter(({ kind }) =>
    ['leads', 'steps-down', 'follows', 'times-out', 'tries-again'].includes(kind),
  );
  return roles.some(
    (event, i) =>
      (event.kind === 'times-out' || event.kind === 'tries-again') &&
      roles[i - 1]?.kind === 'leads' &&
      Math.abs(msBetween(roles[i - 1], event) ?? Infinity) < SAME_ELECTION_MS,
  );
}

/** Whether two parts of a file cover the same time without sharing a line, as the logs of two servers do. */
export function areSimultaneous(a: readonly LogEvent[], b: readonly LogEvent[]): boolean {
  const beginsBeforeEnd = (one: readonly LogEvent[], other: readonly LogEvent[]): boolean =>
    (msBetween(
      one.find(({ time }) => time),
      other.findLast(({ time }) => time),
    ) ?? 0) > 0;
  if (!beginsBeforeEnd(a, b) || !beginsBeforeEnd(b, a)) return false;
  const texts = new Set(a.map(({ text }) => text));
  return !b.some(({ text }) => texts.has(text));
}
