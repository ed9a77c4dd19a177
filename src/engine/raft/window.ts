// With a window, a leader sends a follower several batches without waiting for answers (dissertation §10.2).
// What it does depends on the follower's state. The names are those of etcd's tracker:
//   probe      one batch for each answer or heartbeat, until the leader knows where the two logs agree
//   replicate  new entries leave at once, as long as fewer batches than the window holds are unanswered
//   snapshot   nothing but heartbeats, until the snapshot is installed
import type { LogIndex } from '../../model/ids.ts';
import type { AppendEntriesReply, Progress, RaftState } from '../../model/raft.ts';
import { sendSnapshot, snapshotFlow } from './chunks.ts';
import { lastIndex } from './log.ts';
import type { RaftOutput } from './output.ts';
import type { FlowControl } from './peers.ts';
import { PATIENCE, sendBatch, sendEntries } from './peers.ts';

/** Sends a follower as much as its state allows. */
function sendWithinWindow(raft: RaftState, out: RaftOutput, progress: Progress): Progress {
  if (progress.flow?.state !== 'replicate') return progress.inFlight > 0 ? progress : sendNext(raft, out, progress);
  let now = progress;
  while (now.nextIndex <= lastIndex(raft.log) && hasRoom(now, out.options.window)) now = sendNext(raft, out, now);
  return now;
}

/** Can another batch leave for this follower? */
export function hasRoom({ flow }: Progress, window: number): boolean {
  return flow?.state === 'replicate' && flow.unanswered.length < window;
}

/** Is something unanswered? */
function isWaiting({ flow, inFlight }: Progress): boolean {
  return inFlight > 0 || (flow?.state === 'replicate' && flow.unanswered.length > 0);
}

/** Sends one batch, or the snapshot when the entries are gone, and takes note of it. */
function sendNext(raft: RaftState, out: RaftOutput, progress: Progress): Progress {
  if (progress.nextIndex <= raft.log.base) return bringSnapshot(raft, out, progress);
  const sent = sendBatch(raft, out, progress);
  if (progress.flow?.state !== 'replicate') return sent;
  const unanswered = [...progress.flow.unanswered, sent.inFlight];
  return { ...sent, nextIndex: sent.inFlight + 1, inFlight: 0, flow: { state: 'replicate', unanswered } };
}

/** Sends the snapshot, or its next part. */
export function bringSnapshot(raft: RaftState, out: RaftOutput, progress: Progress): Progress {
  const sent = sendSnapshot(raft, out, progress);
  return { ...sent, nextIndex: sent.inFlight + 1, flow: snapshotFlow(out) };
}

/** It claims only what the follower has confirmed, so there's nothing to refuse. */
function sendHeartbeat(raft: RaftState, out: RaftOutput, progress: Progress): void {
  const { matchIndex } = progress;
  sendEntries(raft, out, progress, matchIndex >= raft.log.base ? matchIndex + 1 : 1, []);
}

/**
 * A heartbeat is due. A snapshot is sent again when two heartbeats were answered and the snapshot wasn't. As long as nothing is
 * answered, the follower is down, or the snapshot is still on its way.
 */
function beatWithinWindow(raft: RaftState, out: RaftOutput, progress: Progress): Progress {
  const isSnapshot = progress.flow?.state === 'snapshot';
  if (isSnapshot && progress.silentBeats >= PATIENCE) return bringSnapshot(raft, out, progress);
  sendHeartbeat(raft, out, progress);
  const mayAsk = !isSnapshot && isWaiting(progress) && progress.silentBeats === 0;
  return mayAsk ? { ...progress, silentBeats: 1 } : progress;
}

/** The follower is known to store everything up to `matchIndex`, or (when that isn't news) it has answered a heartbeat. */
function accepted(raft: RaftState, progress: Progress, matchIndex: LogIndex): Progress {
  const { flow } = progress;
  const isNews = matchIndex > progress.matchIndex;
  if (flow?.state === 'replicate') {
    if (!isNews) return progress;
    const unanswered = flow.unanswered.filter((index) => index > matchIndex);
    const nextIndex = Math.max(progress.nextIndex, matchIndex + 1);
    return { ...progress, nextIndex, matchIndex, silentBeats: 0, flow: { state: 'replicate', unanswered } };
  }
  const agrees = flow
    ? matchIndex >= Math.min(raft.log.base, progress.inFlight)
    : isNews || matchIndex >= progress.nextIndex - 1;
  if (!agrees) return flow ? { ...progress, silentBeats: progress.silentBeats + 1 } : { ...progress, inFlight: 0 };
  const anew = inProbe(progress, matchIndex + 1);
  return { ...anew, matchIndex, flow: { state: 'replicate', unanswered: [] } };
}

/**
 * Sends what has room now. If nothing has, although something is unanswered, it may all be lost: once for each heartbeat, an empty
 * request asks whether the follower has it. Otherwise a full window would stay full.
 */
function goOn(raft: RaftState, out: RaftOutput, progress: Progress, isNews: boolean): Progress {
  const now = sendWithinWindow(raft, out, progress);
  if (now !== progress || now.flow?.state !== 'replicate' || !isWaiting(now)) return now;
  if (isNews || now.silentBeats === 0) return now;
  if (!out.rules.asksWhenFull()) return { ...now, silentBeats: now.silentBeats + 1 };
  sendEntries(raft, out, now, now.nextIndex, []);
  return { ...now, silentBeats: 0 };
}

/**
 * The follower lacks the entry before those that it was sent. In `replicate`, a batch has been lost or overtaken: what comes after the
 * last confirmed entry is sent again. In `probe`, the leader goes further back (§5.3). If that's behind what the follower had
 * confirmed, its disk has lost it, and nothing that it confirmed before counts any more.
 */
function refusedWithinWindow(
  raft: RaftState,
  out: RaftOutput,
  progress: Progress,
  answer: AppendEntriesReply,
): Progress {
  const { flow, matchIndex } = progress;
  const nextIndex = flow ? matchIndex + 1 : out.rules.backUpNext(raft.log, answer);
  if (flow && !out.rules.probesAfterRefusal()) {
    return { ...progress, nextIndex, flow: { state: 'replicate', unanswered: [] } };
  }
  const refusals = progress.refusals + 1;
  return { ...inProbe(progress, nextIndex), matchIndex: nextIndex > matchIndex ? matchIndex : 0, refusals };
}

/** The follower in the state `probe`. */
export function inProbe({ id, matchIndex, refusals, toldCommit }: Progress, nextIndex: LogIndex): Progress {
  const anew = { id, nextIndex, matchIndex, inFlight: 0, silentBeats: 0, refusals };
  return toldCommit === undefined ? anew : { ...anew, toldCommit: Math.min(toldCommit, nextIndex - 1) };
}

export const WINDOW: FlowControl = {
  send: sendWithinWindow,
  ask: sendHeartbeat,
  beat: beatWithinWindow,
  accepted,
  goOn,
  refused: refusedWithinWindow,
};
