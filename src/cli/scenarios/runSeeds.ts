// Runs some seeds of a scenario, and returns what to print about each. It works in the main thread and in the others.

import { runFaults } from '../../engine/lines/runFaults.ts';
import { runDot, runMeasured } from '../../engine/trials/measurement.ts';
import type { TrialOptions } from '../../engine/trials/trial.ts';
import { printableJson } from '../../files/printable.ts';
import type { Link } from '../../links/link.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import { type Dot, measuresOf } from '../../model/measure/measurement.ts';
import type { Cursor, Scenario } from '../../model/scenario/scenario.ts';
import type { SeedRun } from '../../wording/measure/seedFindings.ts';
import { missingInputLine } from '../../wording/problemLine.ts';
import { measuredLines } from '../batch/measuredRows.ts';
import { failedLineOf, findFailureReason } from './failureReason.ts';
import { type HeadlessResult, runHeadless, withLinearizability } from './headless.ts';
import { lessonLines } from './lessonLines.ts';
import { runToLinkedMoment } from './openLink.ts';
import {
  firstFailureLines,
  nonLinearizableLines,
  noteLines,
  scenarioResultJson,
  scenarioSummaryLine,
  uncheckedReport,
  warningLines,
  withoutEffectLines,
} from './scenarioReport.ts';

/** A scenario with all that its runs need. Threads get a copy. */
export interface RunPlan {
  /** How the scenario was named on the command line. */
  readonly name: string;
  readonly preset: string | null;
  /** The link at whose moment a run ends. */
  readonly link: Link | null;
  readonly scenario: Scenario;
  /** The label of the row, if the scenario is one row of a measurement. */
  readonly row: string | null;
  readonly data: JobData;
  readonly until: Cursor | null;
  /** The user's code that the scenario has, but may not run. */
  readonly codeNotRun: readonly string[];
  /** `table` prints nothing about a single run. */
  readonly output: 'text' | 'json' | 'table';
  /** Advice on a lost message and the review of goals take several more runs, so only a single, whole run gets them. */
  readonly triesAdvice?: boolean;
  /** The reason for a failed check takes a further run, so of many seeds, only the first that fails at a line gets it. */
  readonly findsReason?: boolean;
}

export interface RunOutput extends SeedRun {
  readonly verdict: 'passed' | 'failed' | 'unchecked';
  readonly lines: readonly string[];
  /** The line of the failed check that `lines` describe. */
  readonly failedLine?: number | null;
  readonly steps: number;
  readonly dot: Dot | null;
}

/** Runs one seed, or with null the scenario's own. */
export function runSeed(plan: RunPlan, seed: number | null, onEvents?: TrialOptions['onEvents']): RunOutput {
  const { name, row, codeNotRun, output } = plan;
  if (output === 'table' && seed !== null && plan.until === null) {
    const dot = runDot(plan.scenario, seed, plan.data);
    const { faults = [], linesWithoutEffect, missedFaults = [], vacuousLines = [], remarkedLines = [] } = dot;
    return {
      seed,
      faults,
      linesWithoutEffect,
      missedFaults,
      vacuousLines,
      remarkedLines,
      verdict: dot.ok ? 'passed' : 'failed',
      lines: [],
      steps: dot.steps,
      dot,
    };
  }
  const { outcome, dot } = runOnce(plan, seed, onEvents);
  const unchecked = codeNotRun.length > 0 ? uncheckedReport(name, outcome, codeNotRun) : null;
  const measured = dot && { row, measures: dot.values };
  const lines =
    output === 'json'
      ? [printableJson({ ...(unchecked?.json ?? scenarioResultJson(name, outcome)), ...measured })]
      : (unchecked?.lines ?? resultLines(plan, outcome, dot));
  const verdict = unchecked ? 'unchecked' : outcome.ok ? 'passed' : 'failed';
  return {
    seed: outcome.scenario.setup.seed,
    verdict,
    faults: runFaults(outcome),
    linesWithoutEffect: outcome.linesWithoutEffect,
    missedFaults: outcome.missedFaults,
    vacuousLines: outcome.vacuousChecks.map(({ line }) => line),
    remarkedLines: outcome.remarks.map(({ line }) => line),
    lines: output === 'table' ? [] : lines,
    failedLine: output === 'text' && !unchecked ? failedLineOf(outcome) : null,
    steps: outcome.world.step,
    dot,
  };
}

function runOnce(
  plan: RunPlan,
  seed: number | null,
  onEvents: TrialOptions['onEvents'],
): { outcome: HeadlessResult; dot: Dot | null } {
  const { link, until, data } = plan;
  const options = { until, data, ...(onEvents && { onEvents }) };
  // The text isn't parsed again, so that the lines keep the numbers that they have in the user's file.
  const scenario = seed === null ? plan.scenario : { ...plan.scenario, setup: { ...plan.scenario.setup, seed } };
  if (link) return { outcome: runToLinkedMoment(link, scenario, options, seed === null), dot: null };
  if (plan.row === null) return { outcome: runHeadless(scenario, options), dot: null };
  const { dot, trial } = runMeasured(scenario, options);
  return { outcome: withLinearizability(scenario, data, { ...trial, ok: dot.ok }), dot };
}

function resultLines(plan: RunPlan, outcome: HeadlessResult, dot: Dot | null): string[] {
  const { name, preset, row, scenario, triesAdvice = false } = plan;
  const missing = outcome.world.job?.missing;
  return [
    scenarioSummaryLine(row ? `${name}  ${row}` : name, outcome),
    ...(dot ? measuredLines(dot, measuresOf(scenario)) : []),
    ...(missing ? [`  The job can’t run, because ${missingInputLine(missing)}.`] : []),
    ...withoutEffectLines(outcome),
    ...warningLines(outcome, triesAdvice),
    ...lessonLines(plan, outcome),
    ...noteLines(outcome),
    ...firstFailureLines(outcome, preset, plan.findsReason ? findFailureReason(outcome) : ''),
    ...nonLinearizableLines(outcome),
  ];
}
