// "Watch from the start": plays a shared run at a lesson's pace, waits at each note, and ends at the sender's moment.
import type { Tick } from '../../model/base/ids.ts';
import { toArray } from '../../model/base/list.ts';
import { compareMoments, type Moment } from '../../model/scenario/moment.ts';
import type { Milestone } from '../../model/timeline.ts';
import { decodeSelection } from '../store/linkSelection.ts';
import { selectShared } from '../store/shared.ts';
import type { SharedMoment } from '../store/sharedMoment.ts';
import type { PageState } from '../store/store.ts';
import { createLessonPace, type LessonPace } from './lessonPace.ts';
import type { Session } from './session.ts';
import { speedFor } from './speed.ts';

export const shownMoment = ({ step, shownAt }: PageState): Moment => ({ step, tick: Math.floor(shownAt) });

/** At the sender's moment, the sender's selection comes back. */
export async function showMoment({ seek, store }: Session, moment: Moment): Promise<void> {
  await seek({ step: moment.step });
  const state = store.getState();
  const shared = selectShared(state);
  if (shared === null || state.step !== moment.step || state.playing) return;
  const isShared = compareMoments(moment, shared) === 0;
  store.setState({ shownAt: moment.tick, selection: isShared ? decodeSelection(shared.selection) : null });
}

const watched = new WeakSet<SharedMoment>();

/** Plays on from a moment before the shared one, and otherwise from the start. Until the end, Play continues the tour too. */
export async function watchShared(session: Session, shared: SharedMoment): Promise<void> {
  const { getState, setState } = session.store;
  const stops = [...(await session.notes()).filter((note) => compareMoments(note, shared) < 0), shared];
  const { episodes, story, lastEpisode, milestones } = getState();
  const actions = [...toArray(episodes), lastEpisode ?? story].flatMap((episode) => episode?.actions ?? []);
  const sights = [
    ...actions.flatMap(({ by, at }) => (by === 'nemesis' ? [] : at)),
    ...stops.map(({ tick }) => tick),
    ...turningPoints(milestones),
  ].sort((a, b) => a - b);
  // The link has the sender's speed, which may be too fast to follow. After that, the reader's choice stays.
  if (!watched.has(shared)) session.setSpeed(speedFor(getState().scenario.setup));
  watched.add(shared);
  session.setTour(() => {
    const state = getState();
    const end = selectShared(state) === shared && stops.find((stop) => compareMoments(stop, shownMoment(state)) > 0);
    if (!end) return null;
    const onArrival = (): void => {
      if (end !== shared) return;
      session.setTour(null);
      setState({ selection: decodeSelection(shared.selection) });
    };
    return { end, onArrival, pace: createTourPace(state.shownAt, sights, end.tick) };
  });
  if (compareMoments(shownMoment(getState()), shared) >= 0) {
    const [first = shared] = stops;
    const opening = getState().story?.opening;
    const start = opening && compareMoments(opening, first) <= 0 ? opening : { step: 0, tick: 0 };
    await showMoment(session, start);
    if (compareMoments(first, start) === 0) return;
  }
  session.play();
}

/** Returns when each election began that was won. */
function turningPoints(milestones: readonly Milestone[]): Tick[] {
  const won = new Set(milestones.filter(({ kind }) => kind === 'leader').map(({ node, term }) => `${node} ${term}`));
  return milestones
    .filter(({ kind, node, term }) => kind === 'candidate' && won.has(`${node} ${term}`))
    .map(({ at }) => at);
}

/** Idle time is played at a speed that would reach the next sight in this much real time, so it slows down on the way. */
const IDLE_MS = 700;

/** A lesson's pace begins anew at each sight. A sender may have waited for minutes, which no lesson does. */
function createTourPace(start: number, sights: readonly Tick[], end: Tick): LessonPace {
  let next = start;
  let lessonPace = createLessonPace(start, true);
  return (world, shownAt) => {
    if (shownAt >= next) {
      next = Math.min(end, sights.find((tick) => tick > shownAt) ?? end);
      lessonPace = createLessonPace(shownAt, true);
    }
    const pace = lessonPace(world, shownAt);
    return pace > 1 ? Math.max(pace, (next - shownAt) / IDLE_MS / speedFor(world.setup)) : pace;
  };
}
