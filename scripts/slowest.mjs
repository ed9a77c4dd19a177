// Lists the test files that take longest, so that everybody sees when one grows slow.
import { testsIn } from './tally.mjs';

/** @typedef {{ file: string, ms: number }} Time A file can have many, which add up. */

const MOST_FILES = 20;

/**
 * Reads Playwright's JSON report. A failed test's second try only records a trace, so it doesn't count.
 * @type {(report: object) => Time[]}
 */
export const playwrightTimes = (report) =>
  testsIn(report).map(({ file, results }) => ({ file: `e2e/${file}`, ms: results[0]?.duration ?? 0 }));

/** @type {(ms: number) => string} */
const seconds = (ms) => `${(ms / 1000).toFixed(1)} s`;

/**
 * Files run at the same time, so their sum is more than the stage's own time.
 * @type {(stage: string, times: Time[]) => string[]}
 */
export function slowestLines(stage, times) {
  const byFile = new Map();
  for (const { file, ms } of times) byFile.set(file, (byFile.get(file) ?? 0) + ms);
  const total = times.reduce((sum, { ms }) => sum + ms, 0);
  const slowest = [...byFile].sort(([, a], [, b]) => b - a).slice(0, MOST_FILES);
  return [
    `The files of the stage ${stage} took ${seconds(total)} together. These were the slowest:`,
    ...slowest.map(([file, ms]) => `${seconds(ms).padStart(10)}  ${file}`),
  ];
}
