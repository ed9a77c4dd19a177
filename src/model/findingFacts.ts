// What a check of a recording has seen: a code, and the values that disagree. `node` is the server that did it. The checks are in
// src/recordings/replay, and the title and sentences of each code in src/wording/findings.ts.
import type { Coded } from './coded.ts';
import type { LogIndex, NodeId, Term, Tick } from './ids.ts';
import type { Entry } from './raft.ts';
import type { ServiceLogicFacts } from './serviceFacts.ts';

/** Findings with one code count as one, seen several times. */
export type FindingFacts = ElectionFacts | LogFacts | ServiceFacts | ServiceLogicFacts;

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

/** The last entry of a log. Index 0: it is empty. */
interface LogEnd {
  readonly term: Term;
  readonly index: LogIndex;
}

type ElectionFacts = Coded<{
  'two-leaders': InTerm & { first: Deed };
  'leader-without-majority': InTerm & { votes: number; voters: number };
  /** `forgot`: what a restart in between has lost. `isShown`: the server's state has the second vote already. */
  'voted-twice': InTerm & {
    first: NodeId;
    firstAt: Tick;
    second: NodeId;
    forgot: 'vote' | 'term-and-vote' | null;
    isShown: boolean;
  };
  'term-forgotten': InTerm & { earlierTerm: Term; earlierAt: Tick };
  'vote-for-older-log': InTerm & { candidate: NodeId; own: LogEnd; theirs: LogEnd };
  'vote-not-saved': InTerm & { candidate: NodeId };
  'won-without-leading': InTerm & { votes: number; voters: number };
}>;

type LogFacts = Coded<{
  'two-commands-in-one-place': InTerm & { index: LogIndex; op: Entry['op']; other: NodeId; otherOp: Entry['op'] };
  'taken-from-old-leader': InTerm & Span & { leader: NodeId; leaderTerm: Term };
  'taken-despite-conflict': Span & {
    node: NodeId;
    leader: NodeId;
    prevLogIndex: LogIndex;
    prevLogTerm: Term;
    ownTerm: Term;
  };
  'entries-not-saved': Span & { node: NodeId; leader: NodeId };
  'leader-changed-log': InTerm & Span;
  /** `request`: the AppendEntries that it had just got. `end` is its last index, if that lies before the entries. */
  'deleted-without-conflict': InTerm &
    Span & {
      request: { readonly leader: NodeId; readonly end: LogIndex | null; readonly isOvertaken: boolean } | null;
    };
  'old-term-committed': InTerm & { index: LogIndex; entryTerm: Term };
  'committed-without-majority': { node: NodeId; index: LogIndex; holders: readonly NodeId[]; voters: number };
  'committed-other-entry': { node: NodeId; index: LogIndex; ownTerm: Term; leaderTerm: Term };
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

/** `index` is the service's number of a command, and `logIndex` its place in the log. */
type ServiceFacts = Coded<{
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
  /** `operation`: as the tester describes it. */
  'not-linearizable': { operation: string };
  /** What the recording doesn't tell is null. */
  'refused-again-and-again': {
    node: NodeId;
    follower: NodeId;
    prevLogIndex: LogIndex;
    prevLogTerm: Term | null;
    conflictIndex: LogIndex | null;
    conflictTerm: Term | null;
  };
  'never-answered': { node: NodeId; request: string; sender: NodeId };
}>;
