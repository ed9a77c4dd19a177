// Which group of a sharded store gets the room where there isn't enough for all: on the stage, and in the logs.
import type { GroupId } from '../../model/ids.ts';
import { nodeOf, serversOf } from '../../model/world.ts';
import type { PageState } from '../store/store.ts';

/** That of the server which is picked, else of the first one that isn't running, else the first. */
export function selectGroupInFocus({ world, selection }: PageState): GroupId | null {
  if (world === null || world.setup.shards === 0) return null;
  const picked = selection?.kind === 'node' ? nodeOf(world, selection.id) : undefined;
  if (picked?.kind === 'server') return picked.group;
  const servers = serversOf(world);
  return (servers.find(({ health }) => health !== 'up') ?? servers[0])?.group ?? null;
}
