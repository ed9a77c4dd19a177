// Says whether the network carries a message from one process to another.
import type { NodeId } from '../base/ids.ts';
import { linkRule, type World } from '../world.ts';

/** A link's loss is in thousandths. */
const TOTAL_LOSS = 1000;

/** Whether a message that is sent now can get from one process to the other. Their health is ignored. */
export function canReach(world: World, from: NodeId, to: NodeId): boolean {
  const { cut, loss } = linkRule(world, from, to);
  return !cut && loss < TOTAL_LOSS;
}
