// Decides whether one move has solved a lesson's goal. The lesson then shows its next text, and plays on to that stop.
// This follows from the run alone, so it also holds after a reload.

import type { NodeId, StepIndex } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import type { Command } from '../../model/scenario/command.ts';
import { isGoalOpen, type LessonStop, openPuzzle } from '../../model/scenario/director.ts';
import { canMean, type ServerStatus } from '../../model/scenario/oneClick.ts';
import type { UserCommand } from '../../model/scenario/scenario.ts';
import { actionCommands } from '../../model/scenario/walkScript.ts';
import type { Milestone } from '../../model/timeline.ts';
import { type ServerNode, serversOf, type World } from '../../model/world.ts';
import { selectUserCommands } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';
import { leadsOnWithoutPause } from './goalPause.ts';
import { selectHasGivenUpGoal } from './lessonHelp.ts';

/** In election timeouts. If the goal is still open this long after the move, it's the reader's turn again. */
const MAX_WAIT_TIMEOUTS = 10;

/** Returns the branch's commands from this stop on, including those that lie ahead. */
function commandsFromStop(state: PageState, stop: LessonStop): readonly UserCommand[] {
  // The moves of an earlier goal can share the stop's millisecond.
  const earlier = state.milestones.filter(({ by, at, step }) => by === 'hand' && at === stop.at && step < stop.step);
  return selectUserCommands(state)
    .filter(({ tick }) => tick >= stop.at)
    .slice(new Set(earlier.map(({ step }) => step)).size);
}

/** Returns the reader's commands between the last stop and the moment shown. */
export function movesSinceStop(state: PageState): readonly UserCommand[] {
  const { world } = state;
  if (!world?.director.stop) return [];
  return commandsFromStop(state, world.director.stop).filter(
    ({ tick, after }) => tick < world.now || (tick === world.now && after < world.after),
  );
}

/** Whether the reader has made a move at a goal that is still open, and time has to pass for it to work. */
export function selectAwaitsResult(state: PageState): boolean {
  const director = state.world?.director;
  return director !== undefined && isGoalOpen(director) && !openPuzzle(director) && movesSinceStop(state).length > 0;
}

/** True from the move that solves a goal without a pause until the next stop. */
export function selectIsGoalSolved(state: PageState): boolean {
  const { world } = state;
  const stop = world?.director.stop;
  if (!world || stop?.action.do !== 'goal' || world.director.handStep !== null) return false;
  const moves = movesSinceStop(state);
  const last = moves.at(-1);
  if (!last || !leadsOnWithoutPause(world.script, stop.number) || selectHasGivenUpGoal(state)) return false;
  const solution = actionCommands(stop.action);
  const planned = commandsFromStop(state, stop).slice(0, solution.length);
  const deadline = (planned.at(-1) ?? last).tick + MAX_WAIT_TIMEOUTS * world.setup.election[1];
  if (moves.length > solution.length || (!stop.isReached && world.now > deadline)) return false;
  const commands = planned.map(({ command }) => command);
  if (isEqual(commands, solution)) return true;
  const [asked, ...more] = solution;
  const move = state.milestones.find(({ by, step }) => by === 'hand' && step > stop.step);
  if (!asked || more.length > 0 || !move) return false;
  return isWholeCommand(last.command, asked, world, (id) => statusBefore(state.milestones, id, move.step));
}

/** Whether a command to one server does all that `asked` does. */
function isWholeCommand(done: Command, asked: Command, world: World, status: (id: NodeId) => ServerStatus): boolean {
  if (!('nodes' in done && 'nodes' in asked && asked.nodes)) return false;
  const selectors = asked.nodes;
  const isMeant = (server: ServerNode): boolean =>
    (status(server.id) === 'down') === (asked.type === 'restart') &&
    selectors.some((selector) => canMean(selector, server, status(server.id), world));
  const meant = serversOf(world).filter(isMeant);
  const isAnyOne = selectors.length === 1 && selectors[0]?.kind === 'any' && selectors[0].count === 1;
  return (
    (isAnyOne || meant.length === 1) && meant.some(({ id }) => isEqual(done, { ...asked, nodes: [{ kind: 'id', id }] }))
  );
}

/** Returns what a server was just before this step. */
function statusBefore(milestones: readonly Milestone[], id: NodeId, before: StepIndex): ServerStatus {
  const change = milestones.findLast(
    ({ node, step, kind }) => node === id && step < before && ['leader', 'stepdown', 'crash', 'restart'].includes(kind),
  );
  return change?.kind === 'crash' ? 'down' : change?.kind === 'leader' ? 'leader' : 'follower';
}
