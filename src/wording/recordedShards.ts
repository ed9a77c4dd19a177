// A recorded sharded store in words. Its design isn't known, so these say only what its fields show.
import { configsOf, groupMachine, hasRunningMajority } from '../model/group.ts';
import type { GroupId } from '../model/ids.ts';
import { gidsOf } from '../model/shard.ts';
import { clerksOf, type World } from '../model/world.ts';
import { groupsTitle, shardsText } from './groupWords.ts';
import { capital, count, listed, plural, sentences } from './richText.ts';
import { groupsBehind, holdingsOf } from './shardSummary.ts';
import type { Situation } from './situation.ts';

/** What the looks of a shard mean in a recording: in the legend, and after the name of a group. */
export const RECORDED_PHASES = {
  serving: { short: 'its own', said: 'has it as its own' },
  leaving: { short: 'no longer its own', said: 'still has it, but not as its own' },
  arriving: { short: 'its own, still moving', said: 'owns it, and its move isn’t over' },
} as const;

export function recordedShardSituation(world: World): Situation {
  const config = configsOf(world).at(-1);
  const gids = (world.ghost.services?.groups ?? []).filter((gid) => groupMachine(world, gid)?.kind === 'shardKv');
  const owners = (config ? gidsOf(config) : []).map(
    (gid) => `group ${gid} owns ${count(config?.shards.filter((owner) => owner === gid).length ?? 0, 'shard')}`,
  );
  const down = gids.filter((gid) => !hasRunningMajority(world, gid) && config?.shards.includes(gid));
  const behind = config ? groupsBehind(world, config).filter((gid) => gids.includes(gid) && follows(world, gid)) : [];
  const moving = gids.flatMap((gid) => holdingsOf(world, gid).filter(({ phase }) => phase === 'arriving'));
  const shards = [...new Set(moving.map(({ shard }) => shard))].sort((a, b) => a - b);
  const waiting = clerksOf(world).filter(({ pending }) => pending !== null).length;
  return {
    title:
      !config || config.num === 0 ? 'No group has joined yet.' : `The controller is at configuration ${config.num}.`,
    detail: sentences(
      down.length > 0 &&
        plural(down.length, `${groupsTitle(down)} has no majority.`, `${groupsTitle(down)} have no majority.`),
      behind.length > 0 &&
        plural(behind.length, `${groupsTitle(behind)} is behind.`, `${groupsTitle(behind)} are behind.`),
      shards.length > 0 && `The move of ${shardsText(shards)} isn’t over.`,
      down.length + behind.length + shards.length === 0 && owners.length > 0 && `${capital(listed(owners))}.`,
      waiting > 0 && plural(waiting, '1 client waits for an answer.', `${waiting} clients wait for an answer.`),
    ),
  };
}

function follows(world: World, gid: GroupId): boolean {
  const machine = groupMachine(world, gid);
  return machine?.kind === 'shardKv' && machine.nums === undefined;
}
