// Finds the servers that `old leader` and `new leader` mean.

import type { NodeId } from '../base/ids.ts';
import { last } from '../base/list.ts';
import type { OldLeader } from '../scenario/oldLeader.ts';
import type { ServerNode } from '../world.ts';
import { leadersOf } from './group.ts';

/** Whether a server leads after the old leader's term, or has an entry from such a leader. */
const knowsSuccessor = ({ group, raft: { role, currentTerm, log } }: ServerNode, old: OldLeader): boolean =>
  group === old.group && (role.kind === 'leader' ? currentTerm : (last(log.entries)?.term ?? log.baseTerm)) > old.term;

/**
 * Returns the leader among these servers that was hit last. Without a hit, it's the first one seen, once that is
 * replaced.
 */
export const findOldLeader = (
  oldLeaders: readonly OldLeader[],
  servers: readonly ServerNode[],
): OldLeader | undefined =>
  oldLeaders.find(
    (old) =>
      servers.some(({ id }) => id === old.id) &&
      (old.hitLine !== null || servers.some((server) => knowsSuccessor(server, old))),
  );

/**
 * Returns a running, connected leader of a later term than its group's old one. After a hit, only that group counts.
 */
export function findNewLeader(
  oldLeaders: readonly OldLeader[],
  servers: readonly ServerNode[],
  unplugged: readonly NodeId[],
): ServerNode | null {
  const hit = oldLeaders.find((old) => old.hitLine !== null && servers.some(({ id }) => id === old.id));
  const isNew = ({ id, health, group, raft }: ServerNode): boolean =>
    health === 'up' &&
    !unplugged.includes(id) &&
    (!hit || group === hit.group) &&
    raft.currentTerm > (oldLeaders.find((old) => old.group === group)?.term ?? 0);
  return leadersOf({ nodes: servers }).find(isNew) ?? null;
}
