// The leader's half of replication (§5.3), and its commit rule (§5.4.2).
import type { LogIndex, NodeId, Term } from '../../model/ids.ts';
import type { Op } from '../../model/kv.ts';
import { everyone, everyVoter } from '../../model/members.ts';
import { majority } from '../../model/quorum.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  Entry,
  InstallSnapshot,
  InstallSnapshotReply,
  Progress,
  RaftState,
} from '../../model/raft.ts';
import { progressOf } from '../../model/raft.ts';
import { flowControl } from './flowControl.ts';
import { renewLease } from './lease.ts';
import { append, lastIndex, makeEntry, termAt } from './log.ts';
import { adoptMembers } from './members.ts';
import { note, type RaftOutput } from './output.ts';
import { newProgress, PATIENCE, setPeer, withPeers } from './peers.ts';
import { beginRound, countAnswer } from './readIndex.ts';

/** What replication calls are made of. */
type AppendCall = AppendEntries | AppendEntriesReply | InstallSnapshot | InstallSnapshotReply;

/** A leader appends an op to its own log and passes it on. Returns the entry, or null when this server does not lead, or is handing over. */
export function propose(raft: RaftState, out: RaftOutput, op: Op): Entry | null {
  if (raft.role.kind !== 'leader' || raft.role.transferTo !== undefined) return null;
  const entry = makeEntry(lastIndex(raft.log) + 1, raft.currentTerm, op);
  raft.log = append(raft.log, entry);
  if (op.type === 'config') adoptMembers(raft, out);
  out.persist = true;
  note(out, {
    type: 'EntryProposed',
    node: out.self,
    entry,
  });
  sendToAll(raft, out);
  const own = out.rules.ownCopy(raft);
  if (own > raft.durableIndex) {
    raft.durableIndex = own;
    advanceCommit(raft, out);
  }
  return entry;
}

/** Sends each follower what it lacks, unless too much of it is still unanswered. */
export function sendToAll(raft: RaftState, out: RaftOutput): void {
  if (raft.role.kind !== 'leader') return;
  const flow = flowControl(out);
  const peers: Progress[] = [];
  for (const id of everyone(raft.members)) {
    if (id === out.self) continue;
    const progress = progressOf(raft.role, id) ?? newProgress(id, raft.log);
    peers.push(flow.send(raft, out, progress));
  }
  raft.role = withPeers(raft.role, peers);
}

/** The members have changed although no entry was appended (etcd). New ones are taken to lack just the last entry. */
export function meetMembers(raft: RaftState, out: RaftOutput): void {
  const { role, log, commitIndex } = raft;
  if (role.kind !== 'leader') return;
  const others = everyone(raft.members).filter((id) => id !== out.self);
  const meet = (id: NodeId) => progressOf(role, id) ?? { ...newProgress(id, log), nextIndex: lastIndex(log) };
  raft.role = withPeers(role, others.map(meet));
  advanceCommit(raft, out);
  if (raft.commitIndex > commitIndex) return; // they have been told of that
  const { send } = flowControl(out);
  const lacks = ({ nextIndex }: Progress) => nextIndex <= lastIndex(log);
  raft.role = withPeers(
    raft.role,
    raft.role.peers.map((peer) => (lacks(peer) ? send(raft, out, peer) : peer)),
  );
}

/** The heartbeat timer ran out: every follower hears from its leader; a batch without an answer for too long is sent again. */
export function heartbeat(raft: RaftState, out: RaftOutput): void {
  if (raft.role.kind !== 'leader') return;
  if (out.options.leaseReads) renewLease(raft, out);
  const { beat } = flowControl(out);
  const peers = raft.role.peers.map((progress) => beat(raft, out, progress));
  raft.role = withPeers(raft.role, peers);
}

/** Begins a round of heartbeats at once: do the others still follow this leader? */
export function askRound(raft: RaftState, out: RaftOutput): void {
  beginRound(raft, out);
  const { ask } = flowControl(out);
  if (raft.role.kind === 'leader') for (const progress of raft.role.peers) ask(raft, out, progress);
}

/**
 * The network says that a call to a follower has failed (the labs' network does). If it was the batch that is not answered
 * yet, it is sent again at the next heartbeat. Nothing depends on it: two heartbeats without an answer say the same.
 */
export function callFailed(raft: RaftState, follower: NodeId, lost: AppendCall): void {
  const progress = progressOf(raft.role, follower);
  if (!progress || lost.term !== raft.currentTerm || !isBatch(progress, lost)) return;
  setPeer(raft, { ...progress, silentBeats: PATIENCE - 1 });
}

/** Is a message the batch that a follower has not answered, or the answer to it? */
function isBatch({ inFlight, nextIndex }: Progress, message: AppendCall): boolean {
  if (inFlight === 0) return false;
  switch (message.type) {
    case 'AppendEntries':
      return message.entries.length > 0 && message.prevLogIndex + message.entries.length === inFlight;
    case 'AppendEntriesReply':
      return message.success ? message.matchIndex === inFlight : message.prevLogIndex === nextIndex - 1;
    case 'InstallSnapshot':
      return message.snapshot.lastIncludedIndex === inFlight;
    case 'InstallSnapshotReply':
      return message.matchIndex >= inFlight;
  }
}

/**
 * What the leader knows of the follower that has answered, or null when the answer no longer counts. One to a request sent
 * before the follower's last refusal is overtaken: what it confirms may be just what the follower has lost since, and what it
 * refuses has been seen to.
 */
export function heard(
  raft: RaftState,
  out: RaftOutput,
  from: NodeId,
  answer: AppendEntriesReply | InstallSnapshotReply,
): Progress | null {
  const progress = hearFrom(raft, out, from, answer);
  if (!progress) return null;
  return answer.refusals === progress.refusals ? progress : ignore(out, from, 'old-request');
}

/** The same for any answer, whatever request it's about. */
export function hearFrom(
  raft: RaftState,
  out: RaftOutput,
  from: NodeId,
  answer: { readonly term: Term; readonly round?: number },
): Progress | null {
  const progress = progressOf(raft.role, from);
  if (!progress) return ignore(out, from, 'not-waiting');
  if (out.rules.isStale(raft, answer.term)) return ignore(out, from, 'old-term');
  if (answer.round !== undefined) countAnswer(raft, out, from, answer.round);
  if (out.options.checkQuorum || out.options.priorities || out.rules.usesTracker()) noteAnswer(raft, from);
  return progress;
}

/** With check-quorum or priorities: this follower can be reached. */
function noteAnswer(raft: RaftState, from: NodeId): void {
  const { role } = raft;
  if (role.kind !== 'leader' || role.answered?.includes(from)) return;
  raft.role = { ...role, answered: [...(role.answered ?? []), from] };
}

function ignore(out: RaftOutput, from: NodeId, reason: 'not-waiting' | 'old-term' | 'old-request'): null {
  note(out, { type: 'ReplyIgnored', node: out.self, rule: 'isStale', from, reason });
  return null;
}

/** An answer to AppendEntries arrives; its term has been considered. */
export function handleAppendEntriesReply(
  raft: RaftState,
  out: RaftOutput,
  from: NodeId,
  answer: AppendEntriesReply,
): void {
  const progress = heard(raft, out, from, answer);
  if (!progress) return;
  if (answer.success) matched(raft, out, progress, out.rules.advanceMatch(progress, answer));
  else if (answer.conflictIndex > 0) refused(raft, out, progress, answer);
  else ignore(out, from, 'old-term'); // refused for its term: this server sent the request when it led an earlier one
}

/** A follower lacks the entry before those that it was sent: go back and try again (§5.3). */
function refused(raft: RaftState, out: RaftOutput, progress: Progress, answer: AppendEntriesReply): void {
  if (progress.flow?.state === 'snapshot') return; // about entries that the snapshot brings
  const flow = flowControl(out);
  const anew = flow.refused(raft, out, progress, answer);
  if (anew === null) return;
  note(out, {
    type: 'NextBackedUp',
    node: out.self,
    rule: 'backUpNext',
    follower: progress.id,
    from: progress.nextIndex,
    to: anew.nextIndex,
    confirmed: anew.matchIndex === 0 ? progress.matchIndex : 0,
    ...(anew.nextIndex <= raft.log.base ? { isCompacted: true as const } : {}),
  });
  setPeer(raft, flow.send(raft, out, anew));
}

/** A follower is known to store everything up to `matchIndex`: commit what a majority has, send what it still lacks. */
export function matched(raft: RaftState, out: RaftOutput, progress: Progress, matchIndex: LogIndex): void {
  const flow = flowControl(out);
  const isNews = matchIndex > progress.matchIndex;
  const now = flow.accepted(raft, progress, matchIndex);
  if (now === null) return;
  if (isNews) {
    note(out, {
      type: 'MatchAdvanced',
      node: out.self,
      rule: 'advanceMatch',
      follower: progress.id,
      from: progress.matchIndex,
      to: matchIndex,
    });
  }
  setPeer(raft, now);
  // One more copy of what is committed commits nothing new.
  if (isNews && now.matchIndex > raft.commitIndex) advanceCommit(raft, out);
  const latest = progressOf(raft.role, now.id) ?? now; // the commit may have been news for this follower
  const next = flow.goOn(raft, out, latest, isNews);
  if (next !== latest) setPeer(raft, next);
}

/** §5.3, §5.4.2: commits as far as a majority stores entries, if the last of them is of the leader's own term. */
export function advanceCommit(raft: RaftState, out: RaftOutput): void {
  if (raft.role.kind !== 'leader') return;
  const index = out.rules.majorityStores(raft, out.self, out.rules.votingLists(raft.members));
  if (index <= raft.commitIndex) return;
  const entryTerm = termAt(raft.log, index) ?? 0;
  const { role, durableIndex } = raft;
  const holders = everyVoter(raft.members).filter((id) =>
    id === out.self ? durableIndex >= index : (progressOf(role, id)?.matchIndex ?? 0) >= index,
  );
  if (!out.rules.mayCommit(raft, entryTerm)) {
    note(out, {
      type: 'CommitWithheld',
      node: out.self,
      rule: 'advanceCommit',
      index,
      entryTerm,
      currentTerm: raft.currentTerm,
      holders,
    });
    return;
  }
  const from = raft.commitIndex;
  raft.commitIndex = index;
  const { voters, outgoing } = raft.members;
  const event = {
    type: 'CommitAdvanced',
    node: out.self,
    rule: 'advanceCommit',
    from,
    to: index,
    term: entryTerm,
    currentTerm: raft.currentTerm,
    holders,
    needed: majority(voters.length),
    voters: voters.length,
  } as const;
  note(out, outgoing === undefined ? event : { ...event, lists: [voters, outgoing] });
  if (out.rules.usesTracker()) sendToAll(raft, out);
}
