// Says whether the network carries a message from one process to another. Every explanation of a run asks here.
import type { NodeId } from '../base/ids.ts';
import { linkRule, type World } from '../world.ts';
import type { Envelope } from './message.ts';

export type Network = Pick<World, 'setup' | 'link' | 'links' | 'unplugged'>;

/** A link's loss is in thousandths. */
export const TOTAL_LOSS = 1000;

/**
 * Whether a message that is sent now can get from one process to the other. Their health is ignored. The labs' network
 * has its own losses, so a link's loss doesn't count there.
 */
export function canReach(world: Network, from: NodeId, to: NodeId): boolean {
  const { cut, loss } = linkRule(world, from, to);
  return !cut && (loss < TOTAL_LOSS || world.setup.network !== 'plain');
}

/** Whether messages get through in both directions, as a request and its answer must. */
export function canExchange(world: Network, a: NodeId, b: NodeId): boolean {
  return canReach(world, a, b) && canReach(world, b, a);
}

/** Whether a message in flight can arrive over its link as it is now. The labs' network checks only at sending. */
export function canArrive(world: Network, { from, to, received }: Envelope): boolean {
  return world.setup.network !== 'plain' || Boolean(received) || canReach(world, from, to);
}
