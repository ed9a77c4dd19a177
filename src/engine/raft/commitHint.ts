// With etcd's rules, a configuration counts only when it's committed. If a leader commits its own removal and nobody else hears of that,
// the others still need its vote, and it refuses because its log is longer. So its refusal says what is committed. etcd avoids most of
// this by letting a removed leader lead on; raft-rs, its port for TiKV, sends the commit index with votes as is done here.
import type { NodeId } from '../../model/ids.ts';
import { everyVoter } from '../../model/members.ts';
import type { LogEnd, RaftState } from '../../model/raft.ts';
import { commitTo } from './appendEntries.ts';
import { termAt } from './log.ts';
import type { RaftOutput } from './output.ts';
import type { VoteRefusal } from './rules/figure2.ts';
import { becomeFollower } from './term.ts';

/** What a server adds to its answer to a candidate. */
export function commitHint(raft: RaftState, out: RaftOutput, refusal: VoteRefusal | null): { committed?: LogEnd } {
  const { members, commitIndex, log } = raft;
  const hasLeft = members.index > 0 && !everyVoter(members).includes(out.self);
  if (refusal !== 'log-behind' || !hasLeft || !out.rules.tellsCommitWhenGone()) return {};
  return { committed: { index: commitIndex, term: termAt(log, commitIndex) ?? 0 } };
}

/** A candidate that has the entry commits it, and stands again later, among the new members. */
export function takeCommitHint(raft: RaftState, out: RaftOutput, from: NodeId, { index, term }: LogEnd): void {
  if (raft.role.kind === 'leader' || index <= raft.commitIndex || termAt(raft.log, index) !== term) return;
  if (raft.role.kind === 'candidate') becomeFollower(raft, out, null, 'voter-left', from);
  commitTo(raft, out, index);
}
