// Sums up what went wrong in the runs of a script with many seeds, for the page and the CLI alike.

import type { Dot, Miss, RunFault } from '../../model/measure/measurement.ts';
import { t } from '../../translations/translate.ts';
import { invariantName } from '../rules/invariants.ts';
import { missText } from '../scenario/fateText.ts';
import { remarkedLineText } from '../scenario/remarkText.ts';
import { vacuousLineText } from '../scenario/vacuityText.ts';
import { plural } from '../text/richText.ts';

export type SeedRun = Pick<
  Dot,
  'seed' | 'faults' | 'linesWithoutEffect' | 'missedFaults' | 'vacuousLines' | 'remarkedLines'
>;

/** What several runs have in common. */
export interface SeedFinding {
  readonly text: string;
  /** The lowest of the seeds. */
  readonly seed: number;
  /** Where to look in that seed's run: at a moment, or after a line. */
  readonly where: NonNullable<RunFault['moment']> | number;
}

/**
 * Lists the guarantee that broke first and the failed lines, then the other guarantees, which often follow from the first, and then
 * the warnings. A seed counts for each that it has. `lineNow` gives a line's number in a text that has changed since the runs.
 */
export function seedFindings(runs: readonly SeedRun[], lineNow = (line: number): number => line): SeedFinding[] {
  const broken = new Map<string, Tally>();
  const failed = new Map<number, Tally>();
  const idle = new Map<number, Tally>();
  const missed = new Map<`${number} ${Miss}`, Tally>();
  const vacuous = new Map<number, Tally>();
  const remarked = new Map<number, Tally>();
  for (const run of runs.toSorted((a, b) => a.seed - b.seed)) {
    const { seed, faults = [], linesWithoutEffect, missedFaults = [], vacuousLines = [], remarkedLines = [] } = run;
    for (const fault of faults) {
      if ('invariant' in fault) add(broken, fault.invariant, seed, fault.moment);
      else add(failed, lineNow(fault.line), seed, fault.moment ?? lineNow(fault.line));
    }
    for (const line of linesWithoutEffect.map((one) => lineNow(one))) add(idle, line, seed, line);
    for (const { line, miss } of missedFaults) add(missed, `${lineNow(line)} ${miss}`, seed, lineNow(line));
    for (const line of vacuousLines) add(vacuous, lineNow(line), seed, lineNow(line));
    for (const line of remarkedLines) add(remarked, lineNow(line), seed, lineNow(line));
  }
  const byLine = (tallies: Map<number, Tally>): [number, Tally][] => [...tallies].sort(([a], [b]) => a - b);
  const first = firstBroken(runs);
  const guarantees = (isFirst: boolean): SeedFinding[] =>
    [...broken].flatMap(([id, tally]) =>
      (id === first) === isFirst ? finding(tally, brokenText(tally.seeds.size, invariantName(id))) : [],
    );
  return [
    ...guarantees(true),
    ...byLine(failed).map(([line, tally]) => finding(tally, failedText(tally.seeds.size, line))),
    ...guarantees(false),
    ...byLine(idle).map(([line, tally]) => finding(tally, idleText(tally.seeds.size, line))),
    ...byLine(remarked).map(([line, tally]) => finding(tally, missedText(tally.seeds.size, remarkedLineText(line)))),
    ...[...missed].map(([key, tally]) => {
      const [line, miss] = key.split(' ');
      return finding(tally, missedText(tally.seeds.size, missText(miss as Miss, Number(line))));
    }),
    ...byLine(vacuous).map(([line, tally]) => finding(tally, missedText(tally.seeds.size, vacuousLineText(line)))),
  ];
}

/** Returns the guarantee that breaks first in the lowest seed that breaks any. */
function firstBroken(runs: readonly SeedRun[]): string | undefined {
  const breaches = runs.flatMap(({ seed, faults = [] }) =>
    faults.flatMap((fault) => ('invariant' in fault ? { seed, ...fault } : [])),
  );
  return breaches.sort((a, b) => a.seed - b.seed || a.moment.step - b.moment.step)[0]?.invariant;
}

interface Tally extends Omit<SeedFinding, 'text'> {
  readonly seeds: Set<number>;
}

function add<Key>(tallies: Map<Key, Tally>, key: Key, seed: number, where: Tally['where']): void {
  const tally = tallies.get(key) ?? { seed, where, seeds: new Set<number>() };
  tally.seeds.add(seed);
  tallies.set(key, tally);
}

const finding = ({ seed, where }: Tally, text: string): SeedFinding => ({ text, seed, where });

const brokenText = (seeds: number, guarantee: string): string =>
  plural(seeds, t`1 seed breaks “${guarantee}”.`, t`${seeds} seeds break “${guarantee}”.`);

/** An error in a user's rule has the line 0. */
const failedText = (seeds: number, line: number): string =>
  line === 0
    ? plural(seeds, t`1 seed fails in your rule.`, t`${seeds} seeds fail in your rule.`)
    : plural(seeds, t`1 seed fails at line ${line}.`, t`${seeds} seeds fail at line ${line}.`);

const missedText = (seeds: number, what: string): string =>
  plural(seeds, t`In 1 seed, ${what}.`, t`In ${seeds} seeds, ${what}.`);

const idleText = (seeds: number, line: number): string =>
  plural(seeds, t`In 1 seed, line ${line} had no effect.`, t`In ${seeds} seeds, line ${line} had no effect.`);
