// Chooses the default value for a client's write. The value differs from the current value of x and from all earlier, pending and
// scripted writes, so the write is easy to recognise.

import { toArray } from '../base/list.ts';
import { withoutNot } from '../scenario/scenario.ts';
import { MAIN_GROUP } from '../scenario/setup.ts';
import { actionCommands, actionConditions, allActions } from '../scenario/walkScript.ts';
import { type ClerkNode, clerksOf, newestMachine, type World } from '../world.ts';
import { machineData } from './kv.ts';

export function unusedValue(world: World, clerk: ClerkNode | undefined): string {
  const machine = newestMachine(world, MAIN_GROUP);
  const current = machine && machineData(machine).x;
  const asked = clerksOf(world).flatMap(({ pending, queue }) => [pending?.op, ...queue.map(({ op }) => op)]);
  const earlier = toArray(world.operations).map(({ op }) => op);
  const actions = allActions(world.script);
  const commands = actions.flatMap(actionCommands).map((command) => (command.type === 'call' ? command.call : command));
  const parts = [...earlier, ...asked, ...actions, ...commands, ...actions.flatMap(actionConditions).map(withoutNot)];
  const written = new Set(parts.map((part) => (part && 'value' in part ? part.value : null)));
  let next = clerk?.nextRequestId ?? 1;
  while (String(next) === current || written.has(String(next))) next++;
  return String(next);
}
