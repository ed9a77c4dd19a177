// Makes Back, Forward and reload work between runs and areas. Each browser history entry has a number, and the tab saves its page
// state under that number.

import { t } from '../../../translations/translate.ts';
import { DEBUG_PARTS } from '../../debugParts.ts';
import { selectIsTextAhead } from '../../script/scriptText.ts';
import { notify } from '../../session/notices.ts';
import { areaHasRun } from '../../store/areas.ts';
import { isEmbedded } from '../../store/embedded.ts';
import {
  canStoreInTab,
  historyEntryNumber,
  markHistoryEntry,
  placeInHistory,
  readStorage,
  replaceUrlFragment,
  STORAGE_KEYS,
  type StorageKey,
  saveStartArea,
  writeStorage,
} from '../../store/saved/storage.ts';
import { type Screen, screenOfArea, underlyingArea } from '../../store/screen.ts';
import { selectLogsReport, selectOpenSheet } from '../../store/selectors.ts';
import { type PageState, pageStore } from '../../store/store.ts';
import { nextHistory } from '../../store/texts.ts';
import { showArea } from '../../store/view.ts';
import { applyLanguageFromUrl } from '../language.ts';
import { openFromUrl, servedFileToken } from '../openFromUrl.ts';
import { session } from '../pageSession.ts';
import { isAddressOutdated, isShownFragment, watchAddressBar } from './addressBar.ts';
import { keepRun } from './areaRuns.ts';
import { toFile } from './keptLogs.ts';
import { pendingNavigation, queueNavigation } from './navigationQueue.ts';
import { watchReplacedRuns } from './playRun.ts';
import { restoreSavedVisit, restoreVisit, warnIfOld } from './restoreVisit.ts';
import { firstReleaseVisit, readVisit, type Visit } from './savedVisit.ts';
import { storeVisit } from './storeVisit.ts';
import '../../script/pageHistory.ts';

/** The number of the current browser history entry. A new document goes on counting where the tab's previous one stopped. */
let entry = Number(readStorage(STORAGE_KEYS.lastEntry) ?? -1) + 1 || 0;

function markNewEntry(how: 'replaceState' | 'pushState', isFirst = false): void {
  // An entry that Forward led to may have had this number.
  if (!isFirst) writeStorage(STORAGE_KEYS.visit(entry), null);
  markHistoryEntry(entry, how, isFirst);
  writeStorage(STORAGE_KEYS.lastEntry, String(entry));
}

/** Whether the user has pressed a key, clicked or dropped a file since the last history entry. Automatic changes create no entry. */
let hasActed = false;

/** Whether the user has pressed a key or clicked at all. Until then a plain address stays plain, for bookmarks. */
let hasEverActed = false;

/** How many history entries are being opened. Their addresses must stay until they have been read. */
let openingEntries = 0;

let updateAddress = (): void => {};

const mayUpdateAddress = (): boolean =>
  openingEntries === 0 && historyEntryNumber() === entry && (hasEverActed || location.hash !== '');

/** Saves the page state under the number of the current history entry. */
function saveVisit(state: PageState): void {
  storeVisit(STORAGE_KEYS.visit(entry), state);
}

/** The visit that is being restored after a reload; null when no restore is in progress. */
let restoring: Visit | null = null;

/** Saves the page state, because the browser may discard a hidden page. A half-restored visit isn't saved. */
function saveOnLeaving(): void {
  const state = pageStore.getState();
  if (restoring && !isRestored(restoring, state)) return;
  const isOnItsWay = pendingNavigation() !== null;
  if (!isOnItsWay) saveVisit(state);
  if (!isOnItsWay || state.runArea !== underlyingArea(state.screen)) keepRun(state);
}

const isRestored = ({ futures }: Visit, { world, branches, headStep }: PageState): boolean =>
  world !== null && (futures === null || (branches.length >= futures.branches.length && headStep >= futures.headStep));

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
  // Enter in the address bar of a paused run only erases the entry's number.
  if (state === null && openingEntries === 0 && isShownFragment(location.hash))
    return markHistoryEntry(entry, 'replaceState');
  // An entry that was passed before it had opened keeps its visit.
  const left = openingEntries === 0 ? entry : null;
  const number = historyEntryNumber(state);
  const target = number ?? entry + 1;
  const { hash } = location;
  entry = target;
  hasActed = false;
  if (number === null) markNewEntry('replaceState');
  openingEntries += 1;
  await queueNavigation(async () => {
    try {
      if (left !== null) storeVisit(STORAGE_KEYS.visit(left), pageStore.getState());
      if (entry !== target) return;
      pageStore.setState({ fault: null, dialog: null });
      if (number === null || !(await returnToEntry(STORAGE_KEYS.visit(target))))
        await openAddress(hash, number === null);
    } finally {
      openingEntries -= 1;
      updateAddress();
    }
  });
}

/** Returns false if the entry has no visit that can be opened. */
async function returnToEntry(slot: StorageKey): Promise<boolean> {
  const visit = readVisit(slot);
  // A reader who has gone back to their lesson expects it at the next visit, as after a click on Learn.
  if (visit?.area === 'learn' && !isEmbedded) saveStartArea('learn');
  const isDebugStart = visit?.area === 'debug' && visit.link !== null;
  if (visit === null || (areaHasRun(visit.area) && !isDebugStart)) return restoreSavedVisit(slot);
  // This screen shows no run. The one that was loaded behind it must not replace a later one.
  session.pause();
  const screen: Screen = isDebugStart ? { kind: 'debugStart' } : screenOfArea(pageStore.getState(), visit.area);
  pageStore.setState({ screen, testTab: visit.testTab, notices: [] });
  return true;
}

async function openAddress(hash: string, isTyped: boolean): Promise<void> {
  // A run that has loaded in the meantime has cleared the fragment.
  if (location.hash !== hash) replaceUrlFragment(hash);
  if (isTyped) await applyLanguageFromUrl();
  // A text that hasn't run stays the draft, but mustn't replace the link's run.
  if (selectIsTextAhead(pageStore.getState())) pageStore.setState(({ texts }) => ({ texts: nextHistory(texts) }));
  await openFromUrl();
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
    (state.world !== before.world || state.texts.versions.length > 0) &&
    // An area's own run arrives after its screen, which has got the entry.
    before.runArea === underlyingArea(before.screen);
  const isOther =
    underlyingArea(state.screen) !== underlyingArea(before.screen) ||
    sheetName(state) !== sheetName(before) ||
    (isOtherScenario && !(state.isPreview && before.isPreview)) ||
    (state.recording === null) !== (before.recording === null) ||
    (state.continuedFrom === null) !== (before.continuedFrom === null);
  const shown = before.world ?? selectOpenSheet(before) ?? selectLogsReport(before);
  return isOther && shown !== null;
}

/** Starts to add a browser history entry for each run or area that the user opens, and to keep its address current. */
export function watchVisits(): void {
  entry = historyEntryNumber() ?? entry;
  if (historyEntryNumber() === null) markNewEntry('replaceState', true);
  watchLeaving();
  pageStore.setState({ keepsRuns: canStoreInTab() });
  if (isEmbedded) return;
  updateAddress = watchAddressBar(mayUpdateAddress);
  addEventListener('pagehide', () => {
    writeStorage(STORAGE_KEYS.unloadedEntry, String(entry));
    // An outdated address must open its own moment next time, so going to it mustn't count as a reload.
    writeStorage(STORAGE_KEYS.unloadedPlace, isAddressOutdated() ? null : placeInHistory());
  });
  for (const type of ['pointerdown', 'keydown', 'click', 'drop']) {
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
    if (!hasActed || openingEntries > 0 || !isOtherRunOrArea(state, before)) return;
    hasActed = false;
    saveVisit(before);
    entry += 1;
    markNewEntry('pushState');
  });
  watchReplacedRuns();
}
