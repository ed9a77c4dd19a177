// Notes the leader that a command has hit, or that the script has seen first, for the selectors `old leader` and `new
// leader`.

import type { NodeId } from '../../model/base/ids.ts';
import { leadersOf, reachedVoters, reachesMajority, serversInGroup } from '../../model/raft/group.ts';
import type { Command } from '../../model/scenario/command.ts';
import { baseSelector } from '../../model/scenario/commandTargets.ts';
import { isInHistory, type OldLeader } from '../../model/scenario/director.ts';
import { type CommandHit, findCommandHit } from '../../model/scenario/faultCommands.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import type { ServerNode, World } from '../../model/world.ts';
import type { WorldDraft } from './draft.ts';
import { findLeaderNode } from './selectors.ts';

/** `nodes` are the processes that the command has acted on. */
export function noteOldLeaders({ before, world }: WorldDraft, command: Command, nodes: readonly NodeId[]): void {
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
    const old: OldLeader = { id: (returnsTo || leader).id, group, term, isHit: true };
    const others = world.director.oldLeaders.filter((earlier) => earlier.group !== group);
    world.director = { ...world.director, oldLeaders: [old, ...others] };
  }
}

/** Returns the old leaders, with today's leader for each group that has none yet. */
export function withFirstLeaders(world: World): readonly OldLeader[] {
  const { director, processes, unplugged } = world;
  const { oldLeaders } = director;
  const groups = groupIds(processes);
  if (oldLeaders.length === groups.length || isInHistory(director, world.script)) return oldLeaders;
  const first = groups
    .filter((group) => !oldLeaders.some((old) => old.group === group))
    .map((group) => findLeaderNode(serversInGroup(world, group), unplugged))
    .filter((leader) => leader !== null)
    .map(({ id, group, raft }): OldLeader => ({ id, group, term: raft.currentTerm, isHit: false }));
  return first.length > 0 ? [...oldLeaders, ...first] : oldLeaders;
}

function isHit(leader: ServerNode, hit: CommandHit, nodes: readonly NodeId[], before: World, after: World): boolean {
  if (hit !== 'links' && nodes.includes(leader.id)) return true;
  if (hit === 'servers' || reachesMajority(after, leader)) return false;
  return reachedVoters(after, leader).length < reachedVoters(before, leader).length;
}
