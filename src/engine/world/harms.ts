// Finds the harm that a `harm` condition asks for.

import { toArray } from '../../model/base/list.ts';
import { isKvOp, machineData } from '../../model/kv/kv.ts';
import { isStoreOperation } from '../../model/kv/operation.ts';
import { addsText, isKvWrite, valueAfter } from '../../model/kv/opTraits.ts';
import { serversInGroup } from '../../model/raft/group.ts';
import { votingLists } from '../../model/raft/members.ts';
import { hasMajority } from '../../model/raft/quorum.ts';
import { type Entry, followerProgress } from '../../model/raft/raft.ts';
import { sameEntry } from '../../model/raft/sameEntry.ts';
import type { Harm, HarmKind } from '../../model/scenario/harm.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import { type ServerNode, serversOf, type World } from '../../model/world.ts';
import { decideLinearizability } from '../history/linearizability.ts';
import { entryAt } from '../raft/log.ts';

/** Returns those of the last goal's harms that the world shows. */
export function goalHarms(world: World): Harm[] {
  const goal = world.director.stop?.action;
  if (goal?.do !== 'goal') return [];
  return goal.reach.flatMap((one) => (one.kind === 'harm' && findHarm(world, one.harm, one.isStrict)) || []);
}

export function findHarm(world: World, kind: HarmKind, isStrict = false): Harm | null {
  if (kind === 'two-leaders') return twoLeaders(world);
  if (kind === 'stale-read') return staleRead(world);
  return kind === 'double-append' ? doubleAppend(world) : lostEntry(world, kind, isStrict);
}

function twoLeaders(world: World): Harm | null {
  const all = serversOf(world).filter(({ health, raft }) => health !== 'down' && raft.role.kind === 'leader');
  for (const { group, raft } of all) {
    const term = raft.currentTerm;
    const leaders = all.filter((one) => one.group === group && one.raft.currentTerm === term).map(({ id }) => id);
    if (leaders.length > 1) return { kind: 'two-leaders', leaders, term };
  }
  return null;
}

/** An entry that only some logs have lost can still come back, so that doesn't count. */
function lostEntry(world: World, kind: 'lost-write' | 'lost-commit', isStrict: boolean): Harm | null {
  for (const group of groupIds(world.processes)) {
    const servers = serversInGroup(world, group);
    const committed = world.ghost.groups[group]?.committed;
    for (const { entry, repeated } of committed ? toArray(committed) : []) {
      const without = servers.filter((server) => !mayHave(server, entry));
      const leaders = without.filter((server) => takesForCommitted(server, entry));
      const committer = leaders.find((leader) => hasCountedMajority(leader, entry));
      const isOnlyBelieved = !committer && without.length < servers.length;
      if (isOnlyBelieved && (isStrict || leaders.length === 0)) continue;
      const replacedOn = (isOnlyBelieved ? leaders[0] : committer)?.id ?? null;
      if (kind === 'lost-commit' || (!repeated && isConfirmedWrite(world, entry)))
        return { kind, entry, replacedOn, isOnlyBelieved };
    }
  }
  return null;
}

/** Only a leader counts. A follower whose committed entry is overwritten just keeps its old commitIndex. */
function takesForCommitted({ raft }: ServerNode, { index }: Entry): boolean {
  return raft.role.kind === 'leader' && raft.commitIndex >= index && entryAt(raft.log, index) !== undefined;
}

function hasCountedMajority({ id, raft }: ServerNode, { index }: Entry): boolean {
  return hasMajority(
    votingLists(raft.members),
    (voter) => voter === id || (followerProgress(raft.role, voter)?.matchIndex ?? 0) >= index,
  );
}

/** A snapshot doesn't say which entries it was made from. */
export function mayHave({ raft: { log } }: ServerNode, entry: Entry): boolean {
  const own = entryAt(log, entry.index);
  return own ? sameEntry(own, entry) : entry.index <= log.base;
}

function isConfirmedWrite({ operations }: World, { op }: Entry): boolean {
  if (!isKvWrite(op)) return false;
  return toArray(operations).some(
    (one) => one.clerk === op.clientId && one.op.requestId === op.requestId && one.result?.ok,
  );
}

/** The invariant breaks when a server that is behind answers. It's harm once the client has the answer, and the value is wrong. */
function staleRead({ ghost, operations }: World): Harm | null {
  const suspects = ghost.violations.filter(({ invariant }) => invariant === 'I31').map(({ key }) => key);
  if (suspects.length === 0) return null;
  const history = toArray(operations).filter(isStoreOperation);
  for (const read of history) {
    const { clerk, op, result } = read;
    if (!result || !suspects.some((key) => key.endsWith(`/${clerk}.${op.requestId}`))) continue;
    const withWrites = history.filter((one) => one === read || (one.op.key === op.key && isKvWrite(one.op)));
    if (decideLinearizability(withWrites).verdict === 'illegal')
      return { kind: 'stale-read', clerk, requestId: op.requestId, key: op.key, value: result.value };
  }
  return null;
}

/** Finds a value that has a character more often than all writes of its key together. Appends needn't have distinct texts. */
function doubleAppend(world: World): Harm | null {
  const ops = toArray(world.operations).flatMap(({ op }) => (isKvOp(op) ? [op] : []));
  for (const key of new Set(ops.filter(addsText).map((op) => op.key))) {
    const written = ops.map((op) => (op.key === key ? (valueAfter(op, null) ?? '') : '')).join('');
    for (const { id, machine } of serversOf(world)) {
      const data = machineData(machine);
      const value = Object.hasOwn(data, key) ? (data[key] as string) : '';
      if ([...new Set(value)].some((char) => value.split(char).length > written.split(char).length))
        return { kind: 'double-append', node: id, key, value };
    }
  }
  return null;
}
