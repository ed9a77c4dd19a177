// Facts about a job and its processes.
import { jobFilesOf } from '../../../model/jobFileCounts.ts';
import { allFiles } from '../../../model/jobFiles.ts';
import type { CoordinatorNode, StoreNode, WorkerNode } from '../../../model/jobNodes.ts';
import { countCompleted, jobTable, tableOf, taskState } from '../../../model/jobTable.ts';
import { type JobState, type KnownWorker, type TaskKind, taskName } from '../../../model/mapreduce.ts';
import type { NodeBase } from '../../../model/nodeBase.ts';
import type { World } from '../../../model/world.ts';
import { workersOf } from '../../../model/world.ts';
import { bytes, count, range, sizeText, span } from '../../../wording/amounts.ts';
import { fileList } from '../../../wording/jobMessage.ts';
import { jobTitle } from '../../../wording/jobTitle.ts';
import { messageName } from '../../../wording/message.ts';
import { missingInputText } from '../../../wording/missingInput.ts';
import { listed } from '../../../wording/richText.ts';
import { type Fact, fact, factOf } from './Facts.tsx';

/** `5 of 8 done, 2 handed out`. The coordinator doesn't know whether a worker is still there. */
function tasksText(table: JobState, kind: TaskKind): string {
  const tasks = kind === 'map' ? table.maps : table.reduces;
  const running = tasks.filter(({ status }) => status === 'in-progress').length;
  return `${countCompleted(table)[kind]} of ${tasks.length} done${running > 0 ? `, ${running} handed out` : ''}`;
}

export function coordinatorFacts(node: CoordinatorNode, { setup }: Pick<World, 'setup'>): Fact[] {
  const { incarnation } = node;
  const job = tableOf(node);
  const running = [...job.maps, ...job.reduces].flatMap((task) =>
    task.attempts.filter(({ status }) => status === 'running').map(({ worker }) => [taskName(task), worker] as const),
  );
  return [
    fact('maps', tasksText(job, 'map'), 'Finished tasks, and tasks that a worker has'),
    fact('reduces', tasksText(job, 'reduce'), 'They start when all map tasks are done (§3.1)'),
    ...(running.length > 0
      ? [factOf('running', running, 'Which worker has which task, as far as the coordinator knows')]
      : []),
    ...(job.workers.length > 0
      ? [factOf('workers', job.workers.map(knownText), 'What it knows about them. Nobody tells it when one crashes.')]
      : []),
    fact(
      'task timeout',
      span(setup.job?.taskTimeout ?? 0),
      'How long it waits before another worker gets the task (§3.3)',
    ),
    fact('next assignment', job.nextAttempt, 'Each time a worker gets a task, that has a new number'),
    ...(incarnation > 1 ? [fact('started', `${incarnation} times`, 'The list of tasks is lost each time')] : []),
    ...processFacts(node),
  ];
}

function knownText({ id, standing, attempt }: KnownWorker): readonly [string, string] {
  return [id, attempt === null ? standing : `${standing}, assignment ${attempt}`];
}

export function workerFacts(node: WorkerNode): Fact[] {
  const { phase, assignment, input, output, request, done, leaderId, incarnation } = node;
  return [
    fact('phase', phase, 'What it’s doing now'),
    fact('task', assignment ? taskName(assignment.task) : 'none'),
    ...(assignment ? [fact('reads', fileList(assignment.inputs), 'Its input files')] : []),
    ...(input ? [fact('has read', bytes(input.reduce((sum, file) => sum + file.bytes, 0)))] : []),
    ...(output
      ? [fact('writes', fileList(output.map(({ name }) => name)), 'The files have these names until they’re complete')]
      : []),
    ...(request
      ? [
          fact(
            'asks',
            `${request.to}: ${messageName(request.message)}${request.attempts > 1 ? `, try ${request.attempts}` : ''}`,
            'The request it’s waiting for',
          ),
        ]
      : []),
    fact('tasks done', done, 'Since it was last started'),
    ...(leaderId ? [fact('coordinator', leaderId, 'The server that answered last')] : []),
    ...(incarnation > 1 ? [fact('started', `${incarnation} times`)] : []),
    ...processFacts(node),
  ];
}

export function storeFacts(node: StoreNode, world: World): Fact[] {
  const files = allFiles(node.files);
  const counted = jobFilesOf(world);
  const reduces = counted.outputs.length;
  const unfinished = files.filter(({ partial }) => partial).length;
  return [
    fact('files', `${count(files.length, 'file')}, ${sizeText(files.reduce((sum, file) => sum + file.bytes, 0))}`),
    fact('input', count(counted.parts.length, 'split')),
    fact(
      'intermediate',
      `${counted.partsThere} of ${counted.parts.length * reduces}`,
      'One from each map task to each reduce task',
    ),
    fact('output', `${counted.outputsThere} of ${reduces}`),
    ...(unfinished > 0
      ? [fact('unfinished', count(unfinished, 'file'), 'They’re still being written, or a crash interrupted the write')]
      : []),
    ...(node.work.length > 0
      ? [
          factOf(
            'works on',
            node.work.map(({ from, message }) => [from, message.type]),
            'Requests in progress',
          ),
        ]
      : []),
    fact('takes', range(node.delay), 'Time for each request'),
    ...processFacts(node),
  ];
}

function processFacts({ rate, inbox }: Pick<NodeBase, 'rate' | 'inbox'>): Fact[] {
  return [
    ...(inbox.length > 0
      ? [fact('inbox', count(inbox.length, 'message'), 'Messages that arrived during the pause')]
      : []),
    ...(rate === 1000 ? [] : [fact('clock', `${rate / 1000}× speed`, 'The speed of its clock')]),
  ];
}

export function jobOverviewFacts(world: World): Fact[] {
  const { tally, setup, job } = world;
  const table = jobTable(world);
  const workers = workersOf(world);
  const busy = workers.filter(({ health, assignment }) => health !== 'down' && assignment !== null);
  const down = workers.filter(({ health }) => health === 'down');
  const tasks = table ? [...table.maps, ...table.reduces] : [];
  const lost = tasks.filter((task) => taskState(world, task) === 'lost');
  const spare = tally.attempts.map + tally.attempts.reduce - tasks.length;
  return [
    ...(setup.job ? [fact('job', jobTitle(setup.job))] : []),
    ...(table ? [fact('maps', tasksText(table, 'map')), fact('reduces', tasksText(table, 'reduce'))] : []),
    ...(job?.missing ? [fact('missing', missingInputText(job.missing))] : []),
    fact('busy', busy.length === 0 ? 'no worker' : namedOf(idsOf(busy), workers.length)),
    ...(down.length > 0 && tally.doneAt === null ? [fact('workers down', namedOf(idsOf(down), workers.length))] : []),
    ...(lost.length > 0
      ? [
          fact(
            'lost',
            namedOf(lost.map(taskName), tasks.length),
            'Their workers have crashed, and the coordinator doesn’t know yet',
          ),
        ]
      : []),
    ...(spare > 0 && tally.doneAt !== null
      ? [fact('extra', count(spare, 'attempt'), 'More than one for each task')]
      : []),
  ];
}

function idsOf(nodes: readonly WorkerNode[]): string[] {
  return nodes.map(({ id }) => id);
}

/** If there are more names, their number is shown instead. */
const NAMED = 8;

function namedOf(names: readonly string[], all: number): string {
  return names.length > NAMED ? `${names.length} of ${all}` : listed(names);
}
