// Gives each stop of a lesson its scene, from the script's `show` lines.
import { stopsOf } from '../../model/scenario/director.ts';
import type { Statement } from '../../model/scenario/scenario.ts';
import { partsOfStops } from '../../model/scenario/stopParts.ts';
import { serversOf, type World } from '../../model/world.ts';
import { guessedScenes } from './guessedScenes.ts';
import { lessonState } from './lesson.ts';
import { mentionsIn, textWithChoices, vocabularyOf } from './mentions.ts';
import { hasLogs, type LessonSceneSpec, sceneOfParts, withMessages } from './sceneSpec.ts';

/** The scene of each stop of a script, in order. */
export function lessonScenes(script: readonly Statement[]): readonly LessonSceneSpec[] {
  const stops = stopsOf(script);
  if (!stops.some(({ show }) => show)) return guessedScenes(script);
  const words = vocabularyOf(script);
  const parts = partsOfStops(stops);
  return stops.map((stop, i) => sceneOfParts(parts[i] ?? [], mentionsIn(textWithChoices(stop), words)));
}

const EVERYTHING: LessonSceneSpec = { shown: 'both', hides: [], named: [], isGuess: true };

/**
 * Returns the scene for a moment. After Continue it is already the next stop's scene, so the layout doesn't change during
 * playback.
 */
export function lessonSceneAt(
  scenes: readonly LessonSceneSpec[],
  world: World,
  isPlaying: boolean,
  isSolved = false,
): LessonSceneSpec {
  const { phase, stop } = lessonState(world, scenes.length);
  const number = stop?.number ?? 0;
  const isWaiting = phase === 'ask' || phase === 'act';
  const isAtStop = (stop?.step === world.step || phase === 'answered') && !isPlaying;
  const isPast = phase === 'intro' || isSolved || (!isWaiting && (isPlaying || (phase === 'read' && !isAtStop)));
  const planned = (isPast ? scenes[number] : undefined) ?? scenes[number - 1] ?? EVERYTHING;
  // After the reader has changed the run, hide nothing, because the captions may mention anything.
  const scene: LessonSceneSpec =
    phase === 'left'
      ? { ...EVERYTHING, shown: hasLogs(planned) ? 'both' : 'servers', ...(planned.showsStory && { showsStory: true }) }
      : planned;
  const hasEntries = serversOf(world).some(({ raft: { log } }) => log.base + log.entries.size > 0);
  // Empty logs alone would hide the election on the way to a stop.
  const isRingBetter = !hasEntries && (scene.isGuess || (isPast && scene.shown === 'logs'));
  return { ...(isAtStop ? scene : withMessages(scene)), shown: isRingBetter ? 'servers' : scene.shown };
}
