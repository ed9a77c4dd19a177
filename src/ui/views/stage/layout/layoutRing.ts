// Places the servers of a cluster, or of one side of a partition, on the ring that makes them largest without overlaps. Lengths
// are in stage units.
import {
  boxesOverlap,
  clamp,
  distance,
  distanceToBox,
  type Point,
  pointOnEllipse,
  translateBox,
} from '../../../figures/geometry.ts';
import { type Extent, labelSide, outlineRadius, serverExtent, serverTextBoxes } from './footprint.ts';
import type { Bounds, LabelSide, RingLayout, RingSlot, ServerFootprint } from './layoutTypes.ts';

/** A server's preferred radius, as fractions of the available height and width. */
const RADIUS_FRACTION = { tall: 0.11, wide: 0.1 };
const RADIUS_RANGE = [28, 52] as const;
/** On a small stage, five or more servers stay small enough to leave room for a verdict between them. */
const CROWDED = { servers: 5, width: 400, height: 250, radiusFraction: 0.095, minRadius: 18 };
/** A smaller server has no space to show its data. */
const MIN_RADIUS = 15;
/** The maximum radius of a server on a ring with many servers. */
const MAX_DENSE_RADIUS = 19;
const DENSE_RADIUS_FRACTION = 0.38;
/** A ring's maximum ratio of height to width, with labels beside the servers and without. */
const MAX_TALL_RATIO = { beside: 1.15, upright: 1.6 };
const WIDE_RATIOS = [1.45, 2.4, Number.POSITIVE_INFINITY];
const DENSE = { tall: 3, wide: 2 };
/** The number of pieces used to measure an ellipse's length. */
const ELLIPSE_SAMPLES = 720;

export interface RingOptions {
  /** The maximum radius of a server. */
  readonly radius: number;
  readonly fontSize: number;
  /** Labels go only above and below the servers. */
  readonly upright: boolean;
  /** A narrow stage has no room for verdicts around the ring, so the ring makes room inside. */
  readonly fillsWidth?: boolean;
}

/** A single server gets a larger radius. */
export function preferredServerRadius(count: number, { left, right, top, bottom }: Bounds): number {
  if (count >= CROWDED.servers && right - left < CROWDED.width && bottom - top < CROWDED.height)
    return Math.max(CROWDED.minRadius, Math.round((bottom - top) * CROWDED.radiusFraction));
  const radius = clamp(
    Math.min((bottom - top) * RADIUS_FRACTION.tall, (right - left) * RADIUS_FRACTION.wide),
    ...RADIUS_RANGE,
  );
  return Math.round(count === 1 ? radius * 1.4 : radius);
}

/** A candidate layout. `units` are the positions on a ring of radius 1. The layout's score is the radius times `merit`. */
interface Arrangement {
  readonly units: readonly Point[];
  readonly labels: readonly LabelSide[];
  readonly isBrief: boolean;
  readonly merit: number;
}

/** Returns the layouts to try: a ring, a ring turned by half a step, and a zigzag, each with several label positions. */
function arrangements(count: number, upright: boolean): Arrangement[] {
  const turned = (by: number) => Array.from({ length: count }, (_, i) => (2 * Math.PI * (i + by)) / count);
  const zigzag = Array.from({ length: count }, (_, i) => ({ x: (2 * i) / (count - 1) - 1, y: i % 2 === 0 ? -1 : 1 }));
  // A label above a server at 3 or 9 o'clock would cover the link to its neighbour.
  const isSquare = upright && count % 4 === 0;
  const shapes = [
    { units: turned(0).map(onUnitCircle), merit: 1 },
    ...(count > 1 ? [{ units: turned(-0.5).map(onUnitCircle), merit: isSquare ? 1.15 : 0.9 }] : []),
    ...(count > 2 ? [{ units: zigzag, merit: 0.4 }] : []),
  ];
  return shapes.flatMap(({ units, merit }) => {
    const outside = (isUpright: boolean) => units.map(({ x, y }) => labelSide(Math.atan2(x, -y), isUpright));
    const above = units.map((): LabelSide => 'above');
    return [
      ...(upright ? [] : [{ units, labels: outside(false), isBrief: false, merit }]),
      { units, labels: outside(true), isBrief: false, merit: merit * 0.95 },
      { units, labels: outside(true), isBrief: true, merit: merit * 0.84 },
      { units, labels: above, isBrief: false, merit: merit * 0.82 },
      { units, labels: above, isBrief: true, merit: merit * 0.74 },
    ];
  });
}

const onUnitCircle = (angle: number): Point => pointOnEllipse({ x: 0, y: 0 }, 1, 1, angle);

/** Returns the best ring of `count` servers, centred in the bounds, or null if the servers don't fit. */
export function layoutRing(count: number, bounds: Bounds, options: RingOptions): RingLayout | null {
  let [best, max]: [RingLayout | null, number] = [null, 0];
  for (const arrangement of arrangements(count, options.upright)) {
    for (let radius = options.radius; radius >= MIN_RADIUS && radius * arrangement.merit > max; radius--) {
      const ring = fitArrangement(arrangement, bounds, radius, options);
      const score = ring ? radius * arrangement.merit * spacingScore(ring) : 0;
      if (score > max) [best, max] = [ring, score];
    }
  }
  return best;
}

/** Returns 1 if neighbours are far enough apart to show messages well, and down to 0.7 if they are close. */
function spacingScore({ seats, radius }: RingLayout): number {
  const gaps = seats.slice(1).map((seat, i) => distance(seat.centre, seats[i]?.centre ?? seat.centre));
  return 0.7 + 0.3 * Math.min(1, ...gaps.map((gap) => gap / (5 * radius)));
}

function fitArrangement(
  { units, labels, isBrief }: Arrangement,
  bounds: Bounds,
  radius: number,
  { fontSize, fillsWidth }: RingOptions,
): RingLayout | null {
  const servers = labels.map((label): ServerFootprint => ({ radius, label, isBrief, dense: false, fontSize }));
  const { across, down } = axes(units, servers.map(serverExtent), bounds);
  if (across.max < 0 || down.max < 0) return null;
  // The limit on the ring's height keeps two servers close enough to be seen together.
  const ry = Math.min(
    down.max,
    across.max * (labels.includes('left') ? MAX_TALL_RATIO.beside : MAX_TALL_RATIO.upright),
    radius * (units.length > 2 ? 5 : 3),
  );
  for (const wide of fillsWidth && units.length > 2 ? [Number.POSITIVE_INFINITY] : WIDE_RATIOS) {
    const rx = Math.min(across.max, Math.max(ry, 2 * radius) * wide);
    const centre = { x: across.middle(rx), y: down.middle(ry) };
    const seats = servers.map((server, i) => {
      const { x = 0, y = 0 } = units[i] ?? {};
      return { ...server, centre: { x: centre.x + x * rx, y: centre.y + y * ry } };
    });
    // While the ring can still widen, it asks for a larger gap between servers.
    const gap = rx < across.max ? 2 * radius : Math.max(18, 1.8 * radius - 18);
    if (seats.every((a, i) => seats.slice(i + 1).every((b) => isClear(a, b, gap))))
      return { centre, rx, ry, radius, seats };
  }
  return null;
}

/** Whether two servers are at least `gap` apart, and no text of either overlaps the other server. */
function isClear(a: RingSlot, b: RingSlot, gap: number): boolean {
  if (distance(a.centre, b.centre) < a.radius + b.radius + gap) return false;
  const textsOf = (seat: RingSlot) => serverTextBoxes(seat).map((box) => translateBox(box, seat.centre));
  const [ours, theirs] = [textsOf(a), textsOf(b)];
  return (
    ours.every(
      (box) => distanceToBox(b.centre, box) > outlineRadius(b.radius) && !theirs.some((it) => boxesOverlap(box, it)),
    ) && theirs.every((box) => distanceToBox(a.centre, box) > outlineRadius(a.radius))
  );
}

/** Places small servers evenly on a ring. Used for many servers, or when `layoutRing` finds no fit. */
export function layoutDenseRing(count: number, bounds: Bounds, { radius: max, fontSize }: RingOptions): RingLayout {
  const preferred = Math.min(max, MAX_DENSE_RADIUS);
  const footprint = (angle: number, radius: number): ServerFootprint => {
    return { radius, label: labelSide(angle, false), isBrief: true, dense: true, fontSize };
  };
  const angles = anglesOn({ rx: 1, ry: 1 }, count);
  const extents = angles.map((angle) => serverExtent(footprint(angle, preferred)));
  const { across, down } = axes(angles.map(onUnitCircle), extents, bounds);
  // Two servers stand above each other, so they don't limit the width of their ring.
  const widest = Math.min(across.max, (bounds.right - bounds.left) / 2);
  const [rxMost, ryMost] = [clamp(widest, 16, 40 * count), clamp(down.max, 16, 40 * count)];
  const [rx, ry] = [Math.min(rxMost, ryMost * DENSE.wide), Math.min(ryMost, rxMost * DENSE.tall)];
  const centre = { x: across.middle(rx), y: down.middle(ry) };
  const even = anglesOn({ rx, ry }, count);
  const places = even.map((angle) => pointOnEllipse(centre, rx, ry, angle));
  const gaps = places.map((place, i) => distance(place, places[(i + 1) % count] ?? place)).filter((gap) => gap > 0);
  const radius = Math.min(preferred, Math.max(5, Math.min(...gaps) * DENSE_RADIUS_FRACTION));
  // A name goes in the direction of the ellipse's normal, which on a flat ellipse is mostly up or down.
  const facing = (angle: number) => Math.atan2(Math.sin(angle) * ry, Math.cos(angle) * rx);
  const seats = even.map((angle, i) => ({ ...footprint(facing(angle), radius), centre: places[i] ?? centre }));
  return { centre, rx, ry, radius, seats };
}

/** Returns angles that divide an ellipse into arcs of equal length, starting at 12 o'clock. */
function anglesOn({ rx, ry }: { rx: number; ry: number }, count: number): number[] {
  const turn = (2 * Math.PI) / ELLIPSE_SAMPLES;
  const lengths = Array.from({ length: ELLIPSE_SAMPLES }, (_, i) => {
    const angle = (i + 0.5) * turn;
    return Math.hypot(rx * Math.cos(angle), ry * Math.sin(angle));
  });
  const step = lengths.reduce((sum, length) => sum + length, 0) / count;
  let [part, gone] = [0, 0];
  return Array.from({ length: count }, (_, i) => {
    while (part < ELLIPSE_SAMPLES && gone + (lengths[part] ?? 0) <= i * step) gone += lengths[part++] ?? 0;
    return turn * (part + (i * step - gone) / (lengths[part] ?? 1));
  });
}

function axes(units: readonly Point[], extents: readonly Extent[], bounds: Bounds) {
  const along = (unit: keyof Point, before: keyof Extent, after: keyof Extent) =>
    extents.map((reach, i) => ({ unit: units[i]?.[unit] ?? 0, before: reach[before], after: reach[after] }));
  return {
    across: axis(along('x', 'left', 'right'), bounds.left, bounds.right),
    down: axis(along('y', 'up', 'down'), bounds.top, bounds.bottom),
  };
}

/** A server along one axis: its position in half axes from the centre, and how far it extends before and after that. */
interface AxisExtent {
  readonly unit: number;
  readonly before: number;
  readonly after: number;
}

/** A length larger than any stage. */
const UNBOUNDED = 100_000;

/** Returns the largest half axis that keeps all servers between two edges (negative if none does), and a centring function. */
function axis(servers: readonly AxisExtent[], from: number, to: number) {
  let max = UNBOUNDED;
  for (const first of servers) {
    for (const last of servers) {
      const spare = to - from - first.before - last.after;
      if (last.unit - first.unit > 1e-6) max = Math.min(max, spare / (last.unit - first.unit));
      else if (last.unit - first.unit > -1e-6 && spare < 0) max = -1;
    }
  }
  const middle = (half: number) => {
    const min = Math.min(...servers.map(({ unit, before }) => unit * half - before));
    const furthest = Math.max(...servers.map(({ unit, after }) => unit * half + after));
    return (from + to) / 2 - (servers.length === 0 ? 0 : (min + furthest) / 2);
  };
  return { max, middle };
}
