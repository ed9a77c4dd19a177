// Loads the descriptions of a cluster after a lesson has appeared. A lesson opens with its own text, so the first
// screen needn't wait for them.
import { useLayoutEffect, useState } from 'react';
import type { World } from '../../../model/world.ts';
import type { CaptionText } from '../../../wording/captions/captionText.ts';
import { usePageAtStop } from '../../lessons/rewind.ts';
import { selectMilestones, selectPlaying } from '../../store/selectors.ts';

let loaded: typeof import('../../../wording/captions/situation.ts') | null = null;

/** Returns a function that describes the world. Its texts are empty until their code has arrived. */
export function useSituation(world: World): () => CaptionText {
  const [wording, setWording] = useState(loaded);
  const milestones = usePageAtStop(selectMilestones);
  const isPlaying = usePageAtStop(selectPlaying);
  useLayoutEffect(() => {
    void import('../../../wording/captions/situation.ts').then((module) => {
      loaded = module;
      setWording(module);
    });
  }, []);
  return () => wording?.describeSituation(world, milestones, isPlaying) ?? { title: '', detail: '' };
}
