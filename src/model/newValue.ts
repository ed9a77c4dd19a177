// What a client writes when nobody has said what: a value that x doesn't have yet, that no client has asked for, and that the scenario
// won't write either, so that everybody can see whose change it is.

import { dataOf } from './kv.ts';
import { actionsOf, commandsOf, conditionsOf } from './scriptParts.ts';
import { CLUSTER } from './setup.ts';
import { type ClerkNode, clerksOf, newestMachine, type World } from './world.ts';

export function newValue(world: World, clerk: ClerkNode | undefined): string {
  const machine = newestMachine(world, CLUSTER);
  const current = machine && dataOf(machine).x;
  const asked = clerksOf(world).flatMap(({ pending, queue }) => [pending?.op, ...queue.map(({ op }) => op)]);
  const actions = actionsOf(world.script);
  const commands = actions.flatMap(commandsOf).map((command) => (command.type === 'call' ? command.call : command));
  const parts = [...asked, ...actions, ...commands, ...actions.flatMap(conditionsOf)];
  const written = new Set(parts.map((part) => (part && 'value' in part ? part.value : null)));
  let next = clerk?.nextRequestId ?? 1;
  while (String(next) === current || written.has(String(next))) next++;
  return String(next);
}
