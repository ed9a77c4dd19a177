// The caption of a sharded store in which a group can't commit.

import type { GroupId, ShardId } from '../../model/base/ids.ts';
import { CONTROLLER_GROUP, gidsOf, NO_OWNER } from '../../model/kv/shard.ts';
import type { ShardConfig } from '../../model/kv/shardConfig.ts';
import { hasRunningMajority } from '../../model/raft/group.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import type { World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import type { CaptionText } from '../captions/captionText.ts';
import { runningCountText, votingServers } from '../captions/clusterSummary.ts';
import { andList, plural, sentences } from '../text/richText.ts';
import {
  capitalGroupName,
  capitalGroupsText,
  capitalShardsText,
  groupName,
  groupsText,
  shardsText,
} from './groupNames.ts';
import { goneText, unusableText } from './moveCaption.ts';
import {
  groupHoldingShard,
  groupOutageReason,
  groupsBehindConfig,
  isShardLost,
  type OutageReason,
  type ShardMove,
  shardsAtOldOwners,
  shardsNotHandedOver,
  shardsOwnedBy,
  usableShards,
} from './shardSummary.ts';

/**
 * Describes a group that can't commit, if a shard depends on it. Groups without a majority come first, as they need help to
 * recover.
 */
export function unavailableGroupCaption(
  world: World,
  config: ShardConfig,
  moves: readonly ShardMove[],
): CaptionText | null {
  const gids = groupIds(world.processes);
  const lost = gids.flatMap((gid) => {
    const detail = hasRunningMajority(world, gid) ? null : outageEffectText(world, config, moves, gid);
    const voters = votingServers(world, gid);
    const up = voters.filter((server) => server.health === 'up').length;
    return detail === null ? [] : [{ gid, running: runningCountText(up, voters.length), detail }];
  });
  const [first, ...others] = lost;
  if (first) {
    const [second, ...more] = others.map(({ gid }) => gid);
    const names = second === undefined ? null : andList([capitalGroupName(second), ...more.map(groupName)]);
    return {
      title: t`${capitalGroupName(first.gid)} has no majority: ${first.running}.`,
      detail: sentences(
        goneText(moves.filter((move) => !move.arrived && isShardLost(world, move))),
        first.detail,
        names && plural(others.length, t`${names} has no majority either.`, t`${names} have no majority either.`),
      ),
    };
  }
  for (const gid of gidsOf(config).length === 0 ? [] : gids) {
    const why = groupOutageReason(world, gid);
    const detail = why && outageEffectText(world, config, moves, gid);
    if (why && detail) return { title: OUTAGE_TITLES[why](capitalGroupName(gid)), detail };
  }
  return null;
}

export const OUTAGE_TITLES: Readonly<Record<OutageReason, (group: string) => string>> = {
  'no-server': (group) => t`${group} has no running server.`,
  'no-majority': (group) => t`${group} has no majority.`,
  'no-leader': (group) => t`${group} has no leader.`,
  'leader-paused': (group) => t`${group} has a paused leader.`,
  'leader-cut-off': (group) => t`${group} has a leader that can’t exchange messages with a majority.`,
};

/** Says what clients and groups can't do while the shard controller can't commit. */
function withoutController(world: World, config: ShardConfig): string {
  if (gidsOf(config).length === 0) return t`For now, no group can join, so no shard can be used.`;
  const behind = groupsBehindConfig(world, config);
  const usable = usableShards(world);
  const kept = shardsAtOldOwners(world);
  const all = config.shards.flatMap((owner, shard) => (owner === NO_OWNER ? [] : [shard]));
  const still = all.every((shard) => usable.has(shard))
    ? t`Clients that know it already can still use the shards.`
    : t`Clients that know it already can still use ${shardsText([...usable])}.`;
  return sentences(
    t`For now, nobody can read or change the configuration.`,
    usable.size > 0 ? still : kept.length === 0 && t`At the moment, clients can’t use any shard.`,
    keptText(kept, config.num),
    behind.length > 0 ? t`Configuration ${config.num} isn’t in use yet in ${groupsText(behind)}.` : '',
  );
}

/** Names the shards that an old owner still serves, although configuration `num` has moved them. */
function keptText(kept: readonly ShardId[], num: number): string {
  if (kept.length === 0) return '';
  return plural(
    kept.length,
    t`${capitalShardsText(kept)} is still with its old group. Clients that haven’t heard of configuration ${num} can still use it.`,
    t`${capitalShardsText(kept)} are still with their old group. Clients that haven’t heard of configuration ${num} can still use them.`,
  );
}

/** Says which shards are unavailable while a group can't commit. Null if the group has no shards and expects none. */
function outageEffectText(world: World, config: ShardConfig, moves: readonly ShardMove[], gid: GroupId): string | null {
  if (gid === CONTROLLER_GROUP) return withoutController(world, config);
  const { num, shards } = config;
  const stuck = moves.filter((move) => !move.arrived && [move.from, groupHoldingShard(world, move)].includes(gid));
  const owned = shardsOwnedBy(shards, gid);
  if (stuck.length === 0 && owned.length === 0 && shardsNotHandedOver(world, gid).length === 0) return null;
  const kept = shardsAtOldOwners(world);
  const available = availableText(shards, usableShards(world), kept);
  if (stuck.length === 0) {
    const waiting = kept.some((shard) => shards[shard] === gid) ? [] : waitingFor(gid, num, moves);
    return sentences(available, keptText(kept, num), ...waiting);
  }
  const waiting = [...new Set(stuck.map(({ to }) => to))].sort((a, b) => a - b);
  const [who, what] = [capitalGroupsText(waiting), shardsText(stuck.map(({ shard }) => shard))];
  const stay = plural(waiting.length, t`${who} still lacks ${what}.`, t`${who} still lack ${what}.`);
  return sentences(stay, available, keptText(kept, num));
}

/** Names the groups that can't switch to the newest configuration until group `gid` accepts their shards. */
function waitingFor(gid: GroupId, newest: number, moves: readonly ShardMove[]): string[] {
  const held = moves.filter(({ to, arrived, isServed, num }) => to === gid && !arrived && !isServed && num < newest);
  return [...new Set(held.map(({ from }) => from))].map((from) => {
    const shards = held.filter((move) => move.from === from).map(({ shard }) => shard);
    return t`Group ${from} can’t switch to configuration ${newest} until group ${gid} has ${shardsText(shards)}.`;
  });
}

/** Says which owned shards clients can use. Shards in `kept`, which an old owner still serves, are not mentioned. */
function availableText(
  shards: ShardConfig['shards'],
  usable: ReadonlySet<ShardId>,
  kept: readonly ShardId[] = [],
): string {
  const all = shards.flatMap((owner, shard) => (owner === NO_OWNER || kept.includes(shard) ? [] : [shard]));
  if (all.length === 0) return kept.length > 0 ? '' : t`No shard has an owner.`;
  const [works, lost] = [all.filter((shard) => usable.has(shard)), all.filter((shard) => !usable.has(shard))];
  if (kept.length > 0) return sentences(worksText(works), unusableText(lost));
  if (lost.length === 0) return t`All shards still work.`;
  return works.length === 0
    ? t`At the moment, clients can’t use any shard.`
    : sentences(unusableText(lost), works.length === 1 ? worksText(works) : t`The other shards still work.`);
}

function worksText(shards: readonly ShardId[]): string {
  if (shards.length === 0) return '';
  return plural(
    shards.length,
    t`${capitalShardsText(shards)} still works.`,
    t`${capitalShardsText(shards)} still work.`,
  );
}
