// Where the page begins: what the reader likes, the picture, and then the run.
import { createRoot } from 'react-dom/client';
import './ui/theme/fonts.css';
import './ui/theme/tokens.css';
import './ui/theme/controls.css';
import './ui/theme/frame.css';
import { App } from './ui/App.tsx';
import { collectKeys } from './ui/actions/pendingKeys.ts';
import { firstLanguage, speak } from './ui/app/language.ts';
import { openPage } from './ui/app/openPage.ts';
import { notify, partMissing } from './ui/session/notices.ts';
import { recall, SLOTS } from './ui/store/storage.ts';
import { pageStore } from './ui/store/store.ts';
import { watchFocus } from './ui/widgets/focusMover.ts';
import { watchMoreBelow } from './ui/widgets/moreBelow.ts';

const root = document.getElementById('root');
if (!root) throw new Error('index.html has no element #root to draw into');

collectKeys('page');
watchFocus();
watchMoreBelow();

// Parts of the page load when they're needed. After an update, an open page may ask for files that are gone.
addEventListener('unhandledrejection', ({ reason }) => {
  if (/module/i.test(String(reason))) notify(pageStore, partMissing());
});

// For tests that look at pictures: which moment is painted. Nothing in the page reads it.
pageStore.subscribe(({ world, step, shownAt }) => {
  if (world === null) return;
  root.dataset.step = String(step);
  root.dataset.tick = String(Math.floor(shownAt));
});

const preferences = import('./ui/store/preferences.ts').then(({ watchPreferences }) => watchPreferences());
void speak(firstLanguage()).then(async (isSpoken) => {
  createRoot(root).render(<App />);
  if (recall(SLOTS.preferences) !== null) await preferences.catch(() => {}); // a run begins at the user's speed
  await openPage();
  if (!isSpoken) notify(pageStore, partMissing()); // only now, because a new run takes the notices away
});
