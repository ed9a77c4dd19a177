// The requests and entries of an open goal's `solve` lines, as menu items. A lesson has no field to type them into.
import type { NodeId } from '../../model/base/ids.ts';
import type { CallCommand, Command, Selector } from '../../model/scenario/command.ts';
import { isGoalOpen } from '../../model/scenario/director.ts';
import { actionCommands } from '../../model/scenario/walkScript.ts';
import type { World } from '../../model/world.ts';
import { selectorForId } from './action.ts';

/** Returns the commands that solve the open goal. A puzzle has its own list of moves, so it gives none. */
function openSolution({ director }: World): readonly Command[] {
  const goal = director.stop?.action;
  const isOpen = goal?.do === 'goal' && !goal.puzzle && isGoalOpen(director) && director.handStep === null;
  return isOpen ? actionCommands(goal) : [];
}

/** Only the engine can resolve most selectors, so those may mean any process. */
function mayMean(selector: Selector, id: NodeId, { director }: World): boolean {
  const kept = selector.kind === 'name' ? director.names[selector.name] : undefined;
  if (typeof kept === 'object') return kept.includes(id);
  return selector.kind !== 'id' || selector.id === id;
}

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

/** Replaces a variable after `via` or `to` by its server, because a student doesn't see the script. */
export function withServerIds(command: CallCommand, { director }: World): CallCommand {
  function resolve(selector: Selector): Selector {
    const kept = selector.kind === 'name' ? director.names[selector.name] : undefined;
    return typeof kept === 'object' && kept[0] ? selectorForId(kept[0]) : selector;
  }
  const { via, first } = command;
  return { ...command, via: via && resolve(via), ...(first && { first: resolve(first) }) };
}
