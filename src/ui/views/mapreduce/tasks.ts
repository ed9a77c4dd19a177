// Summarizes MapReduce tasks for display: their state, workers and progress.

import { toArray } from '../../../model/base/list.ts';
import type { AttemptRecord } from '../../../model/jobs/jobEvent.ts';
import type { JobFileCounts } from '../../../model/jobs/jobFileCounts.ts';
import { runningAttempts, type TaskState, taskState } from '../../../model/jobs/jobTable.ts';
import type { JobState, Task } from '../../../model/jobs/mapreduce.ts';
import { nodeOf, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { roundedSizeText } from '../../../wording/text/amounts.ts';
import { andList, joinWithCommas } from '../../../wording/text/richText.ts';
import { flightProgress } from '../../figures/motion.ts';
import { taskLabel } from '../../figures/names.ts';

/** What the page shows about one map or reduce task. */
export interface TaskSummary {
  readonly kind: Task['kind'];
  readonly number: number;
  readonly state: TaskState;
  /** All attempts, oldest first, also those before a crash of the coordinator. */
  readonly attempts: readonly AttemptRecord[];
  /** The task's progress, from 0 to 1. */
  readonly share: number;
  /** A description of the task in one sentence, without a full stop. */
  readonly title: string;
}

/** Returns the summaries of all map tasks or all reduce tasks at time `at`. */
export function taskSummaries(
  world: World,
  table: JobState,
  files: JobFileCounts,
  kind: Task['kind'],
  at: number,
): readonly TaskSummary[] {
  const tasks = kind === 'map' ? table.maps : table.reduces;
  const records = toArray(world.ghost.attempts).filter(({ task }) => task.kind === kind);
  return tasks.map((task) => {
    const { number, attempts } = task;
    const state = taskState(world, task);
    const holders = state === 'done' ? attempts.filter(({ status }) => status === 'done') : runningAttempts(task);
    const workers = holders.map(({ worker }) => worker);
    const bytes = kind === 'map' ? (world.job?.splits[number]?.bytes ?? 0) : (files.outputs[number]?.file?.bytes ?? 0);
    const share = state === 'done' ? 1 : Math.max(0, ...workers.map((id) => shareOf(world, id, task, at)));
    return {
      kind,
      number,
      state,
      attempts: records.filter((record) => record.task.number === number),
      share,
      title: titleOf(task, state, workers, bytes),
    };
  });
}

function titleOf(task: Task, state: TaskState, workers: readonly string[], bytes: number): string {
  const tries = task.attempts.length;
  const size = roundedSizeText(bytes);
  const facts = joinWithCommas(
    stateText(state, andList(workers), tries),
    tries > 1 && t`assigned ${tries} times`,
    task.kind === 'map' ? t`${size} to read` : bytes > 0 && t`${size} of output`,
  );
  return t`${taskLabel(task)}: ${facts}`;
}

/** `who` lists the task's workers, or is ''. */
function stateText(state: TaskState, who: string, tries: number): string {
  switch (state) {
    case 'idle':
      return tries > 0 ? t`not assigned any more` : t`not assigned`;
    case 'running':
      return who === '' ? t`running` : t`running on ${who}`;
    case 'lost':
      return t`lost on ${who}, but the coordinator doesn’t know yet`;
    case 'done':
      return who === '' ? t`completed` : t`completed by ${who}`;
  }
}

/** Returns a worker's progress on a task, from 0 to 1; 0 if the worker doesn't have that task. */
function shareOf(world: World, id: string, { kind, number }: Task, at: number): number {
  const node = nodeOf(world, id);
  if (node?.kind !== 'worker' || node.health === 'down') return 0;
  const task = node.assignment?.task;
  if (task?.kind !== kind || task.number !== number) return 0;
  const { runTimer } = node;
  if (runTimer)
    return flightProgress({ sentAt: runTimer.armedAt, deliverAt: runTimer.firesAt }, runTimer.stoppedAt ?? at);
  return node.phase === 'reading' ? 0 : 1;
}
