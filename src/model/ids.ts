// The units of everything else. Plain aliases: the name carries the unit.

/** The name of a process, such as `n1`. It says nothing about its kind. It starts with a letter, so that objects keep insertion order. */
export type NodeId = string;
/** A Raft group. 1 is the cluster that is not sharded, 0 the shard controller, 100 and up the groups of a sharded store. */
export type GroupId = number;
/** A Raft term, from 0; 0 is the term before the first election. */
export type Term = number;
/** A position in a Raft log, 1-based as in the paper; 0 is the place before the first entry. */
export type LogIndex = number;
/** Virtual time in whole milliseconds since the world began. */
export type Tick = number;
/** How many occurrences and commands the world has executed: names one exact world of a run. */
export type StepIndex = number;
/** A direction of a link: `n1>n3`. */
export type LinkId = string;
/** A message by its coordinates, `n1>n3@1000`; see `messageId`. */
export type MessageId = string;

/** "No timer is set": later than any time a run can reach (twelve days). It is the largest integer that JavaScript engines store without a box. */
export const NEVER: Tick = 2 ** 30 - 1;

/** The name of the direction from one process to another. */
export function linkId(from: NodeId, to: NodeId): LinkId {
  return `${from}>${to}`;
}

/** What never changes about a process. A spare server runs, but is no member of its group at the start. */
export type Process =
  | { readonly id: NodeId; readonly kind: 'server'; readonly group: GroupId; readonly isSpare?: true }
  | { readonly id: NodeId; readonly kind: 'clerk' | 'coordinator' | 'worker' | 'store'; readonly group: null };

export type ProcessKind = Process['kind'];

/** Names one event of a run: the `n`-th (from 0) of a step. */
export interface EventRef {
  readonly step: StepIndex;
  readonly n: number;
}

/** A shard's number, from 0. */
export type ShardId = number;
