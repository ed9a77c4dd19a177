// Works out why a request waits. Every text that says so phrases this value.

import type { GroupId, LogIndex, NodeId, ShardId, Term } from '../base/ids.ts';
import { at, last } from '../base/list.ts';
import { committedAt } from '../ghost.ts';
import type { ClerkReply } from '../network/message.ts';
import { canArrive, canExchange, canReach } from '../network/reach.ts';
import {
  actingLeaders,
  formQuorum,
  reachedVoters,
  reachesMajority,
  serversInGroup,
  unheardVoters,
} from '../raft/group.ts';
import { votingLists } from '../raft/members.ts';
import { type ClerkNode, nodeOf, type PendingOp, type ServerNode, type World } from '../world.ts';
import { isBetweenOwners } from './groupShards.ts';
import { findHeldReads } from './heldRead.ts';
import { type ClientOp, isKvOp, type Op } from './kv.ts';
import { isKvRead } from './opTraits.ts';
import { holdersOf, isSameRequest } from './requestTrail.ts';
import { shardOf } from './shard.ts';

/** `holders` have the entry. Null if they are a majority. */
type Uncommitted = { readonly leader: NodeId; readonly holders: readonly NodeId[] | null };

export type LastingObstacle =
  | { readonly kind: 'client-down' | 'client-paused' | 'queued' | 'given-up'; readonly client: NodeId }
  /**
   * `reached` are the other voters that the entry's leader exchanges messages with.
   * `unheard` get its messages, but can't answer.
   */
  | ({
      readonly kind: 'minority';
      readonly reached: readonly NodeId[];
      readonly unheard: readonly NodeId[];
    } & Uncommitted)
  /** A read that skips the log waits at a leader that no majority can answer. */
  | { readonly kind: 'unconfirmed'; readonly leader: NodeId }
  | ({ readonly kind: 'leader-gone'; readonly how: 'down' | 'paused' | 'deposed' } & Uncommitted)
  | { readonly kind: 'replaced'; readonly index: number }
  | { readonly kind: 'deleted' }
  | { readonly kind: 'earlier-term'; readonly leader: NodeId; readonly hasOwnEntry: boolean }
  /** `group` is null without shards. */
  | { readonly kind: 'no-leader'; readonly group: GroupId | null }
  | { readonly kind: 'leader-paused'; readonly leader: NodeId }
  /** `answers-cut`: the client's requests get through. */
  | { readonly kind: 'cut-off' | 'answers-cut'; readonly client: NodeId; readonly leader: NodeId }
  | { readonly kind: 'moving-shard'; readonly shard: ShardId }
  | { readonly kind: 'only-for'; readonly server: NodeId };

/** Why a server doesn't run. It's `removed` if it was stopped after its removal, which is no crash. */
type Outage = 'down' | 'paused' | 'removed';

export const outageOf = (world: World, id: NodeId, health: 'down' | 'paused'): Outage => {
  const server = nodeOf(world, id);
  return server?.kind === 'server' && server.isStopped ? 'removed' : health;
};

/** What is wrong with the client's latest attempt. A client that looks for the leader asks another server every few ms. */
export interface FailedAttempt {
  readonly kind: 'attempt';
  readonly why: NonNullable<PendingOp['backingOff']> | Outage | 'request-cut' | 'answer-cut' | 'follower';
  readonly client: NodeId;
  /** After `not-leader`, this is already the next server, unless `isOnly`. The client doesn't remember which one refused. */
  readonly server: NodeId;
  /** The request is only for this server. */
  readonly isOnly: boolean;
}

export type Obstacle = (LastingObstacle & { readonly attempt?: FailedAttempt }) | FailedAttempt;

/** A request's entry, and the leader that has appended it. */
export type RequestEntry = { readonly leader: NodeId; readonly index: LogIndex; readonly term: Term };

export const isLasting = (obstacle: Obstacle): obstacle is Exclude<Obstacle, FailedAttempt> =>
  obstacle.kind !== 'attempt';

/**
 * Returns why a request that has no answer yet waits, or null if nothing is in its way. Without `entry`, a client's uncommitted
 * entry is looked up in the logs.
 */
export function requestObstacle(world: World, op: Op, entry: RequestEntry | null): Obstacle | null {
  const clerk = 'clientId' in op ? nodeOf(world, op.clientId) : undefined;
  if (!('clientId' in op) || clerk?.kind !== 'clerk')
    return entry && (clientlessObstacle(world, entry) ?? proposerObstacle(world, entry));
  const { id: client, health, pending, queue } = clerk;
  if (health !== 'up') return { kind: health === 'down' ? 'client-down' : 'client-paused', client };
  if (queue.some((one) => one.op.requestId === op.requestId)) return { kind: 'queued', client };
  // A client that moves shards gives its steps newer numbers.
  if (isKvOp(op) && pending?.op.requestId !== op.requestId) return { kind: 'given-up', client };
  if (!pending) return null;
  if (isAnswerArriving(world, clerk)) return null;
  const own = entry ?? uncommittedEntry(world, pending.group, op);
  const lasting =
    (own ? proposerObstacle(world, own) : readObstacle(world, pending)) ??
    leaderObstacle(world, client, pending, own !== null) ??
    shardObstacle(world, op);
  const why = arrivingReplies(world, clerk).length === 0 ? attemptFailure(world, client, pending) : null;
  if (!why) return lasting;
  const attempt: FailedAttempt = { kind: 'attempt', why, client, server: pending.server, isOnly: pending.via !== null };
  return lasting ? { ...lasting, attempt } : attempt;
}

/** Whether the answer to the client's pending request is on its way, and can arrive. */
export const isAnswerArriving = (world: World, clerk: ClerkNode): boolean =>
  arrivingReplies(world, clerk).some(({ result }) => result && !result.refusal);

function arrivingReplies(world: World, { id, pending }: ClerkNode): ClerkReply[] {
  return world.bus.flatMap((sent) => {
    const { to, message } = sent;
    const isReply = to === id && message.type === 'ClerkReply' && message.requestId === pending?.op.requestId;
    return isReply && canArrive(world, sent) ? message : [];
  });
}

/** Returns the copy with the highest term. Null if no log has an uncommitted one, or a later term has committed one. */
function uncommittedEntry(world: World, group: GroupId, op: ClientOp): RequestEntry | null {
  const history = world.ghost.groups[group];
  if (!history) return null;
  const { terms, committed } = history;
  let newest: RequestEntry | null = null;
  for (const { raft } of serversInGroup(world, group)) {
    for (let offset = raft.log.entries.size - 1; offset >= 0; offset--) {
      const entry = at(raft.log.entries, offset);
      if (!entry || committedAt(world.ghost, group, entry.index)?.entry.term === entry.term) break;
      const { index, term } = entry;
      const leader = at(terms, term)?.leader;
      if (leader && isSameRequest(entry.op, op) && term >= (newest?.term ?? 0)) newest = { leader, index, term };
    }
  }
  for (let offset = committed.size - 1; newest && offset >= 0; offset--) {
    const entry = at(committed, offset)?.entry;
    if (!entry || entry.term <= newest.term) break;
    if (isSameRequest(entry.op, op)) return null;
  }
  return newest;
}

/** Returns the server that appended an entry, unless the entry is committed. */
function proposerOf(world: World, { leader, index, term }: RequestEntry): ServerNode | null {
  const server = nodeOf(world, leader);
  return server?.kind === 'server' && committedAt(world.ghost, server.group, index)?.entry.term !== term
    ? server
    : null;
}

/** No client sends an entry again that was proposed straight to a leader, so its fate is up to the next leader. */
function clientlessObstacle(world: World, entry: RequestEntry): LastingObstacle | null {
  const proposer = proposerOf(world, entry);
  if (!proposer) return null;
  if (committedAt(world.ghost, proposer.group, entry.index)) return { kind: 'replaced', index: entry.index };
  const holders = holdersOf(world, proposer.group, entry);
  const [leader] = actingLeaders(world, proposer.group);
  if (!leader || !holders.includes(leader) || leader.raft.currentTerm === entry.term) return null;
  // §5.4.2: a leader commits an entry of an earlier term only together with one of its own.
  const hasOwnEntry = last(leader.raft.log.entries)?.term === leader.raft.currentTerm;
  return { kind: 'earlier-term', leader: leader.id, hasOwnEntry };
}

function proposerObstacle(world: World, entry: RequestEntry): LastingObstacle | null {
  const proposer = proposerOf(world, entry);
  if (!proposer) return null;
  const { id: leader, group, health, raft } = proposer;
  const leads = raft.role.kind === 'leader' && raft.currentTerm === entry.term;
  if (health === 'up' && leads && reachesMajority(world, proposer)) return null;
  const servers = holdersOf(world, group, entry);
  if (servers.length === 0) return { kind: 'deleted' };
  const holders = formQuorum(votingLists(raft.members), servers) ? null : servers.map(({ id }) => id);
  if (health !== 'up' || !leads)
    return { kind: 'leader-gone', leader, holders, how: health === 'up' || proposer.isStopped ? 'deposed' : health };
  const reached = reachedVoters(world, proposer).flatMap(({ id }) => (id === leader ? [] : id));
  const unheard = unheardVoters(world, proposer).map(({ id }) => id);
  return { kind: 'minority', leader, holders, reached, unheard };
}

/** Looks at the server that the client asks, and at the leader, which keeps a read while the client tries others. */
function readObstacle(world: World, { op, group, server: asked }: PendingOp): LastingObstacle | null {
  if (!isKvRead(op)) return null;
  const stuck = [asked, ...actingLeaders(world, group).map(({ id }) => id)]
    .flatMap((id) => findHeldReads(world, op, id))
    .filter(({ read }) => read.waitsFor === 'round' || read.waitsFor === 'own-entry')
    .find(({ server }) => server.health === 'up' && !reachesMajority(world, server));
  return stuck ? { kind: 'unconfirmed', leader: stuck.server.id } : null;
}

function leaderObstacle(world: World, client: NodeId, pending: PendingOp, hasEntry: boolean): LastingObstacle | null {
  const { op, group, via } = pending;
  const [leader] = actingLeaders(world, group);
  if (!leader) return { kind: 'no-leader', group: world.setup.shards > 0 ? group : null };
  if (leader.health === 'paused') return { kind: 'leader-paused', leader: leader.id };
  // A follower may answer this read.
  if (world.setup.followerReads && isKvRead(op)) return null;
  if (via !== null && via !== leader.id) return hasEntry ? null : { kind: 'only-for', server: via };
  if (canExchange(world, client, leader.id)) return null;
  return { kind: canReach(world, client, leader.id) ? 'answers-cut' : 'cut-off', client, leader: leader.id };
}

function shardObstacle(world: World, op: Op): LastingObstacle | null {
  if (world.setup.shards === 0 || !isKvOp(op)) return null;
  const shard = shardOf(op.key, world.setup.shards);
  return isBetweenOwners(world, shard) ? { kind: 'moving-shard', shard } : null;
}

function attemptFailure(world: World, client: NodeId, pending: PendingOp): FailedAttempt['why'] | null {
  const { server: asked, backingOff, via, attempts } = pending;
  if (backingOff) return backingOff;
  const server = nodeOf(world, asked);
  if (server && server.health !== 'up') return outageOf(world, asked, server.health);
  if (!canReach(world, client, asked)) return 'request-cut';
  if (!canReach(world, asked, client)) return 'answer-cut';
  const isFollower = server?.kind === 'server' && server.raft.role.kind !== 'leader' && !world.setup.followerReads;
  return via !== null && attempts > 1 && isFollower ? 'follower' : null;
}
