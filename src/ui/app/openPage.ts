// Starts the page: it shows the run of the URL, or the run before a reload.

import { isInFrame } from '../browser/moveFocus.ts';
import { isReload, navigationType } from '../firstVisit/reader.ts';
import { watchLinearizability } from '../session/historyVerdict.ts';
import { isLoadFailure, notifyLoadFailure, OPENING_FAILURE } from '../session/loadFailure.ts';
import { isEmbedded } from '../store/embedded.ts';
import { watchDraft } from '../store/saved/draft.ts';
import { readPresentedArea, repairHistoryEntry, replaceUrlFragment } from '../store/saved/storage.ts';
import { isSingleFile } from '../store/singleFile.ts';
import { pageStore } from '../store/store.ts';
import { setPresenting, showArea, watchPresentation } from '../store/view.ts';
import { watchFileDrops } from './files/fileDrops.ts';
import { openFirstUrl } from './openFromUrl.ts';
import { markPageOpened } from './pageOpened.ts';
import { backgroundEngine } from './pageSession.ts';
import { watchUnsavedWork } from './work/unsavedWork.ts';

/** Calls `onShown` as soon as the store has what the address names. */
export async function openPage(onShown: () => void): Promise<void> {
  repairHistoryEntry(navigationType() === 'reload');
  // The single file's workers start from blobs anyway.
  if (origin === 'null' && !isSingleFile)
    (await import('../workers/workersWithoutOrigin.ts')).enableWorkersWithoutOrigin();
  const guest = isEmbedded || isInFrame() ? await import('./embed/embed.ts') : null;
  guest?.watchSliderSwipes();
  const frame = isEmbedded ? guest : null;
  frame?.prepareFrame();
  watchPresentation();
  watchLinearizability(pageStore, backgroundEngine.judge);
  watchDraft();
  watchUnsavedWork();
  watchFileDrops();
  const isPlain = location.hash === '' && !isReload();
  const opening = openAddress().catch(showOpeningFailure);
  // Not `hashchange`: going back between two visits of the plain page doesn't change the hash.
  addEventListener('popstate', async ({ state }) => {
    const { hash } = location;
    const [visits] = await Promise.all([import('./history/visits.ts'), isPlain && opening]);
    // The default run clears the fragment when it has loaded, which may have been just now.
    if (state === null && hash !== '' && location.hash === '') replaceUrlFragment(hash);
    await visits.handlePopState(state);
  });
  await opening;
  const presented = isReload() ? readPresentedArea() : null;
  if (presented) {
    showArea(presented);
    setPresenting(true);
  }
  onShown();
  frame?.keepLessonLayout();
  frame?.connectToParentPage();
  markPageOpened();
  // Only some browsers fetch a failed file again.
  const keepWork = (): Promise<unknown> => import('./work/keepWork.ts');
  await keepWork().catch(keepWork).catch(showKeepingFailure);
}

/** Another import of the same file may have succeeded meanwhile, and has then set `keepsRuns`. */
function showKeepingFailure(): void {
  pageStore.setState(({ keepsRuns }) => ({ keepsRuns: keepsRuns ?? false }));
  if (pageStore.getState().fault === null) notifyLoadFailure();
}

/** The page starts all the same, because the user can go on in another area. */
function showOpeningFailure(error: unknown): void {
  if (!isLoadFailure(error)) throw error;
  if (pageStore.getState().world === null) pageStore.setState({ fault: OPENING_FAILURE });
  else notifyLoadFailure();
}

async function openAddress(): Promise<void> {
  const visits = isReload() ? await import('./history/visits.ts') : null;
  if (!visits || !(await visits.resumeVisit())) await openFirstUrl();
  visits?.warnIfResumedOld();
}
