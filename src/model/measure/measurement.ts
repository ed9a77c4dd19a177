// A measurement runs a scenario with many seeds for each row of its `vary` line. One run is a dot.

import type { GroupId, NodeId, StepIndex, Tick } from '../base/ids.ts';
import { countStops, type Director, nextStatement } from '../scenario/director.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { allActions } from '../scenario/walkScript.ts';
import type { World } from '../world.ts';

/** `seeds` is for each row. `steps` is for each run, since some settings never elect a leader. */
export const MEASURE_LIMITS = { rows: 12, seeds: 10_000, steps: 50_000 } as const;

/** One run of a chart. Rows count from 0. */
export interface DotName {
  readonly row: number;
  readonly seed: number;
}

export interface RunMoment {
  readonly step: StepIndex;
  readonly at: Tick;
}

/** A broken guarantee or a failed line, in a run that has failed. The moment of a failed `await` is when its wait began. */
export type RunFault =
  { readonly invariant: string; readonly moment: RunMoment } | { readonly line: number; readonly moment?: RunMoment };

/** Why a fault that hit its message may have tested nothing. */
export const MISSES = ['never-arrived', 'overtaken', 'lost-anyway', 'after-checks'] as const;
export type Miss = (typeof MISSES)[number];

export interface MissedFault {
  readonly line: number;
  readonly miss: Miss;
}

/** What is kept of one run. */
export interface Dot {
  readonly seed: number;
  /** The last value of each measure. Null if its line didn't run, or if the run didn't finish. */
  readonly values: Readonly<Record<string, number | null>>;
  /** The step in which each value was measured. */
  readonly measuredAt: Readonly<Record<string, StepIndex>>;
  /** Why the run didn't finish: a line waited in vain, or the run was stopped. Null if it finished. */
  readonly unfinished: 'timeout' | 'stopped' | null;
  /** The id of the most serious guarantee that the run broke. */
  readonly broken: string | null;
  /** False if an expectation failed, a guarantee broke unexpectedly, or the script reached the limit of steps. */
  readonly ok: boolean;
  /** Absent if nothing has failed. */
  readonly faults?: readonly RunFault[];
  readonly steps: StepIndex;
  /** The lines with a command that ran, but was ignored or met no message in every round. */
  readonly linesWithoutEffect: readonly number[];
  /** Absent if there is none. */
  readonly missedFaults?: readonly MissedFault[];
  /** The lines with a vacuous check. Absent if there is none. */
  readonly vacuousLines?: readonly number[];
  /** The lines with a remark. Absent if there is none. */
  readonly remarkedLines?: readonly number[];
}

/** One term of a dot's run. `at` is when its first candidate appeared. */
export interface DotTerm {
  readonly group: GroupId;
  readonly term: number;
  readonly at: Tick;
  readonly candidates: readonly NodeId[];
  readonly leader: { readonly id: NodeId; readonly at: Tick } | null;
}

/** What happened in the run of one dot. */
export interface DotDetails {
  readonly dot: Dot;
  readonly terms: readonly DotTerm[];
  readonly crashes: readonly { readonly id: NodeId; readonly at: Tick; readonly step: StepIndex }[];
  /** The time of the last step, which is step `dot.steps`. */
  readonly endedAt: Tick;
}

/** The name of a `measure` line. `isTime`: its value is in ms. */
export interface Measure {
  readonly name: string;
  readonly isTime: boolean;
}

/** Returns the measures in the order of the text. An amount is a time if it has `now`, or a variable that is a time. */
export function measuresOf({ script }: Pick<Scenario, 'script'>): Measure[] {
  const times = new Map<string, boolean>();
  const measures = new Map<string, Measure>();
  for (const action of allActions(script)) {
    if (action.do !== 'let') continue;
    const { name, amount, isMeasured } = action;
    const isTime = (amount ?? []).some(({ quantity }) =>
      quantity.kind === 'name' ? times.get(quantity.name) : quantity.kind === 'now',
    );
    times.set(name, isTime);
    if (isMeasured) measures.set(name, { name, isTime });
  }
  return [...measures.values()];
}

/** Returns what the step to this world has measured, or null. `before` is the director before that step. */
export function valueMeasured(before: Director, { director, script }: World): { name: string; value: number } | null {
  const action = director.names === before.names ? null : nextStatement(before, script)?.action;
  if (action?.do !== 'let' || !action.isMeasured) return null;
  return { name: action.name, value: director.names[action.name] as number };
}

/** Returns the label of each row. A scenario without `vary` has one row, whose label is empty. */
export function rowLabels({ rows }: Pick<Scenario, 'rows'>): string[] {
  return rows?.map(({ label }) => label) ?? [''];
}

/** A lesson has no chart, because it waits for its reader. */
export const hasChart = ({ script }: Pick<Scenario, 'script'>): boolean =>
  measuresOf({ script }).length > 0 && countStops(script) === 0;
