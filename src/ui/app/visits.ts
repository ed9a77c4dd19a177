// Makes Back, Forward and reload work between runs and areas. Each browser history entry has a number, and the tab saves its page
// state under that number.

import { t } from '../../translations/translate.ts';
import { DEBUG_PARTS } from '../debugParts.ts';
import { notify } from '../session/notices.ts';
import { isEmbedded } from '../store/embedded.ts';
import { selectArea, selectIsPresenting, selectLogsReport, selectOpenSheet } from '../store/selectors.ts';
import { historyEntryNumber, markHistoryEntry, readStorage, STORAGE_KEYS, writeStorage } from '../store/storage.ts';
import { type PageState, pageStore } from '../store/store.ts';
import { showArea } from '../store/view.ts';
import { watchAddressBar } from './addressBar.ts';
import { toFile } from './keptLogs.ts';
import { applyLanguageFromUrl } from './language.ts';
import { openFromUrl, servedFileToken } from './openFromUrl.ts';
import { restoreSavedVisit, restoreVisit, warnIfOld } from './restoreVisit.ts';
import { firstReleaseVisit, readVisit, type Visit } from './savedVisit.ts';
import { storeVisit } from './storeVisit.ts';
import '../script/pageHistory.ts';

/** The number of the current browser history entry. A new document goes on counting where the tab's previous one stopped. */
let entry = Number(readStorage(STORAGE_KEYS.lastEntry) ?? -1) + 1 || 0;

function markNewEntry(how: 'replaceState' | 'pushState', isFirst = false): void {
  markHistoryEntry(entry, how, isFirst);
  writeStorage(STORAGE_KEYS.lastEntry, String(entry));
}

/** Whether the user has pressed a key or clicked since the last history entry. Automatic changes create no entry. */
let hasActed = false;

/** Whether the user has pressed a key or clicked at all. Until then a plain address stays plain, for bookmarks. */
let hasEverActed = false;

/** How many history entries are being opened. Their addresses must stay until they have been read. */
let openingEntries = 0;

let updateAddress = (): void => {};

const mayUpdateAddress = (): boolean =>
  openingEntries === 0 && historyEntryNumber() === entry && (hasEverActed || location.hash !== '');

/** Saves the page state under the number of the current history entry. */
export function saveVisit(state: PageState = pageStore.getState()): void {
  storeVisit(STORAGE_KEYS.visit(entry), state);
}

/** The visit that is being restored after a reload; null when no restore is in progress. */
let restoring: Visit | null = null;

/** Saves the page state, because the browser may discard a hidden page. A half-restored visit isn't saved. */
function saveOnLeaving(): void {
  const { world, branches } = pageStore.getState();
  if (restoring === null || (world !== null && branches.length >= (restoring.futures?.branches.length ?? 1)))
    saveVisit();
}

function watchLeaving(): void {
  addEventListener('pagehide', saveOnLeaving);
  document.addEventListener('visibilitychange', saveWhenHidden);
}

const saveWhenHidden = () => document.visibilityState === 'hidden' && saveOnLeaving();

/** Restores the previous run after a reload. Returns false if no run was saved. */
export async function resumeVisit(): Promise<boolean> {
  entry = historyEntryNumber() ?? entry;
  const visit = historyEntryNumber() === null ? firstReleaseVisit(location.hash) : readVisit(STORAGE_KEYS.visit(entry));
  if (visit === null) return false;
  if (visit.link !== null || visit.area !== 'debug') {
    restoring = visit;
    watchLeaving(); // the user may leave before the restore has finished
    return restoreVisit(visit).finally(() => {
      restoring = null;
    });
  }
  if (servedFileToken() !== null) return false; // The URL will fetch the file again.
  showArea('debug');
  if (visit.logs?.length) {
    await (await DEBUG_PARTS.files?.())?.openDropped(visit.logs.map(toFile), []);
    return true;
  }
  notify(pageStore, {
    tone: 'info',
    title: t`Open your recording again`,
    detail: t`The page doesn’t keep files when it’s reloaded.`,
    action: null,
  });
  return true;
}

export const warnIfResumedOld = (): void => warnIfOld(STORAGE_KEYS.visit(entry));

/** Restores the history entry that the browser has moved to. A null `state` means that the user edited the URL. */
export async function handlePopState(state: unknown): Promise<void> {
  saveVisit();
  hasActed = false;
  const number = historyEntryNumber(state);
  entry = number ?? entry + 1;
  if (number === null) markNewEntry('replaceState');
  pageStore.setState({ fault: null, dialog: null });
  openingEntries += 1;
  try {
    if (number === null) await applyLanguageFromUrl();
    if (number === null || !(await restoreSavedVisit(STORAGE_KEYS.visit(entry)))) await openFromUrl();
  } finally {
    openingEntries -= 1;
    updateAddress();
  }
}

/** Each chart and each answer is a page of its own. All versions of a drawing are one. */
function sheetName(state: PageState): string | undefined {
  const sheet = selectOpenSheet(state);
  if (sheet?.kind === 'answer') return sheet.question;
  return sheet?.kind === 'chart' ? sheet.scenario.source : sheet?.kind;
}

/** Whether the page shows another run or area than before, not just another moment. */
function isOtherRunOrArea(state: PageState, before: PageState): boolean {
  // Changes within one scenario are left to Undo. A text that is opened in the editor counts before it runs.
  const isOtherScenario =
    state.texts.id !== before.texts.id &&
    (state.scenario.script !== before.scenario.script || state.texts.versions.length > 0);
  const isOther =
    selectArea(state) !== selectArea(before) ||
    sheetName(state) !== sheetName(before) ||
    (isOtherScenario && !(state.isPreview && before.isPreview)) ||
    (state.recording === null) !== (before.recording === null) ||
    (state.continuedFrom === null) !== (before.continuedFrom === null);
  const shown = before.world ?? selectOpenSheet(before) ?? selectLogsReport(before);
  return isOther && shown !== null && selectIsPresenting(state) === selectIsPresenting(before);
}

/** Starts to add a browser history entry for each run or area that the user opens, and to keep its address current. */
export function watchVisits(): void {
  entry = historyEntryNumber() ?? entry;
  if (historyEntryNumber() === null) markNewEntry('replaceState', true);
  watchLeaving();
  if (isEmbedded) return;
  updateAddress = watchAddressBar(mayUpdateAddress);
  addEventListener('pagehide', () => writeStorage(STORAGE_KEYS.unloadedEntry, String(entry)));
  for (const type of ['pointerdown', 'keydown']) {
    addEventListener(
      type,
      () => {
        hasActed = true;
        hasEverActed = true;
      },
      true,
    );
  }
  pageStore.subscribe((state, before) => {
    if (!hasActed || !isOtherRunOrArea(state, before)) return;
    hasActed = false;
    saveVisit(before);
    entry += 1;
    markNewEntry('pushState');
  });
}
