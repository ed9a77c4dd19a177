// The stages of the two test suites. Each stage gets `{ suite, passed, sharesCores }`: the suite's name, the stages that have passed,
// and whether two stages run at once. It resolves to a tally.
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { canInstall, installPackages } from './apt.mjs';
import { captureTool, findChromium, findGo, HEADLESS_SHELL, ROOT, run, runTool, SetupError } from './setup.mjs';
import { playwrightTimes, slowestLines } from './slowest.mjs';
import { failureLine, labsTally, playwrightTally, tallyOf, vitestTally } from './tally.mjs';

export const CACHE = join(ROOT, '.cache');

/**
 * Settings that save a tenth to a fifth of the processor time while all cores are busy: in the long suite, and when
 * quick stages run in parallel. V8 and Go optimise code and collect garbage on further threads, which is free only
 * while a core is idle. TypeScript's compiler is a Go program.
 */
const BUSY_CORES = { nodeFlags: ['--no-turbo-inlining', '--single-threaded-gc'], env: { GOGC: '400' } };

/** @type {(context: { suite: string, sharesCores: boolean }, tool: string, args: string[], env?: object) => Promise<number>} */
function runInStage({ suite, sharesCores }, tool, args, env = {}) {
  if (suite === 'quick' && !sharesCores) return runTool(tool, args, env);
  // vite.config.ts passes WORKER_NODE_FLAGS on to Vitest's workers.
  return runTool(
    tool,
    args,
    { ...BUSY_CORES.env, WORKER_NODE_FLAGS: BUSY_CORES.nodeFlags.join(' '), ...env },
    BUSY_CORES.nodeFlags,
  );
}

/** Runs tools one after the other. Together they count as one test. */
async function runAsOneTest(context, ...commands) {
  for (const [tool, ...args] of commands) {
    if ((await runInStage(context, tool, args)) !== 0) return tallyOf(0, [[tool, ...args].join(' ')]);
  }
  return tallyOf(1);
}

/**
 * Runs a test runner that writes a report, and prints its slowest files. If it fails without a failed test, or finds no test, that
 * counts as one failure.
 */
async function runWithReport(name, { count, timesOf }, runTests) {
  const file = join(CACHE, `${name}.json`);
  mkdirSync(CACHE, { recursive: true });
  rmSync(file, { force: true });
  const code = await runTests(file);
  try {
    const report = JSON.parse(readFileSync(file, 'utf8'));
    if (timesOf) console.log(`\n${slowestLines(name, timesOf(report)).join('\n')}`);
    const tally = count(report);
    const isEmpty = tally.passed + tally.skips.length === 0;
    if (tally.failures.length > 0 || (code === 0 && !isEmpty)) return tally;
    return { ...tally, failures: [failureLine(name, isEmpty ? 'no test ran' : `exit status ${code}`)] };
  } catch (error) {
    return tallyOf(0, [failureLine(name, `no report of the tests: ${error.message}`)]);
  }
}

function vitest(name, context, options, env = {}) {
  const { suite } = context;
  const reporter = '--reporter=./scripts/vitestReporter.mjs';
  const filter = `--tags-filter=${suite === 'long' ? 'long' : '!long'}`;
  return runWithReport(name, { count: (report) => vitestTally(report, suite), timesOf: ({ times }) => times }, (file) =>
    runInStage(context, 'vitest', ['run', reporter, filter, ...options], { ...env, TEST_REPORT: file }),
  );
}

/** Returns the path of a Chromium. This is the only program that the tests install by themselves. */
async function ensureChromium() {
  const here = findChromium();
  if (here) return here;
  console.log('No Chromium was found, so one is installed now. To use your own, set CHROME_PATH.');
  if (canInstall()) await installPackages([HEADLESS_SHELL]);
  else await runTool('playwright', ['install', 'chromium']);
  const installed = findChromium();
  if (installed) return installed;
  throw new SetupError('Chromium could not be installed. Install Chromium or Chrome, or set CHROME_PATH.');
}

/** Parallel checkers repeat each other's work, which pays off only if cores are free. */
const types = (context) => runAsOneTest(context, ['tsc', '-b', ...(context.sharesCores ? ['--singleThreaded'] : [])]);
const lint = (context) => runAsOneTest(context, ['biome', 'check', '.'], ['oxlint', '--quiet']);

/** Builds the page. At this level Vite prints only warnings and errors, so any output is a failure. */
async function build() {
  const { output, code } = await captureTool('vite', ['build', '--logLevel', 'warn']);
  if (code === 0 && output === '') return tallyOf(1);
  console.error(output);
  return tallyOf(0, [failureLine('vite build', code === 0 ? 'it printed a warning' : `exit status ${code}`)]);
}

/** Beside another stage, it prints only its failures and its summary. */
const unit = (context) => vitest('unit', context, [`--reporter=${context.sharesCores ? 'minimal' : 'default'}`]);

/** The labs run from a bundle, because the engine is several times slower in Vitest. They print their own times. */
function labs() {
  const program = [join(ROOT, 'scripts', 'run.mjs'), 'src/cli/labs.ts'];
  return runWithReport('labs', { count: labsTally }, (file) =>
    run(process.execPath, [...program, '--seeds', '1..2', '--report', file]),
  );
}

/**
 * Fills Go's cache with the standard packages that the recorder needs. Errors are left to the stage `go`.
 * @returns {Promise<void>}
 */
export async function precompileGo() {
  if (findGo()) await run('go', ['-C', 'recorder', 'build', './command', 'testing', 'encoding/gob'], { GOGC: '400' });
}

async function go(context) {
  const version = findGo();
  if (!version)
    return tallyOf(0, [], ['The recorder’s tests need Go 1.22 or newer. Install it from https://go.dev/dl']);
  console.log(version);
  // One long test opens a lab in the page.
  const env = context.suite === 'long' ? { CHROME_PATH: await ensureChromium() } : {};
  // Most files have no quick test, and a process for each would import the same sources again.
  const isolate = `--isolate=${context.suite === 'long'}`;
  return vitest('go', context, ['--reporter=default', isolate, '--config', 'recorder/vitest.config.ts'], env);
}

async function e2e(context) {
  const { suite, passed } = context;
  const chromium = await ensureChromium();
  console.log(`Chromium: ${chromium}`);
  const env = { SUITE: suite, CHROME_PATH: chromium, ...(passed.has('build') && { E2E_BUILT: '1' }) };
  return runWithReport('e2e', { count: playwrightTally, timesOf: playwrightTimes }, (file) =>
    runInStage(context, 'playwright', ['test', '--reporter=list,json'], { ...env, PLAYWRIGHT_JSON_OUTPUT_FILE: file }),
  );
}

/** The stages of each suite, in their order. */
export const SUITES = {
  quick: { types, lint, unit, go, build, e2e },
  long: { unit, labs, go, e2e },
};

/** Where a suite leaves its tally for total.mjs. */
export const tallyPath = (suite) => join(CACHE, `tally-${suite}.json`);
