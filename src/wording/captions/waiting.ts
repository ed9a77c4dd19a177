// Explains what a commit, election or request waits for: a disk, a crashed server, a cut link or a retry.

import type { NodeId, Tick } from '../../model/base/ids.ts';
import { last, slice } from '../../model/base/list.ts';
import { findHeldReads, type HeldRead } from '../../model/kv/heldRead.ts';
import { isSessionWrite } from '../../model/kv/opTraits.ts';
import { isLasting, type Obstacle, requestObstacle } from '../../model/kv/requestObstacle.ts';
import { leadersOf } from '../../model/raft/group.ts';
import { allVoters, votingLists } from '../../model/raft/members.ts';
import { countVoters, majority } from '../../model/raft/quorum.ts';
import { type Entry, followerProgress, type PersistentState } from '../../model/raft/raft.ts';
import type { ReadWait } from '../../model/raft/reads.ts';
import { type ClerkNode, clerksOf, nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { obstacleText } from '../story/obstacleText.ts';
import { truncatedOpText } from '../text/op.ts';
import { andList, plural, sentences } from '../text/richText.ts';
import { commitIndexes, runsCorrectRaft } from './clusterSummary.ts';
import { logHasEntry } from './lostEntries.ts';

function timeLeftText(until: Tick, at: Tick): string {
  const ms = Math.max(0, Math.ceil(until - at));
  return ms < 10_000 ? `${ms} ms` : `${Math.round(ms / 1000)} s`;
}

/** Returns the earliest time at which the server's disk satisfies `has`. Null if the disk is not writing. */
function savedAt({ disk: { writing, delay } }: ServerNode, has: (persisted: PersistentState) => boolean): Tick | null {
  if (!writing) return null;
  // If the current write lacks the data, a second write must follow it.
  return writing.doneAt + (has(writing.persisted) ? 0 : delay[0]);
}

/** Returns `the disk of n1 (482 ms left)` if the disk delays the entry for longer than a heartbeat interval. Otherwise null. */
function slowDisk(world: World, server: ServerNode, entry: Entry, at: Tick): string | null {
  const { health, raft, disk } = server;
  if (health !== 'up' || !logHasEntry(raft.log, entry)) return null;
  const until = savedAt(server, ({ log }) => logHasEntry(log, entry));
  const isSlow = until !== null && until - (disk.writing?.startedAt ?? until) > world.setup.heartbeat;
  return isSlow ? t`the disk of ${server.id} (${timeLeftText(until, at)} left)` : null;
}

/**
 * Says what the leader's next uncommitted entry waits for, or '' if all are committed. A leader counts copies only for an entry
 * of its own term, and earlier entries are committed with that entry (§5.4.2).
 */
export function commitWaitText(world: World, leader: ServerNode, at: Tick): string {
  const { log, role, durableIndex, currentTerm } = leader.raft;
  const open = slice(log.entries, Math.max(0, commitIndexes(world).index - log.base), log.entries.size);
  const [next] = open;
  if (!next || role.kind !== 'leader') return '';
  const own = leader.bugs.includes('commit-old-term') ? next : open.find((entry) => entry.term === currentTerm);
  const { index } = own ?? next;
  const has = (id: NodeId) =>
    (id === leader.id ? durableIndex : (followerProgress(role, id)?.matchIndex ?? 0)) >= index;
  const [voters = [], old] = votingLists(leader.raft.members);
  const copies = old
    ? t`${countVoters(voters, has)} of ${voters.length} new voters and ${countVoters(old, has)} of ${old.length} old ones`
    : t`${countVoters(voters, has)} of ${voters.length} servers`;
  if (!own) {
    return t`Entry ${entryLabel(next)} is confirmed by ${copies}. It’s from term ${next.term}, so ${leader.id} can only commit it together with an entry from term ${currentTerm}.`;
  }
  if (votingLists(leader.raft.members).every((list) => countVoters(list, has) >= majority(list.length))) return '';
  const members = serversOf(world).filter(({ id }) => allVoters(leader.raft.members).includes(id));
  const disks = members.flatMap((s) => (has(s.id) ? [] : (slowDisk(world, s, own, at) ?? [])));
  const needed = old ? t`a majority of both` : t`${majority(voters.length)} of them [as servers]`;
  return sentences(
    own === next
      ? t`Entry ${entryLabel(own)} is confirmed by ${copies} and needs ${needed}.`
      : t`Entry ${entryLabel(next)} is from term ${next.term}, so it can only be committed together with entry ${entryLabel(own)}, which is confirmed by ${copies} and needs ${needed}.`,
    disks.length > 0 && t`It’s waiting for ${andList(disks)}.`,
  );
}

/**
 * Names a leader whose state machine is behind, because its clients wait. Otherwise it names the server that is furthest behind.
 * Waits below a heartbeat interval would only flicker.
 */
export function applyLagText(world: World): string {
  const isSlow = ({ health, applier }: ServerNode) =>
    health === 'up' &&
    applier?.current &&
    applier.current.timer.firesAt - applier.current.committedAt > world.setup.heartbeat;
  const lagOf = ({ raft }: ServerNode) => raft.commitIndex - raft.lastApplied;
  const slow = serversOf(world)
    .filter(isSlow)
    .toSorted((a, b) => lagOf(b) - lagOf(a));
  const server = slow.find(({ raft }) => raft.role.kind === 'leader') ?? slow[0];
  if (!server || lagOf(server) <= 0) return '';
  const lag = lagOf(server);
  return plural(
    lag,
    t`1 committed entry waits for the state machine of ${server.id}.`,
    t`${lag} committed entries wait for the state machine of ${server.id}.`,
  );
}

/** Returns `4 (put x 1)`, or only the index if a recording lacks the command. */
function entryLabel({ index, op }: Entry): string {
  return op.type === 'untold' ? `${index}` : t`${index} (${truncatedOpText(op)})`;
}

/**
 * Says that a new leader can't end joint consensus until it has an entry of its own term. Without no-ops, only a client's request
 * creates such an entry. Null in all other cases.
 */
export function ownEntryWaitText({ id, raft }: ServerNode): string | null {
  const { log, members, currentTerm } = raft;
  const lastTerm = last(log.entries)?.term ?? log.baseTerm;
  if (lastTerm === currentTerm || members.outgoing === undefined) return null;
  return t`${id} can’t complete the change before it has committed an entry from its own term ${currentTerm}. For that, it needs a request from a client.`;
}

/** Says that a candidate must save its term and vote before it asks for votes. Null if it is not waiting for its disk. */
export function voteWaitText(server: ServerNode, at: Tick): string | null {
  const { id, raft, disk, electionTimer, bugs, ownRules } = server;
  if (bugs.includes('ack-before-fsync') || ownRules?.persistBeforeReply !== undefined) return null;
  const isNew = raft.role.kind === 'candidate' && !raft.role.asksFirst && disk.durable.currentTerm < raft.currentTerm;
  const until = isNew ? savedAt(server, ({ currentTerm }) => currentTerm >= raft.currentTerm) : null;
  if (until === null) return null;
  const saving = t`${id} must save its new term and its own vote to disk before it may ask.`;
  if (electionTimer && electionTimer.firesAt <= until) {
    return sentences(
      saving,
      t`The disk needs another ${timeLeftText(until, at)}, but ${id} would time out again in ${timeLeftText(electionTimer.firesAt, at)} and start over in a new term.`,
    );
  }
  return sentences(saving, t`That takes another ${timeLeftText(until, at)}.`);
}

/** Returns what holds up a client or its latest attempt. The headline tells what is wrong with the leader. */
function clientObstacle(world: World, { pending, health }: ClerkNode): Obstacle | null {
  const obstacle = pending && requestObstacle(world, pending.op, null);
  return obstacle && isLasting(obstacle) && health === 'up' ? (obstacle.attempt ?? null) : obstacle;
}

/** Says when a client sends its request again. Returns '' if it won't. */
function retryText({ labrpc }: World, { id, health, retryTimer, pending }: ClerkNode, at: Tick): string {
  if (health !== 'up' || !retryTimer) return '';
  const time = timeLeftText(retryTimer.firesAt, at);
  if (pending?.backingOff === 'not-leader') return t`${id} asks ${pending.server} next, in ${time}.`;
  const only = pending?.via && t`The request is only for ${pending.via}.`;
  if (pending?.backingOff) return sentences(only, t`${id} tries again in ${time}.`);
  if (labrpc === null) return sentences(only, t`Without an answer, ${id} tries again in ${time}.`);
  // The labs' network reports a failed call, so the client retries before its timer fires.
  const failed = labrpc.failed.find(({ caller, server }) => caller === id && server === pending?.server);
  if (!failed) return sentences(only, t`${id} tries again if the call fails, or in ${time}.`);
  return sentences(only, t`${id} tries again in ${timeLeftText(Math.min(failed.at, retryTimer.firesAt), at)}.`);
}

/** Says what a read waits for. The sentence is about the server that holds the read. */
export function readWaitText(
  waitsFor: ReadWait,
  { round, readIndex }: { readonly round: number; readonly readIndex: number },
): string {
  switch (waitsFor) {
    case 'own-entry':
      return t`It first has to commit an entry of its own term.`;
    case 'round':
      return t`A majority has to answer round ${round} of its heartbeats.`;
    case 'leader':
      return t`The leader has to give the read index, which says how new the answer must be.`;
    case 'apply':
      return t`It first has to apply entry ${readIndex}.`;
  }
}

/** Says how far a server has got with a read that skips the log. */
function readProgressText({ server, read }: HeldRead): string {
  const { role, members } = server.raft;
  const { id } = server;
  const why = sentences(
    read.from === read.op.clientId ? t`${id} can’t answer yet.` : t`${id} can’t give the read index yet.`,
    readWaitText(read.waitsFor, read),
  );
  if (read.waitsFor !== 'round' || role.kind !== 'leader' || role.rounds?.round !== read.round) return why;
  const { answered } = role.rounds;
  const voters = allVoters(members);
  const have = voters.filter((voter) => voter === id || answered.includes(voter));
  return sentences(why, t`So far, ${id} counts ${have.length} of ${voters.length} servers, itself included.`);
}

/** Says what a client's request waits for. Null if the client has no request. */
export function requestWaitText(world: World, clerk: ClerkNode, at: Tick): string | null {
  const { id, pending } = clerk;
  // The next action of a recorded client is unknown.
  if (!pending || world.ghost.services) return null;
  const server = nodeOf(world, pending.server);
  const waiters = server?.kind === 'server' ? server.waiters : [];
  const waiter = waiters.find((one) => one.clerk === id && one.requestId === pending.op.requestId);
  const obstacle = requestObstacle(world, pending.op, null);
  const stuck = clientObstacle(world, clerk);
  const cause = obstacle && causeText(obstacle);
  const retry = retryText(world, clerk, at);
  if (stuck) return sentences(obstacleText(stuck), clerk.health === 'up' && cause, retry);
  const reads = findHeldReads(world, pending.op, pending.server);
  if (reads.length > 0) return sentences(...reads.map(readProgressText), cause);
  if (!waiter) return sentences(t`${id} is waiting for an answer from ${pending.server}.`, cause, retry);
  return sentences(
    t`${pending.server} has added the request as entry ${waiter.index}, but hasn’t applied it yet.`,
    cause,
  );
}

/** Returns '' if the text of the attempt, or that of the retry, tells the lasting obstacle already. */
function causeText(obstacle: Obstacle): string {
  if (!isLasting(obstacle) || obstacle.kind === 'only-for') return '';
  const isOfLeader =
    obstacle.kind === 'cut-off' || obstacle.kind === 'answers-cut' || obstacle.kind === 'leader-paused';
  const isTold = isOfLeader && obstacle.attempt?.server === obstacle.leader && obstacle.attempt.why !== 'not-leader';
  return isTold ? '' : obstacleText(obstacle);
}

/** Describes the first client whose request doesn't reach a leader. Returns '' if there is none. */
export function stuckRequestText(world: World, at: Tick): string {
  if (world.ghost.services) return '';
  for (const clerk of clerksOf(world)) {
    const stuck = clientObstacle(world, clerk);
    if (stuck) return sentences(t`${clerk.id} has no answer yet.`, obstacleText(stuck), retryText(world, clerk, at));
  }
  return '';
}

/** Says what holds up the first client that waits for its timeout. A refusal is over too soon to be told. */
export function timeoutWait(world: World): { readonly text: string; readonly server: NodeId } | undefined {
  if (world.ghost.services) return undefined;
  const waiting = clerksOf(world).filter(({ pending }) => !pending?.backingOff);
  for (const clerk of waiting) {
    const stuck = clientObstacle(world, clerk);
    if (stuck && clerk.pending) return { text: obstacleText(stuck), server: clerk.pending.server };
  }
  return undefined;
}

/** Explains why a leader's log has a waiting client's request several times. Returns '' if no log has a duplicate. */
export function repeatedRequestText(world: World): string {
  for (const { id, pending } of clerksOf(world)) {
    if (!pending || pending.attempts < 2) continue;
    const isSameRequest = ({ op }: Entry) =>
      'clientId' in op && op.clientId === id && op.requestId === pending.op.requestId;
    for (const { id: leader, raft } of leadersOf(world)) {
      const { entries, base } = raft.log;
      const copies = slice(entries, raft.commitIndex - base, entries.size).filter(isSameRequest).length;
      if (copies > 1) return t`${id} has sent its request again, so ${leader} has it in its log ${copies} times.`;
    }
  }
  return '';
}

/** Says that the last entry that a leader has applied was a retry, which it skipped. Returns '' otherwise. */
export function skippedRetryText(world: World, leader: ServerNode): string {
  const { groups, violations } = world.ghost;
  const committed = groups[leader.group]?.committed;
  const index = leader.raft.lastApplied;
  const [newest] = committed && index > 0 && index <= committed.size ? slice(committed, index - 1, index) : [];
  if (!newest?.repeated || violations.length > 0 || !runsCorrectRaft(world, leader)) return '';
  const { op } = newest.entry;
  if (!isSessionWrite(op)) return '';
  const isLatest = leader.machine.kind === 'kv' && leader.machine.sessions[op.clientId]?.requestId === op.requestId;
  return isLatest
    ? t`Entry ${index} was skipped, because it repeats request ${op.requestId} of ${op.clientId}.`
    : t`Entry ${index} was skipped, because request ${op.requestId} of ${op.clientId} is too old.`;
}
