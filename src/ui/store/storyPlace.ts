// The one rule that places the story: the stage tells the current action exactly when Story isn't shown.
import { selectHasPanels } from './selectors.ts';
import type { PageState } from './store.ts';

/** Whether the inspector takes Story's room in the side column. The picture of an event's causes has its own room. */
export const selectIsStoryCovered = ({ sideTab, scenario, selection }: PageState): boolean =>
  sideTab === 'story' && !scenario.setup.isRecorded && selection !== null && selection.kind !== 'event';

/** Whether Story is shown beside the stage: in the side column, or as a phone's view. */
export function isStoryShown(state: PageState, isPhone: boolean): boolean {
  if (!selectHasPanels(state) || state.large === 'stage' || state.scenario.setup.isRecorded) return false;
  return isPhone ? state.tab === 'story' : state.sideTab === 'story' && !selectIsStoryCovered(state);
}
