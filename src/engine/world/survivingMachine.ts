// The state of a whole group, for the conditions that ask what a client would read.
import type { GroupId, LogIndex } from '../../model/base/ids.ts';
import { at } from '../../model/base/list.ts';
import type { Entry } from '../../model/raft/raft.ts';
import { type ServerNode, serversOf, type World } from '../../model/world.ts';
import { applyOp } from '../machine/machine.ts';
import { entryAt, termAt } from '../raft/log.ts';
import { rulesOfServer } from '../raft/rulesOf.ts';

/**
 * Returns the group's newest state machine. A crash may have taken that away, so after one, the committed entries in a server's log
 * count as applied. The ghost's machine won't do: it has no bugs and loses no disk, so it would hide what a check is looking for.
 */
export function survivingMachine(world: World, group: GroupId): ServerNode['machine'] | undefined {
  const furthest = furthestServer(world, group);
  if (!furthest) return undefined;
  const { server, last } = furthest;
  const rules = rulesOfServer(server, world.setup.profile);
  let { machine } = server;
  for (let index = server.raft.lastApplied + 1; index <= last; index++)
    machine = applyOp(machine, (entryAt(server.raft.log, index) as Entry).op, rules).state;
  return machine;
}

/** Returns the server with the group's newest state, and the last index that counts as applied there. */
export function furthestServer(world: World, group: GroupId): { server: ServerNode; last: LogIndex } | undefined {
  const servers = serversOf(world).filter((server) => server.group === group);
  if (servers.length === 0) return undefined;
  const hasCrashed = servers.some(({ health, incarnation }) => health === 'down' || incarnation > 1);
  return servers
    .map((server) => ({ server, last: hasCrashed ? lastCommittedIn(world, server) : server.raft.lastApplied }))
    .reduce((a, b) => ((b.last - a.last || b.server.raft.lastApplied - a.server.raft.lastApplied) > 0 ? b : a));
}

/** Returns up to which index a server has applied the committed entries, or could. */
function lastCommittedIn({ ghost }: World, { group, raft }: ServerNode): LogIndex {
  const committed = ghost.groups[group]?.committed;
  if (!committed || raft.lastApplied < raft.log.base) return raft.lastApplied;
  for (let index = committed.size; index > raft.lastApplied; index--) {
    const term = termAt(raft.log, index);
    if (term !== undefined && term === at(committed, index - 1)?.entry.term) return index;
  }
  return raft.lastApplied;
}
