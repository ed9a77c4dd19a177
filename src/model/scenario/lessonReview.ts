// What a lesson's author is told about how it will be graded.
import type { CodedUnion, NoValues } from '../base/coded.ts';
import type { NodeId } from '../base/ids.ts';
import type { Command } from './command.ts';

/** The choice that a run has found to be right. `index` counts from 0. */
export interface RightChoice {
  readonly questionLine: number;
  readonly revealLine: number;
  readonly index: number;
  readonly text: string;
}

export type GoalFlaw = CodedUnion<{
  'needs-no-move': NoValues;
  /** `move` is a part of the solution. */
  'part-wins': { move: Command };
  /** `move` wins with the first of the `refused` servers. `solution` accepts them all, and is null if none works. */
  'click-refused': { refused: readonly NodeId[]; accepted: readonly NodeId[]; move: Command; solution: Command | null };
}>;

export interface GoalWarning {
  readonly line: number;
  readonly flaw: GoalFlaw;
}
