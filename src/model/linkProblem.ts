// Why a link can't be opened, or doesn't lead to the moment that was shared.
import type { Coded, NoValues } from './coded.ts';
import type { StepIndex, Tick } from './ids.ts';

export type LinkProblem = Coded<{
  /** The address is no link at all. */
  none: NoValues;
  'too-long': { length: number; most: number };
  newer: NoValues;
  damaged: { damage: LinkDamage };
  'unknown-revision': { preset: string };
  /** `meant`: those of the `presets` that are near. */
  'unknown-preset': { preset: string; presets: readonly string[]; meant: readonly string[] };
}>;

export type LinkDamage = Coded<{
  cut: NoValues;
  'bad-field': { field: string };
  'text-cut': NoValues;
  'bad-packing': NoValues;
  'text-changed': NoValues;
  'text-too-long': NoValues;
  'no-text': NoValues;
}>;

export type MomentDifference = Coded<{
  'ends-early': { step: StepIndex; end: StepIndex };
  'other-time': { step: StepIndex; shared: Tick; here: Tick };
  'other-state': NoValues;
}>;

export interface MissedMoment {
  readonly difference: MomentDifference;
  /** The engine that made the link, compared with this one. Null: it explains nothing. */
  readonly engine: 'newer' | 'older' | null;
}
