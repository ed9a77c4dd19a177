// The caption of a sharded store in which clients carry out a configuration change.

import type { GroupId, ShardId } from '../../model/base/ids.ts';
import { isServingBug } from '../../model/kv/servesShard.ts';
import { NO_OWNER } from '../../model/kv/shard.ts';
import type { ShardConfig } from '../../model/kv/shardConfig.ts';
import { clerksOf, type Reconfiguration, serversOf, type World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import type { CaptionText } from '../captions/captionText.ts';
import { andList, plural, sentences } from '../text/richText.ts';
import { shardsText } from './groupNames.ts';
import { clerksApplyingConfig, isShardServed, type ShardMove, storedShardsOf, usableShards } from './shardSummary.ts';

/** Describes an announced configuration change that clients carry out, or that no client is finishing. */
export function clientChangeCaption(
  world: World,
  config: ShardConfig,
  announced: ShardConfig,
  moves: readonly ShardMove[],
): CaptionText {
  const changingClerks = clerksApplyingConfig(world, announced);
  const [first] = changingClerks;
  const reconfiguration = first?.pending?.reconfiguration;
  if (!reconfiguration) {
    const usable = usableShards(world);
    const lost = config.shards.flatMap((owner, shard) => (owner === NO_OWNER || usable.has(shard) ? [] : [shard]));
    return {
      title: t`Nobody is finishing the change to configuration ${announced.num}.`,
      detail: sentences(
        t`The change has been announced, but no client is working on it.`,
        lost.length > 0 ? t`Until it’s finished, clients can’t use ${shardsText(lost)}.` : '',
        finishText(world),
      ),
    };
  }
  const { num } = announced;
  const clerks = changingClerks.map(({ id }) => id);
  return {
    title: plural(
      clerks.length,
      t`${andList(clerks)} is changing to configuration ${num}.`,
      t`${andList(clerks)} are changing to configuration ${num}.`,
    ),
    detail: progressText(world, { ...reconfiguration, config, next: announced }, moves),
  };
}

/** Says which client can finish an abandoned change. The client must be idle: a request for a frozen shard never returns. */
export function finishText({ nodes }: World): string {
  const clerks = clerksOf({ nodes });
  const free = clerks.findLast(({ health, pending }) => health === 'up' && pending === null);
  if (free) return t`To finish it, send “recover” or another configuration change from ${free.id}.`;
  const down = clerks.find(({ health }) => health === 'down');
  return sentences(
    t`All running clients are waiting for answers themselves.`,
    down ? t`Restart ${down.id} and send “recover” from it.` : t`Crash one, restart it and send “recover” from it.`,
  );
}

/** Describes the first client's progress. Another attempt may be further, so the groups' states count too. */
function progressText(
  world: World,
  { stage, shard, config, next }: Reconfiguration & { readonly next: ShardConfig },
  moves: readonly ShardMove[],
): string {
  const [from, to] = [config.shards[shard] ?? NO_OWNER, next.shards[shard] ?? NO_OWNER];
  const has = (gid: GroupId, id: ShardId): boolean =>
    storedShardsOf(world, gid).some((copy) => copy.shard === id && copy.phase === 'serving');
  const isFrozen = moves.some((move) => move.shard === shard);
  if (stage === 'freezes' || stage === 'installs') {
    if (has(to, shard)) return t`Group ${to} already has shard ${shard}. The client makes sure of that.`;
    // With a bug, a freeze may not make the shard unavailable.
    const mayStayInUse =
      isShardServed(world, shard) &&
      (isFrozen || stage === 'installs' || serversOf(world).some(({ bugs }) => bugs.some(isServingBug)));
    if (mayStayInUse && from !== NO_OWNER)
      return t`The client is moving shard ${shard} from group ${from} to group ${to}.`;
  }
  switch (stage) {
    case 'freezes':
      if (isFrozen)
        return t`Group ${from} has frozen shard ${shard}, so it’s unavailable until group ${to} has it. Now the client asks for its data.`;
      return t`Group ${from} has to freeze shard ${shard} and return its data. After that, the shard is unavailable until group ${to} has it.`;
    case 'installs':
      return from === NO_OWNER
        ? t`Shard ${shard} doesn’t have an owner yet. Group ${to} gets it empty.`
        : t`Group ${from} has frozen shard ${shard}, and the client now sends it to group ${to}. The shard is unavailable until that group has installed it.`;
    case 'deletes':
      return t`Group ${to} has shard ${shard}. The old copy on group ${from} can now be deleted.`;
    case 'publishes': {
      const unmoved = next.shards.flatMap((gid, id) => (gid === NO_OWNER || has(gid, id) ? [] : id));
      return unmoved.length === 0
        ? t`All shards have moved. The new configuration becomes active when it is published.`
        : t`The client is publishing it, although the new owners still lack ${shardsText(unmoved)}.`;
    }
    default:
      return t`Configuration ${config.num} stays active until all shards have moved.`;
  }
}
