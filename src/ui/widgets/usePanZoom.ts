// Pans and zooms a time axis by wheel, drag and pinch. d3-zoom recognizes the gestures, and the view keeps its window.

import { pointers, select } from 'd3-selection';
import { type D3ZoomEvent, zoom, zoomIdentity } from 'd3-zoom';
import { type RefObject, useEffect, useRef } from 'react';
import { hasMovedSideways, isGuest } from '../browser/guest.ts';
import { type TimeWindow, timeScale } from '../figures/timeWindow.ts';

interface PanZoomOptions {
  readonly window: TimeWindow;
  /** The length of the time axis in CSS px. The axis starts at the element's corner. */
  readonly length: number;
  readonly isVertical: boolean;
  /** Whether the mouse and a single finger pan. If not, the view can use them for something else. */
  readonly dragPans: boolean;
  /** Shows `factor` times as much time, around the time `about`. */
  zoom(about: number, factor: number): void;
  pan(byMs: number): void;
}

/** A press that moves no further than this is a click. */
const MAX_CLICK_MOVE_PX = 4;

/** Returns how far a wheel event pans, in px. It is 0 if the event zooms. */
function sidewaysPx({ shiftKey, deltaX, deltaY }: WheelEvent): number {
  if (shiftKey) return deltaY || deltaX;
  return Math.abs(deltaX) > Math.abs(deltaY) ? deltaX : 0;
}

/** How far one notch of a mouse's wheel scrolls, and its zoom as a power of 2. */
const NOTCH_PX = 100;
const NOTCH_ZOOM = 0.2;
/** The px of a wheel event's units, by `deltaMode`: pixels, lines and pages. */
const WHEEL_UNITS_PX = [1, 25, 500];

/**
 * Returns a wheel event's zoom, as a power of 2. A trackpad's pinch comes as small turns with Ctrl, which count tenfold.
 * d3-zoom would do the same to a mouse's notch.
 */
export function wheelZoom({
  deltaY,
  deltaMode,
  ctrlKey,
}: Pick<WheelEvent, 'deltaY' | 'deltaMode' | 'ctrlKey'>): number {
  const notches = (Math.abs(deltaY) * (WHEEL_UNITS_PX[deltaMode] ?? 1)) / NOTCH_PX;
  const isPinch = ctrlKey && notches < 0.5;
  return -Math.sign(deltaY) * NOTCH_ZOOM * (isPinch ? Math.min(10 * notches, 1) : notches);
}

/** In a frame, as in an embedded map, the plain wheel scrolls the surrounding page, and only Ctrl or ⌘ makes it zoom. */
const isZooming = (event: WheelEvent): boolean =>
  sidewaysPx(event) === 0 && (!isGuest() || event.ctrlKey || event.metaKey);

export function usePanZoom(ref: RefObject<HTMLElement | null>, options: PanZoomOptions): void {
  const latest = useRef(options);
  latest.current = options;

  useEffect(() => {
    const element = ref.current;
    if (!element) return;
    const selection = select(element);
    const timeAt = (px: number) => timeScale(latest.current.window, latest.current.length).invert(px);
    const panBy = (px: number) => latest.current.pan(timeAt(px) - timeAt(0));
    // Playback and keys also move the window. So only the change of d3's transform is used, never its value.
    let previous = zoomIdentity;
    let activeGestures = 0;

    const behavior = zoom<HTMLElement, unknown>()
      .clickDistance(MAX_CLICK_MOVE_PX)
      .wheelDelta(wheelZoom)
      .filter((event: MouseEvent | TouchEvent) => {
        if (event instanceof WheelEvent) return isZooming(event);
        if ('touches' in event) return (latest.current.dragPans && !isGuest()) || event.touches.length > 1;
        return latest.current.dragPans && event.button === 0;
      })
      .on('zoom', ({ transform, sourceEvent }: D3ZoomEvent<HTMLElement, unknown>) => {
        const before = previous;
        previous = transform;
        if (!sourceEvent) return;
        const { isVertical } = latest.current;
        if (transform.k === before.k) return panBy(isVertical ? before.y - transform.y : before.x - transform.x);
        const positions = pointers(sourceEvent, element).map(([x, y]) => (isVertical ? y : x));
        const middle = (Math.min(...positions) + Math.max(...positions)) / 2;
        latest.current.zoom(timeAt(middle), before.k / transform.k);
      })
      .on('start', () => activeGestures++)
      // The transform is reset between gestures. Otherwise zooming against a limit would grow it without end.
      .on('end', ({ sourceEvent }: D3ZoomEvent<HTMLElement, unknown>) => {
        if (--activeGestures === 0 && sourceEvent) selection.call(behavior.transform, zoomIdentity);
      });

    // d3-zoom doesn't pan by wheel. It stops the wheel events that it uses, so only the others arrive here.
    const panByWheel = (event: WheelEvent) => {
      if (sidewaysPx(event) === 0) return;
      event.preventDefault();
      panBy(sidewaysPx(event));
    };

    // d3-zoom would keep a finger from scrolling the page around a frame. So it gets only pinches there, and a sideways drag pans here.
    let drag: { readonly last: PointerEvent; readonly isPanning: boolean } | null = null;
    const beginDrag = (event: PointerEvent): void => {
      const { dragPans, isVertical } = latest.current;
      const pans = dragPans && !isVertical && event.pointerType === 'touch' && event.isPrimary && isGuest();
      drag = pans ? { last: event, isPanning: false } : null;
    };
    const panByFinger = (event: PointerEvent): void => {
      if (event.pointerId !== drag?.last.pointerId || !(drag.isPanning || hasMovedSideways(drag.last, event))) return;
      panBy(drag.last.clientX - event.clientX);
      drag = { last: event, isPanning: true };
    };
    selection
      .call(behavior)
      .on('dblclick.zoom', null)
      .on('wheel.pan', panByWheel, { passive: false })
      .on('pointerdown.pan', beginDrag)
      .on('pointermove.pan', panByFinger);
    return () => void selection.on('.zoom .pan', null);
  }, [ref]);
}
