// The data that the page sends to the diagram's painting worker: coordinates and visible labels, without the messages and events
// themselves. Coordinates are as in layout.ts.

import type { Term } from '../../../model/base/ids.ts';
import type { AppearanceIds } from '../../figures/appearanceIds.ts';
import { type MessageAppearance, messageAppearance, messageLabel } from '../../figures/messageAppearance.ts';
import type { PainterColors } from '../../figures/resolveColors.ts';
import { hasCjkCharacters, textWidth } from '../../theme/textWidth.ts';
import type { Diagram, IsolationBand, LaneSegment, MessageArrow } from './layout.ts';
import { type EventMark, type EventSymbol, markText } from './marks.ts';
import type { DiagramItem } from './pick.ts';
import { isLost } from './traffic.ts';

/** Each arrow is packed as: appearance number, `ARROW_END`, u1, v1, u2, v2. */
export const NUMBERS_PER_ARROW = 6;

/** How an arrow ends: in the message's shape, an arrowhead or a cross. */
export const ARROW_END = { underWay: 0, arrived: 1, lost: 2 } as const;

/**
 * Returns the fraction of the arrow at which the message's shape is drawn: the tip while in flight, otherwise about half-way. The
 * shape is never on another process's line. `across` is the distance to the receiver's line, in px.
 */
export function figurePositionOnArrow(
  fate: number,
  across: number,
  { spacing }: Pick<CanvasGeometry, 'spacing'>,
): number {
  if (fate === ARROW_END.underWay) return 1;
  const lanes = Math.max(1, Math.round(Math.abs(across) / spacing));
  return (Math.ceil(lanes / 2) - 0.5) / lanes;
}

/** The distance from a message's centre to its label, before the figure's scale is applied. */
export const LABEL_OFFSET_X = 14;
/** The font size of a message's label, in page units. */
export const LABEL_FONT_SIZE = 10;

/** Chinese labels need a larger font to be readable. */
export const labelFontSize = (label: string): number =>
  hasCjkCharacters(label) ? LABEL_FONT_SIZE + 2 : LABEL_FONT_SIZE;

/** Returns how far a label is raised, in px. In a vertical diagram, this keeps the label off the line of the current time. */
export function labelOffsetY(fate: number, { isVertical, unit }: Pick<CanvasGeometry, 'isVertical' | 'unit'>): number {
  return isVertical && fate === ARROW_END.underWay ? 0.7 * LABEL_FONT_SIZE * unit : 0;
}

/** The size, scale and orientation of the diagram on its canvas. */
export interface CanvasGeometry {
  /** Canvas pixels per CSS px. */
  readonly scale: number;
  /** Time runs downwards. */
  readonly isVertical: boolean;
  /** The size along the time axis (`length`) and across all lanes (`breadth`). */
  readonly length: number;
  readonly breadth: number;
  /** The distance between two lanes. */
  readonly spacing: number;
  /** CSS px per page unit. */
  readonly unit: number;
  /** The size of a message's shape relative to its size on the stage. */
  readonly figure: number;
}

/** A mark on a lane, or a flag across all of them. */
export interface PaintedMark {
  readonly sign: EventSymbol;
  readonly u: number;
  readonly v: number;
  readonly term: Term;
  /** The text inside or beside the mark. Empty if there is no text or no space for it. */
  readonly text: string;
}

/** Everything that the worker needs to paint one frame. */
export interface DiagramPaintData {
  readonly sheet: CanvasGeometry;
  /** The message appearances that the worker hasn't been sent yet, in the order of their numbers. */
  readonly appearances: readonly MessageAppearance[];
  readonly arrows: Float32Array;
  /** The arrows' labels, by arrow index. */
  readonly labels: ReadonlyMap<number, string>;
  /** The indexes of the hovered or selected arrows. */
  readonly raised: readonly number[];
  readonly lines: readonly LaneSegment[];
  readonly bands: readonly IsolationBand[];
  readonly flags: readonly Pick<PaintedMark, 'sign' | 'u'>[];
  /** Pairs of u and v for frequent events, which a crowded diagram draws as small ticks. */
  readonly ticks: Float32Array;
  readonly marks: readonly PaintedMark[];
  /** The rings around hovered or selected marks. */
  readonly rings: readonly { readonly u: number; readonly v: number; readonly isSelected: boolean }[];
}

/** A message to the worker: a new canvas (which resets the appearance numbers), new colours, or a frame to paint. */
export type PainterMessage =
  { readonly canvas: OffscreenCanvas } | { readonly colours: PainterColors } | DiagramPaintData;

/** The hovered item and the selected items. */
export interface Highlights {
  readonly pointed: DiagramItem | null;
  readonly picked: (item: DiagramItem) => boolean;
}

/** Above this number of arrows, only hovered or selected arrows get a label. */
const MAX_ARROWS_WITH_LABELS = 80;
const MIN_LABELLED_ARROW_PX = 84;
/** A crowded diagram draws these frequent events only as small ticks. */
const FREQUENT_SYMBOLS: readonly EventSymbol[] = ['commit', 'call', 'answer'];

/** `numbers` tracks which message appearances the worker already has. */
export function buildPaintData(
  diagram: Diagram,
  highlights: Highlights,
  sheet: CanvasGeometry,
  numbers: AppearanceIds,
): DiagramPaintData {
  const { lines, bands } = diagram;
  const marks = marksOf(diagram, highlights, sheet);
  return {
    sheet,
    ...arrowsOf(diagram.arrows, marks.marks, highlights, sheet, numbers),
    appearances: numbers.takeNew(),
    lines,
    bands,
    ...marks,
  };
}

function arrowsOf(
  arrows: readonly MessageArrow[],
  marks: readonly PaintedMark[],
  { pointed, picked }: Highlights,
  sheet: CanvasGeometry,
  numbers: AppearanceIds,
): Pick<DiagramPaintData, 'arrows' | 'labels' | 'raised'> {
  const packed = new Float32Array(arrows.length * NUMBERS_PER_ARROW);
  const labelled: number[] = [];
  const raised: number[] = [];
  const pointedId = pointed?.kind === 'arrow' ? pointed.arrow.flight.id : null;
  arrows.forEach((arrow, i) => {
    const { flight, u1, v1, u2, v2 } = arrow;
    packed.set([numbers.of(flight.message), fateOf(arrow), u1, v1, u2, v2], i * NUMBERS_PER_ARROW);
    const isRaised = flight.id === pointedId || picked({ kind: 'arrow', arrow });
    if (isRaised) raised.push(i);
    if ((isRaised || arrows.length <= MAX_ARROWS_WITH_LABELS) && canHaveLabel(arrow)) labelled.push(i);
  });
  return { arrows: packed, labels: labelsThatFit(labelled, raised, arrows, marks, sheet), raised };
}

/** A rectangle on the canvas: its centre, half its width and half its height. */
interface Box {
  readonly x: number;
  readonly y: number;
  readonly wide: number;
  readonly high: number;
}

/** Returns the labels that aren't cut off and cover nothing. A highlighted arrow always gets its label. */
function labelsThatFit(
  labelled: readonly number[],
  raised: readonly number[],
  arrows: readonly MessageArrow[],
  marks: readonly PaintedMark[],
  { isVertical, length, breadth, spacing, unit, figure }: CanvasGeometry,
): ReadonlyMap<number, string> {
  const labels = new Map<number, string>();
  if (labelled.length === 0) return labels;
  const boxAt = (u: number, v: number, half: number): Box => {
    const [x, y] = isVertical ? [v, u] : [u, v];
    return { x, y, wide: half, high: half };
  };
  const figures = arrows.map((arrow) => {
    const { u1, v1, u2, v2 } = arrow;
    const share = figurePositionOnArrow(fateOf(arrow), v2 - v1, { spacing });
    return boxAt(u1 + (u2 - u1) * share, v1 + (v2 - v1) * share, (LABEL_OFFSET_X - 3) * figure);
  });
  const taken = [
    ...figures,
    ...marks.map(({ u, v }) => boxAt(u, v, 7 * unit)),
    ...marks.filter(hasTextBeside).map((mark) => textBox(mark, unit)),
  ];
  const isRaised = (i: number) => raised.includes(i);
  for (const i of [...labelled.filter(isRaised), ...labelled.filter((one) => !isRaised(one))]) {
    const arrow = arrows[i] as MessageArrow;
    const { flight } = arrow;
    const { x, y: middle } = figures[i] as Box;
    const y = middle - labelOffsetY(fateOf(arrow), { isVertical, unit });
    const text = messageLabel(flight);
    const size = labelFontSize(text) * unit;
    const wide = textWidth(text, size, CODE) / 2;
    const box = { x: x + LABEL_OFFSET_X * figure + wide, y, wide, high: size / 2 };
    const isCut = box.x < wide || box.x + wide > (isVertical ? breadth : length);
    if (!isRaised(i) && (isCut || taken.some((other) => overlap(box, other)))) continue;
    taken.push(box);
    labels.set(i, text);
  }
  return labels;
}

/** The label of a mark, in page units: its font size, and its offsets along the lane and above the lane. */
export const MARK_TEXT = { size: 12, after: 7, above: 8 };

const hasTextBeside = ({ sign, text }: PaintedMark) => text !== '' && (sign === 'commit' || sign === 'call');

/** Returns the box of a mark's label. Marks have such labels only in a horizontal diagram. */
function textBox({ u, v, text }: PaintedMark, unit: number): Box {
  const { size, after, above } = MARK_TEXT;
  const wide = textWidth(text, size * unit, CODE) / 2;
  return { x: u + after * unit + wide, y: v - above * unit, wide, high: (size * unit) / 2 };
}

const CODE = { font: 'code' } as const;

function overlap(a: Box, b: Box): boolean {
  return Math.abs(a.x - b.x) < a.wide + b.wide && Math.abs(a.y - b.y) < a.high + b.high;
}

function fateOf({ flight }: MessageArrow): number {
  if (isLost(flight)) return ARROW_END.lost;
  return flight.fate === 'under-way' ? ARROW_END.underWay : ARROW_END.arrived;
}

function canHaveLabel({ flight, u1, v1, u2, v2 }: MessageArrow): boolean {
  return Math.hypot(u2 - u1, v2 - v1) >= MIN_LABELLED_ARROW_PX && !messageAppearance(flight.message).light;
}

function marksOf(
  { marks, arrows, messages }: Diagram,
  { pointed, picked }: Highlights,
  sheet: CanvasGeometry,
): Pick<DiagramPaintData, 'flags' | 'ticks' | 'marks' | 'rings'> {
  const isThinned = arrows.length < messages;
  const flags: Pick<PaintedMark, 'sign' | 'u'>[] = [];
  const ticks: number[] = [];
  const painted: PaintedMark[] = [];
  const rings: { u: number; v: number; isSelected: boolean }[] = [];
  const rooms = isThinned ? null : gapsAfter(marks, sheet.length);
  marks.forEach((mark, i) => {
    const { sign, u, v, term } = mark;
    if (v === null) {
      flags.push({ sign, u });
      return;
    }
    if (isThinned && FREQUENT_SYMBOLS.includes(sign)) ticks.push(u, v);
    else painted.push({ sign, u, v, term, text: textWithin(mark, rooms?.[i] ?? 0, sheet) });
    const isPointed = pointed?.kind === 'mark' && pointed.mark.event === mark.event;
    const isSelected = picked({ kind: 'mark', mark });
    if (isPointed || isSelected) rings.push({ u, v, isSelected });
  });
  return { flags, ticks: Float32Array.from(ticks), marks: painted, rings };
}

/** Returns the distance in px from each mark to the next mark on its lane, or to the lane's end. */
function gapsAfter(marks: readonly EventMark[], length: number): Float64Array {
  const rooms = new Float64Array(marks.length);
  /** For each lane, the position of the mark visited last (`at`) and the next greater position (`behind`). */
  const next = new Map<number | null, { at: number; behind: number }>();
  for (let i = marks.length - 1; i >= 0; i--) {
    const { u, v } = marks[i] as EventMark;
    const known = next.get(v);
    const behind = !known ? length : known.at > u ? known.at : known.behind;
    rooms[i] = behind - u;
    next.set(v, { at: u, behind });
  }
  return rooms;
}

function textWithin(mark: EventMark, room: number, { isVertical, unit }: CanvasGeometry): string {
  switch (mark.sign) {
    case 'leader':
    case 'candidate':
      return markText(mark);
    case 'commit':
    case 'call': {
      const text = room > 26 && !isVertical ? markText(mark) : '';
      return room > (textWidth(text, MARK_TEXT.size, CODE) + MARK_TEXT.after + 5) * unit ? text : '';
    }
    default:
      return '';
  }
}
