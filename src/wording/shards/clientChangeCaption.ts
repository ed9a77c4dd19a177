// The caption of a sharded store in which clients carry out a configuration change.

import type { NodeId } from '../../model/base/ids.ts';
import { NO_OWNER } from '../../model/kv/shard.ts';
import type { ShardConfig } from '../../model/kv/shardConfig.ts';
import { clerksOf, type Reconfiguration, type World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import type { CaptionText } from '../captions/captionText.ts';
import { andList, plural, sentences } from '../text/richText.ts';
import { shardsText } from './groupNames.ts';
import { clerksApplyingConfig, type ShardMove, storedShardsOf, usableShards } from './shardSummary.ts';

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
        t`It has been announced, but no client is working on it.`,
        lost.length > 0 ? t`Until it’s finished, clients can’t use ${shardsText(lost)}.` : '',
        finishText(world),
      ),
    };
  }
  return changeProgressCaption(
    changingClerks.map(({ id }) => id),
    { ...reconfiguration, config, next: announced },
    moves.some(({ shard, isServed }) => shard === reconfiguration.shard && !isServed),
    storedShardsOf(world, announced.shards[reconfiguration.shard] ?? NO_OWNER).some(
      ({ shard, phase }) => shard === reconfiguration.shard && phase === 'serving',
    ),
  );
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

/**
 * Describes a change that `clerks` carry out. `reconfiguration` is the first client's progress. Another attempt may be further:
 * `isFrozen` means that the old owner froze the shard, and `isServed` that the new owner serves it.
 */
function changeProgressCaption(
  clerks: readonly NodeId[],
  reconfiguration: Reconfiguration & { readonly next: ShardConfig },
  isFrozen: boolean,
  isServed: boolean,
): CaptionText {
  const { num } = reconfiguration.next;
  return {
    title: plural(
      clerks.length,
      t`${andList(clerks)} is changing to configuration ${num}.`,
      t`${andList(clerks)} are changing to configuration ${num}.`,
    ),
    detail: detailOf(reconfiguration, isFrozen, isServed),
  };
}

function detailOf(
  { stage, shard, config, next }: Reconfiguration & { readonly next: ShardConfig },
  isFrozen: boolean,
  isServed: boolean,
): string {
  const [from, to] = [config.shards[shard] ?? NO_OWNER, next.shards[shard] ?? NO_OWNER];
  if (isServed && (stage === 'freezes' || stage === 'installs'))
    return t`Group ${to} already has shard ${shard}. The client makes sure of that.`;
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
    case 'publishes':
      return t`All shards have moved. The new configuration becomes active when it is published.`;
    default:
      return t`Configuration ${config.num} stays active until all shards have moved.`;
  }
}
