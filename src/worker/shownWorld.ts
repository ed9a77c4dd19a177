// The world that the page gets. It lacks the hidden spares, so that no view shows a server before it was added.

import type { NodeId } from '../model/base/ids.ts';
import { knownNodes } from '../model/scenario/hiddenSpares.ts';
import type { UserCommand } from '../model/scenario/scenario.ts';
import type { Node, World } from '../model/world.ts';

/**
 * Returns the world as it would be without its hidden spares. `performed` are the user commands so far. A server that
 * the user has added stays, even if a new leader has overwritten its entry. So does one that a message has to be drawn to.
 */
export function shownWorld(world: World, performed: readonly UserCommand[]): World {
  const known = knownNodes(world);
  if (known.length === world.nodes.length) return world;
  const hasMessages = ({ id, received }: Node): boolean =>
    received > 0 || world.bus.some(({ from, to }) => from === id || to === id);
  const nodes = world.nodes.filter((node) => known.includes(node) || hasMessages(node) || wasAdded(node.id, performed));
  const nodeIndex = Object.fromEntries(nodes.map(({ id }, i) => [id, i]));
  const isShown = (id: NodeId): boolean => id in nodeIndex;
  const { setup } = world;
  const omitted = world.nodes.length - nodes.length;
  const hiddenSpares = Math.min(setup.hiddenSpares, setup.spares) - omitted;
  return {
    ...world,
    setup: { ...setup, spares: setup.spares - omitted, hiddenSpares },
    processes: world.processes.filter(({ id }) => isShown(id)),
    nodes,
    nodeIndex,
    links: Object.fromEntries(Object.entries(world.links).filter(([link]) => link.split('>').every(isShown))),
    unplugged: world.unplugged.filter(isShown),
  };
}

const wasAdded = (id: NodeId, performed: readonly UserCommand[]): boolean =>
  performed.some(
    ({ command }) => command.type === 'add' && command.nodes.some((added) => added.kind === 'id' && added.id === id),
  );
