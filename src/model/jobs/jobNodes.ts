// The state of a MapReduce job's processes. A step may assign the fields of its own copy, but never mutates their contents.
import type { EventRef, NodeId, Tick } from '../base/ids.ts';
import type { MachineState } from '../kv/kv.ts';
import type { LeaderSearch, NodeBase, Timer } from '../nodeBase.ts';
import type { BugId } from '../scenario/setup.ts';
import type { FilesByFolder, StoredFile, TextFile } from './jobFiles.ts';
import type { Assignment, JobMessage, JobState } from './mapreduce.ts';

/** The coordinator's timeout timer for one task attempt. */
export interface AttemptDeadline {
  readonly attempt: number;
  readonly timer: Timer;
}

/** The attempt timers of a replicated coordinator's leader. `seen` is the task table that they were computed from. */
export interface TaskTimers {
  readonly seen: MachineState | null;
  readonly watches: readonly AttemptDeadline[];
}

/** The coordinator m1 (the paper's master). Its task table is only in memory, so a crash restarts the job. */
export interface CoordinatorNode extends NodeBase {
  readonly kind: 'coordinator';
  job: JobState;
  watches: readonly AttemptDeadline[];
  /** Starts when the last reduce is done. The coordinator answers workers until this timer fires, and then exits. */
  endTimer: Timer | null;
  /** The coordinator has exited because the job is done. Its health is then `down`. */
  ended: boolean;
  bugs: readonly BugId[];
  /** How often the process has started, from 1. */
  incarnation: number;
}

/**
 * What a worker is doing. asking: it has requested a task. waiting: no task was free, so it will ask again. idle: it has
 * registered and waits for a task. reading to reporting: the stages of a task. ended: it has exited.
 */
export type WorkerPhase =
  'asking' | 'waiting' | 'idle' | 'reading' | 'running' | 'writing' | 'renaming' | 'reporting' | 'ended' | 'crashed';

/** The requests that a worker sends. */
export type WorkerRequest = Extract<
  JobMessage,
  { type: 'TaskRequest' | 'RegisterWorker' | 'TaskDone' | 'ReadFiles' | 'WriteFiles' | 'RenameFiles' }
>;

/** A worker (w1, w2, ...). It runs one task at a time. */
export interface WorkerNode extends NodeBase {
  readonly kind: 'worker';
  phase: WorkerPhase;
  assignment: Assignment | null;
  /** The input files of the running task. */
  input: readonly StoredFile[] | null;
  /** The task's output files. They have temporary names, unless the worker writes directly to the final names. */
  output: readonly TextFile[] | null;
  /** The unanswered request. `refused`: a replica that isn't the leader refused it, and the worker asks `to` next. */
  request: {
    readonly to: NodeId;
    readonly message: WorkerRequest;
    readonly attempts: number;
    readonly refused: boolean;
    /** Set only for a request to a replicated coordinator. */
    readonly sweep?: LeaderSearch;
  } | null;
  /** Request ids start at 1 and are never reused, even after a crash. */
  nextRequestId: number;
  /** The timer for resending an unanswered request, or for asking again when no task was free. */
  retryTimer: Timer | null;
  /** Fires when the task's computation ends. If `exits` is true, the worker exits then instead of finishing. */
  runTimer: Timer | null;
  exits: boolean;
  /** When the worker last heard from a coordinator, or started to ask one. */
  heardAt: Tick;
  /** The coordinator replica that answered last; null if the coordinator isn't replicated. */
  leaderId: NodeId | null;
  /** The newest task that the coordinator pushed to this worker. Older tasks that arrive late are ignored. */
  latest: Pick<Assignment, 'life' | 'attempt'>;
  /** The number of tasks that the worker has finished since it last started. */
  done: number;
  bugs: readonly BugId[];
  incarnation: number;
}

/** A request that the file store is working on. Until a write is done, its files are incomplete. */
export interface PendingStoreRequest {
  readonly from: NodeId;
  readonly message: Extract<JobMessage, { type: 'ReadFiles' | 'WriteFiles' | 'RenameFiles' }>;
  readonly startedAt: Tick;
  readonly doneAt: Tick;
  readonly cause: EventRef | null;
}

/** The shared file store f1. Files survive a crash. Pending requests don't, so their files stay incomplete. */
export interface StoreNode extends NodeBase {
  readonly kind: 'store';
  files: FilesByFolder;
  work: readonly PendingStoreRequest[];
  delay: readonly [Tick, Tick];
}

export type JobNode = CoordinatorNode | WorkerNode | StoreNode;
