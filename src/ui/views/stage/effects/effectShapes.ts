// The shapes of effects, for SVG and for the canvas.
import type { NodeId } from '../../../../model/base/ids.ts';
import { type CubicCurve, cubicDirection, type Point, pointOnCubic, round } from '../../../figures/geometry.ts';
import { messageAppearance } from '../../../figures/messageAppearance.ts';
import { messageColors } from '../../../figures/messageShape.ts';
import { termColor } from '../../../theme/termColor.ts';
import { cardPlace, messageScale, serverPlace } from '../layout/layoutStage.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import { routesOf } from '../layout/routes.ts';
import type { PaintedShape } from '../messages/messageFrame.ts';
import { type EventEffect, easeOutCubic, fadeOpacity, REDUCED_MOTION_SPREAD } from './effects.ts';

/** One shape of an effect, relative to the effect's position. */
interface Shape {
  /** The stroke width, or null for a faint fill without a stroke. */
  readonly line: number | null;
  /** Lengths of dashes and gaps, without the round ends of the line. */
  readonly dashes?: readonly number[] | undefined;
  /** Returns the SVG path at a stage of growth from 0 to 1. */
  path(spread: number): string;
}

/** An effect's position and shapes. Effects.tsx draws them in SVG, and messagePainter.ts on a canvas. */
interface EffectFigure {
  readonly place: Point;
  readonly color: string;
  /** The initial opacity. */
  readonly opacity: number;
  readonly shapes: readonly Shape[];
}

/** The opacity of a filled shape relative to a stroked shape. */
export const EFFECT_FILL_OPACITY = 0.12;

/** The start and end radius of the wave around a server, in server radii. A leader's wave starts outside its square. */
const WAVE_RADII = {
  elected: [1.3, 2.3],
  candidate: [1.06, 1.36],
  commit: [1.3, 1.36],
  applied: [1.3, 1.7],
  crash: [1.06, 1.36],
  restart: [1.06, 1.36],
} as const;

/** A failed call is a small burst at this fraction of the route from the caller to the server. */
const FAILED_AT = 0.06;
const FAILED_SIZE = 4;

/** Returns null if the effect's process or message isn't on the stage. */
export function effectFigure(effect: EventEffect, layout: StageLayout): EffectFigure | null {
  switch (effect.kind) {
    case 'lost':
    case 'arrived':
      return messageEnd(effect, layout);
    case 'failed': {
      const route = routesOf(layout)({ from: effect.node, to: effect.server })?.curve;
      return route ? burstOn(route, FAILED_AT, FAILED_SIZE, 'var(--text-muted)') : null;
    }
    case 'answered':
      return cardFrame(layout, effect.node, 'var(--text-muted)');
    case 'taken':
    case 'named':
      return cardFrame(layout, effect.node, effect.task === null ? 'var(--text-muted)' : `var(--${effect.task})`);
    default: {
      const { kind, node, term } = effect;
      const place = serverPlace(layout, node);
      if (!place) return cardFrame(layout, node, 'var(--text-muted)');
      const { centre, radius } = place;
      const [from, to] = WAVE_RADII[kind];
      const wave: Shape = {
        line: kind === 'commit' ? 2.5 : 2,
        ...(kind === 'crash' ? { dashes: [1, 7] } : {}),
        path: (spread) => circlePath(radius * (from + (to - from) * spread)),
      };
      const flood: Shape = { line: null, path: (spread) => circlePath(radius * (1.2 + spread)) };
      const color = kind === 'crash' ? 'var(--text-faint)' : termColor(term);
      const glow: Shape = { ...wave, line: null };
      const shapes = kind === 'elected' ? [flood, wave] : kind === 'applied' ? [glow] : [wave];
      return { place: centre, color, opacity: 1, shapes };
    }
  }
}

function circlePath(radius: number): string {
  const r = round(radius);
  return `M${r} 0A${r} ${r} 0 0 1 ${-r} 0A${r} ${r} 0 0 1 ${r} 0Z`;
}

/** Returns a growing frame around a card, or null if the process has no card. */
function cardFrame(layout: StageLayout, id: NodeId, color: string): EffectFigure | null {
  const card = cardPlace(layout, id);
  if (!card) return null;
  const path = (spread: number) => {
    const by = 2 + 5 * spread;
    const r = round(8 + by);
    const [across, down] = [round(card.width - 16), round(card.height - 16)];
    const corner = (x: number, y: number) => `a${r} ${r} 0 0 1 ${x * r} ${y * r}`;
    return `M8 ${round(-by)}h${across}${corner(1, 1)}v${down}${corner(-1, 1)}h${-across}${corner(-1, -1)}v${-down}${corner(1, -1)}Z`;
  };
  return { place: card, color, opacity: 0.5, shapes: [{ line: 1.5, path }] };
}

/** A delivered message makes a ripple at the receiver's edge. A lost message makes a burst where it stopped. */
function messageEnd(
  effect: Extract<EventEffect, { kind: 'lost' | 'arrived' }>,
  layout: StageLayout,
): EffectFigure | null {
  const { message } = effect.envelope;
  const route = routesOf(layout)(effect.envelope);
  if (!route) return null;
  const look = messageAppearance(message);
  const { edge: color } = messageColors(look);
  const size = look.radius * messageScale(layout);
  if (effect.kind === 'lost') return burstOn(route.curve, effect.isAtCut ? route.stopAt : 1, size, color);
  const ripple: Shape = { line: 1.5, path: (spread) => circlePath(size * (0.7 + spread)) };
  return { place: pointOnCubic(route.curve, 1), color, opacity: look.light ? 0.5 : 1, shapes: [ripple] };
}

function burstOn(route: CubicCurve, done: number, size: number, color: string): EffectFigure {
  const towards = cubicDirection(route, done);
  const turn = Math.atan2(towards.y, towards.x);
  const burst: Shape = { line: 1.5, path: (spread) => rays(turn, size, spread) };
  return { place: pointOnCubic(route, done), color, opacity: 1, shapes: [burst] };
}

/** Returns the path of a burst of eight rays. */
function rays(turn: number, size: number, spread: number): string {
  const [near, far] = [size * (0.6 + spread), size * (1 + 1.7 * spread)];
  return Array.from({ length: 8 }, (_, i) => {
    const angle = turn + ((i + 0.5) * Math.PI) / 4;
    const [dx, dy] = [Math.cos(angle), Math.sin(angle)];
    return `M${round(dx * near)} ${round(dy * near)}L${round(dx * far)} ${round(dy * far)}`;
  }).join('');
}

/** Converts effects to shapes for the canvas. With `reducedMotion`, the shapes don't grow. */
export function effectCanvasShapes(
  effects: readonly EventEffect[],
  layout: StageLayout,
  reducedMotion: boolean,
): PaintedShape[] {
  return effects.flatMap((effect) => {
    const figure = effectFigure(effect, layout);
    if (!figure) return [];
    const { x, y } = figure.place;
    const spread = reducedMotion ? REDUCED_MOTION_SPREAD : easeOutCubic(effect.age);
    const opacity = figure.opacity * fadeOpacity(effect.age);
    return figure.shapes.map(({ line, dashes, path }) => ({
      x,
      y,
      line,
      dashes,
      path: path(spread),
      color: figure.color,
      opacity: line === null ? EFFECT_FILL_OPACITY * opacity : opacity,
    }));
  });
}
