// Runs further trials of a script within a budget of steps, in slices between which the caller can interrupt them.
import type { JobData } from '../../model/jobs/mapreduce.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { startTrial, type TrialOptions, type TrialResult } from './trial.ts';

const STEPS_PER_SLICE = 100;

/** Yields now and then, so that the caller can interrupt the work. */
export type Work<Result> = Generator<void, Result>;

export interface Search {
  readonly scenario: Scenario;
  readonly data: JobData | undefined;
  stepsLeft: number;
}

/** Continues while `hasTime`, and returns true when the work is done. */
export function continueWork(work: Work<void>, hasTime?: () => boolean): boolean {
  while (!work.next().done) if (hasTime?.() === false) return false;
  return true;
}

/** Runs a scenario. Returns null if the search runs out of steps first. */
export function* play(search: Search, scenario: Scenario, options: TrialOptions): Work<TrialResult | null> {
  const trial = startTrial(scenario, { ...options, data: search.data });
  while (search.stepsLeft > 0) {
    yield;
    const sliceEnd = search.stepsLeft - STEPS_PER_SLICE;
    if (trial.run(() => --search.stepsLeft > sliceEnd)) return trial.result();
  }
  return null;
}
