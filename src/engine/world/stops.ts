// The stops of a lesson as the script comes to them: what their texts are about, which choice is right, and the solutions of goals.

import type { Selection } from '../../model/command.ts';
import { type Failure, isGoalOpen, type Stop } from '../../model/director.ts';
import type { NodeId } from '../../model/ids.ts';
import type { Focus, StopAction, UserCommand } from '../../model/scenario.ts';
import type { ScriptProblem } from '../../model/scriptProblem.ts';
import type { World } from '../../model/world.ts';
import { note } from '../base/recorder.ts';
import { judge } from './conditions.ts';
import type { Draft } from './draft.ts';
import { sceneOf } from './measure.ts';
import { resolveAll, type Scene } from './selectors.ts';

/** The script has come to a stop. */
export function showStop(draft: Draft, line: number, action: StopAction): void {
  const { director } = draft.world;
  const scene = sceneOf(draft.world, `${draft.now}.${draft.before.after}`);
  const stop: Stop = {
    action,
    line,
    number: (director.stop?.number ?? 0) + 1,
    step: draft.step,
    at: draft.now,
    about: action.about && focusIn(scene, action.about),
    right: null,
    isReached: false,
  };
  note(draft, { type: 'StopReached', stop: action.do, text: action.text, line });
  draft.world.director = { ...director, caption: action.text, stop };
}

/** The same focus with the processes that it means now. */
function focusIn(scene: Scene, focus: Focus): Stop['about'] {
  const ids = (nodes: Selection, taken: readonly NodeId[] = []) => resolveAll(scene, nodes, taken);
  switch (focus.kind) {
    case 'nodes': {
      const isRest = (set: Selection) => set.some(({ kind }) => kind === 'rest');
      const named = focus.sets.filter((set) => !isRest(set)).flatMap((set) => ids(set));
      return { kind: 'nodes', sets: focus.sets.map((set) => ids(set, isRest(set) ? named : [])) };
    }
    case 'entry': {
      const index = typeof focus.index === 'number' ? focus.index : scene.names[focus.index];
      return typeof index === 'number' ? { kind: 'entry', index, nodes: ids(focus.nodes) } : null;
    }
    case 'log':
      return { kind: 'log', nodes: ids(focus.nodes) };
    case 'link':
      return { kind: 'link', from: ids(focus.from), to: ids(focus.to) };
    case 'messages':
      return { kind: 'messages', from: focus.from && ids(focus.from), to: focus.to && ids(focus.to) };
  }
}

/** The run shows the answer to the last question: the choice that is marked, or whose condition holds now. There must be exactly one. */
export function reveal(draft: Draft, line: number): ScriptProblem | null {
  const { director } = draft.world;
  const { stop } = director;
  if (stop?.action.do !== 'question') return null;
  const { choices } = stop.action;
  const right = choices.flatMap(({ condition, isCorrect }, i) =>
    isCorrect || (condition && judge(draft.world, condition).holds) ? [i] : [],
  );
  const [only] = right;
  if (only === undefined || right.length > 1) return { code: 'reveal', right: right.length };
  note(draft, { type: 'AnswerShown', text: choices[only]?.text ?? '', line });
  draft.world.director = { ...director, stop: { ...stop, right: only } };
  return null;
}

/** Whether the goal that the script waits for has been reached. */
export function isReached(world: World, { reach }: Extract<StopAction, { do: 'goal' }>): boolean {
  return reach.every((condition) => judge(world, condition).holds);
}

/** What to say of an open goal that hasn't been reached; null where none is open. */
export function missedGoal(world: World): Failure | null {
  const { director, step, now } = world;
  const { stop } = director;
  if (stop?.action.do !== 'goal' || !isGoalOpen(director)) return null;
  const verdicts = stop.action.reach.map((condition) => judge(world, condition));
  const mismatches = verdicts.flatMap((verdict) => (verdict.holds ? [] : [verdict.mismatch]));
  return { place: '', line: stop.line, problem: { code: 'goal', goal: stop.action.text, mismatches }, step, at: now };
}

/** The solution of the goal that is open, as commands given by hand from now on; empty where no goal is open. */
export function solutionAt({ director, now, after }: World): UserCommand[] {
  const { stop } = director;
  if (stop?.action.do !== 'goal' || !isGoalOpen(director)) return [];
  let tick = now;
  return stop.action.solution.map((step, i) => {
    tick += step.after;
    return { tick, after: tick === now ? after + i : 0, command: step.command };
  });
}
