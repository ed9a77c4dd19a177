// Places the labels of messages, so that they cover nothing.
import type { MessageId } from '../../../../model/base/ids.ts';
import { type Box, boxesOverlap, distanceToBox, type Point, round, translateBox } from '../../../figures/geometry.ts';
import type { Size } from '../../../theme/sizes.ts';
import { textWidth } from '../../../theme/textWidth.ts';
import { serverLabelBoxes } from '../layout/curves.ts';
import { serverFigureBox } from '../layout/footprint.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import type { PlacedMessage } from '../layout/routes.ts';

/** The font size of a message's label (.message-label in message.css). */
const FONT_SIZE = 12;
const [ABOVE, BELOW] = [10, 3.5];
const GAP = 7;

/** A label's position relative to its message's centre. */
interface LabelOffset {
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'middle' | 'end';
}

/** A label that a message gets if there is space. */
export interface LabelCandidate {
  readonly id: MessageId;
  /** Only one of the messages with the same key gets a label. */
  readonly labelKey: string;
  readonly text: string;
  readonly placed: PlacedMessage;
  /** The radius of the message's figure, and the scale at which it is drawn. */
  readonly radius: number;
  readonly scale: number;
  /** The message is hovered or selected, so its label may be close to other messages. */
  readonly isChosen: boolean;
}

/** A drawn message's centre and radius, in stage units. */
export interface Figure extends Point {
  readonly id: MessageId;
  readonly radius: number;
}

/** A label must be this much closer to its own message than to any other message. */
const MIN_CLEARANCE = 4;

/** Returns the messages whose labels cover nothing and clearly belong to them. Earlier candidates have priority. */
export function messagesWithLabelSpace(
  candidates: readonly LabelCandidate[],
  covered: readonly Box[],
  figures: readonly Figure[],
): ReadonlySet<MessageId> {
  const taken = [...covered];
  const found = new Map<string, MessageId>();
  for (const candidate of candidates) {
    const box = messageLabelBox(candidate);
    const { id, placed, radius, scale, isChosen } = candidate;
    const own = isChosen ? 0 : gapToMessage(box, { ...placed, radius: radius * scale }) + MIN_CLEARANCE;
    const isUnclear = figures.some((figure) => figure.id !== id && gapToMessage(box, figure) < own);
    if (isUnclear || found.has(candidate.labelKey) || taken.some((other) => boxesOverlap(box, other))) continue;
    taken.push(box);
    found.set(candidate.labelKey, candidate.id);
  }
  return new Set(found.values());
}

/** Puts the label on the outer side of the route, so that the labels of the two directions stay apart. */
export function labelOffset(radius: number, angle: number): LabelOffset {
  const aside = ((angle + 90) * Math.PI) / 180;
  const [dx, dy] = [Math.cos(aside), Math.sin(aside)];
  const reach = radius + GAP;
  const anchor = dx > 0.4 ? 'start' : dx < -0.4 ? 'end' : 'middle';
  return { x: round(dx * reach), y: round(dy * (reach + 3) + 3.5), anchor };
}

/** Returns the rectangle that a message's label covers. */
export function messageLabelBox({ text, placed, radius, scale }: LabelCandidate): Box {
  const { x, y, anchor } = labelOffset(radius, placed.angle);
  const width = (textWidth(text, FONT_SIZE, { font: 'code' }) + 1) * scale;
  const left = placed.x + x * scale - (anchor === 'start' ? 0 : anchor === 'end' ? width : width / 2);
  return { x: left, y: placed.y + (y - ABOVE) * scale, width, height: (ABOVE + BELOW) * scale };
}

const cache = new WeakMap<StageLayout, readonly Box[]>();

/** A length larger than any stage. */
const OFFSTAGE_SIZE = 10_000;

/** Returns four boxes that cover everything outside the stage. */
const beyond = ({ width, height }: Size): readonly Box[] => [
  { x: -OFFSTAGE_SIZE, y: -OFFSTAGE_SIZE, width: OFFSTAGE_SIZE, height: 2 * OFFSTAGE_SIZE },
  { x: width, y: -OFFSTAGE_SIZE, width: OFFSTAGE_SIZE, height: 2 * OFFSTAGE_SIZE },
  { x: -OFFSTAGE_SIZE, y: -OFFSTAGE_SIZE, width: 2 * OFFSTAGE_SIZE, height: OFFSTAGE_SIZE },
  { x: -OFFSTAGE_SIZE, y: height, width: 2 * OFFSTAGE_SIZE, height: OFFSTAGE_SIZE },
];

/** Returns the boxes that message labels must not cover: names, servers, cards, and all outside the stage. */
export function labelObstacles(layout: StageLayout): readonly Box[] {
  const found = cache.get(layout);
  if (found) return found;
  const servers = layout.servers.map((server) => translateBox(serverFigureBox(server), server.centre));
  const headings = layout.columns.map(({ heading }) => heading);
  const walls = layout.walls.map(({ x, top, bottom }) => ({ x: x - 4, y: top, width: 8, height: bottom - top }));
  const boxes = [
    ...servers,
    ...serverLabelBoxes(layout),
    ...headings,
    ...walls,
    ...layout.cards,
    ...beyond(layout.size),
  ];
  cache.set(layout, boxes);
  return boxes;
}

/** Returns the distance from a label to a message's edge. It is negative if they overlap. */
export function gapToMessage(box: Box, { x, y, radius }: Omit<Figure, 'id'>): number {
  return distanceToBox({ x, y }, box) - radius;
}
