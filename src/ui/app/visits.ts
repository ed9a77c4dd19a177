// The browser's Back and Forward lead from one run or area to the other, and a reload leads to the run that was shown. Every entry
// of the browser's history has a number; under it, the tab keeps what was last shown there.
import { encodeLink } from '../../links/link.ts';
import { notify } from '../session/notices.ts';
import { session } from '../session/pageSession.ts';
import { isEmbedded } from '../store/embedded.ts';
import { entryNumber, markEntry, SLOTS, type Slot } from '../store/storage.ts';
import { type PageState, pageStore } from '../store/store.ts';
import { openUrl, servedFile } from './openPage.ts';
import { recordedStep, returnToRecording } from './openRecording.ts';
import { linkOf, openLink } from './permalink.ts';
import { firstReleaseVisit, readVisit, type Visit, writeVisit } from './savedVisit.ts';

/** The number of the current entry. */
let entry = 0;

/** Whether the reader has done something since the last entry began. What the page does by itself begins none. */
let hasActed = false;

/** What is shown, so that the tab can keep it under a key; null: nothing. */
function visitOf(state: PageState): Visit | null {
  if (state.world === null || state.fault !== null) return null;
  const { area, testTab, recording, branches, branch, headStep, headTick, undone } = state;
  return {
    area,
    testTab,
    isPreview: state.isPreview && area === 'learn',
    link: recording ? null : encodeLink(linkOf(state)),
    recordedStep: recording && recordedStep(state),
    futures: branches.length > 1 && !recording ? { branches, branch, headStep, headTick, undone } : null,
  };
}

export const keepVisit = (slot: Slot, state: PageState): void => writeVisit(slot, visitOf(state));

/** Shows what was kept under a key. False: nothing was, or it can't be shown any more. */
export async function showKept(slot: Slot): Promise<boolean> {
  const visit = readVisit(slot);
  return visit !== null && show(visit);
}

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
    return show(visit).finally(() => {
      coming = null;
    });
  }
  if (servedFile() !== null) return false; // The address leads to the file again.
  pageStore.setState({ area: 'debug' });
  notify(pageStore, {
    tone: 'info',
    title: 'Open your recording again',
    detail: 'The page doesn’t keep files when it’s reloaded.',
    action: null,
  });
  return true;
}

async function show({ area, testTab, isPreview, link, recordedStep: at, futures }: Visit): Promise<boolean> {
  pageStore.setState({ testTab });
  if (isPreview) await (await import('./openLessonEditor.ts')).openLessonEditor();
  else if (link === null && area !== 'debug') pageStore.setState({ area });
  else if (link === null) await returnToRecording(at);
  else return (await openLink(session, link, futures)) === null;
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
