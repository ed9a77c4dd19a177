// What a leader believes of its followers: matchIndex is true and only grows, nextIndex lies beyond it.
import type { NodeId } from '../../model/ids.ts';
import type { Envelope } from '../../model/message.ts';
import { type Progress, progressOf } from '../../model/raft.ts';
import { nodeOf, type ServerNode } from '../../model/world.ts';
import { lastIndex } from '../raft/log.ts';
import { agreesAt } from './agreement.ts';
import { hasLostDisk } from './election.ts';
import { alarm, type Change } from './scene.ts';

/** A leader's view of its followers has changed: I14, I15, I16 of each that changed. */
export function checkProgress(change: Change): void {
  const { was, is } = change;
  const { role, currentTerm } = is.raft;
  if (role.kind !== 'leader') return;
  const { role: old, currentTerm: oldTerm } = was.raft;
  const earlier = old.kind === 'leader' && oldTerm === currentTerm ? old.peers : [];
  for (let i = 0; i < role.peers.length; i++) {
    const now = role.peers[i] as Progress;
    if (now === earlier[i]) continue; // as most are
    const then = earlier[i]?.id === now.id ? earlier[i] : earlier.find(({ id }) => id === now.id);
    checkNext(change, now);
    const matched = then?.matchIndex ?? 0;
    if (now.matchIndex > matched) checkMatch(change, is, now.id, now.matchIndex);
    else if (now.matchIndex < matched && now.refusals === then?.refusals)
      checkMatchStays(change, now.id, matched, now.matchIndex);
  }
}

/** I15. */
function checkNext(change: Change, { id: peer, nextIndex, matchIndex }: Progress): void {
  const { is } = change;
  const end = lastIndex(is.raft.log);
  if (matchIndex < nextIndex && nextIndex <= end + 1) return;
  alarm(change, 'I15', `${is.id}>${peer}@${is.raft.currentTerm}`, [is.id, peer], nextIndex, () => ({
    code: 'next-out-of-range',
    node: is.id,
    peer,
    nextIndex,
    matchIndex,
    end,
  }));
}

/** I16. After a refusal the leader may take back what it knew: the follower has lost it. */
function checkMatchStays(change: Change, peer: NodeId, from: number, to: number): void {
  const { is } = change;
  alarm(change, 'I16', `${is.id}>${peer}@${is.raft.currentTerm}`, [is.id, peer], to, () => ({
    code: 'match-went-back',
    node: is.id,
    term: is.raft.currentTerm,
    peer,
    from,
    to,
  }));
}

/** I14, of one follower. In another term than the leader's it may have gone other ways since. */
function checkMatch(change: Change, leader: ServerNode, peer: NodeId, matchIndex: number): void {
  const follower = nodeOf(change.world, peer);
  const { currentTerm: term, log } = leader.raft;
  if (follower?.kind !== 'server' || follower.raft.currentTerm !== term) return;
  if (matchIndex === 0 || agreesAt(log, follower.raft.log, matchIndex)) return;
  alarm(change, 'I14', `${leader.id}>${peer}@${term}`, [leader.id, peer], matchIndex, () => ({
    code: 'match-untrue',
    node: leader.id,
    term,
    peer,
    matchIndex,
    end: lastIndex(follower.raft.log),
  }));
}

/** A follower has refused a request of this leader's: from now on the leader must know better (I14). */
export function checkRefusal(change: Change, { from, message }: Envelope): void {
  const { was, is } = change;
  if (was.raft.role.kind !== 'leader') return;
  if (message.type !== 'AppendEntriesReply' || message.success || message.conflictIndex === 0) return;
  const progress = progressOf(was.raft.role, from);
  if (progress?.refusals !== message.refusals) return; // an old one, seen to before
  if (progress.flow) return; // with a window it may be overtaken: the leader asks once more
  checkMatch(change, is, from, progressOf(is.raft.role, from)?.matchIndex ?? 0);
}

/**
 * A server has lost entries of its log: what the leader of its term knows of it must still be true (I14). Of what a disk has
 * lost the leader hears only when the server refuses.
 */
export function checkStillMatches(change: Change): void {
  const { world, is } = change;
  if (hasLostDisk(change)) return;
  for (const node of world.nodes) {
    if (node.kind !== 'server' || node === is || node.group !== is.group || node.raft.role.kind !== 'leader') continue;
    const matchIndex = progressOf(node.raft.role, is.id)?.matchIndex ?? 0;
    checkMatch(change, node, is.id, matchIndex);
  }
}
