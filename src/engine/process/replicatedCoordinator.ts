// A MapReduce coordinator replicated by Raft. The leader logs workers' requests, answers them when they are applied, and times
// out slow workers. Unlike the paper's master (§3.3), it survives crashes.
import type { NodeId, Tick } from '../../model/base/ids.ts';
import type { TaskTimers } from '../../model/jobs/jobNodes.ts';
import type { JobOp, JobResult } from '../../model/jobs/jobOps.ts';
import type { Attempt, JobMessage, JobSetup, JobState, Task } from '../../model/jobs/mapreduce.ts';
import { type Entry, leaderHint } from '../../model/raft/raft.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import type { ServerNode, WaitingRequest } from '../../model/world.ts';
import { lastEventRef, recordCause } from '../base/eventRecorder.ts';
import { hasJobStarted } from '../machine/jobTable.ts';
import { jobRulesWith } from '../mapreduce/bugs.ts';
import { tallyJobDone } from '../mapreduce/tally.ts';
import type { RaftOutput } from '../raft/output.ts';
import { propose } from '../raft/replication.ts';
import { earlierDeadline, type ProcessContext, queueSend, startTimer } from './context.ts';
import {
  assignTaskMessage,
  recordResultAccepted,
  recordResultIgnored,
  recordTaskAssigned,
  recordTaskTimeout,
} from './taskEvents.ts';

/** The task timers of a server that isn't the leader, or has just started. */
export const NO_TASK_TIMERS: TaskTimers = { seen: null, watches: [] };

/** The incarnation number of a replicated coordinator. It never changes, because the table survives restarts. */
const INCARNATION = 1;

type FromWorker =
  { readonly type: 'TaskRequest'; readonly requestId: number } | Extract<JobMessage, { type: 'TaskDone' }>;

export function isForCoordinator(message: { readonly type: string }): message is FromWorker {
  return message.type === 'TaskRequest' || message.type === 'TaskDone';
}

/** Handles a worker's message. The leader proposes it, and other servers refuse it. */
export function handleWorkerMessage(
  node: ServerNode,
  ctx: ProcessContext,
  out: RaftOutput,
  worker: NodeId,
  message: FromWorker,
): void {
  const { machine } = node;
  const plan = ctx.world.job;
  const { job } = ctx.setup;
  const { requestId } = message;
  if (machine.kind !== 'coordinator' || !job || !plan) return;
  if (plan.missing !== null) return queueSend(ctx, worker, { type: 'JobOver', requestId }, ctx.cause);
  if (node.raft.role.kind !== 'leader') return redirectWorker(node, ctx, worker, requestId);
  if (!hasJobStarted(machine))
    propose(node.raft, out, { type: 'beginJob', maps: plan.splits.length, reduces: job.reduces });
  const entry = propose(node.raft, out, opOf(message, worker, job.backups, ctx.now));
  if (!entry) return redirectWorker(node, ctx, worker, requestId);
  node.waiters = [...node.waiters, { index: entry.index, term: entry.term, clerk: worker, requestId }];
}

function opOf(message: FromWorker, worker: NodeId, backups: boolean, at: number): JobOp {
  const { requestId } = message;
  if (message.type === 'TaskRequest') return { type: 'askTask', worker, requestId, backups, at };
  return { type: 'endTask', worker, requestId, task: message.task, attempt: message.attempt };
}

/** Refuses a worker's request on a non-leader, and names the leader if it's known. */
export function redirectWorker(node: ServerNode, ctx: ProcessContext, worker: NodeId, requestId: number): void {
  const known = leaderHint(node.raft.role);
  recordCause(ctx, { type: 'RequestRefused', node: node.id, clerk: worker, requestId, ...known });
  queueSend(ctx, worker, { type: 'TurnedAway', requestId, leaderId: known.leaderId }, ctx.cause);
}

/** Records the events of an applied job entry. Only the first replica records them, which it detects from the job's counters. */
export function coordinatorAfterApply(
  node: ServerNode,
  ctx: ProcessContext,
  { op }: Entry,
  result: JobResult | undefined,
): void {
  const { machine } = node;
  const { tally } = ctx.world;
  if (!result || machine.kind !== 'coordinator') return;
  const { cause } = ctx;
  ctx.cause = lastEventRef(ctx);
  if (result.type === 'task' && !result.again) {
    const given = tally.attempts.map + tally.attempts.reduce;
    if (result.given.attempt.id > given) recordTaskAssigned(node.id, ctx, result.given);
  }
  if (result.type === 'result' && op.type === 'endTask') {
    const { task, attempt, worker } = op;
    const finished = machine[task.kind === 'map' ? 'maps' : 'reduces'].length - result.left;
    if (result.verdict !== 'accepted') {
      if (node.raft.role.kind === 'leader')
        recordResultIgnored(node.id, ctx, { task, attempt, worker }, result.verdict);
    } else if (finished > tally.completed[task.kind]) {
      recordResultAccepted(node.id, ctx, { task, attempt, worker }, machine, result.left);
    }
  }
  if (hasJobStarted(machine) && ctx.world.tally.doneAt === null && jobRulesWith(node.bugs).isOver(machine)) {
    recordCause(ctx, { type: 'JobEnded', node: node.id, rule: 'endJob', tasks: machine.reduces.length });
    ctx.world.tally = tallyJobDone(ctx.world.tally, ctx.now);
  }
  ctx.cause = cause;
}

/** Returns the reply to a worker whose entry was applied, or null if the worker has sent a newer request. */
export function replyForWorker(
  node: ServerNode,
  ctx: ProcessContext,
  waiter: WaitingRequest,
  result: JobResult | undefined,
): JobMessage | null {
  const { requestId } = waiter;
  switch (result?.type) {
    case 'task':
      return assignTaskMessage(ctx, result.given, requestId, INCARNATION);
    case 'wait': {
      const { kind, left } = result;
      const rule = kind === 'map' ? 'startReduces' : 'endJob';
      recordCause(ctx, { type: 'WorkerMustWait', node: node.id, rule, worker: waiter.clerk, kind, left });
      return { type: 'NoTaskYet', requestId };
    }
    case 'over':
      return { type: 'JobOver', requestId };
    case 'result':
      return { type: 'TaskNoted', requestId };
    default:
      return null;
  }
}

/** Keeps one timer per running attempt on the leader. A new leader starts all timers from zero. */
export function setTaskTimers(node: ServerNode, ctx: ProcessContext): void {
  const { taskTimers, machine, raft } = node;
  if (!taskTimers || machine.kind !== 'coordinator') return;
  if (raft.role.kind !== 'leader') {
    if (taskTimers !== NO_TASK_TIMERS) node.taskTimers = NO_TASK_TIMERS;
    return;
  }
  if (taskTimers.seen === machine) return;
  const timeoutMs = jobRulesWith(node.bugs).reissueAfter(ctx.setup.job?.taskTimeout ?? 0);
  const watches = runningIn(machine).map(({ attempt }) => {
    const known = taskTimers.watches.find((watch) => watch.attempt === attempt.id);
    return known ?? { attempt: attempt.id, timer: startTimer(ctx, node.rate, timeoutMs) };
  });
  node.taskTimers = { seen: machine, watches };
}

function runningIn({ maps, reduces }: JobState): { readonly task: Task; readonly attempt: Attempt }[] {
  return [...maps, ...reduces].flatMap((task) =>
    task.attempts.flatMap((attempt) => (attempt.status === 'running' ? [{ task, attempt }] : [])),
  );
}

/** Handles a task timeout: the leader proposes an entry that gives up the attempt. */
export function handleTaskTimer(node: ServerNode, ctx: ProcessContext, out: RaftOutput): void {
  const { taskTimers, machine } = node;
  const due = taskTimers?.watches.find(({ timer }) => timer.firesAt <= ctx.now);
  if (!taskTimers || !due || machine.kind !== 'coordinator') return;
  ctx.cause = due.timer.cause;
  node.taskTimers = { ...taskTimers, watches: taskTimers.watches.filter((watch) => watch !== due) };
  const running = runningIn(machine).find(({ attempt }) => attempt.id === due.attempt);
  if (!running) return;
  recordTaskTimeout(node.id, ctx, running, jobRulesWith(node.bugs).reissueAfter(ctx.setup.job?.taskTimeout ?? 0));
  propose(node.raft, out, { type: 'giveUpTask', attempt: due.attempt });
}

/** Returns the earlier of `before` and the next task timeout. */
export function nextTaskTimeout(taskTimers: TaskTimers, before: Tick): Tick {
  return taskTimers.watches.reduce((at, { timer }) => earlierDeadline(at, timer), before);
}

/** Returns a new server's task timers, or null if it isn't a replica of the coordinator. */
export function taskTimersFor({ coordinator }: JobSetup, group: number): TaskTimers | null {
  return coordinator === 'replicated' && group === MAIN_GROUP ? NO_TASK_TIMERS : null;
}
