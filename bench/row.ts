// One line of the benchmark, and how it is judged.
import { existsSync, readFileSync } from 'node:fs';

/** The fixed work that tells how fast a machine is: the loop of probe.ts, or the page of pageProbe.ts. */
export type Calibration = 'loop' | 'page';

/** One measurement with its budget. More is better for a speed (a unit ending in `/s`) or a gain, and less for all others. */
export interface Benchmark {
  readonly name: string;
  /** A guard against getting worse. For a time or a speed, it's 1.5 times worse than a usual figure. */
  readonly budget: number;
  /** A better figure that we want to reach. Missing it is printed, and is no failure. */
  readonly aim?: number;
  readonly unit: string;
  /** What scales the budget of a time or a speed to this machine. The default is `loop`. */
  readonly calibration?: Calibration;
  /** The budget scales with this power of the calibration. The default is 1. */
  readonly scalingPower?: number;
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

/** The speeds at which the budgets hold as written: the loop's in steps/s on Node 26, and the page's in frames/s. */
const REFERENCE_SPEEDS: Readonly<Record<Calibration, number>> = { loop: 2_750_000, page: 45 };

export const calibrationOf = (row: Benchmark): Calibration => row.calibration ?? 'loop';

/** What a time or a speed would be at the reference speed. `probe` is the speed of the row's calibration here. */
function calibrated(row: Benchmark, measured: number, probe: number): number {
  const { unit, scalingPower = 1 } = row;
  const slowness = (REFERENCE_SPEEDS[calibrationOf(row)] / probe) ** scalingPower;
  if (unit.endsWith('/s')) return measured * slowness;
  return unit === 'ms' || unit === 's' ? measured / slowness : measured;
}

const isMoreBetter = (row: Benchmark): boolean => row.isGain || row.unit.endsWith('/s');

/** The calibrated figure is judged, so that a budget holds on a slow machine, too. */
export function isWithinBudget(row: Benchmark, measured: number, probe: number): boolean {
  const figure = calibrated(row, measured, probe);
  return isMoreBetter(row) ? figure >= row.budget : figure <= row.budget;
}

/** A row of the printed table. */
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

/** Linux updates a thread's processor time only every few ms, so shorter work than this is timed by the clock. */
const SHORT_WORK_MS = 50;

/** The milliseconds that a piece of work takes. */
export function timed(work: () => void): number {
  const [start, clockStart] = [processorTime(), performance.now()];
  work();
  const elapsed = performance.now() - clockStart;
  return elapsed < SHORT_WORK_MS ? elapsed : processorTime() - start;
}
