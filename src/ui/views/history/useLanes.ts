// Scrolls the lanes of the history, and tracks which part of them is visible.
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { rootFontScale } from '../../browser/useSize.ts';
import type { HistoryLayout } from '../../figures/callLayout.ts';
import { barAfterKeyPress } from '../../figures/laneKeys.ts';

/** How far beyond each edge bars are rendered, so that scrolling shows no gaps. */
const OVERSCAN_PX = 400;

/** Within this distance of the right end, the chart scrolls automatically to new calls. */
const FOLLOW_THRESHOLD_PX = 40;

/**
 * Tracks the visible range and the focused bar. The scroll container takes the returned ref `scroll`. `chosen` is the selected
 * call.
 */
export function useLanes(layout: HistoryLayout, chosen: number | null) {
  const scroll = useRef<HTMLDivElement>(null);
  const [[from, to], setRange] = useState<readonly [number, number]>([0, 2000]);
  const [active, setActive] = useState<number | null>(null);
  const follows = useRef(true);
  const laidOut = useRef(layout);
  laidOut.current = layout;

  const onScroll = useCallback(() => {
    const element = scroll.current;
    if (!element) return;
    const { scrollLeft, clientWidth, scrollWidth } = element;
    follows.current = scrollLeft + clientWidth >= scrollWidth - FOLLOW_THRESHOLD_PX;
    // Rounded to 200 px, so that scrolling doesn't render on every pixel.
    const left = Math.floor(scrollLeft / 200) * 200 - OVERSCAN_PX;
    const right = left + clientWidth + 2 * OVERSCAN_PX + 200;
    setRange((was) => (was[0] === left && was[1] === right ? was : [left, right]));
  }, []);

  const show = useCallback(
    (offset: number) => {
      const element = scroll.current;
      const bar = laidOut.current.bars[offset];
      if (!element || !bar) return;
      const { scrollLeft, clientWidth } = element;
      const inset = 48 * rootFontScale();
      if (bar.x < scrollLeft || bar.x + inset > scrollLeft + clientWidth - inset) {
        element.scrollLeft = bar.x - clientWidth / 2;
        onScroll();
      }
    },
    [onScroll],
  );

  const { width } = layout;
  useLayoutEffect(() => {
    const element = scroll.current;
    // Keeps the chart scrolled to the end when it grows.
    if (element && width > 0 && follows.current && chosen === null) element.scrollLeft = element.scrollWidth;
    onScroll();
  }, [width, chosen, onScroll]);

  useEffect(() => {
    const element = scroll.current;
    if (!element) return;
    const observer = new ResizeObserver(onScroll);
    observer.observe(element);
    return () => observer.disconnect();
  }, [onScroll]);

  useLayoutEffect(() => {
    if (chosen !== null) show(chosen);
  }, [chosen, show]);

  const moved = useRef(false);
  const go = useCallback(
    (offset: number, key: string): boolean => {
      const bar = barAfterKeyPress(laidOut.current.bars, offset, key);
      if (!bar) return false;
      moved.current = true;
      show(bar.offset);
      setActive(bar.offset);
      return true;
    },
    [show],
  );
  useEffect(() => {
    if (!moved.current || active === null) return;
    moved.current = false;
    scroll.current?.querySelector<HTMLElement>(`[data-offset="${active}"]`)?.focus({ preventScroll: true });
  }, [active]);

  const shown = chosen ?? layout.bars.length - 1;
  return { scroll, from, to, onScroll, go, active: active !== null && active < layout.bars.length ? active : shown };
}
