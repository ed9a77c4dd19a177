// How a leader ceases to lead without a crash: it has lost its majority (dissertation §6.2), or it hands over (§3.10).
import type { NodeId } from '../../model/ids.ts';
import { progressOf, type RaftState, type TimeoutNow } from '../../model/raft.ts';
import { startElection } from './election.ts';
import { giveUpLease } from './lease.ts';
import { lastIndex } from './log.ts';
import { note, type RaftOutput } from './output.ts';
import { setPeer } from './peers.ts';
import { preferredTo } from './priorities.ts';
import { becomeFollower } from './term.ts';
import { sendNews } from './tracker.ts';
import { abandonTransfer, handOver } from './transfer.ts';

/** A leader's election timer ran out: the next leader should have been elected by now, and a majority should have answered. */
export function checkLeadership(raft: RaftState, out: RaftOutput): void {
  const { role } = raft;
  if (role.kind !== 'leader') return;
  abandonTransfer(raft, out, 'too-late');
  const lists = out.rules.votingLists(raft.members);
  if (out.options.checkQuorum && !out.rules.hearsMajority(raft, out.self, lists))
    return becomeFollower(raft, out, null, lists.length > 1 ? 'no-joint-majority' : 'no-majority', out.self);
  const preferred = role.transferTo === undefined ? preferredTo(out.self, raft, out.options.priorities) : undefined;
  if (role.rounds) raft.role = { kind: 'leader', peers: role.peers, rounds: role.rounds };
  else raft.role = { kind: 'leader', peers: role.peers };
  if (preferred !== undefined) startTransfer(raft, out, preferred);
}

/** From now on, the leader takes no new entries. The next leader gets what it lacks as every follower does; in etcd, at once. */
export function startTransfer(raft: RaftState, out: RaftOutput, to: NodeId): void {
  const { role } = raft;
  if (role.kind !== 'leader') return;
  raft.role = { ...role, transferTo: to };
  giveUpLease(raft, out);
  out.resetElectionTimer = true;
  const next = progressOf(role, to);
  const missing = lastIndex(raft.log) - (next?.matchIndex ?? 0);
  note(out, { type: 'TransferStarted', node: out.self, rule: 'mayHandOver', to, missing });
  if (!handOver(raft, out) && next && out.rules.catchesUpAtOnce()) setPeer(raft, sendNews(raft, out, next));
}

/** TimeoutNow arrives; its term has been considered. The leader agrees, so there's no need to ask first. */
export function handleTimeoutNow(raft: RaftState, out: RaftOutput, request: TimeoutNow): void {
  if (out.rules.isStale(raft, request.term)) return;
  if (raft.role.kind !== 'candidate' || out.rules.standsAgain()) startElection(raft, out, true);
}
