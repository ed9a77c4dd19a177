// Shows again what the tab has kept.
import { session } from '../session/pageSession.ts';
import type { Slot } from '../store/storage.ts';
import { pageStore } from '../store/store.ts';
import { returnToRecording } from './openRecording.ts';
import { openLink } from './permalink.ts';
import { readVisit, type Visit } from './savedVisit.ts';

/** Shows what was kept under a key. False: nothing was, or it can't be shown any more. */
export async function showKept(slot: Slot): Promise<boolean> {
  const visit = readVisit(slot);
  return visit !== null && showVisit(visit);
}

export async function showVisit({
  area,
  testTab,
  isPreview,
  link,
  recordedStep: at,
  futures,
}: Visit): Promise<boolean> {
  pageStore.setState({ testTab });
  if (isPreview) await (await import('./openLessonEditor.ts')).openLessonEditor();
  else if (link === null && area !== 'debug') pageStore.setState({ area });
  else if (link === null) await returnToRecording(at);
  else return (await openLink(session, link, futures)) === null;
  return true;
}
