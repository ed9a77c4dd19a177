// Follows the server or link on which the mouse rests, or which a finger has tapped.
import { type RefObject, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { type Box, direction, distance, offsetPoint, type Point } from '../../../figures/geometry.ts';
import { outlineRadius } from '../layout/footprint.ts';
import { processCentre, serverPlace } from '../layout/layoutStage.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import type { Disc } from '../messages/messageSpace.ts';
import { type HandleTarget, isOnWay } from './handleLayout.ts';
import { isOnHandle, LONG_PRESS_MS, selectionFromElement } from './useGestures.ts';

export interface Pointed {
  readonly target: HandleTarget;
  /** Where on a link, as a share of its length and a distance to its side. A tap can change the layout. */
  readonly along: number;
  readonly aside: number;
  readonly isTouch: boolean;
  /** Where in the window, in CSS px. */
  readonly client: Point;
  /** The stage's texts at that moment. Later ones don't move the handle away from the pointer. */
  readonly texts: readonly Box[];
}

/** The mouse rests once it hasn't moved for this long. On its way to a handle, it may hesitate over another link. */
const REST_MS = { usual: 200, onWay: 900 };
/** The room around the point on a link, for the second half of a double click or tap. */
const POINTER_RADIUS = { mouse: 10, touch: 14 };

function endsOf(layout: StageLayout, target: HandleTarget): readonly [Point, Point] | null {
  if (target.kind !== 'link') return null;
  const [from, to] = [processCentre(layout, target.from), processCentre(layout, target.to)];
  const isAcrossWall = layout.columns.some(({ ids }) => ids.includes(target.from) !== ids.includes(target.to));
  return from && to && !isAcrossWall ? [from, to] : null;
}

/** Returns what the handle goes beside, or null if that is no longer drawn. */
export function anchorOf(layout: StageLayout, { target, along, aside, isTouch }: Omit<Pointed, 'client'>): Disc | null {
  const server = target.kind === 'node' ? serverPlace(layout, target.id) : undefined;
  if (server) return { ...server.centre, radius: outlineRadius(server.radius) + 4 };
  const ends = endsOf(layout, target);
  if (!ends) return null;
  const at = offsetPoint(ends[0], direction(...ends), along * distance(...ends), aside);
  return { ...at, radius: POINTER_RADIUS[isTouch ? 'touch' : 'mouse'] };
}

function placeOnLink(at: Point, [from, to]: readonly [Point, Point]): Pick<Pointed, 'along' | 'aside'> {
  const [{ x, y }, dx, dy] = [direction(from, to), at.x - from.x, at.y - from.y];
  return { along: (dx * x + dy * y) / distance(from, to), aside: dy * x - dx * y };
}

export interface PointedStage {
  readonly layout: StageLayout;
  /** CSS px per stage unit. */
  readonly unit: number;
  readonly texts: readonly Box[];
}

function toStageUnits(svg: SVGSVGElement, unit: number, { x, y }: Point): Point {
  const { left, top } = svg.getBoundingClientRect();
  return { x: (x - left) / unit, y: (y - top) / unit };
}

/** Returns the room that a second tap needs. The first can change the layout, and move its server away from the finger. */
export function useFingerSpace(
  layer: RefObject<SVGGElement | null>,
  { layout, unit }: PointedStage,
  pointed: Pointed | null,
): Disc | null {
  const [space, setSpace] = useState<Disc | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the drawing can move in the window when its layout changes
  useLayoutEffect(() => {
    const svg = layer.current?.ownerSVGElement;
    setSpace(
      svg && pointed?.isTouch ? { ...toStageUnits(svg, unit, pointed.client), radius: POINTER_RADIUS.touch } : null,
    );
  }, [layer, layout, unit, pointed]);
  return space;
}

/** `layer` is in the stage's SVG element. `shown` is the current handle. */
export function usePointing(
  layer: RefObject<SVGGElement | null>,
  { layout, unit, texts }: PointedStage,
  shown: { readonly target: HandleTarget; readonly anchor: Disc; readonly box: Box } | null,
  setPointed: (pointed: Pointed | null) => void,
): void {
  const rest = useRef<ReturnType<typeof setTimeout>>(undefined);
  const pressedAt = useRef(0);

  const follow = useEffectEvent((event: Event) => {
    const svg = layer.current?.ownerSVGElement;
    if (!svg) return;
    clearTimeout(rest.current);
    if (isOnHandle(event.target)) return;
    // A menu or a drag begins.
    if (!(event instanceof PointerEvent && event.type.startsWith('pointer'))) return setPointed(null);
    const isTouch = event.pointerType !== 'mouse';
    if (event.type === 'pointerleave') return isTouch ? undefined : setPointed(null);
    if (!(event.target instanceof Node && svg.contains(event.target))) return setPointed(null);

    const client = { x: event.clientX, y: event.clientY };
    const at = toStageUnits(svg, unit, client);
    const target = selectionFromElement(event.target);
    const show = (): void => {
      if (target?.kind !== 'node' && target?.kind !== 'link') return;
      const ends = endsOf(layout, target);
      setPointed({ target, isTouch, client, texts, ...(ends ? placeOnLink(at, ends) : { along: 0, aside: 0 }) });
    };
    if (isTouch) {
      if (event.type === 'pointerdown') {
        pressedAt.current = event.timeStamp;
        setPointed(null);
      }
      if (event.type === 'pointerup' && event.timeStamp - pressedAt.current < LONG_PRESS_MS) show();
      return;
    }
    const mayTravel = shown !== null && isOnWay(at, shown.anchor, shown.box);
    if (!mayTravel) setPointed(null);
    else if (JSON.stringify(target) === JSON.stringify(shown.target)) return;
    if (event.buttons === 0 && event.button <= 0)
      rest.current = setTimeout(show, mayTravel && target?.kind === 'link' ? REST_MS.onWay : REST_MS.usual);
  });

  useEffect(() => {
    const listening = new AbortController();
    const options = { signal: listening.signal };
    const listener = (event: Event): void => follow(event);
    const svg = layer.current?.ownerSVGElement;
    for (const type of ['pointermove', 'pointerup', 'pointerleave', 'contextmenu', 'dblclick'])
      svg?.addEventListener(type, listener, options);
    // A drag gives the pointer to the whole drawing.
    svg?.addEventListener('gotpointercapture', (event) => event.target === svg && follow(event), options);
    window.addEventListener('pointerdown', listener, { ...options, capture: true });
    return () => {
      listening.abort();
      clearTimeout(rest.current);
    };
  }, [layer]);
}
