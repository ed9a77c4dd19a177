// The follower's side of replication (§5.3): how AppendEntries changes the log and the commit index.

import type { LogIndex, NodeId } from '../../model/base/ids.ts';
import { slice } from '../../model/base/list.ts';
import type { AppendEntries, RaftState } from '../../model/raft/raft.ts';
import { appendReplies, OLD_TERM } from './appendReply.ts';
import { recordAppend } from './decisionEvents.ts';
import { appendEntry, lastIndex, termAt, truncateFrom } from './log.ts';
import { updateMembers } from './members.ts';
import { type RaftOutput, recordDecision } from './output.ts';
import { becomeFollower } from './term.ts';

/** Handles AppendEntries. The caller has already adopted a higher term. */
export function handleAppendEntries(raft: RaftState, out: RaftOutput, request: AppendEntries): void {
  const { accept, refuse } = appendReplies(raft, out, request);
  if (out.rules.isStale(raft, request.term)) return refuse(OLD_TERM);
  if (!followLeader(raft, out, request.leaderId)) return;
  if (out.rules.skipCommitted(raft, request)) return accept(raft.commitIndex);

  const conflict = out.rules.acceptAppend(raft.log, request);
  if (conflict) return refuse(conflict);

  const added = storeEntries(raft, out, request);
  const matchIndex = out.rules.lastConfirmed(raft.log, request);
  recordAppend(raft, out, request, added, matchIndex);
  accept(matchIndex);
  advanceFollowerCommit(raft, out, Math.min(out.rules.followCommit(raft, request), lastIndex(raft.log)));
}

/** Follows this term's leader and resets the election timer. Returns false if this server is the leader itself. */
export function followLeader(raft: RaftState, out: RaftOutput, leaderId: NodeId): boolean {
  if (raft.role.kind === 'leader') return false; // two leaders in one term: Raft has no rule for this, and the checks report it
  if (raft.role.kind === 'candidate') becomeFollower(raft, out, leaderId, 'leader-exists', leaderId);
  else if (raft.role.leaderId !== leaderId) raft.role = { kind: 'follower', leaderId };
  out.resetElectionTimer = true;
  out.heardLeader = true;
  return true;
}

/** Raises a follower's commit index to `commit`, if that is higher. */
export function advanceFollowerCommit(raft: RaftState, out: RaftOutput, commit: LogIndex): void {
  if (commit <= raft.commitIndex) return;
  const from = raft.commitIndex;
  raft.commitIndex = commit;
  recordDecision(out, {
    type: 'CommitAdvanced',
    node: out.self,
    rule: 'followCommit',
    from,
    to: commit,
    term: termAt(raft.log, commit) ?? 0,
    currentTerm: raft.currentTerm,
    holders: [],
    needed: 0,
    voters: raft.members.voters.length,
  });
}

/** Deletes conflicting entries and appends new ones. Returns the number of appended entries. */
function storeEntries(raft: RaftState, out: RaftOutput, request: AppendEntries): number {
  const fresh = request.prevLogIndex >= raft.log.base; // none of the request's entries is compacted here
  const entries = fresh ? request.entries : request.entries.filter((e) => e.index > raft.log.base);
  const conflict = out.rules.findConflict(raft.log, request, entries);
  if (conflict !== null) {
    const end = lastIndex(raft.log);
    recordDecision(out, {
      type: 'EntriesTruncated',
      node: out.self,
      rule: 'findConflict',
      from: conflict,
      to: end,
      ownTerm: termAt(raft.log, conflict) ?? 0,
      leaderTerm: entries.find((e) => e.index === conflict)?.term ?? 0,
      deleted: slice(raft.log.entries, conflict - raft.log.base - 1, raft.log.entries.size),
    });
    raft.log = truncateFrom(raft.log, conflict);
    raft.durableIndex = Math.min(raft.durableIndex, conflict - 1);
    if (raft.members.index >= conflict) updateMembers(raft, out);
    out.persist = true;
  }
  let added = 0;
  for (const entry of entries) {
    if (entry.index <= lastIndex(raft.log)) continue;
    raft.log = appendEntry(raft.log, entry);
    if (entry.op.type === 'config') updateMembers(raft, out);
    added++;
  }
  if (added > 0) out.persist = true;
  return added;
}
