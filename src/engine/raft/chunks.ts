// Large snapshots in parts (Figure 13): the follower answers each part, and the leader sends the next. Between two parts, there's room
// for other messages. A follower keeps the parts in memory: when it restarts, or follows another leader, it begins anew.
import type { Flow, InstallSnapshot, Progress, RaftState } from '../../model/raft.ts';
import { type RaftOutput, send } from './output.ts';

/**
 * Sends the leader's snapshot, or the next part. Once a part has been sent, the others come from the same snapshot, even if the leader
 * has taken a newer one.
 */
export function sendSnapshot(raft: RaftState, out: RaftOutput, progress: Progress): Progress {
  const snapshot = progress.sending?.snapshot ?? raft.snapshot;
  if (snapshot === null) return progress;
  const { id, nextIndex, matchIndex, refusals, flow } = progress;
  const message = { type: 'InstallSnapshot', term: raft.currentTerm, leaderId: out.self, snapshot, refusals } as const;
  const sent = { id, nextIndex, matchIndex, inFlight: snapshot.lastIncludedIndex, silentBeats: 0, refusals };
  const now: Progress = flow ? { ...sent, flow: snapshotFlow(out) } : sent;
  if (!progress.sending && (out.options.chunk === 0 || snapshot.bytes <= out.options.chunk)) {
    send(out, id, message);
    return now;
  }
  const offset = progress.sending?.offset ?? 0;
  const rest = snapshot.bytes - offset;
  const bytes = out.options.chunk === 0 ? rest : Math.min(out.options.chunk, rest);
  send(out, id, { ...message, part: { offset, bytes } });
  return { ...now, sending: { snapshot, offset } };
}

/** The state of a follower for which a snapshot, or a part of one, leaves now. */
export function snapshotFlow(out: RaftOutput): Flow {
  return { state: 'snapshot', sentAt: out.recorder.now };
}

/** Takes a part, if it's the next one. Returns true when the snapshot is complete; otherwise the leader is told what's missing. */
export function takePart(raft: RaftState, out: RaftOutput, request: InstallSnapshot): boolean {
  const { part, snapshot, leaderId, refusals } = request;
  if (part === undefined) return true;
  const { lastIncludedIndex: index, bytes: size } = snapshot;
  const { role } = raft;
  const before = role.kind === 'follower' && role.receiving?.index === index ? role.receiving.bytes : 0;
  const received = part.offset === before ? before + part.bytes : before;
  raft.role = { kind: 'follower', leaderId };
  if (received >= size) return true;
  raft.role = { kind: 'follower', leaderId, receiving: { index, bytes: received } };
  send(out, leaderId, { type: 'InstallSnapshotReply', term: raft.currentTerm, matchIndex: 0, refusals, received });
  return false;
}

/** A follower has the first `received` bytes of the snapshot: the leader sends the next part, unless that's on its way. */
export function sendNextPart(raft: RaftState, out: RaftOutput, progress: Progress, received: number): Progress {
  const { sending } = progress;
  if (!sending || received >= sending.snapshot.bytes) return progress;
  const offset = out.rules.nextPart(sending.offset, received);
  if (offset === sending.offset) return progress;
  return sendSnapshot(raft, out, { ...progress, sending: { snapshot: sending.snapshot, offset } });
}
