// Says how much of the run's story a lesson tells at one moment. The screen and the handout tell the same.
import type { StepIndex } from '../../../model/base/ids.ts';
import { toArray } from '../../../model/base/list.ts';
import type { PlacedNote } from '../../../model/scenario/moment.ts';
import { t } from '../../../translations/translate.ts';
import { areVerdictsHidden } from '../../figures/hiddenVerdicts.ts';
import { selectRewoundFrom } from '../../lessons/rewind.ts';
import type { PageState } from '../../store/store.ts';

/** What has followed an action is a verdict, too. */
export function selectHasOnlyActions(page: PageState): boolean {
  const { world, events } = selectRewoundFrom(page)?.page ?? page;
  return world !== null && areVerdictsHidden(world, events);
}

export const storyTitle = (hasOnlyActions: boolean): string => (hasOnlyActions ? t`What was done` : t`What happened`);

/** Marks the moment of a question, so that the reader sees which lines came after it. */
export const questionNote = (step: StepIndex, tick: number): PlacedNote => ({
  step,
  tick,
  text: t`The question was asked here.`,
});

/** Returns the step of the episode that was under way at `step`. That one mostly decides a question, so it's told in full. */
export function episodeAt({ episodes, story }: Pick<PageState, 'episodes' | 'story'>, step: StepIndex): StepIndex {
  return story && story.step <= step ? story.step : (toArray(episodes).findLast((one) => one.step <= step)?.step ?? 0);
}
