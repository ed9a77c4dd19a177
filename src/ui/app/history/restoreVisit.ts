// Restores a run and view that this browser tab has saved.
import { t } from '../../../translations/translate.ts';
import { markPlayedCommands } from '../../lessons/replay.ts';
import { selectAwaitsResult, selectIsGoalSolved } from '../../lessons/solvedGoal.ts';
import { notify } from '../../session/notices.ts';
import type { StorageKey } from '../../store/saved/storage.ts';
import { asReplayOf, replayedSheet, screenWithoutSheet } from '../../store/screen.ts';
import { selectIsRunVisible } from '../../store/selectors.ts';
import { pageStore } from '../../store/store.ts';
import { showArea } from '../../store/view.ts';
import { returnToRecording } from '../debugArea.ts';
import { mayAutoplay, session } from '../pageSession.ts';
import { openLink } from '../permalink.ts';
import { isOldVisit, readVisit, type Visit } from './savedVisit.ts';

/** Restores the visit saved under a storage key. Returns false if it is missing or can't be opened. */
export async function restoreSavedVisit(slot: StorageKey): Promise<boolean> {
  const visit = readVisit(slot);
  const isRestored = visit !== null && (await restoreVisit(visit));
  if (isRestored) warnIfOld(slot);
  return isRestored;
}

/** Call this after a visit was opened, because opening a run removes the notices. */
export function warnIfOld(slot: StorageKey): void {
  if (!isOldVisit(slot)) return;
  notify(pageStore, {
    tone: 'warning',
    title: t`Your last changes to this run may be missing`,
    detail: t`This tab’s storage was full, so the page couldn’t keep the run as you left it.`,
    action: null,
  });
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
  pageStore.setState((state) => ({
    testTab,
    screen: asReplayOf(screenWithoutSheet(state), replayedSheet(state.screen)),
  }));
  if (isPreview) await (await import('../openLessonEditor.ts')).openLessonEditor();
  else if (link === null && area !== 'debug') showArea(area);
  else if (link === null) await returnToRecording(at);
  else if ((await openLink(session, link, { futures, shared, texts })) !== null) return false;
  else if (question !== undefined)
    pageStore.setState(({ screen }) => ({ screen: asReplayOf(screen, { kind: 'answer', question }) }));
  if (area === 'learn') resumeGoal();
  return true;
}

/** Lets the reader's move at a lesson's goal play on. */
function resumeGoal(): void {
  const state = pageStore.getState();
  if (!selectIsRunVisible(state)) return;
  markPlayedCommands(state);
  if (mayAutoplay() && (selectIsGoalSolved(state) || selectAwaitsResult(state))) session.play();
}
