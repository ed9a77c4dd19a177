// Keeps a link from showing the answer or the solution of a task that its reader hasn't tried yet.
import { reparse } from '../../scenario/sourceText.ts';
import { t } from '../../translations/translate.ts';
import { dismissNotice, notify } from '../session/notices.ts';
import type { Session } from '../session/session.ts';
import type { FirstTry } from '../store/saved/attempts.ts';
import { selectArea, selectUserCommands } from '../store/selectors.ts';
import { selectCommandsJson } from '../store/shared.ts';
import type { Notice, PageState, PageStore } from '../store/store.ts';
import { showArea } from '../store/view.ts';
import { attemptAt, isHomework, recordTry } from './firstTries.ts';
import { selectIsSourceHidden } from './hiddenSource.ts';
import { stateAtStop } from './rewind.ts';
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

/** The moment of a link that would give a task away. */
interface WithheldMoment {
  /** The task's try if the reader gives it up to see that moment. */
  readonly givenUp: FirstTry;
  readonly hasMoves: boolean;
  /** Opens the link again. */
  readonly open: () => void;
}

/**
 * Loads the open lesson again, without the sender's moves and notes, at the start of a task. A notice offers to give
 * the task up, and then calls `openLink`.
 */
export async function openUntriedTask({ store, load }: Session, stop: number, openLink: () => void): Promise<void> {
  const sent = store.getState();
  const read = reparse(sent.scenario);
  if (!read.ok) return;
  showArea('learn', store);
  await load(read.scenario, { preset: sent.preset, keepsUrl: true, cursor: { stop } });
  if (store.getState().scenario.script !== read.scenario.script) return;
  const right = sent.world?.director.stop?.right ?? null;
  const givenUp = { stop, moves: null, ...(right !== null && { right: right + 1 }) };
  offerMoment(store, { givenUp, hasMoves: selectUserCommands(sent).length > 0, open: openLink });
}

/** Whether the reader is still at the task that was open at `start`, and has neither tried it nor made a move. */
function isStillUntried(state: PageState, start: PageState): boolean {
  const director = stateAtStop(state).world?.director;
  return (
    state.scenario.script === start.scenario.script &&
    selectArea(state) === 'learn' &&
    director?.stop?.number === start.world?.director.stop?.number &&
    selectCommandsJson(state) === selectCommandsJson(start) &&
    state.firstTry === null
  );
}

/** Shows the notice until the reader dismisses it, tries the task or leaves it. */
function offerMoment(store: PageStore, moment: WithheldMoment): void {
  const start = store.getState();
  function giveUp(): void {
    recordTry(start, moment.givenUp);
    moment.open();
  }
  const isOffer = ({ action }: Notice): boolean => action?.run === giveUp;
  notify(store, {
    tone: 'info',
    title: t`The link would give this task away, so it opens at the task’s start.`,
    detail: moment.hasMoves ? t`The sender’s moves are left out.` : '',
    action: { label: t`Give up and see what was sent (0 points)`, run: giveUp },
    isPersistent: true,
  });
  const stopWatching = store.subscribe((state, before) => {
    const offer = state.notices.find(isOffer);
    if (offer && isStillUntried(state, start)) return;
    stopWatching();
    if (offer) dismissNotice(store, offer.id);
    // A change of the language clears all notices.
    else if (state.language !== before.language) offerMoment(store, moment);
  });
}
