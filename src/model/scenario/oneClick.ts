// Lets the reader solve a lesson goal by clicking a server, if the solution is a single crash or restart.

import type { NodeId } from '../base/ids.ts';
import { leaderOf } from '../raft/group.ts';
import { nodeOf, type ServerNode, type World } from '../world.ts';
import type { Command, Selector, SelectorList } from './command.ts';
import { type Director, isGoalOpen } from './director.ts';

type CrashOrRestart = Extract<Command, { readonly nodes: SelectorList }>;

/** The open goal's solution, if it's a single crash or restart. */
export function singleCommand(director: Director): CrashOrRestart | null {
  const goal = director.stop?.action;
  if (goal?.do !== 'goal' || goal.puzzle || !isGoalOpen(director) || director.handStep !== null) return null;
  const [only, ...more] = goal.solution.map(({ command }) => command);
  return more.length === 0 && (only?.type === 'crash' || only?.type === 'restart') ? only : null;
}

/** Whether the lesson's first stop is an open one-click goal. Playback keeps running at such a goal. */
export function isLiveGoal(director: Director): boolean {
  return director.stop?.number === 1 && singleCommand(director) !== null;
}

/** Returns the command that a click on this process performs for the open goal, or null. */
export function commandOfClick(world: World, id: NodeId): Command | null {
  const asked = singleCommand(world.director);
  const server = nodeOf(world, id);
  if (asked === null || server?.kind !== 'server') return null;
  const hasEffect = (server.health === 'down') === (asked.type === 'restart');
  const isMeant = asked.nodes.some((selector) => canMean(selector, server, currentStatus(server, world), world));
  return hasEffect && isMeant ? { ...asked, nodes: [{ kind: 'id', id }] } : null;
}

/** What selectors tell apart. A candidate counts as a follower. */
export type ServerStatus = 'down' | 'leader' | 'old leader' | 'follower';

export function currentStatus(server: ServerNode, world: World): ServerStatus {
  if (server.health === 'down') return 'down';
  if (server.raft.role.kind !== 'leader') return 'follower';
  return leaderOf(world, server.group)?.id === server.id ? 'leader' : 'old leader';
}

/** Whether a selector can match the server. Returns false for selectors that only the engine can resolve. */
export function canMean(selector: Selector, server: ServerNode, status: ServerStatus, world: World): boolean {
  switch (selector.kind) {
    case 'id':
      return selector.id === server.id;
    case 'name': {
      const kept = world.director.names[selector.name];
      return typeof kept === 'object' && kept.includes(server.id);
    }
    case 'any':
      return canMean(selector.of, server, status, world);
    case 'of':
      return selector.group === server.group && canMean(selector.of, server, status, world);
    case 'leader':
      return status === 'leader';
    case 'followers':
      return status === 'follower';
    case 'up':
    case 'down':
      return (status === 'down') === (selector.kind === 'down');
    default:
      return selector.kind === 'servers';
  }
}
