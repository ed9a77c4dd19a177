// Runs a lesson through several stops. That takes many requests, and the reader may choose something else between two of them.
import { countStops, isGoalOpen } from '../../model/scenario/director.ts';
import type { Session } from '../session/session.ts';
import { LESSON_STOP_KINDS } from './lesson.ts';

const arrivals = new WeakMap<Session, Promise<void>>();

/** Resolves when the session's last `runToLessonStop` has ended. */
export const arrivalAtStop = (session: Session): Promise<void> | undefined => arrivals.get(session);

/** Runs a lesson on by this many stops, or to its last stop. Goals on the way are solved. Opening another run ends it. */
export function runToLessonStop(session: Session, count: number): Promise<void> {
  const arrival = passStops(session, count);
  arrivals.set(session, arrival);
  return arrival;
}

async function passStops(session: Session, count: number): Promise<void> {
  const { getState } = session.store;
  const { script } = getState().scenario;
  const isOpen = (): boolean => !session.isLoading() && getState().scenario.script === script;
  const last = Math.min(count, countStops(script));
  for (let reached = 0; reached < last && isOpen(); reached++) {
    const { world } = getState();
    if (world && isGoalOpen(world.director)) await session.solve();
    if (isOpen()) await session.jump(LESSON_STOP_KINDS, true);
  }
}
