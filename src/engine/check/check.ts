// Judges a step. Only the servers that the step touched are looked at, and of each only what is another object than before,
// so that the checks can stay on. They must watch a run from its first step: what they judge by is what they have seen.
import type { Event, EventOf } from '../../model/event.ts';
import { type Ghost, type GroupHistory, makeGhost, type Violation } from '../../model/ghost.ts';
import type { GroupId, NodeId } from '../../model/ids.ts';
import type { Envelope } from '../../model/message.ts';
import { keptOnDisk } from '../../model/onDisk.ts';
import { type RaftState, snapshotEnd } from '../../model/raft.ts';
import { type ServerNode, serversOf, type World } from '../../model/world.ts';
import { lastIndex } from '../raft/log.ts';
import { agreeThrough } from './agreement.ts';
import { recordAttempts } from './attempts.ts';
import { checkAcked, checkAnswer, recordClients } from './clients.ts';
import { checkApplied, checkBounds, checkCommit, checkLeaderCompleteness, checkStillStored } from './commit.ts';
import { checkEntriesDurable, checkOwnCopy, checkVoteSent } from './durability.ts';
import { checkCounted, checkElection, checkTermSent, hasLostDisk } from './election.ts';
import { checkJob } from './job.ts';
import { checkLog } from './log.ts';
import { checkAllApplied, checkMachine, checkOrder } from './machine.ts';
import { checkMembers } from './members.ts';
import { checkProgress, checkRefusal, checkStillMatches } from './progress.ts';
import { checkRecovery } from './recovery.ts';
import { type Change, historyOf } from './scene.ts';
import { checkShards } from './shards.ts';
import { checkInstall, checkSnapshot } from './snapshot.ts';

/**
 * Judges the step from `before` to `after`, in which `events` happened. Returns what is to be remembered, with the new violations
 * at the end of the earlier ones; the ghost of `after` itself when there is nothing to note.
 */
export function check(before: World, after: World, events: readonly Event[]): Ghost {
  const { nodes } = after;
  const { nodes: earlier } = before;
  if (earlier === nodes) return after.ghost;
  let { ghost } = after;
  for (let i = 0; i < nodes.length; i++) {
    const was = earlier[i];
    const is = nodes[i];
    if (was === is || was?.kind !== 'server' || is?.kind !== 'server') continue;
    // A recovery is a step of its own, and restarts every server that it touches.
    const recovery = was.incarnation === is.incarnation ? undefined : events.find(isRecovery);
    if (recovery) return checkRecovery(ghost, after, recovery);
    ghost = checkServer(ghost, after, events, was, is);
  }
  if (after.operations !== before.operations) ghost = recordClients(ghost, before, after, events);
  if (after.job === null) return ghost;
  const attempts = recordAttempts(ghost.attempts, events);
  return checkJob(attempts === ghost.attempts ? ghost : { ...ghost, attempts }, before, after, events);
}

function isRecovery(event: Event): event is EventOf<'ClusterRecovered'> {
  return event.type === 'ClusterRecovered';
}

function checkServer(ghost: Ghost, world: World, events: readonly Event[], was: ServerNode, is: ServerNode): Ghost {
  const known = historyOf(ghost, world.setup, is.group);
  const { log } = is.raft;
  const change: Change = {
    was,
    is,
    world,
    events,
    reborn: was.incarnation !== is.incarnation || is.health === 'down',
    kept: log === was.raft.log ? lastIndex(log) : agreeThrough(was.raft.log, log),
    applied: was.incarnation === is.incarnation ? was.raft.lastApplied : snapshotEnd(keptOnDisk(was.disk)),
    history: known,
    store: ghost.store,
    violations: ghost.violations,
  };
  checkState(change, was.raft, is.raft, ghost);
  checkEvents(change, ghost);
  if (is.raft.snapshot !== was.raft.snapshot) checkSnapshot(change);
  if (is.machine !== was.machine || is.raft.lastApplied !== was.raft.lastApplied) {
    if (is.machine.kind === 'shardKv') checkShards(change);
    checkMachine(change);
  }
  const lostDisks = hasLostDisk(change) ? withServer(ghost.lostDisks, is.id) : ghost.lostDisks;
  const { history, store, violations } = change;
  const isSame = history === known && store === ghost.store && violations === ghost.violations;
  if (isSame && lostDisks === ghost.lostDisks) return ghost;
  const groups = history === known ? ghost.groups : withHistory(ghost.groups, is.group, history);
  const told = blameOutside(violations, ghost, lostDisks, world);
  return makeGhost(groups, store, ghost.attempts, ghost.job, ghost.clients, told, lostDisks, ghost.beforeRecoveries);
}

/** (A literal with a computed key takes twice as long.) */
function withHistory(groups: Ghost['groups'], group: GroupId, history: GroupHistory): Ghost['groups'] {
  const next: Record<GroupId, GroupHistory> = { ...groups };
  next[group] = history;
  return next;
}

function withServer(known: readonly NodeId[], id: NodeId): readonly NodeId[] {
  return known.includes(id) ? known : [...known, id];
}

/** New alarms say that a disk had lost data or that force was used, if no server has a bug that may be the reason. */
function blameOutside(
  violations: readonly Violation[],
  ghost: Ghost,
  disks: readonly NodeId[],
  world: World,
): readonly Violation[] {
  const from = ghost.violations.length;
  const wasForced = ghost.beforeRecoveries.length > 0;
  if (violations.length === from || (disks.length === 0 && !wasForced)) return violations;
  if (serversOf(world).some(({ bugs, ownRules }) => bugs.length > 0 || ownRules !== undefined)) return violations;
  return violations.map((one, i) => (i < from ? one : { ...one, lostDisks: disks, wasForced }));
}

/** What has changed in the server's Raft. */
function checkState(change: Change, was: RaftState, is: RaftState, ghost: Ghost): void {
  const isRoleNew = is.role.kind !== was.role.kind || is.currentTerm !== was.currentTerm;
  if (isRoleNew) checkElection(change);
  if (is.log !== was.log || is.currentTerm < was.currentTerm) checkLog(change);
  if (is.commitIndex !== was.commitIndex || change.kept < was.commitIndex) checkCommit(change);
  if (is.log !== was.log || is.members !== was.members) checkMembers(change);
  if (isRoleNew && is.role.kind === 'leader') {
    checkLeaderCompleteness(change);
    checkAcked(change, ghost);
  }
  if (is.role !== was.role) checkProgress(change);
  if (change.kept < lastIndex(was.log)) {
    checkStillStored(change);
    checkStillMatches(change);
  }
  if (isRoleNew || is.durableIndex !== was.durableIndex) checkOwnCopy(change);
  checkBounds(change);
}

/** A message that the server has sent in this step. Only PreVote, and a yes to it, are about a term that hasn’t begun. */
function checkSent(change: Change, ghost: Ghost, { to, message }: Envelope): void {
  switch (message.type) {
    case 'ClerkReply':
      return checkAnswer(change, ghost, to, message);
    case 'AppendEntriesReply':
      if (message.success) checkEntriesDurable(change, message.term, message.matchIndex);
      return checkTermSent(change, to, message.term);
    case 'InstallSnapshotReply':
      checkEntriesDurable(change, message.term, message.matchIndex);
      return checkTermSent(change, to, message.term);
    case 'RequestVoteReply':
      if (message.voteGranted) checkVoteSent(change, message.electionTerm, to);
      return checkTermSent(change, to, message.term);
    case 'PreVoteReply':
      if (!message.voteGranted) checkTermSent(change, to, message.term);
      return;
    case 'AppendEntries':
      return checkTermSent(change, to, message.term);
    case 'RequestVote':
    case 'InstallSnapshot':
    case 'TimeoutNow':
    case 'ReadIndex':
    case 'ReadIndexReply':
    case 'Heartbeat':
    case 'HeartbeatReply':
      return checkTermSent(change, to, message.term);
  }
}

/** What the server said and applied in this step. */
function checkEvents(change: Change, ghost: Ghost): void {
  const { id } = change.is;
  for (const event of change.events) {
    switch (event.type) {
      case 'MessageSent':
        if (event.envelope.from === id) checkSent(change, ghost, event.envelope);
        break;
      case 'MessageDelivered':
        if (event.envelope.to === id) checkRefusal(change, event.envelope);
        break;
      case 'VoteCounted':
        if (event.node !== id || !event.granted) break;
        if (event.voter === id) checkVoteSent(change, change.is.raft.currentTerm, id);
        else checkCounted(change, event.voter);
        break;
      case 'EntryApplied':
        if (event.node === id) {
          checkOrder(change, event);
          checkApplied(change, event);
        }
        break;
      case 'SnapshotInstalled':
        if (event.node === id) {
          change.applied = event.lastIncludedIndex;
          checkInstall(change);
        }
        break;
    }
  }
  checkAllApplied(change);
}
