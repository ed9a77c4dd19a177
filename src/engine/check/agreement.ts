// Whether logs agree. Servers share the very objects of their entries, so that agreement is mostly seen at a glance.
import type { LogIndex } from '../../model/ids.ts';
import { samePrefix } from '../../model/list.ts';
import type { Entry, Log } from '../../model/raft.ts';
import { sameEntry } from '../../model/sameEntry.ts';
import { entryAt, lastIndex, termAt } from '../raft/log.ts';

/** The highest index through which two versions of a server's log say the same, as far as both can still be read. */
export function agreeThrough(a: Log, b: Log): LogIndex {
  const end = Math.min(lastIndex(a), lastIndex(b));
  const start = Math.max(a.base, b.base);
  if (end < start) return end;
  const left = termAt(a, start);
  const right = termAt(b, start);
  if (left !== right) return start - 1;
  let agreed = a.base === b.base ? start + samePrefix(a.entries, b.entries) : start;
  while (agreed < end && sameEntry(entryAt(a, agreed + 1) as Entry, entryAt(b, agreed + 1) as Entry)) agreed++;
  return agreed;
}

/** Whether two logs have the same term at an index, as far as both can be read there. */
export function sameTerm(a: Log, b: Log, index: LogIndex): boolean {
  const mine = termAt(a, index);
  const theirs = termAt(b, index);
  return mine === undefined || theirs === undefined || mine === theirs;
}

/** Whether a log holds an entry: itself, or covered by its snapshot. */
export function holds(log: Log, entry: Entry): boolean {
  if (entry.index <= log.base) return entry.index < log.base || entry.term === log.baseTerm;
  const own = entryAt(log, entry.index);
  return own !== undefined && sameEntry(own, entry);
}

/**
 * Whether a log agrees with another through an index. By Log Matching (checked on its own) the entry at the index stands for
 * all before it; what a snapshot covers is committed and stands for itself.
 */
export function agreesAt(log: Log, other: Log, index: LogIndex): boolean {
  if (index > lastIndex(log) || index > lastIndex(other)) return false;
  if (index <= log.base || index <= other.base) {
    return sameTerm(log, other, index);
  }
  return sameEntry(entryAt(log, index) as Entry, entryAt(other, index) as Entry);
}
