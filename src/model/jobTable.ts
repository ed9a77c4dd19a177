// The state of a job's tasks: the coordinator's table, compared with what its workers really do.
import { groupMachine, leaderOf } from './group.ts';
import type { Tick } from './ids.ts';
import type { CoordinatorNode } from './jobNodes.ts';
import { type Attempt, type JobState, type Task, type TaskId, type TaskKind, taskName } from './mapreduce.ts';
import type { Envelope } from './message.ts';
import { CLUSTER } from './setup.ts';
import { coordinatorOf, nodeOf, type World } from './world.ts';

/** The table of a job that has not begun. */
export function newTable(maps: number, reduces: number): JobState {
  return {
    kind: 'coordinator',
    maps: newTasks('map', maps),
    reduces: newTasks('reduce', reduces),
    mapsLeft: maps,
    reducesLeft: reduces,
    nextAttempt: 1,
    workers: [],
  };
}

function newTasks(kind: TaskKind, count: number): Task[] {
  return Array.from({ length: count }, (_, number) => ({ kind, number, status: 'idle', attempts: [] }));
}

/** How many tasks of each kind are done now. A coordinator that has restarted begins anew. */
export function countCompleted(table: JobState | null): Readonly<Record<TaskKind, number>> {
  if (!table) return { map: 0, reduce: 0 };
  return { map: table.maps.length - table.mapsLeft, reduce: table.reduces.length - table.reducesLeft };
}

/** How a task stands. lost: it is under way as far as the coordinator knows, but whoever had it has crashed and forgotten it. */
export type TaskState = 'idle' | 'running' | 'lost' | 'done';

/** What a coordinator knows. One that has crashed has lost its table, so the job starts over. */
export function tableOf({ job, health, ended }: CoordinatorNode): JobState {
  return health === 'down' && !ended ? newTable(job.maps.length, job.reduces.length) : job;
}

/** The table of a world's job: the coordinator's, or what the replicas have committed of theirs; null: there is none. */
export function jobTable(world: Pick<World, 'nodes' | 'job' | 'setup' | 'ghost'>): JobState | null {
  const coordinator = coordinatorOf(world);
  if (coordinator) return tableOf(coordinator);
  const machine = groupMachine(world, CLUSTER);
  if (machine?.kind !== 'coordinator') return null;
  const { job, setup } = world;
  const hasBegun = machine.maps.length > 0;
  return hasBegun ? machine : newTable(job?.splits.length ?? 0, setup.job?.reduces ?? 0);
}

/** The name of a task in a `JobHistory`. A replicated coordinator has but one life. */
export function historyKey(coordinator: CoordinatorNode | undefined, task: TaskId): string {
  return `${coordinator ? `${coordinator.id}.${coordinator.incarnation}` : 'replicated'} ${taskName(task)}`;
}

export function taskState(world: Pick<World, 'nodes' | 'nodeIndex' | 'bus'>, task: Task): TaskState {
  if (task.status === 'completed') return 'done';
  if (task.status === 'idle') return 'idle';
  const running = runningAttempts(task);
  // A worker that the coordinator has given up on may still finish.
  return running.length > 0 && !task.attempts.some((attempt) => isWith(world, task, attempt)) ? 'lost' : 'running';
}

/** Whether a worker has the task that it was given, or is about to get it, or has reported that it's done. */
function isWith(world: Pick<World, 'nodes' | 'nodeIndex' | 'bus'>, { kind, number }: Task, attempt: Attempt): boolean {
  const worker = nodeOf(world, attempt.worker);
  const inbox = coordinatorOf(world)?.inbox ?? [];
  const isReported = ({ message }: Envelope) => message.type === 'TaskDone' && message.attempt === attempt.id;
  if (world.bus.some(isReported) || inbox.some(isReported)) return true;
  if (worker?.kind !== 'worker' || worker.health === 'down') return false;
  const { assignment, request } = worker;
  if (assignment?.task.kind === kind && assignment.task.number === number) return true;
  return attempt.requestId === 0
    ? world.bus.some(({ to, message }) => to === worker.id && message.type === 'AssignTask')
    : request?.message.requestId === attempt.requestId;
}

/** When whoever hands out tasks gives up on an attempt, in virtual ms; null: it doesn't wait for it. */
export function deadlineOf(world: World, { id }: Pick<Attempt, 'id'>): Tick | null {
  const watches = coordinatorOf(world)?.watches ?? leaderOf(world, CLUSTER)?.taskTimers?.watches ?? [];
  return watches.find(({ attempt }) => attempt === id)?.timer.firesAt ?? null;
}

/** The attempts that the coordinator still waits for. */
export function runningAttempts({ attempts }: Task): readonly Attempt[] {
  return attempts.filter(({ status }) => status === 'running');
}
