// Tells the entries that a leader's snapshot contains from those that it deletes.
import type { NodeId } from '../base/ids.ts';
import { toArray } from '../base/list.ts';
import type { EventOf } from '../event.ts';
import { committedAt } from '../ghost.ts';
import { groupOfProcess } from '../scenario/processes.ts';
import { nodeOf, type World } from '../world.ts';
import type { Entry } from './raft.ts';
import { sameEntry } from './sameEntry.ts';

/** Returns the entries that are neither in the installed snapshot nor kept after it. `before` is the world before that. */
export function deletedBySnapshot(
  before: World,
  { node, lastIncludedIndex, kept }: EventOf<'SnapshotInstalled'>,
): readonly Entry[] {
  const server = nodeOf(before, node);
  const own = server?.kind === 'server' && kept === 0 ? toArray(server.raft.log.entries) : [];
  const first = own.findIndex((entry) => entry.index > lastIncludedIndex || !isCommitted(before, node, entry));
  return first < 0 ? [] : own.slice(first);
}

/** Asks the checks' own record. The server's commitIndex can be behind, and a bug can delete anything. */
export function isCommitted({ ghost, processes }: World, node: NodeId, entry: Entry): boolean {
  const known = committedAt(ghost, groupOfProcess(processes, node) ?? 0, entry.index);
  return known !== undefined && sameEntry(known.entry, entry);
}
