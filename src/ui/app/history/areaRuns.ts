// Keeps each area's run while the engine has another area's. Loading this module starts that, so the code that opens
// a run needn't care what it replaces. A run that is replaced within its area is left to Back (`visits.ts`).

import type { AreaId } from '../../store/areas.ts';
import { isEmbedded } from '../../store/embedded.ts';
import { STORAGE_KEYS } from '../../store/saved/storage.ts';
import { asReplayOf, replayedSheet, screenOfArea } from '../../store/screen.ts';
import { type PageState, pageStore } from '../../store/store.ts';
import { returnToRecording } from '../debugArea.ts';
import { openDefaultRun } from '../openDefaultRun.ts';
import { session } from '../pageSession.ts';
import { restoreSavedVisit } from './restoreVisit.ts';
import { storeVisit } from './storeVisit.ts';

/** Stores the loaded run for its area, whatever the screen shows. */
export function keepRun(state: PageState): void {
  const { runArea, world } = state;
  if (world === null || isEmbedded) return;
  if (runArea === 'debug') return session.recordings()?.leave(state);
  const screen = asReplayOf(screenOfArea(state, runArea), replayedSheet(state.screen));
  storeVisit(STORAGE_KEYS.left(runArea), { ...state, screen, fault: null });
}

/** Opens the run that an area showed last, or else its default run. */
export async function openKeptRun(area: AreaId): Promise<void> {
  if (area === 'debug') await returnToRecording();
  else if (!(await restoreSavedVisit(STORAGE_KEYS.left(area)))) await openDefaultRun(area);
}

pageStore.subscribe((state, before) => {
  if (state.runArea !== before.runArea) keepRun(before);
});
