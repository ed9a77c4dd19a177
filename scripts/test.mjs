// `npm test` and `npm run test:long`: runs the stages of one suite. The last line is the tally.
// `npm test -- --only unit,e2e` runs only these stages.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import util from 'node:util';
import { main, prepare, SetupError } from './setup.mjs';
import { CACHE, precompileGo, SUITES, tallyPath } from './stages.mjs';
import { closingLines, failureLine, sumOf, tallyOf } from './tally.mjs';

// The tests expect the shell commands to speak English, whatever the developer's locale is.
process.env.LC_ALL = 'C.UTF-8';

function readArguments() {
  const [suite = 'quick', ...args] = process.argv.slice(2);
  const names = Object.keys(SUITES[suite] ?? {});
  try {
    if (names.length === 0) throw new Error(`There is no suite "${suite}".`);
    const { values } = util.parseArgs({ args, options: { only: { type: 'string' } } });
    const only = values.only?.split(',') ?? names;
    const unknown = only.find((name) => !names.includes(name));
    if (unknown !== undefined) throw new Error(`There is no stage "${unknown}".`);
    return { suite, stages: names.filter((name) => only.includes(name)) };
  } catch (error) {
    const command = suite === 'long' ? 'npm run test:long' : 'npm test';
    throw new SetupError(`${error.message}\n\n${command} -- [--only ${names.join(',')}]`);
  }
}

/** Installs the npm packages. This counts as no test, but no stage can run without it. */
async function install(stages) {
  // npm mostly waits for the network, so Go has the cores.
  await Promise.all([prepare(), stages.includes('go') && precompileGo()]);
  return tallyOf(0);
}

/** Runs a stage. If it can't start, the reason is printed and counts as one failure. */
async function attempt(stage, context) {
  try {
    return await stage(context);
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    console.error(error.message);
    return tallyOf(0, [failureLine(error.message)]);
  }
}

/**
 * Divides the stages into sequences that run at once. Several quick stages use only one core, so the unit tests run beside them. Both
 * sequences end with a stage that can use all cores. Each long stage keeps all cores busy.
 * @type {(suite: string, stages: string[]) => string[][]}
 */
function sequencesOf(suite, stages) {
  const others = stages.filter((name) => name !== 'unit');
  return suite === 'quick' && stages.includes('unit') && others.includes('e2e') ? [['unit'], others] : [stages];
}

function summaryRow({ name, tally: { passed, failures, skips }, seconds }) {
  const counts = `${`${passed} passed`.padStart(12)}${`${failures.length} failed`.padStart(10)}`;
  const skipped = skips.length > 0 ? `  ${skips.length} skipped` : '';
  return `${name.padEnd(7)}${counts}${seconds.toFixed(1).padStart(8)} s${skipped}`;
}

main(async () => {
  const { suite, stages } = readArguments();
  rmSync(tallyPath(suite), { force: true });
  const results = [];
  const passed = new Set();
  const sequences = sequencesOf(suite, stages);
  async function runStage(name, stage) {
    console.log(`\n== ${name} ==`);
    const start = Date.now();
    const tally = await attempt(stage, { suite, passed, sharesCores: sequences.length > 1 });
    results.push({ name, tally, seconds: (Date.now() - start) / 1000 });
    if (tally.failures.length === 0) passed.add(name);
  }
  async function runSequence(names) {
    for (const name of names) await runStage(name, SUITES[suite][name]);
  }
  await runStage('install', () => install(stages));
  if (passed.has('install')) await Promise.all(sequences.map(runSequence));
  const total = sumOf(results.map(({ tally }) => tally));
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(tallyPath(suite), JSON.stringify(total));
  console.log(`\n${results.map(summaryRow).join('\n')}\n\n${closingLines(total).join('\n')}`);
  if (total.failures.length > 0) process.exitCode = 1;
});
