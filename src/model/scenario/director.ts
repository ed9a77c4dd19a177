// The director: the state of the interpreter that runs a scenario's script. It is part of the world, so a run can pause anywhere.

import { NEVER, type NodeId, type StepIndex, type Tick } from '../base/ids.ts';
import type { ScriptProblem } from '../problems/scriptProblem.ts';
import type { Selector } from './command.ts';
import type { OldLeader } from './oldLeader.ts';
import {
  type Condition,
  isStopAction,
  type LessonFocus,
  type Puzzle,
  type Statement,
  type StopAction,
} from './scenario.ts';

/** The position in a running block of the script. `option` is the selected branch of a `choose`. */
export interface BlockFrame {
  readonly offset: number;
  readonly rounds: number;
  readonly option: number;
}

/** The state of the script's interpreter. The statements themselves are in `world.script`. */
export interface Director {
  /** The open blocks, outermost first. Each frame has the next statement's offset and the number of remaining loop rounds. */
  readonly frames: readonly BlockFrame[];
  /** The time at which the next statement runs. NEVER if the script has ended or waits for a condition. */
  readonly wakeAt: Tick;
  /** Whether the script has already waited for the next statement's time (`when`). */
  readonly due: boolean;
  /** The deadline of the current `await`; null if there is none. */
  readonly awaitUntil: Tick | null;
  /** The time at which the previous line ran. */
  readonly lineAt: Tick;
  readonly caption: string | null;
  /** The step at which the latest caption was shown; 0 if there was none. */
  readonly captionStep: StepIndex;
  /** The variables that `let` and `agree` lines have defined. */
  readonly names: Readonly<Record<string, number | readonly NodeId[]>>;
  /** In each group, the leader that a command has hit last, or else the first one seen. The latest hit comes first. */
  readonly oldLeaders: readonly OldLeader[];
  /** The latest random choices that the first step of a millisecond has made. `engine/world/draws.ts` needs them. */
  readonly firstDraws: { readonly at: Tick; readonly ordinal: number; readonly names: readonly string[] } | null;
  /** The `agree` statement in progress, if any. */
  readonly agreeing: PendingAgreement | null;
  /** The conditions of `always` lines that haven't failed yet. They are checked after every step. */
  readonly standing: readonly AlwaysCondition[];
  readonly failures: readonly ScriptFailure[];
  readonly ended: boolean;
  /** The step of the user's first command, not counting commands during a goal. null: the user hasn't changed the run. */
  readonly handStep: StepIndex | null;
  /** The lesson stop that the run reached last. */
  readonly stop: LessonStop | null;
}

/** A stop, question or goal of a lesson that the run has reached. */
export interface LessonStop {
  readonly action: StopAction;
  readonly line: number;
  /** The position among the run's stops, from 1. Links refer to a stop by this number. */
  readonly number: number;
  readonly step: StepIndex;
  readonly at: Tick;
  /** The objects to highlight, resolved when the run reached the stop. */
  readonly about: LessonFocus<readonly NodeId[], number> | null;
  /** For a question: the index of the correct choice, once it is revealed. */
  readonly right: number | null;
  /** For a goal: whether the user has reached it. */
  readonly isReached: boolean;
  /** For a puzzle, from its first move on. */
  readonly progress?: PuzzleProgress;
}

/** What the reader's moves have led to. */
export interface PuzzleProgress {
  /** The move of this step has put the goal out of reach. `text` is null if it has left no move at all. */
  readonly lost: { readonly step: StepIndex; readonly text: string | null } | null;
  readonly remark: string | null;
  readonly doneHints: readonly number[];
  /** After a win, the place of the entry that was lost. */
  readonly about?: LessonFocus<readonly NodeId[], number>;
}

/** Returns a director that skips the rest of the script. */
export function stopScript(director: Director): Director {
  return { ...director, frames: [], wakeAt: NEVER, due: false, awaitUntil: null, agreeing: null };
}

/** Whether the run waits at a goal that isn't reached yet. The user's commands are then part of the lesson. */
export function isGoalOpen({ stop }: Director): boolean {
  return stop?.action.do === 'goal' && !stop.isReached;
}

/** Returns the processes of an id or a variable. Null for any other selector, which takes the engine to resolve. */
export function namedProcesses(selector: Selector, { names }: Director): readonly NodeId[] | null {
  if (selector.kind === 'id') return [selector.id];
  const kept = selector.kind === 'name' ? names[selector.name] : undefined;
  return typeof kept === 'object' ? kept : null;
}

/** Returns the puzzle of the last stop, open or won. Null if the user has left the lesson since. */
export function currentPuzzle({ stop, handStep }: Director): Puzzle | null {
  return (stop?.action.do === 'goal' && handStep === null && stop.action.puzzle) || null;
}

/** Returns the puzzle that holds the run until the reader's next move, or null. */
export function openPuzzle(director: Director): Puzzle | null {
  return isGoalOpen(director) ? currentPuzzle(director) : null;
}

/** The page asks several times in every frame, and a script can have thousands of lines. */
const stopsCache = new WeakMap<readonly Statement[], readonly StopAction[]>();

/** Returns the stops, questions and goals at the top level of a script. */
export function stopsOf(script: readonly Statement[]): readonly StopAction[] {
  const stops = stopsCache.get(script) ?? script.map(({ action }) => action).filter(isStopAction);
  stopsCache.set(script, stops);
  return stops;
}

export const countStops = (script: readonly Statement[]): number => stopsOf(script).length;

/** A question or a goal. `stop` counts all stops, from 1. */
export interface LessonTask {
  readonly kind: 'question' | 'goal';
  readonly stop: number;
  readonly text: string;
}

export function lessonTasks(script: readonly Statement[]): LessonTask[] {
  return stopsOf(script).flatMap(({ do: kind, text }, i) => (kind === 'stop' ? [] : [{ kind, stop: i + 1, text }]));
}

/** Returns the statements of the innermost running block. */
export function currentBlock(script: readonly Statement[], frames: Director['frames']): readonly Statement[] {
  let block = script;
  for (let i = 1; i < frames.length; i++) {
    const action = block[frames[i - 1]?.offset ?? 0]?.action;
    if (action && 'body' in action) block = action.body;
    else if (action?.do === 'choose') block = action.options[frames[i]?.option ?? 0]?.body ?? [];
    else block = [];
  }
  return block;
}

/** Returns the statement that runs next or is waiting; undefined if the script has ended. */
export function nextStatement({ frames }: Director, script: readonly Statement[]): Statement | undefined {
  return currentBlock(script, frames)[frames.at(-1)?.offset ?? script.length];
}

export const beginsWithLogs = (script: readonly Statement[]): boolean => script[0]?.action.do === 'logs';

/** Whether the script is still playing the history that leads to its `logs` line. */
export const isInHistory = ({ frames }: Director, script: readonly Statement[]): boolean =>
  frames[0]?.offset === 0 && beginsWithLogs(script);

/** Returns the line at which the script waits (for `await`, `agree`, `wait` or a start time); null if it isn't waiting. */
export function waitingLine(director: Director, script: readonly Statement[], now: Tick): number | null {
  const { frames, lineAt, wakeAt } = director;
  if (lineAt <= now) return wakeAt > now ? (nextStatement(director, script)?.line ?? null) : null;
  // `lineAt` is in the future only during a `wait`. That `wait` is the previous statement, or ended the loop's previous round.
  const block = currentBlock(script, frames);
  let last = block[(frames.at(-1)?.offset ?? script.length) - 1] ?? block.at(-1);
  while (last && 'body' in last.action) last = last.action.body.at(-1);
  return last?.line ?? null;
}

/** Whether the script's captions still describe the run: the user hasn't changed it, and no line has failed. */
export function isAsWritten({ handStep, failures }: Director): boolean {
  return handStep === null && failures.length === 0;
}

/** Returns the failures from before the user's first command. Later ones prove nothing, because the user changed the run. */
export function failuresBeforeUserCommand({ failures, handStep }: Director): readonly ScriptFailure[] {
  return handStep === null ? failures : failures.filter(({ step }) => step < handStep);
}

/** An `agree` statement in progress. `index` is 0 until a server accepts the value. */
export interface PendingAgreement {
  readonly beganAt: Tick;
  readonly asked: number;
  readonly index: number;
  readonly term: number;
}

/** Identifies a statement of the script. `place` is unique, and `line` is shown to the user. */
export interface StatementLocation {
  /** The path of offsets through the enclosing blocks. Line numbers aren't unique, and they change with the layout. */
  readonly place: string;
  readonly line: number;
}

/** A condition that must hold after every step. */
export interface AlwaysCondition extends StatementLocation {
  readonly condition: Condition;
}

/** A failed `expect`, an `await` that timed out, or another failed statement. */
export interface ScriptFailure extends StatementLocation {
  readonly problem: ScriptProblem;
  readonly step: StepIndex;
  readonly at: Tick;
}
