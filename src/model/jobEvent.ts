// The events of a MapReduce job, each with the values that decided it.
import type { NodeId, StepIndex, Tick } from './ids.ts';
import type { MissingInput, TaskId, TaskKind } from './mapreduce.ts';
import type { RuleId } from './rule.ts';

export type JobHappening =
  /** push: a worker is on the coordinator's list. */
  | { readonly type: 'WorkerRegistered'; readonly node: NodeId; readonly worker: NodeId }
  /** A task is given out. late: somebody had it and took too long. backup: somebody has it and still runs. */
  | {
      readonly type: 'TaskAssigned';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly task: TaskId;
      readonly attempt: number;
      readonly worker: NodeId;
      /** How many times this task has been given out, this time included; `attempt` numbers those of all tasks. */
      readonly times: number;
      readonly why: 'idle' | 'late' | 'backup';
    }
  /** A worker asks and nothing is free: tasks of this kind are all given out. */
  | {
      readonly type: 'WorkerMustWait';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly worker: NodeId;
      readonly kind: TaskKind;
      readonly left: number;
    }
  /** A worker has taken too long: its task may be given out again. `waited` in ms of the coordinator's clock. */
  | {
      readonly type: 'TaskTimedOut';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly task: TaskId;
      readonly attempt: number;
      readonly worker: NodeId;
      readonly waited: Tick;
    }
  | {
      readonly type: 'ResultAccepted';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly task: TaskId;
      readonly attempt: number;
      readonly worker: NodeId;
      /** Tasks of the kind that are still to be completed. */
      readonly left: number;
    }
  /** The result isn't needed: another attempt was faster, or the coordinator doesn't know this one. */
  | {
      readonly type: 'ResultIgnored';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly task: TaskId;
      readonly attempt: number;
      readonly worker: NodeId;
      readonly reason: 'completed' | 'unknown';
    }
  /** The last map is done: from now on reduces are given out. Or the last reduce: the job is done. */
  | { readonly type: 'MapsEnded' | 'JobEnded'; readonly node: NodeId; readonly rule: RuleId; readonly tasks: number }
  /** The job cannot be run; `reason` is a clause that can follow "because". */
  | { readonly type: 'JobRefused'; readonly node: NodeId; readonly missing: MissingInput }
  /** A worker has read its input and begins. `until`: when it will be done, in ms. `missing`: files that were not there. */
  | {
      readonly type: 'TaskStarted';
      readonly node: NodeId;
      readonly task: TaskId;
      readonly attempt: number;
      readonly bytes: number;
      readonly until: Tick;
      readonly missing: number;
    }
  /** The worker has computed the output. */
  | {
      readonly type: 'TaskEnded';
      readonly node: NodeId;
      readonly task: TaskId;
      readonly attempt: number;
      readonly files: number;
      readonly bytes: number;
    }
  /** The worker was given a task but already has one. */
  | { readonly type: 'TaskDeclined'; readonly node: NodeId; readonly rule: RuleId; readonly task: TaskId }
  /** A process exits. done: nothing is left to do. gone: no coordinator answers. task: its task ended it. worn: it has done its maximum number of tasks. */
  | {
      readonly type: 'ProcessEnded';
      readonly node: NodeId;
      readonly reason: 'done' | 'gone' | 'task' | 'worn' | 'no task';
    }
  /** A write has started. Until it is done, readers see an incomplete file. */
  | { readonly type: 'FileWriteBegan'; readonly node: NodeId; readonly names: readonly string[]; readonly by: NodeId }
  | {
      readonly type: 'FileWritten';
      readonly node: NodeId;
      readonly names: readonly string[];
      readonly bytes: number;
      readonly by: NodeId;
    }
  /** Files got their final names. `replaced`: how many replaced an older file. */
  | {
      readonly type: 'FileRenamed';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly names: readonly string[];
      readonly replaced: number;
      readonly by: NodeId;
    };

/**
 * What has become of an attempt. running: nothing yet. won: its result was taken. ignored: it was reported, and of no use any
 * more. died: its worker crashed or ended. declined: its worker was busy. lost: its worker was given another task, and so
 * cannot have heard of this one.
 */
export type Outcome = 'running' | 'won' | 'ignored' | 'died' | 'declined' | 'lost';

/** One attempt. Instants in virtual ms; null: it has not come to that. */
export interface AttemptRecord {
  readonly task: TaskId;
  /** Its number; it counts from 1 in each life of a coordinator. */
  readonly attempt: number;
  readonly worker: NodeId;
  /** Why it was given out: nobody had the task, somebody took too long, or as a second copy. */
  readonly why: 'idle' | 'late' | 'backup';
  readonly givenAt: Tick;
  readonly givenStep: StepIndex;
  /** The worker had read its input and began; the task was computed. */
  readonly startedAt: Tick | null;
  readonly computedAt: Tick | null;
  /** The coordinator gave up waiting. */
  readonly lateAt: Tick | null;
  readonly outcome: Outcome;
  readonly endedAt: Tick | null;
  readonly endedStep: StepIndex | null;
}
