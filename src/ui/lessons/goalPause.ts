// Decides which of a lesson's goals lead straight to the next stop. All others pause at "Done!".
import { isStopAction, type Statement } from '../../model/scenario/scenario.ts';
import { actionCommands, allActions } from '../../model/scenario/walkScript.ts';
import { lessonScenes } from './scene.ts';
import { hasServers } from './sceneSpec.ts';

/** The page asks in every frame. */
const cache = new WeakMap<readonly Statement[], readonly boolean[]>();

/** Whether this stop, counted from 1, is a goal whose solving move brings the next stop's text and picture. */
export function leadsOnWithoutPause(script: readonly Statement[], number: number): boolean {
  const stops = cache.get(script) ?? classifyStops(script);
  cache.set(script, stops);
  return stops[number - 1] ?? false;
}

function classifyStops(script: readonly Statement[]): boolean[] {
  const scenes = lessonScenes(script);
  const stops = script.filter(({ action }) => isStopAction(action));
  return stops.map((stop, i) => {
    const next = stops[i + 1];
    const scene = scenes[i + 1];
    if (!isOneMoveGoal(stop) || next?.action.do !== 'stop' || !scene) return false;
    const commands = allActions(script.slice(script.indexOf(stop) + 1, script.indexOf(next))).flatMap(actionCommands);
    // Any other command would run over the move's result.
    if (commands.some(({ type }) => type !== 'call' && type !== 'link')) return false;
    // The reader has made the move on the ring. If requests follow, the result is what becomes of those.
    return hasServers(scene) || commands.some(({ type }) => type === 'call');
  });
}

/** A puzzle and a goal with a reward don't count, because each has its own screen. */
function isOneMoveGoal({ action }: Statement): boolean {
  if (action.do !== 'goal' || action.puzzle || action.reach.some(({ kind }) => kind === 'violation')) return false;
  return Boolean(action.button) || action.solution.length === 1;
}
