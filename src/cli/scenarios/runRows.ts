// Runs all seeds of one scenario, in this thread or in several, and prints the results.
import { availableParallelism } from 'node:os';
import { printable } from '../../files/printable.ts';
import type { Event } from '../../model/event.ts';
import { measuresOf } from '../../model/measure/measurement.ts';
import { eventLine } from '../../wording/line.ts';
import { simulationNotes } from '../../wording/measure/measureText.ts';
import type { SeedRun } from '../../wording/measure/seedFindings.ts';
import { type MeasuredRows, measuredRowsLines } from '../batch/measuredRows.ts';
import { itemsForShard, type ReportedFailure } from '../batch/partialReports.ts';
import type { NotableSeeds } from '../batch/seedSummaries.ts';
import { showProgress } from '../shell/progress.ts';
import { createThreadPool } from '../shell/threadPool.ts';
import { type RunOutput, type RunPlan, runSeed } from './runSeeds.ts';
import type { ScenarioArguments } from './scenarioArguments.ts';
import { type SeedsTask, takeTurns } from './takeTurns.ts';
import { setUserRulesEnabled } from './userCode.ts';

/** Returns the function with which this thread runs tasks. */
export async function taskRunner(
  plans: readonly RunPlan[],
  onEvents?: typeof printEvents,
): Promise<(task: SeedsTask) => RunOutput[]> {
  const { scenario, codeNotRun } = plans[0] as RunPlan;
  await setUserRulesEnabled(scenario, codeNotRun.length === 0);
  return ({ row, seeds }) => seeds.map((seed) => runSeed(plans[row] as RunPlan, seed, onEvents));
}

export function printLines(lines: readonly string[]): void {
  for (const line of lines) process.stdout.write(`${printable(line)}\n`);
}

function printEvents(events: readonly Event[]): void {
  printLines(events.map((event) => eventLine(event)));
}

/** What the runs so far have shown. */
export interface Totals extends Record<RunOutput['verdict'], number> {
  readonly faults: ReportedFailure[];
  readonly measured: MeasuredRows[];
  readonly notable: NotableSeeds[];
}

/** Runs and prints the rows of one scenario, and adds them to the totals. */
export async function runRows(
  source: Pick<RunPlan, 'name' | 'scenario'>,
  plans: readonly RunPlan[],
  args: ScenarioArguments,
  totals: Totals,
): Promise<void> {
  const seeds = args.seeds.length === 0 ? [null] : itemsForShard(args.seeds, args.shard);
  const measures = measuresOf(source.scenario);
  const runHere = await taskRunner(plans, args.transcript ? printEvents : undefined);
  const wanted = args.jobs ?? (measures.length > 0 ? availableParallelism() : 1);
  const jobs = args.transcript || !args.isRange ? 1 : wanted;
  const pool = jobs > 1 ? createThreadPool<SeedsTask, RunOutput[]>(jobs, { workerData: { plans } }) : null;
  const rows: MeasuredRows['rows'] = plans.map(({ row }) => ({ label: row ?? '', dots: [] }));
  const faults = new Map<number, ReportedFailure>();
  const isTable = plans[0]?.output === 'table';
  const showsProgress = measures.length > 0 && (isTable || !process.stdout.isTTY);
  const notable: SeedRun[][] = plans.map(() => []);
  const explained = new Set<`${number} ${number}`>();
  /** Runs a seed again, for all that can be said about its failure. */
  const explain = (row: number, seed: number): readonly string[] =>
    runSeed({ ...(plans[row] as RunPlan), output: 'text', findsReason: true }, seed).lines;
  let done = 0;
  const onRun = (row: number, output: RunOutput): void => {
    const {
      seed,
      verdict,
      lines,
      failedLine = null,
      dot,
      faults: found = [],
      linesWithoutEffect,
      missedFaults = [],
      vacuousLines = [],
      remarkedLines = [],
    } = output;
    const findings = { faults: found, linesWithoutEffect, missedFaults, vacuousLines, remarkedLines };
    if (verdict !== 'unchecked' && Object.values(findings).flat().length > 0) notable[row]?.push({ seed, ...findings });
    const isFirstAtLine = args.isRange && failedLine !== null && !explained.has(`${row} ${failedLine}`);
    if (isFirstAtLine) explained.add(`${row} ${failedLine}`);
    printLines(isFirstAtLine ? explain(row, seed) : lines);
    totals[verdict]++;
    if (dot) rows[row]?.dots.push({ seed, values: dot.values });
    if (showsProgress) showProgress(`${++done} of ${seeds.length * plans.length} runs`);
    if (verdict === 'passed' || faults.has(row) || !(isTable || args.report)) return;
    // The first failure of a row is run again, for its details.
    const plan = plans[row] as RunPlan;
    faults.set(row, { name: `${plan.name}  ${plan.row ?? ''}`, text: explain(row, seed).join('\n') });
  };
  const run = pool?.run ?? (async (task: SeedsTask) => runHere(task));
  // A transcript's events are printed at once, so the result of a run has to follow before the next run begins.
  if (args.transcript)
    for (const row of plans.keys())
      for (const seed of seeds) onRun(row, runHere({ row, seeds: [seed] })[0] as RunOutput);
  else await takeTurns({ rows: plans.length, seeds, jobs }, run, onRun).finally(() => pool?.close());
  if (showsProgress) showProgress('');
  const failures = [...plans.keys()].flatMap((row) => faults.get(row) ?? []);
  totals.faults.push(...failures);
  if (args.isRange)
    totals.notable.push(
      ...plans.map(({ name, row }, i) => ({ name: row ? `${name}  ${row}` : name, runs: notable[i] ?? [] })),
    );
  if (measures.length === 0) return;
  const measured = { name: source.name, measures, rows, notes: simulationNotes(source.scenario) };
  totals.measured.push(measured);
  if (isTable) printLines([...failures.flatMap(({ text }) => text.split('\n')), ...measuredRowsLines(measured)]);
}
