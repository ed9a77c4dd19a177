// Why a condition of a scenario is false: a code with the actual values.

import type { CodedUnion, NoValues } from '../base/coded.ts';
import type { GroupId, LogIndex, NodeId, ShardId, Term, Tick } from '../base/ids.ts';
import type { Violation } from '../ghost.ts';
import type { MissingInput } from '../jobs/mapreduce.ts';
import type { ClientOp, KvOp } from '../kv/kv.ts';
import type { MemberList } from '../scenario/command.ts';
import type { ComparisonOperator } from '../scenario/scenario.ts';

export type ConditionMismatch = ClusterMismatch | ClientMismatch | ShardMismatch | JobMismatch;

interface AtNode {
  node: NodeId;
}

/** The logs of two servers first differ at `index`. A term is null if that log ends before. */
export interface LogDifference {
  readonly node: NodeId;
  readonly other: NodeId;
  readonly index: LogIndex;
  readonly term: Term | null;
  readonly otherTerm: Term | null;
}

export type ClusterMismatch = CodedUnion<{
  /** `group` is null if the condition concerns only one group. */
  'no-leader': { group: GroupId | null };
  'other-leader': AtNode & { group: GroupId | null };
  /** `areSomeDisconnected`: some servers were ignored because they are disconnected. */
  leads: AtNode & { term: Term; areSomeDisconnected: boolean };
  'committed-by': { servers: readonly NodeId[] };
  /** The store of `node` has the value, but none of its committed entries writes it. */
  'no-single-write': { node: NodeId };
  'applied-by': { count: number; wanted: number; index: LogIndex };
  'not-applied-in-time': { index: LogIndex; servers: number; within: Tick };
  'not-applied': NoValues;
  'no-connected-leader': NoValues;
  'terms-differ': { terms: readonly Term[] };
  'logs-differ': LogDifference;
  /** Fewer than two of a group's members are running. */
  'too-few-logs': { members: readonly NodeId[] };
  /** A check that counts is true only for `nodes`. */
  'too-few': { nodes: readonly NodeId[]; wanted: number };
  compared: { left: number; op: ComparisonOperator; right: number };
  /** An amount names a field of several servers, which have these different values. */
  'servers-differ': { field: string; values: readonly number[] };
  'side-has-no-value': NoValues;
  'index-has-no-value': NoValues;
  'progress-needs-leader': NoValues;
  'no-such-server': NoValues;
  'no-such-server-now': NoValues;
  'not-a-server': AtNode;
  crashed: AtNode;
  /** `field` and `value` are in the syntax of scenarios. */
  'field-is': AtNode & { field: string; value: string | number };
  'key-is': AtNode & { key: string; value: string | null };
  'part-is': AtNode & { part: 'voter' | 'learner' | 'witness' | 'none' };
  'members-are': { list: MemberList; members: readonly NodeId[] };
  'change-under-way': NoValues;
  /** The condition after a `not`, in the syntax of scenarios. */
  'is-true': { condition: string };
  'no-harm': NoValues;
  'not-joint': NoValues;
  'rule-broken': { violation: Violation };
  'broken-rules': { invariants: readonly string[] };
}>;

export type ClientMismatch = CodedUnion<{
  'still-waiting': AtNode;
  'no-answer-yet': NoValues;
  /** `answer` is in the syntax of scenarios. */
  'answer-was': { answer: string | null };
  /** `op` has no answer. Unless `isWaiting`, the client has given up or crashed. `last` is an earlier request's answer. */
  'request-open': AtNode & { op: ClientOp; isWaiting: boolean; last: { op: ClientOp; answer: string | null } | null };
  linearizable: NoValues;
  'not-linearizable': { key: string; piece: readonly { readonly clerk: NodeId; readonly op: KvOp }[] };
  /** The linearizability check gave up after `budget` steps. */
  'too-many-orders': { key: string; budget: number };
  'appended-twice': { key: string; piece: string };
  'appended-out-of-order': AtNode & { key: string; piece: string };
  /** Like the two above, if a later write has replaced the value. */
  'append-ran-twice': AtNode & { key: string; piece: string };
  'append-ran-late': AtNode & { key: string; piece: string };
  'append-missing': AtNode & { key: string; piece: string };
}>;

export type ShardMismatch = CodedUnion<{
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
  'wrong-config': AtNode & { asked: number; got: number };
  'configs-differ': { num: number };
  'no-queries': NoValues;
}>;

export type JobMismatch = CodedUnion<{
  'no-job': NoValues;
  'no-input': NoValues;
  'input-missing': { missing: MissingInput };
  'tasks-left': { mapsDone: number; maps: number; reducesDone: number; reduces: number };
  /** `found` and `expected` are the other side's line for the same key, if only the value is wrong. */
  'line-missing': { line: string; found?: string };
  'line-unexpected': { line: string; expected?: string };
  /** The line belongs in the output, but is there too often or too rarely. */
  'line-count': { line: string; found: number; expected: number };
}>;
