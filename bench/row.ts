// One line of the benchmark, and how it is judged.
import { existsSync, readFileSync } from 'node:fs';

/** Something that is measured. Of a speed (a unit that ends in `/s`) or a gain, more is better. Of all others less is. */
export interface Row {
  readonly name: string;
  /** A guard against getting worse: about 1.5 times the cost that docs/performance.md lists. */
  readonly budget: number;
  readonly unit: string;
  /** Measured in a thread of its own, as the page's engine runs: the rows before it would have warmed it up for other work. */
  readonly isAlone?: true;
  /** It says how many times faster something is than its rival. */
  readonly isGain?: true;
  /** Measures, in `unit`. */
  run(): number | Promise<number>;
}

/** What the calibration loop makes on the machine that the budgets were set on (docs/performance.md). Steps/s. */
const USUAL_PROBE = 1_100_000;

/** What a time or a speed would be on that machine. `probe` is the speed of the calibration loop here, in steps/s. */
function calibrated({ unit }: Row, measured: number, probe: number): number {
  const slowness = USUAL_PROBE / probe;
  if (unit.endsWith('/s')) return measured * slowness;
  return unit === 'ms' || unit === 's' ? measured / slowness : measured;
}

/** A line as it is printed. The calibrated figure is judged, so that a budget holds on a slow machine, too. */
export function tell(row: Row, measured: number, probe: number): string[] {
  const isSpeed = row.isGain || row.unit.endsWith('/s');
  const figure = calibrated(row, measured, probe);
  const isWithin = isSpeed ? figure >= row.budget : figure <= row.budget;
  return [
    row.name,
    `${round(measured)} ${row.unit}`,
    round(figure),
    `${isSpeed ? '>=' : '<='} ${round(row.budget)}`,
    isWithin ? 'ok' : 'MISSED',
  ];
}

/** Three significant digits, thousands apart. */
function round(value: number): string {
  if (value >= 1000) return String(Math.round(value)).replace(/\B(?=(\d{3})+$)/g, ',');
  return String(Number(value.toPrecision(3)));
}

/** The value below which 95 of a hundred lie. Sorts what it is given. */
export function percentile95(values: number[]): number {
  values.sort((a, b) => a - b);
  return values[Math.floor(values.length * 0.95)] ?? Number.NaN;
}

/** Milliseconds in which this thread has really run where the system tells (Linux), otherwise of the clock on the wall. */
function processorTime(): number {
  const told = '/proc/thread-self/schedstat';
  return existsSync(told) ? Number(readFileSync(told, 'utf8').split(' ')[0]) / 1e6 : performance.now();
}

/** The milliseconds that a piece of work takes. */
export function timed(work: () => void): number {
  const start = processorTime();
  work();
  return processorTime() - start;
}
