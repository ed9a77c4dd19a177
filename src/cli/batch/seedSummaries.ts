// Sums up the seeds of each scenario and row, for one machine or for the merged reports of several.
import * as v from 'valibot';
import { MISSES } from '../../model/measure/measurement.ts';
import { type SeedRun, seedFindings } from '../../wording/measure/seedFindings.ts';

/** The runs of one scenario and row that have a fault or a warning. */
export interface NotableSeeds {
  readonly name: string;
  readonly runs: readonly SeedRun[];
}

const MOMENT = v.object({ step: v.number(), at: v.number() });
const FAULT = v.union([
  v.strictObject({ invariant: v.string(), moment: MOMENT }),
  v.strictObject({ line: v.number(), moment: v.optional(MOMENT) }),
]);
const RUN = v.object({
  seed: v.number(),
  faults: v.array(FAULT),
  linesWithoutEffect: v.array(v.number()),
  missedFaults: v.array(v.object({ line: v.number(), miss: v.picklist(MISSES) })),
  // The reports of earlier releases lack these.
  vacuousLines: v.optional(v.array(v.number()), []),
  remarkedLines: v.optional(v.array(v.number()), []),
});
export const NOTABLE_SEEDS = v.object({ name: v.string(), runs: v.array(RUN) });

export function seedSummaryLines({ name, runs }: NotableSeeds): string[] {
  const lines = seedFindings(runs).map(({ text, seed }) => `  ${text} See seed ${seed}.`);
  return lines.length === 0 ? [] : [name, ...lines];
}

/** All parts list the same scenarios and rows in the same order. A report of an earlier release lists none. */
export function mergeNotableSeeds(parts: readonly (readonly NotableSeeds[])[]): NotableSeeds[] {
  // Counts from only some of the parts would look like those of all.
  if (parts.some((part) => part.length === 0)) return [];
  return (parts[0] ?? []).map(({ name }, i) => ({ name, runs: parts.flatMap((part) => part[i]?.runs ?? []) }));
}
