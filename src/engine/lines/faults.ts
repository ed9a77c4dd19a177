// Lists the faults that a command could repair.
import type { LinkId, NodeId } from '../../model/base/ids.ts';
import { TOTAL_LOSS } from '../../model/network/reach.ts';
import { cutLinkIds, type World } from '../../model/world.ts';

export interface Faults {
  readonly cuts: readonly LinkId[];
  readonly unplugged: readonly NodeId[];
  /** The links that lose more than `usualLoss`. */
  readonly lossy: readonly LinkId[];
  /** The loss that all links share. It's the network's nature, and only a fault if `losesAll`. */
  readonly usualLoss: number;
  readonly losesAll: boolean;
  readonly down: readonly NodeId[];
  readonly paused: readonly NodeId[];
}

/** The labs' network ignores a link's loss, so that is no fault there. */
export function listFaults(world: World): Faults {
  const { link, links, labrpc, nodes, unplugged } = world;
  return {
    cuts: cutLinkIds(world),
    unplugged,
    lossy: labrpc ? [] : Object.keys(links).filter((id) => (links[id]?.loss ?? 0) > link.loss),
    usualLoss: link.loss,
    losesAll: !labrpc && link.loss === TOTAL_LOSS,
    down: nodes.filter(({ health }) => health === 'down').map(({ id }) => id),
    paused: nodes.filter(({ health }) => health === 'paused').map(({ id }) => id),
  };
}

/** Returns those of the `earlier` faults that are still there `later`. */
export function lastingFaults(earlier: Faults, later: Faults): Faults {
  const inBoth = (kind: 'cuts' | 'unplugged' | 'lossy' | 'down' | 'paused'): string[] => {
    const remaining = new Set(later[kind]);
    return earlier[kind].filter((id) => remaining.has(id));
  };
  return {
    cuts: inBoth('cuts'),
    unplugged: inBoth('unplugged'),
    lossy: inBoth('lossy'),
    usualLoss: earlier.usualLoss,
    losesAll: earlier.losesAll && later.losesAll,
    down: inBoth('down'),
    paused: inBoth('paused'),
  };
}
