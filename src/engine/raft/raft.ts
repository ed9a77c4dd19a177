// The Raft core: handles one input at a time. It knows members, terms and logs, but has no timers or network.
import type { NodeId } from '../../model/base/ids.ts';
import { type PersistentState, type RaftMessage, type RaftState, snapshotEnd } from '../../model/raft/raft.ts';
import { handleAppendEntries } from './appendEntries.ts';
import { countVote, handleRequestVote, handleRequestVoteReply, ignoresCandidate, startElection } from './election.ts';
import { handleHeartbeat, handleHeartbeatReply } from './heartbeats.ts';
import { checkLeadership, handleTimeoutNow } from './leadership.ts';
import { EMPTY_LOG, lastIndex, lastTerm, latestMembers, termAt } from './log.ts';
import { completeMemberChange } from './memberChange.ts';
import { type RaftOutput, recordDecision } from './output.ts';
import { handlePreVote, handlePreVoteReply, startPreVote } from './preVote.ts';
import { advanceCommit, handleAppendEntriesReply } from './replication.ts';
import { PAPER_RULES, type Rules } from './rules.ts';
import { handleInstallSnapshot, handleInstallSnapshotReply } from './snapshot.ts';
import { adoptHigherTerm } from './term.ts';
import { trySendTimeoutNow } from './transfer.ts';

/** What the disk of a brand-new server holds. */
export const BLANK_DISK: PersistentState = { currentTerm: 0, votedFor: null, log: EMPTY_LOG, snapshot: null };

/** Creates a server's Raft state from its disk: a follower that knows only what was persisted (§5.1, §7). */
export function startRaft(
  persisted: PersistentState,
  bootstrap: readonly NodeId[],
  rules: Rules = PAPER_RULES,
): RaftState {
  const { currentTerm, votedFor, log, snapshot } = persisted;
  const raft: RaftState = {
    currentTerm,
    votedFor,
    log,
    snapshot,
    commitIndex: snapshotEnd(persisted),
    lastApplied: snapshotEnd(persisted),
    role: { kind: 'follower', leaderId: null },
    durableIndex: lastIndex(log),
    members: { voters: bootstrap, index: 0 },
  };
  raft.members = latestMembers(raft, bootstrap, rules.membersThrough(raft));
  return raft;
}

/** Returns the part of the Raft state that must be persisted. */
export function persistentStateOf(raft: RaftState): PersistentState {
  return { currentTerm: raft.currentTerm, votedFor: raft.votedFor, log: raft.log, snapshot: raft.snapshot };
}

/** Handles an election timeout. */
export function handleElectionTimeout(raft: RaftState, out: RaftOutput): void {
  if (raft.role.kind === 'leader') checkLeadership(raft, out);
  else if (out.options.prevote) startPreVote(raft, out);
  else startElection(raft, out);
}

/** Handles a Raft message: applies the rule for terms, then calls the handler of its type. */
export function handleRaftMessage(raft: RaftState, out: RaftOutput, from: NodeId, message: RaftMessage): void {
  const { type, term } = message;
  if ((type === 'RequestVote' || type === 'PreVote') && ignoresCandidate(raft, out, message)) return;
  if (term < raft.currentTerm && out.rules.dropOldTerm(type, isGuarded(raft, out))) {
    recordDecision(out, { type: 'ReplyIgnored', node: out.self, rule: 'isStale', from, reason: 'old-sender' });
    return;
  }
  // The term in a PreVote, or in a granted reply, is only a proposal. It must not be adopted.
  const isAboutFuture = type === 'PreVote' || (type === 'PreVoteReply' && message.voteGranted);
  if (!isAboutFuture) adoptHigherTerm(raft, out, term, from);
  switch (type) {
    case 'RequestVote':
      return handleRequestVote(raft, out, message);
    case 'RequestVoteReply':
      return handleRequestVoteReply(raft, out, from, message);
    case 'AppendEntries':
      return handleAppendEntries(raft, out, message);
    case 'AppendEntriesReply':
      handleAppendEntriesReply(raft, out, from, message);
      completeMemberChange(raft, out);
      if (out.rules.repeatsTimeoutNow()) trySendTimeoutNow(raft, out);
      return;
    case 'InstallSnapshot':
      return handleInstallSnapshot(raft, out, message);
    case 'InstallSnapshotReply':
      handleInstallSnapshotReply(raft, out, from, message);
      return completeMemberChange(raft, out);
    case 'PreVote':
      return handlePreVote(raft, out, message);
    case 'PreVoteReply':
      return handlePreVoteReply(raft, out, from, message);
    case 'Heartbeat':
      return handleHeartbeat(raft, out, message);
    case 'HeartbeatReply':
      handleHeartbeatReply(raft, out, from, message);
      return completeMemberChange(raft, out);
    case 'TimeoutNow':
      return handleTimeoutNow(raft, out, message);
    case 'ReadIndex':
    case 'ReadIndexReply':
      return; // the server handles reads (process/reads.ts)
    default:
      message satisfies never; // fails to compile if a message type has no case
  }
}

/** Returns true if this server's elections won't tell an old leader of a later term: with PreVote or CheckQuorum, or as a witness. */
function isGuarded({ members }: RaftState, { self, options }: RaftOutput): boolean {
  return options.prevote || options.checkQuorum || members.witnesses?.includes(self) === true;
}

/**
 * Handles a finished disk write: a candidate counts its own vote, and a leader its own copy of the entries. The leader
 * then goes on with a membership change, unless `isChangeHeld`, which is asked after the counting.
 */
export function handlePersisted(
  raft: RaftState,
  out: RaftOutput,
  written: PersistentState,
  isChangeHeld?: () => boolean,
): void {
  const index = lastIndex(written.log);
  // An equal index and term mean an equal prefix (Log Matching). If the log was truncated since, the write doesn't count.
  const known = index <= raft.log.base || termAt(raft.log, index) === lastTerm(written.log);
  if (known && index > raft.durableIndex) raft.durableIndex = Math.min(index, lastIndex(raft.log));
  if (written.currentTerm !== raft.currentTerm) return;
  if (raft.role.kind === 'candidate' && written.votedFor === out.self) countVote(raft, out, out.self, true);
  if (raft.role.kind === 'leader') advanceCommit(raft, out);
  if (!isChangeHeld?.()) completeMemberChange(raft, out);
}
