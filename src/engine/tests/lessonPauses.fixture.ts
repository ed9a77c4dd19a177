// For tests: the moments at which a lesson pauses for the reader.
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { World } from '../../model/world.ts';
import { advanceRun, type RunPosition } from '../timeline/advance.ts';
import { CHECKED_STEPPER, simulatedSource } from '../timeline/source.ts';
import { runTrial } from '../trials/trial.ts';

export interface LessonPause {
  /** The script line of the stop or of the `reveal`. */
  readonly line: number;
  readonly text: string;
  readonly world: World;
}

/** Runs a lesson, solving each goal, and returns every stop and every revealed answer. */
export function lessonPausesOf(scenario: Scenario): readonly LessonPause[] {
  const { userCommands, world: last } = runTrial(scenario, { until: null });
  const pauses: LessonPause[] = [];
  let place: RunPosition = { world: simulatedSource(scenario, CHECKED_STEPPER).start, done: 0 };
  while (place.world.step < last.step) {
    const next = advanceRun(place, userCommands, CHECKED_STEPPER);
    for (const event of next.events) {
      if (event.type === 'StopReached' || event.type === 'AnswerShown')
        pauses.push({ line: event.line, text: event.text, world: next.world });
    }
    place = next;
  }
  return pauses;
}

/** A message overlaps its sender in the drawing until it has travelled this fraction of its path. */
const OVERLAP_FRACTION = 0.2;

/** Returns the processes that are overlapped by more than one of their own messages in the drawing. */
export function sendersWithOverlappingMessages({ bus, now }: World): readonly string[] {
  const near = bus
    .filter(({ sentAt, deliverAt }) => now - sentAt < OVERLAP_FRACTION * (deliverAt - sentAt))
    .map(({ from }) => from);
  return [...new Set(near.filter((id, i) => near.indexOf(id) !== i))];
}
