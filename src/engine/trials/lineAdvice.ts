// Finds out what would help a line that has failed. Advice to wait is tried first, on a copy of the run.

import type { ScriptFailure } from '../../model/scenario/director.ts';
import type { LineAdvice } from '../../model/scenario/lineAdvice.ts';
import type { Condition, ScriptAction, Statement, UserCommand } from '../../model/scenario/scenario.ts';
import { statementLines } from '../../model/scenario/walkScript.ts';
import type { World } from '../../model/world.ts';
import { DEFAULT_AWAIT_MS } from '../../scenario/bounds.ts';
import { failedCheckObstacle } from '../lines/obstacles.ts';
import { advanceRun, nextStepTick, type RunPosition } from '../timeline/advance.ts';
import { CHECKED_STEPPER } from '../timeline/source.ts';
import { evaluateCondition } from '../world/conditions.ts';
import { continueWork, type Work } from './slicedWork.ts';

/** For one line, and for all lines of a run. Five idle servers take about 2,000 steps to let an `await` time out. */
const ADVICE_STEPS = { line: 20_000, run: 60_000 } as const;

/** Once these are false, they stay false. */
const FINAL_CONDITIONS: readonly Condition['kind'][] = ['no violation', 'linearizable'];

interface FailedLine {
  readonly failure: ScriptFailure;
  /** Absent for an `always`, which fails while other lines run. */
  readonly action: ScriptAction | undefined;
  readonly isByHand: boolean;
  /** The last position before the failure. */
  readonly before: RunPosition;
  readonly userCommands: readonly UserCommand[];
}

/** `world` is where the wait has ended. Null if the steps didn't suffice to tell. */
type Attempt = { readonly passes: boolean; readonly world: World } | null;

interface Adviser {
  readonly byLine: ReadonlyMap<number, LineAdvice>;
  /** Takes the first failure of each line, and asks only then for the user commands that are known so far. */
  add(failed: Omit<FailedLine, 'userCommands'> & { userCommands(): readonly UserCommand[] }): void;
  /** Call it after the run. Continues while `hasTime`, and returns true when `byLine` is complete. */
  run(hasTime?: () => boolean): boolean;
}

export function createAdviser(): Adviser {
  const failedLines = new Map<number, FailedLine>();
  const byLine = new Map<number, LineAdvice>();

  function* adviseAll(): Work<void> {
    let stepsLeft: number = ADVICE_STEPS.run;
    for (const [line, failed] of failedLines) {
      const { action, before, isByHand } = failed;
      if (action?.do !== 'expect' && action?.do !== 'await') continue;
      const { condition } = action;
      if (FINAL_CONDITIONS.includes(condition.kind)) continue;
      let attempt: Attempt = { passes: false, world: before.world };
      if (action.do === 'expect') {
        const steps = Math.min(stepsLeft, ADVICE_STEPS.line);
        attempt = yield* (isByHand ? tryLater : tryAwait)(failed, condition, steps);
        stepsLeft -= attempt ? attempt.world.step - before.world.step : steps;
      }
      const advice = attempt && (attempt.passes ? WAIT : failedCheckObstacle(condition, before.world, attempt.world));
      if (advice) byLine.set(line, advice);
    }
  }

  const work = adviseAll();
  return {
    byLine,
    add(failed) {
      if (!failedLines.has(failed.failure.line))
        failedLines.set(failed.failure.line, { ...failed, userCommands: failed.userCommands() });
    },
    run: (hasTime) => continueWork(work, hasTime),
  };
}

const WAIT: LineAdvice = { code: 'wait' };

/**
 * Runs on with `await` in place of `expect`, through all further rounds of the line. The run so far needs no replay, because the two
 * do the same while the condition holds.
 */
function* tryAwait(failed: FailedLine, condition: Condition, steps: number): Work<Attempt> {
  const { failure, action, before, userCommands } = failed;
  const awaiting: ScriptAction = { do: 'await', condition, within: DEFAULT_AWAIT_MS };
  const script = withAction(before.world.script, (one) => (one === action ? awaiting : one));
  const lastOffset = script.findLastIndex((statement) => statementLines([statement]).has(failure.line));
  let place: RunPosition = { world: { ...before.world, script }, done: before.done };
  let hasEnded = false;
  for (let i = 0; i < steps; i++) {
    yield;
    const next = advanceRun(place, userCommands, CHECKED_STEPPER);
    const { world, events } = next;
    const { failures, frames } = world.director;
    if (failures.slice(place.world.director.failures.length).some(({ line }) => line === failure.line))
      return { passes: false, world };
    hasEnded ||= events.some((event) => event.type === 'AwaitEnded' && event.line === failure.line);
    if ((frames[0]?.offset ?? script.length) > lastOffset) return { passes: hasEnded, world };
    place = next;
  }
  return null;
}

/** No `await` can follow `by hand`, so this looks for a later moment at which the condition holds. */
function* tryLater({ failure, before, userCommands }: FailedLine, condition: Condition, steps: number): Work<Attempt> {
  let place = before;
  for (let i = 0; i < steps; i++) {
    if (nextStepTick(place, userCommands, CHECKED_STEPPER) > failure.at + DEFAULT_AWAIT_MS)
      return { passes: false, world: place.world };
    yield;
    place = advanceRun(place, userCommands, CHECKED_STEPPER);
    if (evaluateCondition(place.world, condition).holds) return { passes: true, world: place.world };
  }
  return null;
}

function withAction(script: readonly Statement[], change: (action: ScriptAction) => ScriptAction): Statement[] {
  const changed = (action: ScriptAction): ScriptAction => {
    if (action.do === 'choose')
      return { ...action, options: action.options.map((one) => ({ ...one, body: withAction(one.body, change) })) };
    return 'body' in action ? { ...action, body: withAction(action.body, change) } : change(action);
  };
  return script.map((statement) => ({ ...statement, action: changed(statement.action) }));
}
