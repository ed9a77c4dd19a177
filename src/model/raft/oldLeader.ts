// Finds the servers that `old leader` and `new leader` mean.

import type { NodeId } from '../base/ids.ts';
import type { OldLeader } from '../scenario/director.ts';
import type { ServerNode } from '../world.ts';
import { leadersOf } from './group.ts';

/** Returns the latest old leader among these servers. */
export const findOldLeader = (
  oldLeaders: readonly OldLeader[],
  servers: readonly ServerNode[],
): OldLeader | undefined => oldLeaders.find((old) => servers.some(({ id }) => id === old.id));

/** Returns the running, connected leader that has followed the old one in its group. Without an old one, any leader is new. */
export function findNewLeader(
  oldLeaders: readonly OldLeader[],
  servers: readonly ServerNode[],
  unplugged: readonly NodeId[],
): ServerNode | null {
  const old = findOldLeader(oldLeaders, servers);
  const leader = leadersOf({ nodes: servers }).find(
    ({ id, health, group }) => health === 'up' && !unplugged.includes(id) && (!old || group === old.group),
  );
  return leader && leader.id !== old?.id && !old?.terms.includes(leader.raft.currentTerm) ? leader : null;
}
