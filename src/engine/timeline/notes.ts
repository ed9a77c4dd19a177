// Finds the step of each note by hand. A note knows only its time, because it takes no step.

import type { PlacedNote } from '../../model/scenario/moment.ts';
import { advanceRun, isAnnotationDue } from './advance.ts';
import { checkpointBefore } from './checkpoints.ts';
import type { Timeline } from './timeline.ts';

/** Returns the notes of the current branch, up to the time that has been simulated or `shownAt`. The cursor doesn't move. */
export function placeNotes({ branch, source }: Timeline, shownAt: number): PlacedNote[] {
  const { checkpoints, userCommands, annotations, headTick } = branch;
  let place = checkpointBefore(checkpoints, { step: 0 });
  return annotations.flatMap((note) => {
    const { action, tick } = note;
    if (action.do !== 'note' || action.text === '' || tick > Math.max(headTick, shownAt)) return [];
    const nearest = checkpointBefore(checkpoints, { tick: tick - 1 });
    if (nearest.world.step > place.world.step) place = nearest;
    while (!isAnnotationDue(note, place, userCommands, source)) {
      const next = advanceRun(place, userCommands, source);
      if (next.world === place.world) break;
      place = next;
    }
    return { step: place.world.step, tick, text: action.text };
  });
}
