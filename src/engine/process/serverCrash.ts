// Crashes a server, or replaces its disk while it is down.

import { idleApplier } from '../../model/raft/applier.ts';
import { lastCommonIndex } from '../../model/raft/onDisk.ts';
import type { Log, PersistentState } from '../../model/raft/raft.ts';
import type { ServerNode } from '../../model/world.ts';
import { recordCause } from '../base/eventRecorder.ts';
import { initialMachine } from '../machine/machine.ts';
import { lastIndex } from '../raft/log.ts';
import { startRaft } from '../raft/raft.ts';
import { rulesWithBugs } from '../raft/rulesOf.ts';
import { crashDisk, withDiskContent } from '../sim/disk.ts';
import { initialMembersOf, type ProcessContext } from './context.ts';
import { IDLE_MOVER } from './mover.ts';
import { NO_TASK_TIMERS } from './replicatedCoordinator.ts';

/** Crashes a server, which loses its memory and unfinished writes. Its state is reset to what the disk holds, for display. */
export function crashServer(node: ServerNode, ctx: ProcessContext): void {
  const { interruptWrite } = rulesWithBugs(node.bugs);
  // Part of an interrupted write may survive. What only a lying disk drops is counted apart, as `unkept`.
  const { fault: _, ...honestDisk } = node.disk;
  const honest = crashDisk(honestDisk, interruptWrite).durable;
  node.disk = crashDisk(node.disk, interruptWrite);
  const kept = node.disk.durable;
  const lostEntries = countMissing(node.raft.log, honest.log);
  const undeleted = countMissing(honest.log, node.raft.log);
  const unkept = countMissing(honest.log, kept.log);
  const hasLied = unkept > 0 || kept.currentTerm !== honest.currentTerm || kept.votedFor !== honest.votedFor;
  if (rulesWithBugs(node.bugs, ctx.setup.profile).persistCommit()) keepCommit(node);
  restoreFromDisk(node, ctx, node.disk.durable);
  node.health = 'down';
  node.waiters = [];
  if (node.applier) node.applier = idleApplier(node.applier.delay);
  if (node.reads !== undefined) delete node.reads;
  node.mover = node.mover && IDLE_MOVER;
  node.taskTimers = node.taskTimers && NO_TASK_TIMERS;
  node.inbox = [];
  node.electionTimer = null;
  node.heartbeatTimer = null;
  const plain = {
    type: 'NodeCrashed',
    node: node.id,
    lostEntries,
    ...(kept.snapshot && { snapshotIndex: kept.snapshot.lastIncludedIndex }),
    ...(node.isStopped && { isRemoved: node.isStopped }),
  } as const;
  const crash = undeleted > 0 ? { ...plain, undeleted } : plain;
  recordCause(ctx, hasLied ? { ...crash, unkept } : crash);
}

/** Counts the entries of `log` that `other` lacks. */
const countMissing = (log: Log, other: Log): number => lastIndex(log) - lastCommonIndex(log, other);

/** Saves the commit index as if it had been written all along, limited to the entries on disk. */
function keepCommit(node: ServerNode): void {
  const { raft, disk } = node;
  const commitIndex = Math.min(raft.commitIndex, lastCommonIndex(raft.log, disk.durable.log));
  node.disk = withDiskContent(disk, { ...disk.durable, commitIndex });
}

/** Replaces a crashed server's disk with an empty state or an earlier backup. */
export function replaceDisk(node: ServerNode, ctx: ProcessContext, durable: PersistentState): void {
  node.disk = withDiskContent(node.disk, durable);
  restoreFromDisk(node, ctx, durable);
}

/** Resets a server's Raft state and state machine from persisted state. */
export function restoreFromDisk(node: ServerNode, ctx: ProcessContext, persisted: PersistentState): void {
  node.raft = startRaft(persisted, initialMembersOf(ctx, node.group), rulesWithBugs(node.bugs, ctx.setup.profile));
  node.machine = persisted.snapshot?.machine ?? initialMachine(ctx.setup, node.group);
}
