// The time window of the timeline: the whole run, or the part that the user has zoomed into.

import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { fittedRunWindow, panWindow, scrollToTime, type TimeWindow, zoomWindow } from '../../figures/timeWindow.ts';
import { outlineStore } from '../../store/outline.ts';
import { selectHeadTick, selectScenarioNumber, selectUserCommands } from '../../store/selectors.ts';
import { type PageState, pageStore } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';

/** Selects the end of the unzoomed timeline, which is after the run, its pending commands and its script. */
export const selectTimelineEnd = (state: PageState, scriptEnd = 0): number =>
  fittedRunWindow(Math.max(selectHeadTick(state), scriptEnd, selectUserCommands(state).at(-1)?.tick ?? 0)).to;

/** Returns the visible time window and functions to zoom and pan it. A zoomed window follows the playhead, and ends with its scenario. */
export function useTimeWindow() {
  const scriptEnd = useStore(outlineStore)?.end.tick ?? 0;
  const to = useThrottled('timeline', (state) => selectTimelineEnd(state, scriptEnd));
  const whole = useMemo((): TimeWindow => ({ from: 0, to }), [to]);
  const [zoomedWindow, setZoomedWindow] = useState<TimeWindow | null>(null);

  useEffect(
    () =>
      pageStore.subscribe(
        ({ shownAt }) => shownAt,
        (shownAt) => setZoomedWindow((window) => window && scrollToTime(window, shownAt)),
      ),
    [],
  );

  useEffect(() => pageStore.subscribe(selectScenarioNumber, () => setZoomedWindow(null)), []);

  const change = (move: (now: TimeWindow) => TimeWindow) =>
    setZoomedWindow((now) => {
      const next = move(now ?? whole);
      return next.from <= 0 && next.to >= to ? null : next;
    });
  return {
    window: zoomedWindow ?? whole,
    isWhole: zoomedWindow === null,
    /** Shows `factor` times as much time, around the time `about`. */
    zoom: (about: number, factor: number) => change((now) => zoomWindow(now, about, factor, whole)),
    /** Moves the window by `by` ms. */
    pan: (by: number) => change((now) => panWindow(now, by, whole)),
    showAll: () => setZoomedWindow(null),
  };
}
