// What the shard controller decides.
import type { GroupId, NodeId } from './ids.ts';

/**
 * A configuration: which group owns each shard. Numbered from 0, in which there are no groups and nobody owns anything.
 * `shards[s]` is the owner of shard s; `groups` names each group's servers.
 */
export interface ShardConfig {
  readonly num: number;
  readonly shards: readonly GroupId[];
  readonly groups: Readonly<Record<GroupId, readonly NodeId[]>>;
}
