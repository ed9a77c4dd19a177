// The list of a run's processes. A scenario's are named here, and a recording brings its own. No code reads anything from a name.
import type { GroupId, NodeId, Process, ProcessKind } from './ids.ts';
import { CLUSTER, type Setup } from './setup.ts';
import { CONTROLLER_GROUP, FIRST_GROUP } from './shard.ts';

/** A job's coordinator, unless it is replicated. */
export const COORDINATOR: NodeId = 'm1';
/** A job's file store. */
export const STORE: NodeId = 'f1';

/** The processes of a setup, in the order of a world's nodes: servers, the shard controller's last, then clerks, then those of a job. */
export function processesOf(setup: Setup): readonly Process[] {
  if (setup.processes) return setup.processes;
  const { clerks, job } = setup;
  const named = (kind: Exclude<ProcessKind, 'server'>, ids: NodeId[]) => ids.map((id) => ({ id, kind, group: null }));
  return [
    ...numberedServers(setup),
    ...named('clerk', numbered('c', 0, clerks)),
    ...named('coordinator', job && job.coordinator !== 'replicated' ? [COORDINATOR] : []),
    ...named('worker', numbered('w', 0, job?.workers ?? 0)),
    ...named('store', job ? [STORE] : []),
  ];
}

function numberedServers({ shards, groups, servers, spares, controllers }: Setup): Process[] {
  if (shards === 0) {
    const spare = numbered('n', servers, spares).map(
      (id): Process => ({ id, kind: 'server', group: CLUSTER, isSpare: true }),
    );
    return [...groupOfServers(CLUSTER, numbered('n', 0, servers)), ...spare];
  }
  const stores = Array.from({ length: groups }, (_, i) =>
    groupOfServers(FIRST_GROUP + i, numbered('n', i * servers, servers)),
  );
  return [...stores.flat(), ...groupOfServers(CONTROLLER_GROUP, numbered('s', 0, controllers))];
}

/** The servers of one group. */
export function groupOfServers(group: GroupId, ids: readonly NodeId[]): Process[] {
  return ids.map((id) => ({ id, kind: 'server', group }));
}

/** The ids pass through an object's keys, because V8 compares such strings by address and others letter by letter. */
function numbered(letter: string, before: number, count: number): NodeId[] {
  const ids = Array.from({ length: count }, (_, i) => `${letter}${before + i + 1}`);
  return Object.keys(Object.fromEntries(ids.map((id) => [id, true])));
}

/** The ids of the processes of one kind, in order. */
export function idsOfKind(processes: readonly Process[], kind: ProcessKind): NodeId[] {
  return processes.filter((process) => process.kind === kind).map(({ id }) => id);
}

/** The ids of all servers of a setup, in order. */
export function serverIds(setup: Setup): NodeId[] {
  return idsOfKind(processesOf(setup), 'server');
}

/** The groups, in the order of their servers. A job without servers has an empty cluster. */
export function groupIds(processes: readonly Process[]): GroupId[] {
  const groups: GroupId[] = [];
  for (const { group } of processes) if (group !== null && !groups.includes(group)) groups.push(group);
  return groups.length === 0 ? [CLUSTER] : groups;
}

/** The ids of the servers of a group, in order, spare ones included. */
export function memberIds(processes: readonly Process[], group: GroupId): NodeId[] {
  return processes.filter((process) => process.group === group).map(({ id }) => id);
}

/** The ids of the servers that are members of a group at the start. */
export function firstMembers(processes: readonly Process[], group: GroupId): NodeId[] {
  return processes.filter((one) => one.kind === 'server' && one.group === group && !one.isSpare).map(({ id }) => id);
}

/** The group of a server. Other processes have none. */
export function groupOfProcess(processes: readonly Process[], id: NodeId): GroupId | null {
  return processes.find((process) => process.id === id)?.group ?? null;
}
