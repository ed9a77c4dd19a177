// A canvas above the stage, on which a worker paints what would be too slow to animate in SVG (canvasShare.ts). Hovered and
// selected messages stay SVG (Messages.tsx), and all messages are SVG while the run is paused.

import { memo, useLayoutEffect, useRef } from 'react';
import { at } from '../../../../model/base/list.ts';
import { isMessageOfRequest } from '../../../../model/kv/requestTrail.ts';
import { type Envelope, messageId } from '../../../../model/network/message.ts';
import { hasCuts, isLostAtCut } from '../../../../model/world.ts';
import { useMedia } from '../../../browser/useMedia.ts';
import { type AppearanceIds, createAppearanceIds } from '../../../figures/appearanceIds.ts';
import type { Point } from '../../../figures/geometry.ts';
import { resolveColors } from '../../../figures/resolveColors.ts';
import { selectTheme } from '../../../store/selectors.ts';
import { type PageState, pageStore, type Selection, usePage, usePageStore } from '../../../store/store.ts';
import { effectCanvasShapes } from '../effects/effectShapes.ts';
import { REDUCED_MOTION_QUERY, visibleEffects } from '../effects/effects.ts';
import { messageScale } from '../layout/layoutStage.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import { messageNear, placeMessageInto, routesOf } from '../layout/routes.ts';
import { timerCanvasShapes } from '../servers/timers.ts';
import {
  paintedRun,
  paintsEffect,
  paintsMessage,
  selectIsNearlyCrowded,
  selectWantedShare,
  useCanvasShare,
} from './canvasShare.ts';
import { type MessageCanvasFrame, type MessageCanvasSetup, NUMBERS_PER_MESSAGE } from './messageFrame.ts';

export function isOfPickedRequest(
  envelope: Envelope,
  { selection, world }: Pick<PageState, 'selection' | 'world'>,
): boolean {
  if (selection?.kind !== 'operation' || !world) return false;
  const request = at(world.operations, selection.offset)?.op;
  return request !== undefined && isMessageOfRequest(world, envelope, request);
}

/** A selected or hovered message stays in SVG even when the canvas is used. */
export function isSelectedOrHovered(
  envelope: Envelope,
  { selection, hover }: Pick<PageState, 'selection' | 'hover'>,
): boolean {
  const picked = selection?.kind === 'message' ? selection.id : null;
  const pointed = hover?.kind === 'message' ? hover.id : null;
  if (picked === null && pointed === null) return false;
  const id = messageId(envelope);
  return id === picked || id === pointed;
}

/** The pointer hits a message within this distance of its centre, before the message's scale is applied. */
const HIT_RADIUS = 10;

/** Returns the message on the canvas at a point in stage units, or null. */
export function canvasMessageAt(layout: StageLayout, at: Point): Selection | null {
  const { world, shownAt } = pageStore.getState();
  if (!world) return null;
  const traffic = { bus: world.bus, wiring: world, ways: routesOf(layout) };
  const id = messageNear(traffic, shownAt, at, HIT_RADIUS * messageScale(layout));
  return id === null ? null : { kind: 'message', id };
}

interface Props {
  readonly layout: StageLayout;
  /** The stage's size in CSS px. */
  readonly width: number;
  readonly height: number;
  /** CSS px per stage unit. */
  readonly unit: number;
}

const selectNeedsCanvas = (state: PageState): boolean =>
  selectWantedShare(state) !== 'nothing' || selectIsNearlyCrowded(state);

export const MessageCanvas = memo(function MessageCanvas(props: Props) {
  return usePage(selectNeedsCanvas) ? <Canvas {...props} /> : null;
});

function Canvas({ layout, width, height, unit }: Props) {
  const store = usePageStore();
  const container = useRef<HTMLDivElement>(null);
  const shown = useCanvasShare() !== 'nothing';
  // The layout changes in every frame while servers glide, which needs no new canvas.
  const latestLayout = useRef(layout);
  latestLayout.current = layout;
  const messageSize = messageScale(layout);
  const theme = usePage(selectTheme);
  const dark = useMedia('(prefers-color-scheme: dark)');
  const reducedMotion = useMedia(REDUCED_MOTION_QUERY);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another theme has other colours
  useLayoutEffect(() => {
    // A canvas can be transferred to a worker only once, so a new size needs a new canvas.
    const canvas = document.createElement('canvas');
    container.current?.append(canvas);
    canvas.width = Math.round(width * devicePixelRatio);
    canvas.height = Math.round(height * devicePixelRatio);
    const scale = unit * devicePixelRatio;
    const { colors, font } = resolveColors(canvas, ['var(--text-faint)']);
    const transferred = canvas.transferControlToOffscreen();
    const size = scale * messageSize;
    painter().onmessage = () => canvas.isConnected && paintedRun.setState({ store });
    painter().postMessage({ canvas: transferred, scale, size, colors, font } satisfies MessageCanvasSetup, [
      transferred,
    ]);

    const numbers = createAppearanceIds();
    const paint = (state: PageState) =>
      painter().postMessage(buildFrame(state, latestLayout.current, numbers, reducedMotion));
    paint(store.getState());
    const stop = store.subscribe((state, before) => {
      if (state.shownAt !== before.shownAt || state.world !== before.world || state.hover !== before.hover)
        paint(state);
    });
    return () => {
      stop();
      canvas.remove();
      if (paintedRun.getState().store === store) paintedRun.setState({ store: null });
    };
  }, [store, messageSize, unit, width, height, theme, dark, reducedMotion]);
  return (
    <div ref={container} className="message-canvas" hidden={!shown} style={{ width, height }} aria-hidden="true" />
  );
}

let worker: Worker | null = null;

/** Returns the painting worker, and starts it on first use. */
function painter(): Worker {
  worker ??= new Worker(new URL('./messagePainter.ts', import.meta.url), { type: 'module', name: 'messages' });
  return worker;
}

/** This buffer is reused for every frame. The worker gets a copy of it. */
let buffer = new Float32Array(0);

function buildFrame(
  state: PageState,
  layout: StageLayout,
  numbers: AppearanceIds,
  reducedMotion: boolean,
): MessageCanvasFrame {
  const { world, shownAt } = state;
  // A hidden canvas has everything, because it's shown next when the network gets crowded.
  const share = selectWantedShare(state) === 'routine' ? 'routine' : 'all';
  const bus = world?.bus.filter((envelope) => paintsMessage(share, envelope)) ?? [];
  const ways = routesOf(layout);
  if (buffer.length < bus.length * NUMBERS_PER_MESSAGE) buffer = new Float32Array(bus.length * 2 * NUMBERS_PER_MESSAGE);
  const isCut = world !== null && hasCuts(world);
  const placed = { x: 0.5, y: 0.5, angle: 0.5, travelled: 0.5, opacity: 0.5 };
  // The painter skips the slots that stay -1.
  buffer.fill(-1);
  let i = 0;
  for (const envelope of bus) {
    const way = ways(envelope);
    if (!way || !world || isSelectedOrHovered(envelope, state) || isOfPickedRequest(envelope, state)) continue;
    placeMessageInto(placed, way, envelope, shownAt, isCut && isLostAtCut(world, envelope));
    buffer[i] = numbers.of(envelope.message);
    buffer[i + 1] = placed.x;
    buffer[i + 2] = placed.y;
    buffer[i + 3] = placed.angle;
    buffer[i + 4] = placed.travelled;
    buffer[i + 5] = placed.opacity;
    i += NUMBERS_PER_MESSAGE;
  }
  const effects = effectCanvasShapes(
    visibleEffects(state).filter((effect) => paintsEffect(share, effect)),
    layout,
    reducedMotion,
  );
  const timers = world === null ? [] : timerCanvasShapes(world, layout, shownAt);
  return { appearances: numbers.takeNew(), timers, messages: buffer, effects };
}
