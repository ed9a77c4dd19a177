// Switches between the page's areas (Learn, Play, ...). Each area's run is saved and restored on return.
import { session } from '../session/pageSession.ts';
import { type AreaId, areaHasRun, type TestTabId } from '../store/areas.ts';
import { screenInArea, screenWithoutSheet } from '../store/screen.ts';
import { selectArea, selectIsSheetOpen } from '../store/selectors.ts';
import { STORAGE_KEYS, saveStartArea } from '../store/storage.ts';
import { pageStore } from '../store/store.ts';
import { returnToRecording } from './debugArea.ts';
import { openDefaultRun } from './openDefaultRun.ts';
import { areaOfRun, saveRunForArea } from './saveRunForArea.ts';

let opening: Promise<void> | null = null;

/** Returns a promise that resolves when the area has its run, or null if no area is opening. */
export const areaOpened = (): Promise<void> | null => opening;

export function openArea(area: AreaId): Promise<void> {
  const mine: Promise<void> = switchTo(area).finally(() => {
    if (opening === mine) opening = null;
  });
  opening = mine;
  return mine;
}

async function switchTo(area: AreaId): Promise<void> {
  const state = pageStore.getState();
  if (selectArea(state) === area && state.fault === null && !selectIsSheetOpen(state)) return;
  session.pause();
  saveStartArea(area);
  const screen = screenInArea({ ...state, screen: screenWithoutSheet(state) }, area);
  pageStore.setState({ screen, selection: null, notices: [], fault: null });
  const current = areaOfRun(state);
  if ((area === current && state.world !== null) || !areaHasRun(area)) return;
  const { restoreSavedVisit } = await import('./restoreVisit.ts');
  await saveRunForArea(state);
  if (area === 'debug') return returnToRecording();
  if (!(await restoreSavedVisit(STORAGE_KEYS.left(area)))) await openDefaultRun(area);
}

export function openTests(testTab: TestTabId): Promise<void> {
  pageStore.setState({ testTab });
  return openArea('test');
}
