// What a mover or a clerk decides while it takes a shard from one group to another.
import type { ShardConfig } from '../../model/shardConfig.ts';

export interface ShardMoveRules {
  /** 6.5840 of 2025: does a clerk announce what it is about to change, and end first what another has announced? */
  announceChange(): boolean;
  /** 6.5840 of 2025: does a configuration come into force only when its shards are where it says? */
  publishLast(): boolean;
  /** Lab 4B: does the new owner say that it has a shard only once that is committed? */
  confirmCommitted(): boolean;
  /** Lab 4B, challenge 1: does the old owner keep a shard until the new one has it? */
  keepUntilInstalled(): boolean;
  /** Lab 4B: the number of the configuration to ask for after this one. */
  configAfter(config: ShardConfig): number;
}

export const SHARD_MOVE_RULES: ShardMoveRules = {
  announceChange: () => true,
  publishLast: () => true,
  confirmCommitted: () => true,
  keepUntilInstalled: () => true,
  configAfter: (config) => config.num + 1,
};
