// Restores a run and view that this browser tab has saved.
import { session } from '../session/pageSession.ts';
import { asReplayOf, screenWithoutSheet } from '../store/screen.ts';
import type { StorageKey } from '../store/storage.ts';
import { pageStore } from '../store/store.ts';
import { showArea } from '../store/view.ts';
import { returnToRecording } from './debugArea.ts';
import { openLink } from './permalink.ts';
import { readVisit, type Visit } from './savedVisit.ts';

/** Restores the visit saved under a storage key. Returns false if it is missing or can't be opened. */
export async function restoreSavedVisit(slot: StorageKey): Promise<boolean> {
  const visit = readVisit(slot);
  return visit !== null && restoreVisit(visit);
}

export async function restoreVisit({
  area,
  testTab,
  isPreview,
  link,
  question,
  recordedStep: at,
  futures,
  shared,
  texts,
}: Visit): Promise<boolean> {
  pageStore.setState((state) => ({ testTab, screen: screenWithoutSheet(state) }));
  if (isPreview) await (await import('./openLessonEditor.ts')).openLessonEditor();
  else if (link === null && area !== 'debug') showArea(area);
  else if (link === null) await returnToRecording(at);
  else if ((await openLink(session, link, { futures, shared, texts })) !== null) return false;
  else if (question !== undefined)
    pageStore.setState(({ screen }) => ({ screen: asReplayOf(screen, { kind: 'answer', question }) }));
  return true;
}
