// The ring of a cluster that has the whole stage: the largest ellipse whose servers, with their labels, stay within the room that
// the words and the cards leave. Arithmetic alone; lengths in stage units.
import { clamp, distance, onEllipse, type Point } from '../../figures/geometry.ts';
import type { Box } from './layoutGroups.ts';
import type { Room } from './layoutStage.ts';

/** A server's radius as a share of the room's height and width, and its bounds; among many servers it is small. */
const SHARE = { tall: 0.1, wide: 0.09 };
const RADIUS = [17, 46] as const;
const DENSE_RADIUS = 17;
/** A server's radius is at most this share of the way to its neighbour. */
const NEAR = 0.36;
/** A ring is at most so many times as tall as it is wide, and as wide as it is tall. */
const TALL = 1.3;
const WIDE = 1.5;
const DENSE_WIDE = 2.2;
/** Between two labels. */
const AIR = 4;
/** So many parts of an ellipse are measured. */
const PARTS = 720;
/** The smallest ellipse. */
const LEAST = 24;

/** How a ring is drawn. */
interface RingLook {
  /** Many servers: small shapes and names alone. */
  readonly dense: boolean;
  /** Labels stand above and below the servers alone. */
  readonly upright: boolean;
}

/** The ellipse of so many servers in this room, and the radius of each. It stands in the middle, labels included. */
export function layoutRing(count: number, room: Room, { dense, upright }: RingLook) {
  const [tall, wide] = [Math.max(60, room.bottom - room.top), Math.max(60, room.right - room.left)];
  const wished = dense ? DENSE_RADIUS : clamp(Math.min(tall * SHARE.tall, wide * SHARE.wide), ...RADIUS);
  const angles = anglesOn({ rx: 1, ry: 1 }, count, false);
  const extents = angles.map((angle) => extent(labelSide(angle, upright), wished, dense));
  const [across, down] = [angles.map(Math.sin), angles.map((angle) => -Math.cos(angle))];
  const ryMost = Math.max(LEAST, spread(down, extents, 'up', 'down', tall));
  const rxMost = Math.max(LEAST, spread(across, extents, 'left', 'right', wide));
  const ry = count === 1 ? wished : Math.min(ryMost, rxMost * TALL);
  // Wider than that where two labels stand side by side below it.
  const labels = upright && !dense && count > 2 ? AIR + 2 * (extents[0]?.right ?? 0) : 0;
  const widest = Math.max(ry * (dense ? DENSE_WIDE : WIDE), labels / chord(1, count));
  const rx = count === 1 ? wished : Math.min(rxMost, widest);
  const centre: Point = {
    x: (room.left + room.right) / 2 - middle(across, rx, extents, 'left', 'right'),
    y: (room.top + room.bottom) / 2 - middle(down, ry, extents, 'up', 'down'),
  };
  const places = anglesOn({ rx, ry }, count, dense).map((angle) => onEllipse(centre, rx, ry, angle));
  const gaps = places.map((place, i) => distance(place, places[(i + 1) % count] ?? place)).filter((gap) => gap > 0);
  return { centre, rx, ry, radius: Math.min(wished, Math.max(5, Math.min(...gaps) * NEAR)) };
}

/** From one server to the next on a circle, or between the two that stand side by side at the foot of an ellipse. */
export const chord = (rx: number, count: number): number => 2 * rx * Math.sin(Math.PI / count);

/** Angles of the servers on an ellipse, from 12 o'clock on. `even`: many keep as far apart at its narrow ends as at its broad sides. */
export function anglesOn({ rx, ry }: { rx: number; ry: number }, count: number, even: boolean): number[] {
  const angles = Array.from({ length: count }, (_, i) => (2 * Math.PI * i) / count);
  if (!even) return angles;
  const turn = (2 * Math.PI) / PARTS;
  const lengths = Array.from({ length: PARTS }, (_, i) => {
    const angle = (i + 0.5) * turn;
    return Math.hypot(rx * Math.cos(angle), ry * Math.sin(angle));
  });
  const step = lengths.reduce((sum, length) => sum + length, 0) / count;
  let [part, gone] = [0, 0];
  return angles.map((_, i) => {
    while (part < PARTS && gone + (lengths[part] ?? 0) <= i * step) gone += lengths[part++] ?? 0;
    return turn * (part + (i * step - gone) / (lengths[part] ?? 1));
  });
}

/** The largest half axis: places `units[i]` half axes from the middle, each reaching a little further, fit into `room`. */
function spread(units: number[], extents: Extent[], before: keyof Extent, after: keyof Extent, room: number): number {
  let most = Number.MAX_VALUE;
  units.forEach((from, i) => {
    units.forEach((to, j) => {
      const taken = (extents[i]?.[before] ?? 0) + (extents[j]?.[after] ?? 0);
      if (to - from > 1e-6) most = Math.min(most, (room - taken) / (to - from));
    });
  });
  return most;
}

/** The middle of what such places reach, from the middle of the ellipse. */
function middle(units: number[], axis: number, extents: Extent[], before: keyof Extent, after: keyof Extent): number {
  const least = Math.min(...units.map((unit, i) => unit * axis - (extents[i]?.[before] ?? 0)));
  const most = Math.max(...units.map((unit, i) => unit * axis + (extents[i]?.[after] ?? 0)));
  return units.length === 0 ? 0 : (least + most) / 2;
}

// How much room a server takes with what stands about it: its name, its role and the end of its log, and the rings that tell it
// is picked or alarmed. Arithmetic alone; lengths in stage units, from the server's centre.

/** Where a server's label stands, seen from the server; none: there is no room for it. */
export type LabelSide = 'above' | 'below' | 'left' | 'right' | 'none';

/** How far something reaches to each side. */
interface Extent {
  readonly left: number;
  readonly right: number;
  readonly up: number;
  readonly down: number;
}

/** The width of the words beside a server. */
const WORDS = 88;
/** Half the width of the words above or below a server. */
export const HALF = 46;
/** What stands between the ring of a picked server and its label. */
const GAP = 6;
/** The end of the log, and the line of name and role with its air. */
const STRIP = 5;
const LINE = 17;
/** The lines beside a server, downwards: role, remark, log. */
const LINES = 42;
/** A name alone, of a server among many. */
const NAME = { beside: 36, half: 13, up: 18, down: 19 };

/** The ring about a server that is picked or alarmed: outside the corners of a leader's square. */
export function outline(radius: number): number {
  return radius * 1.2 + 3;
}

/** Where the words beside a server begin: further out than others, because the area of a side reaches out between two servers. */
export function besideStart(radius: number): number {
  return outline(radius) + GAP + 5;
}

/** Where the label above or below a server begins, with the end of the log. */
function labelStart(radius: number): number {
  return outline(radius) + GAP;
}

/** Base line of the words above or below a server, and the upper edge of the end of its log. */
export function labelLines(
  radius: number,
  side: 'above' | 'below',
): { readonly words: number; readonly strip: number } {
  const start = labelStart(radius);
  if (side === 'above') return { words: -(start + STRIP + 5), strip: -(start + STRIP) };
  return { words: start + 10, strip: start + 16 };
}

/** How far a server reaches with its label at that side. */
export function extent(side: LabelSide, radius: number, dense: boolean): Extent {
  const ring = outline(radius) + 2;
  if (dense) {
    const beside = radius + NAME.beside;
    const half = Math.max(ring, NAME.half);
    return {
      left: side === 'left' ? beside : half,
      right: side === 'right' ? beside : half,
      up: side === 'above' ? radius + NAME.up : ring,
      down: side === 'below' ? radius + NAME.down : ring,
    };
  }
  const beside = besideStart(radius) + WORDS;
  const isBeside = side === 'left' || side === 'right';
  const half = isBeside ? ring : Math.max(ring, HALF);
  const over = labelStart(radius) + STRIP + LINE;
  return {
    left: side === 'left' ? beside : half,
    right: side === 'right' ? beside : half,
    up: side === 'above' ? over : ring,
    down: side === 'below' ? over : isBeside ? Math.max(ring, LINES) : ring,
  };
}

/** The part of that which is the label's own; null: it has none. */
export function labelBox(side: LabelSide, radius: number, dense: boolean): Box | null {
  if (side === 'none') return null;
  const { left, right, up, down } = extent(side, radius, dense);
  if (side === 'above' || side === 'below') {
    const start = dense ? radius + 4 : labelStart(radius);
    const half = dense ? NAME.half : HALF;
    const height = (side === 'above' ? up : down) - start;
    return { x: -half, y: side === 'above' ? -up : start, width: 2 * half, height };
  }
  const start = dense ? radius + 4 : besideStart(radius);
  const height = dense ? 16 : 16 + LINES;
  return side === 'left'
    ? { x: -left, y: dense ? -8 : -16, width: left - start, height }
    : { x: start, y: dense ? -8 : -16, width: right - start, height };
}

/** Labels stand outside the ring, so that no link runs through them; `upright`: above or below alone. */
export function labelSide(angle: number, upright: boolean, beside = 0.55): LabelSide {
  const [across, up] = [Math.sin(angle), Math.cos(angle)];
  if (upright || Math.abs(across) < beside) return up > -0.01 ? 'above' : 'below';
  return across > 0 ? 'right' : 'left';
}
