// One line of the benchmark, and how it is judged.
import { existsSync, readFileSync } from 'node:fs';

/** One measurement with its budget. More is better for a speed (a unit ending in `/s`) or a gain, and less for all others. */
export interface Benchmark {
  readonly name: string;
  /** A guard against getting worse. For a time or a speed, it's 1.5 times worse than the median of three runs. */
  readonly budget: number;
  /** A better figure that we want to reach. Missing it is printed, and is no failure. */
  readonly aim?: number;
  readonly unit: string;
  /** Runs the benchmark in a fresh thread, so that earlier benchmarks don't affect the JIT compiler. */
  readonly isAlone?: true;
  /** The result is a speedup factor, so more is better. */
  readonly isGain?: true;
  /** Measures, in `unit`. */
  run(): number | Promise<number | Measured>;
}

/** A figure, and others that have no budget. */
export interface Measured {
  readonly value: number;
  readonly detail: string;
}

/** What the calibration loop makes on the machine that the budgets were set on (docs/design/performance.md). Steps/s. */
const REFERENCE_STEPS_PER_SECOND = 1_100_000;

/** What a time or a speed would be on that machine. `probe` is the speed of the calibration loop here, in steps/s. */
function calibrated({ unit }: Benchmark, measured: number, probe: number): number {
  const slowness = REFERENCE_STEPS_PER_SECOND / probe;
  if (unit.endsWith('/s')) return measured * slowness;
  return unit === 'ms' || unit === 's' ? measured / slowness : measured;
}

const isMoreBetter = (row: Benchmark): boolean => row.isGain || row.unit.endsWith('/s');

/** The calibrated figure is judged, so that a budget holds on a slow machine, too. */
export function isWithinBudget(row: Benchmark, measured: number, probe: number): boolean {
  const figure = calibrated(row, measured, probe);
  return isMoreBetter(row) ? figure >= row.budget : figure <= row.budget;
}

/** A row of the table in docs/design/performance.md. */
export function resultCells(row: Benchmark, result: number | Measured, probe: number): string[] {
  const { value: measured, detail } = typeof result === 'number' ? { value: result, detail: '' } : result;
  const isWithin = isWithinBudget(row, measured, probe);
  const scaled = (figure: number): string => round(figure / calibrated(row, 1, probe));
  const { aim } = row;
  const missesAim = aim !== undefined && !isWithinBudget({ ...row, budget: aim }, measured, probe);
  return [
    row.name,
    [`${round(measured)} ${row.unit}`, detail, !isWithin && 'which misses the budget'].filter(Boolean).join(', '),
    `${isMoreBetter(row) ? 'at least ' : ''}${scaled(row.budget)}${missesAim ? `, misses the aim of ${scaled(aim)}` : ''}`,
  ];
}

/** Three significant digits, thousands apart. */
function round(value: number): string {
  if (value >= 1000) return String(Math.round(value)).replace(/\B(?=(\d{3})+$)/g, ',');
  return String(Number(value.toPrecision(3)));
}

/** Returns the 95th percentile. Sorts `values` in place. */
export function percentile95(values: number[]): number {
  values.sort((a, b) => a - b);
  return values[Math.floor(values.length * 0.95)] ?? Number.NaN;
}

/** Returns this thread's processor time in ms on Linux, and wall time elsewhere. */
function processorTime(): number {
  const path = '/proc/thread-self/schedstat';
  return existsSync(path) ? Number(readFileSync(path, 'utf8').split(' ')[0]) / 1e6 : performance.now();
}

/** The milliseconds that a piece of work takes. */
export function timed(work: () => void): number {
  const start = processorTime();
  work();
  return processorTime() - start;
}
