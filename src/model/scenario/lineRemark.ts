// A line that parses and runs, but does something other than what its words suggest.
import type { CodedUnion } from '../base/coded.ts';
import type { NodeId } from '../base/ids.ts';

/** All strings are in the scenario language. `instead` is the line to write. */
export type Remark = CodedUnion<{
  /** A partition puts all servers on one side. `emptySide` has selected nobody. */
  'no-cut': { emptySide: string | null; instead: string };
  /** A repair has missed the fault of `nodes`, which remains. */
  'missed-repair': { nodes: readonly NodeId[]; instead: string };
  /** `recover` runs although a majority is running. `instead` is null if there is no fault to repair. */
  'needless-recovery': { instead: string | null };
  /** A `let` has stored nobody, because its `selector` has found no leader. */
  'no-leader-stored': { selector: string; instead: string };
}>;

export interface LineRemark {
  readonly line: number;
  readonly remark: Remark;
}
