// Notices the failed downloads that no view reports, and keeps the notice about them true.
import { isLoadFailure, notifyLoadFailure, updateLoadFailureNotice } from '../session/loadFailure.ts';
import { type PageState, pageStore } from '../store/store.ts';

/** Parts of the page load when they're needed. After an update, an open page may ask for files that are gone. */
export function watchFailedImports(): void {
  addEventListener('unhandledrejection', ({ reason }) => {
    if (isLoadFailure(reason)) notifyLoadFailure();
  });
  pageStore.subscribe(({ keepsRuns }) => keepsRuns, updateLoadFailureNotice);
}

const hasClearedNotices = (state: PageState, before: PageState): boolean =>
  state.texts.id !== before.texts.id || state.screen !== before.screen || state.language !== before.language;

/**
 * The page runs without a style sheet, but any later view may be unusable. So this notice has no time limit, and comes
 * back after another run, screen or language has cleared the notices. Call this when the page has opened its address.
 */
export function watchFailedStyleSheets(): void {
  function report(): void {
    // scripts/build/watchFailedLinks.js sets the mark.
    const lacksStyles = document.documentElement.hasAttribute('data-lacks-styles');
    if (lacksStyles && !pageStore.getState().fault) notifyLoadFailure('error');
  }
  report();
  pageStore.subscribe((state, before) => hasClearedNotices(state, before) && report());
}
