// `npm run bench`: the budgets, measured. Times and speeds are judged in relation to a calibration of the same run, so
// that one budget fits all machines. `npm run bench -- link seek` runs the rows whose name has a word. The
// bundle of this file is also what the threads of single rows run.
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { calibrationSpeed } from './probe.ts';
import { type Benchmark, type Calibration, calibrationOf, isWithinBudget, resultCells } from './row.ts';

/** The modules of rows, in the order of the table. A module exports its rows, or lists of them. */
const MODULES = {
  engine: () => import('./engine.ts'),
  measure: () => import('./measure.ts'),
  history: () => import('./history.ts'),
  linearizability: () => import('./linearizability.ts'),
  search: () => import('./search.ts'),
  faq: () => import('./faq.ts'),
  drawing: () => import('./drawing.ts'),
  captions: () => import('./captions.ts'),
  frame: () => import('./frame.ts'),
  busy: () => import('./busy.ts'),
  spacetime: () => import('./spacetime.ts'),
  visits: () => import('./visits.ts'),
  chart: () => import('./chart.ts'),
  script: () => import('./script.ts'),
  opening: () => import('./opening.ts'),
  fileStart: () => import('./fileStart.ts'),
  link: () => import('./link.ts'),
  importers: () => import('./importers.ts'),
  clusterLogs: () => import('./clusterLogs.ts'),
  recording: () => import('./recording.ts'),
  recorder: () => import('./recorder.ts'),
  anyLanguage: () => import('./anyLanguage.ts'),
  labs: () => import('./labs.ts'),
  exercises: () => import('./exercises.ts'),
  mapreduce: () => import('./mapreduce.ts'),
};

function isRow(value: unknown): value is Benchmark {
  return typeof value === 'object' && value !== null && 'run' in value && 'budget' in value;
}

async function rowsOf(load: () => Promise<object>): Promise<Benchmark[]> {
  return Object.values(await load())
    .flat()
    .filter(isRow);
}

/** All rows, in order. */
async function* rows(): AsyncGenerator<Benchmark> {
  for (const load of Object.values(MODULES)) yield* await rowsOf(load);
}

async function measureInThread({ name }: Benchmark): Promise<number> {
  const [measured] = await once(new Worker(fileURLToPath(import.meta.url), { workerData: name }), 'message');
  return measured as number;
}

const print = (cells: readonly string[]): void => console.log(`| ${cells.join(' | ')} |`);

const PROBES: Readonly<Record<Calibration, () => number | Promise<number>>> = {
  loop: calibrationSpeed,
  page: async () => (await import('./pageProbe.ts')).pageSpeed(),
};

const readings: Readonly<Record<Calibration, number[]>> = { loop: [], page: [] };

/** Takes another reading, and returns the median so far. Single readings vary more than the rows do. */
async function calibrate(calibration: Calibration): Promise<number> {
  const speeds = readings[calibration];
  speeds.push(await PROBES[calibration]());
  return speeds.toSorted((a, b) => a - b)[speeds.length >> 1] as number;
}

async function printSpeeds(): Promise<void> {
  const [loop, page] = [await calibrate('loop'), await calibrate('page')].map((speed) =>
    Math.round(speed).toLocaleString('en'),
  );
  console.log(`Node ${process.version}, calibration loop ${loop} steps/s, calibration page ${page} frames/s.`);
}

/** Measures one row. If it fails, or misses its budget twice, the exit status is 1. A single miss can be the machine's fault. */
async function measure(row: Benchmark, isRepeat: boolean = false): Promise<string[]> {
  try {
    const probe = await calibrate(calibrationOf(row));
    const result = await (row.isAlone ? measureInThread(row) : row.run());
    if (!isWithinBudget(row, typeof result === 'number' ? result : result.value, probe)) {
      if (!isRepeat) {
        print(resultCells(row, result, probe));
        return await measure(row, true);
      }
      process.exitCode = 1;
    }
    return resultCells(row, result, probe);
  } catch (error) {
    process.exitCode = 1;
    const why = error instanceof Error ? (error.message.split('\n')[0] ?? '') : String(error);
    return [row.name, `failed: ${why}`, ''];
  }
}

async function main(words: readonly string[]): Promise<void> {
  await printSpeeds();
  console.log('Budgets of times and speeds are scaled to this machine.\n');
  print(['what', 'measured', 'budget']);
  console.log('|---|---|---|');
  for await (const row of rows()) {
    if (words.length === 0 || words.some((word) => row.name.includes(word))) print(await measure(row));
  }
}

/** Runs the row that this thread is for. */
async function runOne(name: string): Promise<void> {
  for await (const row of rows()) if (row.name === name) return parentPort?.postMessage(await row.run());
}

await (isMainThread ? main(process.argv.slice(2)) : runOne(workerData as string));
