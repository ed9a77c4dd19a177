// The noun phrases that sentences about broken rules share.
import type { LogIndex, NodeId } from '../../model/ids.ts';
import type { Entry } from '../../model/raft.ts';
import { opText } from '../op.ts';

/** `put x 1 (term 2)`; `nothing` where there is none. */
export function entryText(entry: Entry | null): string {
  return entry ? `${opText(entry.op)} (term ${entry.term})` : 'nothing';
}

/** `entry 5`, `entries 5 and 6`, `entries 5 to 7`. */
export function entryRange(from: LogIndex, to: LogIndex): string {
  if (from >= to) return `entry ${from}`;
  return to === from + 1 ? `entries ${from} and ${to}` : `entries ${from} to ${to}`;
}

/** Whom a server has voted for. */
export const candidateOf = (voter: NodeId, candidate: NodeId): string => (candidate === voter ? 'itself' : candidate);
