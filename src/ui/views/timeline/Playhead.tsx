// The time shown, as a line on the track and as a slider for the keyboard.

import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../translations/translate.ts';
import { milestoneText } from '../../../wording/events/milestoneText.ts';
import { secondsText } from '../../../wording/text/richText.ts';
import { session } from '../../app/pageSession.ts';
import { type TimeWindow, timeScale } from '../../figures/timeWindow.ts';
import { outlineStore } from '../../store/outline.ts';
import { selectHeadTick, selectMilestones } from '../../store/selectors.ts';
import { pageStore } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { useAnimatedRef } from '../../store/useAnimatedRef.ts';
import { TRACK_ROWS } from './trackLayout.ts';

/** Half the playhead's width, including its knob's border. */
const PLAYHEAD_HALF_WIDTH = 8;

/** The playhead's maximum travel in CSS px. It is also its animation's duration in ms. */
const MAX_TRAVEL_PX = 20_000;

/**
 * Returns a paused animation in which 1 ms moves the element 1 px to the right. Setting its time is cheaper than setting
 * `transform`, for which Chromium rebuilds all compositing layers.
 */
function pausedSlide(picture: Element): Animation {
  const slide = picture.animate(
    { transform: ['translateX(0)', `translateX(${MAX_TRAVEL_PX}px)`] },
    { duration: MAX_TRAVEL_PX, fill: 'both' },
  );
  slide.pause();
  return slide;
}

/**
 * The line at the time shown, in its own SVG so that moving it doesn't repaint the track. During a drag it follows `dragged`, the
 * time under the pointer. `unit` is CSS px per page unit.
 */
export function Playhead(props: {
  readonly window: TimeWindow;
  readonly width: number;
  readonly unit: number;
  readonly dragged: number | null;
  readonly bottom: number;
}) {
  const { window, width, unit, dragged, bottom } = props;
  const scale = timeScale(window, width);
  const slide = useRef<Animation>(null);
  const ref = useAnimatedRef<SVGSVGElement>((picture, shownAt) => {
    const x = scale(dragged ?? shownAt);
    slide.current ??= pausedSlide(picture);
    // Rounds to half a unit, because smaller moves aren't visible and every write costs a frame.
    const time = (Math.round((x + 2 * PLAYHEAD_HALF_WIDTH) * 2) / 2) * unit;
    if (slide.current.currentTime !== time) slide.current.currentTime = time;
  });
  return (
    <div className="playhead-way" style={{ insetInline: -PLAYHEAD_HALF_WIDTH * unit, height: bottom * unit }}>
      <svg
        ref={ref}
        className="playhead"
        style={{ insetInlineStart: -2 * PLAYHEAD_HALF_WIDTH * unit }}
        width={2 * PLAYHEAD_HALF_WIDTH * unit}
        height={bottom * unit}
        viewBox={`${-PLAYHEAD_HALF_WIDTH} 0 ${2 * PLAYHEAD_HALF_WIDTH} ${bottom}`}
        aria-hidden
      >
        <line y1={TRACK_ROWS.ruler} y2={bottom} />
        <circle cy={TRACK_ROWS.ruler} r={5.5} />
      </svg>
    </div>
  );
}

/** An invisible native slider for keyboard and screen reader users. Its value is the time shown, in ms. */
export function Scrubber() {
  const headTick = useThrottled('timeline', selectHeadTick);
  const milestones = useThrottled('timeline', selectMilestones);
  const scriptEnd = useStore(outlineStore)?.end.tick ?? 0;
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // Updates the DOM directly, to avoid rendering an invisible slider 60 times a second.
    const follow = (shownAt: number) => {
      if (!input.current) return;
      input.current.value = String(Math.floor(shownAt));
      const latest = milestones.findLast(({ at }) => at <= shownAt);
      const seconds = secondsText(shownAt);
      input.current.setAttribute(
        'aria-valuetext',
        latest ? t`${seconds} seconds, after ${milestoneText(latest)}` : t`${seconds} seconds`,
      );
    };
    follow(pageStore.getState().shownAt);
    return pageStore.subscribe(
      ({ shownAt, playing }) => (playing ? null : shownAt),
      (shownAt) => shownAt !== null && follow(shownAt),
    );
  }, [milestones]);
  return (
    <input
      ref={input}
      className="scrubber"
      type="range"
      aria-label={t`Time in the run, in milliseconds`}
      min={0}
      max={Math.max(1, headTick, scriptEnd)}
      step={1}
      defaultValue={0}
      onChange={(change) => void session.seek({ tick: Number(change.target.value) })}
    />
  );
}
