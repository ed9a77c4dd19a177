// The messages between the page and the engine's worker thread. The page keeps real time and says where the cursor should be.
// The thread keeps virtual time and answers with what has changed. One request at a time, and every request gets one reply.

import type { StepIndex, Tick } from '../model/base/ids.ts';
import type { DrawingAnswers, DrawingReplay, ReplayGoal } from '../model/drawing/answers.ts';
import type { Drawing } from '../model/drawing/drawing.ts';
import type { Event } from '../model/event.ts';
import type { Violation } from '../model/ghost.ts';
import type { KeyTrail } from '../model/jobs/keyTrail.ts';
import type { JobData, JobSetup, TaskSizes } from '../model/jobs/mapreduce.ts';
import type { Operation } from '../model/kv/operation.ts';
import type { Dot, DotDetails } from '../model/measure/measurement.ts';
import type { CommandRefusal } from '../model/problems/commandRefusal.ts';
import type { ConditionMismatch } from '../model/problems/mismatch.ts';
import type { RequestProblem } from '../model/problems/requestProblem.ts';
import type { ScriptProblem } from '../model/problems/scriptProblem.ts';
import type { CoverageCounts } from '../model/raft/coverage.ts';
import type { RuleCallResult, UserRuleId } from '../model/raft/userRule.ts';
import type { Trigger } from '../model/scenario/breakpoint.ts';
import type { LinesByHand } from '../model/scenario/byHand.ts';
import type { ClipCues, FoundClip } from '../model/scenario/clip.ts';
import type { Command } from '../model/scenario/command.ts';
import type { ScriptFailure } from '../model/scenario/director.ts';
import type { FlatRun } from '../model/scenario/flatRun.ts';
import type { MomentResult } from '../model/scenario/foundMoment.ts';
import type { GoalWarning, RightChoice } from '../model/scenario/lessonReview.ts';
import type { Moment, PlacedNote } from '../model/scenario/moment.ts';
import type { PuzzleReview } from '../model/scenario/puzzleReview.ts';
import type {
  Annotation,
  AnnotationAction,
  Condition,
  Cursor,
  Scenario,
  UserCommand,
} from '../model/scenario/scenario.ts';
import type { StopContents } from '../model/scenario/stopContents.ts';
import type { StopReplay } from '../model/scenario/stopReplay.ts';
import type { BranchInfo, Milestone, MilestoneKind, UndoneCommand } from '../model/timeline.ts';
import type { Delta } from './delta.ts';
import type { LineResults, LinesProgress, LinesRequest } from './lines.ts';
import type { MessageEnd, MessageEndRequest } from './messageEnd.ts';
import type { RunSegment, SegmentRequest } from './segment.ts';
import type { WhyReply, WhyRequest } from './why.ts';

/** Where a run is first shown. `opening` is step 0, or the scenario's drawn logs. A lesson's stops count from 1. */
export type LoadCursor = Cursor | 'opening' | { readonly stop: number };

/** The requests that the page sends to the engine's thread. */
export type EngineRequest =
  /** Starts a new run and discards the previous one. `data` has the inputs of the scenario's MapReduce job. */
  | {
      readonly type: 'load';
      readonly scenario: Scenario;
      readonly cursor: LoadCursor;
      readonly data?: JobData;
      readonly budgetMs?: number;
    }
  /** A request about a recording or a cluster's logs. Only the code of the Debug area looks inside. */
  | { readonly type: 'debug'; readonly request: object }
  /** Moves the cursor, and simulates new steps if needed. Works for about `budgetMs` at most (see `reached`). */
  | {
      readonly type: 'seek';
      readonly cursor: Cursor;
      readonly budgetMs: number;
      /** The seek stops early at the first milestone of one of these kinds. */
      readonly stops?: readonly MilestoneKind[];
      /** A seek forward to a time also stops at the first step that hits one of these. */
      readonly triggers?: readonly Trigger[];
    }
  /** Like `seek`, but to a lesson's stop. It solves the goals on the way. `goesOn` continues an interrupted request. */
  | { readonly type: 'seekStop'; readonly stop: number; readonly budgetMs: number; readonly goesOn: boolean }
  /**
   * Performs a user command at the cursor, at the shown time `tick`. In the past, this forks a branch. Fails if the command isn't
   * possible here. Commands with the same `press` are undone together.
   */
  | { readonly type: 'perform'; readonly command: Command; readonly tick: Tick; readonly press?: number }
  /** Removes the annotation `replaced`, and adds `action` at the cursor, at the shown time `tick`. The run doesn't change. */
  | {
      readonly type: 'annotate';
      readonly action: AnnotationAction | null;
      readonly replaced: Annotation | null;
      readonly tick: Tick;
    }
  /** Adds the solution of the lesson's open goal as user commands. The cursor stays before the first. Fails if no goal is open. */
  | { readonly type: 'solve' }
  /** Replays the user commands that have won the puzzle at this stop, on correct Raft. */
  | { readonly type: 'reviewPuzzle'; readonly scenario: Scenario; readonly stop: number; readonly data?: JobData }
  /** Lists a run's commands up to the time `until`, with the place of `shown` among them. The loaded run doesn't change. */
  | {
      readonly type: 'flatten';
      readonly scenario: Scenario;
      readonly shown: Moment;
      readonly until: Tick;
      /** Whether to go on past `until` to the answers of the requests that wait at `shown`. */
      readonly awaitsAnswers: boolean;
      readonly data?: JobData;
    }
  /** Undoes or redoes the user commands of the last press on this branch, and moves the cursor to them. */
  | { readonly type: 'undo' }
  | { readonly type: 'redo' }
  /** Goes to a branch with these lines, which is forked if there is none. */
  | { readonly type: 'setLinesByHand'; readonly lines: LinesByHand; readonly cursor: Cursor }
  /** Switches to another branch. `undone` is its redo stack, which is empty by default. */
  | {
      readonly type: 'switch';
      readonly branch: number;
      readonly cursor: Cursor;
      readonly undone?: readonly UndoneCommand[];
    }
  /**
   * Rebuilds the branches of a lost thread, parents first. Send it right after a `load` to the start. It works in slices, like
   * `seek`.
   */
  | { readonly type: 'regrow'; readonly branches: readonly BranchInfo[]; readonly budgetMs: number }
  /**
   * Jumps to the next or previous milestone of these kinds, simulating at most `horizon` ms ahead. Fails if there is none. A
   * lesson's stop beyond the horizon takes several requests (see `reached`).
   */
  | {
      readonly type: 'jump';
      readonly kinds: readonly MilestoneKind[];
      readonly forward: boolean;
      readonly horizon: Tick;
    }
  /** Like `jump`, but to the next step that uses this line of Figure 2 (an id from wording/rules/figure2.ts). */
  | { readonly type: 'jumpToLine'; readonly line: string; readonly horizon: Tick }
  /**
   * Runs to the next step that hits one of the triggers, up to the time `limit`, or back to the previous one if `limit` is null.
   * Works for about `budgetMs` (see `reached`), and `goesOn` continues the previous request's search. If there is no such step, the
   * request fails and the run returns to where the search began.
   */
  | {
      readonly type: 'until';
      readonly triggers: readonly Trigger[];
      readonly limit: Tick | null;
      readonly budgetMs: number;
      readonly goesOn: boolean;
    }
  /** Asks whether a scenario condition holds at the cursor. */
  | { readonly type: 'holds'; readonly condition: Condition }
  /** Whether `perform` would carry out this command at the cursor, or why not. */
  | { readonly type: 'accepts'; readonly command: Command; readonly tick: Tick }
  /** Asks for the world before the step that led to the cursor. */
  | { readonly type: 'before' }
  | WhyRequest
  | MessageEndRequest
  /** What the lines by hand have done up to a moment. */
  | { readonly type: 'notes'; readonly shownAt: number }
  /** Asks where a key of the MapReduce job is at the cursor. With null, the engine chooses a frequent key. */
  | { readonly type: 'followKey'; readonly key: string | null }
  /** Asks how much the tasks of a job would read. The loaded run doesn't change. */
  | { readonly type: 'taskSizes'; readonly job: JobSetup; readonly data: JobData }
  /** Asks for the events in a range of the branch's steps. The cursor doesn't move. */
  | SegmentRequest
  /** Runs a whole scenario without changing the loaded run. Without `budgetMs` it has no time limit, so send it to a background thread. */
  | { readonly type: 'trial'; readonly scenario: Scenario; readonly data?: JobData; readonly budgetMs?: number }
  /** Runs the scenario of one row with each seed. It has no time limit, so send it to a background thread. */
  | {
      readonly type: 'measure';
      readonly scenario: Scenario;
      readonly seeds: readonly number[];
      readonly data?: JobData;
    }
  /** Runs the scenario of one dot again, for its terms. The loaded run doesn't change. */
  | { readonly type: 'dotDetails'; readonly scenario: Scenario; readonly data?: JobData }
  /** Finds a moment by the words of its stop or caption. The loaded run doesn't change. */
  | { readonly type: 'findMoment'; readonly scenario: Scenario; readonly words?: string; readonly data?: JobData }
  /** Runs the clip of an answer. The loaded run doesn't change. */
  | { readonly type: 'findClip'; readonly scenario: Scenario; readonly cues: ClipCues; readonly data?: JobData }
  /** Replays a student's moves in a lesson, up to the question or goal with the number `stop`. The loaded run doesn't change. */
  | {
      readonly type: 'replayToStop';
      readonly scenario: Scenario;
      readonly stop: number;
      readonly data?: JobData;
      readonly budgetMs: number;
    }
  /** Checks whether a history (operations in call order) is linearizable. The loaded run doesn't change. */
  | { readonly type: 'judge'; readonly operations: readonly Operation[] }
  /** Calls a user's rule once for each argument list. The loaded run doesn't change. */
  | {
      readonly type: 'callRule';
      readonly rule: UserRuleId;
      readonly code: string;
      readonly calls: readonly (readonly unknown[])[];
    }
  /** Asks all questions about drawn logs. The loaded run doesn't change. */
  | { readonly type: 'ask'; readonly drawing: Drawing }
  /** Asks for the scenario that shows one answer about drawn logs. The loaded run doesn't change. */
  | { readonly type: 'replay'; readonly drawing: Drawing; readonly goal: ReplayGoal }
  | LinesRequest
  /** Reviews a lesson's goals. Like `lines`, it works in slices: send `moreGoals` to the same worker to go on. */
  | { readonly type: 'goals'; readonly scenario: Scenario; readonly data?: JobData; readonly budgetMs: number }
  | { readonly type: 'moreGoals'; readonly budgetMs: number }
  | ExportRequest
  | CompareRequest
  | SearchRequest;

/** Searches for failing runs for a short time, on a background thread. The next request with the same `search` number continues. */
export interface SearchRequest {
  readonly type: 'search';
  readonly search: number;
  /** With `until`, runs continue from that step of this scenario. Otherwise only its setup and rules are used. */
  readonly scenario: Scenario;
  readonly until: StepIndex | null;
  /** The condition to search for. Null means any failure. */
  readonly goal: Condition | null;
  readonly seed: number;
  /** This thread's share of the runs: every `count`-th one, starting at `index`. */
  readonly shard: { readonly index: number; readonly count: number };
}

/** A moment of a run. */
interface StepAndTime {
  readonly step: StepIndex;
  readonly tick: Tick;
}

/** The shortest run that the search has found for one kind of failure. */
export interface FoundRun {
  /** The kind of failure: an invariant's id, `linearizable`, `stuck` or `goal`. */
  readonly failure: string;
  /** The condition that was searched for, in the scenario language. */
  readonly goal: string | null;
  /** What went wrong: the invariant, or else the first line of the scenario that fails. */
  readonly violation: Violation | null;
  readonly problem: ScriptProblem | null;
  readonly servers: number;
  /** The moment of the user's run from which this run continues. Null if it starts from the beginning. */
  readonly from: StepAndTime | null;
  /** The scenario's text. `at` is the moment of the failure, and runs are compared by their steps until then. */
  readonly text: string;
  readonly at: StepAndTime;
}

/** What a search has done so far. */
export interface SearchReply {
  readonly type: 'searched';
  readonly runs: number;
  readonly steps: number;
  readonly failed: number;
  readonly seen: CoverageCounts;
  readonly found: readonly FoundRun[];
}

/** The formats in which a run can be exported. `trace` is described in docs/debug/trace.md. */
export type ExportFormat = 'mermaid' | 'shiviz' | 'trace';

/** Exports a scenario's events up to a step as text. It has no time limit, and the loaded run doesn't change. */
export interface ExportRequest {
  readonly type: 'export';
  readonly format: ExportFormat;
  readonly scenario: Scenario;
  readonly data?: JobData;
  readonly until: StepIndex;
}

/** Runs two versions of a scenario up to a time, and finds their first difference. The loaded run doesn't change. */
export interface CompareRequest {
  readonly type: 'compare';
  readonly scenario: Scenario;
  readonly other: Scenario;
  readonly until: Tick;
  readonly data?: JobData;
}

/** The first difference between two runs, with each run's step and event there. A null event means that nothing happens. */
export interface RunDifference {
  readonly at: Tick;
  readonly runs: readonly [DifferentRun, DifferentRun];
  /** The first wrong decision of the first run, in this step or an earlier one. Null if the runs differ for another reason. */
  readonly cause: Event | null;
}

interface DifferentRun {
  readonly step: StepIndex;
  readonly event: Event | null;
}

/** The run's position after a request, and the changes since the previous frame. */
export interface FrameReply {
  readonly type: 'frame';
  /** Turns the world of the frame before into this one; a whole world after `load`. */
  readonly delta: Delta;
  /** The time to show. It may be later than the world's `now`, if nothing happens in between. */
  readonly tick: Tick;
  readonly step: StepIndex;
  /** When the next thing happens; NEVER when nothing will. */
  readonly nextAt: Tick;
  /** The next event in the cluster. Script lines that change nothing may come first. Null if the next steps have none. */
  readonly nextEvent: Event | null;
  /** True if the requested cursor was reached. Otherwise the page must repeat the request. */
  readonly reached: boolean;
  /** The index of the request's trigger that this step has hit. */
  readonly hit?: number;
  /** Fingerprint of the world, for links; only in the reply to `load`, `perform`, `undo`, `redo`, `switch`, `jump`, and to a `seek`
   *  to the step shown or one beside it. */
  readonly fingerprint: string | null;
  /** Events up to the cursor, newest last. They replace the page's list if `freshEvents` is true, and extend it otherwise. */
  readonly events: readonly Event[];
  readonly freshEvents: boolean;
  /** The current branch's milestones. They replace the page's list if `freshMilestones` is true, and extend it otherwise. */
  readonly milestones: readonly Milestone[];
  readonly freshMilestones: boolean;
  /** The change of the `RunStory`. */
  readonly story: Delta;
  /** All branches, or null if they haven't changed. */
  readonly branches: readonly BranchInfo[] | null;
  readonly branch: number;
  /** How far the current branch has been run. */
  readonly headStep: StepIndex;
  readonly headTick: Tick;
  readonly canUndo: boolean;
  /** The redo stack, or null if neither it nor the branches have changed. */
  readonly undone: readonly UndoneCommand[] | null;
}

/** The result of running a whole scenario. */
export interface TrialReply {
  readonly type: 'trialled';
  /** True if all expectations and invariants held, except for violations that the script expects. */
  readonly ok: boolean;
  /** True if the scenario's `end` line was reached. */
  readonly ended: boolean;
  readonly failures: readonly ScriptFailure[];
  readonly violations: readonly Violation[];
  /** Where the run first failed, or null if it didn't. */
  readonly fault: { readonly step: StepIndex; readonly at: Tick } | null;
  /** The user commands that reproduce this run, including the solutions of the scenario's goals. */
  readonly userCommands: readonly UserCommand[];
  /** Where the stops of a lesson are in that run, in order. A question has `right` once it's revealed. */
  readonly stops: readonly (StopContents & {
    readonly step: StepIndex;
    readonly at: Tick;
    readonly right?: RightChoice;
  })[];
  readonly steps: StepIndex;
  readonly endedAt: Tick;
  readonly linearizable: LinearizabilityResult['verdict'];
}

/** The result of each line of a scenario, and the verdict of the same run. */
export interface LinesReply extends LineResults {
  readonly type: 'lineResults';
  readonly trial: TrialReply;
}

/**
 * The result of a linearizability check. Operations are indexes into the history. `orders` has a valid order for each key. If
 * illegal, `at` is the step of the first impossible reply, `piece` a small set of operations with no valid order, and `longest`
 * the longest valid order.
 */
export type LinearizabilityResult =
  | {
      readonly verdict: 'linearizable';
      readonly orders: readonly { readonly key: string; readonly order: readonly number[] }[];
    }
  | {
      readonly verdict: 'illegal';
      readonly key: string;
      readonly at: StepIndex;
      readonly longest: readonly number[];
      readonly piece: readonly number[];
    }
  /** The search has used up its `budget` of steps. The page adds `failure` if the thread gave no verdict at all. */
  | { readonly verdict: 'unknown'; readonly key: string; readonly budget: number; readonly failure?: string };

/** The replies of the engine's thread. */
export type EngineReply =
  | FrameReply
  | { readonly type: 'debug'; readonly reply: object }
  | TrialReply
  | LinesProgress
  | LinesReply
  /** `warnings` is null until the review is complete. */
  | { readonly type: 'goalReview'; readonly warnings: readonly GoalWarning[] | null }
  | { readonly type: 'measured'; readonly dots: readonly Dot[] }
  | { readonly type: 'dotDetails'; readonly details: DotDetails }
  | { readonly type: 'foundClip'; readonly clip: FoundClip }
  | { readonly type: 'foundMoment'; readonly result: MomentResult }
  | { readonly type: 'reviewedPuzzle'; readonly review: PuzzleReview | null }
  /** `run` is null if its commands alone don't repeat it. */
  | { readonly type: 'flattened'; readonly run: FlatRun | null }
  | { readonly type: 'replayedToStop'; readonly replay: StopReplay }
  | { readonly type: 'exported'; readonly text: string }
  | SearchReply
  | { readonly type: 'answered'; readonly answers: DrawingAnswers }
  /** `replay` is null if what it should show can't happen, or depends on an unknown log. */
  | { readonly type: 'replayed'; readonly replay: DrawingReplay | null }
  | { readonly type: 'compared'; readonly difference: RunDifference | null }
  | { readonly type: 'judged'; readonly judgement: LinearizabilityResult }
  /** The reply to `callRule`, with the results in the order of the calls. */
  | { readonly type: 'called'; readonly results: readonly RuleCallResult[] }
  /** The replies to `holds` and `accepts` at `step`. Null means that the condition holds, or that the command is possible. */
  | { readonly type: 'judgedHere'; readonly mismatch: ConditionMismatch | null; readonly step: StepIndex }
  | { readonly type: 'triedHere'; readonly refusal: CommandRefusal | null; readonly step: StepIndex }
  /** `delta` turns the world at the cursor into the world one step earlier. */
  | { readonly type: 'before'; readonly delta: Delta }
  | WhyReply
  | { readonly type: 'messageEnd'; readonly end: MessageEnd }
  | { readonly type: 'notes'; readonly notes: readonly PlacedNote[] }
  | { readonly type: 'taskSizes'; readonly sizes: TaskSizes }
  | { readonly type: 'keyTrail'; readonly trail: KeyTrail | null }
  | { readonly type: 'segment'; readonly segment: RunSegment }
  /** The request has failed, and the run is unchanged. */
  | { readonly type: 'failed'; readonly problem: RequestProblem };

/** A request or reply with the id that pairs them. */
export interface WithRequestId<T> {
  readonly id: number;
  readonly body: T;
}
