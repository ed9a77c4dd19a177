// The browser's Back and Forward lead from one run or area to the other, and a reload leads to the run that was shown. Every entry
// of the browser's history has a number; under it, the tab keeps what was last shown there.

import { t } from '../../translations/translate.ts';
import { notify } from '../session/notices.ts';
import { isEmbedded } from '../store/embedded.ts';
import { entryNumber, markEntry, SLOTS } from '../store/storage.ts';
import { type PageState, pageStore } from '../store/store.ts';
import { keepVisit } from './keepVisit.ts';
import { speakNamedLanguage } from './language.ts';
import { openUrl, servedFile } from './openUrl.ts';
import { firstReleaseVisit, readVisit, type Visit } from './savedVisit.ts';
import { showKept, showVisit } from './showKept.ts';

/** The number of the current entry. */
let entry = 0;

/** Whether the reader has done something since the last entry began. What the page does by itself begins none. */
let hasActed = false;

/** Keeps what is shown under the number of the current entry. */
export function saveVisit(state: PageState = pageStore.getState()): void {
  keepVisit(SLOTS.visit(entry), state);
}

/** What is being shown again after a reload; null: nothing, or it's all there. */
let coming: Visit | null = null;

/** The browser may end a hidden page without notice. What isn't all there again yet stays as it was kept. */
function saveOnLeaving(): void {
  const { world, branches } = pageStore.getState();
  if (coming === null || (world !== null && branches.length >= (coming.futures?.branches.length ?? 1))) saveVisit();
}

function watchLeaving(): void {
  addEventListener('pagehide', saveOnLeaving);
  document.addEventListener('visibilitychange', saveWhenHidden);
}

const saveWhenHidden = () => document.visibilityState === 'hidden' && saveOnLeaving();

/** After a reload: shows the run from before. False: there was none. */
export async function resumeVisit(): Promise<boolean> {
  entry = entryNumber() ?? 0;
  const visit = entryNumber() === null ? firstReleaseVisit(location.hash) : readVisit(SLOTS.visit(entry));
  if (visit === null) return false;
  if (visit.link !== null || visit.area !== 'debug') {
    coming = visit;
    watchLeaving(); // the reader can act, and leave, before all is done
    return showVisit(visit).finally(() => {
      coming = null;
    });
  }
  if (servedFile() !== null) return false; // The address leads to the file again.
  pageStore.setState({ area: 'debug' });
  notify(pageStore, {
    tone: 'info',
    title: t`Open your recording again`,
    detail: t`The page doesn’t keep files when it’s reloaded.`,
    action: null,
  });
  return true;
}

/** The browser has gone to another entry, whose state this is. Null: somebody has changed the address. */
export async function revisit(state: unknown): Promise<void> {
  saveVisit();
  hasActed = false;
  const number = entryNumber(state);
  entry = number ?? entry + 1;
  if (number === null) markEntry(entry, 'replaceState');
  pageStore.setState({ fault: null, dialog: null });
  if (number === null) await speakNamedLanguage();
  if (number === null || !(await showKept(SLOTS.visit(entry)))) await openUrl();
}

/** Whether something else is shown than before, and not only another moment of it. */
function isElsewhere(state: PageState, before: PageState): boolean {
  const isOther =
    state.area !== before.area ||
    (state.scenario.script !== before.scenario.script && !(state.isPreview && before.isPreview)) ||
    (state.recording === null) !== (before.recording === null) ||
    (state.continuedFrom === null) !== (before.continuedFrom === null);
  return isOther && before.world !== null && state.presenting === before.presenting;
}

/** From now on, what the reader opens has an entry of its own. */
export function watchVisits(): void {
  entry = entryNumber() ?? entry;
  markEntry(entry, 'replaceState');
  watchLeaving();
  if (isEmbedded) return;
  for (const type of ['pointerdown', 'keydown']) {
    addEventListener(
      type,
      () => {
        hasActed = true;
      },
      true,
    );
  }
  pageStore.subscribe((state, before) => {
    if (!hasActed || !isElsewhere(state, before)) return;
    hasActed = false;
    saveVisit(before);
    entry += 1;
    markEntry(entry, 'pushState');
  });
}
