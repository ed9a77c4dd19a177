// A replay is a link to a lesson with somebody's commands by hand, which opens before the first of them.
import { selectUserCommands } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';

/** Whether the commands of the run shown came with its text. A reader who does something else starts another branch. */
export function isReplay({ scenario, branches, branch }: PageState): boolean {
  return branch === branches[0]?.id && /^by hand$/m.test(scenario.source ?? '');
}

/** Whether a replay has commands that are still to come. */
export function isReplayAhead(state: PageState): boolean {
  const { world } = state;
  const last = selectUserCommands(state).at(-1);
  if (!world || !last || !isReplay(state)) return false;
  return last.tick > world.now || (last.tick === world.now && last.after >= world.after);
}

/** The task that a replay will carry out, while it waits at the stop before that goal; otherwise null. */
export function replayedTask(state: PageState): string | null {
  const stop = state.world?.director.stop;
  if (stop?.action.do !== 'stop' || !isReplayAhead(state)) return null;
  const stops = state.scenario.script.filter(({ action }) => ['stop', 'question', 'goal'].includes(action.do));
  const next = stops[stop.number]?.action;
  return next?.do === 'goal' && next.reach.some(({ kind }) => kind === 'violation') ? next.text : null;
}
