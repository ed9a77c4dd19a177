// Leader election (§5.2) with the restriction of §5.4.1.
import type { CopyOf } from '../../model/copyOf.ts';
import type { Tally } from '../../model/event.ts';
import type { NodeId } from '../../model/ids.ts';
import { everyone, everyVoter, mayStand } from '../../model/members.ts';
import { countOf, type VoteResult, voteResult } from '../../model/quorum.ts';
import {
  knownLeader,
  type PreVote,
  type RaftState,
  type RequestVote,
  type RequestVoteReply,
  type Role,
} from '../../model/raft.ts';
import { commitHint } from './commitHint.ts';
import { append, lastIndex, lastTerm, makeEntry } from './log.ts';
import { note, type RaftOutput, send } from './output.ts';
import { newProgress } from './peers.ts';
import { sendToAll } from './replication.ts';
import { becomeFollower } from './term.ts';

type Candidate = Extract<Role, { readonly kind: 'candidate' }>;

/**
 * A new term, a vote for oneself (counted when durable), and everybody is asked. `isTransfer`: not because the election timer
 * ran out, but because the leader wants it.
 */
export function startElection(raft: RaftState, out: RaftOutput, isTransfer = false): void {
  if (raft.role.kind === 'leader' || !mayStand(raft, out.self)) return;
  out.startsElection = true;
  raft.currentTerm += 1;
  raft.votedFor = out.self;
  const role = newCandidate(raft, out);
  raft.role = role;
  out.persist = true;
  out.resetElectionTimer = true;
  const lastLog = { index: lastIndex(raft.log), term: lastTerm(raft.log) };
  const event = {
    type: 'BecameCandidate',
    node: out.self,
    rule: isTransfer ? 'mayHandOver' : 'startElection',
    term: raft.currentTerm,
    lastLog,
    needed: role.needed,
  } as const;
  note(out, role.neededOfOld === undefined ? event : { ...event, ...needs(raft, out, role) });
  for (const voter of everyVoter(raft.members)) {
    if (voter === out.self) continue;
    const request = {
      type: 'RequestVote',
      term: raft.currentTerm,
      candidateId: out.self,
      lastLogIndex: lastLog.index,
      lastLogTerm: lastLog.term,
    } as const;
    send(out, voter, isTransfer ? { ...request, isTransfer } : request);
  }
}

/** A candidate without any vote. During joint consensus, it needs votes from the new voters and from the old ones. */
export function newCandidate(raft: RaftState, out: RaftOutput): Candidate {
  const quorums = out.rules.votingLists(raft.members).map((voters) => out.rules.electionQuorum(voters));
  const [needed = 0, neededOfOld] = quorums;
  const candidate = { kind: 'candidate', votes: {}, needed } as const;
  return neededOfOld === undefined ? candidate : { ...candidate, neededOfOld };
}

/** How many votes a candidate has and needs. */
export function tally({ members }: RaftState, out: RaftOutput, { votes, needed, neededOfOld }: Candidate): Tally {
  const held = (voters: readonly NodeId[]) => countOf(voters, (id) => votes[id]);
  const [voters = [], old] = out.rules.votingLists(members);
  const counts = { votes: held(voters), needed };
  if (neededOfOld === undefined || old === undefined) return counts;
  return { ...counts, old: { have: held(old), needed: neededOfOld, voters: old.length } };
}

function needs(raft: RaftState, out: RaftOutput, candidate: Candidate): Omit<Tally, 'votes'> {
  const { votes: _, ...needed } = tally(raft, out, candidate);
  return needed;
}

/** How an election stands, or would stand, with the answers that the candidate has. */
export function resultOf({ members }: RaftState, out: RaftOutput, candidate: Candidate): VoteResult {
  const { votes, needed, neededOfOld } = candidate;
  return voteResult(votes, out.rules.votingLists(members), [needed, neededOfOld ?? 0]);
}

/**
 * Check-quorum: a server that hears from a leader ignores a candidate of a later term, and doesn't adopt its term. That candidate
 * isn't stuck in its term: it refuses the leader's next message, and the leader learns the term from the refusal.
 */
export function ignoresCandidate(raft: RaftState, out: RaftOutput, request: RequestVote | PreVote): boolean {
  const { candidateId, term } = request;
  // With leases, even in its own term: it may have learned that term from somebody else, while its leader's lease still runs.
  const isNewTerm = term > raft.currentTerm || (out.options.leaseReads && term === raft.currentTerm);
  if (!out.options.checkQuorum || !isNewTerm || !out.rules.keepLeader(out.hearsLeader, request)) return false;
  if (request.type === 'PreVote' && out.rules.askedWhileLed() === 'refuse') return false;
  note(out, {
    type: 'CandidateIgnored',
    node: out.self,
    rule: 'keepLeader',
    candidate: candidateId,
    electionTerm: term,
    term: raft.currentTerm,
    leader: knownLeader(raft.role, out.self),
  });
  return true;
}

/** RequestVote arrives; its term has been considered. */
export function handleRequestVote(raft: RaftState, out: RaftOutput, request: RequestVote): void {
  const { candidateId, term } = request;
  const refusal = out.rules.grantVote(raft, request);
  if (out.rules.waitsForCandidate(refusal)) out.resetElectionTimer = true;
  const ownLog = { index: lastIndex(raft.log), term: lastTerm(raft.log) };
  const candidateLog = { index: request.lastLogIndex, term: request.lastLogTerm };
  if (refusal === null) {
    const { votedFor } = raft;
    if (raft.votedFor !== candidateId) {
      raft.votedFor = candidateId;
      out.persist = true;
    }
    const event = {
      type: 'VoteGranted',
      node: out.self,
      rule: 'grantVote',
      candidate: candidateId,
      term,
      ownLog,
      candidateLog,
    } as const;
    note(out, votedFor === null || votedFor === candidateId ? event : { ...event, votedFor });
  } else {
    note(out, {
      type: 'VoteRefused',
      node: out.self,
      rule: 'grantVote',
      candidate: candidateId,
      term: raft.currentTerm,
      electionTerm: term,
      reason: refusal,
      votedFor: raft.votedFor,
      ownLog,
      candidateLog,
    });
  }
  send(out, candidateId, {
    type: 'RequestVoteReply',
    term: raft.currentTerm,
    electionTerm: term,
    voteGranted: refusal === null,
    ...commitHint(raft, out, refusal),
  });
}

/** An answer to RequestVote arrives; its term has been considered. */
export function handleRequestVoteReply(raft: RaftState, out: RaftOutput, from: NodeId, reply: RequestVoteReply): void {
  const { role } = raft;
  const asksFirst = role.kind === 'candidate' && role.asksFirst === true; // it has given up the election that this is about
  if (asksFirst || !out.rules.countVote(raft, reply)) {
    const reason = role.kind === 'candidate' ? 'old-term' : 'not-waiting';
    note(out, { type: 'ReplyIgnored', node: out.self, rule: 'countVote', from, reason });
    return;
  }
  countVote(raft, out, from, reply.voteGranted);
}

/** A candidate takes note of one voter's answer (its own included, once that is durable) and leads when it has enough. */
export function countVote(raft: RaftState, out: RaftOutput, voter: NodeId, granted: boolean): void {
  if (raft.role.kind !== 'candidate' || raft.role.asksFirst || raft.role.votes[voter] === granted) return;
  const role = withVote(raft.role, voter, granted);
  raft.role = role;
  const { votes, needed, old } = tally(raft, out, role);
  const event = {
    type: 'VoteCounted',
    node: out.self,
    rule: 'countVote',
    voter,
    granted,
    votes,
    needed,
  } as const;
  note(out, old === undefined ? event : { ...event, old });
  const result = resultOf(raft, out, role);
  if (result === 'won') becomeLeader(raft, out, role);
  else if (result === 'lost') loseElection(raft, out);
}

/** (Every vote comes this way. A spread takes several times as long as a literal.) */
export function withVote(
  candidate: Candidate,
  voter: NodeId,
  granted: boolean,
): CopyOf<Candidate, 'neededOfOld' | 'asksFirst'> {
  const { needed, neededOfOld, asksFirst } = candidate;
  const votes: Record<NodeId, boolean> = { ...candidate.votes };
  votes[voter] = granted;
  if (neededOfOld === undefined && asksFirst === undefined) return { kind: 'candidate', votes, needed };
  return { ...candidate, votes };
}

/** A majority has refused, or would refuse. */
export function loseElection(raft: RaftState, out: RaftOutput): void {
  if (out.rules.concedeDefeat()) becomeFollower(raft, out, null, 'refused', out.self);
}

/** Leads: every follower is assumed to be level with this log until it says otherwise, and is told at once. */
function becomeLeader(raft: RaftState, out: RaftOutput, candidate: Candidate): void {
  const votes = everyVoter(raft.members).filter((id) => candidate.votes[id]);
  const needed = needs(raft, out, candidate);
  const followers = everyone(raft.members).filter((id) => id !== out.self);
  raft.role = { kind: 'leader', peers: followers.map((id) => newProgress(id, raft.log)) };
  out.resetElectionTimer = true;
  note(out, { type: 'BecameLeader', node: out.self, rule: 'electionQuorum', term: raft.currentTerm, votes, ...needed });
  if (out.options.noop) {
    const entry = makeEntry(lastIndex(raft.log) + 1, raft.currentTerm, { type: 'noop' });
    raft.log = append(raft.log, entry);
    out.persist = true;
    note(out, { type: 'EntryProposed', node: out.self, entry });
  }
  sendToAll(raft, out);
}
