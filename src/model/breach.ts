// How an invariant was broken, with the values that disagree. `node` is the process that broke it.
import type { Coded } from './coded.ts';
import type { GroupId, LogIndex, NodeId, ShardId, Term, Tick } from './ids.ts';
import type { TaskId } from './mapreduce.ts';
import type { Entry } from './raft.ts';
import type { Finding } from './recording.ts';

export type Breach =
  | ElectionBreach
  | LogBreach
  | CommitBreach
  | SnapshotBreach
  | ServiceBreach
  | JobBreach
  | RecordedBreach;

interface Of {
  node: NodeId;
}
interface InTerm extends Of {
  term: Term;
}

export type ElectionBreach = Coded<{
  'term-went-back': Of & { from: Term; to: Term };
  'never-elected': InTerm;
  'follower-became-leader': InTerm;
  'leader-became-candidate': InTerm;
  /** `other` was elected first. `votedForBoth`: the servers that voted twice. */
  'two-leaders': InTerm & { other: NodeId; isOtherLeading: boolean; votedForBoth: readonly NodeId[] };
  'voted-twice': InTerm & { first: NodeId; second: NodeId; hadForgotten: boolean };
  /** `hadVoted`: the voter did send that vote. `votedFor`: what it says now. */
  'counted-no-vote': InTerm & { voter: NodeId; hadVoted: boolean; votedFor: NodeId | null };
  'sent-later-term': InTerm & { to: NodeId; sent: Term };
  /** `gone`: the servers whose vote it had, and what they say now. */
  'too-few-votes': InTerm & {
    votes: number;
    voters: number;
    gone: readonly { readonly voter: NodeId; readonly votedFor: NodeId | null }[];
  };
  /** `stored` is what its disk had. */
  'vote-not-on-disk': InTerm & { candidate: NodeId; storedTerm: Term; storedVote: NodeId | null };
  'entry-beyond-leader': InTerm & { holder: NodeId; index: LogIndex; end: LogIndex };
  'entry-before-election': InTerm & { holder: NodeId; index: LogIndex };
  'config-not-newest': Of & { used: LogIndex; newest: LogIndex };
  'majorities-apart': Of & { before: readonly NodeId[]; after: readonly NodeId[] };
  'changes-overlap': InTerm & { first: LogIndex; second: LogIndex };
  'change-too-early': InTerm & { index: LogIndex };
}>;

/** `end` is the last index of a log. */
export type LogBreach = Coded<{
  'leader-changed-log': InTerm & { from: LogIndex; to: LogIndex };
  'lost-committed': Of & { from: LogIndex; to: LogIndex };
  'terms-out-of-order': InTerm & { index: LogIndex; termBefore: Term };
  'entry-of-later-term': InTerm & { index: LogIndex; entryTerm: Term };
  /** Both have `term` at `index`, but other entries at `differs`. */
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
  'next-out-of-range': Of & { peer: NodeId; nextIndex: LogIndex; matchIndex: LogIndex; end: LogIndex };
  'match-went-back': InTerm & { peer: NodeId; from: LogIndex; to: LogIndex };
  'match-untrue': InTerm & { peer: NodeId; matchIndex: LogIndex; end: LogIndex };
}>;

export type CommitBreach = Coded<{
  'indexes-out-of-order': Of & { snapshotEnd: LogIndex; lastApplied: LogIndex; commitIndex: LogIndex; end: LogIndex };
  'commit-went-back': Of & { from: LogIndex; to: LogIndex };
  'committed-old-term': InTerm & { index: LogIndex; entryTerm: Term };
  /** `term` is that of the commit. `isLost`: that was earlier, and `node` has lost its copy. `side`: during joint consensus. */
  'not-on-majority': InTerm & {
    index: LogIndex;
    isLost: boolean;
    holders: readonly NodeId[];
    voters: number;
    side: 'old' | 'new' | null;
  };
  'leader-lacks-committed': InTerm & { first: Entry; through: LogIndex; commitTerm: Term };
  'committed-another': Of & { own: Entry; committed: Entry; commitTerm: Term };
  'committed-by-nobody': Of & { own: Entry; lastCommitted: LogIndex };
  'applied-another': Of & { own: Entry; committed: Entry };
  'wrong-state': Of & { lastApplied: LogIndex };
  'applied-out-of-order': Of & { index: LogIndex; previous: LogIndex };
  'last-applied-untrue': Of & { lastApplied: LogIndex; applied: LogIndex };
  /** The logs agree through `shared`. `kept`: where etcd has cut the log of `node`, if that is the reason. */
  'recovery-lost-committed': Of & {
    voters: readonly NodeId[];
    lost: readonly Entry[];
    shared: LogIndex;
    kept: LogIndex | null;
  };
  'recovery-lost-acknowledged': { voters: readonly NodeId[]; lost: readonly Entry[]; clerks: readonly NodeId[] };
}>;

/** `index` and `term` are those of the snapshot's last entry. */
interface OfSnapshot extends InTerm {
  index: LogIndex;
}

export type SnapshotBreach = Coded<{
  'snapshot-beyond-applied': OfSnapshot & { lastApplied: LogIndex };
  'snapshot-beyond-committed': OfSnapshot & { lastCommitted: LogIndex };
  'snapshot-wrong-term': OfSnapshot & { entryTerm: Term };
  'snapshot-wrong-state': OfSnapshot;
  'snapshot-wrong-members': OfSnapshot & { config: LogIndex };
  'installed-old-snapshot': OfSnapshot & { commitIndex: LogIndex; lastApplied: LogIndex };
  /** `ownTerm`: of its own entry at `index`, if it had one. */
  'kept-wrong-entries': OfSnapshot & { kept: number; ownTerm: Term | null };
}>;

/** The clocks that made a lease last too long. Rates are in thousandths. */
export interface LeaseClocks {
  readonly rate: number;
  readonly fastest: NodeId;
  readonly fastestRate: number;
}

/** What clients see, and the sharded store. */
export type ServiceBreach = Coded<{
  'stale-read': Of & {
    clerk: NodeId;
    lastApplied: LogIndex;
    index: LogIndex;
    write: Entry | null;
    clocks: LeaseClocks | null;
  };
  'leader-lacks-acknowledged': InTerm & { entry: Entry };
  'executed-twice': Of & { clerk: NodeId; requestId: number; entry: Entry };
  'group-executed-again': { group: GroupId; clerk: NodeId; requestId: number; index: LogIndex };
  'config-skipped': Of & { group: GroupId; from: number; to: number };
  'shard-served-twice': { groups: readonly GroupId[]; shard: ShardId };
  'shard-lost': { group: GroupId; owner: GroupId; shard: ShardId; num: number };
  'shard-deleted-early': { group: GroupId; shard: ShardId; num: number };
}>;

export type JobBreach = Coded<{
  'input-missing': Of & { task: TaskId; files: readonly string[] };
  'reassigned-early': Of & { task: TaskId; worker: NodeId; early: Tick };
  'worker-busy': Of & { task: TaskId; worker: NodeId; busyWith: TaskId };
  'second-result': Of & { task: TaskId; worker: NodeId; attempt: number; firstAttempt: number };
  'wrote-complete-file': Of & { file: string };
  'wrote-directly': Of & { file: string };
  'changed-finished-file': Of & { file: string; bytesBefore: number; bytesNow: number };
}>;

/** A recording has checks of its own. */
export type RecordedBreach = Coded<{ recorded: { finding: Finding } }>;
