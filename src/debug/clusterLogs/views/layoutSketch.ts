// Places a sketch of a cluster on the stage's ring, with room for long names. Lengths are in stage units.

import {
  type Box,
  boxesOverlap,
  type CubicCurve,
  clamp,
  expandBox,
  type Point,
  pointOnCubic,
  translateBox,
} from '../../../ui/figures/geometry.ts';
import type { Size } from '../../../ui/theme/sizes.ts';
import { textWidth, truncateToWidth } from '../../../ui/theme/textWidth.ts';
import { curveBetweenServers } from '../../../ui/views/stage/layout/curves.ts';
import { badgeHeight, serverFigureBox, serverLabelBox } from '../../../ui/views/stage/layout/footprint.ts';
import { labelSpace } from '../../../ui/views/stage/layout/labelSpace.ts';
import { layoutStage } from '../../../ui/views/stage/layout/layoutStage.ts';
import type { ServerPlace, StageLayout } from '../../../ui/views/stage/layout/layoutTypes.ts';
import type { ClusterSketch, SketchedServer } from './clusterSketch.ts';

/** On a stage of this width, names stand above and below the servers, where they have the most room. */
const WIDTH = 400;
/** The stage's height for one server, two servers, and so on. */
const HEIGHTS = [140, 250, 270, 320, 340];
const MAX_HEIGHT = 400;
export const SKETCH_FONT_SIZE = 12;
export const SKETCH_LINE_HEIGHT = 14;
const NAME_FONT = { weight: 650 };
const MAX_NAME_LINES = 4;
const LINK_GAP = 5;
/** The places to try for a cut's mark, as fractions of its link. */
const MARK_SHARES = [0.5, 0.38, 0.62, 0.28, 0.72];
const MARK_RADIUS = 9;

export interface PlacedServer {
  readonly server: SketchedServer;
  readonly place: ServerPlace;
  readonly nameLines: readonly string[];
  /** The box of the name and the remark. */
  readonly label: Box;
}

export interface PlacedCut {
  readonly key: string;
  /** It runs from the sender to the receiver. */
  readonly curve: CubicCurve;
  readonly isBothWays: boolean;
  readonly mark: Point;
  /** The errors, which stand below the mark. Empty if there is no room. */
  readonly labels: readonly string[];
}

export interface SketchLayout {
  readonly view: Box;
  readonly servers: readonly PlacedServer[];
  readonly cuts: readonly PlacedCut[];
}

const nameWidth = (text: string) => textWidth(text, SKETCH_FONT_SIZE, NAME_FONT);

/** Breaks a name after its dots and dashes, or anywhere in a part that is too long. */
function wrapName(name: string, width: number): string[] {
  const parts = (name.match(/[^.:/_-]+[.:/_-]*|[.:/_-]+/g) ?? []).flatMap((part) =>
    nameWidth(part) > width ? [...part] : part,
  );
  const lines = [''];
  for (const part of parts) {
    const last = lines.pop() ?? '';
    lines.push(...(last === '' || nameWidth(last + part) <= width ? [last + part] : [last, part]));
  }
  const rest = lines.splice(MAX_NAME_LINES - 1).join('');
  return rest === '' ? lines : [...lines, truncateToWidth(rest, width, SKETCH_FONT_SIZE, NAME_FONT)];
}

function placeServer(layout: StageLayout, place: ServerPlace, server: SketchedServer): PlacedServer {
  const { left, right } = labelSpace(layout, place);
  const nameLines = wrapName(server.name, right - left);
  const width = Math.max(...nameLines.map(nameWidth), textWidth(server.remark, SKETCH_FONT_SIZE));
  const height = SKETCH_LINE_HEIGHT * (nameLines.length + Number(server.remark !== ''));
  const box = serverLabelBox(place) ?? serverFigureBox(place);
  const hasBadgeGap = server.term === null && place.label === 'below' && !place.dense;
  // The label grows away from its server.
  const y =
    place.label === 'above'
      ? box.y + box.height - height
      : box.y - (hasBadgeGap ? badgeHeight(SKETCH_FONT_SIZE) / 2 : 0);
  const x = clamp(box.x + box.width / 2 - width / 2, left, right - width);
  return { server, place, nameLines, label: translateBox({ x, y, width, height }, place.centre) };
}

function errorBox({ mark, labels }: Pick<PlacedCut, 'mark' | 'labels'>): Box {
  const width = Math.max(0, ...labels.map((text) => textWidth(text, SKETCH_FONT_SIZE)));
  return { x: mark.x - width / 2, y: mark.y + MARK_RADIUS, width, height: labels.length * SKETCH_LINE_HEIGHT };
}

/** An error stands on one line if there is room, and else on two. */
function placeCuts(layout: StageLayout, servers: readonly PlacedServer[], { cuts }: ClusterSketch): PlacedCut[] {
  const taken = servers.flatMap(({ place, label }) => [label, translateBox(serverFigureBox(place), place.centre)]);
  const placeOf = (id: string) => servers.find(({ server }) => server.id === id)?.place;
  return cuts.flatMap(({ from, to, label }, i) => {
    const [a, b] = [placeOf(from), placeOf(to)];
    const back = cuts.find((other) => other.from === to && other.to === from);
    if (!a || !b || (back && cuts.indexOf(back) <= i)) return [];
    const curve = curveBetweenServers(layout, a, b, 0, LINK_GAP);
    const errors = [...new Set([label, back?.label ?? label])];
    const free = [errors, errors.flatMap((error) => error.replace(/ (?=\S+$)/, '\n').split('\n'))]
      .flatMap((labels) => MARK_SHARES.map((share) => ({ labels, mark: pointOnCubic(curve, share) })))
      .find((one) => !taken.some((box) => boxesOverlap(box, errorBox(one))));
    const placed = free ?? { labels: [], mark: pointOnCubic(curve, 0.5) };
    taken.push(errorBox(placed), expandBox({ ...placed.mark, width: 0, height: 0 }, MARK_RADIUS));
    return [{ key: `${a.id}>${b.id}`, curve, isBothWays: back !== undefined, ...placed }];
  });
}

export function layoutSketch(sketch: ClusterSketch): SketchLayout {
  // A member's id is users' text, so it isn't used as a key of the layout.
  const ids = sketch.servers.map((_, i) => `n${i + 1}`);
  const size: Size = { width: WIDTH, height: HEIGHTS[ids.length - 1] ?? MAX_HEIGHT };
  const layout = layoutStage([{ group: 0, ids }], [], { ...size, isAlone: true });
  const servers = layout.servers.flatMap((place, i) => {
    const server = sketch.servers[i];
    return server ? placeServer(layout, place, server) : [];
  });
  const boxes = servers.flatMap(({ place, label }) => [label, translateBox(serverFigureBox(place), place.centre)]);
  const top = Math.min(...boxes.map(({ y }) => y)) - LINK_GAP;
  const bottom = Math.max(...boxes.map(({ y, height }) => y + height)) + LINK_GAP;
  return {
    view: { x: 0, y: top, width: WIDTH, height: bottom - top },
    servers,
    cuts: placeCuts(layout, servers, sketch),
  };
}
