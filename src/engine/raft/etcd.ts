// The rules in which etcd differs from Figure 2. They save messages or keep a good leader, and don't affect safety. The rest of
// the `etcd` profile is ordinary setup options (`PROFILES` in model/scenario/setup.ts).
import type { LogIndex } from '../../model/base/ids.ts';
import type { RaftState } from '../../model/raft/raft.ts';
import { lastIndex, lastIndexWithTermAtMost, latestMembers, termAt } from './log.ts';
import { PAPER_RULES, type Rules } from './rules.ts';

/** The rules of a server with the `etcd` profile, before any bugs are applied. */
export const ETCD_RULES: Rules = {
  ...PAPER_RULES,

  // Requests of an earlier term get no reply. With PreVote or CheckQuorum, an old leader does get one, because its followers
  // ignore candidates and it wouldn't learn the new term otherwise.
  dropOldTerm(type, isGuarded) {
    if (type === 'AppendEntries' || type === 'Heartbeat') return !isGuarded;
    return type === 'RequestVote' || type === 'InstallSnapshot' || type === 'TimeoutNow';
  },

  // A server that follows a leader votes for nobody else in that term, even if it hasn’t voted.
  grantVote(raft, request) {
    const { role, votedFor, currentTerm } = raft;
    const follows = role.kind === 'follower' && role.leaderId !== null && request.term === currentTerm;
    return follows && votedFor === null ? 'has-leader' : PAPER_RULES.grantVote(raft, request);
  },

  // PreVote compares only the logs. A server with a leader ignores the request, and only if CheckQuorum is on.
  askedWhileLed: () => 'ignore',

  // A candidate that a majority has refused steps down at once.
  concedeDefeat: () => true,

  // Only a follower acts on TimeoutNow.
  standsAgain: () => false,

  // A transfer sends the missing entries at once, and TimeoutNow only when they have arrived (tracker.ts).
  catchesUpAtOnce: () => true,
  repeatsTimeoutNow: () => false,

  // A follower ignores a request that starts before its commit index, and replies with that index.
  skipCommitted: (raft, request) => request.prevLogIndex < raft.commitIndex,

  // Heartbeats are messages of their own, and followers hear of a commit at once (tracker.ts).
  usesTracker: () => true,

  // The reply's matchIndex is used unchanged. The tracker detects outdated replies.
  advanceMatch: (_progress, reply) => reply.matchIndex,

  // A configuration takes effect when it's applied, not when it's appended. Only then may a leader add the next one.
  membersThrough: (raft) => raft.lastApplied,
  isChangeDone: (raft) => raft.members.outgoing === undefined && newestConfig(raft) <= raft.lastApplied,
  mayLeaveJoint: (raft) => newestConfig(raft) === raft.members.index,

  // The commit index is persisted. Otherwise a restarted server would go back to an earlier configuration.
  persistCommit: () => true,

  // A removed server sends its commit index with refused votes, because only it may know of its removal.
  tellsCommitWhenGone: () => true,

  // A membership change waits until all entries of earlier terms are applied, because one could be a configuration.
  hasCommitted: ({ log, lastApplied, currentTerm }) =>
    lastApplied === lastIndex(log) || termAt(log, lastApplied + 1) === currentTerm,

  // The conflict hint is the last entry at or before prevLogIndex whose term is at most prevLogTerm.
  acceptAppend(log, request) {
    const conflict = PAPER_RULES.acceptAppend(log, request);
    if (conflict === null) return null;
    const hint = lastIndexWithTermAtMost(log, request.prevLogTerm, request.prevLogIndex);
    return { ...conflict, conflictIndex: hint + 1, conflictTerm: termAt(log, hint) ?? 0, isEtcdHint: true };
  },

  // The leader searches its own log for the last entry at or before the hint whose term is at most the hint's.
  backUpNext(log, reply) {
    const hint = reply.conflictIndex - 1;
    const agrees = reply.conflictTerm > 0 ? lastIndexWithTermAtMost(log, reply.conflictTerm, hint) : hint;
    return Math.max(1, Math.min(reply.prevLogIndex, agrees + 1));
  },
};

/** Index of the last configuration in the log, applied or not. */
export function newestConfig(raft: RaftState): LogIndex {
  return latestMembers(raft, []).index;
}
