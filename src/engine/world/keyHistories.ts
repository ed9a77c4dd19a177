// Works out which requests have written each key, and what the servers store for it.

import type { GroupId, ShardId, StepIndex } from '../../model/base/ids.ts';
import { committedAt } from '../../model/ghost.ts';
import { isKvOp, type KvOp, type MachineState, requestName } from '../../model/kv/kv.ts';
import type { KvState } from '../../model/kv/kvState.ts';
import { addsText, isKvRead } from '../../model/kv/opTraits.ts';
import { CONTROLLER_GROUP } from '../../model/kv/shard.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import type { World } from '../../model/world.ts';
import { applyOp, initialMachine } from '../machine/machine.ts';
import { entryAt } from '../raft/log.ts';
import { rulesOfServer } from '../raft/rulesOf.ts';
import { furthestServer, survivingMachine } from './survivingMachine.ts';

const storeGroups = (world: World): GroupId[] => groupIds(world.processes).filter((gid) => gid !== CONTROLLER_GROUP);

/** Returns all keys and values of all groups, as a client that reads every key would see them. */
export function storedData(world: World): KvState['data'] {
  const machines = storeGroups(world).flatMap((gid) => survivingMachine(world, gid) ?? []);
  const stores = [...machines.filter((machine) => machine.kind === 'kv'), ...currentShards(machines)];
  return Object.fromEntries(stores.flatMap(({ data }) => Object.entries(data)));
}

/** Returns the served copy of each shard or, while the shard moves, the copy that was frozen last. */
function currentShards(machines: readonly MachineState[]): KvState[] {
  const copies = machines.flatMap((machine) =>
    machine.kind === 'shardKv'
      ? Object.entries(machine.shards).map(([id, shard]) => ({
          ...shard,
          id: Number(id),
          num: machine.nums?.[Number(id)] ?? machine.config.num,
        }))
      : [],
  );
  const served = copies.filter(({ phase }) => phase === 'serving');
  const moving = new Map<ShardId, KvState>();
  for (const { id, phase, kv } of copies.toSorted((a, b) => a.num - b.num)) if (phase === 'leaving') moving.set(id, kv);
  for (const { id } of served) moving.delete(id);
  return [...moving.values(), ...served.map(({ kv }) => kv)];
}

/**
 * Returns the writes that took effect, in order. An append is listed again only if the invariant checks saw it run again (I32): a
 * replay can't tell, because a bug may have been switched on or off since. Other writes are listed once, so that a second run of a
 * `put` doesn't excuse the loss of an append.
 */
export function executedWrites(world: World): KvOp[] {
  const ranAgain = new Set(
    world.ghost.violations.flatMap(({ breach }) =>
      breach.code === 'executed-twice' || breach.code === 'group-executed-again'
        ? requestName({ clientId: breach.clerk, requestId: breach.requestId })
        : [],
    ),
  );
  const replayed = storeGroups(world).flatMap((gid) => replayWrites(world, gid));
  const ran = new Set<string>();
  const writes: KvOp[] = [];
  for (const { op, repeated } of replayed.sort((a, b) => a.committedStep - b.committedStep)) {
    const name = requestName(op);
    const hasRun = ran.has(name) ? addsText(op) && ranAgain.has(name) : !repeated;
    if (!hasRun) continue;
    ran.add(name);
    writes.push(op);
  }
  return writes;
}

interface ReplayedWrite {
  readonly op: KvOp;
  readonly repeated: boolean;
  /** Orders the writes of different groups to a shard that has moved. */
  readonly committedStep: StepIndex;
}

/** Replays the log behind `survivingMachine`, and leaves out refused writes. Compacted entries come from the checks' history. */
function replayWrites(world: World, group: GroupId): ReplayedWrite[] {
  const furthest = furthestServer(world, group);
  if (!furthest) return [];
  const rules = rulesOfServer(furthest.server, world.setup.profile);
  const writes: ReplayedWrite[] = [];
  let machine = initialMachine(world.setup, group);
  for (let index = 1; index <= furthest.last; index++) {
    const committed = committedAt(world.ghost, group, index);
    const op = (entryAt(furthest.server.raft.log, index) ?? committed?.entry)?.op;
    if (!op || isKvRead(op)) continue;
    const { state, result, repeated } = applyOp(machine, op, rules);
    machine = state;
    if (isKvOp(op) && (repeated || result?.ok))
      writes.push({ op, repeated, committedStep: committed?.step ?? world.step });
  }
  return writes;
}
