// The page's entry point. It loads the preferences, renders the app, and opens the first run.
import { createRoot } from 'react-dom/client';
import './ui/theme/fonts.css';
import './ui/theme/tokens.css';
import './ui/theme/controls.css';
import './ui/theme/dialogs.css';
import './ui/theme/frame.css';
import { startBufferingKeys } from './ui/actions/pendingKeys.ts';
import { watchFailedImports, watchFailedStyleSheets } from './ui/app/failedDownloads.ts';
import { applyLanguage, initialLanguage } from './ui/app/language.ts';
import { openPage } from './ui/app/openPage.ts';
import { watchBrowserTranslation } from './ui/browser/browserTranslation.ts';
import { watchDoubleClicks } from './ui/browser/doubleClick.ts';
import { watchFocus } from './ui/browser/focusSource.ts';
import { keepFocus } from './ui/browser/keepFocus.ts';
import { watchScrollHintClicks } from './ui/browser/moreBelow.ts';
import { takeOver } from './ui/firstVisit/takeOver.ts';
import { cacheQuestionTexts, firstTranslation, loadAllTexts } from './ui/firstVisit/texts.ts';
import { App } from './ui/frame/App.tsx';
import { notifyLoadFailure } from './ui/session/loadFailure.ts';
import { readStorage, STORAGE_KEYS } from './ui/store/saved/storage.ts';
import { pageStore } from './ui/store/store.ts';

const root = document.getElementById('root');
if (!root) throw new Error('index.html has no element #root to draw into');

// Some old browsers can parse the page, but would fail later. The error leaves the message that names the browsers.
if (!('toSorted' in Array.prototype)) throw new Error('This browser is too old.');
for (const message of document.querySelectorAll('[data-start-failure]')) message.remove();

watchBrowserTranslation();
startBufferingKeys('page');
watchFocus();
watchDoubleClicks();
keepFocus(() => pageStore.getState().playing);
watchScrollHintClicks();
cacheQuestionTexts();
watchFailedImports();

// Exposes the painted step and time to end-to-end tests. The page itself never reads these attributes.
pageStore.subscribe(({ world, step, shownAt }) => {
  if (world === null) return;
  if (root.dataset.step !== String(step)) root.dataset.step = String(step);
  root.dataset.tick = String(Math.floor(shownAt));
});

function start(root: HTMLElement): void {
  const preferences = import('./ui/store/saved/preferences.ts').then(({ watchPreferences }) => watchPreferences());
  void applyLanguage(initialLanguage(), firstTranslation).then(async (isLanguageLoaded) => {
    createRoot(root).render(<App />);
    if (readStorage(STORAGE_KEYS.preferences) !== null) await preferences.catch(() => {}); // wait, so that the first run starts at the saved speed
    await openPage(() => void takeOver(root));
    if (!isLanguageLoaded) notifyLoadFailure(); // notify last, because loading a run clears all notices
    watchFailedStyleSheets();
    await globalThis.firstVisit?.loaded;
    await loadAllTexts();
    dispatchEvent(new Event('opened')); // scripts/build/register.js waits for it
  });
}

// The site's build drops the first branch, and the copy's code with it.
if (import.meta.env.IS_SINGLE_FILE && location.protocol.startsWith('http'))
  void import('./ui/store/saved/storageCopy.ts')
    .then(({ keepStorageCopy }) => keepStorageCopy())
    .then(() => start(root));
else start(root);
