// What a recording shows of the time before its test failed: a code, and the numbers behind it. They are found in
// src/recordings/explain, and worded in src/wording/clues. Spans and gaps are in ms. `node` is the server that it's about.

import type { Coded } from './coded.ts';
import type { Goroutine } from './codePlace.ts';
import type { LogIndex, NodeId, Term, Tick } from './ids.ts';

export type ClueFacts = ElectionClue | ReplicationClue | WaitingClue | CostClue;

/** The last entry of a log. */
export interface LastEntry {
  readonly term: Term;
  readonly index: LogIndex;
}

/** What came of a request for a vote. unfounded: it was refused, and Figure 2 has no reason for that. */
export type VoteOutcome = 'granted' | 'older-log' | 'voted' | 'old-term' | 'unfounded' | 'refused' | 'unanswered';

export type ElectionClue = Coded<{
  /** `candidate` has stood before, and still waits. `oldLeader` goes on sending in an old term. */
  'no-election': { servers: readonly NodeId[]; span: Tick; candidate: NodeId | null; oldLeader: NodeId | null };
  'votes-refused': { node: NodeId; candidate: NodeId; times: number; own: LastEntry; theirs: LastEntry };
  /** `able`: the servers whose logs could win. */
  'only-losers-stand': { able: readonly NodeId[]; candidates: readonly NodeId[]; elections: number; span: Tick };
  'split-votes': { terms: number; of: number; apart: Tick; timeouts: readonly [Tick, Tick] };
  'votes-asked-in-turn': { node: NodeId; absent: NodeId; unasked: NodeId; times: number };
  'votes-not-counted': { node: NodeId; term: Term; votes: number; voters: number; times: number };
  'votes-too-late': { node: NodeId; timeout: Tick; delay: Tick; times: number };
  'elections-fail': { elections: number; span: Tick; outcomes: readonly (readonly [VoteOutcome, number])[] };
  /** `isFirst`: the leader had sent it nothing since its election. */
  'heartbeats-too-rare': { node: NodeId; follower: NodeId; gap: Tick; isFirst: boolean; times: number };
  'timer-not-reset': { node: NodeId; leader: NodeId; after: Tick; wasRefused: boolean; times: number };
  'leader-gives-up': { node: NodeId; term: Term; after: Tick; times: number };
  'leaders-change': { leaders: number; span: Tick; disrupter: NodeId; times: number; lost: number; sent: number };
  'first-heartbeat-late': { node: NodeId; term: Term; after: Tick };
  'leader-denies': { node: NodeId; term: Term; span: Tick };
}>;

interface Pair {
  node: NodeId;
  follower: NodeId;
}

export type ReplicationClue = Coded<{
  /** `absent` is the server whose reply hasn't come. `usual`: the time between two heartbeats otherwise. */
  'waits-for-lost-rpc': Pair & { absent: NodeId; gap: Tick; usual: Tick | null };
  'sends-nothing': Pair & { gap: Tick };
  'asks-the-same': Pair & { prevLogIndex: LogIndex; times: number; conflictIndex: LogIndex | null };
  'backs-up-slowly': Pair & { from: LogIndex; to: LogIndex; rounds: number; span: Tick };
  /** `most`: entries in one request. `end`: of the leader's log. */
  'catches-up-slowly': Pair & { from: LogIndex; to: LogIndex; end: LogIndex; most: number; span: Tick };
  'needs-snapshot': Pair & { end: LogIndex; base: LogIndex; times: number };
  'snapshot-sent-again': Pair & { index: LogIndex; times: number; isTaken: boolean };
  'entries-not-sent': Pair & { index: LogIndex; requests: number; span: Tick };
  'entries-not-kept': Pair & { index: LogIndex; times: number };
  'follower-behind': Pair & { index: LogIndex; span: Tick; requests: number; refused: number; unanswered: number };
  /** `counted`: the holders by the leader's own matchIndex; null: that isn't known. */
  'not-committed': {
    node: NodeId;
    index: LogIndex;
    commitIndex: LogIndex;
    holders: readonly NodeId[];
    counted: readonly NodeId[] | null;
    span: Tick;
  };
  'no-entry-of-own-term': { node: NodeId; term: Term; from: LogIndex; to: LogIndex; span: Tick };
  'commit-not-passed-on': Pair & { index: LogIndex; own: LogIndex; leaderCommit: LogIndex; span: Tick };
  'not-applied': { node: NodeId; applied: LogIndex; commitIndex: LogIndex; span: Tick };
  'start-not-accepted': { node: NodeId; term: Term; span: Tick };
  'own-entry': { node: NodeId; term: Term; index: LogIndex };
}>;

/** A goroutine: the function that it is in, and what it does there. */
export interface Waiter {
  readonly func: string;
  readonly waits: Goroutine['waits'];
}

/** So many requests got a reply with these fields; null: they got none. */
export interface Replies {
  readonly fields: readonly (readonly [name: string, value: string])[] | null;
  readonly count: number;
}

export type WaitingClue = Coded<{
  /** Each of the functions `cycle` holds a lock that the one before it waits for. `blocked`: who else waits. */
  'lock-cycle': { node: NodeId | null; cycle: readonly string[]; blocked: readonly string[] };
  'lock-held': { node: NodeId | null; holder: Waiter; takenIn: string; span: Tick | null; blocked: readonly string[] };
  /** `loop`: the goroutine of the service that should receive, and the function in which it began. */
  'apply-blocked': { node: NodeId; index: LogIndex; span: Tick; loop: (Waiter & { readonly began: string }) | null };
  'no-answer': { node: NodeId; request: string; sender: NodeId; span: Tick; handler: Waiter | null };
  /** `waiter` was called by the test. */
  /** A handler still waits, although its entry was applied `delay` after Start. */
  'not-woken': {
    node: NodeId;
    request: string;
    sender: NodeId;
    span: Tick;
    handler: Waiter;
    index: LogIndex;
    delay: Tick;
  };
  'test-waits': { waiter: Waiter; span: Tick };
  'calls-again': { node: NodeId; request: string; times: number; span: Tick; replies: readonly Replies[] };
  /** Of `count` operations that never returned, the oldest. `quiet`: for so long, its client has sent nothing. */
  'never-returned': {
    count: number;
    client: NodeId;
    type: string;
    key: string | null;
    span: Tick;
    quiet: Tick;
    replies: readonly Replies[];
  };
  /** A change to configuration `num` has returned, and then a query got `stored`. `error`: of the change's last write, if it had one. */
  'change-not-stored': {
    client: NodeId;
    num: number;
    stored: number;
    write: { key: string; error: string | null } | null;
  };
  crashed: { isRace: boolean; places: readonly string[] };
}>;

/** The parts of an operation's time, in their order. */
export const PHASES = ['retry', 'start', 'send', 'replicate', 'commit', 'apply', 'answer'] as const;
export type Phase = (typeof PHASES)[number];

/** repeats: AppendEntries with only such entries as were sent to that follower before. */
export type Traffic = 'heartbeats' | 'entries' | 'repeats' | 'votes' | 'snapshots' | 'other';

export type CostClue = Coded<{
  /** `phases`: the mean time of each, the longest first. */
  'time-goes-to': { operations: number; mean: Tick; phases: readonly (readonly [Phase, Tick])[] };
  /** `gap`: the usual time between two of them to one server. */
  flood: { node: NodeId; traffic: Traffic; request: string; count: number; of: number; span: Tick; gap: Tick };
  /** Copies of entries: how many were sent, how many were needed, and how many went to a follower that had confirmed them. */
  'entries-sent-again': { node: NodeId; sent: number; needed: number; confirmed: number };
  'no-snapshot': { node: NodeId; entries: number; others: readonly NodeId[] };
  'log-not-cut': { node: NodeId; index: LogIndex; base: LogIndex; entries: number };
  'cut-log-not-saved': { node: NodeId; index: LogIndex };
  'long-log': { node: NodeId; entries: number; applied: number; base: LogIndex };
  /** `fields`: of the service, with the number of values in each. */
  'large-state': { node: NodeId; fields: readonly (readonly [name: string, values: number])[] };
}>;
