// The side effects that run when a lesson reaches a stop.

import { useEffect } from 'react';
import { isLiveGoal } from '../../../model/scenario/oneClick.ts';
import type { World } from '../../../model/world.ts';
import { FIRST_LESSON } from '../../app/firstScenario.ts';
import type { LessonState } from '../../lessons/lesson.ts';
import { autoplayLiveGoal } from '../../lessons/lessonControl.ts';
import { usePageAtStop } from '../../lessons/rewind.ts';
import { saveLessonProgress } from '../../store/saved/progress.ts';
import { selectPreset, selectScenario } from '../../store/selectors.ts';
import type { PageState } from '../../store/store.ts';

/** The last save of the position. Two imports of one file can finish in either order, so each save waits for the one before. */
let saved: Promise<void> = Promise.resolve();

async function savePosition(
  open: Pick<PageState, 'preset' | 'scenario'>,
  stop: number,
  isOver: boolean,
): Promise<void> {
  const { id: lesson, revision } = FIRST_LESSON;
  // The first lesson opens before the file with `bookmark.ts` has come, and its download may fail. All others need it.
  if (open.preset === lesson) saveLessonProgress({ finished: isOver ? [lesson] : [], lesson, stop, revision });
  else (await import('../../lessons/bookmark.ts')).saveLessonBookmark(open, stop, isOver);
}

/** Saves the user's position in the lesson, and starts playback for a goal that needs running time. */
export function useLessonEffects({ director, step }: World, { stop, isOver }: LessonState): void {
  const scenario = usePageAtStop(selectScenario);
  const preset = usePageAtStop(selectPreset);
  const number = stop?.number ?? 0;
  useEffect(() => {
    if (number > 0) saved = saved.then(() => savePosition({ preset, scenario }, number, isOver)).catch(reportError);
  }, [preset, scenario, number, isOver]);
  const hasArrived = isLiveGoal(director) && step === stop?.step;
  useEffect(() => {
    if (hasArrived) void autoplayLiveGoal(scenario);
  }, [scenario, hasArrived]);
}
