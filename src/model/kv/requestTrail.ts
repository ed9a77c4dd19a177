// Finds the messages and the committed entries of one client request.

import type { GroupId } from '../base/ids.ts';
import { at } from '../base/list.ts';
import { type CommittedEntry, committedAt } from '../ghost.ts';
import type { Envelope } from '../network/message.ts';
import { serversInGroup } from '../raft/group.ts';
import type { LogEnd } from '../raft/raft.ts';
import { clerksOf, nodeOf, type ServerNode, type World } from '../world.ts';
import type { ClientOp, Op } from './kv.ts';
import type { Operation } from './operation.ts';

/** The type counts too, because a clerk asks for the owner of a key under the number of its request. */
export function isSameRequest(op: Op, { type, clientId, requestId }: ClientOp): boolean {
  return 'clientId' in op && op.type === type && op.clientId === clientId && op.requestId === requestId;
}

/** Whether the client hasn't finished the request. One that moves shards gives its steps newer numbers. */
export function isAwaited(world: World, { clientId, requestId }: ClientOp): boolean {
  const clerk = nodeOf(world, clientId);
  if (clerk?.kind !== 'clerk' || !clerk.pending) return false;
  return clerk.pending.reconfiguration !== null || clerk.pending.op.requestId <= requestId;
}

/** Whether a message is the request or a reply to it, or else carries or confirms its entry. */
export function isMessageOfRequest(world: World, { to, message }: Envelope, request: ClientOp): boolean {
  switch (message.type) {
    case 'ClerkRequest':
      return message.op.clientId === request.clientId && message.op.requestId === request.requestId;
    case 'ClerkReply':
      return to === request.clientId && message.requestId === request.requestId;
    case 'AppendEntries':
      return message.entries.some(({ op }) => isSameRequest(op, request));
    case 'AppendEntriesReply': {
      const leader = nodeOf(world, to);
      if (!message.success || leader?.kind !== 'server' || leader.raft.currentTerm !== message.term) return false;
      const { base, entries } = leader.raft.log;
      for (let index = Math.max(base, message.prevLogIndex) + 1; index <= message.matchIndex; index++) {
        const entry = at(entries, index - base - 1);
        if (entry && isSameRequest(entry.op, request)) return true;
      }
      return false;
    }
    default:
      return false;
  }
}

/** Returns the servers of a group that have the entry in their log or their snapshot. */
export function holdersOf(world: World, group: GroupId, { index, term }: LogEnd): ServerNode[] {
  const isCommitted = committedAt(world.ghost, group, index)?.entry.term === term;
  return serversInGroup(world, group).filter(({ raft: { log } }) =>
    index <= log.base ? isCommitted : at(log.entries, index - log.base - 1)?.term === term,
  );
}

/** `unknown`: an entry that wasn't skipped may have been refused, because its group didn't serve the shard. */
export type SkipReason = 'repeated' | 'too-old' | 'unknown';

/** Returns the committed entries of a request that the paper's sessions skip, and why; null if there are none. */
export function skipsOfRequest(
  world: World,
  { op, calledStep, result }: Operation,
): { readonly indexes: readonly number[]; readonly reason: SkipReason } | null {
  const found: CommittedEntry[] = [];
  for (const { committed } of Object.values(world.ghost.groups)) {
    for (let offset = committed.size - 1; offset >= 0; offset--) {
      const known = at(committed, offset);
      if (!known || known.step < calledStep) break;
      if (isSameRequest(known.entry.op, op)) found.push(known);
    }
  }
  const indexes = found.flatMap(({ entry, repeated }) => (repeated ? entry.index : [])).reverse();
  if (indexes.length === 0) return null;
  if (indexes.length === found.length) return { indexes, reason: 'too-old' };
  const isAwaited = clerksOf(world).some(({ pending }) => pending && isSameRequest(pending.op, op));
  return { indexes, reason: world.setup.shards === 0 || result !== null || isAwaited ? 'repeated' : 'unknown' };
}

/** Returns the offset in `world.operations` of the newest operation that matches, or null. */
export function findOperation(
  { operations }: Pick<World, 'operations'>,
  matches: (operation: Operation) => boolean,
): number | null {
  for (let offset = operations.size - 1; offset >= 0; offset--)
    if (matches(at(operations, offset) as Operation)) return offset;
  return null;
}

export function isAnswered(world: World, request: ClientOp): boolean {
  const offset = findOperation(world, ({ op }) => isSameRequest(op, request));
  return offset !== null && Boolean(at(world.operations, offset)?.result);
}
