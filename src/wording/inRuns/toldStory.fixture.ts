// For tests: the story of a timeline's moment, as the page tells it.
import { placeNotes } from '../../engine/timeline/notes.ts';
import { simulatedSource } from '../../engine/timeline/source.ts';
import { createTimeline, seek, type Timeline } from '../../engine/timeline/timeline.ts';
import { compareMoments } from '../../model/scenario/moment.ts';
import type { Story } from '../../model/story.ts';
import { read } from '../../ui/session/page.fixture.ts';
import { currentBlock, earlierBlocks, type StoryBlock, type StorySource } from '../story/blocks.ts';
import type { StoryRow } from '../story/episodeRows.ts';

export function sourceOf(timeline: Timeline): StorySource {
  const { place, branch, tick } = timeline;
  const notes = placeNotes(timeline, tick).filter(
    (note) => compareMoments(note, { step: place.world.step, tick }) <= 0,
  );
  const lastEpisode = place === branch.head ? null : (branch.head.story ?? null);
  return { story: place.story as Story, world: place.world, episodes: branch.episodes, lastEpisode, notes };
}

export function rowText({ kind, text, remark, step }: StoryRow): string {
  const mark = { action: '', line: '- ', note: '> ', step: step === null ? '… ' : '✓ ' }[kind];
  return `${mark}${text}${remark ? ` [${remark}]` : ''}`;
}

export const blockTexts = ({ actions, rows }: StoryBlock): string[] => [...actions, ...rows].map(rowText);

/** The undimmed rows. */
export function wholeStory(source: StorySource): string[] {
  return [...earlierBlocks(source, new Set(), Number.POSITIVE_INFINITY), currentBlock(source)].flatMap(blockTexts);
}

export function sourceAt(script: string, tick: number): StorySource {
  const timeline = createTimeline(simulatedSource(read(`raft 1\n${script}`)));
  seek(timeline, { tick });
  return sourceOf(timeline);
}
