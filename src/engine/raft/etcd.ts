// What etcd does differently from Figure 2, decision by decision. None of it changes what is safe: it saves messages, or keeps a good
// leader. The rest of the profile `etcd` are options that any cluster can have (`PROFILES` in model/setup.ts).
import type { LogIndex } from '../../model/ids.ts';
import type { RaftState } from '../../model/raft.ts';
import { lastIndex, lastNotAfter, latestMembers, termAt } from './log.ts';
import { PAPER, type Rules } from './rules.ts';

/** The rules of a server with the profile `etcd`, but for its bugs. */
export const ETCD: Rules = {
  ...PAPER,

  // A request of an earlier term gets no answer. Only with PreVote or CheckQuorum, a leader does: nobody else would tell it about the
  // later term, as its followers ignore the candidate that is in it.
  dropOldTerm(type, isGuarded) {
    if (type === 'AppendEntries' || type === 'Heartbeat') return !isGuarded;
    return type === 'RequestVote' || type === 'InstallSnapshot' || type === 'TimeoutNow';
  },

  // A server that follows a leader votes for nobody else in that term, even if it hasn’t voted.
  grantVote(raft, request) {
    const { role, votedFor, currentTerm } = raft;
    const follows = role.kind === 'follower' && role.leaderId !== null && request.term === currentTerm;
    return follows && votedFor === null ? 'has-leader' : PAPER.grantVote(raft, request);
  },

  // PreVote compares only the logs. That a server with a leader helps no candidate is a part of CheckQuorum, and it stays silent.
  askedWhileLed: () => 'ignore',

  // A candidate that a majority has refused doesn’t wait for its timer.
  concedeDefeat: () => true,

  // Only a follower takes TimeoutNow.
  standsAgain: () => false,

  // A transfer sends the missing entries at once, and TimeoutNow only when they have arrived (tracker.ts).
  catchesUpAtOnce: () => true,
  repeatsTimeoutNow: () => false,

  // A follower doesn’t look at entries before its commit index. It answers how far it has committed.
  skipCommitted: (raft, request) => request.prevLogIndex < raft.commitIndex,

  // Heartbeats are messages of their own, and followers hear of a commit at once (tracker.ts).
  usesTracker: () => true,

  // An answer counts as it is. Whether it’s news is for the tracker to say.
  advanceMatch: (_progress, reply) => reply.matchIndex,

  // A configuration is used when it’s applied, not when it’s in the log. A leader adds the next one only after that.
  membersThrough: (raft) => raft.lastApplied,
  isChangeDone: (raft) => raft.members.outgoing === undefined && newestConfig(raft) <= raft.lastApplied,
  mayLeaveJoint: (raft) => newestConfig(raft) === raft.members.index,

  // So a server that restarts must know what was committed, or it would go back to earlier members.
  persistCommit: () => true,

  // And a removed server may be the only one that knows of its removal.
  tellsCommitWhenGone: () => true,

  // An entry of an earlier term that isn’t applied yet could be a configuration.
  hasCommitted: ({ log, lastApplied, currentTerm }) =>
    lastApplied === lastIndex(log) || termAt(log, lastApplied + 1) === currentTerm,

  // The hint is the last entry that can agree: up to the leader’s previous entry, and of no later term.
  acceptAppend(log, request) {
    const conflict = PAPER.acceptAppend(log, request);
    if (conflict === null) return null;
    const hint = lastNotAfter(log, request.prevLogTerm, request.prevLogIndex);
    return { ...conflict, conflictIndex: hint + 1, conflictTerm: termAt(log, hint) ?? 0 };
  },

  // The leader looks for the same in its own log.
  backUpNext(log, reply) {
    const hint = reply.conflictIndex - 1;
    const agrees = reply.conflictTerm > 0 ? lastNotAfter(log, reply.conflictTerm, hint) : hint;
    return Math.max(1, Math.min(reply.prevLogIndex, agrees + 1));
  },
};

/** Index of the last configuration in the log, applied or not. */
function newestConfig(raft: RaftState): LogIndex {
  return latestMembers(raft, []).index;
}
