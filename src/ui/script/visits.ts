// Relates the lines of a script to the moments of its run. A visit is one execution of a line.

import type { StepIndex } from '../../model/base/ids.ts';
import type { RunMoment } from '../../model/measure/measurement.ts';
import { beginsWithLogs } from '../../model/scenario/director.ts';
import type { LineHits, LineVisit } from '../../wire/lines.ts';
import type { FinishedCheck } from './checker.ts';

export interface ShownMoment {
  readonly step: StepIndex;
  readonly shownAt: number;
}

/** Stands for the moment before the first line. */
export const START: LineVisit = { line: 0, step: 0, at: 0, outcome: { kind: 'done' } };

export const hasFailed = ({ outcome }: LineVisit): boolean => outcome.kind === 'failed' || outcome.kind === 'spoiled';

/** Negative if the visit is before the moment. The page shows the end of a `wait` a fraction of a millisecond early. */
const compare = (visit: LineVisit, { step, shownAt }: ShownMoment): number =>
  visit.step - step || visit.at - Math.ceil(shownAt);

/** Returns the visit that ends exactly at this moment. Of several, that is the one the user chose, a failed one, or the last. */
export function visitAt(
  visits: readonly LineVisit[],
  moment: ShownMoment,
  chosen: LineVisit | null,
): LineVisit | undefined {
  if (chosen && compare(chosen, moment) === 0) return chosen;
  const here = visits.filter((visit) => compare(visit, moment) === 0);
  return here.find(hasFailed) ?? here.at(-1);
}

/** Returns the first visit after a visit or a moment, or the last one before it. */
export function neighbourVisit(
  visits: readonly LineVisit[],
  from: LineVisit | ShownMoment,
  forward: boolean,
): LineVisit | undefined {
  const index = 'line' in from ? visits.indexOf(from) : -1;
  if (index >= 0) return visits[index + (forward ? 1 : -1)];
  const moment = 'line' in from ? { step: from.step, shownAt: from.at } : from;
  return forward
    ? visits.find((visit) => compare(visit, moment) > 0)
    : visits.findLast((visit) => compare(visit, moment) < 0);
}

/**
 * Returns the visit of the first goal that only the background run has solved, with the goal's own solution. The run in Play waits
 * there for the user, so it doesn't have the later moments.
 */
export function unsolvedGoal({ scenario, run }: FinishedCheck): LineVisit | undefined {
  const solution = run.trial.userCommands[scenario.userCommands.length];
  if (!solution) return undefined;
  const goals = scenario.script.filter(({ action }) => action.do === 'goal').map(({ line }) => line);
  return run.visits.find(({ line, at }) => goals.includes(line) && at >= solution.tick);
}

/** The visits that Play can show, in order, beginning with `START`. */
export function visitsToShow(check: FinishedCheck): readonly LineVisit[] {
  const { visits } = check.run;
  const goal = unsolvedGoal(check);
  return [START, ...(goal ? visits.slice(0, visits.indexOf(goal)) : visits)];
}

/** Returns the moment that decides what became of a line's first message. */
export function fateMoment({ first }: LineHits): RunMoment {
  const { resend, arrived, lost, held } = first.fate;
  return lost ?? arrived ?? (first.verb === 'delay' ? resend : undefined) ?? held ?? first;
}

/**
 * Returns the visit that the line's mark describes. For a `next` line, it's at the moment of its message's fate. A line that
 * didn't run gets the last visit of the nearest line above.
 */
export function visitOfLine(check: FinishedCheck, line: number): LineVisit {
  const visits = visitsToShow(check);
  const { visit: marked, hits } = check.run.lines.findLast((result) => result.line <= line && result.visit) ?? {};
  if (!marked) return (beginsWithLogs(check.scenario.script) && visits[1]) || START;
  if (hits && marked.line === line && marked.outcome.kind === 'done' && fateMoment(hits).step > marked.step) {
    const { step, at } = fateMoment(hits);
    if (step < (unsolvedGoal(check)?.step ?? Infinity)) return { line, step, at, outcome: marked.outcome };
  }
  const own = visits.filter((visit) => visit.line === marked.line);
  const listed = marked.line < line ? own.at(-1) : own.find(({ step, at }) => step === marked.step && at === marked.at);
  return listed ?? (unsolvedGoal(check) ? (visits.at(-1) ?? START) : marked);
}
