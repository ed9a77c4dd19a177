// `npm run -s record`: records the tests of an MIT lab with many seeds, judges each run, and shows the first that is wrong.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { printable } from '../files/printable.ts';
import { createJudges, workAsJudge } from './judges.ts';
import { sourceIn } from './labSource.ts';
import { isInRepository, packageFile } from './packageFile.ts';
import { asCalled, packageCommand, runProgram, UsageError } from './program.ts';
import { type RecordArguments, readRecordArguments, USAGE } from './recordArguments.ts';
import { runRecorder } from './recorderProcess.ts';
import { createRecordReport, type RecordReport } from './recordReport.ts';
import { showPage } from './showPage.ts';
import { withSources } from './withSources.ts';

/** Where the user is. `npm run` has gone to the repository's root. */
const HERE = (process.env.npm_lifecycle_event === 'record' && process.env.INIT_CWD) || process.cwd();

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Records and judges until a run fails, the seeds or the time run out, or Ctrl+C. Null: the recorder has said what's wrong. */
async function search(args: RecordArguments, lab: string, interrupted: AbortSignal): Promise<RecordReport | null> {
  const out = args.out === null ? join(lab, 'raft-traces') : resolve(HERE, args.out);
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
        report = createRecordReport(args, out, HERE);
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

const quoted = (word: string) => (/^[\w./=,:-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`);

function repeatText({ folder, isVirtual, sameOptions }: RecordArguments, test: string, seed: number): string {
  const root = resolve(packageFile('.'));
  const command =
    packageCommand() === null && root !== HERE
      ? `npm --prefix ${quoted(root)} run -s record --`
      : 'npm run -s record --';
  const time = isVirtual ? ['-fast', '1', '-seed', `${seed}`] : ['-real-time'];
  const words = [...(folder === '.' ? [] : [folder]), '-run', `^${test}$`, ...time, ...sameOptions];
  const advice = isVirtual
    ? 'This repeats the same run. After a change to your code it may take another course, so try many seeds again then.'
    : 'This runs the test again. In real time, no two runs are the same.';
  return `${advice}\n  ${printable(`${asCalled(command)} ${words.map(quoted).join(' ')}`)}`;
}

/** The package has the page ready. A clone builds it from the sources as they are now. */
function buildPage(): void {
  console.error('Building the page ...');
  const { status } = spawnSync(process.execPath, [packageFile('scripts/pack.mjs')], { stdio: ['ignore', 2, 2] });
  if (status !== 0) throw new UsageError('The page can’t be built. Run “npm start”, and drop the trace on the page.');
}

async function main(words: readonly string[]): Promise<number> {
  if (words.includes('-help')) {
    console.log(asCalled(USAGE));
    return 0;
  }
  const args = readRecordArguments(words, process.platform !== 'win32');
  const lab = resolve(HERE, args.folder);
  if (!statSync(lab, { throwIfNoEntry: false })?.isDirectory())
    throw new UsageError(
      `There is no folder ${args.folder}. Name the one with the lab’s tests. To choose tests, use --run.`,
    );
  const { result: report, wasInterrupted } = await interruptibly((interrupted) => search(args, lab, interrupted));
  if (!report) return 2;
  const status = report.end();
  const failed = report.failed();
  if (!failed) return wasInterrupted ? 2 : status;
  (args.json ? console.error : console.log)(repeatText(args, failed.run.test, failed.run.seed));
  const isWatched = process.stdout.isTTY && !args.json && !wasInterrupted;
  if (failed.file && (args.opensBrowser ?? isWatched)) {
    if (isInRepository()) buildPage();
    await showPage(withSources(failed.file, sourceIn([lab])), args.port, true);
  }
  return status;
}

if (isMainThread) await runProgram(USAGE, main);
else workAsJudge();
