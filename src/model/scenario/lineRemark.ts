// A line that parses and runs, but does something other than what its words suggest.
import type { CodedUnion } from '../base/coded.ts';
import type { NodeId } from '../base/ids.ts';

/** All strings are in the scenario language. `instead` is the line to write. */
export type Remark = { readonly instead: string } & CodedUnion<{
  /** A partition leaves `nodes` alone. If it has two sides of one process each, `cut` would cut only their link. */
  'no-side': { nodes: readonly NodeId[]; cut: string | null };
  /** A partition puts all servers on one side. `emptySide` has selected nobody. */
  'no-cut': { emptySide: string | null };
  /** `rest` in a `cut` includes the `nodes` that the other end names. */
  'cut-apart': { nodes: readonly NodeId[] };
  /** `restart` or `connect` has met only the healthy `nodes`, and not the `faulty` ones. */
  'still-down': { nodes: readonly NodeId[]; faulty: readonly NodeId[] };
  'still-disconnected': { nodes: readonly NodeId[]; faulty: readonly NodeId[] };
  /** `word` selects the `others` of its selection, and also `nodes`. */
  'wider-word': { word: string; others: string; nodes: readonly NodeId[] };
  /** `recover` names the crashed `nodes`, although a majority is running. */
  'needless-recovery': { nodes: readonly NodeId[] };
}>;

export interface LineRemark {
  readonly line: number;
  readonly remark: Remark;
}
