// The story of a run: its actions, each with what has followed it. An episode is an action, or a quick series of them, with its
// outcomes. The engine extends the current one in every step, so a moment has the same story however the user got there. An
// episode's size is bounded, however long ago its action was.

import type { EventRef, GroupId, LogIndex, MessageId, NodeId, ShardId, StepIndex, Term, Tick } from './base/ids.ts';
import { isEqual } from './base/isEqual.ts';
import type { List } from './base/list.ts';
import type { EventOf, Reaction, StepDownReason } from './event.ts';
import type { Violation } from './ghost.ts';
import type { TaskId } from './jobs/mapreduce.ts';
import type { ClientOp, Op } from './kv/kv.ts';
import type { OpResult } from './kv/kvState.ts';
import type { FailedAttempt, Obstacle, RequestEntry } from './kv/requestObstacle.ts';
import type { LinkFact } from './network/linkFacts.ts';
import type { Envelope } from './network/message.ts';
import type { Configuration, MemberKind, VotingLists } from './raft/members.ts';
import type { Command } from './scenario/command.ts';
import type { Moment } from './scenario/moment.ts';

/** A command that the user, the script or a random fault has carried out. */
export interface Action {
  readonly ref: EventRef;
  readonly at: Tick;
  readonly by: 'hand' | 'script' | 'nemesis';
  /** It names the processes that a leader, a variable or a random choice stood for. */
  readonly command: Command;
  /** The processes that it acted on. For a partition into two sides, those of the smaller side. */
  readonly nodes: readonly NodeId[];
  /** What it has done to the links, beyond its own words. Absent if there is nothing to add. */
  readonly linkFacts?: readonly LinkFact[];
  /** It acted on just one process, which was its group's leader. */
  readonly isOnLeader: boolean;
  /** The request or the entry that it has made. */
  readonly op: Op | null;
  /** The client had to finish another request first. */
  readonly isQueued: boolean;
  /** The message that it has acted on. Null while a `next` command waits for one. */
  readonly envelope: Envelope | null;
  /** The `next` command that has waited for this message. This action is told in its place. */
  readonly order?: Action;
}

/**
 * Why a voter didn't vote for a candidate. `lost`: the request never arrived, or waits at a paused voter.
 * `awaits-leader`: it knows no leader, but one may still hold a lease, as after the voter's restart.
 */
export type Refusal = Exclude<EventOf<'VoteRefused'>['reason'], 'leading'> | 'lost' | 'awaits-leader';

/** A candidate's votes in the list of voters in which it fell short, and why the others are missing. */
export interface Shortfall {
  readonly reason: 'short';
  /** Null unless a joint configuration has two lists. */
  readonly list: 'new' | 'old' | null;
  readonly votes: number;
  readonly needed: number;
  readonly missing: readonly {
    readonly why: Exclude<Refusal, 'lost'> | 'silent';
    readonly voters: readonly NodeId[];
  }[];
}

/**
 * Why a candidate has lost. `lost`: its requests reached too few voters. `split`: together, the candidates had enough
 * votes. `unanswered`: enough votes were given, but didn't arrive. The last three say what has ended its election
 * before the voters had decided it.
 */
export type Defeat =
  | Shortfall
  | { readonly reason: 'lost'; readonly reached: readonly NodeId[] }
  | { readonly reason: 'split' | 'unanswered' | 'crashed' | 'timed-out' | 'yielded' };

/** A write's entry that isn't committed yet. */
export interface OpenEntry extends RequestEntry {
  readonly op: Op;
  readonly group: GroupId;
  /** The story has told that a server deleted it. */
  readonly wasDeleted: boolean;
}

/** `round` is the step at which an election's first candidate began. */
export type OutcomeBody =
  | {
      readonly kind: 'campaigned';
      readonly term: Term;
      readonly round: StepIndex;
      readonly trigger: 'timer' | 'command' | 'transfer';
    }
  /** None of these candidates can win any more. Another server may still win their term. */
  | {
      readonly kind: 'failed' | 'failedPreVote';
      readonly term: Term;
      readonly round: StepIndex;
      readonly defeat: Defeat;
      /** A command has made the candidate time out. */
      readonly isForced: boolean;
    }
  | { readonly kind: 'transferFailed'; readonly to: NodeId }
  | { readonly kind: 'elected'; readonly term: Term; readonly round: StepIndex; readonly voters: readonly NodeId[] }
  | { readonly kind: 'steppedDown'; readonly reason: StepDownReason; readonly term: Term; readonly by: NodeId }
  /** A server that was restarted has heard from a leader. */
  | { readonly kind: 'cameBack'; readonly leader: NodeId; readonly term: Term }
  | { readonly kind: 'stopped'; readonly reason: 'disk' | 'removed' }
  /** A crash has lost entries that weren't on the disk yet. */
  | { readonly kind: 'lostUnwritten'; readonly entries: number }
  | {
      readonly kind: 'deleted';
      readonly from: LogIndex;
      readonly to: LogIndex;
      /** The different operations of these entries, unless they are too many to name. */
      readonly ops: readonly Op[];
      /** The leader whose log, or whose snapshot, differs from these entries. Null if a bug has deleted them without that. */
      readonly leader: NodeId | null;
      readonly isBySnapshot: boolean;
      /** A deleted request that is committed already, as another entry. */
      readonly copy: { readonly op: Op; readonly index: LogIndex } | null;
      /** The first of them that had been committed by then. */
      readonly committed: LogIndex | null;
      /** The server's own commitIndex covered the first of them. Only a bug leads to that. */
      readonly isWithinCommitIndex: boolean;
    }
  | { readonly kind: 'installed'; readonly leader: NodeId; readonly index: LogIndex }
  | { readonly kind: 'compacted'; readonly index: LogIndex }
  /** A follower that had missed entries of this leader now has all that are committed. */
  | { readonly kind: 'caughtUp'; readonly leader: NodeId }
  /** These two happen when the configuration is committed. */
  | { readonly kind: 'joint' }
  /** `voters` is their new number, or null if that hasn't changed. */
  | { readonly kind: 'member'; readonly becomes: MemberKind; readonly voters: number | null }
  /** The first lasting obstacle of a request, or else its first failed attempt. */
  | { readonly kind: 'waited'; readonly op: Op; readonly obstacle: Obstacle }
  /** `inherited`: the leader of a later term has committed a write's entry. `entryLost`: nobody can any more. */
  | { readonly kind: 'inherited' | 'entryLost'; readonly entry: OpenEntry }
  /** `retried` is the answer to a request that was `resent`. */
  | {
      readonly kind: 'answered' | 'retried';
      readonly op: ClientOp;
      readonly result: OpResult;
      readonly server: NodeId;
      /** An earlier episode has sent it. */
      readonly isEarlier: boolean;
      readonly wasHeld: OpenRequest['wasHeld'];
      /** It's a read that no leader has appended. */
      readonly skipsLog: boolean;
    }
  | { readonly kind: 'broken'; readonly invariant: Violation['invariant'] }
  | { readonly kind: 'ignored'; readonly command: Command; readonly isByHand: boolean }
  /** A message that a command has delayed or duplicated has reached its receiver. */
  | { readonly kind: 'arrived'; readonly envelope: Envelope; readonly reaction: Reaction }
  | { readonly kind: 'skipped'; readonly op: ClientOp; readonly index: LogIndex }
  /** The controller has given the shard to `group`. The other three are what `group` has done with its copy. */
  | { readonly kind: 'shardAssigned'; readonly group: GroupId; readonly shard: ShardId; readonly num: number }
  | { readonly kind: 'shardFrozen'; readonly group: GroupId; readonly shard: ShardId }
  | { readonly kind: 'shardServed'; readonly group: GroupId; readonly shard: ShardId; readonly wasReceived: boolean }
  | { readonly kind: 'shardDeleted'; readonly group: GroupId; readonly shard: ShardId }
  | { readonly kind: 'taskLost'; readonly task: TaskId }
  | { readonly kind: 'taskTimedOut'; readonly task: TaskId }
  | { readonly kind: 'taskRepeated'; readonly task: TaskId; readonly isBackup: boolean }
  /** Only for a task that was given to more than one worker. */
  | { readonly kind: 'taskFinished'; readonly task: TaskId }
  | { readonly kind: 'resultIgnored'; readonly task: TaskId }
  | { readonly kind: 'mapsEnded' }
  | { readonly kind: 'jobEnded' }
  /** These three say what still held after an action. */
  | { readonly kind: 'keptMajority'; readonly reached: number; readonly voters: number }
  | { readonly kind: 'missedNothing' }
  | { readonly kind: 'wasIdle' };

export type OutcomeKind = OutcomeBody['kind'];

/** Something that has happened to `nodes`, at the event `ref`. */
export type Outcome = OutcomeBody & {
  readonly ref: EventRef;
  readonly nodes: readonly NodeId[];
  readonly group: GroupId | null;
  /** An earlier event that explains it better than `ref` does. */
  readonly cause?: EventRef;
  /** The step of an earlier episode under which it's told: that of its fault, its request or its failed attempt. */
  readonly home?: StepIndex;
  /** How many equal defeats it stands for, of which it is the last. Default: 1. */
  readonly times?: number;
};

export type OutcomeOf<K extends OutcomeKind> = Outcome & { readonly kind: K };

/** The oldest outcomes of a kind that has too many to keep. `ref` is that of the first. */
export interface Tally {
  readonly ref: EventRef;
  readonly count: number;
  readonly nodes: readonly NodeId[];
}

export type RequestStepKind = 'append' | 'copy' | 'commit' | 'apply' | 'answer';

/** How far a request has got. Each step is noted by itself, because a bug can change their order. */
export interface RequestProgress {
  readonly op: Op;
  /** Null for an entry that was proposed straight to a leader. */
  readonly clerk: NodeId | null;
  /** The entry that the steps are about. A retry at another leader replaces it. */
  readonly entry: RequestEntry | null;
  readonly done: Readonly<Partial<Record<RequestStepKind, EventRef>>>;
  readonly result: OpResult | null;
}

export interface OpenRequest {
  readonly op: ClientOp;
  /** The step of the episode that has sent it. */
  readonly episode: StepIndex;
  /** What has stopped the latest attempt's request or answer on its way, and the step of the episode in which it did. */
  readonly failure: { readonly attempt: FailedAttempt; readonly episode: StepIndex } | null;
  /** The last copy that was skipped, or 0. */
  readonly skipped: LogIndex;
  readonly isCommitted: boolean;
  /**
   * It was queued or stuck at a later fault or repair, or queued behind an answer that has its own line. So its answer
   * is told at its own time.
   */
  readonly wasHeld: boolean;
  /**
   * What the story has said of its wait. `reason` is a lasting obstacle, or what has become of its entry. It replaces a failed
   * attempt, and also a shard's move, which is usually soon over.
   */
  readonly told: 'nothing' | 'attempt' | 'move' | 'reason';
  /** `resent`: the client has sent it again after a timeout, or after a leader had appended it. A redirect doesn't count. */
  readonly stage: 'sent' | 'appended' | 'resent';
}

/** An election or a PreVote that a candidate may still win. */
export interface Round {
  readonly step: StepIndex;
  readonly group: GroupId;
  readonly term: Term;
  readonly isPreVote: boolean;
  readonly candidates: readonly Candidate[];
}

export interface Candidate {
  readonly id: NodeId;
  readonly lists: VotingLists;
  /** The number of votes that it needs from the first list. A bug can change that. */
  readonly needed: number;
  /** The servers whose votes it has counted. */
  readonly votes: readonly NodeId[];
  readonly ballots: readonly Ballot[];
  /** What has ended its candidacy. Its round can stay open for a rival, long after that. */
  readonly ended: 'crashed' | 'yielded' | 'timed-out' | null;
  /** A command has made it time out. */
  readonly isForced: boolean;
}

/** What has become of a candidate's request to one voter. `refusal` is null for a vote. */
export interface Ballot {
  readonly voter: NodeId;
  readonly refusal: Refusal | null;
  readonly ref: EventRef;
}

/** How things stood right after an action. It's told if nothing else is. */
export type Standing =
  /** `reached` are the other voters that exchange messages with the leader. */
  | {
      readonly of: 'leader';
      readonly leader: NodeId;
      readonly reached: readonly NodeId[];
      /** Further voters get its messages, but can't answer. */
      readonly isOneWay: boolean;
      readonly extent: 'paused' | 'all' | 'majority' | 'minority';
    }
  | { readonly of: 'nobody' }
  /** How many groups have a leader with a majority. The shard controller isn't one of them. */
  | { readonly of: 'groups'; readonly working: number; readonly all: number; readonly isControllerLed: boolean }
  | { readonly of: 'workers'; readonly working: number; readonly all: number };

export interface Episode {
  /** The step and the time of the first action, or of the run's start. */
  readonly step: StepIndex;
  readonly at: Tick;
  /** The run's start has none. */
  readonly actions: readonly Action[];
  readonly standing: Standing | null;
  /** The servers whose election was due before the first action: they heard no leader, and reached a majority. */
  readonly dueCandidates: readonly NodeId[];
  /** Those of them whose chances the actions can't have lessened. */
  readonly unhindered: readonly NodeId[];
  /** In the order in which they happened. */
  readonly outcomes: readonly Outcome[];
  readonly tallies: Readonly<Partial<Record<OutcomeKind, Tally>>>;
  /** The only request among the actions, or else the newest entry that they have proposed straight to a leader. */
  readonly request: RequestProgress | null;
}

/** The current episode, and what is under way. That carries over into the next episode. */
export interface Story extends Episode {
  readonly rounds: readonly Round[];
  /** The servers that have missed entries, and haven't caught up. */
  readonly behind: readonly NodeId[];
  /** The servers that were restarted, and haven't heard from a leader or run for it. */
  readonly returning: readonly NodeId[];
  /** The requests of actions, as opposed to those of a workload. */
  readonly requests: readonly OpenRequest[];
  readonly entries: readonly OpenEntry[];
  /** The `next` commands that still wait for their messages. */
  readonly orders: readonly Action[];
  /** For each server, the step of the last episode that named it in a command, or changed which voters it reaches. */
  readonly lastFaults: Readonly<Record<NodeId, StepIndex>>;
  /** The copies of messages that commands have made, until they arrive or are lost. */
  readonly copies: readonly MessageId[];
  /** Each group's last committed configuration that isn't a joint one. */
  readonly members: Readonly<Record<GroupId, Configuration>>;
  /**
   * The moment at which a scenario with a `logs` line opens. Null until the servers have the drawn logs, and for good if a
   * command by hand has changed the history that leads to them.
   */
  readonly opening: Moment | null;
}

/** What the page knows of a run's story. */
export interface RunStory {
  /** The story of the moment shown. Null in a recording. */
  readonly story: Story | null;
  /** The episodes that have ended on this branch, also those after the moment shown. */
  readonly episodes: List<Episode>;
  /** The episode at the branch's head, or null if the head is shown. */
  readonly lastEpisode: Episode | null;
}

/** Counts the outcomes of a kind, with those that weren't kept. */
export function countOutcomes({ outcomes, tallies }: Pick<Episode, 'outcomes' | 'tallies'>, kind: OutcomeKind): number {
  return totalTimes(outcomes.filter((outcome) => outcome.kind === kind)) + (tallies[kind]?.count ?? 0);
}

export const totalTimes = (outcomes: readonly Outcome[]): number =>
  outcomes.reduce((sum, { times = 1 }) => sum + times, 0);

export const isDefeat = (outcome: Outcome): outcome is OutcomeOf<'failed' | 'failedPreVote'> =>
  outcome.kind === 'failed' || outcome.kind === 'failedPreVote';

/** Appends an outcome. A defeat with a `home` replaces an equal one and counts on, because it can repeat for ever. */
export function appendOutcome(outcomes: readonly Outcome[], added: Outcome): Outcome[] {
  if (added.home === undefined || !isDefeat(added)) return [...outcomes, added];
  const identity = ({ kind, home, nodes, defeat }: typeof added): unknown => [kind, home, nodes, defeat];
  const equal = outcomes.find((outcome) => isDefeat(outcome) && isEqual(identity(outcome), identity(added)));
  if (!equal) return [...outcomes, added];
  return outcomes.map((outcome) => (outcome === equal ? { ...added, times: totalTimes([equal, added]) } : outcome));
}
