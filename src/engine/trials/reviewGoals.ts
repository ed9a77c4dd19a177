// Tries other moves than its solution at each goal of a lesson, to find goals that are won too easily or refuse a click.
import type { Tick } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import { withoutLinesByHand } from '../../model/scenario/byHand.ts';
import type { Command } from '../../model/scenario/command.ts';
import { isGoalOpen, type LessonStop, stopsOf } from '../../model/scenario/director.ts';
import type { GoalFlaw, GoalWarning } from '../../model/scenario/lessonReview.ts';
import type { Scenario, StopAction } from '../../model/scenario/scenario.ts';
import { actionCommands } from '../../model/scenario/walkScript.ts';
import type { World } from '../../model/world.ts';
import { acceptedClicks, isNamedLater, partsOfSolution, refusedClicks, solutionAccepting } from '../lines/goalMoves.ts';
import { advanceRun, nextStepTick, type RunPosition } from '../timeline/advance.ts';
import { CHECKED_STEPPER } from '../timeline/source.ts';
import { continueWork, play, type Search, type Work } from './slicedWork.ts';
import type { TrialResult } from './trial.ts';

/** For one lesson, for the parts of one solution, and for one move. What lies beyond them gets no warning. */
const LIMITS = { goals: 20, steps: 200_000, parts: 12, stepsPerMove: 10_000 } as const;

/** A move gets this much longer to reach the goal than the solution has taken. */
const GRACE_MS: Tick = 3000;

/** A goal at its start, and the time at which the solution has reached it. */
interface Goal {
  readonly stop: LessonStop;
  readonly world: World;
  readonly reachedAt: Tick;
}

/** Continues while `hasTime`. Returns null until the review is complete. */
export type GoalReview = (hasTime?: () => boolean) => readonly GoalWarning[] | null;

/** A puzzle has its own review, and a button is a free point anyway. */
const isReviewed = (action: StopAction): boolean => action.do === 'goal' && !action.puzzle && !action.button;

export function startGoalReview(lesson: Scenario, data?: JobData): GoalReview {
  const search: Search = { scenario: withoutLinesByHand(lesson), data, stepsLeft: LIMITS.steps };
  const warnings: GoalWarning[] = [];

  function* reviewAll(): Work<void> {
    if (!stopsOf(lesson.script).some(isReviewed)) return;
    const goals: Goal[] = [];
    let start: World | null = null;
    const trial = yield* play(search, search.scenario, {
      until: null,
      onEvents(events, world) {
        const { stop } = world.director;
        if (stop?.step === world.step) start = world;
        if (start && stop && isReviewed(stop.action) && events.some(({ type }) => type === 'GoalReached'))
          goals.push({ stop, world: start, reachedAt: world.now });
      },
    });
    if (!trial) return;
    for (const goal of goals.slice(0, LIMITS.goals)) {
      const flaw = (yield* findEasyWin(search, goal)) ?? (yield* findRefusedClick(search, goal, trial));
      if (flaw) warnings.push({ line: goal.stop.line, flaw });
    }
  }

  const work = reviewAll();
  return (hasTime) => (continueWork(work, hasTime) ? warnings : null);
}

function* findEasyWin(search: Search, goal: Goal): Work<GoalFlaw | null> {
  if (!isGoalOpen(goal.world.director)) return { code: 'needs-no-move' };
  for (const move of partsOfSolution(goal.world, actionCommands(goal.stop.action)).slice(0, LIMITS.parts)) {
    if (!(yield* wins(search, goal, [move]))) continue;
    return (yield* wins(search, goal, [])) ? { code: 'needs-no-move' } : { code: 'part-wins', move };
  }
  return null;
}

function* findRefusedClick(search: Search, goal: Goal, trial: TrialResult): Work<GoalFlaw | null> {
  const clicks = refusedClicks(goal.world);
  // If waiting is enough, a wrong click would seem to win too.
  if (clicks.length === 0 || (yield* wins(search, goal, []))) return null;
  const winners: typeof clicks = [];
  for (const click of clicks) if (yield* wins(search, goal, [click.move])) winners.push(click);
  const moves = winners.map(({ move }) => move);
  const [move] = moves;
  if (!move) return null;
  const accepted = acceptedClicks(goal.world);
  const refused = winners.map(({ id }) => id);
  const all = [...accepted, ...refused];
  // The lesson goes on from an accepted click, so its later lines have to hold after each.
  const wider = isNamedLater(goal.world, all) ? null : solutionAccepting(goal.world, all);
  const works = wider !== null && (yield* runsAlike(search, goal, trial, [wider, ...moves]));
  return { code: 'click-refused', refused, accepted, move, solution: works ? wider : null };
}

/** Whether these commands, given at the goal's start, reach it within the limits. */
function* wins(search: Search, { world, reachedAt }: Goal, commands: readonly Command[]): Work<boolean> {
  const moves = commands.map((command, i) => ({ tick: world.now, after: world.after + i, command }));
  let place: RunPosition = { world, done: 0 };
  for (let steps = 0; steps < LIMITS.stepsPerMove && search.stepsLeft-- > 0; steps++) {
    if (nextStepTick(place, moves, CHECKED_STEPPER) > reachedAt + GRACE_MS) break;
    yield;
    place = advanceRun(place, moves, CHECKED_STEPPER);
    if (!isGoalOpen(place.world.director)) return true;
  }
  return false;
}

/** Whether the lesson passes with each of these solutions of the goal, and has the stops and answers of `trial`. */
function* runsAlike(search: Search, goal: Goal, trial: TrialResult, solutions: readonly Command[]): Work<boolean> {
  const outline = ({ stops }: TrialResult): unknown => stops.map(({ right }) => right?.index);
  for (const command of solutions) {
    const script = search.scenario.script.map((statement) => {
      const { action } = statement;
      if (action !== goal.stop.action || action.do !== 'goal') return statement;
      return { ...statement, action: { ...action, solution: [{ after: 0, command }] } };
    });
    const edited = yield* play(search, { ...search.scenario, script }, { until: null });
    if (!edited?.ok || !isEqual(outline(edited), outline(trial))) return false;
  }
  return true;
}
