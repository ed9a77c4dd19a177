// Runs a trial, and finds its vacuous checks and remarks. It's apart from `trial.ts`, so that a first visit doesn't load the rules.
import type { LineRemark } from '../../model/scenario/lineRemark.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { VacuousCheck } from '../../model/scenario/vacuousCheck.ts';
import { watchLineRemarks } from '../lines/lineRemarks.ts';
import { watchVacuousChecks } from '../lines/vacuousChecks.ts';
import { runTrial, type TrialOptions, type TrialResult } from './trial.ts';

export interface WatchedTrial extends TrialResult {
  readonly vacuousChecks: readonly VacuousCheck[];
  readonly remarks: readonly LineRemark[];
}

export function runWatchedTrial(scenario: Scenario, options: TrialOptions): WatchedTrial {
  const vacuity = watchVacuousChecks();
  const remarks = watchLineRemarks(scenario);
  const trial = runTrial(scenario, {
    ...options,
    onEvents(events, world, done, before) {
      options.onEvents?.(events, world, done, before);
      vacuity.onStep(events, before, world);
      remarks.onStep(events, before, world, done);
    },
  });
  return { vacuousChecks: vacuity.results(trial), remarks: remarks.results(), ...trial };
}
