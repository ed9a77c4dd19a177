// What a check of a recording has seen: a code, and the values that disagree. `node` is the server that did it. The checks are in
// src/recordings/replay/checks, and the title and sentences of each code in src/wording/findings.
import type { Coded } from './coded.ts';
import type { LogIndex, NodeId, Term, Tick } from './ids.ts';
import type { Entry, LogEnd } from './raft.ts';
import type { ServiceLogicFacts } from './serviceFacts.ts';

/** Findings with one code count as one, seen several times. */
export type FindingFacts =
  | ElectionFacts
  | TermFacts
  | SaveFacts
  | LogFacts
  | ProgressFacts
  | CommitFacts
  | SnapshotFacts
  | ApplyFacts
  | ServiceLogicFacts;

interface InTerm {
  node: NodeId;
  term: Term;
}

/** The entries from one index to another. */
interface Span {
  from: LogIndex;
  to: LogIndex;
}

/** Who did something, and when. */
interface Deed {
  readonly by: NodeId;
  readonly at: Tick;
}

/** A leader, and one of its followers. */
interface Pair {
  node: NodeId;
  follower: NodeId;
}

/** A request, by the author's name for it. */
interface Asked {
  sender: NodeId;
  request: string;
}

interface Tally {
  votes: number;
  voters: number;
}

interface TwoVotes {
  first: NodeId;
  firstAt: Tick;
  second: NodeId;
}

/** The entry before those of an AppendEntries. */
interface Previous {
  prevLogIndex: LogIndex;
  prevLogTerm: Term;
}

export type ElectionFacts = Coded<{
  'two-leaders': InTerm & { first: Deed };
  'leader-without-majority': InTerm & Tally;
  'old-votes-counted': InTerm & Tally & { voter: NodeId; earlierTerm: Term };
  'no-step-down': InTerm & { earlierTerm: Term };
  /** `request`: what it has sent. null: it has taken a command. */
  'acts-without-leading': InTerm & { request: string | null };
  /** `forgot`: what a restart in between has lost. `isShown`: the server's state has the second vote already. */
  'voted-twice': InTerm &
    TwoVotes & { forgot: 'vote' | 'term-and-vote' | null; clearedAt: Tick | null; isShown: boolean };
  'late-vote-for-leader': InTerm & TwoVotes;
  'vote-cleared': InTerm & { votedFor: NodeId };
  'vote-for-older-log': InTerm & { candidate: NodeId; own: LogEnd; theirs: LogEnd };
  /** `oldVote`: what its votedFor says, though it hasn't voted in this term. */
  'vote-refused': InTerm & { candidate: NodeId; own: LogEnd; theirs: LogEnd; oldVote: NodeId | null };
  'candidate-misdescribes-log': InTerm & { told: LogEnd; own: LogEnd };
  'candidate-without-last-term': InTerm & { lastLogTerm: Term };
  'won-without-leading': InTerm & Tally;
}>;

export type TermFacts = Coded<{
  'term-went-back': InTerm & { earlierTerm: Term };
  'higher-term-ignored': InTerm & Asked & { higher: Term };
  'leader-ignores-term': InTerm & { higher: Term; sender: NodeId };
  'old-request-accepted': InTerm & Asked & { requestTerm: Term };
  'term-not-told': InTerm & Asked & { told: Term };
  'candidate-stays': InTerm & { leader: NodeId };
}>;

/** What a server had saved, and what it has in its place after a restart. */
export type Loss = Coded<{
  term: { saved: Term; now: Term };
  vote: { term: Term; saved: NodeId; now: NodeId | null };
  /** The last indexes. */
  log: { saved: LogIndex; now: LogIndex };
  'snapshot-index': { saved: LogIndex; now: LogIndex };
  'snapshot-term': { index: LogIndex; saved: Term; now: Term };
}>;

export type SaveFacts = Coded<{
  'term-forgotten': InTerm & { earlierTerm: Term; earlierAt: Tick };
  'vote-not-saved': InTerm & { candidate: NodeId };
  'entries-not-saved': Span & { node: NodeId; leader: NodeId };
  'own-entry-not-saved': { node: NodeId; index: LogIndex };
  'not-restored': { node: NodeId; lost: Loss };
  'snapshot-erased': { node: NodeId; isAfterRestart: boolean };
}>;

export type LogFacts = Coded<{
  'two-commands-in-one-place': InTerm & { index: LogIndex; op: Entry['op']; other: NodeId; otherOp: Entry['op'] };
  'taken-from-old-leader': InTerm & Span & { leader: NodeId; leaderTerm: Term };
  'taken-despite-conflict': Span & Previous & { node: NodeId; leader: NodeId; ownTerm: Term };
  /** `ownTerm` null: its log ends earlier, at `end`. */
  'accepted-without-match': Previous & { node: NodeId; leader: NodeId; ownTerm: Term | null; end: LogIndex };
  'confirmed-without-storing': Span & { node: NodeId; leader: NodeId };
  'append-refused': InTerm & Previous & { leader: NodeId };
  'entry-misplaced': { node: NodeId; leader: NodeId; index: LogIndex; sentIndex: LogIndex };
  /** `term`: of the entry at `index`. */
  'conflict-kept': InTerm & { index: LogIndex; termBefore: Term };
  'leader-changed-log': InTerm & Span;
  /** By messages alone: it had the entry at `index` at the time `since`, and now says that it hasn't. `end`: of a late request in between. */
  'confirmed-entry-cut': { node: NodeId; index: LogIndex; since: Tick; leader: NodeId; end: LogIndex };
  'confirmed-entry-gone': { node: NodeId; index: LogIndex; since: Tick; hasRestarted: boolean };
  /** `entryTerm`: of the first of them. `request`: the AppendEntries that it had just got. `end` is its last index, if that lies before the entries. */
  'deleted-without-conflict': InTerm &
    Span & {
      entryTerm: Term;
      request: { readonly leader: NodeId; readonly end: LogIndex | null; readonly isOvertaken: boolean } | null;
    };
}>;

/** What a leader sends to its followers, and notes of them. */
export type ProgressFacts = Coded<{
  'other-entries-sent': Pair & { index: LogIndex; own: Entry; sent: Entry };
  'wrong-prev-term': Pair & Previous & { ownTerm: Term };
  /** `isLeftOver`: it was set before the server became the leader. */
  'match-too-high': InTerm & Pair & { matchIndex: LogIndex; confirmed: LogIndex; isLeftOver: boolean };
  'old-reply-counted': InTerm & Pair & { matchIndex: LogIndex; requestTerm: Term };
  'next-rose': Pair & Span & { prevLogIndex: LogIndex };
  'next-past-log': Pair & { nextIndex: LogIndex; end: LogIndex };
  /** What the recording doesn't tell is null. */
  'refused-again-and-again': Pair & {
    prevLogIndex: LogIndex;
    prevLogTerm: Term | null;
    conflictIndex: LogIndex | null;
    conflictTerm: Term | null;
  };
  'never-answered': Asked & { node: NodeId };
}>;

export type CommitFacts = Coded<{
  'old-term-committed': InTerm & { index: LogIndex; entryTerm: Term };
  'committed-without-majority': { node: NodeId; index: LogIndex; holders: readonly NodeId[]; voters: number };
  'committed-other-entry': { node: NodeId; index: LogIndex; ownTerm: Term; leaderTerm: Term };
  /** `leaderCommit`: the highest that it has been told. */
  'commit-past-leader': { node: NodeId; index: LogIndex; leaderCommit: LogIndex };
  /** `end`: the last index that its leader's requests have covered. */
  'commit-past-request': { node: NodeId; index: LogIndex; end: LogIndex };
  /** By messages alone: `by`, the leader of `inTerm`, had committed another entry there. */
  'committed-entry-replaced': InTerm & { index: LogIndex; ownTerm: Term; entryTerm: Term; by: NodeId; inTerm: Term };
  'commit-went-back': { node: NodeId; index: LogIndex; earlier: LogIndex };
  /** `own`: what its log has there, which ends at `end`. `deletions`: of that index, without a conflict. */
  'committed-entry-missing': InTerm & {
    index: LogIndex;
    value: string;
    applied: Deed;
    own: Entry['op'] | null;
    end: LogIndex;
    deletions: readonly Deed[];
  };
}>;

/** `index` is the last one in the snapshot. */
export type SnapshotFacts = Coded<{
  /** Entry `from` now follows the snapshot. `end`: where the log had ended. */
  'log-misfits-snapshot': { node: NodeId; index: LogIndex; from: LogIndex; end: LogIndex };
  'cut-past-snapshot': { node: NodeId; index: LogIndex; given: LogIndex };
  /** `leader` null: the snapshot is its own. */
  'tail-dropped': { node: NodeId; index: LogIndex; to: LogIndex; leader: NodeId | null };
  'tail-kept': { node: NodeId; index: LogIndex; to: LogIndex; ownTerm: Term; term: Term };
  'old-snapshot-installed': { node: NodeId; leader: NodeId; index: LogIndex; own: LogIndex };
  'wrong-snapshot-term': Pair & { index: LogIndex; term: Term; ownTerm: Term };
}>;

/** `index` is the service's number of a command, and `logIndex` its place in the log. */
export type ApplyFacts = Coded<{
  'two-commands-applied': {
    node: NodeId;
    index: LogIndex;
    logIndex: LogIndex;
    value: string;
    first: Deed & { readonly value: string };
  };
  'two-commands-committed': { node: NodeId; index: LogIndex; value: string; first: Deed & { readonly value: string } };
  'applied-out-of-order': {
    node: NodeId;
    index: LogIndex;
    logIndex: LogIndex;
    expected: LogIndex;
    isSnapshotOwed: boolean;
  };
  'applied-again': { node: NodeId; index: LogIndex; last: LogIndex };
  'applied-before-commit': { node: NodeId; index: LogIndex; holders: readonly NodeId[]; voters: number };
  'applied-at-other-index': { node: NodeId; index: LogIndex; logIndex: LogIndex; value: string };
  'applied-behind-snapshot': { node: NodeId; index: LogIndex; snapshot: LogIndex };
  'old-snapshot-applied': { node: NodeId; index: LogIndex; last: LogIndex };
  'applier-behind-snapshot': { node: NodeId; lastApplied: LogIndex; snapshot: LogIndex; isRestart: boolean };
  'start-index-taken': InTerm & { index: LogIndex; value: string; first: string };
  'start-index-wrong': { node: NodeId; index: LogIndex; logIndex: LogIndex; value: string };
  /** `operation`: as the tester describes it. */
  'not-linearizable': { operation: string };
}>;
