// History variables (ghost state): what the checks remember about the past of a run. The engine itself never reads them.

import type { Breach } from './breach.ts';
import type { CopyOf } from './copyOf.ts';
import type { GroupId, LogIndex, NodeId, ShardId, StepIndex, Term, Tick } from './ids.ts';
import type { AttemptRecord } from './jobEvent.ts';
import type { MachineState } from './kv.ts';
import { at, emptyList, type List } from './list.ts';
import type { Entry } from './raft.ts';
import type { RecordedServices } from './recordedServices.ts';
import type { ShardKvState } from './shard.ts';

/** The first entry seen committed at an index by a leader, with that leader's term then (the "term of commitment"). */
export interface Committed {
  readonly entry: Entry;
  readonly commitTerm: Term;
  /** The step at which it became committed, and the instant (virtual ms). */
  readonly step: StepIndex;
  readonly at: Tick;
  /** Its request stands in an earlier committed entry too: a machine with sessions does not run it again. */
  readonly repeated: boolean;
  /** Digest of the machine after it: the fold of the committed entries so far. */
  readonly digest: number;
}

/** A broken invariant: where, when and how. */
export interface Violation {
  /** `I1`, `I2` ... (wording/invariants.ts). */
  readonly invariant: string;
  /** A violation with the same invariant and key is reported only once. */
  readonly key: string;
  readonly breach: Breach;
  readonly nodes: readonly NodeId[];
  readonly index: LogIndex | null;
  readonly step: StepIndex;
  readonly at: Tick;
  /** The earlier violation that made this one possible: a term has two leaders, because a server has voted twice. */
  readonly because?: Violation;
  /** What else is to blame, where no server has a bug: disks that had lost data, or a recovery by force. */
  readonly lostDisks?: readonly NodeId[];
  readonly wasForced?: boolean;
}

/** The first leader of a term, whose votes it had won with, and who voted for whom. A vote counts once it was sent. */
export interface TermHistory {
  readonly leader: NodeId | null;
  readonly electors: readonly NodeId[];
  readonly votes: Vote | null;
}

/** The latest vote of a term, and those before it. So one more vote copies nothing. */
interface Vote {
  readonly voter: NodeId;
  readonly candidate: NodeId;
  readonly earlier: Vote | null;
}

/** Whom a server has voted for in a term; undefined: nobody. */
export function voteOf(term: TermHistory | undefined, voter: NodeId): NodeId | undefined {
  let vote = term?.votes;
  while (vote && vote.voter !== voter) vote = vote.earlier;
  return vote?.candidate;
}

/** The history of one Raft group. */
export interface GroupHistory {
  /** The terms so far, from term 0. */
  readonly terms: List<TermHistory>;
  /** Committed entries; offset k-1 is index k. */
  readonly committed: List<Committed>;
  /** The machine after the last of them. */
  readonly machine: MachineState;
  /** The indexes of the configurations among them. */
  readonly configs: List<LogIndex>;
  /** Servers that have installed a snapshot which they already had: up to which entry, and how many times in all. */
  readonly reinstalled: Readonly<Record<NodeId, { readonly index: LogIndex; readonly times: number }>>;
}

/** The checks make each history here, as they make each ghost with `makeGhost`. */
export function makeHistory(
  terms: GroupHistory['terms'],
  committed: GroupHistory['committed'],
  machine: GroupHistory['machine'],
  configs: GroupHistory['configs'],
  reinstalled: GroupHistory['reinstalled'],
): CopyOf<GroupHistory> {
  return { terms, committed, machine, configs, reinstalled };
}

/** The history of a sharded store. */
export interface StoreHistory {
  /** Of each group the state of the server that has applied most. */
  readonly furthest: Readonly<Record<GroupId, { readonly index: LogIndex; readonly machine: ShardKvState }>>;
  /** On each shard, whoever owned it, the newest writing request of each clerk that has run. */
  readonly ran: Readonly<Record<ShardId, Readonly<Record<NodeId, number>>>>;
}

/** The history of a MapReduce job. The keys name a task in one life of its coordinator: `m1.1 map 3`. */
export interface JobHistory {
  /** The attempt whose result was taken. */
  readonly accepted: Readonly<Record<string, number>>;
  /** When the time of the task's latest worker is up. */
  readonly until: Readonly<Record<string, Tick>>;
}

/** A write that its client has been told of, by its place in the log of a group. */
export interface AckedWrite {
  readonly group: GroupId;
  readonly index: LogIndex;
}

/** What clients have been told. */
export interface ClientHistory {
  /** The newest acknowledged write of each key. */
  readonly acked: Readonly<Record<string, AckedWrite>>;
  /** The last read of each client, with the write that was the newest when it began. */
  readonly reads: Readonly<Record<NodeId, { readonly requestId: number; readonly newest: AckedWrite }>>;
  /** How often each answered request was sent, by its offset in world.operations. 0: not counted. */
  readonly tries: List<number>;
}

export interface Ghost {
  /** One history for each group that has had a vote, a leader or a committed entry. */
  readonly groups: Readonly<Record<GroupId, GroupHistory>>;
  readonly store: StoreHistory;
  /** The attempts at the tasks of a job, in the order in which they were given out. */
  readonly attempts: List<AttemptRecord>;
  readonly job: JobHistory;
  readonly clients: ClientHistory;
  readonly violations: readonly Violation[];
  /** The servers whose disks have lost what they had reported as written. Raft can't do anything about that. */
  readonly lostDisks: readonly NodeId[];
  /** What was committed before each recovery by force, the latest first. Servers that were left out still have it. */
  readonly beforeRecoveries: readonly List<Committed>[];
  /** Only in a recording that has a service. */
  readonly services?: RecordedServices;
}

/** Nearly every step makes a new ghost, and does it here: the checks read objects of one shape much faster. */
export function makeGhost(
  groups: Ghost['groups'],
  store: Ghost['store'],
  attempts: Ghost['attempts'],
  job: Ghost['job'],
  clients: Ghost['clients'],
  violations: Ghost['violations'],
  lostDisks: Ghost['lostDisks'],
  beforeRecoveries: Ghost['beforeRecoveries'],
): CopyOf<Ghost, 'services'> {
  return { groups, store, attempts, job, clients, violations, lostDisks, beforeRecoveries };
}

/** The history before anything has happened. */
export const EMPTY_GHOST: Ghost = makeGhost(
  {},
  { furthest: {}, ran: {} },
  emptyList(),
  { accepted: {}, until: {} },
  { acked: {}, reads: {}, tries: emptyList() },
  [],
  [],
  [],
);

/** What is committed at an index of a group's log, as far as a leader has been seen to commit it. */
export function committedAt(ghost: Ghost, group: GroupId, index: LogIndex): Committed | undefined {
  const history = ghost.groups[group];
  return history && at(history.committed, index - 1);
}
