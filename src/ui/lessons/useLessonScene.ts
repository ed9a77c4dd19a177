// Returns what the lesson's picture shows at the current moment.
import { useMemo } from 'react';
import type { World } from '../../model/world.ts';
import { selectPlaying, selectScenario } from '../store/selectors.ts';
import { usePage } from '../store/store.ts';
import { selectRewoundFrom } from './rewind.ts';
import { lessonSceneAt, lessonScenes } from './scene.ts';
import { type LessonSceneSpec, withMessages } from './sceneSpec.ts';
import { selectIsGoalSolved } from './solvedGoal.ts';

export function useLessonScene(world: World): LessonSceneSpec {
  const { script } = usePage(selectScenario);
  const scenes = useMemo(() => lessonScenes(script), [script]);
  const playing = usePage(selectPlaying);
  const isSolved = usePage(selectIsGoalSolved);
  const left = usePage(selectRewoundFrom);
  if (left === null || left.world.step === world.step) return lessonSceneAt(scenes, world, playing, isSolved);
  // While the reader drags, the stop's picture stays, and shows the messages as it does during playback.
  return withMessages(lessonSceneAt(scenes, left.world, false));
}
