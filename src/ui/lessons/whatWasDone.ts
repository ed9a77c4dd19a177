// Lists the actions of the run shown in one text, for a question about it.
import { toArray } from '../../model/base/list.ts';
import { t } from '../../translations/translate.ts';
import { actionSentences } from '../../wording/story/commandSentences.ts';
import { sentences } from '../../wording/text/richText.ts';
import { pageStore } from '../store/store.ts';
import { setupRemarks } from '../widgets/story/setupRemarks.ts';
import { loadBugTitles } from '../widgets/story/useStorySource.ts';

/** So many sentences fill two or three stops of a lesson. */
const MAX_SENTENCES = 12;

/** It's empty for a usual cluster that nobody has touched. */
export async function whatWasDone(): Promise<string> {
  const { episodes, story, scenario } = pageStore.getState();
  const bugTitle = await loadBugTitles();
  const actions = (story ? [...toArray(episodes).filter(({ step }) => step < story.step), story] : [])
    .flatMap((episode) => episode.actions)
    .filter(({ by }) => by !== 'nemesis')
    .map((action) => ({ ...action, by: 'script' as const }));
  const all = actionSentences(actions, { bugTitle }).map(({ text }) => text);
  const gap = all.length > MAX_SENTENCES && t`Earlier actions are left out.`;
  return sentences(...setupRemarks(scenario.setup, bugTitle), gap, ...all.slice(-MAX_SENTENCES));
}
