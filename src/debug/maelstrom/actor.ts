// Lets a script or a random generator observe a user's cluster from outside and give it commands.
import { rand } from '../../engine/base/rand.ts';
import type { Command } from '../../model/scenario/command.ts';
import { idsOfKind, processesOf } from '../../model/scenario/processes.ts';
import type { ProgramCluster } from './cluster.ts';
import { toMaelstromId, toScenarioId } from './protocol.ts';
import { type ClusterView, resolveCommandSelectors } from './selectors.ts';

/** Observes a cluster and gives it commands, for a script, a workload or the nemesis. */
export interface ClusterActor {
  readonly draw: () => number;
  readonly observe: () => ClusterView;
  /** Carries out a command, unless one of its selectors finds nothing. */
  readonly act: (command: Command) => void;
}

/** Creates an actor. Actors with a different `purpose` get different random numbers. */
export function createClusterActor(
  { setup, servers, network, perform, oldLeader }: ProgramCluster,
  purpose: string,
): ClusterActor {
  const processes = processesOf(setup);
  const [ids, clients] = [idsOfKind(processes, 'server'), idsOfKind(processes, 'clerk')];
  let draws = 0;
  const draw = () => rand(setup.seed, purpose, draws++);
  const observe = (): ClusterView => {
    const up = ids.filter((id) => servers.get(toMaelstromId(id, ids.length))?.isUp());
    const leader = toScenarioId(network.leader() ?? '', ids.length);
    const old = oldLeader();
    const leaders = { leader: up.includes(leader) ? leader : null, oldLeader: old && toScenarioId(old, ids.length) };
    return { servers: ids, clients, up, ...leaders, draw };
  };
  return {
    draw,
    observe,
    act(command) {
      const exact = resolveCommandSelectors(observe(), command);
      if (exact) perform(exact);
    },
  };
}
