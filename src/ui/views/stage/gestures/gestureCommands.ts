// Turns a drag, a line or a lasso on the stage into a command.
import { polygonContains } from 'd3-polygon';
import type { GroupId, NodeId, ShardId } from '../../../../model/base/ids.ts';
import { CONTROLLER_GROUP } from '../../../../model/kv/shard.ts';
import type { Command, Selector } from '../../../../model/scenario/command.ts';
import { linkRule } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { andList } from '../../../../wording/text/richText.ts';
import { type Box, distance, type Point } from '../../../figures/geometry.ts';
import { processCentre } from '../layout/layoutStage.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import type { NetworkState } from '../network/sides.ts';

/** A command, and the label that previews it during a drag. */
interface Proposal {
  readonly command: Command;
  readonly label: string;
}

/**
 * Returns the command for a drag. The first drag cuts that direction, the second cuts the other direction, and the third restores
 * both. A disconnected server is reconnected.
 */
export function dragProposal(wiring: NetworkState, from: NodeId, to: NodeId): Proposal {
  const [out, back] = [linkRule(wiring, from, to).cut, linkRule(wiring, to, from).cut];
  const ends = (a: NodeId, b: NodeId) => ({ from: [idSelector(a)], to: [idSelector(b)] });
  if (!out) return { command: { type: 'cut', ...ends(from, to), both: false }, label: t`cut ${from} → ${to}` };
  if (!back) return { command: { type: 'cut', ...ends(to, from), both: false }, label: t`also cut ${to} → ${from}` };
  const off = [from, to].filter((id) => wiring.unplugged?.includes(id));
  if (off.length > 0) {
    return { command: { type: 'connect', nodes: off.map(idSelector) }, label: t`reconnect ${andList(off)}` };
  }
  return { command: { type: 'mend', ...ends(from, to), both: true }, label: t`restore ${from} – ${to}` };
}

/**
 * A partition with the given processes on one side and everybody else on the other. The side with more servers comes
 * last, because a server that is added later joins the last side.
 */
export function partitionCommand({ servers, cards }: StageLayout, side: readonly NodeId[]): Command {
  const isLarger = servers.filter(({ id }) => side.includes(id)).length * 2 > servers.length;
  if (!isLarger) return { type: 'partition', sides: [side.map(idSelector), [{ kind: 'rest' }]] };
  const hosts = [...servers, ...cards.filter(({ kind }) => kind !== 'clerk')];
  const others = hosts.map(({ id }) => id).filter((id) => !side.includes(id));
  const sides = others.length > 0 ? [others, side] : [side];
  return { type: 'partition', sides: sides.map((ids) => ids.map(idSelector)) };
}

/** Returns the processes whose centre is inside the lasso, servers first. */
export function processesInLasso(layout: StageLayout, lasso: readonly Point[]): readonly NodeId[] {
  if (lasso.length < 3) return [];
  const polygon = lasso.map(({ x, y }): [number, number] => [x, y]);
  return [...layout.servers, ...layout.cards].flatMap(({ id }) => {
    const centre = processCentre(layout, id);
    return centre && polygonContains(polygon, [centre.x, centre.y]) ? [id] : [];
  });
}

/** A stroke is a line, not a loop, if the distance between its ends is at least this share of its length. */
const MIN_STRAIGHTNESS = 0.75;

export function isLine(stroke: readonly Point[]): boolean {
  const length = stroke.reduce((sum, point, i) => sum + distance(stroke[i - 1] ?? point, point), 0);
  return length > 0 && distance(stroke[0] as Point, stroke.at(-1) as Point) >= MIN_STRAIGHTNESS * length;
}

/** Whether a point is to the left of the straight line through `a` and `b`. */
const isLeftOf = (point: Point, a: Point, b: Point): boolean =>
  (b.x - a.x) * (point.y - a.y) < (b.y - a.y) * (point.x - a.x);

/** Returns the processes on the side of a line that has fewer servers. Empty unless the line goes through the cluster. */
export function processesBesideLine(layout: StageLayout, line: readonly Point[]): readonly NodeId[] {
  const [start, end] = [line[0], line.at(-1)];
  if (!start || !end) return [];
  // What lies between a bent line and the straight one changes sides.
  const inBend = processesInLasso(layout, line);
  const placed = (processes: readonly { readonly id: NodeId }[]) =>
    processes.flatMap(({ id }) => {
      const centre = processCentre(layout, id);
      return centre ? [{ id, centre, isLeft: isLeftOf(centre, start, end) !== inBend.includes(id) }] : [];
    });
  const everybody = placed([...layout.servers, ...layout.cards]);
  const cluster = layout.servers.length > 1 ? placed(layout.servers) : everybody;
  const [left, right] = [cluster.filter(({ isLeft }) => isLeft), cluster.filter(({ isLeft }) => !isLeft)];
  const links = left.flatMap((a) => right.map((b) => [a.centre, b.centre] as const));
  const crossed = links.filter(([a, b]) => isLeftOf(start, a, b) !== isLeftOf(end, a, b));
  if (crossed.length * 2 <= links.length) return [];
  return everybody.filter(({ isLeft }) => isLeft === left.length <= right.length).map(({ id }) => id);
}

/** Returns the process at a point, or null. `tolerance` makes servers easier to hit with a finger. */
export function processAt(layout: StageLayout, { x, y }: Point, tolerance = 8): NodeId | null {
  for (const { id, centre, radius } of layout.servers) {
    if (Math.hypot(x - centre.x, y - centre.y) <= radius + tolerance) return id;
  }
  for (const card of layout.cards) {
    if (x >= card.x && x <= card.x + card.width && y >= card.y && y <= card.y + card.height) return card.id;
  }
  return null;
}

function idSelector(id: NodeId): Selector {
  return { kind: 'id', id };
}

/** The gesture in progress. Positions are in stage units. */
export type Gesture =
  | { readonly kind: 'none' }
  /** A drag from a process. `to` is the process under the pointer. */
  | { readonly kind: 'link'; readonly from: NodeId; readonly at: Point; readonly to: NodeId | null }
  /** A drag of a shard. `to` is the group under the pointer. */
  | { readonly kind: 'shard'; readonly shard: ShardId; readonly at: Point; readonly to: GroupId | null }
  /** A stroke on the background: a line or a loop. `inside` has the processes that it would split off. */
  | { readonly kind: 'lasso'; readonly points: readonly Point[]; readonly inside: readonly NodeId[] }
  /** A finished stroke that waits for confirmation. */
  | { readonly kind: 'ask'; readonly side: readonly NodeId[]; readonly points: readonly Point[]; readonly at: Point };

/** Returns the group whose panel is at a point. The controller can't take a shard, so it doesn't count. */
export function groupAt({ rings }: StageLayout, { x, y }: Point): GroupId | null {
  const isInside = (box: Box): boolean => x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;
  return rings.find(({ group, panel }) => group !== CONTROLLER_GROUP && panel && isInside(panel.box))?.group ?? null;
}
