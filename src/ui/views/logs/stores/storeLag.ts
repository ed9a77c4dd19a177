// Tells a store that is really behind from one that only waits for the next heartbeat.
import { canReach } from '../../../../model/network/reach.ts';
import type { ServerNode, World } from '../../../../model/world.ts';
import { lastIndexOf } from '../axis/columns.ts';
import { entryAt } from '../cells.ts';

const termAt = (server: ServerNode, index: number): number | undefined =>
  index === server.raft.log.base ? server.raft.log.baseTerm : entryAt(server, index)?.term;

/** Whether one AppendEntries from the leader can bring a follower everything that is committed. */
export function awaitsHeartbeat(world: World, server: ServerNode, leader: ServerNode | undefined): boolean {
  const { raft } = server;
  if (leader?.health !== 'up' || server.health !== 'up' || raft.currentTerm > leader.raft.currentTerm) return false;
  const { commitIndex } = leader.raft;
  // A new leader may not know yet what is committed, and a heartbeat doesn't help a server that applies slowly.
  const isKnown = commitIndex >= (world.ghost.groups[server.group]?.committed.size ?? 0);
  if (
    !canReach(world, leader.id, server.id) ||
    !isKnown ||
    raft.lastApplied < raft.commitIndex ||
    raft.commitIndex >= commitIndex
  )
    return false;
  const shared = Math.min(commitIndex, lastIndexOf(server));
  if (shared < commitIndex && !canReach(world, server.id, leader.id)) return false;
  return termAt(server, shared) === termAt(leader, shared) && commitIndex - shared <= world.setup.batch;
}
