// The coordinator of a MapReduce job (the paper's master): keeps the table, gives out tasks, and takes those back that take too
// long. Asked by workers (pull), or sending tasks to those that have registered (push).
import { NEVER, type NodeId, type Tick } from '../../model/ids.ts';
import type { CoordinatorNode } from '../../model/jobNodes.ts';
import type { Given, ResultVerdict } from '../../model/jobOps.ts';
import { newTable } from '../../model/jobTable.ts';
import type { Attempt, JobMessage, JobSetup, JobState, MissingInput, TaskId } from '../../model/mapreduce.ts';
import type { Envelope } from '../../model/message.ts';
import { note } from '../base/recorder.ts';
import { jobRulesWith } from '../mapreduce/bugs.ts';
import { inputName, partName } from '../mapreduce/records.ts';
import type { JobRules } from '../mapreduce/rules.ts';
import { askTask, giveTask, noteLate, noteResult, registerWorker } from '../mapreduce/table.ts';
import { completed, done, ended, gaveOut } from '../mapreduce/tally.ts';
import { arm, type ProcessContext, send, sooner } from './context.ts';

/** How long the coordinator stays when the job is done, in ms: the lab's asks every second whether it is, and then ends. */
const LINGER = 1000;

/** A message reaches a coordinator that is up. */
export function coordinatorReceives(node: CoordinatorNode, ctx: ProcessContext, { from, message }: Envelope): void {
  const { job } = ctx.setup;
  if (!job) return;
  switch (message.type) {
    case 'TaskRequest':
      return answer(node, ctx, job, from, message.requestId);
    case 'RegisterWorker':
      return register(node, ctx, job, from, message.requestId);
    case 'TaskDone':
      return resultArrives(node, ctx, job, from, message);
    default:
      return;
  }
}

/** A worker asks for a task. */
function answer(node: CoordinatorNode, ctx: ProcessContext, job: JobSetup, worker: NodeId, requestId: number): void {
  const { now } = ctx;
  const rules = jobRulesWith(node.bugs);
  const asked = { worker, requestId, now, backups: job.backups };
  const { job: table, answer } = askTask(node.job, rules, asked);
  node.job = table;
  switch (answer.type) {
    case 'task':
      if (!answer.again) {
        noteGiven(node.id, ctx, answer.given);
        watch(node, ctx, rules.patience(job.taskTimeout), answer.given.attempt.id);
      }
      send(ctx, worker, assignment(ctx, answer.given, requestId, node.incarnation), ctx.cause);
      break;
    case 'wait': {
      const { kind, left } = answer;
      const rule = kind === 'map' ? 'startReduces' : 'endJob';
      note(ctx, { type: 'WorkerMustWait', node: node.id, rule, worker, kind, left });
      send(ctx, worker, { type: 'NoTaskYet', requestId }, ctx.cause);
      break;
    }
    case 'over':
      send(ctx, worker, { type: 'JobOver', requestId }, ctx.cause);
      break;
    case 'stale':
      break;
  }
  endIfOver(node, ctx);
}

/** A worker reports for work. */
function register(node: CoordinatorNode, ctx: ProcessContext, job: JobSetup, worker: NodeId, requestId: number): void {
  if (node.endTimer) return send(ctx, worker, { type: 'JobOver', requestId }, ctx.cause);
  const { job: table, isNew } = registerWorker(node.job, worker, requestId);
  node.job = table;
  if (isNew) note(ctx, { type: 'WorkerRegistered', node: node.id, worker });
  send(ctx, worker, { type: 'WorkerNoted', requestId }, ctx.cause);
  dispatch(node, ctx, job);
}

/** push: every free worker is sent a task, as long as there are any. */
function dispatch(node: CoordinatorNode, ctx: ProcessContext, job: JobSetup): void {
  if (job.coordinator !== 'push' || node.endTimer) return;
  const rules = jobRulesWith(node.bugs);
  const { now, cause } = ctx;
  for (const { id } of node.job.workers) {
    const worker = node.job.workers.find((known) => known.id === id);
    if (!worker || !rules.isFree(worker)) continue;
    const given = giveTask(node.job, rules, { worker: id, requestId: 0, now, backups: job.backups });
    if (!given) break;
    node.job = given.job;
    ctx.cause = cause;
    noteGiven(node.id, ctx, given.given);
    watch(node, ctx, rules.patience(job.taskTimeout), given.given.attempt.id);
    send(ctx, id, assignment(ctx, given.given, 0, node.incarnation), ctx.cause);
  }
  endIfOver(node, ctx);
}

function watch(node: CoordinatorNode, ctx: ProcessContext, patience: Tick, attempt: number): void {
  if (patience >= NEVER) return;
  node.watches = [...node.watches, { attempt, timer: arm(ctx, node.rate, patience) }];
}

/** A worker says that it has done a task. */
function resultArrives(
  node: CoordinatorNode,
  ctx: ProcessContext,
  job: JobSetup,
  worker: NodeId,
  message: Extract<JobMessage, { type: 'TaskDone' }>,
): void {
  const { requestId } = message;
  node.job = takeResult(
    node.job,
    ctx,
    jobRulesWith(node.bugs),
    { by: node.id, life: node.incarnation },
    worker,
    message,
  );
  send(ctx, worker, { type: 'TaskNoted', requestId }, ctx.cause);
  const { maps, reduces } = node.job;
  const settled = (message.task.kind === 'map' ? maps : reduces)[message.task.number]?.attempts ?? [];
  node.watches = node.watches.filter(
    (w) => !settled.some(({ id, status }) => id === w.attempt && status !== 'running'),
  );
  endIfOver(node, ctx);
  dispatch(node, ctx, job);
}

/** The job is done: the coordinator notes it once, stays a little, and sends pushed workers home. */
function endIfOver(node: CoordinatorNode, ctx: ProcessContext): void {
  if (node.endTimer || !jobRulesWith(node.bugs).isOver(node.job)) return;
  note(ctx, { type: 'JobEnded', node: node.id, rule: 'endJob', tasks: node.job.reduces.length });
  ctx.world.tally = done(ctx.world.tally, ctx.now);
  node.watches = [];
  node.endTimer = arm(ctx, node.rate, LINGER);
  if (ctx.setup.job?.coordinator !== 'push') return;
  for (const { id } of node.job.workers) send(ctx, id, { type: 'JobOver', requestId: 0 }, ctx.cause);
}

/** What is due first: a worker has taken too long, or the coordinator has nothing left to do. */
export function coordinatorWakes(node: CoordinatorNode, ctx: ProcessContext): void {
  const { setup } = ctx;
  const { job: plan } = ctx.world;
  const late = node.watches.find(({ timer }) => timer.firesAt <= ctx.now);
  if (late) {
    ctx.cause = late.timer.cause;
    node.watches = node.watches.filter((other) => other !== late);
    const waited = jobRulesWith(node.bugs).patience(setup.job?.taskTimeout ?? 0);
    node.job = takeLate(node.job, ctx, node.id, late.attempt, waited);
    if (setup.job) dispatch(node, ctx, setup.job);
  } else if (node.endTimer && node.endTimer.firesAt <= ctx.now) {
    const { armedAt, firesAt, cause } = node.endTimer;
    ctx.cause = cause;
    node.endTimer = null;
    if (plan?.missing && armedAt === firesAt) {
      note(ctx, { type: 'JobRefused', node: node.id, missing: plan.missing });
      node.endTimer = arm(ctx, node.rate, LINGER);
    } else end(node, ctx);
  }
}

function end(node: CoordinatorNode, ctx: ProcessContext): void {
  node.ended = true;
  node.health = 'down';
  node.inbox = [];
  note(ctx, { type: 'ProcessEnded', node: node.id, reason: 'done' });
  ctx.world.tally = ended(ctx.world.tally, node.id);
}

/** A crash: the table was in memory alone. */
export function crashCoordinator(node: CoordinatorNode, ctx: ProcessContext): void {
  node.health = 'down';
  node.inbox = [];
  node.watches = [];
  node.endTimer = null;
  note(ctx, { type: 'NodeCrashed', node: node.id, nodeKind: node.kind, lostEntries: 0 });
}

/** A coordinator starts again, and with it the job. */
export function restartCoordinator(node: CoordinatorNode, ctx: ProcessContext): void {
  const { setup } = ctx;
  const { job: plan } = ctx.world;
  node.health = 'up';
  node.ended = false;
  node.incarnation += 1;
  node.job = newTable(plan?.splits.length ?? 0, plan?.missing ? 0 : (setup.job?.reduces ?? 0));
  note(ctx, { type: 'NodeRestarted', node: node.id, nodeKind: node.kind, term: 0, lastIndex: 0 });
  node.endTimer = refusalTimer(plan?.missing ?? null, ctx.now);
}

/** When the coordinator acts next by itself. */
export function coordinatorWakeAt(node: CoordinatorNode): Tick {
  if (node.health !== 'up') return NEVER;
  return node.watches.reduce((at, { timer }) => sooner(at, timer), sooner(NEVER, node.endTimer));
}

/** What a coordinator begins with when its job cannot be run: the instant at which it says so. */
export function refusalTimer(missing: MissingInput | null, now: Tick): CoordinatorNode['endTimer'] {
  return missing === null ? null : { armedAt: now, firesAt: now, cause: null };
}

/** The message that gives a task to a worker. requestId 0: it has not asked. */
export function assignment(ctx: ProcessContext, { task, attempt }: Given, requestId: number, life: number): JobMessage {
  const { kind, number } = task;
  const splits = ctx.world.job?.splits.length ?? 0;
  const inputs =
    kind === 'map' ? [inputName(number)] : Array.from({ length: splits }, (_, map) => partName(map, number));
  return { type: 'AssignTask', requestId, assignment: { task: { kind, number }, attempt: attempt.id, life, inputs } };
}

/** Tells that a task has been given out. */
export function noteGiven(by: NodeId, ctx: ProcessContext, { task, attempt, why }: Given): void {
  ctx.world.tally = gaveOut(ctx.world.tally, task.kind);
  note(ctx, {
    type: 'TaskAssigned',
    node: by,
    rule: why === 'idle' ? 'assignTask' : 'reissueTask',
    task: { kind: task.kind, number: task.number },
    attempt: attempt.id,
    worker: attempt.worker,
    times: task.attempts.length,
    why,
  });
}

/** A result as it is reported. */
type Reported = Pick<Extract<JobMessage, { type: 'TaskDone' }>, 'task' | 'attempt'> & { readonly worker: NodeId };

/** Takes a result, or leaves it. The table afterwards. */
export function takeResult(
  job: JobState,
  ctx: ProcessContext,
  rules: JobRules,
  { by, life }: { readonly by: NodeId; readonly life: number },
  worker: NodeId,
  result: Extract<JobMessage, { type: 'TaskDone' }>,
): JobState {
  const { task, attempt } = result;
  const isOurs = result.life === life;
  const { job: next, verdict } = isOurs ? noteResult(job, rules, worker, result) : { job, verdict: 'unknown' as const };
  if (verdict === 'accepted') {
    const left = Math.max(0, task.kind === 'map' ? next.mapsLeft : next.reducesLeft);
    noteAccepted(by, ctx, { task, attempt, worker }, next, left);
  } else noteIgnored(by, ctx, { task, attempt, worker }, verdict);
  return next;
}

/** Tells that a result has been taken, of which so many are left; and, with the last map, that reduces may begin. */
export function noteAccepted(
  by: NodeId,
  ctx: ProcessContext,
  { task, attempt, worker }: Reported,
  job: JobState,
  left: number,
): void {
  ctx.world.tally = completed(ctx.world.tally, task.kind);
  note(ctx, { type: 'ResultAccepted', node: by, rule: 'acceptResult', task, attempt, worker, left });
  if (task.kind === 'map' && left === 0) {
    note(ctx, { type: 'MapsEnded', node: by, rule: 'startReduces', tasks: job.maps.length });
  }
}

/** Tells that a result is of no use. */
export function noteIgnored(
  by: NodeId,
  ctx: ProcessContext,
  { task, attempt, worker }: Reported,
  reason: Exclude<ResultVerdict, 'accepted'>,
): void {
  note(ctx, { type: 'ResultIgnored', node: by, rule: 'acceptResult', task, attempt, worker, reason });
}

/** An attempt's time is up. The table afterwards. */
export function takeLate(job: JobState, ctx: ProcessContext, by: NodeId, id: number, waited: Tick): JobState {
  const late = noteLate(job, id);
  if (!late) return job;
  noteLateAttempt(by, ctx, late, waited);
  return late.job;
}

/** Tells that a worker has taken too long. */
export function noteLateAttempt(
  by: NodeId,
  ctx: ProcessContext,
  { task, attempt }: { readonly task: TaskId; readonly attempt: Attempt },
  waited: Tick,
): void {
  note(ctx, {
    type: 'TaskTimedOut',
    node: by,
    rule: 'reissueTask',
    task: { kind: task.kind, number: task.number },
    attempt: attempt.id,
    worker: attempt.worker,
    waited,
  });
}
