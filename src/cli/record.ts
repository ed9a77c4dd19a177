// `npm run -s record`: records the tests of an MIT lab with many seeds, judges each run, and shows the first that is wrong.
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { printable } from '../files/printable.ts';
import { t } from '../translations/translate.ts';
import { calledTool, shellWord, userFolder } from './calling.ts';
import { createJudges, workAsJudge } from './judges.ts';
import { sourceIn } from './labSource.ts';
import { runTranslated } from './language.ts';
import { asCalled, UsageError } from './program.ts';
import { type RecordArguments, readRecordArguments, usage } from './recordArguments.ts';
import { runRecorder } from './recorderProcess.ts';
import { createRecordReport, type RecordReport } from './recordReport.ts';
import { showRecording } from './showPage.ts';
import { withSources } from './withSources.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Records and judges until a run fails, the seeds or the time run out, or Ctrl+C. Null: the recorder has said what's wrong. */
async function search(args: RecordArguments, lab: string, interrupted: AbortSignal): Promise<RecordReport | null> {
  const out = args.out === null ? join(lab, 'raft-traces') : resolve(userFolder(), args.out);
  const scratch = mkdtempSync(join(tmpdir(), 'raft-record-'));
  const judges = createJudges(availableParallelism());
  let report = null as RecordReport | null;
  /** Runs are reported in order, so that the same command always stops at the same one. */
  let goesOn = Promise.resolve(true);
  try {
    const succeeded = await runRecorder({
      lab,
      scratch,
      interrupted,
      options: args.options,
      budget: args.budget,
      window: 3 * availableParallelism(),
      started() {
        report = createRecordReport(args, out, userFolder());
      },
      take(run) {
        const judgement = run.trace ? judges.judge(run.trace) : null;
        goesOn = goesOn.then(async (wasGoingOn) => {
          if (!wasGoingOn) return false;
          report?.add(run, await judgement);
          return !report?.failed();
        });
        return goesOn;
      },
    });
    return succeeded || report?.failed() ? report : null;
  } finally {
    await judges.close();
    rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** Lets a piece of work finish in its own way at Ctrl+C. Afterwards, Ctrl+C ends the program again. */
async function interruptibly<T>(work: (interrupted: AbortSignal) => Promise<T>) {
  const interruption = new AbortController();
  const interrupt = () => interruption.abort();
  for (const signal of SIGNALS) process.on(signal, interrupt);
  try {
    return { result: await work(interruption.signal), wasInterrupted: interruption.signal.aborted };
  } finally {
    for (const signal of SIGNALS) process.off(signal, interrupt);
  }
}

function repeatText({ folder, isVirtual, sameOptions }: RecordArguments, test: string, seed: number): string {
  const time = isVirtual ? ['-fast', '1', '-seed', `${seed}`] : ['-real-time'];
  const words = [...(folder === '.' ? [] : [folder]), '-run', `^${test}$`, ...time, ...sameOptions];
  const advice = isVirtual
    ? t`This repeats the same run. After a change to your code it may take another course, so try many seeds again then.`
    : t`This runs the test again. In real time, no two runs are the same.`;
  return `${advice}\n  ${printable(`${calledTool('record')} ${words.map(shellWord).join(' ')}`)}`;
}

async function main(words: readonly string[]): Promise<number> {
  if (words.includes('-help')) {
    console.log(asCalled(usage()));
    return 0;
  }
  const args = readRecordArguments(words, process.platform !== 'win32');
  const lab = resolve(userFolder(), args.folder);
  if (!statSync(lab, { throwIfNoEntry: false })?.isDirectory())
    throw new UsageError(
      t`There is no folder ${args.folder}. Name the one with the lab’s tests. To choose tests, use --run.`,
    );
  const { result: report, wasInterrupted } = await interruptibly((interrupted) => search(args, lab, interrupted));
  if (!report) return 2;
  const status = report.end();
  const failed = report.failed();
  if (!failed) return wasInterrupted ? 2 : status;
  (args.json ? console.error : console.log)(repeatText(args, failed.run.test, failed.run.seed));
  const isWatched = process.stdout.isTTY && !args.json && !wasInterrupted;
  if (failed.file && (args.opensBrowser ?? isWatched))
    await showRecording(withSources(failed.file, sourceIn([lab])), args.port);
  return status;
}

if (isMainThread) await runTranslated(usage, main);
else workAsJudge();
