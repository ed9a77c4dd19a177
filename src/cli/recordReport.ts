// What `record` keeps and prints of the runs.
import { copyFileSync, mkdirSync, rmSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { printable, printableJson } from '../files/printable.ts';
import type { Outcome, RecordingInfo } from '../model/recording.ts';
import { t } from '../translations/translate.ts';
import { checkedText } from '../wording/recordingRules.ts';
import { count, sentences } from '../wording/richText.ts';
import type { Judgement } from './judges.ts';
import { type FindSource, sourceIn } from './labSource.ts';
import { UsageError } from './program.ts';
import { showProgress } from './progress.ts';
import type { RecordArguments } from './recordArguments.ts';
import type { RecordedRun } from './recorderProcess.ts';
import { runJson } from './traceJson.ts';
import { EXIT_STATUS, runLines } from './traceReport.ts';

export interface FailedRun {
  readonly run: RecordedRun;
  /** Its trace, if that can be shown. */
  readonly file: string | null;
}

export interface RecordReport {
  /** `judgement` is null for a run without a trace. */
  readonly add: (run: RecordedRun, judgement: Judgement | null) => void;
  readonly failed: () => FailedRun | null;
  /** Prints the summary, and returns the exit status. */
  readonly end: () => number;
}

function outcomeOf({ verdict }: RecordedRun, judgement: Judgement | null): Outcome {
  if (verdict === 'fail') return 'fail';
  return judgement === null || typeof judgement === 'string' ? 'unchecked' : judgement.outcome;
}

/** What a run has to tell, apart from being fine. Each of these is told once. */
function newsOf(outcome: Outcome, judgement: Judgement | null): string[] {
  const hints = typeof judgement === 'object' && judgement ? judgement.findings.map(({ facts }) => facts.code) : [];
  return outcome === 'ok' ? hints : [outcome, ...hints];
}

function linesOf(run: RecordedRun, judgement: Judgement | null, file: string, find: FindSource): string[] {
  if (judgement !== null && typeof judgement !== 'string') return runLines(file, judgement, 1, find);
  const hasFailed = run.verdict === 'fail';
  const details = [...(hasFailed ? run.said : []), judgement ?? t`Nothing was recorded, because it used no network.`];
  const heading = hasFailed ? `FAIL ${run.test}: ${run.message}` : `none ${run.test}: ${t`no rule could be checked`}`;
  return [heading, ...details.map((line) => `     ${line}`)];
}

function keep(trace: string, file: string): void {
  try {
    mkdirSync(dirname(file), { recursive: true });
    copyFileSync(trace, file);
  } catch (error) {
    throw new UsageError(
      t`${file} can’t be written (${String((error as NodeJS.ErrnoException).code)}). Name another folder with --o.`,
    );
  }
}

function seedsText(first: number, last: number, isVirtual: boolean): string {
  if (isVirtual) return first === last ? t`seed ${last}` : t`seeds ${first} to ${last}`;
  return first === last ? t`round ${last}` : t`rounds ${first} to ${last}`;
}

/** It keeps the first trace of each test in `out`, and each one that it prints. `here`: what printed paths start from. */
export function createRecordReport(
  { json, isVirtual, folder }: RecordArguments,
  out: string,
  here: string,
): RecordReport {
  const [tests, told] = [new Set<string>(), new Set<string>()];
  const [began, round] = [performance.now(), isVirtual ? 'seed' : 'round'];
  const outcomes: Record<Outcome, number> = { ok: 0, fail: 0, part: 0, unchecked: 0 };
  let [runs, firstSeed, lastSeed] = [0, 0, 0];
  let failed: FailedRun | null = null;
  const checked = new Set<RecordingInfo['checked'][number]>();
  const find = sourceIn([resolve(here, folder)]);
  const shortened = (path: string) => (relative(here, path).startsWith('..') ? path : relative(here, path) || '.');
  const tally = () => {
    const took = ((performance.now() - began) / 1000).toFixed(1);
    const seeds = seedsText(firstSeed, lastSeed, isVirtual);
    return t`${count(runs, 'run')} of ${count(tests.size, 'test')} in ${took} s (${seeds})`;
  };
  const print = (lines: readonly string[]) => {
    showProgress('');
    if (lines.length > 0) process.stdout.write(`${lines.join('\n')}\n`);
  };
  return {
    failed: () => failed,
    add(run, judgement) {
      const { test, seed, trace, verdict, message } = run;
      if (verdict === 'skip') return;
      const outcome = outcomeOf(run, judgement);
      const news = newsOf(outcome, judgement).filter((one) => !told.has(one));
      const file = trace && (news.length > 0 || !tests.has(test)) ? join(out, `${test}-${round}-${seed}.ndjson`) : null;
      if (trace && file) keep(trace, file);
      if (trace) rmSync(trace);
      if (runs++ === 0) firstSeed = seed;
      lastSeed = seed;
      outcomes[outcome]++;
      tests.add(test);
      for (const one of news) told.add(one);
      const info = typeof judgement === 'string' ? null : judgement;
      for (const rule of info?.checked ?? []) checked.add(rule);
      if (outcome === 'fail') failed = { run, file: info && file };
      const name = file && shortened(file);
      if (json) {
        const about = info ? runJson(info) : { message, ...(judgement === null ? {} : { problem: judgement }) };
        print([printableJson({ file: name, ok: outcome === 'ok', test, [round]: seed, ...about, outcome })]);
      } else if (news.length > 0) print(linesOf(run, judgement, name ?? test, find).map(printable));
      if (!failed) showProgress(`${tally()} ...`);
    },
    end() {
      showProgress('');
      if (runs === 0) throw new UsageError(t`No test has run to its end.`);
      const unchecked = outcomes.part + outcomes.unchecked;
      const result = failed ? t`The last one failed.` : t`No test failed, and no rule that was checked is broken.`;
      const rest = unchecked > 0 && t`${count(unchecked, 'run')} couldn’t be checked in full.`;
      const details = failed
        ? []
        : [checkedText([...checked]), t`A trace of each test is in ${printable(shortened(out))}.`];
      const lines = ['', sentences(t`${tally()}.`, result, rest), ...(checked.size > 0 ? details : [])];
      (json ? process.stderr : process.stdout).write(`${lines.join('\n')}\n`);
      return EXIT_STATUS[failed ? 'fail' : unchecked > 0 ? 'part' : 'ok'];
    },
  };
}
