// Changes of the members: one at a time, old and new majorities that share a server, and a leader that has already committed.

import type { NodeId } from '../../model/ids.ts';
import { everyVoter, type Members, votingLists } from '../../model/members.ts';
import { firstMembers } from '../../model/processes.ts';
import { majority } from '../../model/quorum.ts';
import { entryAt, lastIndex, latestMembers, termAt } from '../raft/log.ts';
import { rulesWith } from '../raft/rulesOf.ts';
import { alarm, type Change } from './scene.ts';

/** A server uses another configuration, or its log has changed: I28, and of a leader I26, I27 and I29. */
export function checkMembers(change: Change): void {
  const { was, is } = change;
  const { members } = is.raft;
  if (members !== was.raft.members || change.kept < members.index || hasNewConfig(change)) checkFollowsLog(change);
  if (members === was.raft.members || is.raft.role.kind !== 'leader' || members.index === 0) return;
  checkOverlap(change, members);
  checkOneChange(change);
  checkOwnTermFirst(change, members);
}

function hasNewConfig({ is, kept }: Change): boolean {
  const { log } = is.raft;
  for (let i = Math.max(kept, log.base) + 1; i <= lastIndex(log); i++)
    if (entryAt(log, i)?.op.type === 'config') return true;
  return false;
}

/** I28. */
function checkFollowsLog(change: Change): void {
  const { raft, id } = change.is;
  const { index } = latestMembers(raft, [], rulesWith([], change.world.setup.profile).membersThrough(raft));
  if (index === raft.members.index) return;
  alarm(change, 'I28', id, [id], index, () => ({
    code: 'config-not-newest',
    node: id,
    used: raft.members.index,
    newest: index,
  }));
}

/** I27. */
function checkOverlap(change: Change, members: Members): void {
  const { raft, id, group } = change.is;
  const before = latestMembers(raft, firstMembers(change.world.processes, group), members.index - 1);
  const lists = votingLists(members);
  if (votingLists(before).some((old) => lists.some((now) => alwaysOverlap(old, now)))) return;
  alarm(change, 'I27', members.index, [id], members.index, () => ({
    code: 'majorities-apart',
    node: id,
    before: everyVoter(before),
    after: everyVoter(members),
  }));
}

/** Does every majority of one list share a server with every majority of the other? */
function alwaysOverlap(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  const common = a.filter((id) => b.includes(id)).length;
  // So many of the common servers does a majority need at least.
  const [ofA, ofB] = [a, b].map(({ length }) => Math.max(0, majority(length) - (length - common))) as [number, number];
  return ofA + ofB > common;
}

/** I26. */
function checkOneChange(change: Change): void {
  const { is, history } = change;
  const { log } = is.raft;
  const open: number[] = [];
  for (let i = Math.max(history.committed.size, log.base) + 1; i <= lastIndex(log); i++)
    if (entryAt(log, i)?.op.type === 'config') open.push(i);
  const [first, last] = [open[0], open.at(-1)];
  if (first === undefined || last === undefined || first === last) return;
  alarm(change, 'I26', `${is.id}@${is.raft.currentTerm}`, [is.id], last, () => ({
    code: 'changes-overlap',
    node: is.id,
    term: is.raft.currentTerm,
    first,
    second: last,
  }));
}

/** I29. In etcd, a configuration is used only when it’s committed, so this can’t do any harm. */
function checkOwnTermFirst(change: Change, members: Members): void {
  if (change.world.setup.profile === 'etcd') return;
  const { id, raft } = change.is;
  const { currentTerm: term, log, commitIndex } = raft;
  if (termAt(log, members.index) !== term) return; // it was another leader's change
  if (termAt(log, Math.min(commitIndex, members.index - 1)) === term) return;
  alarm(change, 'I29', `${id}@${term}`, [id], members.index, () => ({
    code: 'change-too-early',
    node: id,
    term,
    index: members.index,
  }));
}
