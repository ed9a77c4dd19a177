// Draws the short animations of recent events in SVG, such as a commit, an election or a lost message. Each is rendered once and
// then updated without React. During playback, the message canvas paints some or all of them instead.
import { memo, useMemo, useRef } from 'react';
import { useMedia } from '../../../browser/useMedia.ts';
import { round } from '../../../figures/geometry.ts';
import { type PageState, usePage, usePageStore } from '../../../store/store.ts';
import { setAttributeIfChanged, useAnimatedRef } from '../../../store/useAnimatedRef.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import { paintsEffect, useCanvasShare } from '../messages/canvasShare.ts';
import { EFFECT_FILL_OPACITY, effectFigure } from './effectShapes.ts';
import {
  type EventEffect,
  easeOutCubic,
  effectAge,
  fadeOpacity,
  isSameEffects,
  REDUCED_MOTION_QUERY,
  REDUCED_MOTION_SPREAD,
  visibleEffects,
} from './effects.ts';
import './effects.css';

const NONE: readonly EventEffect[] = [];

/** For users who prefer reduced motion, the effects fade without growing. */
export const EventEffects = memo(function EventEffects({ layout }: { layout: StageLayout }) {
  const reducedMotion = useMedia(REDUCED_MOTION_QUERY);
  const share = useCanvasShare();
  const last = useRef<readonly EventEffect[]>([]);
  const effects = usePage((state: PageState) => {
    const now = share === 'all' ? NONE : visibleEffects(state).filter((effect) => !paintsEffect(share, effect));
    if (!isSameEffects(now, last.current)) last.current = now;
    return last.current;
  });
  return (
    <g className="effects" aria-hidden>
      {effects.map((effect) => (
        <EffectMark
          key={`${effect.event.step}.${effect.event.n}`}
          effect={effect}
          layout={layout}
          reducedMotion={reducedMotion}
        />
      ))}
    </g>
  );
});

interface Props {
  readonly effect: EventEffect;
  readonly layout: StageLayout;
  readonly reducedMotion: boolean;
}

const EffectMark = memo(
  function EffectMark({ effect, layout, reducedMotion }: Props) {
    const store = usePageStore();
    const figure = useMemo(() => effectFigure(effect, layout), [effect, layout]);
    const ref = useAnimatedRef<SVGGElement>((group, shownAt) => {
      const age = effectAge(effect, shownAt, store.getState().speed);
      setAttributeIfChanged(group, 'opacity', (fadeOpacity(age) * (figure?.opacity ?? 1)).toFixed(2));
      const spread = reducedMotion ? REDUCED_MOTION_SPREAD : easeOutCubic(age);
      figure?.shapes.forEach(({ path }, i) => {
        const shape = group.children[i];
        if (shape) setAttributeIfChanged(shape, 'd', path(spread));
      });
    });
    if (!figure) return null;
    const { place, color, shapes } = figure;
    return (
      <g
        ref={ref}
        className={'envelope' in effect ? 'of-message' : undefined}
        style={{ color }}
        transform={`translate(${round(place.x)} ${round(place.y)})`}
      >
        {shapes.map(({ line, dashes }) =>
          line === null ? (
            <path key="filled" fill="currentcolor" opacity={EFFECT_FILL_OPACITY} />
          ) : (
            <path key="line" fill="none" stroke="currentcolor" strokeWidth={line} strokeDasharray={dashes?.join()} />
          ),
        )}
      </g>
    );
  },
  (a, b) => a.effect.event === b.effect.event && a.layout === b.layout && a.reducedMotion === b.reducedMotion,
);
