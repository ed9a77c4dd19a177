// Decides which command a handle offers, and where the handle goes. Lengths are in stage units.
import { nodeOf, type World } from '../../../../model/world.ts';
import { contextMenuFor, findAction, type OfferedAction } from '../../../actions/targets.ts';
import {
  type Box,
  bottomEdge,
  boxesOverlap,
  distance,
  distanceToBox,
  expandBox,
  type Point,
  rightEdge,
  translateBox,
} from '../../../figures/geometry.ts';
import type { Selection } from '../../../store/store.ts';
import type { Size } from '../../../theme/sizes.ts';
import { serverLabelBoxes } from '../layout/curves.ts';
import { serverFigureBox } from '../layout/footprint.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import { type Disc, serverRouteSpace } from '../messages/messageSpace.ts';
import { cardObstacles } from '../verdicts/cardObstacles.ts';

export type HandleTarget = Extract<Selection, { kind: 'node' | 'link' }>;

/** Returns the action of a server's or link's handle, or undefined if none is possible. Repairs come first. */
export function handleAction(world: World, target: HandleTarget): OfferedAction | undefined {
  if (target.kind === 'node' && nodeOf(world, target.id)?.kind !== 'server') return undefined;
  const menu = contextMenuFor(world, target);
  const ids = target.kind === 'node' ? (['restart', 'crash'] as const) : (['mend', 'cut-both'] as const);
  return ids.map((id) => findAction(menu, id)).find((action) => action?.unavailable === null);
}

const MAX_GAP = 70;
/** The distance between the places that are tried. */
const STEP = 4;
/** A server takes clicks a little outside of its outline. */
const SERVER_MARGIN = 5;
/** How much farther a handle would go to keep a stage unit of a server's name, another text, or the routes of messages, free. */
const DETOUR = { name: 10, text: 30, route: 20 };

/**
 * Returns the best place for a handle around `anchor`, or null if there is no room. It's never on the anchor, where the second
 * half of a double click lands, nor on a process or a `taken` place. A server's handle is nearer to it than to any
 * other. If it can, it also avoids routes, labels and `texts`.
 */
export function placeHandle(
  layout: StageLayout,
  anchor: Disc,
  size: Size,
  taken: readonly Disc[],
  texts: readonly Box[],
): Box | null {
  const processes = [
    ...layout.servers.map((server) => expandBox(translateBox(serverFigureBox(server), server.centre), SERVER_MARGIN)),
    ...layout.cards,
  ];
  const isOfServer = layout.servers.some(({ centre }) => distance(centre, anchor) === 0);
  const isNearerToOther = (box: Box): boolean =>
    isOfServer && layout.servers.some(({ centre }) => distanceToBox(centre, box) < distanceToBox(anchor, box));
  const isFree = (box: Box): boolean =>
    isWithin(box, layout.size) && !touches(box, taken) && !overlaps(box, processes) && !isNearerToOther(box);
  const names = serverLabelBoxes(layout);
  const labels = [...cardObstacles(layout, {}), ...texts];
  // A dense stage has thousands of routes, and they leave no gaps.
  const routes = layout.dense || layout.rings.length > 1 ? [] : serverRouteSpace(layout);
  const detour = (box: Box): number =>
    names.reduce((sum, name) => sum + overlapDepth(box, name) * DETOUR.name, 0) +
    (overlaps(box, labels) ? DETOUR.text : 0) +
    (touches(box, routes) ? DETOUR.route : 0);
  let best: { readonly box: Box; readonly cost: number } | null = null;
  for (const { box, away } of placesAround(anchor, size)) {
    if (best && away >= best.cost) break;
    const cost = isFree(box) ? away + detour(box) : Number.POSITIVE_INFINITY;
    if (cost < (best?.cost ?? Number.POSITIVE_INFINITY)) best = { box, cost };
  }
  return best?.box ?? null;
}

/** Returns the places beside the anchor, nearest first. At the same gap, one that is in line with the anchor is nearer. */
function placesAround(anchor: Disc, { width, height }: Size): { readonly box: Box; readonly away: number }[] {
  const offsets = (length: number): number[] => {
    const steps = Math.ceil((anchor.radius + MAX_GAP + length / 2) / STEP);
    return Array.from({ length: 2 * steps + 1 }, (_, i) => (i - steps) * STEP);
  };
  const places = offsets(height).flatMap((dy) =>
    offsets(width).flatMap((dx) => {
      const box = { x: anchor.x + dx - width / 2, y: anchor.y + dy - height / 2, width, height };
      const gap = distanceToBox(anchor, box) - anchor.radius;
      return gap > 0 && gap <= MAX_GAP ? [{ box, away: gap + Math.hypot(dx, dy) / 4 }] : [];
    }),
  );
  return places.sort((a, b) => a.away - b.away);
}

const overlaps = (box: Box, others: readonly Box[]): boolean => others.some((other) => boxesOverlap(box, other));

const overlapDepth = (a: Box, b: Box): number =>
  Math.max(0, Math.min(rightEdge(a) - b.x, rightEdge(b) - a.x, bottomEdge(a) - b.y, bottomEdge(b) - a.y));

const touches = (box: Box, discs: readonly Disc[]): boolean =>
  discs.some((disc) => distanceToBox(disc, box) < disc.radius);

const isWithin = ({ x, y, width, height }: Box, stage: Size): boolean =>
  x >= 1 && y >= 1 && x + width <= stage.width - 1 && y + height <= stage.height - 1;

/** A hand doesn't move in a straight line. */
const WAY_MARGIN = 16;

/** Whether a pointer may be travelling from the anchor to its handle. */
export function isOnWay(at: Point, anchor: Disc, handle: Box): boolean {
  const [x, y] = [Math.min(handle.x, anchor.x - anchor.radius), Math.min(handle.y, anchor.y - anchor.radius)];
  const width = Math.max(handle.x + handle.width, anchor.x + anchor.radius) - x;
  const height = Math.max(handle.y + handle.height, anchor.y + anchor.radius) - y;
  return distanceToBox(at, { x, y, width, height }) <= WAY_MARGIN;
}
