// Runs a scenario without the page, and reports whether all checks passed.

import { decideLinearizability, type LinearizabilityVerdict } from '../../engine/history/linearizability.ts';
import { linesWithoutEffect } from '../../engine/lines/linesWithoutEffect.ts';
import { missedFaults } from '../../engine/lines/missedFaults.ts';
import type { TrialOptions } from '../../engine/trials/trial.ts';
import { runWatchedTrial, type WatchedTrial } from '../../engine/trials/watchedTrial.ts';
import { toArray } from '../../model/base/list.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import type { MissedFault } from '../../model/measure/measurement.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';

/** The result of running a scenario without the page. */
export interface HeadlessResult extends WatchedTrial {
  readonly scenario: Scenario;
  /** The input data of the scenario's MapReduce job. */
  readonly data: JobData | undefined;
  /** Whether the clients' history is linearizable. This affects `ok` only if the scenario has an expectation about it. */
  readonly history: LinearizabilityVerdict;
  readonly linesWithoutEffect: readonly number[];
  readonly missedFaults: readonly MissedFault[];
}

/** Runs a scenario with its user commands and all checks, and checks the clients' history for linearizability. */
export function runHeadless(scenario: Scenario, options: TrialOptions): HeadlessResult {
  return withLinearizability(scenario, options.data, runWatchedTrial(scenario, options));
}

/** Checks the clients' history of a run that has ended. */
export function withLinearizability(
  scenario: Scenario,
  data: JobData | undefined,
  trial: WatchedTrial,
): HeadlessResult {
  const played = { ...scenario, userCommands: trial.userCommands };
  return {
    scenario: played,
    data,
    ...trial,
    linesWithoutEffect: linesWithoutEffect(scenario, trial.commandsWithoutEffect),
    missedFaults: missedFaults(scenario, trial),
    history: decideLinearizability(toArray(trial.world.operations)),
  };
}
