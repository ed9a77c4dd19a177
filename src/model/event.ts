// Events: everything that can happen, with the values that decided it and its cause.
import type { Violation } from './ghost.ts';
import type { EventRef, LogIndex, NodeId, ProcessKind, StepIndex, Term, Tick } from './ids.ts';
import type { JobHappening } from './jobEvent.ts';
import type { OpResult } from './kvState.ts';
import type { CallHappening } from './labrpc.ts';
import type { VotingLists } from './members.ts';
import type { Envelope, LossReason } from './message.ts';
import type { Operation } from './operation.ts';
import type { Entry, LogEnd } from './raft.ts';
import type { ReadWait } from './reads.ts';
import type { Finding } from './recording.ts';
import type { RuleId } from './rule.ts';
import type { ScriptHappening } from './scriptEvent.ts';
import type { ShardHappening } from './shardEvent.ts';

/** During joint consensus (§6), the old voters decide too: how many of them agree, how many must, and how many there are. */
export interface OldVoters {
  readonly have: number;
  readonly needed: number;
  readonly voters: number;
}

/**
 * Why a server becomes a follower. no-majority: a leader hasn’t heard from one. no-joint-majority: nor from both of them during joint
 * consensus. removed: it’s no longer a member. refused: a candidate can’t win. untold: a recording doesn’t say. (For
 * these, `by` is the server itself.)
 */
export type StepDownReason =
  | 'higher-term'
  | 'leader-exists'
  | 'untold'
  | 'no-majority'
  | 'no-joint-majority'
  | 'removed'
  | 'learner'
  | 'witness'
  | 'voter-left'
  | 'refused';

/** How many votes a candidate has, and how many it needs. */
export interface Tally {
  readonly votes: number;
  readonly needed: number;
  readonly old?: OldVoters;
}

/** What happened, without time and cause. `rule` names the decision in the Rules record, where one was taken. */
export type Happening =
  | JobHappening
  // the bus
  | { readonly type: 'MessageSent' | 'MessageDelivered'; readonly envelope: Envelope }
  | { readonly type: 'MessageLost'; readonly envelope: Envelope; readonly reason: LossReason }
  /** The bus (or a hand) made a second copy. */
  | { readonly type: 'MessageDuplicated'; readonly envelope: Envelope }
  /** It arrived at a paused process and waits there. */
  | { readonly type: 'MessageHeld'; readonly envelope: Envelope }
  | { readonly type: 'MessageDelayed'; readonly envelope: Envelope; readonly by: Tick }
  | CallHappening
  // timers and disk
  | {
      readonly type: 'TimerFired';
      readonly node: NodeId;
      /** quorum: a leader’s election timer. */
      readonly timer: 'election' | 'quorum' | 'heartbeat' | 'mover' | 'retry' | 'load' | 'ask';
      readonly armedAt: Tick;
      /** What the timer waited out. disk: a candidate's requests for votes still wait for its disk. Others: a client was refused. */
      readonly after: 'disk' | 'not-leader' | 'wrong-group' | 'no-owner' | null;
    }
  | {
      readonly type: 'WriteStarted';
      readonly node: NodeId;
      readonly doneAt: Tick;
      readonly lastIndex: LogIndex;
      readonly term: Term;
    }
  | { readonly type: 'WriteDone'; readonly node: NodeId; readonly lastIndex: LogIndex; readonly term: Term }
  /** `stops`: the server crashes, because it can't know what is on its disk. */
  | {
      readonly type: 'WriteFailed';
      readonly node: NodeId;
      readonly lastIndex: LogIndex;
      readonly term: Term;
      readonly stops: boolean;
    }
  // elections
  | {
      readonly type: 'TermAdopted';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly from: Term;
      readonly to: Term;
      readonly by: NodeId;
    }
  | {
      readonly type: 'BecameCandidate';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly term: Term;
      /** Null: a recording doesn't tell. */
      readonly lastLog: LogEnd | null;
      readonly needed: number;
      readonly old?: OldVoters;
    }
  | {
      readonly type: 'VoteGranted';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly candidate: NodeId;
      readonly term: Term;
      readonly ownLog: LogEnd;
      readonly candidateLog: LogEnd;
      /** Another candidate that it has already voted for in this term. Only a bug does that. */
      readonly votedFor?: NodeId;
    }
  | {
      readonly type: 'VoteRefused';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly candidate: NodeId;
      /** The voter's term. */
      readonly term: Term;
      /** The term asked for. */
      readonly electionTerm: Term;
      readonly reason: 'old-term' | 'already-voted' | 'has-leader' | 'log-behind' | 'leading' | 'own-rule';
      readonly votedFor: NodeId | null;
      readonly ownLog: LogEnd;
      readonly candidateLog: LogEnd;
    }
  /** A candidate got an answer. `votes`: how many votes it has now. */
  | {
      readonly type: 'VoteCounted';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly voter: NodeId;
      readonly granted: boolean;
      readonly votes: number;
      readonly needed: number;
      readonly old?: OldVoters;
    }
  /** It asks whether it would win an election in this term. The term hasn’t begun. */
  | {
      readonly type: 'PreVoteStarted';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly term: Term;
      readonly lastLog: LogEnd;
      readonly needed: number;
      readonly old?: OldVoters;
    }
  | {
      readonly type: 'PreVoteAnswered';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly candidate: NodeId;
      /** The voter's term. */
      readonly term: Term;
      /** The term asked about. */
      readonly electionTerm: Term;
      /** null: it would vote for the candidate. */
      readonly refusal: 'has-leader' | 'old-term' | 'already-voted' | 'log-behind' | 'own-rule' | null;
      readonly votedFor: NodeId | null;
      /** The leader that it hears from, as far as it knows; itself if it leads. */
      readonly leader: NodeId | null;
      readonly ownLog: LogEnd;
      readonly candidateLog: LogEnd;
    }
  | {
      readonly type: 'PreVoteCounted';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly voter: NodeId;
      readonly granted: boolean;
      readonly votes: number;
      readonly needed: number;
      readonly old?: OldVoters;
    }
  /** Check-quorum: a request for a vote in a later term changed nothing, because the server hears from a leader. */
  | {
      readonly type: 'CandidateIgnored';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly candidate: NodeId;
      readonly electionTerm: Term;
      readonly term: Term;
      /** The leader that it hears from, as far as it knows; itself if it leads. */
      readonly leader: NodeId | null;
    }
  /** A leader is to be replaced by `to`, which lacks this many entries. */
  | {
      readonly type: 'TransferStarted';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly to: NodeId;
      readonly missing: number;
    }
  | {
      readonly type: 'TransferAbandoned';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly to: NodeId;
      readonly reason: 'too-late' | 'cannot-lead';
    }
  // reads that don't go through the log
  /** A read of this client can't be answered yet. `round` and `readIndex` are 0 if it doesn't wait for them. */
  | {
      readonly type: 'ReadHeld';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly clerk: NodeId;
      readonly requestId: number;
      readonly waitsFor: ReadWait;
      readonly round: number;
      readonly readIndex: LogIndex;
    }
  /** A majority (`by`, the leader included) has answered a round of heartbeats, so the server still led when it began. */
  | {
      readonly type: 'LeadConfirmed';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly round: number;
      readonly startedAt: Tick;
      readonly by: readonly NodeId[];
      /** null: leases are off. */
      readonly leaseFrom: Tick | null;
    }
  /** `leaseUntil`: the lease that made a round unnecessary; null: there was a round. */
  | {
      readonly type: 'ReadAnswered';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly clerk: NodeId;
      readonly requestId: number;
      readonly key: string;
      readonly result: OpResult | null;
      readonly lastApplied: LogIndex;
      readonly leaseUntil: Tick | null;
    }
  | {
      readonly type: 'BecameLeader';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly term: Term;
      readonly votes: readonly NodeId[];
      readonly needed: number;
      readonly old?: OldVoters;
    }
  | {
      readonly type: 'BecameFollower';
      readonly node: NodeId;
      readonly was: 'candidate' | 'leader';
      readonly term: Term;
      readonly reason: StepDownReason;
      readonly by: NodeId;
    }
  /** A reply was ignored, because it belongs to an earlier term or request. old-sender: it was a request. */
  | {
      readonly type: 'ReplyIgnored';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly from: NodeId;
      readonly reason: 'old-term' | 'not-waiting' | 'old-request' | 'old-sender';
    }
  // replication
  | { readonly type: 'EntryProposed'; readonly node: NodeId; readonly entry: Entry }
  | {
      readonly type: 'AppendAccepted';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly leader: NodeId;
      readonly prevLogIndex: LogIndex;
      readonly prevLogTerm: Term /** Entries in the request. */;
      readonly count: number /** Entries that were new here. */;
      readonly added: number;
      readonly matchIndex: LogIndex;
      /** The first entry that isn't the leader's, although the server has accepted the request. Absent: the logs match. */
      readonly differsAt?: LogIndex;
    }
  | {
      readonly type: 'AppendRefused';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly leader: NodeId;
      readonly reason: 'old-term' | 'missing' | 'term-differs' | 'own-rule';
      /** The sender's term and the receiver's. */
      readonly leaderTerm: Term;
      readonly term: Term;
      readonly prevLogIndex: LogIndex;
      readonly prevLogTerm: Term;
      /** Term of the receiver's own entry at prevLogIndex; null: none there. */
      readonly ownTerm: Term | null;
      readonly conflictIndex: LogIndex;
      readonly conflictTerm: Term;
    }
  | {
      readonly type: 'EntriesTruncated';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly from: LogIndex;
      readonly to: LogIndex;
      readonly ownTerm: Term;
      readonly leaderTerm: Term;
    }
  | {
      readonly type: 'MatchAdvanced';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly follower: NodeId;
      readonly from: LogIndex;
      readonly to: LogIndex;
    }
  /**
   * `confirmed`: what the follower had confirmed and has lost, through this index; 0: nothing. `isCompacted`: the leader's log doesn't
   * go back so far any more, so it sends its snapshot.
   */
  | {
      readonly type: 'NextBackedUp';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly follower: NodeId;
      readonly from: LogIndex;
      readonly to: LogIndex;
      readonly confirmed: LogIndex;
      readonly isCompacted?: true;
    }
  /** A leader: `holders` store the entry, of `term`. A follower: holders empty, it was told by the leader. */
  | {
      readonly type: 'CommitAdvanced';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly from: LogIndex;
      readonly to: LogIndex;
      readonly term: Term;
      readonly currentTerm: Term;
      /** The voters that store the entry, as far as a leader knows. Empty: a follower commits what its leader has committed. */
      readonly holders: readonly NodeId[];
      readonly needed: number;
      /** How many servers have a vote. */
      readonly voters: number;
      /** During joint consensus (§6): the new and the old voters. The entry is on a majority of both. */
      readonly lists?: VotingLists;
    }
  /** A majority stores the entry but it is of an earlier term, so copies do not commit it (§5.4.2). */
  | {
      readonly type: 'CommitWithheld';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly index: LogIndex;
      readonly entryTerm: Term;
      readonly currentTerm: Term;
      readonly holders: readonly NodeId[];
    }
  | {
      readonly type: 'EntryApplied';
      readonly node: NodeId;
      readonly entry: Entry /** null for entries the machine ignores. */;
      readonly result: OpResult | null /** The session had it already: nothing changed. */;
      readonly repeated: boolean;
    }
  // snapshots
  | {
      readonly type: 'SnapshotTaken';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly lastIncludedIndex: LogIndex;
      readonly lastIncludedTerm: Term /** Persisted bytes before and after. */;
      readonly before: number;
      readonly after: number;
    }
  | {
      readonly type: 'SnapshotInstalled';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly leader: NodeId;
      readonly lastIncludedIndex: LogIndex;
      readonly lastIncludedTerm: Term /** Entries after it that were kept. */;
      readonly kept: number;
    }
  | {
      readonly type: 'SnapshotIgnored';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly leader: NodeId;
      readonly lastIncludedIndex: LogIndex;
      readonly commitIndex: LogIndex;
      readonly reason: 'old-term' | 'behind';
    }
  // clerks
  | { readonly type: 'OperationCalled'; readonly operation: Operation; readonly via: NodeId | null }
  | {
      readonly type: 'OperationRetried';
      readonly clerk: NodeId;
      readonly requestId: number;
      readonly server: NodeId;
      readonly attempts: number;
      readonly reason: 'no-answer' | 'call-failed' | 'not-leader' | 'wrong-group' | 'no-owner';
      /** It asks the shard controller which group has the key, and not for the operation itself. */
      readonly asksOwner: boolean;
    }
  | { readonly type: 'OperationReturned'; readonly operation: Operation }
  /** The server isn't the leader, or stopped being the leader before it could answer. */
  | {
      readonly type: 'RequestRefused';
      readonly node: NodeId;
      readonly clerk: NodeId;
      readonly requestId: number;
      readonly leaderId: NodeId | null;
      /** It still leads, but is handing over to `leaderId`. */
      readonly handsOver?: true;
    }
  | ShardHappening
  // the user and the script
  | {
      readonly type: 'NodeCrashed';
      readonly node: NodeId;
      readonly nodeKind?: ProcessKind; // Missing: a server.
      /** Entries that were in memory and not on the disk; null: not known. */
      readonly lostEntries: number | null;
      /** Entries that it had deleted and that are back, because the deletion wasn't on the disk. */
      readonly undeleted?: number;
      /** The disk has lost what it had reported as written: so many entries, and newer terms and votes. */
      readonly unkept?: number;
    }
  | {
      readonly type: 'NodeRestarted';
      readonly node: NodeId;
      readonly nodeKind?: ProcessKind; // Missing: a server.
      readonly term: Term /** null: what it found on its disk isn't known. */;
      readonly lastIndex: LogIndex | null;
    }
  /** By force, `voters` become the only members. All start in `term` from the log of `node`, up to `kept`. */
  | {
      readonly type: 'ClusterRecovered';
      readonly node: NodeId;
      readonly voters: readonly NodeId[];
      readonly term: Term;
      readonly kept: LogIndex;
      /** Of `node`, before the recovery. */
      readonly lastIndex: LogIndex;
      readonly commitIndex: LogIndex;
    }
  | { readonly type: 'NodePaused' | 'NodeResumed'; readonly node: NodeId }
  | ScriptHappening
  // the checks
  | { readonly type: 'InvariantViolated'; readonly violation: Violation }
  // recorded runs
  /** A decision that differs from the paper's, or a hint, before it breaks any invariant. */
  | { readonly type: 'MistakeFound'; readonly finding: Finding }
  /** A line that the recorded program or its test printed. */
  | { readonly type: 'LinePrinted'; readonly node: NodeId | null; readonly topic: string; readonly text: string };

/** A happening at its place in the run. `cause` is the event that led to it; null for what nothing in the run caused. */
export type Event = Happening & {
  readonly at: Tick;
  readonly step: StepIndex;
  readonly n: number;
  readonly cause: EventRef | null;
};

export type EventType = Happening['type'];

/** The events of these types. */
export type EventOf<T extends EventType> = Event & { readonly type: T };
