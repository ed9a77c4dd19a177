// Changes of the members (dissertation ch. 4): one voter at a time, or several by joint consensus (§6).
import type { NodeId } from '../../model/ids.ts';
import {
  afterChange,
  type Configuration,
  enterJoint,
  everyone,
  leaveJoint,
  type MemberChange,
  mayLead,
  partOf,
  voterChanges,
  withLeaving,
} from '../../model/members.ts';
import type { Entry, RaftState } from '../../model/raft.ts';
import type { CommandRefusal } from '../../model/refusal.ts';
import { adoptMembers } from './members.ts';
import type { RaftOutput } from './output.ts';
import { meetMembers, propose } from './replication.ts';
import { becomeFollower } from './term.ts';

/** A leader changes the members. Returns why it can't, or null when the new configuration is in its log. */
export function changeMembers(raft: RaftState, out: RaftOutput, change: MemberChange): CommandRefusal | null {
  const { members } = raft;
  const next = afterChange(members, change);
  const refusal = whyNot(raft, out, change) ?? whyStuck(next, out.self);
  if (refusal !== null) return refusal;
  const isJoint = out.rules.needsJoint(voterChanges(members, next));
  return proposeMembers(raft, out, isJoint ? enterJoint(members, next) : next)
    ? null
    : { code: 'handing-over', node: out.self };
}

function proposeMembers(raft: RaftState, out: RaftOutput, next: Configuration): Entry | null {
  return propose(raft, out, { type: 'config', ...withLeaving(raft.members, next) });
}

function whyNot(raft: RaftState, out: RaftOutput, { add, as, remove }: MemberChange): CommandRefusal | null {
  const { members } = raft;
  const { self: node } = out;
  if (!out.rules.hasCommitted(raft)) return { code: 'must-commit-first', node };
  if (!out.rules.isChangeDone(raft)) return { code: 'must-complete-change', node };
  const stranger = remove.find((id) => !everyone(members).includes(id));
  if (stranger !== undefined) return { code: 'not-a-member', node, member: stranger };
  const same = add.find((id) => partOf(members, id) === as);
  if (same !== undefined) return { code: 'already-member', node, member: same, as };
  const late = add.find((id) => as !== 'learner' && !out.rules.isCaughtUp(raft, id));
  return late === undefined ? null : { code: 'not-caught-up', node, member: late, obstacle: null };
}

/**
 * If only witnesses had a committed entry, nobody could be elected. This can't happen while there are more other voters, not even where the
 * old members commit the change (etcd), and one of those is leaving.
 */
function whyStuck({ voters, witnesses = [] }: Configuration, node: NodeId): CommandRefusal | null {
  if (voters.length === 0) return { code: 'last-voter', node };
  return 2 * witnesses.length < voters.length ? null : { code: 'too-many-witnesses', node };
}

/**
 * A configuration has been applied. In etcd, it’s used only from now on: the leader counts again how far the log is committed, and
 * sends the new members something at once. In the paper, it has been in use for long.
 */
export function configApplied(raft: RaftState, out: RaftOutput): void {
  const { index } = raft.members;
  adoptMembers(raft, out);
  if (raft.members.index === index) return;
  meetMembers(raft, out);
  completeChange(raft, out);
}

/**
 * After a commit, a leader completes the change that it has just committed: it ends joint consensus, or steps down if it may
 * no longer lead (dissertation §4.2.2, §4.3).
 */
export function completeChange(raft: RaftState, out: RaftOutput): void {
  const { role, members } = raft;
  if (role.kind !== 'leader' || members.index === 0) return;
  if (members.outgoing !== undefined) {
    if (out.rules.mayLeaveJoint(raft)) proposeMembers(raft, out, leaveJoint(members));
  } else if (members.index <= raft.commitIndex && !mayLead(members, out.self)) {
    const part = partOf(members, out.self);
    becomeFollower(raft, out, null, part === 'learner' || part === 'witness' ? part : 'removed', out.self);
  }
}
