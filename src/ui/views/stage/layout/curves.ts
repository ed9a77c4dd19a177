// Computes the curves of links and messages between processes. They avoid names, badges and other servers. Lengths are in stage
// units.
import type { NodeId } from '../../../../model/base/ids.ts';
import {
  type Box,
  bottomEdge,
  type CubicCurve,
  clamp,
  direction,
  distance,
  distanceToBox,
  distanceToLine,
  expandBox,
  lerpPoint,
  offsetPoint,
  type Point,
  pointOnCubic,
  translateBox,
} from '../../../figures/geometry.ts';
import { jobMessageCurve } from '../job/jobCurves.ts';
import { serverLabelBox, serverTextBoxes } from './footprint.ts';
import { cardPlace, messageScale, serverPlace } from './layoutStage.ts';
import type { CardPlace, ServerPlace, StageLayout } from './layoutTypes.ts';

/** The sideways offset of messages from their link, as a fraction of a server's radius. It keeps the two directions apart. */
export const LANE_OFFSET_RATIO = 0.17;
/** The gap between a server and the end of a message's curve: a large message's radius plus a margin. */
const END_GAP = 12;
/** How far a curve between two groups bends to its left, as a fraction of its length. */
const BOW_RATIO = 0.14;
const MAX_BOW = 46;
/** The bends to try around another server, in server radii. The first bend without a collision is used. */
const DETOURS = [0, ...[0.5, 1, 1.5, 2, 2.6, 3.2, 4].flatMap((bow) => [bow, -bow])];

/**
 * Returns a message's curve between two processes. It is a little right of their link, so the two directions don't meet. It is
 * straight if nothing is in the way.
 */
export function messageCurve(layout: StageLayout, from: NodeId, to: NodeId): CubicCurve | null {
  const ofJob = layout.isJob ? jobMessageCurve(layout, from, to) : null;
  if (ofJob) return ofJob;
  const lane = layout.radius * LANE_OFFSET_RATIO;
  const card = cardPlace(layout, from) ?? cardPlace(layout, to);
  const [a, b] = [serverPlace(layout, from), serverPlace(layout, to)];
  if (a && b) return withHeadStart(curveBetweenServers(layout, a, b, lane, END_GAP * messageScale(layout)), layout);
  const server = a ?? b;
  if (card?.kind !== 'clerk' || !server) return null;
  const out = cardToServer(layout, card, server, cardPlace(layout, from) ? lane : -lane);
  return cardPlace(layout, from) ? out : { a: out.d, b: out.c, c: out.b, d: out.a };
}

/** The distance by which a straight curve's start is moved forward: a fraction of its length, and a maximum. */
const HEAD_START = { share: 0.16, max: 30 };

/** Moves a straight curve's start forward, so that the messages of a broadcast don't overlap when they leave. */
function withHeadStart(way: CubicCurve, { walls }: StageLayout): CubicCurve {
  const { a, b, d } = way;
  if (distanceToLine(b, a, d) > 0.01) return way;
  const toWalls = walls.filter(({ x }) => a.x < x !== d.x < x).map(({ x }) => Math.abs(x - a.x) / 3);
  const start = offsetPoint(
    a,
    direction(a, d),
    Math.min(HEAD_START.max, distance(a, d) * HEAD_START.share, ...toWalls),
  );
  return { a: start, b: lerpPoint(start, d, 1 / 3), c: lerpPoint(start, d, 2 / 3), d };
}

/** Returns the curve between two servers, `aside` to the right of the direct line, with `gap` at both ends. */
export function curveBetweenServers(
  layout: StageLayout,
  a: ServerPlace,
  b: ServerPlace,
  aside: number,
  gap: number,
): CubicCurve {
  const towards = direction(a.centre, b.centre);
  const length = distance(a.centre, b.centre);
  // A curve between two groups is bowed, so that its ends are visible and the two directions stay apart.
  const bow = a.ring !== b.ring ? -Math.min(MAX_BOW, BOW_RATIO * length) : layout.dense ? 0 : detour(layout, a, b);
  const pull = (share: number) => offsetPoint(lerpPoint(a.centre, b.centre, share), towards, 0, bow);
  const [out, back] = [direction(a.centre, pull(0.25)), direction(b.centre, pull(0.75))];
  const [first, last] = [exitDistance(a, out, aside, gap), exitDistance(b, back, -aside, gap)];
  // Between close servers the gaps at the ends shrink. Otherwise a message would move backwards.
  const share = Math.min(1, (length - 8) / (first + last));
  const [start, end] = [
    offsetPoint(a.centre, out, first * share, aside),
    offsetPoint(b.centre, back, last * share, -aside),
  ];
  // The ends already make part of the bend. A cubic curve bends 3/4 as far as its control points.
  const gone = distanceToLine(offsetPoint(a.centre, out, (first + last) * share * 0.5), a.centre, b.centre);
  const rest = a.ring !== b.ring ? bow : Math.sign(bow) * Math.max(0, Math.abs(bow) - gone / 0.75);
  const third = (at: number) => offsetPoint(lerpPoint(start, end, at), towards, 0, rest);
  return { a: start, b: third(1 / 3), c: third(2 / 3), d: end };
}

/** Returns how far the link between two servers bends to its right. Both directions get the same curve. */
function detour(layout: StageLayout, a: ServerPlace, b: ServerPlace): number {
  if (a.id > b.id) return -detour(layout, b, a);
  const towards = direction(a.centre, b.centre);
  const others = layout.servers.filter((other) => other !== a && other !== b);
  const texts = others.flatMap((other) => serverTextBoxes(other).map((box) => translateBox(box, other.centre)));
  const { width, height } = layout.size;
  let [best, min] = [0, Number.POSITIVE_INFINITY];
  for (const radii of DETOURS) {
    const pull = (share: number) => offsetPoint(lerpPoint(a.centre, b.centre, share), towards, 0, radii * a.radius);
    const curve = { a: a.centre, b: pull(0.25), c: pull(0.75), d: b.centre };
    // Leaving the stage costs most, then crossing a server, then crossing a text.
    let cost = 0;
    for (let i = 2; i < 19; i++) {
      const at = pointOnCubic(curve, i / 20);
      if (Math.min(at.x, at.y, width - at.x, height - at.y) < CLEARANCE) cost += 10;
      if (others.some(({ centre, radius }) => distance(at, centre) < radius + CLEARANCE)) cost += 3;
      if (texts.some((box) => distanceToBox(at, box) === 0)) cost += 1;
    }
    if (cost < min) [best, min] = [radii * a.radius, cost];
    if (min === 0) break;
  }
  return best;
}

/** Returns the distance from a server's centre at which a line is `gap` clear of its shape, badge and label. */
function exitDistance(server: ServerPlace, towards: Point, aside: number, gap: number): number {
  // The corners of a leader's square reach further than a circle.
  let far = server.radius * (1 + 0.4 * Math.abs(towards.x * towards.y)) + gap;
  if (server.dense) return far;
  const from = offsetPoint({ x: 0, y: 0 }, towards, 0, aside);
  for (const box of serverTextBoxes(server)) {
    const { x, y, width, height } = expandBox(box, gap * 0.8);
    const across = [(x - from.x) / towards.x, (x + width - from.x) / towards.x];
    const down = [(y - from.y) / towards.y, (y + height - from.y) / towards.y];
    const leaves = Math.min(Math.max(...across), Math.max(...down));
    if (leaves > Math.max(Math.min(...across), Math.min(...down))) far = Math.max(far, leaves);
  }
  return far;
}

/** The distance that curves keep from other servers and from the stage's edges. */
const CLEARANCE = 8;
/** The clearance lost for each twentieth of a curve that crosses a text. The sum is less bad than touching a server. */
const TEXT_PENALTY = 0.1;

/** The shape of a curve from a card, in fractions of its length: the sideways bend and the two control point distances. */
interface Bend {
  readonly bow: number;
  readonly start: number;
  readonly end: number;
  /** For a card below the servers, where the curve starts on the card's top edge, from 0 (left) to 1 (right). */
  readonly door?: number;
  /** The curve first runs level, to pass below a wall. It turns this many server radii to the right of the server. */
  readonly turn?: number;
}

/** The bends to try. The first without a collision is used, or else the bend with the most clearance. */
const BENDS: readonly Bend[] = [0.42, 0.6, 0.25].flatMap((start) =>
  [0.2, 0.4].flatMap((end) =>
    Array.from({ length: 25 }, (_, i) => ({ bow: (i % 2 === 0 ? -i : i + 1) / 40, start, end })),
  ),
);

const BENDS_AT_DOORS: readonly Bend[] = BENDS.flatMap((bend) => [bend, { ...bend, door: 0 }, { ...bend, door: 1 }]);

const BENDS_IN_PARTITION: readonly Bend[] = [
  ...BENDS_AT_DOORS,
  ...[0.4, 0.7, 1].flatMap((end) => [0, -1.5, 1.5, -3, 3, -4.5, 4.5].map((turn) => ({ bow: 0, start: 0, end, turn }))),
];

/** The clearance of a curve that crosses a wall. This is worse than any other collision. */
const WALL_PENALTY = -1000;

/**
 * Returns the curve from a card to a server. It avoids other servers and stays on the stage. If possible, it also avoids the
 * names.
 */
function cardToServer(layout: StageLayout, card: CardPlace, server: ServerPlace, aside: number): CubicCurve {
  const { width, height } = layout.size;
  const others = layout.servers.filter(({ id }) => id !== server.id);
  const texts = [...serverLabelBoxes(layout).map((box) => expandBox(box, MESSAGE_RADIUS)), ...groupHeaderBoxes(layout)];
  const lane = Math.abs(aside);
  let [best, max] = [BENDS[0] as Bend, Number.NEGATIVE_INFINITY];
  const bends = layout.walls.length > 0 ? BENDS_IN_PARTITION : layout.areCardsBelow ? BENDS_AT_DOORS : BENDS;
  // The curve goes around a partition wall, unless the wall reaches down between the card and the server.
  const walls = layout.walls.filter(({ x, bottom }) => bottom < card.y || server.centre.x < x === card.x < x);
  for (const bend of bends) {
    const curve = bowed(layout, card, server, 0, bend);
    let [room, clear] = [CLEARANCE, CLEARANCE];
    for (let i = 1, at = curve.a; i <= 20 && room > max; i++) {
      const before = at;
      at = pointOnCubic(curve, i / 20);
      if (texts.some((box) => distanceToBox(at, box) === 0)) clear -= TEXT_PENALTY;
      // Otherwise, a curve could dive behind its own card just to avoid a name.
      if (layout.areCardsBelow) room = Math.min(room, card.y + 2 * CLEARANCE - at.y);
      room = Math.min(room, at.x - lane, at.y - lane, width - at.x - lane, height - at.y - lane);
      for (const { centre, radius } of others) room = Math.min(room, distance(at, centre) - radius - lane);
      for (const { x, bottom } of walls) {
        if (at.y >= bottom + lane) continue;
        const crosses = at.x < x !== before.x < x || Math.abs(at.x - x) < lane;
        room = Math.min(room, crosses ? WALL_PENALTY : Math.abs(at.x - x) - CLEARANCE);
      }
      room = Math.min(room, clear);
    }
    if (room > max) [best, max] = [bend, room];
    if (max === CLEARANCE) break;
  }
  return bowed(layout, card, server, aside, best);
}

export function serverLabelBoxes({ servers }: Pick<StageLayout, 'servers'>): readonly Box[] {
  return servers.flatMap((server) => {
    const box = serverLabelBox(server);
    return box ? [translateBox(box, server.centre)] : [];
  });
}

/** Returns the boxes of the groups' names and shards. */
function groupHeaderBoxes({ rings }: StageLayout): readonly Box[] {
  return rings.flatMap(({ panel }) => {
    if (!panel) return [];
    const { box, shelf } = panel;
    return [{ x: box.x, y: box.y, width: shelf.x + shelf.width - box.x, height: bottomEdge(shelf) - box.y }];
  });
}

/** A message extends this far to each side of its curve. */
const MESSAGE_RADIUS = 6;

/** The minimum distance from a card's corner to a curve that leaves its top edge. */
const CARD_INSET = 8;

/**
 * Returns a curve that leaves a card at a right angle and ends at a server's edge. From a card below the ring, it starts as near
 * the middle as possible, to pass between the names.
 */
function bowed(layout: StageLayout, card: CardPlace, server: ServerPlace, aside: number, bend: Bend): CubicCurve {
  const isSplit = layout.columns.length > 0 || (layout.rings.length > 1 && !layout.narrow);
  const preferredX =
    bend.door === undefined ? (isSplit ? server.centre.x : layout.size.width / 2) : card.x + bend.door * card.width;
  const door = layout.areCardsBelow
    ? {
        x: clamp(preferredX, card.x + CARD_INSET, card.x + card.width - CARD_INSET) + aside,
        y: card.y,
      }
    : { x: card.x + card.width, y: card.y + card.height / 2 + aside };
  const pull = layout.areCardsBelow ? { x: 0, y: -1 } : { x: 1, y: 0 };
  const reach = Math.hypot(server.centre.x - door.x, server.centre.y - door.y);
  const b =
    bend.turn === undefined
      ? offsetPoint(offsetPoint(door, pull, reach * bend.start), direction(door, server.centre), 0, reach * bend.bow)
      : { x: server.centre.x + bend.turn * server.radius, y: door.y };
  const towards = direction(b, server.centre);
  const end = offsetPoint(
    server.centre,
    towards,
    -Math.min(exitDistance(server, direction(server.centre, b), -aside, END_GAP), reach - END_GAP),
    aside,
  );
  const approach = bend.turn === undefined ? reach : distance(b, end);
  return { a: door, b, c: offsetPoint(end, towards, -approach * bend.end), d: end };
}
