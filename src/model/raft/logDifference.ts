// Compares the logs of a group's running members, for the condition `logs agree`.

import type { LogIndex, NodeId } from '../base/ids.ts';
import { isEqual } from '../base/isEqual.ts';
import { at } from '../base/list.ts';
import { CONTROLLER_GROUP } from '../kv/shard.ts';
import { newestShardConfig } from '../kv/worldShardConfigs.ts';
import type { LogDifference } from '../problems/mismatch.ts';
import { groupIds } from '../scenario/processes.ts';
import type { ServerNode, World } from '../world.ts';
import { membersInUse, serversInGroup } from './group.ts';
import { memberKindOf } from './members.ts';
import type { Entry, Log } from './raft.ts';

type Cluster = Pick<World, 'nodes' | 'processes'>;

/**
 * Returns the members of each group. It leaves out the shard controller, whose log keeps growing because the other
 * groups keep querying it.
 */
function listMembers(world: Cluster): ServerNode[][] {
  const groups = groupIds(world.processes);
  return groups
    .filter((group) => group !== CONTROLLER_GROUP || groups.length === 1)
    .map((group) => {
      const members = membersInUse(world, group);
      return serversInGroup(world, group).filter(({ id }) => memberKindOf(members, id) !== 'none');
    });
}

const isRunning = ({ health }: ServerNode): boolean => health === 'up';

/**
 * Returns a group in which too few members run to compare their logs, or null. A group outside the shard configuration
 * may be down.
 */
export function findLoneLog(world: World): { readonly members: readonly NodeId[] } | null {
  const joined = world.setup.shards > 0 ? Object.keys(newestShardConfig(world).groups).map(Number) : [];
  const lone = listMembers(world)
    .filter(([member]) => joined.length === 0 || (member && joined.includes(member.group)))
    .find((members) => members.filter(isRunning).length < Math.min(2, members.length));
  return lone ? { members: lone.map(({ id }) => id) } : null;
}

const logEnd = ({ raft: { log } }: ServerNode): string => {
  const index = log.base + log.entries.size;
  return `${index} ${readEntry(log, index)?.term}`;
};

/** Returns null if the running members of each group have the same log. */
export function findLogDifference(world: Cluster): LogDifference | null {
  for (const members of listMembers(world)) {
    // The log with the shortest snapshot has every entry in which two others could differ.
    const [first, ...others] = members.filter(isRunning).sort((a, b) => a.raft.log.base - b.raft.log.base);
    if (!first) continue;
    // A log that ends elsewhere saves reading all the equal ones.
    const other = others.find((server) => logEnd(server) !== logEnd(first));
    for (const { id, raft } of other ? [other] : others) {
      const difference = compareLogs(first.raft.log, raft.log);
      if (difference) return { node: first.id, other: id, ...difference };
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
