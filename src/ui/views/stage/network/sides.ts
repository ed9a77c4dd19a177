// Describes a network partition for the layout, and computes the outline around a set of servers.
import { polygonHull } from 'd3-polygon';
import type { NodeId } from '../../../../model/base/ids.ts';
import { isCutBothWays, partitionSides } from '../../../../model/network/sides.ts';
import type { World } from '../../../../model/world.ts';
import {
  closedPath,
  distance,
  distanceToLine,
  openPath,
  type Point,
  pointOnEllipse,
} from '../../../figures/geometry.ts';
import { outlineRadius } from '../layout/footprint.ts';
import type { NetworkPartition, PartitionSide, ServerPlace, StageLayout } from '../layout/layoutTypes.ts';

/** The part of a world that says which processes can reach each other. */
export type NetworkState = Pick<World, 'setup' | 'link' | 'links' | 'unplugged'>;

/** Returns null if the servers aren't partitioned. */
export function networkPartitionOf(
  network: NetworkState,
  servers: readonly NodeId[],
  clerks: readonly NodeId[],
): NetworkPartition | null {
  const sides = partitionSides(network, servers);
  if (sides.length < 2) return null;
  const reachedBy = (clerk: NodeId) =>
    sides.flatMap((side) => side.find((id) => !isCutBothWays(network, clerk, id)) ?? []);
  return { sides, clerks: Object.fromEntries(clerks.map((clerk) => [clerk, reachedBy(clerk)])) };
}

/** Whether a side has most servers of a sharded store. Such a side gets no outline, so that the smaller sides stand out. */
export function isMostOfShardedStore({ rings, servers }: StageLayout, side: PartitionSide): boolean {
  return rings.length > 1 && side.length * 2 > servers.length;
}

/** The SVG paths that enclose one side of a partition. */
export interface SideOutline {
  /** One outline for each chain of neighbouring servers. */
  readonly areas: string;
  /** Lines that join the areas. */
  readonly bridges: string;
}

/** An outline never encloses a server of another side. Separate outlines are joined by lines. */
export function sideOutline(layout: StageLayout, side: PartitionSide): SideOutline {
  const chains = neighbourChainsOf(layout, side);
  const others = layout.servers.filter(({ id }) => !side.includes(id)).map(({ centre }) => centre);
  const bridges = chains.slice(1).map((chain, i) => openPath(bridge(chains[i] ?? chain, chain, others, layout.radius)));
  return {
    areas: chains.map((points) => area(points, outlineRadius(layout.radius) + 1)).join(''),
    bridges: bridges.join(''),
  };
}

/** Returns the positions of a side's servers, split into chains of neighbours on their rings. */
function neighbourChainsOf({ rings, servers }: StageLayout, side: PartitionSide): readonly (readonly Point[])[] {
  return rings.flatMap((_, ring) =>
    neighbourChainsOn(
      servers.filter((place) => place.ring === ring),
      side,
    ),
  );
}

function neighbourChainsOn(servers: readonly ServerPlace[], side: PartitionSide): readonly (readonly Point[])[] {
  const isInside = servers.map(({ id }) => side.includes(id));
  // Starts after a server of another side, so that no chain is split where the ring wraps around.
  const start = isInside.indexOf(false) + 1;
  const chains: Point[][] = [];
  let isOpen = false;
  for (let i = 0; i < servers.length; i++) {
    const k = (start + i) % servers.length;
    const place = servers[k];
    if (isInside[k] && place) {
      if (!isOpen) chains.push([]);
      chains.at(-1)?.push(place.centre);
    }
    isOpen = isInside[k] === true;
  }
  return chains;
}

/** Returns the convex hull around neighbouring servers. It contains no other server, because they are on a ring. */
function area(points: readonly Point[], reach: number): string {
  const rims = points.flatMap((centre) =>
    Array.from({ length: 48 }, (_, i): [number, number] => {
      const { x, y } = pointOnEllipse(centre, reach, reach, (i * Math.PI) / 24);
      return [x, y];
    }),
  );
  return closedPath((polygonHull(rims) ?? []).map(([x, y]) => ({ x, y })));
}

/** Returns the shortest line between two chains of servers, preferring lines that cross no server of another side. */
function bridge(
  from: readonly Point[],
  to: readonly Point[],
  outsiders: readonly Point[],
  radius: number,
): readonly Point[] {
  const isBlocked = (a: Point, b: Point) => outsiders.some((outsider) => distanceToLine(outsider, a, b) < 1.3 * radius);
  const lines = from.flatMap((a) =>
    to.map((b) => ({ ends: [a, b], isBlocked: isBlocked(a, b), length: distance(a, b) })),
  );
  lines.sort((one, other) => Number(one.isBlocked) - Number(other.isBlocked) || one.length - other.length);
  return lines[0]?.ends ?? [];
}
