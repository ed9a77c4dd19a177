// How etcd’s leader paces what it sends. (Its code calls this the tracker, too.) A heartbeat is a message of its own (heartbeats.ts), so
// an AppendEntries leaves only when there’s something to say. But that can be just a commit. The states of a follower are those of window.ts.
import type { LogIndex } from '../../model/ids.ts';
import type { Progress, RaftState } from '../../model/raft.ts';
import { entriesFrom, lastIndex } from './log.ts';
import { type RaftOutput, send } from './output.ts';
import type { FlowControl } from './peers.ts';
import { PATIENCE, sendEntries } from './peers.ts';
import { handOver } from './transfer.ts';
import { bringSnapshot, hasRoom, inProbe, WINDOW } from './window.ts';

/**
 * Sends a follower the next entries. If there are none, or its window is full, it still learns how far the log is committed.
 * `hasAnswered`: it has just shown that it can be reached, so a full window doesn’t keep it waiting.
 */
export function sendNews(raft: RaftState, out: RaftOutput, progress: Progress, hasAnswered = false): Progress {
  const { flow, inFlight, nextIndex } = progress;
  const isFull = flow !== undefined && !hasRoom(progress, out.options.window);
  if (flow?.state === 'snapshot' || inFlight > 0 || (isFull && !hasAnswered)) return progress;
  if (nextIndex <= raft.log.base) return sendSnapshot(raft, out, progress);
  const entries = isFull ? [] : entriesFrom(raft.log, nextIndex, out.options.batch);
  sendEntries(raft, out, progress, nextIndex, entries);
  const sent = { ...progress, toldCommit: raft.commitIndex };
  if (entries.length === 0) return sent;
  const last = nextIndex + entries.length - 1;
  if (flow === undefined) return { ...sent, inFlight: last };
  return { ...sent, nextIndex: last + 1, flow: { state: 'replicate', unanswered: [...flow.unanswered, last] } };
}

/** Only a follower that can be reached gets a snapshot. */
function sendSnapshot(raft: RaftState, out: RaftOutput, progress: Progress): Progress {
  const { role } = raft;
  if (role.kind !== 'leader' || !role.answered?.includes(progress.id)) return progress;
  const sent = bringSnapshot(raft, out, progress);
  return { ...sent, toldCommit: sent.inFlight };
}

/**
 * A follower has answered a heartbeat that left after its snapshot. When two have overtaken the snapshot, it's lost. In etcd, the
 * transport reports that.
 */
export function snapshotOvertaken(raft: RaftState, out: RaftOutput, progress: Progress): Progress {
  const silentBeats = progress.silentBeats + 1;
  return silentBeats < PATIENCE ? { ...progress, silentBeats } : sendSnapshot(raft, out, progress);
}

/** A follower hears of commits only as far as it’s known to agree with the leader. */
function commitFor(raft: RaftState, { matchIndex }: Progress): LogIndex {
  return Math.min(matchIndex, raft.commitIndex);
}

export const TRACKER: FlowControl = {
  send: (raft, out, progress) => sendNews(raft, out, progress),

  ask(raft, out, progress) {
    const rounds = raft.role.kind === 'leader' ? raft.role.rounds : undefined;
    send(out, progress.id, {
      type: 'Heartbeat',
      term: raft.currentTerm,
      leaderId: out.self,
      leaderCommit: commitFor(raft, progress),
      ...(rounds && { round: rounds.round }),
      ...(progress.flow?.state === 'snapshot' && { afterSnapshot: progress.flow.sentAt }),
    });
  },

  beat(raft, out, progress) {
    TRACKER.ask(raft, out, progress);
    return progress.flow?.state === 'snapshot' ? progress : { ...progress, toldCommit: commitFor(raft, progress) };
  },

  accepted(raft, progress, matchIndex) {
    const isNews =
      matchIndex > progress.matchIndex || (progress.flow === undefined && matchIndex === progress.matchIndex);
    return isNews ? WINDOW.accepted(raft, progress, matchIndex) : null;
  },

  // First the commit, if the follower may not know it. Then as many entries as there’s room for. If it’s to lead next, TimeoutNow.
  goOn(raft, out, progress) {
    const { toldCommit = 0, nextIndex } = progress;
    const knowsLess = toldCommit < raft.commitIndex && toldCommit < nextIndex - 1;
    let now = knowsLess ? sendNews(raft, out, progress, true) : progress;
    while (now.nextIndex <= lastIndex(raft.log) && hasRoom(now, out.options.window)) now = sendNews(raft, out, now);
    if (raft.role.kind === 'leader' && raft.role.transferTo === progress.id) handOver(raft, out);
    return now;
  },

  // What a follower has confirmed stays confirmed.
  refused(raft, out, progress, answer) {
    const { flow, matchIndex, nextIndex } = progress;
    const isOld = flow ? answer.prevLogIndex <= matchIndex : answer.prevLogIndex !== nextIndex - 1;
    if (isOld) return null;
    const next = flow ? matchIndex + 1 : Math.max(out.rules.backUpNext(raft.log, answer), matchIndex + 1);
    return inProbe(progress, next);
  },
};
