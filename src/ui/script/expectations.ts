// Turns a value that the page shows into a condition that holds at that moment.
import { machineData } from '../../model/kv/kv.ts';
import { findLogDifference, findLoneLog } from '../../model/raft/logDifference.ts';
import { findNewLeader, findOldLeader } from '../../model/raft/oldLeader.ts';
import type { Condition, ServerField } from '../../model/scenario/scenario.ts';
import { SCENARIO_LIMITS } from '../../model/scenario/setup.ts';
import { type ServerNode, serversOf, type World } from '../../model/world.ts';

/** Returns the conditions for a server's keys and fields, each under a name that outlasts a change of its value. */
export function expectationsOf(server: ServerNode): ReadonlyMap<string, Condition> {
  const values = Object.keys(machineData(server.machine))
    .sort()
    .flatMap((key) => {
      const condition = valueExpectation(server, key);
      return condition ? [[`key:${key}`, condition] as const] : [];
    });
  return new Map<string, Condition>([...values, ...fieldExpectations(server).map((one) => [one.field, one] as const)]);
}

/**
 * Returns the conditions on the whole cluster that hold now, by name. `new leader` and `old leader` are offered only if
 * there is an old leader.
 */
export function clusterExpectations(world: World): ReadonlyMap<string, Condition> {
  const { oldLeaders } = world.director;
  const servers = serversOf(world);
  const oldId = findOldLeader(oldLeaders, servers)?.id;
  const old = servers.find(({ id }) => id === oldId);
  const conditions = new Map<string, Condition>();
  if (old && findNewLeader(oldLeaders, servers, world.unplugged)) conditions.set('new leader', { kind: 'new leader' });
  const role = old && fieldExpectations(old).find(({ field }) => field === 'role');
  if (role) conditions.set('old leader', { ...role, node: { kind: 'old leader' } });
  if (servers.length > 1 && !findLoneLog(world) && findLogDifference(world) === null)
    conditions.set('logs agree', { kind: 'logs agree' });
  return conditions;
}

/** A crashed server has only what is on its disk. */
function fieldExpectations({ id, health, raft }: ServerNode): Extract<Condition, { kind: 'field' }>[] {
  const { role, currentTerm, votedFor, commitIndex, lastApplied, log, snapshot } = raft;
  const values: Partial<Record<ServerField, number | string>> = {
    role: health === 'down' ? 'down' : role.kind,
    currentTerm,
    votedFor: votedFor ?? 'none',
    ...(health !== 'down' && { commitIndex, lastApplied }),
    lastIndex: log.base + log.entries.size,
    ...(snapshot && { snapshotIndex: snapshot.lastIncludedIndex }),
  };
  const node = { kind: 'id', id } as const;
  return Object.entries(values).map(([field, value]) => ({
    kind: 'field',
    node,
    field: field as ServerField,
    op: '=',
    value,
  }));
}

/** Null if the server has crashed, or if appends have made the value too long for a line of a script. */
export function valueExpectation({ id, health, machine }: ServerNode, key: string): Condition | null {
  const data = machineData(machine);
  const value = Object.hasOwn(data, key) ? (data[key] as string) : null;
  if (health === 'down' || (value?.length ?? 0) > SCENARIO_LIMITS.word) return null;
  return { kind: 'value', nodes: [{ kind: 'id', id }], key, value };
}
