// The caption of a paused run, which has time for every detail.
import type { Tick } from '../../model/base/ids.ts';
import type { Milestone } from '../../model/timeline.ts';
import type { World } from '../../model/world.ts';
import { sentences } from '../text/richText.ts';
import { worldCaption } from './caption.ts';
import type { CaptionText } from './captionText.ts';
import { failedPreVoteText } from './failedPreVote.ts';
import { scriptedFaultsText } from './scriptedFaults.ts';

export function pausedCaption(world: World, milestones: readonly Milestone[], at: Tick): CaptionText {
  const caption = worldCaption(world, at);
  const causes = [failedPreVoteText(world, milestones, at), scriptedFaultsText(world, milestones, at)];
  return { ...caption, detail: sentences(caption.detail, ...causes) };
}
