// Notes the leader that a command has hit, or that was elected first, for the selectors `old leader` and `new
// leader`.

import type { NodeId } from '../../model/base/ids.ts';
import { leadersOf, reachedVoters, reachesMajority, serversInGroup } from '../../model/raft/group.ts';
import type { Command } from '../../model/scenario/command.ts';
import { baseSelector } from '../../model/scenario/commandTargets.ts';
import { isInHistory } from '../../model/scenario/director.ts';
import { type CommandHit, findCommandHit } from '../../model/scenario/faultCommands.ts';
import type { OldLeader } from '../../model/scenario/oldLeader.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import type { ServerNode, World } from '../../model/world.ts';
import type { Transition, WorldDraft } from './draft.ts';
import { findLeaderNode } from './selectors.ts';

/** `nodes` are the processes that the command has acted on. */
export function noteOldLeaders(
  { before, world }: WorldDraft,
  command: Command,
  nodes: readonly NodeId[],
  line: number,
): void {
  const hit = findCommandHit(command, world.setup);
  // The writer of a `logs` line hasn't written the commands that lead to it.
  if (hit === null || isInHistory(before.director, before.script)) return;
  for (const group of groupIds(before.processes)) {
    const leaders = leadersOf(before).filter((server) => server.group === group);
    const leader = findLeaderNode(leaders, before.unplugged);
    if (!leader || !isHit(leader, hit, nodes, before, world)) continue;
    // Handing leadership back to the old leader doesn't change who that is.
    const returnsTo =
      command.type === 'transfer' &&
      baseSelector(command.to).kind === 'old leader' &&
      before.director.oldLeaders.find((earlier) => earlier.group === group);
    const term = Math.max(...leaders.map(({ raft }) => raft.currentTerm));
    const old: OldLeader = { id: (returnsTo || leader).id, group, term, hitLine: line };
    const others = world.director.oldLeaders.filter((earlier) => earlier.group !== group);
    world.director = { ...world.director, oldLeaders: [old, ...others] };
  }
}

/**
 * Notes each group's first leader, in the step of its election. Call it after that step's checks. The leaders of a `logs`
 * line's history don't count, so the step that ends it notes the one that is left.
 */
export function noteFirstLeaders(before: World, done: Transition): Transition {
  const { world, events } = done;
  const { director, processes, unplugged } = world;
  const { oldLeaders } = director;
  if (oldLeaders.length > 0 && world.setup.shards === 0) return done;
  if (director === before.director && !events.some(({ type }) => type === 'BecameLeader')) return done;
  if (isInHistory(director, world.script)) return done;
  const first = groupIds(processes)
    .filter((group) => !oldLeaders.some((old) => old.group === group))
    .map((group) => findLeaderNode(serversInGroup(world, group), unplugged))
    .filter((leader) => leader !== null)
    .map(({ id, group, raft }): OldLeader => ({ id, group, term: raft.currentTerm, hitLine: null }));
  if (first.length === 0) return done;
  return { world: { ...world, director: { ...director, oldLeaders: [...oldLeaders, ...first] } }, events };
}

function isHit(leader: ServerNode, hit: CommandHit, nodes: readonly NodeId[], before: World, after: World): boolean {
  if (hit !== 'links' && nodes.includes(leader.id)) return true;
  if (hit === 'servers' || reachesMajority(after, leader)) return false;
  return reachedVoters(after, leader).length < reachedVoters(before, leader).length;
}
