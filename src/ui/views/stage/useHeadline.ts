// Chooses the text of the stage's caption: the scenario's own, or one that says how things stand.
import { useMemo } from 'react';
import type { World } from '../../../model/world.ts';
import { splitSentences } from '../../../translations/spacing.ts';
import { t } from '../../../translations/translate.ts';
import type { CaptionText } from '../../../wording/captions/captionText.ts';
import { scriptCaption } from '../../../wording/captions/scriptCaption.ts';
import { type StageCaption, stageCaption } from '../../../wording/captions/stageCaption.ts';
import { selectLacksServerState, selectMilestones, selectPlaying, selectShownTick } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { widthInLetters } from '../../theme/textWidth.ts';

/** The caption for a recording that has no server state, only printed lines or test actions. */
const noState = (): CaptionText => ({
  title: t`This file doesn’t show the servers’ state.`,
  detail: t`It has no terms, roles or logs. What it does have is in the events.`,
});

export function useHeadline(world: World): StageCaption {
  const tick = useThrottled('caption', selectShownTick);
  const milestones = useThrottled('caption', selectMilestones);
  const playing = useThrottled('caption', selectPlaying);
  const isStateless = usePage(selectLacksServerState);
  const caption = scriptCaption(world);
  return useMemo(() => {
    if (isStateless) return { ...noState(), stuck: '' };
    if (caption !== null) return { ...splitCaption(caption), stuck: '' };
    return stageCaption({ world, milestones, at: tick, isPaused: !playing });
  }, [world, tick, caption, milestones, playing, isStateless]);
}

const MAX_HEADING_LETTERS = 110;

/** Splits a caption into a title (the first sentence) and detail. If the sentence is too long, all of it is detail. */
export function splitCaption(text: string): CaptionText {
  const [first = '', ...rest] = splitSentences(text);
  const title = first.trimEnd();
  return widthInLetters(title) > MAX_HEADING_LETTERS ? { title: '', detail: text } : { title, detail: rest.join('') };
}
