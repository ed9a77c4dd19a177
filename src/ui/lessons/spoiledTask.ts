// Keeps a link from showing the answer or the solution of a task that its reader hasn't tried yet.
import { reparse } from '../../scenario/sourceText.ts';
import { t } from '../../translations/translate.ts';
import { notify } from '../session/notices.ts';
import type { Session } from '../session/session.ts';
import { selectArea } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';
import { showArea } from '../store/view.ts';
import { attemptAt, isHomework } from './firstTries.ts';
import { selectIsSourceHidden } from './hiddenSource.ts';
import { selectIsGoalSolved } from './solvedGoal.ts';

/** Whether a line fails or a guarantee breaks in this step, and no task ends in it. The CLI links to such a step. */
function isFailingStep({ milestones, step }: PageState): boolean {
  const kinds = milestones.filter((milestone) => milestone.step === step).map(({ kind }) => kind);
  return (
    (kinds.includes('failure') || kinds.includes('violation')) &&
    !kinds.includes('reached') &&
    !kinds.includes('answer')
  );
}

/** Returns the stop of the task whose answer or solution is shown, if that task counts. Otherwise null. */
export function findRevealedTask(state: PageState): number | null {
  const director = state.world?.director;
  const stop = director?.stop;
  if (!stop || director.handStep !== null || state.step === stop.step || !isHomework(state)) return null;
  if (isFailingStep(state)) return null;
  // In Play, an author's lesson is a scenario like any other.
  if (selectArea(state) !== 'learn' && !selectIsSourceHidden(state)) return null;
  const isShown = stop.right !== null || stop.isReached || selectIsGoalSolved(state);
  return isShown ? stop.number : null;
}

/** Like `findRevealedTask`, but only if the reader hasn't tried that task. */
export function findSpoiledTask(state: PageState): number | null {
  const stop = findRevealedTask(state);
  return stop === null || attemptAt(state).tries.some((first) => first.stop === stop) ? null : stop;
}

/** Loads the open lesson again, without the sender's moves and notes, at the start of a task. */
export async function openUntriedTask({ store, load }: Session, stop: number): Promise<void> {
  const { scenario, preset } = store.getState();
  const read = reparse(scenario);
  if (!read.ok) return;
  showArea('learn', store);
  await load(read.scenario, { preset, keepsUrl: true, cursor: { stop } });
  if (store.getState().scenario.script !== read.scenario.script) return;
  const title = t`The link would give this task away, so it opens at the task’s start.`;
  notify(store, { tone: 'info', title, detail: '', action: null });
}
