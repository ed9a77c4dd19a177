// What is the case when a condition of a scenario doesn't hold.
import type { Coded, NoValues } from './coded.ts';
import type { MemberList } from './command.ts';
import type { Violation } from './ghost.ts';
import type { GroupId, LogIndex, NodeId, ShardId, Term, Tick } from './ids.ts';
import type { KvOp } from './kv.ts';
import type { MissingInput } from './mapreduce.ts';
import type { Comparison } from './scenario.ts';

export type Mismatch = ClusterMismatch | ClientMismatch | ShardMismatch | JobMismatch;

interface Of {
  node: NodeId;
}

export type ClusterMismatch = Coded<{
  /** `group` is null where only one was asked about. */
  'no-leader': { group: GroupId | null };
  'other-leader': Of & { group: GroupId | null };
  /** `areSomeDisconnected`: those don't count. */
  leads: Of & { term: Term; areSomeDisconnected: boolean };
  'committed-by': { servers: readonly NodeId[] };
  'applied-by': { count: number; wanted: number; index: LogIndex };
  'not-applied-in-time': { index: LogIndex; servers: number; within: Tick };
  'not-applied': NoValues;
  'no-connected-leader': NoValues;
  'terms-differ': { terms: readonly Term[] };
  compared: { left: number; op: Comparison; right: number };
  'side-has-no-value': NoValues;
  'index-has-no-value': NoValues;
  'progress-needs-leader': NoValues;
  'no-such-server': NoValues;
  'no-such-server-now': NoValues;
  'not-a-server': Of;
  crashed: Of;
  /** `field` and `value` are as a scenario writes them. */
  'field-is': Of & { field: string; value: string | number };
  'key-is': Of & { key: string; value: string | null };
  'part-is': Of & { part: 'voter' | 'learner' | 'witness' | 'none' };
  'members-are': { list: MemberList; members: readonly NodeId[] };
  'change-under-way': NoValues;
  'not-joint': NoValues;
  'rule-broken': { violation: Violation };
  'broken-rules': { invariants: readonly string[] };
}>;

export type ClientMismatch = Coded<{
  'still-waiting': Of;
  'no-answer-yet': NoValues;
  /** `answer` is as a scenario writes it. */
  'answer-was': { answer: string };
  linearizable: NoValues;
  'not-linearizable': { key: string; piece: readonly { readonly clerk: NodeId; readonly op: KvOp }[] };
  /** The search for an order has used up its `budget` of steps. */
  'too-many-orders': { key: string; budget: number };
  'appended-twice': { key: string; piece: string };
  'appended-out-of-order': Of & { key: string; piece: string };
  'append-missing': Of & { key: string; piece: string };
}>;

export type ShardMismatch = Coded<{
  'no-shards': NoValues;
  'shard-arriving': { shard: ShardId };
  'shard-leaving': { shard: ShardId };
  'shard-elsewhere': { group: GroupId };
  'shard-belongs-to': { shard: ShardId; group: GroupId | null };
  'no-such-group': { group: GroupId };
  'servers-are': { servers: readonly NodeId[] };
  'groups-are': { groups: readonly GroupId[] };
  'shard-counts': { counts: readonly number[] };
  'config-unchanged': NoValues;
  'moved-too-many': { moved: number; least: number };
  'controller-not-ready': NoValues;
  'change-unfinished': NoValues;
  'group-not-ready': { group: GroupId };
  'group-behind': { group: GroupId; num: number; newest: number };
  'group-moving': { group: GroupId };
  'wrong-config': Of & { asked: number; got: number };
  'configs-differ': { num: number };
  'no-queries': NoValues;
}>;

export type JobMismatch = Coded<{
  'no-job': NoValues;
  'no-input': NoValues;
  'input-missing': { missing: MissingInput };
  'tasks-left': { mapsDone: number; maps: number; reducesDone: number; reduces: number };
  'line-missing': { line: string };
  'line-unexpected': { line: string };
}>;
