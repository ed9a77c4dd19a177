// Finds the command that was meant, when `heal`, `mend` or `connect` has changed nothing and another kind of fault remains.
import type { NodeId } from '../../model/base/ids.ts';
import type { EventOf } from '../../model/event.ts';
import { cutLinkIds, nodeOf, type World } from '../../model/world.ts';
import { TOTAL_LOSS } from './lateMessages.ts';

type Repair = Pick<EventOf<'CommandPerformed'>, 'command' | 'nodes'>;

const faultCount = ({ links, unplugged }: World): number =>
  Object.values(links).filter(({ cut }) => cut).length + unplugged.length;

export const isRepair = ({ type }: Repair['command']): boolean =>
  type === 'heal' || type === 'mend' || type === 'connect';

export const repairsNothing = ({ command }: Repair, before: World, after: World): boolean =>
  isRepair(command) && faultCount(before) === faultCount(after);

/** A null `link` means all links. `loss` is in thousandths. */
function lossLine(link: string | null, loss: number): string {
  const ends = link?.split('>').join(' > ') ?? ['all', 'all'].join(' <> ');
  return `link ${ends} loss ${loss / 10}%`;
}

/** Returns a line of a script, or null if nothing is wrong with what the repair names. */
export function neededRepair({ command: { type }, nodes }: Repair, world: World): string | null {
  const isNamed = (id: NodeId): boolean => type === 'heal' || nodes.includes(id);
  const isMeant = (link: string): boolean =>
    type === 'mend' ? link.split('>').every(isNamed) : link.split('>').some(isNamed);
  const cuts = cutLinkIds(world).filter(isMeant);
  if (cuts.length > 0) return type === 'mend' && cuts.length === 1 ? `mend ${cuts[0]?.replace('>', ' > ')}` : 'heal';
  const unplugged = world.unplugged.filter(isNamed);
  if (unplugged.length > 0) return `connect ${unplugged.join(' ')}`;
  if (world.link.loss === TOTAL_LOSS) return lossLine(null, 0);
  // A partial loss that all links share is the network's nature, and no fault.
  const [lossy, ...others] = Object.keys(world.links).filter(
    (link) => isMeant(link) && (world.links[link]?.loss ?? 0) > world.link.loss,
  );
  if (lossy) return lossLine(others.length > 0 ? null : lossy, world.link.loss);
  const down = nodes.filter((id) => nodeOf(world, id)?.health === 'down');
  if (down.length > 0) return `restart ${down.join(' ')}`;
  const paused = nodes.filter((id) => nodeOf(world, id)?.health === 'paused');
  return paused.length > 0 ? `resume ${paused.join(' ')}` : null;
}
