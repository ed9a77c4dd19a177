// Describes a run in a lesson's panel while the lesson has no text for it.
import type { Milestone } from '../../model/timeline.ts';
import type { World } from '../../model/world.ts';
import { splitSentences } from '../../translations/spacing.ts';
import { worldCaption } from './caption.ts';
import type { CaptionText } from './captionText.ts';
import { failedPreVoteText } from './failedPreVote.ts';

/** During playback, there is time to read only the first sentence of the detail. */
export function describeSituation(world: World, milestones: readonly Milestone[], isPlaying: boolean): CaptionText {
  const { title, detail } = worldCaption(world, world.now);
  const readable = isPlaying ? (splitSentences(detail)[0] ?? '') : detail;
  return { title, detail: failedPreVoteText(world, milestones, world.now) || readable };
}
