// Known bugs of sharded stores as replaced rules. The texts that describe them are in wording/shardBugs.ts.
import type { ShardBugId } from '../../model/bugGroups.ts';
import { isSettled } from '../../model/shard.ts';
import { MACHINE_RULES, type MachineRules } from './machineRules.ts';
import type { ShardMoveRules } from './shardMoveRules.ts';

export const BUGS_OF_SHARDS: Readonly<Record<ShardBugId, Partial<MachineRules & ShardMoveRules>>> = {
  // Shards are dealt out in turn whenever a group comes or goes, whoever had them.
  'deal-anew': { moveFewest: () => false },

  // A group runs whatever it is asked, whoever owns the shard.
  'serve-anything': { servesShard: () => true },

  // While a shard comes or goes the whole group serves nobody.
  'stand-still': { servesShard: (shard, state) => MACHINE_RULES.servesShard(shard, state) && isSettled(state) },

  // Whether the shard is served was asked when the request came, and is not asked again where it stands in the log.
  'owner-on-arrival': { servesShard: (shard) => shard !== undefined && shard.phase !== 'arriving' },

  // Goes straight to the newest configuration, and does not wait for shards of the last one.
  'skip-configs': { configAfter: () => -1, acceptConfig: (state, config) => config.num > state.config.num },

  // The data of a shard move, the sessions of its clients do not.
  'sessions-stay': { moveSessions: () => false },

  // Installs a shard whenever one arrives, also an old one over what has been written since.
  'stale-shard': {
    acceptShard: (state, op) => state.config.shards[op.shard] === state.gid,
    fenceShard: (op, seen) => op.num >= seen,
  },

  // Serves a shard before its data is there.
  'served-empty': { servesShard: (shard) => shard !== undefined && shard.phase !== 'leaving' },

  // Says that it has a shard as soon as it has written it into its own log.
  'confirm-early': { confirmCommitted: () => false },

  // Deletes a shard as soon as it has sent it.
  'delete-on-send': { keepUntilInstalled: () => false },

  // A clerk carries out a change that nobody but it knows of.
  'no-announcement': { announceChange: () => false },

  // A clerk publishes a configuration, and carries the shards afterwards.
  'publish-first': { publishLast: () => false },

  // A group does for a clerk whatever it asks, however late it comes.
  'no-fence': { fenceShard: () => true },

  // A shard may be installed twice for the same configuration.
  'installed-twice': { fenceShard: (op, seen) => op.num >= seen },

  // A shard may be frozen only once, so whoever asks again gets nothing.
  'frozen-once': { fenceShard: (op, seen) => (op.type === 'deleteShard' ? op.num >= seen : op.num > seen) },

  // A group keeps what has been carried away.
  'keep-moved': { deleteMoved: () => false },
};
