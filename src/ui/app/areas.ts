// Switches between the page's areas (Learn, Play, ...). Each area's run is saved and restored on return.

import { type AreaId, areaHasRun, type TestTabId } from '../store/areas.ts';
import { saveStartArea } from '../store/saved/storage.ts';
import { asReplayOf, replayedSheet, screenInArea, screenWithoutSheet } from '../store/screen.ts';
import { selectArea, selectIsSheetOpen } from '../store/selectors.ts';
import { pageStore } from '../store/store.ts';
import { queueNavigation } from './history/navigationQueue.ts';
import { session } from './pageSession.ts';

export const openArea = (area: AreaId): Promise<void> => queueNavigation(() => switchTo(area));

async function switchTo(area: AreaId): Promise<void> {
  const state = pageStore.getState();
  if (selectArea(state) === area && state.fault === null && !selectIsSheetOpen(state)) return;
  session.pause();
  saveStartArea(area);
  const screen = screenInArea({ ...state, screen: screenWithoutSheet(state) }, area);
  const needsOtherRun = areaHasRun(area) && (area !== state.runArea || state.world === null);
  // A run that is replaced is kept with its selection, and with its way back to an answer.
  const view = needsOtherRun
    ? { screen: asReplayOf(screen, replayedSheet(state.screen)) }
    : { screen, selection: null };
  pageStore.setState({ ...view, notices: [], fault: null });
  try {
    if (needsOtherRun) await (await import('./history/areaRuns.ts')).openKeptRun(area);
  } catch (error) {
    // After a failed download, the run that is still loaded must not pass for this area's.
    pageStore.setState({ screen: state.screen, fault: state.fault });
    throw error;
  }
}

export function openTests(testTab: TestTabId): Promise<void> {
  pageStore.setState({ testTab });
  return openArea('test');
}
