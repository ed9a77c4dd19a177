// A replay is a link to a lesson that includes somebody's user commands. It opens before the first command.
import { isGoalOpen } from '../../model/scenario/director.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { selectUserCommands } from '../store/selectors.ts';
import { selectCommandsJson } from '../store/shared.ts';
import type { PageState } from '../store/store.ts';
import { movesSinceStop } from './solvedGoal.ts';

/** Whether the current branch's user commands came from the scenario text, not from this reader. */
export function isLessonReplay({ scenario, branches, branch }: PageState): boolean {
  return branch === branches[0]?.id && /^by hand$/m.test(scenario.source ?? '');
}

/** Whether the run is as it came with somebody's link, and has moves at its goal, made or still ahead. */
export function hasSendersMoves(state: PageState): boolean {
  if (!state.world || !isLessonReplay(state) || state.shared?.commands !== selectCommandsJson(state)) return false;
  return movesSinceStop(state).length > 0 || (isGoalOpen(state.world.director) && hasPendingReplayCommands(state));
}

const playedScripts = new WeakSet<Scenario['script']>();

/** A reload loads the reader's own commands as a link does. If they have all run, Back leads to a task, not a replay. */
export function markPlayedCommands(state: PageState): void {
  const hasRunAll = selectUserCommands(state).every(({ tick }) => tick < state.headTick);
  if (hasRunAll || !hasPendingReplayCommands(state)) playedScripts.add(state.scenario.script);
}

export function hasPendingReplayCommands(state: PageState): boolean {
  const { world } = state;
  const last = selectUserCommands(state).at(-1);
  if (!world || !last || !isLessonReplay(state) || playedScripts.has(state.scenario.script)) return false;
  return last.tick > world.now || (last.tick === world.now && last.after >= world.after);
}

/** Returns the text of the goal that a replay will solve next, while it waits at the stop before; otherwise null. */
export function upcomingReplayGoalText(state: PageState): string | null {
  const stop = state.world?.director.stop;
  if (stop?.action.do !== 'stop' || !hasPendingReplayCommands(state)) return null;
  const stops = state.scenario.script.filter(({ action }) => ['stop', 'question', 'goal'].includes(action.do));
  const next = stops[stop.number]?.action;
  return next?.do === 'goal' && next.reach.some(({ kind }) => kind === 'violation') ? next.text : null;
}
