// Durable before spoken (I22): what a server says of itself is on its disk by then, and it counts itself no further.
import type { NodeId, Term } from '../../model/ids.ts';
import type { Persisted } from '../../model/raft.ts';
import { lastIndex, termAt } from '../raft/log.ts';
import { sameTerm } from './agreement.ts';
import { checkVote } from './election.ts';
import { alarm, type Change } from './scene.ts';

/** The server has granted a vote: in a reply, or to itself. It's remembered, too (I2). */
export function checkVoteSent(change: Change, term: Term, candidate: NodeId): void {
  checkVote(change, term, candidate);
  checkVoteDurable(change, term, candidate);
}

/** On the disk is that vote, or already a later term, in which it is not asked for any more. */
function checkVoteDurable(change: Change, term: number, candidate: string): void {
  const { is } = change;
  const { currentTerm, votedFor } = is.disk.durable;
  if (currentTerm > term || (currentTerm === term && votedFor === candidate)) return;
  alarm(change, 'I22', is.id, [is.id], null, () => ({
    code: 'vote-not-on-disk',
    node: is.id,
    term,
    candidate,
    storedTerm: currentTerm,
    storedVote: votedFor,
  }));
}

/** On the disk are those entries, or already a later term: then the memory it was said from has moved on, and crashed with it. */
export function checkEntriesDurable(change: Change, term: number, through: number): void {
  const { is } = change;
  const { durable } = is.disk;
  if (durable.currentTerm > term || (durable.currentTerm === term && isDurable(change, durable, through))) return;
  alarm(change, 'I22', is.id, [is.id], through, () => {
    const said = { node: is.id, term, through };
    const end = lastIndex(durable.log);
    if (end < through) return { code: 'confirmed-beyond-disk', ...said, end };
    if (durable.currentTerm < term) return { code: 'confirmed-before-term', ...said, storedTerm: durable.currentTerm };
    return { code: 'confirmed-other-entry', ...said, entryTerm: termAt(durable.log, through) ?? 0 };
  });
}

/** Does the disk hold the log through an index? Memory of a later term may have moved on from what was said in an earlier one. */
function isDurable({ is }: Change, { log, currentTerm }: Persisted, through: number): boolean {
  if (through > lastIndex(log)) return false;
  if (log === is.raft.log || is.raft.currentTerm > currentTerm) return true;
  return sameTerm(log, is.raft.log, through);
}

/** A leader counts its own copy no further than its disk. */
export function checkOwnCopy(change: Change): void {
  const { is } = change;
  const { durableIndex, currentTerm, role } = is.raft;
  if (role.kind !== 'leader' || isDurable(change, is.disk.durable, durableIndex)) return;
  alarm(change, 'I22', is.id, [is.id], durableIndex, () => ({
    code: 'counted-beyond-disk',
    node: is.id,
    term: currentTerm,
    through: durableIndex,
    end: lastIndex(is.disk.durable.log),
  }));
}
