// What a state machine decides about an op before it runs it: sessions, shards, and a job's table.
import type { Op } from '../../model/kv.ts';
import { type AdminOp, type InstallShardOp, isSettled, type Shard, type ShardKvState } from '../../model/shard.ts';
import type { ShardConfig } from '../../model/shardConfig.ts';
import { BY_THE_BOOK, type JobRules } from '../mapreduce/rules.ts';

export interface MachineRules {
  /** The rules of a MapReduce job, for servers that are its coordinator. */
  readonly ofJob: JobRules;
  /** Dissertation §6.3: has a client's request been applied? Its requests are numbered, and `last` is the highest applied so far. */
  applyOnce(last: number, request: number, type: Op['type']): boolean;
  /** Lab 4A: does a new configuration leave shards where they are, as far as its balance lets them? */
  moveFewest(): boolean;
  /** Lab 4B: may an op run on this shard, where it stands in the log? Undefined: the group has no such shard. */
  servesShard(shard: Shard | undefined, state: ShardKvState): boolean;
  /** Lab 4B: is this the configuration to go over to? One after the other, and only when the last one is done with. */
  acceptConfig(state: ShardKvState, config: ShardConfig): boolean;
  /** Lab 4B: is this shard still awaited? It is taken once, for the configuration that it was sent for. */
  acceptShard(state: ShardKvState, op: InstallShardOp): boolean;
  /**
   * 6.5840 of 2025: may a clerk do this to a shard, whose newest configuration here is `seen`? What an older one asks is out of
   * date. A shard is installed once; freezing and deleting it again, for the same one, does no harm and is needed.
   */
  fenceShard(op: AdminOp, seen: number): boolean;
  /** 6.5840 of 2025: does a group delete a shard that a clerk has carried away? */
  deleteMoved(): boolean;
  /** Lab 4B: does a shard bring its sessions with it, so that a request which ran at the old owner does not run again? */
  moveSessions(): boolean;
}

export const MACHINE_RULES: MachineRules = {
  ofJob: BY_THE_BOOK,
  applyOnce: (last, request) => request <= last,
  moveFewest: () => true,
  servesShard: (shard) => shard?.phase === 'serving',
  acceptConfig: (state, config) => config.num === state.config.num + 1 && isSettled(state),
  acceptShard: (state, op) => op.num === state.config.num && state.shards[op.shard]?.phase === 'arriving',
  fenceShard: (op, seen) => (op.type === 'installShard' ? op.num > seen : op.num >= seen),
  deleteMoved: () => true,
  moveSessions: () => true,
};
