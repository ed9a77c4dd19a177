// Builds the caption of a MapReduce job from the state of the world.
import { NEVER, type NodeId, type Tick } from '../../model/base/ids.ts';
import { toArray } from '../../model/base/list.ts';
import type { WorkerNode } from '../../model/jobs/jobNodes.ts';
import { countCompleted, deadlineOf, jobTable, runningAttempts, taskState } from '../../model/jobs/jobTable.ts';
import { type JobState, type Task, taskName } from '../../model/jobs/mapreduce.ts';
import { coordinatorOf, nodeOf, storeOf, type World, workersOf } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import type { CaptionText } from '../captions/captionText.ts';
import { andList, count, plural, sentences } from '../text/richText.ts';
import { blockingCutOf, isCoordinatorLeaderless, isWorkerBlocked } from './jobSummary.ts';
import { missingInputText } from './missingInput.ts';

/** With more workers than this, the caption gives their number instead of their names. */
const MAX_NAMED_WORKERS = 4;

/** Returns null if there is no job, or if the replicated coordinator has no leader. The cluster's caption is shown then. */
export function jobCaption(world: World, at: Tick): CaptionText | null {
  const { job, setup } = world;
  if (!job || !setup.job) return null;
  if (job.missing !== null) return { title: t`The job can’t start.`, detail: missingInputText(job.missing) };
  const table = jobTable(world);
  if (!table || isCoordinatorLeaderless(world)) return null;
  return (
    doneCaption(world) ??
    noCoordinator(world) ??
    noStore(world) ??
    noWorker(world) ??
    lostTaskCaption(world, table, at) ??
    phaseCaption(world, table)
  );
}

function doneCaption({ tally, job, setup }: World): CaptionText | null {
  if (tally.doneAt === null) return null;
  const [maps, reduces] = [job?.splits.length ?? 0, setup.job?.reduces ?? 0];
  const spare = tally.attempts.map + tally.attempts.reduce - maps - reduces;
  const [time, mapTasks, reduceTasks] = [seconds(tally.doneAt), count(maps, 'map task'), count(reduces, 'reduce task')];
  const detail =
    spare > 0
      ? t`The job took ${time} for ${mapTasks} and ${reduceTasks}, with ${count(spare, 'extra attempt')}.`
      : t`The job took ${time} for ${mapTasks} and ${reduceTasks}.`;
  return { title: t`The job is done.`, detail };
}

function seconds(ms: Tick): string {
  return ms < 1000 ? `${ms} ms` : `${(ms / 1000).toFixed(2)} s`;
}

function noCoordinator(world: World): CaptionText | null {
  const coordinator = coordinatorOf(world);
  if (!coordinator || coordinator.health === 'up') return null;
  const { id, health } = coordinator;
  const store = noStore(world);
  const isMissed = workersOf(world).some((worker) => worker.health === 'up');
  const details = [
    health === 'down' ? t`Its list of tasks was only in memory. When it restarts, the job starts over.` : '',
    health === 'paused' && isMissed ? t`Workers that need it have to wait.` : '',
    store ? sentences(store.title, store.detail) : workersText(world),
  ];
  return {
    title:
      health === 'paused'
        ? t`The coordinator ${id} is paused.`
        : t`The coordinator ${id} has crashed, so nobody hands out tasks.`,
    detail: sentences(...details),
  };
}

function noStore(world: World): CaptionText | null {
  const store = storeOf(world);
  if (!store || store.health === 'up') return null;
  return {
    title:
      store.health === 'paused' ? t`The file store ${store.id} is paused.` : t`The file store ${store.id} has crashed.`,
    detail: sentences(t`Workers can’t read or write files.`, workersText(world)),
  };
}

function noWorker(world: World): CaptionText | null {
  const workers = workersOf(world);
  if (workers.some((worker) => !isWorkerBlocked(world, worker))) return null;
  if (workers.some(({ health }) => health !== 'down'))
    return { title: t`The job can’t continue.`, detail: workersText(world) };
  const title = workers.length === 0 ? t`There are no workers.` : t`No worker is running.`;
  return { title, detail: t`The job can’t continue, because nobody asks for a task.` };
}

/** Describes a task whose worker crashed or never received it, before the coordinator notices. */
function lostTaskCaption(world: World, table: JobState, at: Tick): CaptionText | null {
  const task = [...table.maps, ...table.reduces].find((one) => taskState(world, one) === 'lost');
  const attempt = task && runningAttempts(task)[0];
  if (!task || !attempt) return null;
  const until = deadlineOf(world, attempt);
  const worker = nodeOf(world, attempt.worker);
  const isBack = worker?.health !== 'down';
  const record = toArray(world.ghost.attempts).findLast(
    (one) => one.worker === attempt.worker && one.attempt === attempt.id,
  );
  const hasBegun = record?.startedAt !== null;
  const [id, name] = [attempt.worker, taskName(task)];
  const loss = () => {
    if (isBack)
      return record && record.outcome !== 'died'
        ? t`${id} doesn’t have ${name}.`
        : t`${id} has restarted and no longer has ${name}.`;
    if (worker?.kind === 'worker' && worker.phase === 'ended')
      return hasBegun ? t`${id} exited during ${name}.` : t`${id} exited before it began ${name}.`;
    return hasBegun ? t`${id} crashed during ${name}.` : t`${id} crashed before it began ${name}.`;
  };
  return {
    // If there is no deadline, a replicated coordinator has already timed the task out and only has to commit that.
    title: sentences(loss(), until !== null && t`The coordinator doesn’t know yet.`),
    detail: sentences(
      isBack && record?.outcome === 'running' && !hasBegun && t`The message with the task never reached it.`,
      until !== null &&
        until !== NEVER &&
        t`Another worker can get the task in ${seconds(Math.max(0, Math.ceil(until - at)))}.`,
      workersText(world, isBack ? null : id),
    ),
  };
}

function phaseCaption(world: World, table: JobState): CaptionText {
  const { maps, reduces, mapsLeft } = table;
  const completed = countCompleted(table);
  const twice = [...maps, ...reduces].find((task) => runningAttempts(task).length > 1);
  const remark = twice ? backupTaskText(twice) : mapsLeft > 0 ? barrierText(world, table) : '';
  const detail = sentences(remark, workersText(world));
  if (world.tally.attempts.map === 0) return { title: t`The job starts: workers ask for tasks.`, detail };
  const title =
    mapsLeft > 0
      ? t`Map phase: ${completed.map} of ${count(maps.length, 'task')} done.`
      : t`Reduce phase: ${completed.reduce} of ${count(reduces.length, 'task')} done.`;
  return { title, detail };
}

function backupTaskText(task: Task): string {
  const [first = '', ...others] = runningAttempts(task).map(({ worker }) => worker);
  const name = task.kind === 'map' ? t`Map ${task.number}` : t`Reduce ${task.number}`;
  return t`${name} was given to ${first} and also to ${andList(others)}, in case ${first} is too slow. The first result counts.`;
}

/** Explains why workers wait while map tasks are still running. */
function barrierText(world: World, { mapsLeft, maps }: JobState): string {
  const waits = workersOf(world).some(({ health, phase: stage }) => health === 'up' && stage === 'waiting');
  const isAllGiven = maps.every(({ status }) => status !== 'idle');
  if (!waits || !isAllGiven) return '';
  return plural(
    mapsLeft,
    t`Reduce tasks can’t start until the last map task is done.`,
    t`Reduce tasks can’t start until the last ${mapsLeft} map tasks are done.`,
  );
}

/** Describes all workers: `w1 runs map 3. w2 waits for a task. w3 has crashed.` */
function workersText(world: World, besides: NodeId | null = null): string {
  const workers = workersOf(world).filter(({ id }) => id !== besides);
  if (workers.length === 0) return '';
  const running = workers.filter(({ health }) => health !== 'down');
  const gone = workers.filter(({ health }) => health === 'down');
  const exited = gone.filter(({ phase: stage }) => stage === 'ended');
  const down = gone.filter(({ phase: stage }) => stage !== 'ended');
  const describe = (some: readonly WorkerNode[], doing: 'crashed' | 'ended') =>
    some.length > 0 &&
    ACTIVITY_TEXTS[doing](
      some.length,
      some.length > MAX_NAMED_WORKERS ? count(some.length, 'worker') : andList(some.map(({ id }) => id)),
    );
  const runningText = running.length > MAX_NAMED_WORKERS ? countedText(world, running) : workersDoing(world, running);
  return sentences(runningText, describe(down, 'crashed'), describe(exited, 'ended'));
}

/** Counts the workers by activity: `5 workers are busy. 1 worker is waiting.` */
function countedText(world: World, workers: readonly WorkerNode[]): string {
  const free = workers.filter((worker) => !isWorkerBlocked(world, worker));
  const busy = free.filter(({ assignment }) => assignment !== null).length;
  const [waiting, blocked] = [free.length - busy, workers.length - free.length];
  return sentences(
    busy > 0 && plural(busy, t`1 worker is busy.`, t`${busy} workers are busy.`),
    waiting > 0 && plural(waiting, t`1 worker is waiting.`, t`${waiting} workers are waiting.`),
    blocked > 0 && plural(blocked, t`1 worker is paused or cut off.`, t`${blocked} workers are paused or cut off.`),
  );
}

/** Writes one sentence for each activity: `w1 runs map 3. w2 and w4 wait for a task.` */
function workersDoing(world: World, workers: readonly WorkerNode[]): string {
  const groups: (Activity & { readonly ids: NodeId[] })[] = [];
  for (const worker of workers) {
    const { doing, what } = activity(world, worker);
    const group = groups.find((one) => one.doing === doing && one.what === what);
    if (group) group.ids.push(worker.id);
    else groups.push({ doing, what, ids: [worker.id] });
  }
  return sentences(...groups.map(({ doing, what = '', ids }) => ACTIVITY_TEXTS[doing](ids.length, andList(ids), what)));
}

/** For each activity, a sentence about the `n` workers named in `who`. */
const ACTIVITY_TEXTS = {
  paused: (n, who) => plural(n, t`${who} is paused.`, t`${who} are paused.`),
  cut: (_, who, other) => t`${who} can’t reach ${other}.`,
  unanswered: (n, who, other) =>
    plural(n, t`${who} gets no answer from ${other}.`, t`${who} get no answer from ${other}.`),
  stuck: (_, who, task) => t`${who} can’t go on with ${task}.`,
  reading: (n, who, task) => plural(n, t`${who} reads the input of ${task}.`, t`${who} read the input of ${task}.`),
  running: (n, who, task) => plural(n, t`${who} runs ${task}.`, t`${who} run ${task}.`),
  writing: (n, who, task) => plural(n, t`${who} writes the output of ${task}.`, t`${who} write the output of ${task}.`),
  reporting: (n, who, task) =>
    plural(n, t`${who} reports that ${task} is done.`, t`${who} report that ${task} is done.`),
  asking: (n, who) => plural(n, t`${who} asks for a task.`, t`${who} ask for a task.`),
  waiting: (n, who) => plural(n, t`${who} waits for a task.`, t`${who} wait for a task.`),
  ended: (n, who) => plural(n, t`${who} has exited.`, t`${who} have exited.`),
  crashed: (n, who) => plural(n, t`${who} has crashed.`, t`${who} have crashed.`),
} satisfies Record<string, (n: number, who: string, what: string) => string>;

interface Activity {
  readonly doing: keyof typeof ACTIVITY_TEXTS;
  /** The task or the process that the sentence names. */
  readonly what?: string | undefined;
}

function activity(world: World, worker: WorkerNode): Activity {
  const { health, phase: stage, assignment } = worker;
  if (health === 'paused') return { doing: 'paused' };
  const cut = blockingCutOf(world, worker);
  if (cut) return { doing: cut.isSilent ? 'cut' : 'unanswered', what: cut.to };
  const what = assignment ? taskName(assignment.task) : t`a task`;
  switch (stage) {
    case 'reading':
    case 'writing':
    case 'renaming':
      if (storeOf(world)?.health !== 'up') return { doing: 'stuck', what };
      return { doing: stage === 'reading' ? 'reading' : 'writing', what };
    case 'running':
    case 'reporting':
      return { doing: stage, what };
    case 'idle':
      return { doing: 'waiting' };
    default:
      return { doing: stage };
  }
}
