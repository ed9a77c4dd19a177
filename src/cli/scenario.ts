// `npm run -s scenario`: scenarios from a shell, for continuous integration and for courses.

import { existsSync } from 'node:fs';
import { LABS, labOf } from '../content/labs/labs.ts';
import { PRESETS, presetOf } from '../content/presets/presets.ts';
import { printable, printableJson } from '../files/printable.ts';
import { wordsMeant } from '../language/synonyms.ts';
import { readAgain } from '../language/text.ts';
import { type Link, textOfLink } from '../links/link.ts';
import { looksLikeLink } from '../links/linkRepair.ts';
import type { Event } from '../model/event.ts';
import type { JobData } from '../model/mapreduce.ts';
import type { Scenario } from '../model/scenario.ts';
import { eventLine } from '../wording/line.ts';
import { missingInputLine } from '../wording/problemLine.ts';
import { sentences } from '../wording/richText.ts';
import { errorText } from '../wording/scenario/errors.ts';
import { didYouMean } from '../wording/scenario/lists.ts';
import { readArguments, type ScenarioArguments, USAGE } from './arguments.ts';
import { type Outcome, runHeadless } from './headless.ts';
import { dataFor, readJobTexts } from './jobTexts.ts';
import { readLink, runLink } from './openLink.ts';
import { allowRules, codeIn, withOwnResults } from './ownCode.ts';
import { runProgram, UsageError } from './program.ts';
import { readText, SCENARIO_FILE, scenarioIn } from './readFile.ts';
import { contradictionLines, faultLines, jsonReport, summaryLine, totalLine, uncheckedReport } from './report.ts';

/** A scenario as it was asked for. */
interface Source {
  readonly name: string;
  readonly preset: string | null;
  readonly scenario: Scenario;
  readonly link: Link | null;
}

function read(name: string): Source {
  const link = looksLikeLink(name) && !existsSync(name) ? readLink(name) : null;
  const preset = presetOf(name);
  const text =
    (link && textOfLink(link)) ??
    preset?.text ??
    labOf(name)?.text ??
    readText(name, SCENARIO_FILE, () => presetsAndLabs(name));
  return { name, preset: preset ? name : null, scenario: scenarioIn(name, text), link };
}

function presetsAndLabs(name: string): string {
  const presets = PRESETS.map(({ id }) => id);
  const labs = LABS.map(({ id }) => id);
  const hint = didYouMean(wordsMeant(name, [...presets, ...labs]));
  return ` ${sentences("It isn't a preset or a lab either.", hint)}\nPresets: ${presets.join(', ')}.\nLabs: ${labs.join(', ')}.`;
}

/** The scenario on another seed. Its text says so, too: lines are looked up there, and links carry it. */
function seeded(scenario: Scenario, seed: number | null): Scenario {
  if (seed === null) return scenario;
  const read = readAgain({ ...scenario, setup: { ...scenario.setup, seed } });
  if (!read.ok) throw new UsageError(`This scenario can’t run with another seed. ${errorText(read.errors[0])}`);
  return read.scenario;
}

function runOne(source: Source, seed: number | null, asked: ScenarioArguments, data: JobData): Outcome {
  const { until, transcript } = asked;
  const scenario = seeded(source.scenario, seed);
  const options = { until, data };
  const told = transcript ? { ...options, onEvents: sayEvents } : options;
  return source.link ? runLink(source.link, scenario, told, seed === null) : runHeadless(scenario, told);
}

function say(line: string): void {
  process.stdout.write(`${printable(line)}\n`);
}

function tell({ name, preset }: Source, outcome: Outcome): void {
  const missing = outcome.world.job?.missing;
  const lines = [
    summaryLine(name, outcome),
    ...(missing ? [`  The job can’t run, because ${missingInputLine(missing)}.`] : []),
    ...faultLines(outcome, preset),
    ...contradictionLines(outcome),
  ];
  for (const line of lines) say(line);
}

function sayEvents(events: readonly Event[]): void {
  for (const event of events) say(eventLine(event));
}

/** Runs what the words ask for and prints it. Returns the exit status. */
async function main(words: readonly string[]): Promise<number> {
  const asked = readArguments(words);
  const sources = asked.names.map(read);
  const seeds = asked.seeds.length === 0 ? [null] : asked.seeds;
  const verdicts: { readonly ok: boolean }[] = [];
  const texts = readJobTexts(asked.texts);
  let unchecked = 0;
  for (const source of sources) {
    const { name, scenario } = source;
    const runCode = asked.runCode || source.link !== null; // a link's moment depends on its code
    const handed = await dataFor(scenario.setup, texts);
    const data = runCode ? await withOwnResults(name, scenario, handed) : handed;
    await allowRules(scenario, runCode);
    const codeNotRun = runCode ? [] : codeIn(scenario);
    for (const seed of seeds) {
      const outcome = runOne(source, seed, asked, data);
      if (codeNotRun.length > 0) {
        unchecked++;
        const { json, lines } = uncheckedReport(name, outcome, codeNotRun);
        for (const line of asked.json ? [printableJson(json)] : lines) say(line);
        continue;
      }
      verdicts.push({ ok: outcome.ok });
      if (asked.json) say(printableJson(jsonReport(name, outcome)));
      else tell(source, outcome);
    }
  }
  if (!asked.json && verdicts.length + unchecked > 1)
    say(`${totalLine(verdicts)}${unchecked > 0 ? `, ${unchecked} unchecked` : ''}`);
  if (verdicts.some(({ ok }) => !ok)) return 1;
  return unchecked > 0 ? 2 : 0;
}

await runProgram(USAGE, main);
