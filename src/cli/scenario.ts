// `npm run -s scenario`: runs scenarios from a shell, for continuous integration and for courses. The worker threads run this file too.

import { existsSync } from 'node:fs';
import { isMainThread, workerData } from 'node:worker_threads';
import { findLab, LABS } from '../content/labs/labs.ts';
import { findMeasurement, MEASUREMENTS } from '../content/presets/measurements.ts';
import { findPresetOrLesson, PRESETS } from '../content/presets/presets.ts';
import { fingerprint } from '../engine/base/fingerprint.ts';
import { printable } from '../files/printable.ts';
import { type Link, scenarioOfLink, textOfLink } from '../links/link.ts';
import { looksLikeLink } from '../links/linkRepair.ts';
import { ENGINE_VERSION } from '../model/base/version.ts';
import { measuresOf, rowLabels } from '../model/measure/measurement.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { print } from '../scenario/print.ts';
import { rowScenario } from '../scenario/rows.ts';
import { suggestWords } from '../scenario/synonyms.ts';
import { seedsRefusal } from '../wording/measure/measureText.ts';
import { didYouMean } from '../wording/scenario/quoting.ts';
import { showWarnings } from '../wording/scenario/showWarnings.ts';
import { count, sentences } from '../wording/text/richText.ts';
import { writePartialReport } from './batch/partialReports.ts';
import { seedSummaryLines } from './batch/seedSummaries.ts';
import { loadJobData, readJobInputTexts } from './scenarios/jobTexts.ts';
import { readRunLink } from './scenarios/openLink.ts';
import { printLines, runRows, type Totals, taskRunner } from './scenarios/runRows.ts';
import type { RunPlan } from './scenarios/runSeeds.ts';
import { readScenarioArguments, SCENARIO_COMMAND, type ScenarioArguments } from './scenarios/scenarioArguments.ts';
import { passedFailedLine } from './scenarios/scenarioReport.ts';
import type { SeedsTask } from './scenarios/takeTurns.ts';
import { codeNotRunText, userCodeNames, withCustomJobResults } from './scenarios/userCode.ts';
import { helpText } from './shell/options.ts';
import { runProgram, UsageError } from './shell/program.ts';
import { parseScenarioFile, readFileText, SCENARIO_FILE_LIMIT } from './shell/readFile.ts';
import { handlePoolTasks } from './shell/threadPool.ts';

/** A scenario, and how it was named on the command line. */
interface Source {
  readonly name: string;
  readonly preset: string | null;
  readonly scenario: Scenario;
  readonly link: Link | null;
}

async function read(name: string): Promise<Source> {
  const link = looksLikeLink(name) && !existsSync(name) ? await readRunLink(name) : null;
  const preset = findPresetOrLesson(name);
  const text =
    (link && textOfLink(link)) ??
    preset?.text ??
    findLab(name)?.text ??
    (existsSync(name) ? null : findMeasurement(name)?.text) ??
    readFileText(name, SCENARIO_FILE_LIMIT, () => presetsAndLabs(name));
  const linked = link && scenarioOfLink(link);
  return {
    name,
    preset: preset ? name : null,
    scenario: linked?.ok ? linked.scenario : parseScenarioFile(name, text),
    link,
  };
}

function presetsAndLabs(name: string): string {
  const presets = [...PRESETS, ...MEASUREMENTS].map(({ id }) => id);
  const labs = LABS.map(({ id }) => id);
  const hint = didYouMean(suggestWords(name, [...presets, ...labs]));
  const all = hint ? '' : `\nPresets: ${presets.join(', ')}.\nLabs: ${labs.join(', ')}.`;
  return ` ${sentences("It isn't a preset or a lab either.", hint)}${all}`;
}

/** Returns the rows to run, by their index. Throws a UsageError if the options ask for too much. */
function chosenRows({ name, scenario }: Source, { row, isRange, seeds }: ScenarioArguments): number[] {
  const rows = [...rowLabels(scenario).keys()];
  const refusal = measuresOf(scenario).length > 0 && seedsRefusal(seeds.length);
  if (refusal) throw new UsageError(refusal);
  if (row === null) return isRange ? rows : [0];
  if (row > rows.length)
    throw new UsageError(printable(`${name} has ${count(rows.length, 'row')}, so there’s no row ${row}.`));
  return [row - 1];
}

/** Returns a plan for each row to run. */
async function plansOf(
  source: Source,
  args: ScenarioArguments,
  texts: ReturnType<typeof readJobInputTexts>,
): Promise<RunPlan[]> {
  const { name, scenario } = source;
  const runCode = args.runCode || source.link !== null; // The moment that a link shows depends on the user's code in the link.
  const input = await loadJobData(scenario.setup, texts);
  const data = runCode ? await withCustomJobResults(name, scenario, input) : input;
  const codeNotRun = runCode ? [] : userCodeNames(scenario);
  const hasMeasures = measuresOf(scenario).length > 0;
  const hasRows = hasMeasures || scenario.rows !== undefined;
  const link = hasRows && (args.isRange || args.row !== null) ? null : source.link;
  const isTable = hasMeasures && args.isRange && !args.transcript;
  if (isTable && codeNotRun.length > 0) throw new UsageError(codeNotRunText(codeNotRun));
  const output = args.json ? 'json' : isTable ? 'table' : 'text';
  return chosenRows(source, args).map((row) => ({
    ...source,
    link,
    scenario: link ? scenario : rowScenario(scenario, row),
    row: hasRows ? (rowLabels(scenario)[row] ?? '') : null,
    data,
    until: args.until,
    codeNotRun,
    output,
    triesAdvice: !args.isRange && args.until === null && link === null,
    findsReason: !args.isRange,
  }));
}

/** Runs the scenarios and prints the results. Returns the exit status. */
async function main(words: readonly string[]): Promise<number> {
  const args = readScenarioArguments(words);
  const sources: Source[] = [];
  for (const name of args.names) sources.push(await read(name));
  for (const { name, scenario } of sources) {
    for (const { line, text } of showWarnings(scenario.script))
      process.stderr.write(`${printable(`${name}:${line}: warning: ${text}`)}\n`);
  }
  const texts = readJobInputTexts(args.texts);
  const totals: Totals = { passed: 0, failed: 0, unchecked: 0, faults: [], measured: [], notable: [] };
  for (const source of sources) await runRows(source, await plansOf(source, args, texts), args, totals);
  const { passed, failed, unchecked, faults, measured, notable } = totals;
  if (!args.json) printLines(notable.flatMap(seedSummaryLines));
  if (!args.json && passed + failed + unchecked > 1) printLines([passedFailedLine(passed, failed, unchecked)]);
  if (args.report !== null) {
    const { seeds, row, until } = args;
    const work = fingerprint([
      ENGINE_VERSION,
      sources.map(({ scenario }) => print(scenario)),
      seeds[0] ?? null,
      seeds.length,
      row,
      until,
    ]);
    writePartialReport(args.report, args.shard, {
      tool: 'scenario',
      passed,
      failed: failed + unchecked,
      faults,
      work,
      measured,
      notable,
    });
  }
  if (failed > 0) return 1;
  return unchecked > 0 ? 2 : 0;
}

if (isMainThread) await runProgram(helpText(SCENARIO_COMMAND), main);
else {
  const runner = taskRunner((workerData as { plans: RunPlan[] }).plans);
  handlePoolTasks(async (task: SeedsTask) => (await runner)(task));
}
