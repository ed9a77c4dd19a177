// The details of an invariant violation: a code and the conflicting values. `node` is the process at fault.

import type { CodedUnion } from '../base/coded.ts';
import type { GroupId, LogIndex, NodeId, ShardId, Term, Tick } from '../base/ids.ts';
import type { TaskId } from '../jobs/mapreduce.ts';
import type { Entry } from '../raft/raft.ts';
import type { RecordedFinding } from '../recordedRun.ts';

export type Breach =
  ElectionBreach | LogBreach | CommitBreach | SnapshotBreach | ServiceBreach | JobBreach | RecordedBreach;

interface AtNode {
  node: NodeId;
}
interface InTerm extends AtNode {
  term: Term;
}

export type ElectionBreach = CodedUnion<{
  'term-went-back': AtNode & { from: Term; to: Term };
  'never-elected': InTerm;
  'follower-became-leader': InTerm;
  'leader-became-candidate': InTerm;
  /** `other` was elected first. `votedForBoth` lists the servers that voted twice. */
  'two-leaders': InTerm & { other: NodeId; isOtherLeading: boolean; votedForBoth: readonly NodeId[] };
  'voted-twice': InTerm & { first: NodeId; second: NodeId; hadForgotten: boolean };
  /** `hadVoted`: the voter really sent the vote. `votedFor` is the voter's current value. */
  'counted-no-vote': InTerm & { voter: NodeId; hadVoted: boolean; votedFor: NodeId | null };
  'sent-later-term': InTerm & { to: NodeId; sent: Term };
  /** `gone` lists the voters whose votes the leader has lost, with their current `votedFor`. */
  'too-few-votes': InTerm & {
    votes: number;
    voters: number;
    gone: readonly { readonly voter: NodeId; readonly votedFor: NodeId | null }[];
  };
  /** `storedTerm` and `storedVote` are the values on the server's disk. */
  'vote-not-on-disk': InTerm & { candidate: NodeId; storedTerm: Term; storedVote: NodeId | null };
  'entry-beyond-leader': InTerm & { holder: NodeId; index: LogIndex; end: LogIndex };
  'entry-before-election': InTerm & { holder: NodeId; index: LogIndex };
  'config-not-newest': AtNode & { used: LogIndex; newest: LogIndex };
  'campaigned-before-applying': AtNode & { index: LogIndex };
  'majorities-apart': AtNode & { before: readonly NodeId[]; after: readonly NodeId[] };
  'changes-overlap': InTerm & { first: LogIndex; second: LogIndex };
  'change-too-early': InTerm & { index: LogIndex };
}>;

/** Violations of the invariants on logs. `end` is the last index of a log. */
export type LogBreach = CodedUnion<{
  'leader-changed-log': InTerm & { from: LogIndex; to: LogIndex };
  'lost-committed': AtNode & { from: LogIndex; to: LogIndex };
  'terms-out-of-order': InTerm & { index: LogIndex; termBefore: Term };
  'entry-of-later-term': InTerm & { index: LogIndex; entryTerm: Term };
  /** Both logs have an entry of `term` at `index`, but they differ at the index `differs`. */
  'logs-differ': InTerm & {
    other: NodeId;
    index: LogIndex;
    differs: LogIndex;
    own: Entry | null;
    others: Entry | null;
  };
  'confirmed-beyond-disk': InTerm & { through: LogIndex; end: LogIndex };
  'confirmed-before-term': InTerm & { through: LogIndex; storedTerm: Term };
  'confirmed-other-entry': InTerm & { through: LogIndex; entryTerm: Term };
  'counted-beyond-disk': InTerm & { through: LogIndex; end: LogIndex };
  'next-out-of-range': AtNode & { peer: NodeId; nextIndex: LogIndex; matchIndex: LogIndex; end: LogIndex };
  'match-went-back': InTerm & { peer: NodeId; from: LogIndex; to: LogIndex };
  'match-untrue': InTerm & { peer: NodeId; matchIndex: LogIndex; end: LogIndex };
}>;

export type CommitBreach = CodedUnion<{
  'indexes-out-of-order': AtNode & {
    snapshotEnd: LogIndex;
    lastApplied: LogIndex;
    commitIndex: LogIndex;
    end: LogIndex;
  };
  'commit-went-back': AtNode & { from: LogIndex; to: LogIndex };
  'committed-old-term': InTerm & { index: LogIndex; entryTerm: Term };
  /**
   * `term` is the term of the commit. `isLost`: `node` lost its copy after the commit. `side`: the voter list that lacks a
   * majority in joint consensus.
   */
  'not-on-majority': InTerm & {
    index: LogIndex;
    isLost: boolean;
    holders: readonly NodeId[];
    voters: number;
    side: 'old' | 'new' | null;
  };
  'leader-lacks-committed': InTerm & { first: Entry; through: LogIndex; commitTerm: Term };
  'committed-another': AtNode & { own: Entry; committed: Entry; commitTerm: Term };
  'committed-by-nobody': AtNode & { own: Entry; lastCommitted: LogIndex };
  'applied-another': AtNode & { own: Entry; committed: Entry };
  'wrong-state': AtNode & { lastApplied: LogIndex; mistake?: ShardMistake };
  'applied-out-of-order': AtNode & { index: LogIndex; previous: LogIndex };
  'last-applied-untrue': AtNode & { lastApplied: LogIndex; applied: LogIndex };
  /** The logs match up to index `shared`. `kept` is the index at which etcd truncated the log of `node`, if that is the cause. */
  'recovery-lost-committed': AtNode & {
    voters: readonly NodeId[];
    lost: readonly Entry[];
    shared: LogIndex;
    kept: LogIndex | null;
  };
  'recovery-lost-acknowledged': { voters: readonly NodeId[]; lost: readonly Entry[]; clerks: readonly NodeId[] };
}>;

/** `index` and `term` belong to the snapshot's last entry. */
interface AtSnapshot extends InTerm {
  index: LogIndex;
}

export type SnapshotBreach = CodedUnion<{
  'snapshot-beyond-applied': AtSnapshot & { lastApplied: LogIndex };
  'snapshot-beyond-committed': AtSnapshot & { lastCommitted: LogIndex };
  'snapshot-wrong-term': AtSnapshot & { entryTerm: Term };
  'snapshot-wrong-state': AtSnapshot;
  'snapshot-wrong-members': AtSnapshot & { config: LogIndex };
  'installed-old-snapshot': AtSnapshot & { commitIndex: LogIndex; lastApplied: LogIndex };
  /** `ownTerm` is the term of the server's own entry at `index`; null if it had none. */
  'kept-wrong-entries': AtSnapshot & { kept: number; ownTerm: Term | null };
}>;

/** The clock speeds that made a lease last too long, in thousandths of normal speed. */
export interface LeaseClocks {
  readonly rate: number;
  readonly fastest: NodeId;
  readonly fastestRate: number;
}

interface AtShard {
  group: GroupId;
  shard: ShardId;
}

/** What a server of a sharded store did to a shard, so that its state became wrong. `num` is a configuration's number. */
export type ShardMistake = CodedUnion<{
  'refused-own': AtShard & { entry: Entry };
  'wrote-early': AtShard & { entry: Entry };
  'wrote-frozen': AtShard & { entry: Entry };
  'sessions-dropped': AtShard & { clerks: readonly NodeId[] };
  /** `keys` lost their newest values. */
  'installed-unasked': AtShard & { num: number; keys: readonly string[] };
  'obeyed-outdated': AtShard & { order: 'freezeShard' | 'deleteShard'; num: number; seen: number };
  'copy-kept': AtShard;
  /** `missed` lists the shards whose data the group doesn't take over as a result. */
  skipped: { group: GroupId; from: number; to: number; missed: readonly ShardId[] };
  /** A correct controller gives the shard to group `instead`, and moves `needed` shards. */
  'dealt-anew': AtShard & { num: number; instead: GroupId; moved: number; needed: number };
}>;

/** Violations in the key/value store or the sharded store. */
export type ServiceBreach = CodedUnion<{
  'stale-read': AtNode & {
    clerk: NodeId;
    lastApplied: LogIndex;
    index: LogIndex;
    write: Entry | null;
    clocks: LeaseClocks | null;
  };
  'leader-lacks-acknowledged': InTerm & { entry: Entry };
  'executed-twice': AtNode & { clerk: NodeId; requestId: number; entry: Entry };
  /** `lacked` is set if a group ran the request without having its shard. */
  'group-executed-again': { group: GroupId; clerk: NodeId; requestId: number; index: LogIndex; lacked: AtShard | null };
  'config-skipped': AtNode & { group: GroupId; from: number; to: number };
  'shard-served-twice': { groups: readonly GroupId[]; shard: ShardId };
  'shard-lost': { group: GroupId; owner: GroupId; shard: ShardId; num: number };
  'shard-deleted-early': { group: GroupId; shard: ShardId; num: number };
}>;

export type JobBreach = CodedUnion<{
  'input-missing': AtNode & { task: TaskId; files: readonly string[] };
  'reassigned-early': AtNode & { task: TaskId; worker: NodeId; early: Tick };
  'worker-busy': AtNode & { task: TaskId; worker: NodeId; busyWith: TaskId };
  'second-result': AtNode & { task: TaskId; worker: NodeId; attempt: number; firstAttempt: number };
  'wrote-complete-file': AtNode & { file: string };
  'wrote-directly': AtNode & { file: string };
  'changed-finished-file': AtNode & { file: string; bytesBefore: number; bytesNow: number };
}>;

/** A violation in a recorded run. It wraps a finding of the recording's checks. */
export type RecordedBreach = CodedUnion<{ recorded: { finding: RecordedFinding } }>;
