// What leading or standing for election in a term means for the logs of the other servers.
import { voteOf } from '../../model/ghost.ts';
import type { NodeId, Term } from '../../model/ids.ts';
import { at } from '../../model/list.ts';
import { votingLists } from '../../model/members.ts';
import { hasMajority } from '../../model/quorum.ts';
import { nodeOf, type ServerNode } from '../../model/world.ts';
import { lastIndex, lastOfTerm, lastTerm } from '../raft/log.ts';
import { alarm, type Change } from './scene.ts';

/** A server leads or stands in a new term: I17, I18. */
export function checkStanding(change: Change): void {
  const { is, world } = change;
  const { role, currentTerm } = is.raft;
  if (role.kind === 'follower') return;
  for (const other of world.nodes) {
    if (other.kind !== 'server' || other === is || other.group !== is.group) continue;
    if (lastTerm(other.raft.log) < currentTerm) continue;
    if (role.kind === 'leader') checkNewest(change, is, other);
    else checkNoEntryYet(change, is, other);
  }
}

/** I19. A server leads. If it has just been elected, it had the votes of a majority. Some of those servers can be in a later term by now. */
export function checkElected(change: Change): void {
  const { was, is, world, events } = change;
  if (!events.some((event) => event.type === 'BecameLeader' && event.node === is.id)) return;
  const { currentTerm: term } = is.raft;
  const hasVoted = (id: NodeId) => {
    const voter = nodeOf(world, id);
    if (voter?.kind !== 'server') return false;
    return voter.raft.currentTerm > term || (voter.raft.currentTerm === term && voter.raft.votedFor === is.id);
  };
  const lists = votingLists(was.raft.members);
  if (hasMajority(lists, hasVoted)) return;
  alarm(change, 'I19', `${is.id}@${term}`, [is.id], null, () => {
    const voters = [...new Set(lists.flat())];
    const gone = voters
      .filter((id) => voteOf(at(change.history.terms, term), id) === is.id && !hasVoted(id))
      .map((voter) => ({ voter, votedFor: voteNow(world, voter, term) }));
    return {
      code: 'too-few-votes',
      node: is.id,
      term,
      votes: voters.filter(hasVoted).length,
      voters: voters.length,
      gone,
    };
  });
}

/** Whom a server says that it has voted for in this term. */
function voteNow(world: Change['world'], id: NodeId, term: Term): NodeId | null {
  const voter = nodeOf(world, id);
  return voter?.kind === 'server' && voter.raft.currentTerm === term ? voter.raft.votedFor : null;
}

/** A server's log has changed: is it ahead of the leader of its last term, or does somebody still stand in that term? I17, I18. */
export function checkAgainst(change: Change, other: ServerNode): void {
  const { is } = change;
  if (other.raft.currentTerm !== lastTerm(is.raft.log)) return;
  if (other.raft.role.kind === 'leader') checkNewest(change, other, is);
  else if (other.raft.role.kind === 'candidate') checkNoEntryYet(change, other, is);
}

/** I17. Only the leader of a term makes entries of it. */
function checkNewest(change: Change, leader: ServerNode, { id, raft }: ServerNode): void {
  const { currentTerm: term, log } = leader.raft;
  const index = lastOfTerm(raft.log, term, lastIndex(raft.log));
  if (index === null || index <= lastIndex(log)) return;
  alarm(change, 'I17', `${leader.id}@${term}`, [leader.id, id], index, () => ({
    code: 'entry-beyond-leader',
    node: leader.id,
    term,
    holder: id,
    index,
    end: lastIndex(log),
  }));
}

/**
 * I18. Who could still win hasn't lost to the one that made the entry. Only until the first change of the members: a server with an
 * old configuration may believe that it could win.
 */
function checkNoEntryYet(change: Change, candidate: ServerNode, other: ServerNode): void {
  const { raft, id } = candidate;
  const { role, currentTerm: term, members } = raft;
  if (role.kind !== 'candidate' || role.asksFirst) return;
  const index = lastOfTerm(other.raft.log, term, lastIndex(other.raft.log));
  if (index === null || change.history.configs.size > 0 || members.index > 0 || other.raft.members.index > 0) return;
  const mayVote = (voter: NodeId) => role.votes[voter] || mayVoteFor(change, voter, id, term);
  if (!hasMajority(votingLists(members), mayVote)) return;
  alarm(change, 'I18', `${id}@${term}`, [id, other.id], index, () => ({
    code: 'entry-before-election',
    node: id,
    term,
    holder: other.id,
    index,
  }));
}

/** May a server still vote for a candidate, or has it done so? */
function mayVoteFor({ world }: Change, voter: NodeId, candidate: NodeId, term: Term): boolean {
  const server = nodeOf(world, voter);
  if (server?.kind !== 'server') return false;
  const { currentTerm, votedFor } = server.raft;
  return currentTerm < term || (currentTerm === term && (votedFor === null || votedFor === candidate));
}
