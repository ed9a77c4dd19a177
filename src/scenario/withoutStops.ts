// Takes the story out of a scenario, so that its run can show something else.

import { MOVE_MS } from '../model/scenario/puzzle.ts';
import type { Scenario, ScriptAction, Statement } from '../model/scenario/scenario.ts';
import { DEFAULT_AWAIT_MS } from './bounds.ts';

function rewritten({ source: _, ...scenario }: Scenario, replace: (action: ScriptAction) => ScriptAction[]): Scenario {
  const block = (statements: readonly Statement[]): Statement[] =>
    statements.flatMap(({ line, when, action }) =>
      replace(withBlocks(action)).map((one, i) => ({ line, when: i === 0 ? when : null, action: one })),
    );
  function withBlocks(action: ScriptAction): ScriptAction {
    if (action.do === 'choose')
      return { ...action, options: action.options.map((option) => ({ ...option, body: block(option.body) })) };
    return 'body' in action ? { ...action, body: block(action.body) } : action;
  }
  return { ...scenario, script: block(scenario.script) };
}

/**
 * Turns a lesson into a scenario that runs by itself: its stops become captions, and it solves its own goals. A puzzle's move
 * `timeout c1` has no effect there, so the client asks again only after its own timeout.
 */
export const withoutStops = (scenario: Scenario): Scenario =>
  rewritten(scenario, (action) => {
    if (action.do === 'reveal') return [{ do: 'note', text: '' }];
    if (action.do === 'stop' || action.do === 'question') return [{ do: 'note', text: action.text }];
    if (action.do !== 'goal') return [action];
    const steps = action.puzzle ? action.solution.map((step) => ({ ...step, after: MOVE_MS })) : action.solution;
    const solution = steps.flatMap(({ after, command }): ScriptAction[] => [
      ...(after > 0 ? [{ do: 'wait', ticks: [after, after] } as const] : []),
      { do: 'command', command },
    ]);
    const awaits = action.reach.map((condition) => ({ do: 'await', condition, within: DEFAULT_AWAIT_MS }) as const);
    return [{ do: 'note', text: action.text }, ...solution, ...awaits];
  });

/** The captions become empty. Deleting their lines could change the run's random choices. */
export const withoutCaptions = (scenario: Scenario): Scenario =>
  rewritten(scenario, (action) => [action.do === 'note' ? { ...action, text: '' } : action]);
