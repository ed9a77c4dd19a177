// Status texts and screen reader labels for the cards of a job's workers, coordinator and file store.
import type { JobFileCounts } from '../../model/jobs/jobFileCounts.ts';
import type { CoordinatorNode, StoreNode, WorkerNode } from '../../model/jobs/jobNodes.ts';
import { coordinatorTable, countCompleted } from '../../model/jobs/jobTable.ts';
import { type TaskId, taskName } from '../../model/jobs/mapreduce.ts';
import type { Timer } from '../../model/nodeBase.ts';
import type { World } from '../../model/world.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';
import { roundedSizeText } from '../text/amounts.ts';
import { count, joinWithCommas } from '../text/richText.ts';

/** How a worker's card is drawn. 'gone' means crashed, and 'over' means exited. */
export type WorkerCardStyle = 'busy' | 'free' | 'gone' | 'over' | 'paused';

export interface WorkerCardData {
  readonly look: WorkerCardStyle;
  readonly task: TaskId | null;
  /** The worker's current activity, such as `mapping 150 kB`. */
  readonly word: string;
  /** The start and end of the task's computation. Null if the worker is not computing. */
  readonly run: Timer | null;
  /** The task's progress while `run` is null: 0 before the computation, 1 after it. */
  readonly share: 0 | 1;
  /** A note about something unusual, such as `clock 0.5×` or `2 waiting`. Null if there is none. */
  readonly remark: string | null;
}

export function workerCardData(worker: WorkerNode): WorkerCardData {
  const { health, phase, assignment, runTimer } = worker;
  const task = assignment?.task ?? null;
  const facts = { task, run: phase === 'running' ? runTimer : null, remark: remarkOf(worker) };
  if (health === 'down')
    return { ...facts, remark: null, look: phase === 'ended' ? 'over' : 'gone', word: activityText(worker), share: 0 };
  const share = phase === 'writing' || phase === 'renaming' || phase === 'reporting' ? 1 : 0;
  if (health === 'paused') return { ...facts, look: 'paused', word: t`is paused`, share };
  return { ...facts, look: task ? 'busy' : 'free', word: activityText(worker), share };
}

function activityText({ phase, assignment, input, request, nextRequestId }: WorkerNode): string {
  switch (phase) {
    case 'asking':
      return request && request.attempts > 1 ? t`asks for a task · try ${request.attempts}` : t`asks for a task`;
    case 'waiting':
      return nextRequestId === 1 ? t`begins [as worker]` : t`waiting to ask again`;
    case 'idle':
      return t`waiting for a task`;
    case 'reading':
      return t`reading its input`;
    case 'running': {
      const size = input?.reduce((sum, file) => sum + file.bytes, 0) ?? 0;
      return assignment?.task.kind === 'reduce'
        ? t`reducing ${roundedSizeText(size)}`
        : t`mapping ${roundedSizeText(size)}`;
    }
    case 'writing':
      return t`writing its output`;
    case 'renaming':
      return t`renaming its files`;
    case 'reporting':
      return t`reporting its result`;
    case 'ended':
      return t`has exited`;
    case 'crashed':
      return t`is down`;
  }
}

const PHASE_LABELS: { readonly [P in WorkerNode['phase']]: Untranslated } = {
  asking: later`asking [as worker]`,
  waiting: later`waiting [as worker]`,
  idle: later`waiting [as worker]`,
  reading: later`reading [as worker]`,
  running: later`running [as worker]`,
  writing: later`writing [as worker]`,
  renaming: later`renaming [as worker]`,
  reporting: later`reporting [as worker]`,
  ended: later`exited [as worker]`,
  crashed: later`crashed [as worker]`,
};

/** Returns the worker's activity as one word of at most nine letters. */
export const workerPhaseLabel = ({ health, phase }: Pick<WorkerNode, 'health' | 'phase'>): string =>
  health === 'paused' ? t`paused [as worker]` : t(PHASE_LABELS[phase]);

function remarkOf({ inbox, rate }: Pick<WorkerNode, 'inbox' | 'rate'>): string | null {
  const remarks = [
    rate === 1000 ? null : t`clock ${rate / 1000}×`,
    inbox.length > 0 ? t`${inbox.length} waiting [as messages]` : null,
  ].filter((remark) => remark !== null);
  return remarks.length > 0 ? remarks.join(' · ') : null;
}

/** Returns a label such as `worker w2, mapping 150 kB, map 3`. */
export function workerAriaLabel({ id }: WorkerNode, { word, task, remark }: WorkerCardData): string {
  return joinWithCommas(t`worker ${id}`, word, task && taskName(task), remark);
}

/** The status shown beside the coordinator's name. */
export function coordinatorStatusText({ health, ended, inbox }: CoordinatorNode, { doneAt }: World['tally']): string {
  if (ended) return doneAt === null ? t`has exited` : t`has exited: the job is done`;
  if (health === 'down') return t`has crashed and lost its list of tasks`;
  if (health === 'paused') return inbox.length > 0 ? t`is paused, ${inbox.length} waiting` : t`is paused`;
  return doneAt === null ? t`coordinator` : t`coordinator, the job is done`;
}

/** Returns a label such as `m1, coordinator, 5 of 8 maps and 0 of 10 reduces completed`. */
export function coordinatorAriaLabel(node: CoordinatorNode, tally: World['tally']): string {
  const table = coordinatorTable(node);
  const completed = countCompleted(table);
  const word = coordinatorStatusText(node, tally);
  const what = node.health === 'up' && !node.ended ? word : t`coordinator ${word} [as its state]`;
  const done = t`${completed.map} of ${count(table.maps.length, 'map')} and ${completed.reduce} of ${count(table.reduces.length, 'reduce')} completed`;
  return joinWithCommas(node.id, what, done);
}

/** The status shown beside the file store's name. */
export function storeStatusText({ health, work }: StoreNode): string {
  if (health === 'down') return t`is down`;
  if (health === 'paused') return t`is paused`;
  return work.length === 0 ? t`store` : t`store, ${count(work.length, 'request')}`;
}

export function storeAriaLabel(store: StoreNode, files: JobFileCounts): string {
  const [splits, reduces, word] = [files.parts.length, files.outputs.length, storeStatusText(store)];
  return t`${store.id}, ${word}: ${splits} splits, ${files.partsThere} of ${splits * reduces} files between map and reduce tasks, ${files.outputsThere} of ${reduces} outputs`;
}
