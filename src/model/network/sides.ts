// Groups processes into the sides of a network partition, for the picture and the story alike.
import type { NodeId } from '../base/ids.ts';
import { linkRule, type Node } from '../world.ts';
import type { Network } from './reach.ts';

export type Side = readonly NodeId[];

/** Two clients exchange no messages, and neither do two workers. */
export const haveLink = (a: Node, b: Node): boolean => a !== b && (a.kind === 'server' || a.kind !== b.kind);

export function isCutBothWays(network: Network, a: NodeId, b: NodeId): boolean {
  return linkRule(network, a, b).cut && linkRule(network, b, a).cut;
}

/**
 * Returns the connected components of the servers: a single side if there is no partition. One open direction is enough to
 * connect two servers.
 */
export function partitionSides(network: Network, servers: readonly NodeId[]): readonly Side[] {
  const sides: NodeId[][] = [];
  const placed = new Set<NodeId>();
  for (const first of servers) {
    if (placed.has(first)) continue;
    const side = [first];
    placed.add(first);
    for (let i = 0; i < side.length; i++) {
      for (const other of servers) {
        if (placed.has(other) || isCutBothWays(network, side[i] as NodeId, other)) continue;
        side.push(other);
        placed.add(other);
      }
    }
    sides.push(servers.filter((id) => side.includes(id)));
  }
  return sides;
}
