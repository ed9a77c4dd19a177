// Animates processes to their new positions when the network splits or heals. The progress follows the time shown. While the run
// is paused, processes are at their final positions.
import { useMemo, useState } from 'react';
import { useMedia } from '../../../browser/useMedia.ts';
import { lerpPoint } from '../../../figures/geometry.ts';
import { type PageState, usePage, usePageStore } from '../../../store/store.ts';
import { easeOutCubic, REDUCED_MOTION_QUERY } from '../effects/effects.ts';
import { selectIsNearlyCrowded } from '../messages/canvasShare.ts';
import { cardPlace, serverPlace } from './layoutStage.ts';
import type { StageLayout } from './layoutTypes.ts';

/** The duration of the transition, in real time. */
const DURATION_MS = 450;
const STEPS = 24;

interface Move {
  readonly to: StageLayout;
  /** The previous layout, or null if no transition is running. */
  readonly from: StageLayout | null;
  readonly at: number;
}

/** Returns the layout to draw. A dense stage doesn't animate, because each layout would need a new message canvas. */
export function useLayoutTransition(layout: StageLayout): StageLayout {
  const store = usePageStore();
  const reducedMotion = useMedia(REDUCED_MOTION_QUERY);
  const [move, setMove] = useState<Move>({ to: layout, from: null, at: 0 });
  const step = usePage(({ playing, shownAt, speed }: PageState) => {
    if (move.from === null || !playing || shownAt < move.at) return STEPS;
    return Math.min(STEPS, Math.floor((STEPS * (shownAt - move.at)) / (DURATION_MS * speed)));
  });
  if (move.to !== layout) {
    const { size, dense } = move.to;
    const isSameStage = size.width === layout.size.width && size.height === layout.size.height;
    const glides = isSameStage && !reducedMotion && !dense && !layout.dense && !selectIsNearlyCrowded(store.getState());
    setMove({ to: layout, from: glides ? move.to : null, at: store.getState().shownAt });
  } else if (move.from !== null && step === STEPS) setMove({ ...move, from: null });
  return useMemo(
    () => (move.from ? interpolate(move.from, move.to, easeOutCubic(step / STEPS)) : move.to),
    [move, step],
  );
}

function interpolate(from: StageLayout, to: StageLayout, share: number): StageLayout {
  const servers = to.servers.map((place) => {
    const was = serverPlace(from, place.id) ?? place;
    return {
      ...place,
      centre: lerpPoint(was.centre, place.centre, share),
      radius: was.radius + (place.radius - was.radius) * share,
    };
  });
  const cards = to.cards.map((card) => ({ ...card, ...lerpPoint(cardPlace(from, card.id) ?? card, card, share) }));
  return { ...to, servers, cards };
}
