// The caption of a sharded store in which shards move between groups.

import type { ShardId } from '../../model/base/ids.ts';
import { serves } from '../../model/kv/groupShards.ts';
import { NO_OWNER } from '../../model/kv/shard.ts';
import type { ShardConfig } from '../../model/kv/shardConfig.ts';
import type { World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import type { CaptionText } from '../captions/captionText.ts';
import { andList, plural, sentences } from '../text/richText.ts';
import { capitalGroupsText, capitalShardsText, groupsText, shardsText } from './groupNames.ts';
import {
  type CutLeaderLink,
  cutLinkBlockingMove,
  groupOutageReason,
  isShardLost,
  isShardServed,
  type ShardMove,
  shardsAtOldOwners,
  usableShards,
} from './shardSummary.ts';

/** Describes the shards that are moving between groups. Null if no shard is moving. */
export function movingCaption(world: World, config: ShardConfig, moves: readonly ShardMove[]): CaptionText | null {
  if (moves.length === 0) return null;
  const inTransit = moves.filter(({ arrived }) => !arrived);
  if (inTransit.length === 0) return arrivedCaption(world, moves);
  const isStuck = inTransit.every((move) => cutLinkBlockingMove(world, move, moves) !== null);
  const served = inTransit.filter(
    ({ isServed, from, shard }) => isServed && serves(world, from, shard) && groupOutageReason(world, from) === null,
  );
  const frozen = inTransit.filter(({ shard }) => !isShardServed(world, shard));
  const usable = usableShards(world);
  const others = config.shards.flatMap((owner, shard) =>
    owner === NO_OWNER || inTransit.some((move) => move.shard === shard) ? [] : [shard],
  );
  const kept = shardsAtOldOwners(world);
  const lost = others.filter((shard) => !usable.has(shard) && !kept.includes(shard));
  const rest =
    others.length === 0
      ? ''
      : others.every((shard) => usable.has(shard))
        ? t`All other shards still work.`
        : unusableText(lost);
  const gone = goneText(inTransit.filter((move) => isShardLost(world, move)));
  const detail = sentences(
    // The reason for a delay comes first, because the page may cut off the last sentences.
    gone ? '' : movesCutText(world, inTransit),
    moveSourcesText(inTransit),
    gone || frozenText(frozen, inTransit),
    servedText(served),
    rest,
  );
  return { title: movingTitle(inTransit, isStuck), detail };
}

function movingTitle(moves: readonly ShardMove[], isStuck: boolean): string {
  const targets = [...new Set(moves.map(({ to }) => to))];
  const where = plural(targets.length, groupsText(targets), t`other groups`);
  const shards = movedTitle(moves);
  return isStuck
    ? plural(moves.length, t`${shards} is due to move to ${where}.`, t`${shards} are due to move to ${where}.`)
    : plural(moves.length, t`${shards} is moving to ${where}.`, t`${shards} are moving to ${where}.`);
}

const movedTitle = (moves: readonly Pick<ShardMove, 'shard'>[]) => capitalShardsText(moves.map(({ shard }) => shard));

/** Describes shards that their new owners have received while the old copies still exist. */
function arrivedCaption(world: World, moves: readonly ShardMove[]): CaptionText {
  const from = [...new Set(moves.map((move) => move.from))];
  const idle = from.filter((gid) => groupOutageReason(world, gid) !== null);
  const n = moves.length;
  const copies = plural(n, t`The old copy on ${groupsText(from)}`, t`The old copies on ${groupsText(from)}`);
  const deletion =
    idle.length === 0
      ? sentences(t`${copies} can now be deleted.`, movesCutText(world, moves))
      : plural(
          idle.length,
          t`${copies} can only be deleted when ${groupsText(idle)} works again.`,
          t`${copies} can only be deleted when ${groupsText(idle)} work again.`,
        );
  return {
    title: plural(n, t`${movedTitle(moves)} has arrived.`, t`${movedTitle(moves)} have arrived.`),
    detail: deletion,
  };
}

/** Names the cut links between leaders, or returns ''. What has crossed a link before may still go on, so no effect is claimed. */
export function cutText(cuts: readonly (CutLeaderLink | null)[]): string {
  const first = cuts.find((cut) => cut !== null);
  if (!first) return '';
  return cuts.some((cut) => cut?.some((id) => !first.includes(id)))
    ? t`Links between the groups’ leaders are cut.`
    : t`The link between the leaders ${andList(first)} is cut.`;
}

function movesCutText(world: World, moves: readonly ShardMove[]): string {
  return cutText(moves.map((move) => cutLinkBlockingMove(world, move)));
}

export function goneText(gone: readonly Pick<ShardMove, 'shard'>[]): string {
  if (gone.length === 0) return '';
  return plural(
    gone.length,
    t`${movedTitle(gone)} has been deleted everywhere, so it will never arrive.`,
    t`${movedTitle(gone)} have been deleted everywhere, so they will never arrive.`,
  );
}

/** Says which of the moving shards no group serves. */
function frozenText(frozen: readonly ShardMove[], all: readonly ShardMove[]): string {
  if (frozen.length === 0) return '';
  if (frozen.length === all.length) {
    return plural(
      frozen.length,
      t`It’s unavailable until the new owner has installed it.`,
      t`They’re unavailable until the new owner has installed them.`,
    );
  }
  return plural(
    frozen.length,
    t`${movedTitle(frozen)} is unavailable until the new owner has installed it.`,
    t`${movedTitle(frozen)} are unavailable until the new owner has installed them.`,
  );
}

/** Says which moving shards the old owner still serves, because it doesn't have the new configuration yet. */
function servedText(served: readonly ShardMove[]): string {
  if (served.length === 0) return '';
  const groups = [...new Set(served.map(({ from }) => from))];
  const who = capitalGroupsText(groups);
  if (served.length === 1) return t`${who} hasn’t switched to the new configuration yet and still serves the shard.`;
  return plural(
    groups.length,
    t`${who} hasn’t switched to the new configuration yet and still serves the shards.`,
    t`${who} haven’t switched to the new configuration yet and still serve the shards.`,
  );
}

export function unusableText(shards: readonly ShardId[]): string {
  return shards.length === 0 ? '' : t`${capitalShardsText(shards)} can’t be read or written.`;
}

/** Says where the shards come from, with one sentence per configuration: `Configuration 2 takes shard 4 from group 100.` */
function moveSourcesText(moves: readonly ShardMove[]): string {
  const nums = [...new Set(moves.map(({ num }) => num))].sort((a, b) => a - b);
  return sentences(...nums.map((num) => configSourcesText(num, moves)));
}

function configSourcesText(num: number, all: readonly ShardMove[]): string {
  const moves = all.filter((move) => move.num === num);
  const sources = [...new Set(moves.map(({ from }) => from))];
  if (sources.length > MAX_NAMED_GROUPS) {
    return t`Configuration ${num} takes ${shardsText(moves.map(({ shard }) => shard))} from ${sources.length} groups.`;
  }
  const parts = sources.map((gid) => {
    const shards = moves.filter(({ from }) => from === gid).map(({ shard }) => shard);
    return t`${shardsText(shards)} from group ${gid}`;
  });
  return t`Configuration ${num} takes ${andList(parts)}.`;
}

/** With more source groups than this, the caption gives only their number. */
const MAX_NAMED_GROUPS = 3;
