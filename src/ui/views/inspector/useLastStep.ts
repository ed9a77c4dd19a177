// The step that led to the moment shown. The engine replays it, so it doesn't matter from where the user came.
import { useEffect, useState } from 'react';
import type { Event } from '../../../model/event.ts';
import type { World } from '../../../model/world.ts';
import { session } from '../../app/pageSession.ts';
import { selectIsResting, selectPlaying } from '../../store/selectors.ts';
import { type PageState, pageStore, usePage } from '../../store/store.ts';

export interface LastStep {
  readonly before: World;
  readonly world: World;
  /** The latest events, up to and including those of this step. */
  readonly events: readonly Event[];
}

const selectRestingWorld = (state: PageState): World | null => (selectIsResting(state) ? state.world : null);

/** Returns null during playback. After a step or a search, the previous result stays until the next, so nothing flickers. */
export function useLastStep(): LastStep | null {
  const world = usePage(selectRestingWorld);
  const [step, setStep] = useState<LastStep | null>(null);
  if (usePage(selectPlaying) && step !== null) setStep(null);
  useEffect(() => {
    if (world === null) return;
    void session.worldBefore(world).then((before) => {
      const state = pageStore.getState();
      if (before && state.world === world) setStep({ before, world, events: state.events });
    });
  }, [world]);
  return step;
}
