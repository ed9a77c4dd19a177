// Known bugs as replaced rules. Each is what somebody really wrote; the texts that describe them are wording/bugs.ts.
import type { ShardBugId } from '../../model/bugGroups.ts';
import type { JobBugId } from '../../model/mapreduce.ts';
import { everyVoter } from '../../model/members.ts';
import { type Log, type RequestVote, snapshotEnd } from '../../model/raft.ts';
import type { BugId } from '../../model/setup.ts';
import { lastIndex, lastTerm, truncateFrom } from './log.ts';
import { PAPER, type Rules } from './rules.ts';

/** What each bug of a Raft server puts in the place of the paper's rule. */
type Bugs = Readonly<Record<Exclude<BugId, JobBugId | ShardBugId>, Partial<Rules>>>;

/** Votes by another comparison of the two logs. */
function votesIf(isUpToDate: (log: Log, request: RequestVote) => boolean): Partial<Rules> {
  return {
    grantVote(raft, request) {
      const refusal = PAPER.grantVote(raft, { ...request, lastLogTerm: Number.POSITIVE_INFINITY });
      return refusal ?? (isUpToDate(raft.log, request) ? null : 'log-behind');
    },
  };
}

export const BUGS: Bugs = {
  // Figure 8: copies on a majority are taken for commitment whatever the entry's term.
  'commit-old-term': { mayCommit: () => true },

  // Forgets that it has voted in this term.
  'vote-twice': {
    grantVote: (raft, request) => PAPER.grantVote({ ...raft, votedFor: null }, request),
  },

  // The vote is not among what a restart reads back.
  'vote-not-durable': { recallState: (persisted) => ({ ...persisted, votedFor: null }) },

  // The vote is free again as soon as the leader of the term is known.
  'vote-cleared': {
    grantVote(raft, request) {
      const { role } = raft;
      const isLed = role.kind === 'follower' && role.leaderId !== null;
      return PAPER.grantVote(isLed ? { ...raft, votedFor: null } : raft, request);
    },
  },

  // Votes for anybody of a high enough term, however old the log.
  'no-log-check': votesIf(() => true),

  // The longer log wins, whatever the terms in it.
  'longer-log-wins': votesIf((log, request) => request.lastLogIndex >= lastIndex(log)),

  // The higher last term wins, and between equal ones nobody counts the entries.
  'only-terms-compared': votesIf((log, request) => request.lastLogTerm >= lastTerm(log)),

  // Cuts the log after the entries of every request, so that a late shorter one deletes acknowledged entries.
  'truncate-always': {
    findConflict(log, request, entries) {
      const end = request.prevLogIndex + request.entries.length;
      return PAPER.findConflict(log, request, entries) ?? (lastIndex(log) > end && end >= log.base ? end + 1 : null);
    },
  },

  // Answers before the disk has it.
  'ack-before-fsync': { persistBeforeReply: () => false },

  // A leader's own copy counts as soon as it's in memory.
  'count-before-fsync': { ownCopy: (raft) => lastIndex(raft.log) },

  // One thread writes to the disk and sends heartbeats.
  'block-on-fsync': { sendWhileWriting: () => false },

  // Goes on as if the write had worked.
  'ignore-fsync-error': { stopOnWriteError: () => false },

  // Writes the log, and then its term and vote to another file.
  'log-before-term': {
    interruptWrite: (before, { log, snapshot }) => ({ ...before, log, snapshot }),
  },

  // Takes half of an even number of voters (or two of five) for a majority.
  'half-quorum': { electionQuorum: (voters) => Math.max(1, voters.length >> 1) },

  // Whoever asks for a vote is waited for, even in vain.
  'waits-for-anyone': { waitsForCandidate: () => true },

  // Counts votes that were granted in an earlier term.
  'stale-votes': { countVote: (raft) => raft.role.kind === 'candidate' },

  // A leader stays the leader, whatever the term of a message.
  'leader-stays': { adoptTerm: (raft, term) => raft.role.kind !== 'leader' && PAPER.adoptTerm(raft, term) },

  // With CheckQuorum, a leader never notices that it has lost its majority.
  'leads-alone': { hearsMajority: () => true },

  // With PreVote, servers that hear from a leader still help another candidate.
  'leader-unseated': { keepLeader: () => false },

  // Hands over before the next leader has all entries.
  'hands-over-early': { mayHandOver: () => true },

  // Followers take entries from whoever says that it leads.
  'old-leader-accepted': { isStale: (raft, term) => raft.role.kind === 'leader' && PAPER.isStale(raft, term) },

  // A leader believes what was confirmed to it when it led an earlier term.
  'stale-acks': { isStale: (raft, term) => raft.role.kind !== 'leader' && PAPER.isStale(raft, term) },

  // What brings no entries is accepted unseen.
  'heartbeat-unchecked': {
    acceptAppend: (log, request) => (request.entries.length === 0 ? null : PAPER.acceptAppend(log, request)),
  },

  // The entry before the new ones must be there, whatever its term.
  'only-index-compared': {
    acceptAppend(log, request) {
      const conflict = PAPER.acceptAppend(log, request);
      return conflict?.reason === 'term-differs' ? null : conflict;
    },
  },

  // What is in the log stays there.
  'conflicts-stay': { findConflict: () => null },

  // Confirms its whole log, and not only what the leader has sent.
  'confirms-all': { lastConfirmed: (log) => lastIndex(log) },

  // Any answer is taken for a confirmation of all that has been sent.
  'sent-is-stored': {
    advanceMatch: (progress, reply) => Math.max(progress.inFlight, PAPER.advanceMatch(progress, reply)),
  },

  // The latest answer counts, even if it's an older one that was overtaken.
  'match-goes-back': { advanceMatch: (_progress, reply) => reply.matchIndex },

  // After each refusal, tries one entry earlier.
  'one-step-back': { backUpNext: (_log, reply) => reply.prevLogIndex },

  // Commits what only half of the servers have.
  'half-commits': {
    majorityStores(raft, self, lists) {
      const { role, durableIndex } = raft;
      if (role.kind !== 'leader') return raft.commitIndex;
      const copies = [durableIndex, ...role.peers.map(({ matchIndex }) => matchIndex)].sort((a, b) => b - a);
      return Math.max(PAPER.majorityStores(raft, self, lists), copies[Math.max(1, copies.length >> 1) - 1] ?? 0);
    },
  },

  // Commits an entry as soon as it is in the leader's own log.
  'commits-alone': { majorityStores: (raft) => lastIndex(raft.log) },

  // A restart begins in term 0.
  'term-not-durable': { recallState: (persisted) => ({ ...persisted, currentTerm: 0, votedFor: null }) },

  // A restart begins with an empty log.
  'log-not-durable': {
    recallState: (persisted) => ({ ...persisted, log: truncateFrom(persisted.log, snapshotEnd(persisted) + 1) }),
  },

  // Commits up to its own last entry instead of the last one the request vouched for.
  'commit-past-sent': {
    followCommit: (raft, request) => Math.max(raft.commitIndex, Math.min(request.leaderCommit, lastIndex(raft.log))),
  },

  // Installs any snapshot that arrives, also one older than what is applied.
  'stale-install': { acceptSnapshot: () => true },

  // What follows a snapshot stays, whether or not the log agrees with it.
  'old-tail-stays': { keepSuffix: () => true },

  // A snapshot takes the place of the whole log.
  'good-tail-lost': { keepSuffix: () => false },

  // Compacts only while it leads: the logs of the others grow for ever.
  'leader-compacts-alone': { mayCompact: (raft) => raft.role.kind === 'leader' },

  // A restart reads back where the snapshot ends, and nothing of what it holds.
  'snapshot-forgotten': {
    recallState(persisted) {
      const { snapshot } = persisted;
      const empty = { kind: 'kv', data: {}, sessions: {} } as const;
      return snapshot === null ? persisted : { ...persisted, snapshot: { ...snapshot, machine: empty, bytes: 0 } };
    },
  },

  // A snapshot has the data, but not the sessions.
  'sessions-not-saved': {
    recallState(persisted) {
      const { snapshot } = persisted;
      if (snapshot?.machine.kind !== 'kv') return persisted;
      return { ...persisted, snapshot: { ...snapshot, machine: { ...snapshot.machine, sessions: {} } } };
    },
  },

  // The machine keeps no sessions: a retried request runs again.
  'no-dedup': { applyOnce: () => false },

  // Knows only the last request again: an older one that comes late runs again.
  'only-last-known': { applyOnce: (last, request) => request === last },

  // A put may run twice, since it writes the same value.
  'puts-repeat': { applyOnce: (last, request, type) => type !== 'put' && PAPER.applyOnce(last, request, type) },

  // Clients that wait are known by the index of their entry alone, and stay when the server leads no more.
  'answer-by-index': { answerWaiter: (_waiter, applied) => (applied === null ? 'wait' : 'done') },

  // A server that believes to lead answers reads from its own memory.
  'local-read': { readThroughLog: () => false },

  // A new leader takes its own commitIndex for all that is committed (etcd #7331, TiKV #9208).
  'read-too-early': { knowsCommitted: () => true },

  // Every refusal makes the leader send the whole window again.
  'answers-each-refusal': { probesAfterRefusal: () => false },

  // A leader whose window is full waits for answers, and for nothing else.
  'full-window': { asksWhenFull: () => false },

  // The leader goes on with the next part, whatever the follower has.
  'parts-go-on': { nextPart: (sent, received) => Math.max(sent, received) },

  // All rounds of heartbeats have the same number, so that an old answer confirms a new read (etcd #20418).
  'same-round': { nextRound: () => 1 },

  // A server reads as soon as it knows how far it must have applied, and doesn't wait until it has.
  'read-before-apply': { isFreshEnough: () => true },

  // The lease counts from the answer to a heartbeat, not from when it was sent (SOFAJRaft #34).
  'lease-from-answer': { leaseFrom: (_sentAt, answeredAt) => answeredAt },

  // A leader keeps its lease when it asks another server to take over (raft-rs #234).
  'lease-after-transfer': { mayLease: () => true },

  // Changes the members as soon as it leads. The dissertation had it so at first.
  'early-change': { hasCommitted: () => true },

  // Starts a change before the last one is committed.
  'overlapping-changes': { isChangeDone: () => true },

  // Replaces any number of servers in one step (the paper's figure 10).
  'direct-change': { needsJoint: () => false },

  // During joint consensus, counts a majority of all servers, old and new.
  'joint-union': { votingLists: (members) => [everyVoter(members)] },

  // Ends joint consensus before it is committed.
  'leave-joint-early': { mayLeaveJoint: () => true },

  // A leader that is being removed still counts its own copy.
  'removed-leader-counts': {
    majorityStores: (raft, self, lists) =>
      PAPER.majorityStores(
        raft,
        self,
        lists.map((ids) => [...new Set([self, ...ids])]),
      ),
  },
};
