// What the search looks for: a broken invariant, a non-linearizable history, a stuck cluster, or the user's goal.

import { toArray } from '../../model/base/list.ts';
import { isKvRead } from '../../model/kv/opTraits.ts';
import { type InvariantId, sortBySeverity } from '../../model/raft/invariants.ts';
import type { World } from '../../model/world.ts';
import { decideLinearizability } from '../history/linearizability.ts';
import { simulateRecovery } from './liveness.ts';

/**
 * What a search found. `stuck` means that the cluster doesn't recover after the faults end. `goal` means that the searched
 * condition became true.
 */
export type SearchFailure = InvariantId | 'linearizable' | 'stuck' | 'goal';

/** The candidate budget of the linearizability check. The search's short histories never need this many. */
const JUDGE_BUDGET = 100_000;

/** Returns the most serious invariant broken since `start`, or null. */
export function brokenInvariant(start: World, world: World): SearchFailure | null {
  const [worst] = sortBySeverity(world.ghost.violations.slice(start.ghost.violations.length));
  return (worst?.invariant as InvariantId | undefined) ?? null;
}

/** Returns `linearizable` if the history is not linearizable, otherwise null. Only histories with a read are checked. */
export function linearizabilityFailure({ operations }: World): SearchFailure | null {
  if (operations.size < 2) return null;
  const calls = toArray(operations);
  if (!calls.some(({ op, returnedAt }) => isKvRead(op) && returnedAt !== null)) return null;
  return decideLinearizability(calls, JUDGE_BUDGET).verdict === 'illegal' ? 'linearizable' : null;
}

/** Whether the step from `before` to `world` shows the failure. `isOver` is true at the end of the run. */
export type FailureTest = (world: World, before: World, isOver: boolean) => boolean;

/** Whether the goal has just become true. So "no leader" matches losing a leader, not the start of a run. */
export const becomesTrue = (goal: (world: World) => boolean, world: World, before: World) =>
  goal(world) && !goal(before);

/** Returns the test for one failure in runs that begin at `start`. */
export function createFailureTest(
  start: World,
  failure: SearchFailure,
  goal: ((world: World) => boolean) | null,
): FailureTest {
  if (failure === 'goal') return (world, before) => goal !== null && becomesTrue(goal, world, before);
  if (failure === 'stuck') return (world, _, isOver) => isOver && !simulateRecovery(world).isGood;
  const known = start.ghost.violations.length;
  if (failure !== 'linearizable')
    return ({ ghost }) => ghost.violations.some(({ invariant }, i) => i >= known && invariant === failure);
  let judged = start.operations;
  let isBroken = false;
  return (world) => {
    if (world.operations !== judged) isBroken = linearizabilityFailure(world) !== null;
    judged = world.operations;
    return isBroken;
  };
}
