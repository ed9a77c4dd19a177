// Finds the command that was meant, when `heal`, `mend` or `connect` has changed nothing and another kind of fault remains.

import type { NodeId } from '../../model/base/ids.ts';
import type { EventOf } from '../../model/event.ts';
import { TOTAL_LOSS } from '../../model/network/reach.ts';
import type { Command, SelectorList } from '../../model/scenario/command.ts';
import { cutLinkIds, nodeOf, type World } from '../../model/world.ts';

type Repair = Pick<EventOf<'CommandPerformed'>, 'command' | 'nodes'>;

const faultCount = ({ links, unplugged }: World): number =>
  Object.values(links).filter(({ cut }) => cut).length + unplugged.length;

export const isRepair = ({ type }: Repair['command']): boolean =>
  type === 'heal' || type === 'mend' || type === 'connect';

export const repairsNothing = ({ command }: Repair, before: World, after: World): boolean =>
  isRepair(command) && faultCount(before) === faultCount(after);

const named = (ids: readonly NodeId[]): SelectorList => ids.map((id) => ({ kind: 'id', id }));

/** Selects the only link of a list or, if it has more or none, all links. */
function endsOf(links: readonly string[]): { from: SelectorList; to: SelectorList; both: boolean } {
  const [from, to] = (links.length === 1 && links[0]?.split('>')) || [];
  return from && to
    ? { from: named([from]), to: named([to]), both: false }
    : { from: [{ kind: 'all' }], to: [{ kind: 'all' }], both: true };
}

const setLoss = (links: readonly string[], loss: number): Command => ({
  type: 'link',
  ...endsOf(links),
  loss,
  duplicate: null,
  latency: null,
});

/** Returns null if nothing is wrong with what the repair names. */
export function neededRepair({ command: { type }, nodes }: Repair, world: World): Command | null {
  const isNamed = (id: NodeId): boolean => type === 'heal' || nodes.includes(id);
  const isMeant = (link: string): boolean =>
    type === 'mend' ? link.split('>').every(isNamed) : link.split('>').some(isNamed);
  const cuts = cutLinkIds(world).filter(isMeant);
  if (cuts.length > 0) return type === 'mend' && cuts.length === 1 ? { type, ...endsOf(cuts) } : { type: 'heal' };
  const unplugged = world.unplugged.filter(isNamed);
  if (unplugged.length > 0) return { type: 'connect', nodes: named(unplugged) };
  if (world.link.loss === TOTAL_LOSS) return setLoss([], 0);
  // A partial loss that all links share is the network's nature, and no fault.
  const lossy = Object.keys(world.links).filter(
    (link) => isMeant(link) && (world.links[link]?.loss ?? 0) > world.link.loss,
  );
  if (lossy.length > 0) return setLoss(lossy, world.link.loss);
  const down = nodes.filter((id) => nodeOf(world, id)?.health === 'down');
  if (down.length > 0) return { type: 'restart', nodes: named(down) };
  const paused = nodes.filter((id) => nodeOf(world, id)?.health === 'paused');
  return paused.length > 0 ? { type: 'resume', nodes: named(paused) } : null;
}
