// Starts the page: it shows the run of the URL, or the run before a reload.
import { watchHistory } from '../session/historyVerdict.ts';
import { background } from '../session/pageSession.ts';
import { watchDraft } from '../store/draft.ts';
import { isEmbedded } from '../store/embedded.ts';
import { presentedArea } from '../store/storage.ts';
import { pageStore } from '../store/store.ts';
import { present } from '../store/view.ts';
import { watchDrops } from './openFile.ts';
import { openUrl } from './openUrl.ts';
import { watchUnsavedWork } from './unsavedWork.ts';

export async function openPage(): Promise<void> {
  if (origin === 'null') (await import('../workers/workersWithoutOrigin.ts')).allowWorkers();
  const frame = isEmbedded ? await import('./embed.ts') : null;
  frame?.showLessonsOnly();
  watchHistory(pageStore, background.judge);
  watchDraft(isReload());
  watchUnsavedWork();
  watchDrops();
  // Not `hashchange`: going back between two visits of the plain page doesn't change the hash.
  addEventListener('popstate', ({ state }) => void import('./visits.ts').then((it) => it.revisit(state)));
  if (!isReload() || !(await (await import('./visits.ts')).resumeVisit())) await openUrl();
  const presented = isReload() ? presentedArea() : null;
  if (presented) {
    pageStore.setState({ area: presented });
    present(true);
  }
  frame?.talkToParent();
  (await import('./visits.ts')).watchVisits();
}

/** Then the page shows the run from before, not the moment that the URL names. */
function isReload(): boolean {
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const wasDiscarded = 'wasDiscarded' in document && document.wasDiscarded === true;
  return wasDiscarded || visit?.type === 'reload' || visit?.type === 'back_forward';
}
