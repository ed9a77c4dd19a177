// Which configuration a server uses: the newest in its log (dissertation §4.1).
import { everyone, mayLead } from '../../model/members.ts';
import { progressOf, type RaftState } from '../../model/raft.ts';
import { latestMembers } from './log.ts';
import type { RaftOutput } from './output.ts';
import { confirmRound } from './readIndex.ts';
import { abandonTransfer } from './transfer.ts';

/** The log has changed, or what is applied of it. */
export function adoptMembers(raft: RaftState, out: RaftOutput): void {
  const members = latestMembers(raft, out.bootstrap, out.rules.membersThrough(raft));
  if (members.index === raft.members.index) return;
  raft.members = members;
  countAgain(raft, out);
}

/**
 * Whatever a leader waits for depends on the members. Commits are counted again as soon as the new configuration is on its disk, or in
 * etcd when it's applied (memberChange.ts). A candidate waits for a majority, too, but its members don't change: it would follow first.
 */
function countAgain(raft: RaftState, out: RaftOutput): void {
  if (raft.role.kind !== 'leader') return;
  const { transferTo } = raft.role;
  if (out.options.checkQuorum) countNewAsHeard(raft, out);
  confirmRound(raft, out);
  if (transferTo !== undefined && !mayLead(raft.members, transferTo)) abandonTransfer(raft, out, 'cannot-lead');
}

/** With CheckQuorum, a leader counts new members as heard at first, as etcd does: they haven't had the time to answer. */
function countNewAsHeard(raft: RaftState, out: RaftOutput): void {
  const { role, members } = raft;
  if (role.kind !== 'leader') return;
  const added = everyone(members).filter((id) => id !== out.self && !progressOf(role, id));
  if (added.length > 0) raft.role = { ...role, answered: [...(role.answered ?? []), ...added] };
}
