// What the checks of a recorded service have seen (docs/service-checks.md). The checks are in src/recordings/services, and the sentences in
// src/wording/serviceFindings.ts.
import type { Coded } from './coded.ts';
import type { GroupId, LogIndex, NodeId, ShardId, StepIndex, Tick } from './ids.ts';
import type { Operation } from './operation.ts';

/** The rules of the services. A recording is checked against those that apply to its service, and no other is mentioned. */
export type ServiceRule =
  | 'replicas-agree'
  | 'applied-once'
  | 'answer-after-commit'
  | 'snapshot-complete'
  | 'refusal-true'
  | 'shard-owner'
  | 'query-answered'
  | 'configs-in-order'
  | 'moves-end';

/** What a recording lacks for one of them. undecided: the search for an order of the operations has used up its budget. */
export type ServiceLack = 'no-data' | 'no-entries' | 'no-configs' | 'no-shards' | 'undecided';

/** A client's operation. `offset`: among all operations of the run. Long values are cut. */
export interface Asked extends Operation {
  readonly offset: number;
}

/** An entry, as one server has applied it. */
export interface Application {
  readonly node: NodeId;
  readonly group: GroupId;
  readonly index: LogIndex;
  readonly at: Tick;
}

/** A field of a service's struct, as `kv.Shards[3]`, and what it holds. null: it doesn't exist. */
export interface Held {
  readonly field: string;
  readonly value: string | null;
}

/** Why an answer fits no order. */
export type Contradiction = Coded<{
  /** Another finding is about the same key. */
  finding: { finding: string; step: StepIndex; at: Tick };
  /** A read was answered before any entry for it was applied. `leader`: who had proposed the write that it misses. */
  'read-outside-log': { node: NodeId; isProposed: boolean; leader: NodeId | null };
  /** The value that was read has an appended text twice, or lacks one. */
  'text-twice': { write: Asked };
  'text-missing': { write: Asked };
}>;

/** One request is sent again and again. `answer`: what the leader last said to it; null: nothing. */
export interface Repeats {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly name: string;
  readonly times: number;
  readonly answer: string | null;
}

/** What the groups of a move that never ends are doing about it. */
export type Standstill = Coded<{
  /** No request about the shards goes between them any more. `since`: when the move began. `last`: the last one since then. */
  silence: {
    since: Tick;
    last: { readonly from: NodeId; readonly name: string; readonly at: Tick } | null;
    /** Of the groups of the move, those whose servers have restarted or changed their leader since the move began. */
    restarted: readonly GroupId[];
    deposed: readonly GroupId[];
  };
  repeats: Repeats;
}>;

export type ServiceLogicFacts = Coded<{
  /** `piece`: no order explains these, whatever the other operations did. */
  'answers-contradict': { key: string; piece: readonly Asked[]; why: Contradiction | null };
  'replicas-differ': {
    node: NodeId;
    index: LogIndex;
    own: Held;
    other: NodeId;
    theirs: string | null;
    isConfig: boolean;
  };
  /**
   * `why`. new-id: the client's two requests differ. moved: another group had applied it. snapshot: the server knew the first time only
   * from a snapshot. overtaken: a later request of the client was applied in between.
   */
  'request-applied-twice': {
    write: Asked;
    first: Application;
    second: Application;
    why: 'new-id' | 'moved' | 'snapshot' | 'overtaken' | null;
  };
  /** `index`: where the server had proposed it. `isReplaced`: another command was applied there. */
  'answered-before-applied': { node: NodeId; write: Asked; index: LogIndex | null; isReplaced: boolean };
  'write-dropped': { write: Asked; applied: Application };
  /** `other` had `theirs` after the earlier entry `since`. */
  'snapshot-loses-data': {
    node: NodeId;
    index: LogIndex;
    own: Held;
    other: NodeId;
    theirs: string | null;
    since: LogIndex;
  };
  /** `field`: the table of sessions. `again`: the write that is applied twice because of it. */
  'snapshot-loses-sessions': { node: NodeId; index: LogIndex; field: string | null; again: Asked | null };
  /**
   * `why`. not-owner: by its own configuration `num`, `other` owns the shard. handed-over: it had frozen the shard, or `other` had got it.
   * not-arrived: `other` had it last. `lost`: the write that the clients miss because of it; null: it did no harm.
   */
  'shard-served-by-wrong-group': {
    node: NodeId;
    group: GroupId;
    shard: ShardId | null;
    served: Asked;
    why: 'not-owner' | 'handed-over' | 'not-arrived';
    num: number | null;
    other: GroupId;
    lost: Asked | null;
  };
  /** `to` got the shard at `arrival` without a write that `from` had applied before. */
  'shard-lost-write': {
    shard: ShardId | null;
    write: Asked;
    applied: Application;
    arrival: Application;
    missedBy: Asked;
  };
  'wrong-config-answered': { node: NodeId; asker: NodeId; asked: number; answered: number };
  /** `shards`: those that the group gets or loses in the configurations between. */
  'config-skipped': { node: NodeId; group: GroupId; from: number; to: number; shards: readonly ShardId[] };
  /** `states`: what the two groups hold about the shard at the end. `stalled`: a server whose service has stopped applying. */
  'move-never-ends': {
    shards: readonly ShardId[];
    from: GroupId;
    to: GroupId;
    num: number;
    newest: number;
    states: readonly (Held & { readonly group: GroupId })[];
    standstill: Standstill;
    stalled: {
      readonly node: NodeId;
      readonly index: LogIndex;
      readonly since: Tick;
      readonly repeats: Repeats | null;
    } | null;
    waiting: Asked;
    waited: Tick;
  };
  /** `readBy`: a read that has seen its value. */
  'refused-put-took-effect': { write: Asked; tries: number; applied: Application | null; readBy: Asked | null };
}>;
