// Lets the reader drag back through the motion that led to a lesson's stop, or look at a moment of its story. Only the picture
// moves: the text, the answer and the progress stay those of the stop.
import type { StepIndex, Tick } from '../../model/base/ids.ts';
import type { Milestone } from '../../model/timeline.ts';
import type { World } from '../../model/world.ts';
import type { Session } from '../session/session.ts';
import { selectIsLesson } from '../store/selectors.ts';
import { type PageState, usePage } from '../store/store.ts';
import { leadsOnWithoutPause } from './goalPause.ts';
import { LESSON_WAIT_KINDS } from './lesson.ts';

type Moment = Pick<Milestone, 'step' | 'at'>;

/** The part of the run that led to a stop. */
export interface StopSpan {
  readonly from: Moment;
  readonly to: Moment;
}

/** Returns the span that ends at this world; null if the lesson doesn't wait there, or no time has passed yet. */
function spanEndingAt(milestones: readonly Milestone[], { step, script, director }: World): StopSpan | null {
  const waits = milestones.filter(({ kind }) => LESSON_WAIT_KINDS.includes(kind));
  const to = waits.find((one) => one.step === step);
  if (!to || to.at === 0) return null;
  // Stops in the same millisecond speak of the same motion.
  const from = waits.findLast(({ at }) => at < to.at) ?? { step: 0, at: 0 };
  // After a goal without a pause, the motion has begun with the reader's move.
  const goal =
    leadsOnWithoutPause(script, (director.stop?.number ?? 0) - 1) &&
    waits.findLast((wait) => wait.kind === 'goal' && wait.step < step);
  const move = goal && milestones.find((milestone) => milestone.by === 'hand' && milestone.step > goal.step);
  return { from: move && move.at < to.at ? move : from, to };
}

/** Returns the stop that the reader has dragged back from; null if there is none, or the run has gone elsewhere since. */
export function selectRewoundFrom(state: PageState): PageState['rewoundFrom'] {
  const { rewoundFrom: left, world, playing, branch, milestones, step } = state;
  if (left === null || playing || left.page.branch !== branch || left.world.script !== world?.script) return null;
  if (left.isByStory) return step <= left.world.step ? left : null;
  const span = spanEndingAt(milestones, left.world);
  return span !== null && step >= span.from.step && step <= span.to.step ? left : null;
}

/** Returns the page's state as it was before the reader dragged back. */
export function stateAtStop(state: PageState): PageState {
  const world = selectRewoundFrom(state)?.world;
  return world ? { ...state, world, step: world.step, shownAt: world.now } : state;
}

/** Like `usePage`, for what must not change while the reader drags. */
export const usePageAtStop = <T>(selector: (state: PageState) => T): T =>
  usePage((state) => selector(stateAtStop(state)));

/** Returns the span that the reader can drag through now, or null. */
export function draggableSpan(state: PageState): StopSpan | null {
  const { world } = stateAtStop(state);
  return !world || state.playing || !selectIsLesson(state) ? null : spanEndingAt(state.milestones, world);
}

/** Returns a new object each time, so that a move can tell whether it's still the last one. */
function stopToLeave(state: PageState): PageState['rewoundFrom'] {
  const [left, { world }] = [selectRewoundFrom(state), state];
  return left ? { ...left } : world && { world, page: { ...state, rewoundFrom: null }, isByStory: false };
}

/** Shows the moment of a line of the story. */
export async function rewindToStep({ store, seek, pause, settled }: Session, step: StepIndex): Promise<void> {
  pause();
  await settled();
  const left = stopToLeave(store.getState());
  if (left === null || step > left.world.step) return;
  store.setState({ rewoundFrom: { ...left, isByStory: true } });
  await seek({ step });
}

/** Shows a time of the current stop's span. */
export async function rewindTo({ store, seek }: Session, tick: Tick): Promise<void> {
  const span = draggableSpan(store.getState());
  const rewoundFrom = stopToLeave(store.getState());
  if (span === null || rewoundFrom === null) return;
  store.setState({ rewoundFrom });
  // Other steps can share the millisecond of either end.
  const end = tick >= span.to.at ? span.to : tick <= span.from.at ? span.from : null;
  await seek(end ? { step: end.step } : { tick });
  if (end === span.to && store.getState().rewoundFrom === rewoundFrom) store.setState({ rewoundFrom: null });
}

/** Returns to the stop that the reader has dragged back from. */
export async function endRewind({ store, seek }: Session): Promise<void> {
  const left = selectRewoundFrom(store.getState());
  if (left) await seek({ step: left.world.step });
  store.setState({ rewoundFrom: null });
}
