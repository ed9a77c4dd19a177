// Checks replies to clients: an acknowledged write is never lost (I30), and later reads return it or a newer value (I31).

import type { NodeId } from '../../model/base/ids.ts';
import { append, at, replaceAt } from '../../model/base/list.ts';
import { ownValue, withKey } from '../../model/base/ownKeys.ts';
import type { Event } from '../../model/event.ts';
import { type AckedWrite, type ClientGhost, type Ghost, makeGhost } from '../../model/ghost.ts';
import { isKvOp } from '../../model/kv/kv.ts';
import type { Operation } from '../../model/kv/operation.ts';
import { isKvRead, isKvWrite } from '../../model/kv/opTraits.ts';
import type { ClerkReply } from '../../model/network/message.ts';
import type { LeaseClocks } from '../../model/problems/breach.ts';
import { serversInGroup } from '../../model/raft/group.ts';
import { leaseOf } from '../../model/raft/lease.ts';
import { nodeOf, type World } from '../../model/world.ts';
import { logContains } from './agreement.ts';
import { reportViolation, type ServerChange } from './serverChange.ts';

/** How far back the log is searched for an acknowledged write. The write is nearly always among the last few entries. */
const MAX_SEARCHED_ENTRIES = 1000;

/** Records the acknowledged writes, the write that each new read must see, and how often each request was sent. */
export function recordClientHistory(ghost: Ghost, before: World, world: World, events: readonly Event[]): Ghost {
  let { clients } = ghost;
  for (const event of events) {
    if (event.type === 'OperationCalled') clients = withCall(clients, event.operation);
    else if (event.type === 'OperationReturned')
      clients = withTries(withWrite(clients, ghost, world, event.operation), before, event.operation);
  }
  if (clients === ghost.clients) return ghost;
  const { groups, store, attempts, job, violations, lostDisks, beforeRecoveries } = ghost;
  return makeGhost(groups, store, attempts, job, clients, violations, lostDisks, beforeRecoveries);
}

function withCall({ acked, reads: known, tries: earlier }: ClientGhost, { clerk, op }: Operation): ClientGhost {
  const tries = append(earlier, 1);
  const newest = isKvRead(op) ? ownValue(acked, op.key) : undefined;
  if (!newest) return { acked, reads: known, tries };
  const reads: Record<NodeId, ClientGhost['reads'][NodeId]> = { ...known };
  reads[clerk] = { requestId: op.requestId, newest };
  return { acked, reads, tries };
}

/** Records how often a request was sent. A reconfiguration gets 0, because it consists of many requests. */
function withTries(clients: ClientGhost, before: World, { clerk }: Operation): ClientGhost {
  const node = nodeOf(before, clerk);
  const pending = node?.kind === 'clerk' ? node.pending : null;
  const count = pending === null || pending.reconfiguration !== null ? 0 : pending.attempts;
  if (pending === null || count === 1) return clients;
  const { acked, reads, tries } = clients;
  return { acked, reads, tries: replaceAt(tries, pending.operation, count) };
}

function withWrite(clients: ClientGhost, ghost: Ghost, world: World, operation: Operation): ClientGhost {
  const { clerk, op, result, server } = operation;
  if (!isKvWrite(op) || !result?.ok || server === null) return clients;
  const node = nodeOf(world, server);
  if (node?.kind !== 'server') return clients;
  const index = indexOf(ghost, node.group, clerk, op.requestId);
  const known = ownValue(clients.acked, op.key);
  if (index === null || (known?.group === node.group && known.index >= index)) return clients;
  const acked = withKey(clients.acked, op.key, { group: node.group, index });
  return { acked, reads: clients.reads, tries: clients.tries };
}

/** Returns the index at which a request was first committed, or null. */
function indexOf(ghost: Ghost, group: number, clerk: NodeId, requestId: number): number | null {
  const committed = ghost.groups[group]?.committed;
  if (!committed) return null;
  for (let index = committed.size; index > Math.max(0, committed.size - MAX_SEARCHED_ENTRIES); index--) {
    const known = at(committed, index - 1);
    const op = known?.entry.op;
    if (op && isKvOp(op) && op.clientId === clerk && op.requestId === requestId && !known.repeated) return index;
  }
  return null;
}

/** Checks that a server's reply to a read is not stale (I31). */
export function checkReadIsFresh(
  change: ServerChange,
  ghost: Ghost,
  clerk: NodeId,
  { requestId, result }: ClerkReply,
): void {
  const read = ghost.clients.reads[clerk];
  if (!read || read.requestId !== requestId || result === null || result.refusal) return;
  const { is, history } = change;
  const { group, index } = read.newest;
  const { lastApplied } = is.raft;
  if (group !== is.group || lastApplied >= index) return;
  reportViolation(change, 'I31', `${clerk}.${requestId}`, [is.id], index, () => ({
    code: 'stale-read',
    node: is.id,
    clerk,
    lastApplied,
    index,
    write: at(history.committed, index - 1)?.entry ?? null,
    clocks: clocksToBlame(change),
  }));
}

/** Returns the clock rates if the read used a lease and the clocks drift more than the lease allows. */
function clocksToBlame({ is, world, events }: ServerChange): LeaseClocks | null {
  const isLeased = events.some((one) => one.type === 'ReadAnswered' && one.node === is.id && one.leaseUntil !== null);
  const lease = isLeased ? leaseOf(is, world.setup) : null;
  if (lease === null) return null;
  const fastest = serversInGroup(world, is.group).reduce((a, b) => (b.rate > a.rate ? b : a), is);
  // The lease is safe if it ends before the fastest clock has measured an election timeout.
  if ((lease.firesAt - lease.armedAt) * fastest.rate <= world.setup.election[0] * 1000) return null;
  return { rate: is.rate, fastest: fastest.id, fastestRate: fastest.rate };
}

/** Checks that a new leader has every acknowledged write (I30). */
export function checkLeaderHasAckedWrites(change: ServerChange, ghost: Ghost): void {
  const { is, history } = change;
  const { currentTerm, log } = is.raft;
  const { acked } = ghost.clients;
  for (const key in acked) {
    const { group, index } = acked[key] as AckedWrite;
    const known = group === is.group ? at(history.committed, index - 1) : undefined;
    if (!known || known.commitTerm >= currentTerm || logContains(log, known.entry)) continue;
    reportViolation(change, 'I30', `${is.id}@${currentTerm}`, [is.id], index, () => ({
      code: 'leader-lacks-acknowledged',
      node: is.id,
      term: currentTerm,
      entry: known.entry,
    }));
    return;
  }
}
