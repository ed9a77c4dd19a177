// The requests and entries of an open goal's `solve` lines, as menu items. A lesson has no field to type them into.
import type { NodeId } from '../../model/base/ids.ts';
import type { Command, Selector } from '../../model/scenario/command.ts';
import { isGoalOpen, namedProcesses } from '../../model/scenario/director.ts';
import { actionCommands } from '../../model/scenario/walkScript.ts';
import type { World } from '../../model/world.ts';
import { opText } from '../../wording/text/op.ts';
import { selectorForId } from './action.ts';

type CallCommand = Extract<Command, { readonly type: 'call' }>;

/** Returns the commands that solve the open goal. A puzzle has its own list of moves, so it gives none. */
function openSolution({ director }: World): readonly Command[] {
  const goal = director.stop?.action;
  const isOpen = goal?.do === 'goal' && !goal.puzzle && isGoalOpen(director) && director.handStep === null;
  return isOpen ? actionCommands(goal) : [];
}

/** Only the engine can resolve most selectors, so those may mean any process. */
const mayMean = (selector: Selector, id: NodeId, world: World): boolean =>
  namedProcesses(selector, world.director)?.includes(id) ?? true;

/** Returns the different requests that the open goal's solution sends from this client. */
export function goalCalls(world: World, clerk: NodeId): readonly CallCommand[] {
  const calls = openSolution(world)
    .filter((command) => command.type === 'call')
    .filter((command) => mayMean(command.clerk, clerk, world))
    .map((command) => ({ ...command, clerk: selectorForId(clerk) }));
  return [...new Map(calls.map((command) => [JSON.stringify(command), command])).values()];
}

/** Returns the different values that the open goal's solution gives to this server with `start`. */
export function goalEntryValues(world: World, server: NodeId): readonly string[] {
  const values = openSolution(world)
    .filter((command) => command.type === 'start')
    .filter(({ nodes }) => nodes.some((selector) => mayMean(selector, server, world)))
    .map(({ value }) => value);
  return [...new Set(values)];
}

/** Returns a request as the client's card has it, with the server that it goes to: `get x via n1`. */
export function requestText({ call, via, first }: CallCommand, world: World): string {
  const selector = via ?? first;
  const server =
    selector?.kind === 'leader' ? selector.kind : selector && namedProcesses(selector, world.director)?.[0];
  return server ? `${opText(call)} ${via ? 'via' : 'to'} ${server}` : opText(call);
}
