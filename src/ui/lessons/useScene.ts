// The scene of the lesson that the page shows.
import { useMemo } from 'react';
import type { World } from '../../model/world.ts';
import { selectPlaying, selectScenario } from '../store/selectors.ts';
import { usePage } from '../store/store.ts';
import { type Scene, sceneAt, scenesOf } from './scene.ts';

export function useScene(world: World): Scene {
  const { script } = usePage(selectScenario);
  const scenes = useMemo(() => scenesOf(script), [script]);
  return sceneAt(scenes, world, usePage(selectPlaying));
}
