// The types of a MapReduce job (Dean and Ghemawat, OSDI 2004; lab 1 of MIT 6.824): setup, tasks, files and messages. Tasks,
// splits and partitions are numbered from 0, as in the labs.
import type { CodedUnion, NoValues } from '../base/coded.ts';
import type { NodeId, Tick } from '../base/ids.ts';
import type { StoredFile, TextFile } from './jobFiles.ts';

export type TaskKind = 'map' | 'reduce';

/** Identifies a task. A job has one map task per input split and one reduce task per key partition. */
export interface TaskId {
  readonly kind: TaskKind;
  readonly number: number;
}

/** Formats a task as `map 3`. */
export function taskName({ kind, number }: TaskId): string {
  return `${kind} ${number}`;
}

/** The built-in jobs, and `custom` for map and reduce functions that the user writes. */
export const JOB_NAMES = ['wordcount', 'index', 'grep', 'sort', 'urls', 'custom'] as const;
export type JobName = (typeof JOB_NAMES)[number];

export const hasLineKeys = (job: JobName): boolean => job === 'sort' || job === 'grep';

/** Letters with their marks, such as the vowel signs of Hindi. Persian and Indic words may have a zero-width (non-)joiner inside. */
export const WORD = /\p{L}[\p{L}\p{M}]*(?:[\u200c\u200d][\p{L}\p{M}]+)*/gu;

/** The bugs that a MapReduce job can have. engine/mapreduce/bugs.ts implements them. */
export const JOB_BUG_IDS = [
  'append-output',
  'never-reissue',
  'hasty-reissue',
  'early-reduce',
  'worker-leaves',
  'coordinator-leaves',
  'one-by-one',
  'crowd-worker',
  'count-twice',
  'no-empty-file',
] as const;
export type JobBugId = (typeof JOB_BUG_IDS)[number];

/**
 * A job's input. `text`: inline in the scenario. `numbers`: the integers from 0, one per line (lab 1 of 2018). `named`: a
 * separately loaded text, whose hash must equal `digest` unless that is null.
 */
export type JobInput =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'numbers'; readonly count: number }
  | { readonly kind: 'named'; readonly name: string; readonly digest: string | null };

/** A random pause in a map or reduce task. `chance` is in thousandths. */
export interface TaskSleep {
  readonly chance: number;
  readonly time: readonly [Tick, Tick];
}

/** The settings of a job. Times are in virtual ms, and chances in thousandths. */
export interface JobSetup {
  readonly name: JobName;
  /** Only for grep: the text to search for. */
  readonly pattern: string;
  /** Only for custom jobs: the user's JavaScript. It runs only in the page's sandbox, after the user agrees. */
  readonly code: string;
  readonly input: JobInput;
  /** The number of map tasks. There are fewer if the input has fewer lines. */
  readonly splits: number;
  readonly reduces: number;
  /** The number of workers (w1, w2, ...). */
  readonly workers: number;
  /**
   * pull: workers ask for tasks (labs since 2020). push: the coordinator sends tasks to registered workers (labs of 2017/18).
   * replicated: like pull, but Raft servers replicate the coordinator.
   */
  readonly coordinator: 'pull' | 'push' | 'replicated';
  /** Once all tasks are assigned, running tasks are also given to a second worker (MapReduce paper, §3.6). */
  readonly backups: boolean;
  /** The coordinator reassigns a task after this time. */
  readonly taskTimeout: Tick;
  /** The number of bytes that a task processes per ms. */
  readonly speed: number;
  /** The range of the file store's response time. */
  readonly store: readonly [Tick, Tick];
  readonly mapSleep: TaskSleep | null;
  readonly reduceSleep: TaskSleep | null;
  /** The chance that a worker exits in the middle of a task (the labs' crash test). */
  readonly exit: number;
  /** A worker exits after this many tasks (the 2018 test ManyFailures). 0: never. */
  readonly lifetime: number;
}

/** The default settings of a `job` line. */
export const DEFAULT_JOB: JobSetup = {
  name: 'wordcount',
  pattern: '',
  code: '',
  input: { kind: 'named', name: 'moby-dick', digest: null },
  splits: 8,
  reduces: 10,
  workers: 3,
  coordinator: 'pull',
  backups: false,
  taskTimeout: 10_000,
  speed: 100,
  store: [2, 5],
  mapSleep: null,
  reduceSleep: null,
  exit: 0,
  lifetime: 0,
};

/** Limits on a job's settings. Pairs are [min, max]. */
export const JOB_LIMITS = {
  splits: [1, 200],
  reduces: [1, 100],
  workers: [0, 60],
  speed: [1, 1_000_000],
  numbers: [1, 200_000],
  lifetime: [0, 1_000],
  /** The maximum length of inline input, in characters. */
  text: 20_000,
  /** The maximum length of a custom job's code, in characters. */
  code: 10_000,
  /** The maximum size of a separately loaded input text, in bytes. */
  handed: 8_000_000,
  /** The maximum size of an input file, in bytes. UTF-16 needs up to twice the text's size, plus a byte order mark. */
  handedFile: 16_000_002,
} as const;

/**
 * The loaded input texts, by name. A line that starts with a form feed starts a new document and gives its name. Text before the
 * first such line is a document with the name of the whole text.
 */
export type InputTexts = Readonly<Record<string, string>>;

/** The job data that isn't in the scenario: input texts, and the precomputed results of a custom job. */
export interface JobData {
  readonly texts: InputTexts;
  readonly results: CustomJobResults | null;
}

export const NO_JOB_DATA: JobData = { texts: {}, results: null };

/** How many bytes a job's largest map task and its largest reduce task read. */
export type TaskSizes = Readonly<Record<TaskKind, number>>;

/** The input file of one map task. */
export interface InputSplit {
  readonly file: string;
  readonly bytes: number;
  /** The documents that are in this split, whole or in part. */
  readonly documents: readonly string[];
}

/** The data of a job that is computed before it starts. All worlds of a run share this object. */
export interface JobPlan {
  readonly splits: readonly InputSplit[];
  /** Only for sort: the first key of each partition except the first. */
  readonly ranges: readonly string[];
  /** Why the job can't run; null if it can. */
  readonly missing: MissingInput | null;
  /** Only for custom jobs: the precomputed results of the user's map and reduce. */
  readonly results: CustomJobResults | null;
  /** The hash of the whole input, which a scenario can give after the input's name; null if the input is missing. */
  readonly digest: string | null;
}

/** A key/value pair that a map function emits. */
export interface KeyValue {
  readonly key: string;
  readonly value: string;
}

/**
 * The precomputed results of the user's map and reduce, because the engine itself runs no user code. `maps` is indexed by split.
 * `reduces` is by key, for the emitted values in split order.
 */
export interface CustomJobResults {
  /** The hash of the code and input that these results belong to. */
  readonly digest: string;
  readonly maps: readonly (readonly KeyValue[])[];
  readonly reduces: Readonly<Record<string, { readonly values: readonly string[]; readonly output: string }>>;
}

/** One assignment of a task to a worker. `id` starts again at 1 when the coordinator restarts. */
export interface Attempt {
  readonly id: number;
  readonly worker: NodeId;
  /** The id of the worker's request for a task; 0 if the coordinator pushed the task. */
  readonly requestId: number;
  readonly issuedAt: Tick;
  /** running: no result yet. late: timed out. done: its result was accepted. moot: another attempt's result was accepted. */
  readonly status: 'running' | 'late' | 'done' | 'moot';
  /** Whether this is a backup attempt for a task that is still running (§3.6). */
  readonly backup: boolean;
}

/** A task in the coordinator's table, with all its attempts, oldest first. */
export interface Task extends TaskId {
  readonly status: 'idle' | 'in-progress' | 'completed';
  readonly attempts: readonly Attempt[];
}

/** The coordinator's record of a worker. */
export interface KnownWorker {
  readonly id: NodeId;
  /** The worker's latest answered request for a task. `attempt` is what it got; null if no task was free. */
  readonly requestId: number;
  readonly attempt: number | null;
  /** In push mode: whether the worker is free, busy, or silent since its attempt timed out. */
  readonly standing: 'free' | 'busy' | 'silent';
}

/** The coordinator's table of tasks and workers (§3.2). It is also the state machine of a replicated coordinator. */
export interface JobState {
  readonly kind: 'coordinator';
  readonly maps: readonly Task[];
  readonly reduces: readonly Task[];
  /** The number of unfinished map tasks. */
  readonly mapsLeft: number;
  readonly reducesLeft: number;
  readonly nextAttempt: number;
  /** The known workers, in the order of first contact. */
  readonly workers: readonly KnownWorker[];
}

/** The work that a worker receives: the task, the attempt number and the input files. */
export interface Assignment {
  readonly task: TaskId;
  readonly attempt: number;
  /** The coordinator's incarnation. Attempt numbers start again in each incarnation. */
  readonly life: number;
  readonly inputs: readonly string[];
}

/** The messages between workers, coordinator and file store. A reply has the `requestId` of its request. */
export type JobMessage =
  /** A worker asks for a task (pull mode) or registers (push mode). */
  | { readonly type: 'TaskRequest' | 'RegisterWorker'; readonly requestId: number }
  /** The coordinator assigns a task. `requestId` is 0 in push mode. */
  | { readonly type: 'AssignTask'; readonly requestId: number; readonly assignment: Assignment }
  /** The coordinator's replies: no task is free yet, the job is done, or the worker is registered. */
  | { readonly type: 'NoTaskYet' | 'JobOver' | 'WorkerNoted'; readonly requestId: number }
  /** A replica that isn't the leader refuses a worker's request. */
  | { readonly type: 'TurnedAway'; readonly requestId: number; readonly leaderId: NodeId | null }
  | {
      readonly type: 'TaskDone';
      readonly requestId: number;
      readonly task: TaskId;
      readonly attempt: number;
      readonly life: number;
    }
  | { readonly type: 'TaskNoted'; readonly requestId: number }
  // the file store
  | { readonly type: 'ReadFiles'; readonly requestId: number; readonly names: readonly string[] }
  /** The requested files, with null for each file that doesn't exist. */
  | { readonly type: 'FilesRead'; readonly requestId: number; readonly files: readonly (StoredFile | null)[] }
  /** If `append` is true, the text is added to the end of existing files. */
  | {
      readonly type: 'WriteFiles';
      readonly requestId: number;
      readonly files: readonly TextFile[];
      readonly append: boolean;
    }
  | { readonly type: 'FilesWritten' | 'FilesRenamed'; readonly requestId: number }
  /** Each rename is atomic. If the source file is missing, the rename counts as already done. */
  | {
      readonly type: 'RenameFiles';
      readonly requestId: number;
      readonly renames: readonly { readonly from: string; readonly to: string }[];
    };

/** A running task and its worker. */
export interface RunningTask {
  readonly task: TaskId;
  readonly attempt: number;
  readonly worker: NodeId;
}

/** Counters of a job, for scenario conditions and views. */
export interface JobTally {
  /** How often tasks were assigned, including repeats. */
  readonly attempts: Readonly<Record<TaskKind, number>>;
  /** The number of tasks whose result the coordinator has accepted. */
  readonly completed: Readonly<Record<TaskKind, number>>;
  /** The largest number of tasks that ran at the same time. */
  readonly parallel: Readonly<Record<TaskKind, number>>;
  readonly running: readonly RunningTask[];
  /** The number of tasks that each worker has finished. */
  readonly ended: Readonly<Record<NodeId, number>>;
  /** The number of processes that exited on their own. */
  readonly exits: number;
  /** When the last reduce task completed; null until then. */
  readonly doneAt: Tick | null;
}

export const EMPTY_JOB_TALLY: JobTally = {
  attempts: { map: 0, reduce: 0 },
  completed: { map: 0, reduce: 0 },
  parallel: { map: 0, reduce: 0 },
  running: [],
  ended: {},
  exits: 0,
  doneAt: null,
};

/** Why a job can't start. `name` is the input text's name, and `wanted` is the hash that the scenario expects. */
export type MissingInput = CodedUnion<{
  'not-loaded': { name: string };
  'too-large': { name: string; bytes: number };
  'other-text': { name: string; digest: string; wanted: string | null };
  'code-not-run': NoValues;
}>;
