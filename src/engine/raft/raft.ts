// The pure core: a server's Raft takes one input at a time. It knows members, terms and logs, nothing of time or network.
import type { NodeId } from '../../model/ids.ts';
import { type Persisted, type RaftMessage, type RaftState, snapshotEnd } from '../../model/raft.ts';
import { handleAppendEntries } from './appendEntries.ts';
import { takeCommitHint } from './commitHint.ts';
import { countVote, handleRequestVote, handleRequestVoteReply, ignoresCandidate, startElection } from './election.ts';
import { handleHeartbeat, handleHeartbeatReply } from './heartbeats.ts';
import { checkLeadership, handleTimeoutNow } from './leadership.ts';
import { EMPTY_LOG, lastIndex, lastTerm, latestMembers, termAt } from './log.ts';
import { completeChange } from './memberChange.ts';
import { note, type RaftOutput } from './output.ts';
import { handlePreVote, handlePreVoteReply, startPreVote } from './preVote.ts';
import { advanceCommit, handleAppendEntriesReply } from './replication.ts';
import { PAPER, type Rules } from './rules.ts';
import { handleInstallSnapshot, handleInstallSnapshotReply } from './snapshot.ts';
import { considerTerm } from './term.ts';
import { handOver } from './transfer.ts';

/** What the disk of a brand-new server holds. */
export const BLANK: Persisted = { currentTerm: 0, votedFor: null, log: EMPTY_LOG, snapshot: null };

/** A server as it starts from its disk: a follower that knows only what is durable (§5.1, §7). */
export function startRaft(persisted: Persisted, bootstrap: readonly NodeId[], rules: Rules = PAPER): RaftState {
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

/** What must be on the disk now. */
export function persistedOf(raft: RaftState): Persisted {
  return { currentTerm: raft.currentTerm, votedFor: raft.votedFor, log: raft.log, snapshot: raft.snapshot };
}

/** The election timer ran out. */
export function timeOut(raft: RaftState, out: RaftOutput): void {
  if (raft.role.kind === 'leader') checkLeadership(raft, out);
  else if (out.options.prevote) startPreVote(raft, out);
  else startElection(raft, out);
}

/** A message arrives. First the rule for terms, then one handler a type. */
export function receive(raft: RaftState, out: RaftOutput, from: NodeId, message: RaftMessage): void {
  const { type, term } = message;
  if ((type === 'RequestVote' || type === 'PreVote') && ignoresCandidate(raft, out, message)) return;
  if (term < raft.currentTerm && out.rules.dropOldTerm(type, isGuarded(raft, out))) {
    note(out, { type: 'ReplyIgnored', node: out.self, rule: 'isStale', from, reason: 'old-sender' });
    return;
  }
  // A term that is only asked about hasn't begun, and a yes doesn't begin it.
  const isAboutFuture = type === 'PreVote' || (type === 'PreVoteReply' && message.voteGranted);
  if (!isAboutFuture) considerTerm(raft, out, term, from);
  if ('committed' in message && message.committed) takeCommitHint(raft, out, from, message.committed);
  switch (type) {
    case 'RequestVote':
      return handleRequestVote(raft, out, message);
    case 'RequestVoteReply':
      return handleRequestVoteReply(raft, out, from, message);
    case 'AppendEntries':
      return handleAppendEntries(raft, out, message);
    case 'AppendEntriesReply':
      handleAppendEntriesReply(raft, out, from, message);
      completeChange(raft, out);
      if (out.rules.repeatsTimeoutNow()) handOver(raft, out);
      return;
    case 'InstallSnapshot':
      return handleInstallSnapshot(raft, out, message);
    case 'InstallSnapshotReply':
      handleInstallSnapshotReply(raft, out, from, message);
      return completeChange(raft, out);
    case 'PreVote':
      return handlePreVote(raft, out, message);
    case 'PreVoteReply':
      return handlePreVoteReply(raft, out, from, message);
    case 'Heartbeat':
      return handleHeartbeat(raft, out, message);
    case 'HeartbeatReply':
      handleHeartbeatReply(raft, out, from, message);
      return completeChange(raft, out);
    case 'TimeoutNow':
      return handleTimeoutNow(raft, out, message);
    case 'ReadIndex':
    case 'ReadIndexReply':
      return; // the server knows its clients
    default:
      message satisfies never; // a message type is missing above
  }
}

/** With PreVote or CheckQuorum, this server's elections don't tell an old leader of a later term. A witness has no elections. */
function isGuarded({ members }: RaftState, { self, options }: RaftOutput): boolean {
  return options.prevote || options.checkQuorum || members.witnesses?.includes(self) === true;
}

/** A write has become durable: a candidate may count its own vote, a leader its own copy. */
export function persisted(raft: RaftState, out: RaftOutput, written: Persisted): void {
  const index = lastIndex(written.log);
  // The same index and term hold the same prefix (Log Matching); a log that was cut since is not vouched for.
  const known = index <= raft.log.base || termAt(raft.log, index) === lastTerm(written.log);
  if (known && index > raft.durableIndex) raft.durableIndex = Math.min(index, lastIndex(raft.log));
  if (written.currentTerm !== raft.currentTerm) return;
  if (raft.role.kind === 'candidate' && written.votedFor === out.self) countVote(raft, out, out.self, true);
  if (raft.role.kind === 'leader') advanceCommit(raft, out);
  completeChange(raft, out);
}
