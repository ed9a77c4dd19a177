// How far the scenario's script has run, and what has failed. Part of the world, so that a run can stop anywhere in it.

import { NEVER, type NodeId, type StepIndex, type Tick } from './ids.ts';
import type { Condition, Focus, Statement, StopAction } from './scenario.ts';
import type { ScriptProblem } from './scriptProblem.ts';

/** A block of the script that is being run: `option` is which of a `choose` it is. */
export interface Frame {
  readonly offset: number;
  readonly rounds: number;
  readonly option: number;
}

/** Where the scenario's script stands. Plain numbers: the statements themselves are `world.script`. */
export interface Director {
  /** Frames from outermost to innermost: the next statement's offset in that block, and rounds still to do after this one. */
  readonly frames: readonly Frame[];
  /** The instant at which the next statement runs; NEVER when the script is over or waits for a condition. */
  readonly wakeAt: Tick;
  /** The `when` of the next statement has been waited for. */
  readonly due: boolean;
  /** Set while an `await` is open: it gives up at this instant. */
  readonly awaitUntil: Tick | null;
  /** The instant at which the previous line ran. */
  readonly lineAt: Tick;
  readonly caption: string | null;
  /** The step of the newest caption that was shown; 0: there was none. */
  readonly captionStep: StepIndex;
  /** What `let` and `agree` lines have kept. */
  readonly names: Readonly<Record<string, number | readonly NodeId[]>>;
  /** An `agree` under way: when it began, the server asked last, and the entry taken, with the time it has. */
  readonly agreeing: Agreeing | null;
  /** What must hold after every step, by `always` lines: those that have not failed yet. */
  readonly standing: readonly Standing[];
  readonly failures: readonly Failure[];
  readonly ended: boolean;
  /** The step of the user's first command, but for those that a goal asks for; null: the run is as the script describes it. */
  readonly handStep: StepIndex | null;
  /** The stop that the run came to last. */
  readonly stop: Stop | null;
}

/** A stop of a lesson, as it stands in a run. */
export interface Stop {
  readonly action: StopAction;
  readonly line: number;
  /** Counts the stops of the run from 1: links name a stop by it. */
  readonly number: number;
  readonly step: StepIndex;
  readonly at: Tick;
  /** What its text is about, as it was when the run came to it. */
  readonly about: Focus<readonly NodeId[], number> | null;
  /** Of a question: the offset of the right choice, once the run has shown it. */
  readonly right: number | null;
  /** Of a goal: whether it has been reached. */
  readonly isReached: boolean;
}

/** The director without the rest of its script. */
export function stopScript(director: Director): Director {
  return { ...director, frames: [], wakeAt: NEVER, due: false, awaitUntil: null, agreeing: null };
}

/** Whether the run is at a goal that hasn't been reached: what the user does now is part of the lesson. */
export function isGoalOpen({ stop }: Director): boolean {
  return stop?.action.do === 'goal' && !stop.isReached;
}

/** How many stops, questions and goals a script has. They stand outside of loops, so each counts once. */
export function countStops(script: readonly Statement[]): number {
  return script.filter(({ action }) => action.do === 'stop' || action.do === 'question' || action.do === 'goal').length;
}

/** The block that the innermost frame runs in. */
export function blockOf(script: readonly Statement[], frames: Director['frames']): readonly Statement[] {
  let block = script;
  for (let i = 1; i < frames.length; i++) {
    const action = block[frames[i - 1]?.offset ?? 0]?.action;
    if (action?.do === 'repeat' || action?.do === 'if') block = action.body;
    else if (action?.do === 'choose') block = action.options[frames[i]?.option ?? 0]?.body ?? [];
    else block = [];
  }
  return block;
}

/** The statement that runs next, or that is being waited for; undefined: the script is over. */
export function nextStatement({ frames }: Director, script: readonly Statement[]): Statement | undefined {
  return blockOf(script, frames)[frames.at(-1)?.offset ?? script.length];
}

/** The line that the script waits at: an open `await` or `agree`, a line whose time has not come, or a `wait`. Null: it doesn't wait. */
export function waitingLine(director: Director, script: readonly Statement[], now: Tick): number | null {
  const { frames, lineAt, wakeAt } = director;
  if (lineAt <= now) return wakeAt > now ? (nextStatement(director, script)?.line ?? null) : null;
  // Only a `wait` puts the previous line's end into the future. It is the one before, or the last one of this block's last round.
  const block = blockOf(script, frames);
  let last = block[(frames.at(-1)?.offset ?? script.length) - 1] ?? block.at(-1);
  while (last?.action.do === 'repeat' || last?.action.do === 'if') last = last.action.body.at(-1);
  return last?.line ?? null;
}

/** The failures of the run as written. Once the user has changed it, the script's expectations prove nothing. */
export function failuresAsWritten({ failures, handStep }: Director): readonly Failure[] {
  return handStep === null ? failures : failures.filter(({ step }) => step < handStep);
}

/** An `agree` under way. `index` 0: no server has taken the value yet. */
export interface Agreeing {
  readonly beganAt: Tick;
  readonly asked: number;
  readonly index: number;
  readonly term: number;
}

/** A statement of the script: `place` tells it from every other one, `line` tells the reader where it is written. */
export interface Written {
  /** The offsets that lead to it through the blocks around it. A line can hold several statements, and layout moves lines. */
  readonly place: string;
  readonly line: number;
}

/** A condition that must hold after every step. */
export interface Standing extends Written {
  readonly condition: Condition;
}

/** An expectation that did not hold, or an await that ran out. */
export interface Failure extends Written {
  readonly problem: ScriptProblem;
  readonly step: StepIndex;
  readonly at: Tick;
}
