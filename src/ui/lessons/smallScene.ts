// On a phone and a wide projector, the ring, the logs and a question don't fit together. What the stop is about keeps its room.
import { leadersOf } from '../../model/raft/group.ts';
import { serversOf, type World } from '../../model/world.ts';
import { isPlainPicture } from './plainPicture.ts';
import type { LessonSceneSpec } from './sceneSpec.ts';

/**
 * Whether the ring gives its room to the logs on a small screen: at a question about them, and where a leader counts an entry's
 * copies. A goal keeps the ring, because the reader acts on it. So does a sharded store, whose logs show only one group, and a
 * plain picture, whose logs have no cards to show the messages.
 */
export function ringGivesWay({ shown, figures, isGuess }: LessonSceneSpec, world: World): boolean {
  const { stop } = world.director;
  if (shown !== 'both' || figures || isGuess || !stop?.about || isPlainPicture(world)) return false;
  if (new Set(serversOf(world).map(({ group }) => group)).size > 1) return false;
  const { action, about } = stop;
  if (action.do === 'question') return about.kind === 'entry' || about.kind === 'log';
  if (action.do !== 'stop' || about.kind !== 'entry') return false;
  return about.nodes.length > 1 && leadersOf(world).some(({ id }) => about.nodes.includes(id));
}
