// What a leader knows of its followers, and how it sends them a batch, a heartbeat or a snapshot.
import type { CopyOf } from '../../model/copyOf.ts';

import type { LogIndex, NodeId } from '../../model/ids.ts';
import type { AppendEntries, AppendEntriesReply, Entry, Log, Progress, RaftState, Role } from '../../model/raft.ts';
import { sendSnapshot } from './chunks.ts';
import { entriesFrom, lastIndex, termAt } from './log.ts';
import { type RaftOutput, send } from './output.ts';

/** Heartbeats without an answer after which a batch is sent again. */
export const PATIENCE = 2;

type Leader = Extract<Role, { readonly kind: 'leader' }>;

/** What a leader knows of a follower that it has not heard from: it is taken to be level with this log. */
export function newProgress(id: NodeId, log: Log): Progress {
  return { id, nextIndex: lastIndex(log) + 1, matchIndex: 0, inFlight: 0, silentBeats: 0, refusals: 0 };
}

/** Sends one batch (or the snapshot, when the entries are gone, or a heartbeat, when there are none) and says so. */
export function sendBatch(raft: RaftState, out: RaftOutput, progress: Progress): Progress {
  const { log } = raft;
  if (progress.nextIndex <= log.base) return sendSnapshot(raft, out, progress);
  const entries = entriesFrom(log, progress.nextIndex, out.options.batch);
  sendEntries(raft, out, progress, progress.nextIndex, entries);
  return entries.length === 0
    ? progress
    : progressTo(progress, progress.nextIndex, progress.nextIndex + entries.length - 1, 0);
}

/** AppendEntries with these entries, or with none. */
export function sendEntries(
  raft: RaftState,
  out: RaftOutput,
  { id, refusals }: Progress,
  nextIndex: LogIndex,
  entries: readonly Entry[],
): void {
  const request: AppendEntries = {
    type: 'AppendEntries',
    term: raft.currentTerm,
    leaderId: out.self,
    prevLogIndex: nextIndex - 1,
    prevLogTerm: termAt(raft.log, nextIndex - 1) ?? 0,
    entries,
    leaderCommit: raft.commitIndex,
    refusals,
  };
  const rounds = raft.role.kind === 'leader' ? raft.role.rounds : undefined;
  send(out, id, rounds === undefined ? request : { ...request, round: rounds.round });
}

/** The same follower, as far as before, but with other plans for it. */
export function progressTo(
  { id, matchIndex, refusals, sending }: Progress,
  nextIndex: LogIndex,
  inFlight: LogIndex,
  silentBeats: number,
): Progress {
  const planned = { id, nextIndex, matchIndex, inFlight, silentBeats, refusals };
  return sending ? { ...planned, sending } : planned;
}

/** The leader has other plans for one follower. */
export function setPeer(raft: RaftState, progress: Progress): void {
  if (raft.role.kind !== 'leader') return;
  const peers = raft.role.peers.slice();
  for (let i = 0; i < peers.length; i++) if (peers[i]?.id === progress.id) peers[i] = progress;
  raft.role = withPeers(raft.role, peers);
}

/** The same leader with other plans for its followers. (A literal is copied several times faster than a spread.) */
export function withPeers(
  role: Leader,
  peers: readonly Progress[],
): CopyOf<Leader, 'answered' | 'transferTo' | 'rounds'> {
  const { answered, transferTo, rounds } = role;
  if (answered === undefined && transferTo === undefined && rounds === undefined) return { kind: 'leader', peers };
  return { ...role, peers };
}

/** What a leader does for one follower. Each function returns what it knows of the follower then. */
export interface FlowControl {
  /** There’s something new to send. */
  readonly send: (raft: RaftState, out: RaftOutput, progress: Progress) => Progress;
  /** A heartbeat and nothing else, to hear whether it still follows this leader. */
  readonly ask: (raft: RaftState, out: RaftOutput, progress: Progress) => void;
  /** The heartbeat timer ran out. */
  readonly beat: (raft: RaftState, out: RaftOutput, progress: Progress) => Progress;
  /** The follower stores everything up to `matchIndex`. null: that’s no news, and nothing follows from it. */
  readonly accepted: (raft: RaftState, progress: Progress, matchIndex: LogIndex) => Progress | null;
  /** After that, and after the commit that may follow: sends what has room now. */
  readonly goOn: (raft: RaftState, out: RaftOutput, progress: Progress, isNews: boolean) => Progress;
  /** The follower lacks the entry before those that it was sent. null: the leader knows better by now. */
  readonly refused: (
    raft: RaftState,
    out: RaftOutput,
    progress: Progress,
    answer: AppendEntriesReply,
  ) => Progress | null;
}
