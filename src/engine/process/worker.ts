// A MapReduce worker gets a task, reads its input, runs it, writes temporary files, renames them and reports the result. It
// retries every request until it gets a reply.
import { NEVER, type NodeId, type Tick } from '../../model/base/ids.ts';
import type { StoredFile } from '../../model/jobs/jobFiles.ts';
import type { WorkerNode, WorkerRequest } from '../../model/jobs/jobNodes.ts';
import type { Assignment, JobMessage, JobSetup } from '../../model/jobs/mapreduce.ts';
import type { Envelope } from '../../model/network/message.ts';
import { COORDINATOR_ID, FILE_STORE_ID } from '../../model/scenario/processes.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import { recordCause } from '../base/eventRecorder.ts';
import { rand, randomInRange } from '../base/rand.ts';
import { jobRulesWith } from '../mapreduce/bugs.ts';
import { finalFileName, temporaryFileName } from '../mapreduce/records.ts';
import { tallyComputed, tallyExit, tallyStarted, tallyStopped } from '../mapreduce/tally.ts';
import { runTask } from '../mapreduce/task.ts';
import {
  earlierDeadline,
  type ProcessContext,
  queueSend,
  recordTimerFired,
  serversOfGroup,
  startTimer,
} from './context.ts';
import { advanceSweep, nextServerToAsk, pickSweepServer } from './sweep.ts';

/** How long a worker waits before it asks for a task again, or registers again in push mode. */
const POLL_INTERVAL_MS = 500;

/** Handles a message to a running worker. */
export function workerReceives(node: WorkerNode, ctx: ProcessContext, { from, message }: Envelope): void {
  const { job } = ctx.setup;
  if (!job) return;
  if (message.type === 'JobOver' && message.requestId === 0) return end(node, ctx, 'done');
  if (message.type === 'AssignTask' && message.requestId === 0) return takePushed(node, ctx, message.assignment);
  const { request } = node;
  if (!request || !('requestId' in message) || message.requestId !== request.message.requestId) return;
  if (from !== FILE_STORE_ID) node.heardAt = ctx.now;
  if (message.type !== 'TurnedAway') clearRequest(node, from);
  switch (message.type) {
    case 'AssignTask':
      return accept(node, ctx, message.assignment);
    case 'JobOver':
      return end(node, ctx, 'done');
    case 'NoTaskYet':
      if (!jobRulesWith(node.bugs).asksAgain()) return end(node, ctx, 'no task');
      node.phase = 'waiting';
      node.retryTimer = startTimer(ctx, node.rate, POLL_INTERVAL_MS);
      return;
    case 'WorkerNoted':
      node.phase = 'idle';
      node.retryTimer = startTimer(ctx, node.rate, POLL_INTERVAL_MS);
      return;
    case 'TurnedAway':
      return handleNotLeader(node, ctx, request, message);
    case 'FilesRead':
      return inputArrives(node, ctx, job, message.files);
    case 'FilesWritten':
      return written(node, ctx);
    case 'FilesRenamed':
      return report(node, ctx);
    case 'TaskNoted':
      return handleConfirmation(node, ctx, job);
    default:
      return;
  }
}

/** Clears the pending request after its reply. */
function clearRequest(node: WorkerNode, from: NodeId): void {
  node.request = null;
  node.retryTimer = null;
  if (from !== FILE_STORE_ID) node.leaderId = from;
}

/** Sends a request and starts its retry timer. */
function ask(node: WorkerNode, ctx: ProcessContext, to: NodeId, message: WorkerRequest, attempts = 1): void {
  const request = { to, message, attempts, refused: false };
  const isSearch = to !== FILE_STORE_ID && to !== COORDINATOR_ID;
  const before = attempts === 1 ? undefined : node.request?.sweep;
  node.request = isSearch ? { ...request, sweep: advanceSweep(ctx, MAIN_GROUP, before, to) } : request;
  if (attempts === 1 && to !== FILE_STORE_ID) node.heardAt = ctx.now; // the coordinator's silence is counted from the first try
  queueSend(ctx, to, message, ctx.cause);
  node.retryTimer = startTimer(ctx, node.rate, ctx.setup.retry);
}

function nextId(node: WorkerNode): number {
  node.nextRequestId += 1;
  return node.nextRequestId - 1;
}

/** Asks the coordinator for a task. In push mode, registers as a free worker. */
export function askForTask(node: WorkerNode, ctx: ProcessContext): void {
  const type = ctx.setup.job?.coordinator === 'push' ? 'RegisterWorker' : 'TaskRequest';
  node.phase = 'asking';
  ask(node, ctx, firstCoordinator(node, ctx), { type, requestId: nextId(node) });
}

/** Handles a pushed task. The coordinator pushes only after it has the last result, so this also confirms that result. */
function takePushed(node: WorkerNode, ctx: ProcessContext, pushed: Assignment): void {
  const { life, attempt, task } = pushed;
  const { latest } = node;
  if (life < latest.life || (life === latest.life && attempt <= latest.attempt)) return;
  node.latest = { life, attempt };
  const isFree = node.phase === 'idle' || node.phase === 'asking' || node.phase === 'reporting';
  if (!isFree) {
    recordCause(ctx, { type: 'TaskDeclined', node: node.id, rule: 'oneTask', task });
    return;
  }
  if (node.phase === 'reporting') node.done += 1;
  if (hasReachedTaskLimit(node, ctx)) return end(node, ctx, 'worn');
  node.heardAt = ctx.now;
  clearRequest(node, FILE_STORE_ID);
  accept(node, ctx, pushed);
}

/** Starts a task by reading its input. */
function accept(node: WorkerNode, ctx: ProcessContext, assignment: Assignment): void {
  node.assignment = assignment;
  node.phase = 'reading';
  ask(node, ctx, FILE_STORE_ID, { type: 'ReadFiles', requestId: nextId(node), names: assignment.inputs });
}

/** Handles the store's reply with the input files. Missing files are null. */
function inputArrives(
  node: WorkerNode,
  ctx: ProcessContext,
  job: JobSetup,
  read: readonly (StoredFile | null)[],
): void {
  const { assignment } = node;
  if (!assignment) return;
  const files = read.filter((file) => file !== null);
  const missing = read.length - files.length;
  if (missing > 0) {
    const what = jobRulesWith(node.bugs).withoutInput();
    if (what === 'give up') return report(node, ctx);
    if (what === 'wait') {
      node.retryTimer = startTimer(ctx, node.rate, POLL_INTERVAL_MS);
      return;
    }
  }
  run(node, ctx, job, assignment, files, missing);
}

/** Starts running a task. Its duration depends on the input size and a random sleep. The task may also make the worker exit. */
function run(
  node: WorkerNode,
  ctx: ProcessContext,
  job: JobSetup,
  { task, attempt }: Assignment,
  files: readonly StoredFile[],
  missing: number,
): void {
  const { now, setup } = ctx;
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  const work = Math.max(1, Math.ceil(bytes / job.speed));
  const roll = rand(setup.seed, 'task fate', node.id, task.kind, task.number, now) % 1000;
  const sleep = task.kind === 'map' ? job.mapSleep : job.reduceSleep;
  const sleeps = sleep !== null && roll >= job.exit && roll < job.exit + sleep.chance;
  const drawn = rand(setup.seed, 'task time', node.id, task.kind, task.number, now);
  const time =
    roll < job.exit ? randomInRange(drawn, 1, work) : work + (sleeps ? randomInRange(drawn, ...sleep.time) : 0);
  node.phase = 'running';
  node.input = files;
  node.exits = roll < job.exit;
  node.runTimer = startTimer(ctx, node.rate, time);
  recordCause(ctx, { type: 'TaskStarted', node: node.id, task, attempt, bytes, until: node.runTimer.firesAt, missing });
  node.runTimer = { ...node.runTimer, cause: ctx.cause };
  ctx.world.tally = tallyStarted(ctx.world.tally, { task, attempt, worker: node.id });
}

/** Finishes running a task: computes its output and sends it to the store. */
function runEnds(node: WorkerNode, ctx: ProcessContext): void {
  const { assignment, input, runTimer } = node;
  const { job } = ctx.setup;
  const plan = ctx.world.job;
  if (!assignment || !input || !job || !plan) return;
  ctx.cause = runTimer?.cause ?? null;
  node.runTimer = null;
  node.input = null;
  if (node.exits) return end(node, ctx, 'task');
  const { task, attempt, life } = assignment;
  const rules = jobRulesWith(node.bugs);
  const all = runTask(
    { job, plan, task },
    input.map(({ text }) => text),
  );
  const files = rules.writesEmpty() ? all : all.filter(({ bytes }) => bytes > 0);
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  ctx.world.tally = tallyComputed(ctx.world.tally, node.id);
  recordCause(ctx, { type: 'TaskEnded', node: node.id, task, attempt, files: files.length, bytes });
  const aside = rules.usesTemporaryFile();
  node.output = aside
    ? files.map((file) => ({ ...file, name: temporaryFileName(file.name, node.id, life, attempt) }))
    : files;
  if (files.length === 0) return report(node, ctx);
  node.phase = 'writing';
  ask(node, ctx, FILE_STORE_ID, { type: 'WriteFiles', requestId: nextId(node), files: node.output, append: !aside });
}

/** Renames the written output files to their final names. */
function written(node: WorkerNode, ctx: ProcessContext): void {
  const { output } = node;
  if (!output || !jobRulesWith(node.bugs).usesTemporaryFile()) return report(node, ctx);
  const renames = output.map(({ name }) => ({ from: name, to: finalFileName(name) }));
  node.phase = 'renaming';
  ask(node, ctx, FILE_STORE_ID, { type: 'RenameFiles', requestId: nextId(node), renames });
}

/** Reports the finished task to the coordinator. */
function report(node: WorkerNode, ctx: ProcessContext): void {
  const { assignment } = node;
  if (!assignment) return;
  const { task, attempt, life } = assignment;
  node.output = null;
  node.phase = 'reporting';
  ask(node, ctx, firstCoordinator(node, ctx), { type: 'TaskDone', requestId: nextId(node), task, attempt, life });
}

/** Moves on to the next task after the coordinator has confirmed the result. */
function handleConfirmation(node: WorkerNode, ctx: ProcessContext, job: JobSetup): void {
  node.assignment = null;
  node.done += 1;
  if (job.coordinator === 'push') {
    node.phase = 'idle';
    node.retryTimer = startTimer(ctx, node.rate, POLL_INTERVAL_MS);
  } else if (hasReachedTaskLimit(node, ctx)) end(node, ctx, 'worn');
  else askForTask(node, ctx);
}

/** Returns true if the worker has done the job's maximum number of tasks per worker. */
function hasReachedTaskLimit({ done }: WorkerNode, { setup }: ProcessContext): boolean {
  const lifetime = setup.job?.lifetime ?? 0;
  return lifetime > 0 && done >= lifetime;
}

/** Handles a "not leader" reply: asks the named leader at once, or else the next replica after a pause. */
function handleNotLeader(
  node: WorkerNode,
  ctx: ProcessContext,
  request: NonNullable<WorkerNode['request']>,
  { leaderId }: Extract<JobMessage, { type: 'TurnedAway' }>,
): void {
  const asked = request.to;
  node.leaderId = null;
  node.request = { ...request, to: nextServerToAsk(ctx, MAIN_GROUP, asked, leaderId), refused: true };
  node.retryTimer = startTimer(ctx, node.rate, leaderId !== null && leaderId !== asked ? 0 : POLL_INTERVAL_MS);
}

/** Handles a worker's due timer: finishes the running task, or repeats a request. */
export function workerWakes(node: WorkerNode, ctx: ProcessContext): void {
  const { now } = ctx;
  const { runTimer, retryTimer, request } = node;
  if (runTimer && runTimer.firesAt <= now) return runEnds(node, ctx);
  if (!retryTimer || retryTimer.firesAt > now) return;
  node.retryTimer = null;
  // Without a pending request, the worker was waiting for a task or for missing input, and asks again.
  recordTimerFired(ctx, node.id, request ? 'retry' : 'ask', retryTimer);
  if (!request) return askAgain(node, ctx);
  if (request.to === FILE_STORE_ID) return ask(node, ctx, FILE_STORE_ID, request.message, request.attempts + 1);
  if (now - node.heardAt >= (ctx.setup.job?.taskTimeout ?? 0)) return end(node, ctx, 'gone');
  // A refusal has already set the next address. After a timeout, the worker tries another replica.
  const to = request.refused ? request.to : nextCoordinator(ctx, request.to);
  node.leaderId = null;
  ask(node, ctx, pickSweepServer(ctx, request.sweep, to), request.message, request.attempts + 1);
}

/** Asks again for the task's input, or for a task if the worker has none. */
function askAgain(node: WorkerNode, ctx: ProcessContext): void {
  const { assignment } = node;
  if (node.phase === 'reading' && assignment) accept(node, ctx, assignment);
  else askForTask(node, ctx);
}

/** Makes the worker exit by itself. */
function end(node: WorkerNode, ctx: ProcessContext, reason: 'done' | 'gone' | 'task' | 'worn' | 'no task'): void {
  leave(node, reason === 'task' || reason === 'worn' ? 'crashed' : 'ended');
  recordCause(ctx, { type: 'ProcessEnded', node: node.id, reason });
  ctx.world.tally = tallyExit(ctx.world.tally, node.id);
}

function leave(node: WorkerNode, phase: 'ended' | 'crashed'): void {
  node.health = 'down';
  node.phase = phase;
  node.inbox = [];
  node.assignment = null;
  node.input = null;
  node.output = null;
  node.request = null;
  node.retryTimer = null;
  node.runTimer = null;
  node.exits = false;
  node.leaderId = null;
  node.done = 0;
}

/** Crashes a worker, which loses its current task. */
export function crashWorker(node: WorkerNode, ctx: ProcessContext): void {
  leave(node, 'crashed');
  ctx.world.tally = tallyStopped(ctx.world.tally, node.id);
  recordCause(ctx, { type: 'NodeCrashed', node: node.id, nodeKind: node.kind, lostEntries: 0 });
}

/** Restarts a worker, which then asks for a task. */
export function restartWorker(node: WorkerNode, ctx: ProcessContext): void {
  node.health = 'up';
  node.incarnation += 1;
  node.heardAt = ctx.now;
  recordCause(ctx, { type: 'NodeRestarted', node: node.id, nodeKind: node.kind, term: 0, lastIndex: 0 });
  askForTask(node, ctx);
}

/** Returns the time of the worker's next timer. */
export function workerWakeAt(node: WorkerNode): Tick {
  if (node.health !== 'up') return NEVER;
  return earlierDeadline(earlierDeadline(NEVER, node.runTimer), node.retryTimer);
}

/** Returns the coordinator to ask first. With replicas, that's the last known leader or a random server. */
export function firstCoordinator(node: WorkerNode, ctx: ProcessContext): NodeId {
  if (ctx.setup.job?.coordinator !== 'replicated') return COORDINATOR_ID;
  const servers = serversOfGroup(ctx, MAIN_GROUP);
  return (
    node.leaderId ??
    servers[rand(ctx.setup.seed, 'first server', node.id) % Math.max(1, servers.length)] ??
    FILE_STORE_ID
  );
}

/** Returns the coordinator to ask after `asked` has timed out or refused. */
export function nextCoordinator(ctx: ProcessContext, asked: NodeId): NodeId {
  if (ctx.setup.job?.coordinator !== 'replicated') return COORDINATOR_ID;
  return nextServerToAsk(ctx, MAIN_GROUP, asked, null);
}
