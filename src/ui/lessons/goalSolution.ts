// A reader can reach a lesson's goal in an unplanned way, such as by crashing extra servers. The lesson then replays the official
// solution, because its later texts assume that solution.

import { isEqual } from '../../model/base/isEqual.ts';
import type { Command, Selector } from '../../model/scenario/command.ts';
import { isGoalOpen, type LessonStop, lessonTasks } from '../../model/scenario/director.ts';
import type { SolutionStep, UserCommand } from '../../model/scenario/scenario.ts';
import { actionCommands } from '../../model/scenario/walkScript.ts';
import type { Session } from '../session/session.ts';
import { selectUserCommands } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';
import { movesSinceStop } from './solvedGoal.ts';

/** Returns the last goal if the reader reached it differently from the official solution; otherwise null. */
export function goalReachedDifferently(state: PageState): LessonStop | null {
  const { director } = state.world ?? {};
  if (!director?.stop || director.handStep !== null || isGoalOpen(director)) return null;
  const { stop } = director;
  if (stop.action.do !== 'goal') return null;
  if (stop.action.puzzle) return needsPuzzleSolution(state, stop) ? stop : null;
  const done = movesSinceStop(state);
  // No commands means that the goal was reached without the reader, for example by an election timeout.
  if (done.length === 0) return null;
  // The texts after a button can rely on its exact commands, such as the value of a write.
  const commands = done.map(({ command }) => command);
  const isSame = stop.action.button
    ? isEqual(commands, actionCommands(stop.action))
    : matchesSolution(done, stop.action.solution);
  return isSame ? null : stop;
}

/** The reader's own solution of a puzzle stays, unless a later goal's solution builds on the lesson's. */
function needsPuzzleSolution(state: PageState, { number, at, action }: LessonStop): boolean {
  const hasLaterGoal = lessonTasks(state.scenario.script).some(({ kind, stop }) => kind === 'goal' && stop > number);
  const moves = selectUserCommands(state).flatMap(({ tick, command }) => (tick > at ? [command] : []));
  return hasLaterGoal && !isEqual(moves, actionCommands(action));
}

/** Whether the user's commands match a solution: the same command types on the processes that it allows. */
export function matchesSolution(done: readonly UserCommand[], solution: readonly SolutionStep[]): boolean {
  const isAsked = ({ command }: UserCommand) => solution.some((one) => one.command.type === command.type);
  return done.every(isAsked) && solution.every(({ command }) => isDone(joined(command, solution), done));
}

/** Returns the command with the targets of all solution commands of the same type. */
function joined(asked: Command, solution: readonly SolutionStep[]): Command {
  if (!('nodes' in asked && asked.nodes)) return asked;
  const nodes = solution.flatMap(({ command }) =>
    command.type === asked.type && 'nodes' in command ? (command.nodes ?? []) : [],
  );
  return { ...asked, nodes };
}

function isDone(asked: Command, done: readonly UserCommand[]): boolean {
  const same = done.flatMap(({ command }) => (command.type === asked.type ? [command] : []));
  if (!('nodes' in asked && asked.nodes)) return same.length === 1;
  const meant = new Set(same.flatMap((command) => ('nodes' in command ? (command.nodes ?? []).map(nameOf) : [])));
  if (asked.nodes.every(({ kind }) => kind === 'id'))
    return meant.size === new Set(asked.nodes.map(nameOf)).size && asked.nodes.every((one) => meant.has(nameOf(one)));
  const [first] = asked.nodes;
  const most = first?.kind === 'any' ? first.count : first?.kind === 'leader' ? asked.nodes.length : Infinity;
  return meant.size > 0 && meant.size <= most;
}

const nameOf = (one: Selector) => (one.kind === 'id' ? one.id : JSON.stringify(one));

/** Rewinds to a goal, applies its solution and jumps to the moment when the goal is reached. */
export async function replayGoalSolution(session: Session, { step }: LessonStop): Promise<void> {
  await session.seek({ step });
  await session.solve();
  await session.jump(['reached'], true);
}
