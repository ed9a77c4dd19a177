// Places the boxes, arrows and labels of the roles. Arrows towards the leader are above the boxes, and arrows back are below.
// Lengths are in the figure's units, in which the smallest text is 12 high.
import { t } from '../../../translations/translate.ts';
import { type Box, bottomEdge, clamp, type Point } from '../../figures/geometry.ts';
import type { Size } from '../../theme/sizes.ts';
import { textWidth } from '../../theme/textWidth.ts';
import { PLACE_NAMES, type RoleArrow } from './roleArrows.ts';
import type { Place, RoleName } from './roleMoves.ts';

export interface PlacedArrow extends RoleArrow {
  readonly points: readonly Point[];
  /** Empty if the label isn't drawn. */
  readonly lines: readonly string[];
  /** The middle of the first line. */
  readonly labelAt: Point;
}

export interface RolesLayout {
  readonly boxes: Readonly<Partial<Record<Place, Box>>>;
  readonly arrows: readonly PlacedArrow[];
  readonly fontSize: number;
  /** The room of one server. */
  readonly cell: Size;
  /** Where the last move is told, if the arrows have no room for their labels. */
  readonly caption: Point | null;
}

export interface RolesContent {
  readonly roles: readonly RoleName[];
  readonly arrows: readonly RoleArrow[];
  readonly servers: number;
  readonly hasTerms: boolean;
}

export const LINE_HEIGHT = 1.25;
/** The part of a box that holds its name. */
export const TITLE_HEIGHT = 24;
const BOX_PADDING = 4;
const SHELF_HEIGHT = 34;
const SHELF_WIDTH = 130;
const CAPTION_HEIGHT = 18;
const MAX_WIDTH = 820;
/** From this width on, the figure has larger texts and servers. */
const WIDE = 560;
/** Most servers are followers, and "pre-candidate" is a long word. */
const BOX_WEIGHTS: Readonly<Record<RoleName, number>> = {
  follower: 1.3,
  'pre-candidate': 1.3,
  candidate: 1,
  leader: 0.75,
};

/** With less height than this, the figure has to be scaled down. */
export const MIN_ROLES_HEIGHT = 176;

export function layoutRoles(content: RolesContent, size: Size): RolesLayout {
  return layoutWith(content, size, true) ?? (layoutWith(content, size, false) as RolesLayout);
}

/** Returns null if the labels don't fit. */
function layoutWith(content: RolesContent, { width, height }: Size, hasLabels: boolean): RolesLayout | null {
  const { roles, servers, hasTerms } = content;
  const isWide = width >= WIDE;
  const isRoomy = isWide && height >= 300;
  const fontSize = isRoomy ? 14 : 12;
  const side = isRoomy ? 46 : 32;
  const cell = { width: side, height: side + (hasTerms ? 13 : 0) + (isRoomy ? 8 : 0) };
  // A low and wide pane has the servers that aren't running beside the roles, and others have them below.
  const aside = isWide && height < 240 ? SHELF_WIDTH + 16 : 0;
  const whole = Math.min(MAX_WIDTH, width - aside - (isWide ? 40 : 16));
  const left = (width - aside - whole) / 2;
  const columns = columnsOf(roles, left, whole);
  const bend = isRoomy ? 32 : hasLabels ? 18 : 15;
  const routes = content.arrows.map((arrow) => routeOf(arrow, roles, columns));
  const above = placeAbove(routes, { width, fontSize, bend, hasLabels });
  const below = placeBelow(routes, { width, fontSize, bend, hasLabels });
  const top = Math.max(...above.map(({ reach }) => reach)) + (hasLabels ? 0 : CAPTION_HEIGHT);
  const bottom = Math.max(...below.map(({ reach }) => reach));
  const rest = top + TITLE_HEIGHT + BOX_PADDING + bottom + (aside ? 0 : SHELF_HEIGHT);
  const rowsThatFit = Math.floor((height - rest) / cell.height);
  const rowsWanted = Math.ceil(servers / perRow(columns.follower?.width ?? 0, cell));
  const isTooTight = rowsThatFit < Math.min(rowsWanted, 2) || [...above, ...below].some(({ isCut }) => isCut);
  if (hasLabels && isTooTight) return null;
  const rows = clamp(rowsWanted, 1, rowsThatFit);
  const start = Math.max(0, (height - rest - rows * cell.height) / 2);
  const row = { y: start + top, height: TITLE_HEIGHT + rows * cell.height + BOX_PADDING };
  const floor = row.y + row.height;
  const down = aside
    ? { ...row, x: left + whole + 16, width: SHELF_WIDTH }
    : { x: left, y: floor + bottom, width: whole, height: SHELF_HEIGHT };
  const place = ({ arrow, x1, x2, depth, lines, labelX, labelY }: Bow, y: number): PlacedArrow => ({
    ...arrow,
    points: arrow.from === 'down' ? [depth, 0].map((dy) => ({ x: x2, y: y + dy })) : bowPoints(x1, x2, y, depth),
    lines,
    labelAt: { x: labelX, y: y + labelY },
  });
  return {
    boxes: { ...Object.fromEntries(roles.map((role) => [role, { ...columns[role], ...row }])), down },
    arrows: [...above.map((bow) => place(bow, row.y - 1)), ...below.map((bow) => place(bow, floor + 1))],
    fontSize,
    cell,
    caption: hasLabels ? null : { x: left + whole / 2, y: start + CAPTION_HEIGHT / 2 },
  };
}

type Columns = Partial<Record<Place, Pick<Box, 'x' | 'width'>>>;

function columnsOf(roles: readonly RoleName[], left: number, width: number): Columns {
  const gap = clamp(((width - 300) * 0.4) / (roles.length - 1), 6, 90);
  const perWeight = (width - gap * (roles.length - 1)) / roles.reduce((sum, role) => sum + BOX_WEIGHTS[role], 0);
  const columns: Columns = {};
  let x = left;
  for (const role of roles) {
    columns[role] = { x, width: BOX_WEIGHTS[role] * perWeight };
    x += BOX_WEIGHTS[role] * perWeight + gap;
  }
  return columns;
}

/** An arrow with the x of its two ends. The lanes below the boxes are counted from 1, and 0 is above them. */
interface Route {
  readonly arrow: RoleArrow;
  readonly x1: number;
  readonly x2: number;
  readonly lane: number;
}

function routeOf(arrow: RoleArrow, roles: readonly Place[], columns: Columns): Route {
  const { from, to } = arrow;
  const xIn = (place: Place, share: number): number => (columns[place]?.x ?? 0) + (columns[place]?.width ?? 0) * share;
  const route = (lane: number, start: number, end: number): Route => ({
    arrow,
    lane,
    x1: from === 'down' ? xIn(to, end) : xIn(from, start),
    x2: xIn(to, end),
  });
  if (from === 'down') return route(0, 0, 0.16);
  if (from === to) return route(0, 0.35, 0.65);
  if (arrow.isRare) return route(0, 0.4, 0.5);
  if (roles.indexOf(from) < roles.indexOf(to))
    return route(0, from === 'follower' ? 0.55 : 0.85, to === 'leader' ? 0.6 : to === roles[1] ? 0.15 : 0.3);
  if (from === 'leader') return route(3, 0.6, 0.2);
  return to === 'follower' ? route(2, from === 'candidate' ? 0.8 : 0.15, 0.6) : route(1, 0.3, 0.7);
}

interface Bow extends Route {
  /** These three are measured from the edge of the boxes. `reach` includes the label, and has no sign. */
  readonly depth: number;
  readonly labelY: number;
  readonly reach: number;
  readonly labelX: number;
  readonly lines: readonly string[];
  /** A word is wider than the label's room. */
  readonly isCut: boolean;
}

interface Style {
  readonly width: number;
  readonly fontSize: number;
  readonly bend: number;
  readonly hasLabels: boolean;
}

const middleOf = ({ x1, x2 }: Route): number => (x1 + x2) / 2;

/** Each label has the room up to its neighbours. A rare arrow passes over the others, in place of their labels. */
function placeAbove(routes: readonly Route[], style: Style): readonly Bow[] {
  const all = routes.filter(({ lane }) => lane === 0);
  const rare = all.find(({ arrow }) => arrow.isRare);
  const labelled = rare ? [rare] : all;
  const line = style.fontSize * LINE_HEIGHT;
  return all.map((route) => {
    const labelX = middleOf(route);
    const distances = labelled
      .filter((other) => other !== route)
      .map((other) => Math.abs(middleOf(other) - labelX) - style.bend / 3);
    const room = Math.min(2 * labelX, 2 * (style.width - labelX), ...distances);
    const label = wrapLabel(labelled.includes(route) ? route.arrow.label : '', room, style);
    const depth = style.bend + (route === rare ? 8 : 0);
    const reach = depth + 3 + label.lines.length * line;
    return { ...route, ...label, depth: -depth, labelX, labelY: line / 2 - reach, reach };
  });
}

/** Each lane passes below the label of the lane before. The arrows of one lane join, and share a label. */
function placeBelow(routes: readonly Route[], style: Style): readonly Bow[] {
  const bows: Bow[] = [];
  const line = style.fontSize * LINE_HEIGHT;
  for (const lane of [1, 2, 3]) {
    const own = routes.filter((route) => route.lane === lane).sort((a, b) => b.x1 - a.x1);
    const [widest] = own;
    if (!widest) continue;
    const outerEnds = routes.filter((route) => route.lane > lane).flatMap(({ x1, x2 }) => [x1, x2]);
    const labelX = middleOf(widest);
    const room = 2 * Math.min(...[0, style.width, ...outerEnds].map((x) => Math.abs(x - labelX))) - 10;
    const named = own.find(({ arrow }) => arrow.causes.length === 1) ?? widest;
    const label = wrapLabel(named.arrow.label, room, style);
    const before = bows.at(-1);
    const depth = before ? before.reach + style.bend / 4 : style.bend;
    const reach = depth + 3 + label.lines.length * line;
    bows.push(...own.map((route) => ({ ...route, ...label, depth, labelX, labelY: depth + 3 + line / 2, reach })));
  }
  return bows;
}

/** A word with the space after it, or a Chinese character with its punctuation. */
const UNBROKEN = /[\u2e80-\uffef][，。：]? ?|[^ \u2e80-\uffef]+ ?/gu;

/** It's measured in bold, so that its lines stay when its arrow is taken. */
function wrapLabel(text: string, room: number, { fontSize, hasLabels }: Style): Pick<Bow, 'lines' | 'isCut'> {
  const fits = (words: string): boolean => textWidth(words.trim(), fontSize, { weight: 600 }) <= room;
  const lines: string[] = [];
  for (const word of (hasLabels && text.match(UNBROKEN)) || []) {
    const last = lines.at(-1);
    if (last !== undefined && fits(last + word)) lines[lines.length - 1] = last + word;
    else lines.push(word);
  }
  // A short word doesn't stand alone on the last line.
  const [, start, end] = /^(.+ )(\S+ \n\S{1,4})$/.exec(lines.slice(-2).join('\n')) ?? [];
  if (start && end && fits(end.replace('\n', ''))) lines.splice(-2, 2, start, end.replace('\n', ''));
  return { lines: lines.map((line) => line.trim()), isCut: !lines.every(fits) };
}

const CORNER_POINTS = 8;

/** Leaves the height `y` at `x1`, and comes back at `x2`, with round corners. */
function bowPoints(x1: number, x2: number, y: number, depth: number): readonly Point[] {
  const radius = Math.min(Math.abs(depth) - 7, Math.abs(x2 - x1) / 2, 18);
  const [rx, ry] = [radius * Math.sign(x2 - x1), radius * Math.sign(depth)];
  const corner = Array.from({ length: CORNER_POINTS + 1 }, (_, i) => {
    const angle = (i / CORNER_POINTS) * (Math.PI / 2);
    return { dx: rx * (1 - Math.cos(angle)), y: y + depth - ry * (1 - Math.sin(angle)) };
  });
  return [
    { x: x1, y },
    ...corner.map((point) => ({ x: x1 + point.dx, y: point.y })),
    ...corner.toReversed().map((point) => ({ x: x2 - point.dx, y: point.y })),
    { x: x2, y },
  ];
}

const perRow = (width: number, cell: Size): number => Math.max(1, Math.floor((width - 2) / cell.width));

/** Whether a place is a single row with its name at the left. */
export const isShelf = (box: Box): boolean => box.height === SHELF_HEIGHT;

/** Returns the centres of up to `count` servers in a place. There are fewer if they don't all fit. */
export function spotsIn(box: Box, count: number, { cell, fontSize }: RolesLayout): readonly Point[] {
  if (isShelf(box)) {
    const indent = textWidth(t(PLACE_NAMES.down), fontSize) + 6;
    const length = Math.min(count, Math.floor((box.width - indent) / SHELF_HEIGHT));
    const y = bottomEdge(box) - SHELF_HEIGHT / 2;
    return Array.from({ length }, (_, i) => ({ x: box.x + indent + (i + 0.5) * SHELF_HEIGHT, y }));
  }
  const room = box.height - TITLE_HEIGHT - BOX_PADDING;
  const length = Math.min(count, perRow(box.width, cell) * Math.round(room / cell.height));
  const rows = Math.ceil(length / perRow(box.width, cell));
  const columns = Math.ceil(length / rows);
  const top = box.y + TITLE_HEIGHT + (room - rows * cell.height + cell.width) / 2;
  return Array.from({ length }, (_, i) => {
    const row = Math.floor(i / columns);
    const inRow = Math.min(columns, length - row * columns);
    return { x: box.x + box.width / 2 + ((i % columns) - (inRow - 1) / 2) * cell.width, y: top + row * cell.height };
  });
}
