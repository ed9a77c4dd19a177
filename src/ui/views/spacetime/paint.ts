// Paints the space-time diagram on a canvas, with the same symbols as the stage.

import type { MessageAppearance } from '../../figures/messageAppearance.ts';
import { messageColors } from '../../figures/messageShape.ts';
import { type CanvasStyles, paintMessage } from '../../figures/paintMessage.ts';
import { termColor, termContrastColor } from '../../theme/termColor.ts';
import { FONTS } from '../../theme/textWidth.ts';
import {
  ARROW_END,
  type CanvasGeometry,
  type DiagramPaintData,
  figurePositionOnArrow,
  LABEL_OFFSET_X,
  labelFontSize,
  labelOffsetY,
  MARK_TEXT,
  NUMBERS_PER_ARROW,
  type PaintedMark,
} from './painting.ts';

/** `appearances` are the message appearances sent to the worker so far, indexed by their numbers. */
export function paintDiagram(
  target: DiagramPaintTarget,
  appearances: readonly MessageAppearance[],
  painting: DiagramPaintData,
): void {
  const { context, scale } = target;
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.clearRect(0, 0, context.canvas.width, context.canvas.height);
  context.setTransform(scale, 0, 0, scale, 0, 0);
  for (const band of painting.bands) paintBand(target, band);
  for (const line of painting.lines) paintLine(target, line);
  const strokes = strokesOf(target, appearances, painting);
  paintArrows(target, strokes);
  paintFlags(target, painting.flags);
  paintMarks(target, painting);
  for (const i of painting.raised) {
    const stroke = strokes[i];
    if (stroke) paintHighlighted(target, stroke);
  }
  context.globalAlpha = 1;
}

function line({ context }: DiagramPaintTarget, x1: number, y1: number, x2: number, y2: number): void {
  context.beginPath();
  context.moveTo(x1, y1);
  context.lineTo(x2, y2);
  context.stroke();
}

/** Paints a process's line: thick for a leader, dashed for a candidate, and faintly dotted while the process is down. */
function paintLine(
  target: DiagramPaintTarget,
  { v, from, to, health, role, term }: DiagramPaintData['lines'][number],
): void {
  const { context, styles } = target;
  const isDown = health === 'down';
  context.strokeStyle = styles.color(isDown || role === null ? 'var(--line-text)' : termColor(term));
  context.globalAlpha = isDown ? 0.5 : role === 'leader' || role === null ? 1 : 0.75;
  context.lineWidth = role === 'leader' && !isDown ? 4 : 1.5;
  context.lineCap = 'butt';
  context.setLineDash(isDown ? [1, 5] : health === 'paused' ? [2, 3] : role === 'candidate' ? [6, 3] : []);
  line(target, ...toCanvas(target, from, v), ...toCanvas(target, to, v));
  context.setLineDash([]);
}

/** Paints a hatched strip beside the line of a process that is cut off. */
function paintBand(target: DiagramPaintTarget, { v, from, to }: DiagramPaintData['bands'][number]): void {
  const { context, styles } = target;
  context.strokeStyle = styles.color('var(--line-text)');
  context.globalAlpha = 0.8;
  context.lineWidth = 4;
  context.lineCap = 'butt';
  context.setLineDash([1.5, 3]);
  context.lineDashOffset = from % 4.5;
  line(target, ...toCanvas(target, from, v + 7), ...toCanvas(target, to, v + 7));
  context.setLineDash([]);
  context.lineDashOffset = 0;
}

/** Above this number of arrows, the arrows are drawn without their message's shape. */
const MAX_ARROWS_WITH_FIGURES = 240;
const MIN_FIGURE_ARROW_PX = 20;

/** An arrow in canvas coordinates, in CSS px. */
interface Stroke {
  readonly appearance: MessageAppearance;
  readonly fate: number;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  /** The arrow's label, or ''. */
  readonly label: string;
}

/** Unpacks the arrows from a painting's array of numbers. */
function strokesOf(
  target: DiagramPaintTarget,
  appearances: readonly MessageAppearance[],
  { arrows, labels }: DiagramPaintData,
): Stroke[] {
  const strokes: Stroke[] = [];
  for (let i = 0; i < arrows.length; i += NUMBERS_PER_ARROW) {
    const [number = -1, fate = 0, u1 = 0, v1 = 0, u2 = 0, v2 = 0] = arrows.subarray(i, i + NUMBERS_PER_ARROW);
    const appearance = appearances[number];
    if (!appearance)
      throw new Error(`No look has number ${number}. A painting tells the looks that it is the first to have.`);
    const [x1, y1] = toCanvas(target, u1, v1);
    const [x2, y2] = toCanvas(target, u2, v2);
    strokes.push({ appearance, fate, x1, y1, x2, y2, label: labels.get(i / NUMBERS_PER_ARROW) ?? '' });
  }
  return strokes;
}

/** Paints the arrows in batches of one style: first the lines, then the heads and crosses, then the message shapes. */
function paintArrows(target: DiagramPaintTarget, strokes: readonly Stroke[]): void {
  const { context, styles } = target;
  // Pale arrows are painted first, so they lie below the others.
  const batches = batchesOf(strokes).sort((a, b) => Number(b.appearance.light) - Number(a.appearance.light));
  context.lineCap = 'butt';
  for (const { appearance, alike } of batches) {
    context.strokeStyle = styles.color(messageColors(appearance).edge);
    context.globalAlpha = appearance.light ? 0.4 : 0.9;
    context.lineWidth = appearance.light ? 1 : 1.4;
    // Paints 64 lines at a time, because long paths are slow to rasterize.
    for (let first = 0; first < alike.length; first += 64) {
      context.beginPath();
      for (const { x1, y1, x2, y2 } of alike.slice(first, first + 64)) {
        context.moveTo(x1, y1);
        context.lineTo(x2, y2);
      }
      context.stroke();
    }
  }
  for (const { appearance, alike } of batches) paintEnds(target, appearance, alike);
  if (strokes.length <= MAX_ARROWS_WITH_FIGURES) for (const stroke of strokes) paintFigure(target, stroke);
}

interface Batch {
  /** The appearance of the batch's first arrow. */
  readonly appearance: MessageAppearance;
  readonly alike: Stroke[];
}

function batchesOf(strokes: readonly Stroke[]): Batch[] {
  const batches = new Map<string, Batch>();
  for (const stroke of strokes) {
    const { appearance } = stroke;
    const key = `${appearance.light} ${messageColors(appearance).edge}`;
    const batch = batches.get(key);
    if (batch) batch.alike.push(stroke);
    else batches.set(key, { appearance, alike: [stroke] });
  }
  return [...batches.values()];
}

/** Paints a head on each arrow that arrived, and a cross on each arrow that was lost. */
function paintEnds(
  { context, styles }: DiagramPaintTarget,
  appearance: MessageAppearance,
  alike: readonly Stroke[],
): void {
  const size = appearance.light ? 5 : 7;
  context.globalAlpha = appearance.light ? 0.55 : 1;
  context.fillStyle = styles.color(messageColors(appearance).edge);
  context.beginPath();
  for (const { fate, x1, y1, x2, y2 } of alike) {
    if (fate !== ARROW_END.arrived) continue;
    const [along, across] = scaleToLength(x2 - x1, y2 - y1, size);
    context.moveTo(x2, y2);
    context.lineTo(x2 - along - across * 0.45, y2 - across + along * 0.45);
    context.lineTo(x2 - along + across * 0.45, y2 - across - along * 0.45);
  }
  context.fill();
  context.strokeStyle = styles.color('var(--text)');
  context.lineWidth = 1.4;
  context.beginPath();
  for (const { fate, x1, y1, x2, y2 } of alike) {
    if (fate !== ARROW_END.lost) continue;
    const [along, across] = scaleToLength(x2 - x1, y2 - y1, 3.5);
    // The cross's arms are at 45 degrees to the arrow.
    const [a, b] = [along - across, along + across];
    context.moveTo(x2 - a, y2 - b);
    context.lineTo(x2 + a, y2 + b);
    context.moveTo(x2 - b, y2 + a);
    context.lineTo(x2 + b, y2 - a);
  }
  context.stroke();
}

/** Returns the vector (x, y) scaled to `length`. */
function scaleToLength(x: number, y: number, length: number): readonly [number, number] {
  const far = Math.hypot(x, y);
  return far === 0 ? [length, 0] : [(x * length) / far, (y * length) / far];
}

/** Paints the message's shape and label on its arrow. */
function paintFigure(target: DiagramPaintTarget, { appearance, fate, x1, y1, x2, y2, label }: Stroke): void {
  const { context, styles, unit, figure } = target;
  const isUnderWay = fate === ARROW_END.underWay;
  if (Math.hypot(x2 - x1, y2 - y1) < MIN_FIGURE_ARROW_PX && !isUnderWay) return;
  const share = figurePositionOnArrow(fate, target.isVertical ? x2 - x1 : y2 - y1, target);
  const [x, y] = [x1 + (x2 - x1) * share, y1 + (y2 - y1) * share];
  context.save();
  context.translate(x, y);
  context.scale(figure, figure);
  paintMessage(context, styles, appearance, { angle: 0, travelled: 0, opacity: 1 });
  context.restore();
  if (label === '') return;
  context.globalAlpha = 1;
  context.font = `${labelFontSize(label) * unit}px ${FONTS.code}`;
  context.textAlign = 'left';
  context.textBaseline = 'middle';
  context.strokeStyle = styles.color('var(--surface)');
  context.lineWidth = 3;
  context.lineJoin = 'round';
  context.fillStyle = styles.color('var(--text-muted)');
  const [left, middle] = [x + LABEL_OFFSET_X * figure, y - labelOffsetY(fate, target)];
  context.strokeText(label, left, middle);
  context.fillText(label, left, middle);
}

/** Paints a hovered or selected arrow on top of everything else. */
function paintHighlighted(target: DiagramPaintTarget, stroke: Stroke): void {
  const { context, styles } = target;
  const { appearance, x1, y1, x2, y2 } = stroke;
  context.globalAlpha = 1;
  context.lineCap = 'round';
  context.beginPath();
  context.moveTo(x1, y1);
  context.lineTo(x2, y2);
  context.strokeStyle = styles.color('var(--surface)');
  context.lineWidth = 6;
  context.stroke();
  context.strokeStyle = styles.color(messageColors(appearance).edge);
  context.lineWidth = 2.5;
  context.stroke();
  context.lineCap = 'butt';
  paintEnds(target, appearance, [stroke]);
  paintFigure(target, stroke);
}

/** Paints each flag as a line across all lanes. */
function paintFlags(target: DiagramPaintTarget, flags: DiagramPaintData['flags']): void {
  const { context, styles, breadth } = target;
  context.globalAlpha = 1;
  for (const { sign, u } of flags) {
    const isAlarm = sign === 'violation';
    context.strokeStyle = styles.color(isAlarm ? 'var(--alarm)' : 'var(--line-text)');
    context.lineWidth = isAlarm ? 2 : 1;
    context.setLineDash(isAlarm ? [] : [2, 3]);
    context.beginPath();
    context.moveTo(...toCanvas(target, u, 0));
    context.lineTo(...toCanvas(target, u, breadth));
    context.stroke();
  }
  context.setLineDash([]);
}

/** Paints the marks on the lanes, and a ring around each hovered or selected mark. */
function paintMarks(
  target: DiagramPaintTarget,
  { ticks, marks, rings }: Pick<DiagramPaintData, 'ticks' | 'marks' | 'rings'>,
): void {
  paintTicks(target, ticks);
  for (const mark of marks) paintOnLane(target, mark);
  const { context, styles } = target;
  context.strokeStyle = styles.color('var(--text)');
  for (const { u, v, isSelected } of rings) {
    context.globalAlpha = isSelected ? 1 : 0.3;
    context.lineWidth = isSelected ? 2 : 4;
    context.beginPath();
    context.arc(...toCanvas(target, u, v), 11, 0, 2 * Math.PI);
    context.stroke();
  }
  context.globalAlpha = 1;
}

function paintTicks({ context, styles, isVertical }: DiagramPaintTarget, ticks: Float32Array): void {
  context.globalAlpha = 1;
  context.fillStyle = styles.color('var(--text)');
  for (let i = 0; i < ticks.length; i += 2) {
    const [u = 0, v = 0] = ticks.subarray(i, i + 2);
    if (isVertical) context.fillRect(v - 2.5, u - 0.5, 5, 1);
    else context.fillRect(u - 0.5, v - 2.5, 1, 5);
  }
}

function paintOnLane(target: DiagramPaintTarget, mark: PaintedMark): void {
  const { context, styles, unit } = target;
  const [x, y] = toCanvas(target, mark.u, mark.v);
  context.save();
  context.translate(x, y);
  context.scale(unit, unit);
  context.globalAlpha = 1;
  context.lineCap = 'round';
  context.lineJoin = 'round';
  const text = styles.color('var(--text)');
  const surface = styles.color('var(--surface)');
  const { after, above } = MARK_TEXT;
  switch (mark.sign) {
    case 'leader':
      figure(target, box(7.5, 3), styles.color(termColor(mark.term)), null);
      write(target, mark.text, 0, 0.5, styles.color(termContrastColor(mark.term)), true);
      break;
    case 'candidate':
      figure(target, DIAMOND, surface, styles.color(termColor(mark.term)));
      write(target, mark.text, 0, 0.5, styles.color(termColor(mark.term)), true);
      break;
    case 'commit':
      figure(target, DISC, surface, null);
      figure(target, TICK, null, text);
      // The text goes above the line, but stays inside the canvas.
      if (mark.text)
        write(target, mark.text, after, -Math.min(above, mark.v - 6.5), styles.color('var(--text-muted)'), false);
      break;
    case 'snapshot':
      figure(target, SNAPSHOT, surface, text);
      break;
    case 'crash':
      figure(target, DISC, surface, null);
      figure(target, CROSS, null, text);
      break;
    case 'restart':
      figure(target, RESTART, text, null);
      break;
    case 'pause':
      figure(target, DISC, surface, null);
      figure(target, BARS, null, text);
      break;
    case 'call':
      figure(target, DOT, surface, text);
      if (mark.text) write(target, mark.text, after, -above, styles.color('var(--text-muted)'), false);
      break;
    case 'answer':
      figure(target, DOT, text, null);
      break;
  }
  context.restore();
}

const path = (d: string) => new Path2D(d);
const DIAMOND = path('M8.5 0L0 8.5L-8.5 0L0-8.5Z');
const DISC = path('M-6 0A6 6 0 1 1 6 0A6 6 0 1 1 -6 0Z');
const DOT = path('M-3.4 0A3.4 3.4 0 1 1 3.4 0A3.4 3.4 0 1 1 -3.4 0Z');
const TICK = path('M-3.2 0.2L-0.8 2.8L3.4-2.6');
const CROSS = path('M-3.4-3.4L3.4 3.4M-3.4 3.4L3.4-3.4');
const RESTART = path('M-3-4.5L4.5 0L-3 4.5Z');
const BARS = path('M-2-3.5V3.5M2-3.5V3.5');
const SNAPSHOT = path('M-4.5-4.5H4.5V4.5H-4.5ZM-4.5 1.5L1.5-4.5M-1.5 4.5L4.5-1.5');

const box = (half: number, corner: number) => {
  const shape = new Path2D();
  shape.roundRect(-half, -half, 2 * half, 2 * half, corner);
  return shape;
};

function figure({ context }: DiagramPaintTarget, shape: Path2D, fill: string | null, stroke: string | null): void {
  if (fill !== null) {
    context.fillStyle = fill;
    context.fill(shape);
  }
  if (stroke === null) return;
  context.strokeStyle = stroke;
  context.lineWidth = 1.6;
  context.stroke(shape);
}

function write(
  { context, styles }: DiagramPaintTarget,
  text: string,
  x: number,
  y: number,
  ink: string,
  isInside: boolean,
) {
  context.font = isInside ? `700 12px ${FONTS.text}` : `${MARK_TEXT.size}px ${FONTS.code}`;
  context.textAlign = isInside ? 'center' : 'left';
  context.textBaseline = 'middle';
  if (!isInside) {
    context.strokeStyle = styles.color('var(--surface)');
    context.lineWidth = 3;
    context.strokeText(text, x, y);
  }
  context.fillStyle = ink;
  context.fillText(text, x, y);
}

/** The canvas context, with the diagram's sizes and colours. */
export interface DiagramPaintTarget extends CanvasGeometry {
  readonly context: OffscreenCanvasRenderingContext2D;
  readonly styles: CanvasStyles;
}

/** Converts layout coordinates (u, v) to canvas coordinates (x, y). */
function toCanvas(
  { isVertical }: Pick<DiagramPaintTarget, 'isVertical'>,
  u: number,
  v: number,
): readonly [number, number] {
  return isVertical ? [v, u] : [u, v];
}
