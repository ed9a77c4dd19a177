// Splits a long job among several machines. Each machine does one part and writes a report, and `merge` combines the reports.
import { writeFileSync } from 'node:fs';
import * as v from 'valibot';
import type { SearchShard } from '../../engine/search/findBugs.ts';
import { printable } from '../../files/printable.ts';
import { t } from '../../translations/translate.ts';
import { optional, withDefault } from '../shell/options.ts';
import { readText, wholeNumber } from '../shell/optionValues.ts';
import { UsageError } from '../shell/program.ts';
import { MEASURED_ROWS, type MeasuredRows, measuredRowsLines, mergeMeasuredRows } from './measuredRows.ts';
import { mergeNotableSeeds, NOTABLE_SEEDS, type NotableSeeds, seedSummaryLines } from './seedSummaries.ts';

/** A failure with its printed text. Of several failures with the same name, `merge` keeps the one with the fewest steps. */
export interface ReportedFailure {
  readonly name: string;
  readonly text: string;
  readonly steps?: number;
}

/** The results of one machine's part of the work. */
export interface PartialReport {
  readonly tool: 'labs' | 'scenario' | 'search' | 'soak';
  /** The machine's part: `2/8` is the second of eight parts. */
  readonly part: string;
  readonly passed: number;
  readonly failed: number;
  readonly faults: readonly ReportedFailure[];
  /** A hash of the scenarios, seeds and engine. Only parts of the same work can be merged. */
  readonly work?: string;
  readonly measured?: readonly MeasuredRows[];
  readonly notable?: readonly NotableSeeds[];
}

/** Parses `--shard 2/8`, the second of eight parts. The returned index counts from 0. Throws a UsageError. */
export function readShardOption(word: string): SearchShard {
  const [, part = '', parts = ''] = /^(\d+)\/(\d+)$/.exec(word) ?? [];
  const [index, count] = [Number(part) - 1, wholeNumber()(parts || word, '--shard')];
  if (index < 0 || index >= count)
    throw new UsageError(`--shard needs a part and the number of parts, such as 1/4 to 4/4, not ${word}.`);
  return { index, count };
}

/** The options of a command whose work several machines can share. */
export const sharedWorkOptions = () => ({
  shard: withDefault('I/N', readShardOption, '1/1', t`do only part I of N, so that N machines share the work`),
  report: optional('FILE', readText, t`write the result to a file, for "npm run -s merge"`),
});

/** Returns one machine's block of `total` seeds. Throws a UsageError if it's empty. */
export function seedBlock(total: number, { index, count }: SearchShard): { skipped: number; size: number } {
  if (total < count) throw new UsageError(t`--shard needs at least as many seeds as parts: ${count}, not ${total}.`);
  const startOf = (part: number) => Math.floor((total * part) / count);
  return { skipped: startOf(index), size: startOf(index + 1) - startOf(index) };
}

/** Returns the items that belong to one machine: every `count`-th item, starting at `index`. */
export function itemsForShard<T>(items: readonly T[], { index, count }: SearchShard): T[] {
  return items.filter((_, i) => i % count === index);
}

/** Writes the report of one part. Does nothing if `file` is null. */
export function writePartialReport(
  file: string | null,
  { index, count }: SearchShard,
  report: Omit<PartialReport, 'part'>,
): void {
  if (file !== null) writeReportFile(file, { ...report, part: `${index + 1}/${count}` });
}

export function writeReportFile(file: string, report: object): void {
  try {
    writeFileSync(file, JSON.stringify(report));
  } catch (error) {
    throw new UsageError(printable(`The report can’t be written: ${(error as Error).message}`));
  }
}

/** The number of parts is limited, because the output lists every missing part. */
export const MAX_PARTS = 1_000_000;

export function parseReportJson(file: string, text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new UsageError(printable(`${file} can’t be read: ${(error as Error).message}`));
  }
}

/** Parses and validates the text of a report file. Throws a UsageError. */
export function parsePartialReport(file: string, text: string): PartialReport {
  const report = parseReportJson(file, text) as Partial<PartialReport> | null;
  const { tool, part, passed, failed, faults, measured = [], notable = [] } = report ?? {};
  const [, index = 0, count = 0] = (typeof part === 'string' && /^(\d+)\/(\d+)$/.exec(part)?.map(Number)) || [];
  const isCount = (value: unknown) => Number.isInteger(value) && (value as number) >= 0;
  const isFault = (fault: ReportedFailure | null) =>
    typeof fault?.name === 'string' && typeof fault.text === 'string' && isCount(fault.steps ?? 0);
  const isReport =
    typeof tool === 'string' && [passed, failed].every(isCount) && Array.isArray(faults) && faults.every(isFault);
  if (
    !isReport ||
    !v.is(v.array(MEASURED_ROWS), measured) ||
    !v.is(v.array(NOTABLE_SEEDS), notable) ||
    index < 1 ||
    index > count
  )
    throw new UsageError(printable(`${file} isn’t a report.`));
  if (count > MAX_PARTS) throw new UsageError(printable(`${file}: at most ${MAX_PARTS} parts can be merged.`));
  return report as PartialReport;
}

/** Combines the reports into one text. `isGood` is true if all parts are there and nothing failed. Throws a UsageError. */
export function mergeReports(reports: readonly PartialReport[]): { readonly text: string; readonly isGood: boolean } {
  const [first] = reports;
  if (!first) throw new UsageError('There are no reports to merge.');
  const count = Number(first.part.split('/')[1]);
  const other = reports.find(({ part, tool }) => tool !== first.tool || Number(part.split('/')[1]) !== count);
  if (other)
    throw new UsageError(
      `These reports don’t belong together: ${first.tool} ${first.part} and ${other.tool} ${other.part}.`,
    );
  const different = reports.find(({ work }) => work !== first.work);
  if (different)
    throw new UsageError(
      `Parts ${first.part} and ${different.part} are from different scenarios, options or versions. Run both with the same command.`,
    );
  const done = reports.map(({ part }) => Number(part.split('/')[0]));
  const twice = done.find((part, i) => done.indexOf(part) !== i);
  if (twice !== undefined) throw new UsageError(`Part ${twice} is there twice.`);
  const missing = Array.from({ length: count }, (_, i) => i + 1).filter((part) => !done.includes(part));
  const best = new Map<string, ReportedFailure>();
  for (const fault of reports.flatMap(({ faults }) => faults)) {
    const known = best.get(fault.name);
    if (!known || (fault.steps ?? 0) < (known.steps ?? 0)) best.set(fault.name, fault);
  }
  const total = (what: 'passed' | 'failed') => reports.reduce((sum, report) => sum + report[what], 0);
  const tables = mergeMeasuredRows(reports.map(({ measured = [] }) => measured)).flatMap(measuredRowsLines);
  const summary = mergeNotableSeeds(reports.map(({ notable = [] }) => notable)).flatMap(seedSummaryLines);
  const lines = [...[...best.values()].map(({ text }) => text), ...tables, ...summary];
  if (missing.length > 0) lines.push(`Missing: part ${missing.join(', ')} of ${count}`);
  lines.push(`${total('passed')} passed, ${total('failed')} failed`);
  return { text: lines.join('\n'), isGood: missing.length === 0 && total('failed') === 0 };
}
