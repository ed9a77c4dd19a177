// For tests: the story of a timeline's moment, as the page tells it.
import { placeNotes } from '../../engine/timeline/notes.ts';
import { simulatedSource } from '../../engine/timeline/source.ts';
import { createTimeline, seek, type Timeline } from '../../engine/timeline/timeline.ts';
import { compareMoments } from '../../model/scenario/moment.ts';
import type { Story } from '../../model/story.ts';
import type { World } from '../../model/world.ts';
import { read } from '../../ui/session/page.fixture.ts';
import type { Session } from '../../ui/session/session.ts';
import { shownMoment } from '../../ui/session/tour.ts';
import { selectUserCommands } from '../../ui/store/selectors.ts';
import { createIsFromSender } from '../../ui/store/shared.ts';
import { currentBlock, earlierBlocks, type StoryBlock, type StorySource } from '../story/blocks.ts';
import type { StoryRow } from '../story/episodeRows.ts';
import type { ToldStep } from './storyFacts.fixture.ts';

export function sourceOf(timeline: Timeline): StorySource {
  const { place, branch, tick } = timeline;
  const notes = placeNotes(timeline, tick).filter(
    (note) => compareMoments(note, { step: place.world.step, tick }) <= 0,
  );
  const lastEpisode = place === branch.head ? null : (branch.head.story ?? null);
  return { story: place.story as Story, world: place.world, episodes: branch.episodes, lastEpisode, notes };
}

export async function storyOfPage({ store, notes: allNotes }: Session): Promise<StorySource> {
  const state = store.getState();
  const { story, world, episodes, lastEpisode, shared } = state;
  const notes = (await allNotes()).filter((note) => compareMoments(note, shownMoment(state)) <= 0);
  const isFromSender = createIsFromSender(shared, selectUserCommands(state));
  return { story: story as Story, world: world as World, episodes, lastEpisode, notes, isFromSender };
}

export function toldStep(timeline: Timeline): ToldStep {
  const source = sourceOf(timeline);
  return { ...source, events: timeline.window.events.slice(-200).filter(({ step }) => step === source.world.step) };
}

function rowText({ kind, text, remark, step }: StoryRow): string {
  const mark = { caption: '# ', action: '', line: '- ', note: '> ', step: step === null ? '… ' : '✓ ' }[kind];
  return `${mark}${text}${remark ? ` [${remark}]` : ''}`;
}

export const blockTexts = ({ actions, rows }: StoryBlock): string[] => [...actions, ...rows].map(rowText);

const blocksOf = (source: StorySource, limit: number): StoryBlock[] => [
  ...earlierBlocks(source, new Set(), limit),
  currentBlock(source),
];

/** The undimmed rows. */
export const wholeStory = (source: StorySource): string[] =>
  blocksOf(source, Number.POSITIVE_INFINITY).flatMap(blockTexts);

/** The actions' rows, with at most `limit` earlier blocks that need not stay. */
export const actionTexts = (source: StorySource, limit = Number.POSITIVE_INFINITY): string[] =>
  blocksOf(source, limit).flatMap(({ actions }) => actions.map(rowText));

export function timelineAt(script: string, tick: number): Timeline {
  const timeline = createTimeline(simulatedSource(read(`raft 1\n${script}`)));
  seek(timeline, { tick });
  return timeline;
}

export const sourceAt = (script: string, tick: number): StorySource => sourceOf(timelineAt(script, tick));
