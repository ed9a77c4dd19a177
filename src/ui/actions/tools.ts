// The toolbar's tools: write, crash, split and heal. Each tool chooses its own target in the current world.

import type { GroupId, NodeId } from '../../model/base/ids.ts';
import { gidsOf } from '../../model/kv/shard.ts';
import { unusedValue } from '../../model/kv/unusedValue.ts';
import { newestShardConfig } from '../../model/kv/worldShardConfigs.ts';
import { clusterMembers, leaderOf, serversInGroup } from '../../model/raft/group.ts';
import { slowParts } from '../../model/raft/slowParts.ts';
import type { Command } from '../../model/scenario/command.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import { clerksOf, hasCuts, type Node, type ServerNode, serversOf, type World, workersOf } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { restartCrashedCommand, resumePausedCommand, selectorForId } from './action.ts';
import { entryCommand, isPlainRaft, leaderToWriteTo, nextEntryValue } from './plainEntry.ts';

/** The commands to perform in order, or the reason why the tool is unavailable. */
export type ToolResult = { readonly commands: readonly Command[] } | { readonly unavailable: string };

/** Computes a toolbar button's commands. `selected` is the process that the user has selected. */
export type ToolbarTool = (world: World, selected: Node | null) => ToolResult;

const isRunning = ({ health }: Node): boolean => health !== 'down';

/** Makes a client write a new value to x. Prefers the selected client, then an idle client. Without clients, it adds an entry. */
export const writeTool: ToolbarTool = (world, selected) => {
  if (isPlainRaft(world.setup)) {
    const leader = leaderToWriteTo(world, selected);
    if (typeof leader === 'string') return { unavailable: leader };
    return { commands: [entryCommand(leader, nextEntryValue(world))] };
  }
  const up = clerksOf(world).filter(({ health }) => health === 'up');
  const clerk = up.find(({ id }) => id === selected?.id) ?? up.find(({ pending }) => pending === null) ?? up[0];
  if (!clerk) return { unavailable: t`no client is running` };
  if (world.setup.shards > 0 && gidsOf(newestShardConfig(world)).length === 0)
    return { unavailable: t`no group has shards yet. Click the name of a group to add it` };
  const call = { type: 'put', key: 'x', value: unusedValue(world, clerk), expected: null } as const;
  return { commands: [{ type: 'call', clerk: selectorForId(clerk.id), call, via: null }] };
};

/** Returns the Raft group to act on: the selected server's group, or else the first group that has shards. */
function groupOf(world: World, selected: Node | null): GroupId {
  if (selected?.kind === 'server') return selected.group;
  if (world.setup.shards === 0) return MAIN_GROUP;
  return gidsOf(newestShardConfig(world))[0] ?? serversOf(world)[0]?.group ?? MAIN_GROUP;
}

/** Returns the group's current members, without spare and removed servers. */
const membersOf = (world: World, group: GroupId): readonly ServerNode[] =>
  world.setup.shards === 0 ? clusterMembers(world) : serversInGroup(world, group);

/** Picks the process to hit with a fault: the selected process, else a busy worker, else the leader. */
function targetOf(world: World, selected: Node | null): Node | undefined {
  if (selected && isRunning(selected)) return selected;
  const workers = workersOf(world).filter(isRunning);
  const group = groupOf(world, selected);
  return (
    workers.find(({ assignment }) => assignment) ??
    workers[0] ??
    leaderOf(world, group) ??
    membersOf(world, group).find(isRunning)
  );
}

function nobodyRuns({ setup }: World): ToolResult {
  if (setup.job) return { unavailable: t`no worker is running` };
  return { unavailable: setup.shards > 0 ? t`no server of this group is running` : t`no server is running` };
}

export const crashTool: ToolbarTool = (world, selected) => {
  const target = targetOf(world, selected);
  return target ? { commands: [{ type: 'crash', nodes: [selectorForId(target.id)] }] } : nobodyRuns(world);
};

/**
 * Puts the target server and its neighbours in the largest possible minority. Any other process is disconnected alone. The first
 * client joins the minority and the other clients the majority, so that users can compare writes on both sides. A single client,
 * and the clients of a sharded store, can reach both sides.
 */
export const partitionTool: ToolbarTool = (world, selected) => {
  const target = targetOf(world, selected);
  if (!target) return nobodyRuns(world);
  if (target.kind !== 'server') return { commands: [{ type: 'disconnect', nodes: [selectorForId(target.id)] }] };
  const members = membersOf(world, target.group).map(({ id }) => id);
  const from = members.indexOf(target.id);
  const size = Math.max(1, Math.floor((members.length - 1) / 2));
  const side: readonly NodeId[] = from < 0 ? [target.id] : [...members, ...members].slice(from, from + size);
  const others = serversOf(world).flatMap(({ id }) => (side.includes(id) ? [] : [id]));
  if (others.length === 0) return { unavailable: t`there’s only one server` };
  const clerks = clerksOf(world).map(({ id }) => id);
  const divided = clerks.length > 1 && world.setup.shards === 0 ? clerks : [];
  const sides = [
    [...side, ...divided.slice(0, 1)],
    [...others, ...divided.slice(1)],
  ];
  return { commands: [{ type: 'partition', sides: sides.map((ids) => ids.map(selectorForId)) }] };
};

/** Repairs the network, restarts crashed processes, resumes paused ones, and gives slow servers their usual speed. */
export const healTool: ToolbarTool = (world) => {
  const down = world.nodes.filter((node) => node.health === 'down' && shouldRestart(world, node));
  const areAll = down.length === world.nodes.filter((node) => !isRunning(node)).length;
  const commands: Command[] = [];
  if (hasCuts(world)) commands.push({ type: 'heal' });
  if (down.length > 0)
    commands.push(
      areAll ? restartCrashedCommand(world) : { type: 'restart', nodes: down.map(({ id }) => selectorForId(id)) },
    );
  if (world.nodes.some(({ health }) => health === 'paused')) commands.push(resumePausedCommand(world));
  for (const server of serversOf(world)) {
    for (const type of slowParts(server, world.setup))
      commands.push({ type, nodes: [selectorForId(server.id)], delay: world.setup[type] } as Command);
  }
  return commands.length > 0 ? { commands } : { unavailable: t`no link is cut, and nothing has crashed or is paused` };
};

/** False for processes of a finished job, for stopped servers, and for those left out of a forced recovery, which would form a second cluster. */
function shouldRestart(world: World, node: Node): boolean {
  if (node.kind !== 'server') return world.setup.job === null || world.tally.doneAt === null;
  if (node.isStopped) return false;
  return world.ghost.beforeRecoveries.length === 0 || clusterMembers(world).includes(node);
}
