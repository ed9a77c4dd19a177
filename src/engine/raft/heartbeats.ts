// Heartbeats as messages of their own, as etcd’s leader sends them (tracker.ts). In the paper, a heartbeat is an AppendEntries without
// entries. It also checks that the logs match.
import type { NodeId } from '../../model/ids.ts';
import type { Heartbeat, HeartbeatReply, RaftState } from '../../model/raft.ts';
import { commitTo, followLeader, refuse } from './appendEntries.ts';
import { lastIndex } from './log.ts';
import { type RaftOutput, send } from './output.ts';
import { setPeer } from './peers.ts';
import { hearFrom } from './replication.ts';
import { sendNews, snapshotOvertaken } from './tracker.ts';

/** Heartbeat arrives; its term has been considered. */
export function handleHeartbeat(raft: RaftState, out: RaftOutput, request: Heartbeat): void {
  const { term, leaderId, leaderCommit, round, afterSnapshot } = request;
  if (out.rules.isStale(raft, term)) {
    const append = {
      ...request,
      type: 'AppendEntries',
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries: [],
      refusals: 0,
    } as const;
    return refuse(raft, out, append, 'old-term', null, 0, 0);
  }
  if (!followLeader(raft, out, leaderId)) return;
  commitTo(raft, out, Math.min(leaderCommit, lastIndex(raft.log)));
  send(out, leaderId, {
    type: 'HeartbeatReply',
    term: raft.currentTerm,
    ...(round !== undefined && { round }),
    ...(afterSnapshot !== undefined && { afterSnapshot }),
  });
}

/** An answer to Heartbeat arrives; its term has been considered. What the follower hasn’t confirmed by now may be lost. */
export function handleHeartbeatReply(raft: RaftState, out: RaftOutput, from: NodeId, answer: HeartbeatReply): void {
  const progress = hearFrom(raft, out, from, answer);
  if (!progress || (progress.flow && progress.matchIndex >= lastIndex(raft.log))) return;
  if (progress.flow?.state === 'snapshot') {
    if (answer.afterSnapshot === progress.flow.sentAt) setPeer(raft, snapshotOvertaken(raft, out, progress));
    return;
  }
  setPeer(raft, sendNews(raft, out, progress.flow ? progress : { ...progress, inFlight: 0 }, true));
}
