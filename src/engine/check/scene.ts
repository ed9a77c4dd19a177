// What the checks look at: one server that a step touched, as it was and as it is. What is the same object has not changed,
// and is not looked at.
import type { Breach } from '../../model/breach.ts';
import type { Event } from '../../model/event.ts';
import { type Ghost, type GroupHistory, makeHistory, type StoreHistory, type Violation } from '../../model/ghost.ts';
import type { GroupId, LogIndex, NodeId } from '../../model/ids.ts';
import type { InvariantId } from '../../model/invariants.ts';
import { emptyList } from '../../model/list.ts';
import type { Setup } from '../../model/setup.ts';
import type { ServerNode, World } from '../../model/world.ts';
import { initialMachine } from '../machine/machine.ts';

/** One server that a step touched, under judgement. What the checks find and remember is written here. */
export interface Change {
  readonly was: ServerNode;
  readonly is: ServerNode;
  /** The world after the step, and what happened in it. */
  readonly world: World;
  readonly events: readonly Event[];
  /** It has crashed, restarted or been wiped in this step: its memory begins anew from the disk. */
  readonly reborn: boolean;
  /** Its log is as it was through this index. */
  readonly kept: LogIndex;
  /** The last index it has applied, as its events tell so far. */
  applied: LogIndex;
  /** What is remembered of its group. */
  history: GroupHistory;
  /** What is remembered of the sharded store. */
  store: StoreHistory;
  violations: readonly Violation[];
}

/** What is remembered of a group; of one of which nothing is known yet, that. */
export function historyOf(ghost: Ghost, setup: Setup, group: GroupId): GroupHistory {
  return ghost.groups[group] ?? makeHistory(emptyList(), emptyList(), initialMachine(setup, group), emptyList(), {});
}

/** Alarms kept at most: a broken world breaks more and more, and the first ones tell the story. */
export const MOST_VIOLATIONS = 100;

/**
 * Raises an alarm, unless the same one has been raised before. `key` tells apart what is worth telling apart: a term, a
 * server. `breach` is called only for a new alarm.
 */
export function alarm(
  change: Pick<Change, 'is' | 'world' | 'violations'>,
  invariant: InvariantId,
  key: string | number,
  nodes: readonly NodeId[],
  index: LogIndex | null,
  breach: () => Breach,
  because?: Violation,
): void {
  const { is, violations, world } = change;
  if (violations.length >= MOST_VIOLATIONS) return;
  const fullKey = `${is.group}/${key}`;
  if (violations.some((v) => v.invariant === invariant && v.key === fullKey)) return;
  const { step, now } = world;
  const found: Violation = { invariant, key: fullKey, breach: breach(), nodes, index, step, at: now };
  change.violations = [...violations, because ? { ...found, because } : found];
}
