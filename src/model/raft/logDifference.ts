// Compares the logs of a group's running members, for the condition `logs agree`.

import type { LogIndex } from '../base/ids.ts';
import { isEqual } from '../base/isEqual.ts';
import { at } from '../base/list.ts';
import type { LogDifference } from '../problems/mismatch.ts';
import { groupIds } from '../scenario/processes.ts';
import type { World } from '../world.ts';
import { membersInUse, serversInGroup } from './group.ts';
import { memberKindOf } from './members.ts';
import type { Entry, Log } from './raft.ts';

/** Returns null if the running members of each group have the same log. */
export function findLogDifference(world: Pick<World, 'nodes' | 'processes'>): LogDifference | null {
  for (const group of groupIds(world.processes)) {
    const members = membersInUse(world, group);
    const running = serversInGroup(world, group).filter(
      ({ id, health }) => health === 'up' && memberKindOf(members, id) !== 'none',
    );
    // The log with the shortest snapshot has every entry in which two others could differ.
    const [first, ...others] = running.toSorted((a, b) => a.raft.log.base - b.raft.log.base);
    if (!first) continue;
    for (const other of others) {
      const difference = compareLogs(first.raft.log, other.raft.log);
      if (difference) return { node: first.id, other: other.id, ...difference };
    }
  }
  return null;
}

/** A snapshot stands for its entries, so the comparison begins with the last term of `b`'s, which is the longer one. */
function compareLogs(a: Log, b: Log): Omit<LogDifference, 'node' | 'other'> | null {
  const endOfA = a.base + a.entries.size;
  // A snapshot doesn't tell the terms of its earlier entries, so its last one stands for them.
  if (endOfA < b.base) return { index: endOfA + 1, term: null, otherTerm: b.baseTerm };
  for (let index = b.base; ; index++) {
    const own = readEntry(a, index);
    const other = readEntry(b, index);
    if (!own && !other) return null;
    const isSame = own?.term === other?.term && (index === b.base || isEqual(own?.op, other?.op));
    if (!isSame) return { index, term: own?.term ?? null, otherTerm: other?.term ?? null };
  }
}

const readEntry = ({ base, baseTerm, entries }: Log, index: LogIndex): Partial<Entry> | undefined =>
  index === base ? { term: baseTerm } : at(entries, index - base - 1);
