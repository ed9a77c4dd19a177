// For tests: random commands, as from a user who clicks around.

import { CONTROLLER_GROUP } from '../../model/kv/shard.ts';
import type { Command, ControllerCall, Selector } from '../../model/scenario/command.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import { clerksOf, serversOf, type World } from '../../model/world.ts';
import { rand } from '../base/rand.ts';

/** Returns a random integer from 0 to `below` - 1. Each `what` gets its own number. */
export type RandomInt = (what: string, below: number) => number;

/** Creates a random source that gives the same numbers for the same name and round. */
export const seededRandomInt =
  (name: string, round: number): RandomInt =>
  (what, below) =>
    rand(7, `${name} ${what}`, round) % below;

/** Returns a random command that the page offers. The command may be impossible in this world. */
export function randomCommand(world: World, draw: RandomInt): Command {
  if (world.setup.job) return randomJobFault(world, draw);
  const servers = serversOf(world);
  const clerks = clerksOf(world);
  if (world.setup.shards > 0 && draw('what', 8) === 0) return randomChange(world, draw);
  const nodes: Selector[] = [{ kind: 'id', id: servers[draw('node', servers.length)]?.id ?? 'n1' }];
  const clerk = { kind: 'id', id: clerks[draw('clerk', clerks.length)]?.id ?? 'c1' } as const;
  const commands: Command[] = [
    { type: 'crash', nodes: [{ kind: 'leader' }] },
    { type: 'crash', nodes },
    { type: 'restart', nodes },
    { type: 'pause', nodes },
    { type: 'resume', nodes: [{ kind: 'all' }] },
    { type: 'disconnect', nodes },
    { type: 'cut', from: nodes, to: [{ kind: 'leader' }], both: draw('both', 2) === 1 },
    { type: 'timeout', nodes },
    { type: 'heal' },
    ...Array.from({ length: 4 }, (): Command => ({ type: 'restart', nodes: [{ kind: 'down' }] })),
    { type: 'call', clerk, call: { type: 'put', key: 'x', value: '2', expected: null }, via: null },
  ];
  return commands[draw('command', commands.length)] as Command;
}

/** Returns a random join or leave request for a sharded store. */
function randomChange(world: World, draw: RandomInt): Command {
  const clerks = clerksOf(world);
  const gids = groupIds(world.processes).filter((gid) => gid !== CONTROLLER_GROUP);
  const gid = gids[draw('group', gids.length)] ?? 100;
  const call: ControllerCall =
    draw('change', 2) === 0 ? { type: 'join', groups: [{ gid, servers: null }] } : { type: 'leave', gids: [gid] };
  const clerk = clerks[draw('clerk', clerks.length)]?.id ?? 'c1';
  return { type: 'call', clerk: { kind: 'id', id: clerk }, call, via: null };
}

/** Returns a random fault or repair for the processes and links of a MapReduce job. */
function randomJobFault({ nodes }: World, draw: RandomInt): Command {
  const one = (what: string): Selector[] => [{ kind: 'id', id: nodes[draw(what, nodes.length)]?.id ?? 'w1' }];
  const commands: Command[] = [
    { type: 'crash', nodes: one('node') },
    { type: 'pause', nodes: one('node') },
    { type: 'disconnect', nodes: one('node') },
    { type: 'cut', from: one('node'), to: one('other'), both: draw('both', 2) === 1 },
    { type: 'heal' },
    { type: 'resume', nodes: [{ kind: 'all' }] },
    { type: 'restart', nodes: [{ kind: 'down' }] },
  ];
  return commands[draw('command', commands.length)] as Command;
}
