// How a leader paces what it sends to a follower: one batch at a time, as here, several (window.ts), or as etcd does (tracker.ts).
import { lastIndex } from './log.ts';
import type { RaftOutput } from './output.ts';
import { type FlowControl, PATIENCE, progressTo, sendBatch, sendEntries } from './peers.ts';
import { TRACKER } from './tracker.ts';
import { WINDOW } from './window.ts';

/** The next batch leaves when the last one is answered, or again after two heartbeats without an answer. */
const ONE_BATCH: FlowControl = {
  send: (raft, out, progress) => (progress.inFlight > 0 ? progress : sendBatch(raft, out, progress)),

  // While a snapshot is on its way, it claims nothing about the log, so that there is nothing to refuse.
  ask: (raft, out, progress) =>
    sendEntries(raft, out, progress, progress.nextIndex > raft.log.base ? progress.nextIndex : 1, []),

  beat(raft, out, progress) {
    if (progress.inFlight === 0 || progress.silentBeats + 1 >= PATIENCE) return sendBatch(raft, out, progress);
    ONE_BATCH.ask(raft, out, progress);
    return progressTo(progress, progress.nextIndex, progress.inFlight, progress.silentBeats + 1);
  },

  accepted(_raft, progress, matchIndex) {
    const { id, nextIndex, inFlight, silentBeats, refusals, sending } = progress;
    const isAnswer = inFlight > 0 && matchIndex >= inFlight;
    if (matchIndex === progress.matchIndex && !isAnswer && (silentBeats === 0 || sending)) return null;
    return {
      id,
      nextIndex: Math.max(nextIndex, matchIndex + 1),
      matchIndex,
      inFlight: isAnswer ? 0 : inFlight,
      silentBeats,
      refusals,
    };
  },

  goOn: (raft, out, progress) =>
    progress.inFlight === 0 && progress.nextIndex <= lastIndex(raft.log) ? sendBatch(raft, out, progress) : progress,

  // If the follower had confirmed the entry, its disk has lost it, and nobody knows what else: nothing that it confirmed counts any more.
  refused: (raft, out, { id, refusals }, answer) => ({
    id,
    nextIndex: out.rules.backUpNext(raft.log, answer),
    matchIndex: 0,
    inFlight: 0,
    silentBeats: 0,
    refusals: refusals + 1,
  }),
};

/** The one that this server uses when it leads. */
export function flowControl(out: RaftOutput): FlowControl {
  if (out.rules.usesTracker()) return TRACKER;
  return out.options.window > 1 ? WINDOW : ONE_BATCH;
}
