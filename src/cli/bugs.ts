// `npm run -s bugs`: finds out which tests notice which bug, and writes it down for the page and for docs/reference/bugs.md.
import { readFileSync, writeFileSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import { loadJobBook } from '../content/books/books.ts';
import { type DetectingTest, LAB_SEEDS, RANDOM_RUNS, testsDetecting } from '../content/bugs/found.ts';
import type { Lab } from '../content/labs/lab.ts';
import { LAB_TIMEOUT_MS, labScenario } from '../content/labs/labScenario.ts';
import { findLab, LABS } from '../content/labs/labs.ts';
import { decideLinearizability } from '../engine/history/linearizability.ts';
import { runTrial } from '../engine/trials/trial.ts';
import { toArray } from '../model/base/list.ts';
import { JOB_BUG_IDS } from '../model/jobs/mapreduce.ts';
import { CLERK_HANDOVER_BUGS, SHARD_BUGS } from '../model/scenario/bugGroups.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { BUG_IDS, type BugId } from '../model/scenario/setup.ts';
import { parse } from '../scenario/parse.ts';
import { bugsPageMarkdown } from './batch/bugsPage.ts';
import { guaranteesPageMarkdown } from './batch/guaranteesPage.ts';
import { randomFaultScenario } from './randomRuns/faultScenario.ts';
import { randomShardScenario } from './randomRuns/shardScenario.ts';
import { errorWithHelp, helpText, readCommandLine } from './shell/options.ts';
import { jobsOption } from './shell/optionValues.ts';
import { packageCommand, runProgram } from './shell/program.ts';
import { handlePoolTasks, runTasksInThreads } from './shell/threadPool.ts';

const COMMAND = {
  synopsis: 'npm run -s bugs -- [BUG...] [--jobs N]',
  about: 'Runs the lab tests and random faults with each bug, and says which tests notice it.',
  operands: { BUG: 'the id of a bug (default: all)' },
  options: { jobs: jobsOption(0) },
  notes: [
    'In the repository, it writes the results to src/content/bugs/found.ts and docs/reference/bugs.md.',
    'It also regenerates docs/reference/guarantees.md.',
  ],
};

const TABLE_FILE = 'src/content/bugs/found.ts';

/** A bug, and the test to run with it: a lab test's id, or `random`. */
interface Task {
  readonly bug: BugId;
  readonly test: string;
}

/** `seeds` is the number of failed runs of a lab test, or the first failed seed of `random`. */
type TaskResult = Task & DetectingTest;

type Kind = 'job' | 'groups' | 'clerk' | 'cluster';

/** Returns where a bug can show: in a job, in a sharded store (by who moves the shards), or in a single cluster. */
function kindOfBug(bug: BugId): Kind {
  const isOf = (some: readonly BugId[]) => some.includes(bug);
  if (isOf(JOB_BUG_IDS)) return 'job';
  return isOf(SHARD_BUGS) ? 'groups' : isOf(CLERK_HANDOVER_BUGS) ? 'clerk' : 'cluster';
}

/** Returns which kind of bug a lab test is run for, or null if other tests cover the same bugs. */
function kindOfLab(lab: Lab): Kind | null {
  const { job, shards, handover } = labScenario(lab, 1).setup;
  if (job !== null) return 'job';
  if (shards > 0) return handover;
  return /^(Raft|KV 3A)/.test(lab.suite) ? 'cluster' : null;
}

/** Returns a scenario with random faults: of a sharded store for a bug of sharding, otherwise of a single cluster. */
function randomScenario(bug: BugId, seed: number): Scenario {
  const kind = kindOfBug(bug);
  const parsed = parse(
    kind === 'cluster'
      ? randomFaultScenario(seed, [bug])
      : randomShardScenario(seed, [bug], kind === 'clerk' ? 'clerk' : 'groups'),
  );
  if (!parsed.ok) throw new Error(`Fault run ${seed} can't be read.`);
  return parsed.scenario;
}

async function run({ bug, test }: Task): Promise<TaskResult> {
  const lab = findLab(test);
  if (!lab) return { bug, test, seeds: firstFailingSeed(bug) };
  const data = await loadJobBook(labScenario(lab, 1).setup);
  let failed = 0;
  for (let seed = 1; seed <= LAB_SEEDS; seed++) {
    const { ok, world } = runTrial(labScenario(lab, seed, bug), { until: null, data, untilFault: true });
    if (!ok || world.now > (lab.longest ?? LAB_TIMEOUT_MS)) failed++;
  }
  return { bug, test, seeds: failed };
}

/** Returns the first seed of random faults that shows the bug, or 0 if no seed does. */
function firstFailingSeed(bug: BugId): number {
  for (let seed = 1; seed <= RANDOM_RUNS; seed++) {
    const { ok, world } = runTrial(randomScenario(bug, seed), { until: null, untilFault: true });
    const isLate = world.now > LAB_TIMEOUT_MS;
    if (!ok || isLate || decideLinearizability(toArray(world.operations)).verdict === 'illegal') return seed;
  }
  return 0;
}

function readArguments(words: readonly string[]) {
  const { values, operands } = readCommandLine(COMMAND, words);
  const unknown = operands.find((word) => !BUG_IDS.some((id) => id === word));
  if (unknown !== undefined) throw errorWithHelp(COMMAND, `There is no bug ${unknown}.`);
  return { ...values, bugs: operands.length === 0 ? BUG_IDS : BUG_IDS.filter((id) => operands.includes(id)) };
}

/** Writes the new results to the files, and keeps the old results of the other bugs. */
function save(found: ReadonlyMap<BugId, readonly DetectingTest[]>): void {
  const known = new Map(BUG_IDS.map((bug) => [bug, found.get(bug) ?? testsDetecting(bug)]));
  const lines = [...known].flatMap(([bug, tests]) =>
    tests ? [`${bug}: ${tests.map(({ test, seeds }) => `${test} ${seeds}`).join(', ')}\n`] : [],
  );
  const text = readFileSync(TABLE_FILE, 'utf8');
  writeFileSync(
    TABLE_FILE,
    text.replace(/(const TABLE = `\n)[^`]*/, (_, head) => head + lines.join('')),
  );
  writeFileSync('docs/reference/bugs.md', bugsPageMarkdown(known));
  writeFileSync('docs/reference/guarantees.md', guaranteesPageMarkdown());
}

async function main(words: readonly string[]): Promise<number> {
  const { bugs, jobs } = readArguments(words);
  const labs = LABS.map((lab) => ({ test: lab.id, kind: kindOfLab(lab) }));
  const testsFor = (bug: BugId): string[] => {
    const kind = kindOfBug(bug);
    const tests = labs.filter((lab) => lab.kind === kind).map(({ test }) => test);
    return kind === 'job' ? tests : [...tests, 'random'];
  };
  const tasks = bugs.flatMap((bug) => testsFor(bug).map((test) => ({ bug, test })));
  const found = new Map<BugId, readonly DetectingTest[]>();
  const done: TaskResult[] = [];
  await runTasksInThreads<Task, TaskResult>(tasks, jobs, (one) => {
    done.push(one);
    const tests = testsFor(one.bug);
    const ofBug = done.filter(({ bug }) => bug === one.bug);
    if (ofBug.length < tests.length) return;
    const failed = ofBug.filter(({ seeds }) => seeds > 0);
    found.set(
      one.bug,
      failed.sort((a, b) => tests.indexOf(a.test) - tests.indexOf(b.test)),
    );
    console.log(`${one.bug}: ${failed.length} of ${tests.length} tests find it`);
    if (packageCommand() === null) save(found);
    else for (const { test } of failed) console.log(`  ${test}`);
  });
  return 0;
}

if (isMainThread) await runProgram(helpText(COMMAND), main);
else handlePoolTasks(run);
