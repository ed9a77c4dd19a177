// The legend's data: every symbol of the page and its meaning. LegendIcon.tsx draws the symbols.
import type { Term } from '../../../model/base/ids.ts';
import type { TaskId } from '../../../model/jobs/mapreduce.ts';
import type { Message } from '../../../model/network/message.ts';
import type { MemberKind } from '../../../model/raft/members.ts';
import { later, type Untranslated } from '../../../translations/translate.ts';
import type { EntryAppearance } from '../../figures/EntryFigure.tsx';
import type { FaultKind } from '../../figures/FaultIcon.tsx';

const APPEND = {
  type: 'AppendEntries',
  term: 2,
  leaderId: 'n1',
  prevLogIndex: 4,
  prevLogTerm: 1,
  leaderCommit: 4,
} as const;
const REPLY = {
  type: 'AppendEntriesReply',
  term: 2,
  prevLogIndex: 4,
  matchIndex: 5,
  conflictIndex: 0,
  conflictTerm: 0,
} as const;
const ENTRIES = [5, 6, 7].map((index) => ({ index, term: 2, op: { type: 'noop' } as const, bytes: 8 }));
const MACHINE = { kind: 'kv', data: {}, sessions: {} } as const;
const MAP: TaskId = { kind: 'map', number: 3 };
const REDUCE: TaskId = { kind: 'reduce', number: 0 };
const ATTEMPT = { attempt: 1, life: 1 };
const FILE = { name: 'mr-out-0', text: '', bytes: 0, digest: '', partial: false, writer: 'w1' };

/** The legend draws these messages in the same way as the stage. */
export const LEGEND_MESSAGES = {
  entries: [{ ...APPEND, entries: ENTRIES, refusals: 0 }],
  heartbeat: [{ ...APPEND, entries: [], refusals: 0 }],
  vote: [{ type: 'RequestVote', term: 2, candidateId: 'n1', lastLogIndex: 4, lastLogTerm: 1 }],
  snapshot: [
    {
      type: 'InstallSnapshot',
      term: 2,
      leaderId: 'n1',
      snapshot: {
        lastIncludedIndex: 4,
        lastIncludedTerm: 1,
        members: { voters: [], index: 0 },
        machine: MACHINE,
        bytes: 0,
      },
      refusals: 0,
    },
  ],
  shard: [{ type: 'InstallShard', num: 2, shard: 4, gid: 101, kv: MACHINE }],
  replies: [
    { ...REPLY, success: true, refusals: 0 },
    { ...REPLY, success: false, refusals: 1 },
  ],
  tasks: [MAP, REDUCE].map((task) => ({
    type: 'AssignTask',
    requestId: 1,
    assignment: { ...ATTEMPT, task, inputs: [] },
  })),
  results: [MAP, REDUCE].map((task) => ({ ...ATTEMPT, type: 'TaskDone', requestId: 1, task })),
  'written files': [{ type: 'WriteFiles', requestId: 1, files: [FILE], append: false }],
  'read files': [{ type: 'FilesRead', requestId: 1, files: [{ ...FILE, name: 'input-0' }] }],
} as const satisfies Readonly<Record<string, readonly Message[]>>;

/** The data needed to draw one symbol of the legend. */
export type LegendSymbol =
  | { readonly kind: 'data' }
  | { readonly kind: 'terms' }
  | { readonly kind: 'pointer' }
  | {
      readonly kind: 'server';
      readonly shape: 'leader' | 'stale' | 'follower' | 'candidate' | 'crashed';
      readonly part?: MemberKind;
      readonly term: Term;
    }
  | { readonly kind: 'messages'; readonly of: keyof typeof LEGEND_MESSAGES }
  | { readonly kind: 'cut' }
  | { readonly kind: 'one-way' }
  | { readonly kind: 'wall' }
  | { readonly kind: 'entry'; readonly state: EntryAppearance | 'compacted' }
  | { readonly kind: 'belief'; readonly of: 'matchIndex' | 'nextIndex' }
  | { readonly kind: 'decision'; readonly of: 'card' | 'check' | 'vote' | 'copies' }
  | { readonly kind: 'fault'; readonly of: FaultKind }
  | { readonly kind: 'tasks' }
  | { readonly kind: 'attempt'; readonly outcome: 'won' | 'died' | 'ignored' }
  | { readonly kind: 'alarm' };

/** A titled group of symbols in the legend. */
export interface LegendGroup {
  readonly title: Untranslated;
  readonly signs: readonly { readonly sign: LegendSymbol; readonly meaning: Untranslated }[];
}

/** All symbols, in the order in which a new user meets them. */
export const LEGEND: readonly LegendGroup[] = [
  {
    title: later`Servers`,
    signs: [
      {
        sign: { kind: 'data' },
        meaning: later`Inside a server is its data, as far as it has applied its log. Where there are no keys, it’s the last value applied.`,
      },
      {
        sign: { kind: 'terms' },
        meaning: later`The badge is the server’s term. Each term has its own colour. Among many servers, “t2” is short for it, and most followers have none.`,
      },
      {
        sign: { kind: 'server', shape: 'follower', term: 1 },
        meaning: later`A follower. The arc shows how much of its election timeout is left. When it’s empty, the server starts an election.`,
      },
      {
        sign: { kind: 'server', shape: 'candidate', term: 2 },
        meaning: later`A candidate, with a dot for each server: filled for yes, crossed for no, hollow for no answer yet.`,
      },
      {
        sign: { kind: 'server', shape: 'leader', term: 2 },
        meaning: later`A leader is filled and has a frame. A thick band around that is its lease.`,
      },
      {
        sign: { kind: 'server', shape: 'stale', term: 1 },
        meaning: later`Dotted frame: it still thinks it’s the leader, but there’s a newer term.`,
      },
      {
        sign: { kind: 'server', shape: 'crashed', term: 1 },
        meaning: later`Dashed and empty: it has crashed. Only the data on its disk is left.`,
      },
      {
        sign: { kind: 'server', shape: 'follower', part: 'none', term: 0 },
        meaning: later`A thin circle without an arc: it runs, but isn’t a member of the cluster.`,
      },
      {
        sign: { kind: 'server', shape: 'follower', part: 'learner', term: 1 },
        meaning: later`A small circle: a learner. It gets the log, but has no vote yet.`,
      },
      {
        sign: { kind: 'server', shape: 'follower', part: 'witness', term: 1 },
        meaning: later`Eight corners: a witness. It votes, but never leads.`,
      },
      {
        sign: { kind: 'pointer' },
        meaning: later`Brackets: what a lesson speaks of, or who acts in a step. A grey band leads to the sender of the step’s message, and may circle it.`,
      },
    ],
  },
  {
    title: later`Messages`,
    signs: [
      {
        sign: { kind: 'messages', of: 'entries' },
        meaning: later`Filled: a request. “+3” means that it carries 3 log entries.`,
      },
      {
        sign: { kind: 'messages', of: 'heartbeat' },
        meaning: later`Small and light: a heartbeat, which carries no entries.`,
      },
      { sign: { kind: 'messages', of: 'vote' }, meaning: later`Diamond: a request for a vote.` },
      { sign: { kind: 'messages', of: 'snapshot' }, meaning: later`Page: a snapshot, sent instead of old entries.` },
      {
        sign: { kind: 'messages', of: 'shard' },
        meaning: later`Box with a number: a shard on its way, in the colour of its new group.`,
      },
      { sign: { kind: 'messages', of: 'replies' }, meaning: later`Hollow: a reply, with + for yes and − for no.` },
      { sign: { kind: 'cut' }, meaning: later`A cut link. All messages sent over it are lost.` },
      {
        sign: { kind: 'one-way' },
        meaning: later`A link that is cut in one direction. The arrow is the one that still works.`,
      },
      {
        sign: { kind: 'wall' },
        meaning: later`A partition. No message crosses it. Each side says how many of the voters it has running.`,
      },
    ],
  },
  {
    title: later`Logs`,
    signs: [
      { sign: { kind: 'entry', state: 'memory' }, meaning: later`Dashed: only in memory. A crash would lose it.` },
      {
        sign: { kind: 'entry', state: 'stored' },
        meaning: later`Tinted: stored on disk, but as far as this server knows, not committed yet.`,
      },
      { sign: { kind: 'entry', state: 'committed' }, meaning: later`Filled: committed. It can’t be lost any more.` },
      { sign: { kind: 'entry', state: 'applied' }, meaning: later`With a tick: applied to the state machine.` },
      {
        sign: { kind: 'entry', state: 'skipped' },
        meaning: later`With a dash, and struck out: skipped, because the same request, or a later one of its client, had already run.`,
      },
      {
        sign: { kind: 'entry', state: 'failed' },
        meaning: later`With a cross, and struck out: it changed nothing, for example because its condition didn’t hold.`,
      },
      { sign: { kind: 'entry', state: 'compacted' }, meaning: later`Hatched: replaced by a snapshot.` },
      {
        sign: { kind: 'belief', of: 'matchIndex' },
        meaning: later`Dot, while a server is selected: as far as the leader knows, the log matches its own up to here (matchIndex).`,
      },
      {
        sign: { kind: 'belief', of: 'nextIndex' },
        meaning: later`Arrow: the leader sends this entry next (nextIndex).`,
      },
      {
        sign: { kind: 'alarm' },
        meaning: later`Red: a guarantee is broken, or a decision is wrong. Nothing else is red.`,
      },
    ],
  },
  {
    title: later`Decisions on the logs`,
    signs: [
      {
        sign: { kind: 'decision', of: 'card' },
        meaning: later`A card: AppendEntries, with its new entries. The dashed entry has to come before them.`,
      },
      {
        sign: { kind: 'decision', of: 'check' },
        meaning: later`The receiver has that entry (=), or it doesn’t (≠). Then its answer runs back.`,
      },
      {
        sign: { kind: 'decision', of: 'vote' },
        meaning: later`A vote compares two last entries: first their terms, then the lengths of the logs.`,
      },
      { sign: { kind: 'decision', of: 'copies' }, meaning: later`Numbers: the copies that the leader has counted.` },
      { sign: { kind: 'fault', of: 'cut' }, meaning: later`A link of this server is cut.` },
      { sign: { kind: 'fault', of: 'slow' }, meaning: later`This server applies slowly, or has a slow disk or link.` },
      { sign: { kind: 'fault', of: 'bug' }, meaning: later`This server has a bug.` },
      { sign: { kind: 'fault', of: 'rule' }, meaning: later`This server runs a rule that you wrote.` },
    ],
  },
  {
    title: later`MapReduce`,
    signs: [
      {
        sign: { kind: 'messages', of: 'tasks' },
        meaning: later`A tile is a task on its way to a worker. Map and reduce tasks have different colours.`,
      },
      {
        sign: { kind: 'messages', of: 'results' },
        meaning: later`Hollow, with a tick: a worker reports a finished task.`,
      },
      {
        sign: { kind: 'tasks' },
        meaning: later`Hollow: no worker has the task. Tinted: a worker is doing it. Dashed: its worker has crashed. Solid: done.`,
      },
      {
        sign: { kind: 'messages', of: 'written files' },
        meaning: later`Filled page: files on their way to the store.`,
      },
      { sign: { kind: 'messages', of: 'read files' }, meaning: later`Hollow page: files that a worker has asked for.` },
      {
        sign: { kind: 'attempt', outcome: 'won' },
        meaning: later`One attempt at a task over time. The strong part is the actual work.`,
      },
      { sign: { kind: 'attempt', outcome: 'died' }, meaning: later`Dashed, with a cross: its worker crashed.` },
      {
        sign: { kind: 'attempt', outcome: 'ignored' },
        meaning: later`Hatched: too late. Another attempt finished first.`,
      },
    ],
  },
];

/** An introduction to Raft for beginners. */
export const RAFT_IN_FIVE_LINES: readonly Untranslated[] = [
  later`Several servers keep the same log of operations, so a service keeps working when some of them crash.`,
  later`One server is the leader. It adds each client’s operation to its log and sends it to the others.`,
  later`Once a majority has stored an operation from the current term, it’s committed: every later leader will have it, so it’s never lost.`,
  later`If the others stop hearing from the leader, one of them starts an election. To win, it needs the votes of a majority and a log as new as theirs.`,
  later`Each election starts a new term, and a term has at most one leader, because two majorities always share a server.`,
];
