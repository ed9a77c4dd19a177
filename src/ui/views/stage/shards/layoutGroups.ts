// Lays out several Raft groups. Each group gets a panel with its name at the top, its shards, and its ring of servers.
import { type Box, clamp, direction, distance, type Point, pointOnEllipse, round } from '../../../figures/geometry.ts';
import type { Bounds, GroupPanelLayout, GroupRing, GroupServers } from '../layout/layoutTypes.ts';

/** The gap between two panels. */
const GAP = 8;
const PAD = 6;
/** The height of the line with the group's name. */
const TITLE_HEIGHT = 26;
/** The minimum and maximum radius of a server. */
const RADIUS_RANGE = [3.5, 24] as const;
/** From this radius on, a server has room for its name. */
export const MIN_RADIUS_FOR_NAME = 9.5;
/** A server's maximum radius as a fraction of the distance to its neighbour. */
const MAX_RADIUS_FRACTION = 0.36;
/** The room around a server for its timer. */
const RIM = 4;
/** A larger server or shelf doesn't make a layout better. */
const AMPLE = { radius: 14, width: 100, height: 110 };
/** The shares of a panel that its shelf of shards may take. */
const SHELF_SHARES = [0.56, 0.45, 0.3];
/** The gap between a server and the line that joins its two neighbours. */
const CLEARANCE = 1;
/** A ring's maximum ratio of height to width. */
const MAX_TALL_RATIO = 1.45;
const MAX_WIDE_RATIO = 1.7;
const ALLOWED_RX = 54;

interface Arrangement {
  readonly rings: readonly GroupRing[];
  readonly radius: number;
}

interface Shelf {
  readonly share: number;
  /** The shards are at the left of the servers, and not above them. */
  readonly isBeside: boolean;
}

const SHELVES: readonly Shelf[] = [false, true].flatMap((isBeside) =>
  SHELF_SHARES.map((share) => ({ share, isBeside })),
);

/** Arranges the groups' panels in the grid that suits servers and shards best. All servers get the same size. */
export function layoutGroups(groups: readonly GroupServers[], bounds: Bounds): Arrangement {
  const arranged = SHELVES.flatMap((shelf) => groups.map((_, i) => arrange(groups, bounds, groups.length - i, shelf)));
  const best = arranged.reduce((found, next) => (meritOf(next) > meritOf(found) + 0.01 ? next : found));
  const radius = clamp(best.radius, ...RADIUS_RANGE);
  return { rings: best.rings.map((ring) => ({ ...ring, radius })), radius };
}

/** Servers that overlap, or are too small for their names, count more than the room for the shards. */
function meritOf({ rings, radius }: Arrangement): number {
  if (radius < RADIUS_RANGE[0]) return radius - RADIUS_RANGE[1];
  const { width = 0, height = 0 } = rings[0]?.panel?.shelf ?? {};
  const room = Math.min(1, width / AMPLE.width) ** 2 * Math.min(1, height / AMPLE.height);
  return Math.min(radius, AMPLE.radius) * Math.sqrt(room) * (radius < MIN_RADIUS_FOR_NAME ? 0.5 : 1);
}

function arrange(groups: readonly GroupServers[], bounds: Bounds, columns: number, shelf: Shelf): Arrangement {
  const rows = Math.ceil(groups.length / columns);
  const [wide, tall] = [Math.max(1, bounds.right - bounds.left), Math.max(1, bounds.bottom - bounds.top)];
  const cell = { width: wide / columns, height: tall / rows };
  const rings = groups.map((group, i) => {
    const row = Math.floor(i / columns);
    // A shorter last row is centred.
    const inRow = Math.min(columns, groups.length - row * columns);
    const left = bounds.left + (wide - inRow * cell.width) / 2 + (i - row * columns) * cell.width;
    const top = bounds.top + row * cell.height;
    const box = {
      x: left + GAP / 2,
      y: top + GAP / 2,
      width: Math.max(1, cell.width - GAP),
      height: Math.max(1, cell.height - GAP),
    };
    return ringOn(group, box, shelf);
  });
  return { rings, radius: Math.min(...rings.map((ring) => ring.radius)) };
}

function ringOn({ group, ids }: GroupServers, box: Box, { share, isBeside }: Shelf): GroupRing {
  const [x, y] = [box.x + PAD, box.y + TITLE_HEIGHT];
  const [width, height] = [Math.max(0, box.width - 2 * PAD), Math.max(0, box.height - TITLE_HEIGHT - PAD)];
  const shelf = isBeside ? { x, y, width: width * share, height } : { x, y, width, height: height * share };
  const panel: GroupPanelLayout = { box, name: { x, y: box.y + TITLE_HEIGHT / 2 }, line: width, shelf };
  const bounds = {
    left: isBeside ? x + shelf.width : x,
    right: x + width + (isBeside ? PAD : 0),
    top: isBeside ? y : y + shelf.height + 2,
    bottom: box.y + box.height - PAD / 2,
  };
  return { group, ids, panel, ...largestRing(ids.length, bounds) };
}

/** Returns the ring with the largest servers that fit. If nothing fits, the radius is below the minimum. */
function largestRing(count: number, bounds: Bounds): Pick<GroupRing, 'centre' | 'rx' | 'ry' | 'radius'> {
  let [radius, tooLarge]: [number, number] = [RADIUS_RANGE[0], RADIUS_RANGE[1] + 0.5];
  // A binary search, in steps of half a unit.
  while (tooLarge - radius > 0.5) {
    const middle = Math.floor(radius + tooLarge) / 2;
    const tried = ellipseIn(count, bounds, middle);
    if (tried.spare < 0 || middle > largestOn(count, tried)) tooLarge = middle;
    else radius = middle;
  }
  const ring = ellipseIn(count, bounds, radius);
  return { ...ring, radius: Math.min(radius, largestOn(count, ring), radius + ring.spare) };
}

/** Returns the largest server radius at which no server touches a neighbour or the line between its neighbours. */
function largestOn(count: number, { centre, rx, ry }: Pick<GroupRing, 'centre' | 'rx' | 'ry'>): number {
  const places = anglesOf(count).map((angle) => pointOnEllipse(centre, rx, ry, angle));
  const after = (i: number) => places[i % count] ?? centre;
  const gaps = places.map((place, i) =>
    count > 1 ? distance(place, after(i + 1)) * MAX_RADIUS_FRACTION : RADIUS_RANGE[1],
  );
  const ways = places.map((place, i) =>
    count > 2 ? fromLine(after(i + 1), place, after(i + 2)) - CLEARANCE : RADIUS_RANGE[1],
  );
  return Math.min(...gaps, ...ways);
}

/** Returns the distance from a point to the infinite line through `a` and `b`. */
function fromLine(point: Point, a: Point, b: Point): number {
  const { x, y } = direction(a, b);
  return Math.abs((point.x - a.x) * y - (point.y - a.y) * x);
}

/** Returns the largest ellipse that keeps servers of radius `size` within the bounds. */
function ellipseIn(count: number, bounds: Bounds, size: number) {
  const [wide, tall] = [bounds.right - bounds.left, bounds.bottom - bounds.top];
  const angles = anglesOf(count);
  const lowest = Math.max(0, ...angles.map((angle) => -Math.cos(angle)));
  const widest = Math.max(0.5, ...angles.map((angle) => Math.sin(angle)));
  const [high, broad] = [tall - 2 * (size + RIM), wide / 2 - size - RIM];
  // A single server is centred.
  if (count === 1) return { centre: middleOf(bounds), rx: size, ry: size, spare: Math.min(high, broad) };
  const [ry, rx] = [Math.max(4, high / (1 + lowest)), Math.max(6, broad / widest)];
  const [flat, narrow] = [Math.min(ry, rx * MAX_TALL_RATIO), Math.min(rx, Math.max(ry * MAX_WIDE_RATIO, ALLOWED_RX))];
  const middle = bounds.top + RIM + size + flat + Math.max(0, high - flat * (1 + lowest)) / 2;
  return {
    centre: { x: (bounds.left + bounds.right) / 2, y: middle },
    rx: narrow,
    ry: flat,
    spare: Math.min(high, broad),
  };
}

function middleOf({ left, right, top, bottom }: Bounds): Point {
  return { x: (left + right) / 2, y: (top + bottom) / 2 };
}

function anglesOf(count: number): number[] {
  return Array.from({ length: count }, (_, i) => (2 * Math.PI * i) / count);
}

/** Returns the SVG path of a ring. With an odd number of servers it is open at the bottom, where it could leave the panel. */
export function ringOutlinePath({ ids, centre, rx, ry }: Pick<GroupRing, 'ids' | 'centre' | 'rx' | 'ry'>): string {
  const isOpen = ids.length % 2 === 1 && ids.length > 1;
  const ends = isOpen ? [(ids.length + 1) / 2, (ids.length - 1) / 2] : [ids.length / 2, 0];
  const [from, to] = ends.map((place) => pointOnEllipse(centre, rx, ry, (2 * Math.PI * place) / ids.length));
  if (!from || !to) return '';
  const there = `M${round(from.x)} ${round(from.y)}A${round(rx)} ${round(ry)} 0 ${isOpen ? 1 : 0} 1 ${round(to.x)} ${round(to.y)}`;
  return isOpen ? there : `${there}A${round(rx)} ${round(ry)} 0 0 1 ${round(from.x)} ${round(from.y)}Z`;
}
