// A worker of a MapReduce job: gets a task, reads its input, runs it, writes the output under temporary names, changes those to
// the lasting ones, reports, and gets the next. Whatever it asks for it asks for again until there is an answer.
import { NEVER, type NodeId, type Tick } from '../../model/ids.ts';
import type { StoredFile } from '../../model/jobFiles.ts';
import type { WorkerNode, WorkerRequest } from '../../model/jobNodes.ts';
import type { Assignment, JobMessage, JobSetup } from '../../model/mapreduce.ts';
import type { Envelope } from '../../model/message.ts';
import { COORDINATOR, STORE } from '../../model/processes.ts';
import { CLUSTER } from '../../model/setup.ts';
import { between, rand } from '../base/rand.ts';
import { note } from '../base/recorder.ts';
import { jobRulesWith } from '../mapreduce/bugs.ts';
import { temporaryName } from '../mapreduce/records.ts';
import { began, ended, finished, stopped } from '../mapreduce/tally.ts';
import { runTask } from '../mapreduce/task.ts';
import { arm, fire, membersOf, type ProcessContext, send, sooner } from './context.ts';
import { afterAsking, dueServer, successor } from './sweep.ts';

/** Pause before a worker asks for a task again when none was free, and before a free one reports again (push), in ms. */
const PAUSE = 500;

/** A message reaches a worker that is up. */
export function workerReceives(node: WorkerNode, ctx: ProcessContext, { from, message }: Envelope): void {
  const { job } = ctx.setup;
  if (!job) return;
  if (message.type === 'JobOver' && message.requestId === 0) return end(node, ctx, 'done');
  if (message.type === 'AssignTask' && message.requestId === 0) return takePushed(node, ctx, message.assignment);
  const { request } = node;
  if (!request || !('requestId' in message) || message.requestId !== request.message.requestId) return;
  if (from !== STORE) node.heardAt = ctx.now;
  if (message.type !== 'TurnedAway') settle(node, from);
  switch (message.type) {
    case 'AssignTask':
      return accept(node, ctx, message.assignment);
    case 'JobOver':
      return end(node, ctx, 'done');
    case 'NoTaskYet':
      if (!jobRulesWith(node.bugs).asksAgain()) return end(node, ctx, 'no task');
      node.phase = 'waiting';
      node.retryTimer = arm(ctx, node.rate, PAUSE);
      return;
    case 'WorkerNoted':
      node.phase = 'idle';
      node.retryTimer = arm(ctx, node.rate, PAUSE);
      return;
    case 'TurnedAway':
      return turnAway(node, ctx, request, message);
    case 'FilesRead':
      return inputArrives(node, ctx, job, message.files);
    case 'FilesWritten':
      return written(node, ctx);
    case 'FilesRenamed':
      return report(node, ctx);
    case 'TaskNoted':
      return noted(node, ctx, job);
    default:
      return;
  }
}

/** The request is answered. */
function settle(node: WorkerNode, from: NodeId): void {
  node.request = null;
  node.retryTimer = null;
  if (from !== STORE) node.leaderId = from;
}

/** Sends a request, and arms the timer by which it is sent again. */
function ask(node: WorkerNode, ctx: ProcessContext, to: NodeId, message: WorkerRequest, attempts = 1): void {
  const request = { to, message, attempts, refused: false };
  const isSearch = to !== STORE && to !== COORDINATOR;
  const before = attempts === 1 ? undefined : node.request?.sweep;
  node.request = isSearch ? { ...request, sweep: afterAsking(ctx, CLUSTER, before, to) } : request;
  if (attempts === 1 && to !== STORE) node.heardAt = ctx.now; // it didn't listen while it had nothing to ask
  send(ctx, to, message, ctx.cause);
  node.retryTimer = arm(ctx, node.rate, ctx.setup.retry);
}

function nextId(node: WorkerNode): number {
  node.nextRequestId += 1;
  return node.nextRequestId - 1;
}

/** Asks the coordinator for a task or, where it pushes them, reports for work. */
export function askForTask(node: WorkerNode, ctx: ProcessContext): void {
  const type = ctx.setup.job?.coordinator === 'push' ? 'RegisterWorker' : 'TaskRequest';
  node.phase = 'asking';
  ask(node, ctx, firstCoordinator(node, ctx), { type, requestId: nextId(node) });
}

/** A task that it has not asked for. It comes only when the one before is noted, so that it is an answer to its report too. */
function takePushed(node: WorkerNode, ctx: ProcessContext, pushed: Assignment): void {
  const { life, attempt, task } = pushed;
  const { latest } = node;
  if (life < latest.life || (life === latest.life && attempt <= latest.attempt)) return;
  node.latest = { life, attempt };
  const isFree = node.phase === 'idle' || node.phase === 'asking' || node.phase === 'reporting';
  if (!isFree) {
    note(ctx, { type: 'TaskDeclined', node: node.id, rule: 'oneTask', task });
    return;
  }
  if (node.phase === 'reporting') node.done += 1;
  if (isWorn(node, ctx)) return end(node, ctx, 'worn');
  node.heardAt = ctx.now;
  settle(node, STORE);
  accept(node, ctx, pushed);
}

/** Begins with a task: its input is read. */
function accept(node: WorkerNode, ctx: ProcessContext, assignment: Assignment): void {
  node.assignment = assignment;
  node.phase = 'reading';
  ask(node, ctx, STORE, { type: 'ReadFiles', requestId: nextId(node), names: assignment.inputs });
}

/** The input is there, or a part of it. */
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
      node.retryTimer = arm(ctx, node.rate, PAUSE);
      return;
    }
  }
  run(node, ctx, job, assignment, files, missing);
}

/** The task runs: as long as its bytes take, and as long as it is made to sleep, unless it ends its process. */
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
  const lot = rand(setup.seed, 'task fate', node.id, task.kind, task.number, now) % 1000;
  const sleep = task.kind === 'map' ? job.mapSleep : job.reduceSleep;
  const sleeps = sleep !== null && lot >= job.exit && lot < job.exit + sleep.chance;
  const drawn = rand(setup.seed, 'task time', node.id, task.kind, task.number, now);
  const time = lot < job.exit ? between(drawn, 1, work) : work + (sleeps ? between(drawn, ...sleep.time) : 0);
  node.phase = 'running';
  node.input = files;
  node.exits = lot < job.exit;
  node.runTimer = arm(ctx, node.rate, time);
  note(ctx, { type: 'TaskStarted', node: node.id, task, attempt, bytes, until: node.runTimer.firesAt, missing });
  node.runTimer = { ...node.runTimer, cause: ctx.cause };
  ctx.world.tally = began(ctx.world.tally, { task, attempt, worker: node.id });
}

/** The task has run to its end: its output is computed, and goes to the store. */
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
  ctx.world.tally = finished(ctx.world.tally, node.id);
  note(ctx, { type: 'TaskEnded', node: node.id, task, attempt, files: files.length, bytes });
  const aside = rules.writesAside();
  node.output = aside
    ? files.map((file) => ({ ...file, name: temporaryName(file.name, node.id, life, attempt) }))
    : files;
  if (files.length === 0) return report(node, ctx);
  node.phase = 'writing';
  ask(node, ctx, STORE, { type: 'WriteFiles', requestId: nextId(node), files: node.output, append: !aside });
}

/** The output is written: now it gets its lasting names. */
function written(node: WorkerNode, ctx: ProcessContext): void {
  const { output } = node;
  if (!output || !jobRulesWith(node.bugs).writesAside()) return report(node, ctx);
  const renames = output.map(({ name }) => ({ from: name, to: name.slice(0, name.indexOf('.')) }));
  node.phase = 'renaming';
  ask(node, ctx, STORE, { type: 'RenameFiles', requestId: nextId(node), renames });
}

/** Everything is where it belongs: the coordinator is told. */
function report(node: WorkerNode, ctx: ProcessContext): void {
  const { assignment } = node;
  if (!assignment) return;
  const { task, attempt, life } = assignment;
  node.output = null;
  node.phase = 'reporting';
  ask(node, ctx, firstCoordinator(node, ctx), { type: 'TaskDone', requestId: nextId(node), task, attempt, life });
}

/** The coordinator has noted the result: the next task, please. */
function noted(node: WorkerNode, ctx: ProcessContext, job: JobSetup): void {
  node.assignment = null;
  node.done += 1;
  if (job.coordinator === 'push') {
    node.phase = 'idle';
    node.retryTimer = arm(ctx, node.rate, PAUSE);
  } else if (isWorn(node, ctx)) end(node, ctx, 'worn');
  else askForTask(node, ctx);
}

/** Has it done as many tasks as it lives for? */
function isWorn({ done }: WorkerNode, { setup }: ProcessContext): boolean {
  const lifetime = setup.job?.lifetime ?? 0;
  return lifetime > 0 && done >= lifetime;
}

/** A replica that does not lead: the one that it names is asked at once, else the next one after a while. */
function turnAway(
  node: WorkerNode,
  ctx: ProcessContext,
  request: NonNullable<WorkerNode['request']>,
  { leaderId }: Extract<JobMessage, { type: 'TurnedAway' }>,
): void {
  const asked = request.to;
  node.leaderId = null;
  node.request = { ...request, to: successor(ctx, CLUSTER, asked, leaderId), refused: true };
  node.retryTimer = arm(ctx, node.rate, leaderId !== null && leaderId !== asked ? 0 : PAUSE);
}

/** What is due first: the task has run, or something has to be asked again. */
export function workerWakes(node: WorkerNode, ctx: ProcessContext): void {
  const { now } = ctx;
  const { runTimer, retryTimer, request } = node;
  if (runTimer && runTimer.firesAt <= now) return runEnds(node, ctx);
  if (!retryTimer || retryTimer.firesAt > now) return;
  node.retryTimer = null;
  // Nothing was free, or part of the input was missing, or nobody has sent a task: it asks anew.
  fire(ctx, node.id, request ? 'retry' : 'ask', retryTimer);
  if (!request) return askAnew(node, ctx);
  if (request.to === STORE) return ask(node, ctx, STORE, request.message, request.attempts + 1);
  if (now - node.heardAt >= (ctx.setup.job?.taskTimeout ?? 0)) return end(node, ctx, 'gone');
  // After a refusal the request is addressed anew already; without any answer another replica is tried.
  const to = request.refused ? request.to : nextCoordinator(ctx, request.to);
  node.leaderId = null;
  ask(node, ctx, dueServer(ctx, request.sweep, to), request.message, request.attempts + 1);
}

/** For the input of its task, or for a task. */
function askAnew(node: WorkerNode, ctx: ProcessContext): void {
  const { assignment } = node;
  if (node.phase === 'reading' && assignment) accept(node, ctx, assignment);
  else askForTask(node, ctx);
}

/** The process ends of itself. */
function end(node: WorkerNode, ctx: ProcessContext, reason: 'done' | 'gone' | 'task' | 'worn' | 'no task'): void {
  leave(node, reason === 'task' || reason === 'worn' ? 'crashed' : 'ended');
  note(ctx, { type: 'ProcessEnded', node: node.id, reason });
  ctx.world.tally = ended(ctx.world.tally, node.id);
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

/** A crash: what it was at is lost. */
export function crashWorker(node: WorkerNode, ctx: ProcessContext): void {
  leave(node, 'crashed');
  ctx.world.tally = stopped(ctx.world.tally, node.id);
  note(ctx, { type: 'NodeCrashed', node: node.id, nodeKind: node.kind, lostEntries: 0 });
}

/** A worker starts, and asks for a task. */
export function restartWorker(node: WorkerNode, ctx: ProcessContext): void {
  node.health = 'up';
  node.incarnation += 1;
  node.heardAt = ctx.now;
  note(ctx, { type: 'NodeRestarted', node: node.id, nodeKind: node.kind, term: 0, lastIndex: 0 });
  askForTask(node, ctx);
}

/** When the worker acts next by itself. */
export function workerWakeAt(node: WorkerNode): Tick {
  if (node.health !== 'up') return NEVER;
  return sooner(sooner(NEVER, node.runTimer), node.retryTimer);
}

/** Whoever has answered last, or anybody that can be asked. */
export function firstCoordinator(node: WorkerNode, ctx: ProcessContext): NodeId {
  if (ctx.setup.job?.coordinator !== 'replicated') return COORDINATOR;
  const servers = membersOf(ctx, CLUSTER);
  return node.leaderId ?? servers[rand(ctx.setup.seed, 'first server', node.id) % Math.max(1, servers.length)] ?? STORE;
}

/** Whom to ask after one that has not answered, or does not lead. */
export function nextCoordinator(ctx: ProcessContext, asked: NodeId): NodeId {
  if (ctx.setup.job?.coordinator !== 'replicated') return COORDINATOR;
  return successor(ctx, CLUSTER, asked, null);
}
