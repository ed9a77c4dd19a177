// Lets a script or a random source look at somebody’s cluster from outside, and give it commands.
import { rand } from '../engine/base/rand.ts';
import type { Command } from '../model/command.ts';
import { idsOfKind, processesOf } from '../model/processes.ts';
import type { Cluster } from './cluster.ts';
import { programsName, scenariosName } from './protocol.ts';
import { resolved, type Sight } from './selectors.ts';

/** One who acts on a cluster at random, or by a script. */
export interface Actor {
  readonly draw: () => number;
  readonly look: () => Sight;
  /** Carries out a command, unless one of its selectors finds nothing. */
  readonly act: (command: Command) => void;
}

/** `purpose` gives each actor random numbers of its own. */
export function actorOn({ setup, servers, network, perform }: Cluster, purpose: string): Actor {
  const processes = processesOf(setup);
  const [ids, clients] = [idsOfKind(processes, 'server'), idsOfKind(processes, 'clerk')];
  let draws = 0;
  const draw = () => rand(setup.seed, purpose, draws++);
  const look = (): Sight => {
    const up = ids.filter((id) => servers.get(programsName(id, ids.length))?.isUp());
    const leader = scenariosName(network.leader() ?? '', ids.length);
    return { servers: ids, clients, up, leader: up.includes(leader) ? leader : null, draw };
  };
  return {
    draw,
    look,
    act(command) {
      const exact = resolved(look(), command);
      if (exact) perform(exact);
    },
  };
}
