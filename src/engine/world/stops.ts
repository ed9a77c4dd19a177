// Handles a lesson's stops during a run: what each highlights, the right answer to a question, and the solution of a goal.

import type { NodeId } from '../../model/base/ids.ts';
import type { ScriptProblem } from '../../model/problems/scriptProblem.ts';
import type { SelectorList } from '../../model/scenario/command.ts';
import { isGoalOpen, type LessonStop, type ScriptFailure } from '../../model/scenario/director.ts';
import { MOVE_MS } from '../../model/scenario/puzzle.ts';
import type { LessonFocus, StopAction, UserCommand } from '../../model/scenario/scenario.ts';
import type { World } from '../../model/world.ts';
import { recordCause } from '../base/eventRecorder.ts';
import { evaluateCondition } from './conditions.ts';
import type { WorldDraft } from './draft.ts';
import { drawsAfter } from './draws.ts';
import { selectorScopeOf } from './measure.ts';
import { resolveLinkEnd, resolveSelection, type SelectorScope } from './selectors.ts';

/** Records that the script has reached a stop, and shows the stop's text. */
export function enterStop(draft: WorldDraft, line: number, action: StopAction): void {
  const { director } = draft.world;
  const scope = selectorScopeOf(draft.world, drawsAfter(draft.before, draft.now));
  const stop: LessonStop = {
    action,
    line,
    number: (director.stop?.number ?? 0) + 1,
    step: draft.step,
    at: draft.now,
    about: action.about && focusIn(scope, action.about),
    right: null,
    isReached: false,
  };
  recordCause(draft, { type: 'StopReached', stop: action.do, text: action.text, line });
  draft.world.director = { ...director, caption: action.text, stop };
}

/** Resolves the selectors of a stop's focus to process ids. */
export function focusIn(scope: SelectorScope, focus: LessonFocus): LessonStop['about'] {
  const ids = (nodes: SelectorList, taken: readonly NodeId[] = []) => resolveSelection(scope, nodes, taken);
  const end = (nodes: SelectorList) => resolveLinkEnd(scope, nodes);
  switch (focus.kind) {
    case 'nodes': {
      const isRest = (set: SelectorList) => set.some(({ kind }) => kind === 'rest');
      const named = focus.sets.filter((set) => !isRest(set)).flatMap((set) => ids(set));
      return { ...focus, sets: focus.sets.map((set) => ids(set, isRest(set) ? named : [])) };
    }
    case 'entry': {
      const index = typeof focus.index === 'number' ? focus.index : scope.names[focus.index];
      return typeof index === 'number' ? { kind: 'entry', index, nodes: ids(focus.nodes) } : null;
    }
    case 'log':
      return { kind: 'log', nodes: ids(focus.nodes) };
    case 'link':
      return { kind: 'link', from: end(focus.from), to: end(focus.to) };
    case 'messages':
      return { kind: 'messages', from: focus.from && end(focus.from), to: focus.to && end(focus.to) };
  }
}

/** Shows the answer to the last question: the choice that is marked correct or whose condition holds. Exactly one must match. */
export function revealAnswer(draft: WorldDraft, line: number): ScriptProblem | null {
  const { director } = draft.world;
  const { stop } = director;
  if (stop?.action.do !== 'question') return null;
  const { choices } = stop.action;
  const right = choices.flatMap(({ condition, isCorrect }, i) =>
    isCorrect || (condition && evaluateCondition(draft.world, condition).holds) ? [i] : [],
  );
  const [only] = right;
  if (only === undefined || right.length > 1) return { code: 'reveal', right: right.length };
  recordCause(draft, { type: 'AnswerShown', text: choices[only]?.text ?? '', line });
  draft.world.director = { ...director, stop: { ...stop, right: only } };
  return null;
}

/** Whether all conditions of a goal hold. */
export function isGoalReached(world: World, { reach }: Extract<StopAction, { do: 'goal' }>): boolean {
  return reach.every((condition) => evaluateCondition(world, condition).holds);
}

/** Returns the failure for a goal that is still open, or null if no goal is open. */
export function missedGoalFailure(world: World): ScriptFailure | null {
  const { director, step, now } = world;
  const { stop } = director;
  if (stop?.action.do !== 'goal' || !isGoalOpen(director)) return null;
  const verdicts = stop.action.reach.map((condition) => evaluateCondition(world, condition));
  const mismatches = verdicts.flatMap((verdict) => (verdict.holds ? [] : [verdict.mismatch]));
  return { place: '', line: stop.line, problem: { code: 'goal', goal: stop.action.text, mismatches }, step, at: now };
}

/** Returns the open goal's solution as user commands that start now. Empty if no goal is open. */
export function goalSolutionCommands({ director, now, after }: World): UserCommand[] {
  const { stop } = director;
  if (stop?.action.do !== 'goal' || !isGoalOpen(director)) return [];
  const leastDelay = stop.action.puzzle ? MOVE_MS : 0;
  let tick = now;
  return stop.action.solution.map((step, i) => {
    tick += Math.max(step.after, leastDelay);
    return { tick, after: tick === now ? after + i : 0, command: step.command };
  });
}
