// A lesson's story on paper, in the sentences that the screen has.

import { actionsBlock, currentBlock, earlierBlocks } from '../../../wording/story/blocks.ts';
import type { StoryRow } from '../../../wording/story/episodeRows.ts';
import { loadBugTitles } from '../../app/loadBugTitles.ts';
import type { PageState } from '../../store/store.ts';
import { setupRemarks } from './setupRemarks.ts';
import { episodeAt, questionNote, selectHasOnlyActions } from './storyAtStop.ts';

export async function printedRows(page: PageState): Promise<readonly Pick<StoryRow, 'kind' | 'text' | 'remark'>[]> {
  const { world, story, episodes, lastEpisode, scenario } = page;
  if (!world || !story) return [];
  const { stop } = world.director;
  const asked = stop?.action.do === 'question' ? [stop] : [];
  const notes = asked.map(({ step, at }) => questionNote(step, at));
  const source = { world, story, episodes, lastEpisode, notes, bugTitle: await loadBugTitles() };
  const opened = new Set(asked.map(({ step }) => episodeAt(page, step)));
  const blocks = selectHasOnlyActions(page)
    ? [actionsBlock(source)]
    : [...earlierBlocks(source, opened, Number.POSITIVE_INFINITY), currentBlock(source)];
  return [
    ...setupRemarks(scenario.setup, source.bugTitle).map((text) => ({ kind: 'note' as const, text })),
    // Paper has no ticks, so a step that is still to come would read as done.
    ...blocks.flatMap(({ actions, rows }) => [...actions, ...rows]).filter(({ step }) => step !== null),
  ];
}
