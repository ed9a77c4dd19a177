// Finds the request that playback follows: the one that the user has just sent, if it's alone and nothing is in its way.

import type { NodeId, Tick } from '../base/ids.ts';
import { at } from '../base/list.ts';
import { canExchange } from '../network/reach.ts';
import { actingLeaders, reachesMajority } from '../raft/group.ts';
import type { Milestone } from '../timeline.ts';
import { type ClerkNode, clerksOf, hasActiveWorkload, nodeOf, type ServerNode, type World } from '../world.ts';
import { isStoreOperation, type StoreOperation } from './operation.ts';

export interface FollowedRequest {
  readonly operation: StoreOperation;
  readonly clerk: ClerkNode;
  /** The leader of the group that the client asks, or that has answered. */
  readonly leader: ServerNode;
}

/** How long a request is still followed after its answer, in virtual ms. By default, the followers apply it in this time. */
const AFTER_ANSWER_MS: Tick = 60;

export function followedRequest(world: World, milestones: readonly Milestone[], now: Tick): FollowedRequest | null {
  const operation = at(world.operations, world.operations.size - 1);
  if (!operation || !isStoreOperation(operation) || world.director.handStep === null) return null;
  const { calledStep, returnedAt } = operation;
  if (returnedAt !== null && now > returnedAt + AFTER_ANSWER_MS) return null;
  const clerk = nodeOf(world, operation.clerk);
  if (clerk?.kind !== 'clerk' || clerk.health !== 'up' || isInBurst(world, clerk, operation)) return null;
  if (!milestones.some(({ step, kind, by }) => step === calledStep && kind === 'call' && by === 'hand')) return null;
  const asked = clerk.pending?.server ?? operation.server;
  const leader = asked === null ? null : leaderBehind(world, clerk, asked);
  return leader && { operation, clerk, leader };
}

/** Whether other requests are under way. One that is stuck, or older than a retry timeout, doesn't count. */
function isInBurst(world: World, clerk: ClerkNode, { calledAt }: StoreOperation): boolean {
  if (clerk.queue.length > 0 || clerksOf(world).some((one) => hasActiveWorkload(one, world.now))) return true;
  const previous = at(world.operations, world.operations.size - 2);
  if (!previous || calledAt - previous.calledAt >= world.setup.retry) return false;
  const endedAt = previous.returnedAt ?? previous.givenUpAt;
  if (endedAt !== undefined) return endedAt > calledAt;
  const other = nodeOf(world, previous.clerk);
  return other?.kind === 'clerk' && other.pending !== null && leaderBehind(world, other, other.pending.server) !== null;
}

/** Returns the leader that a client gets to by asking this server. Null if there is none, or it can't commit. */
function leaderBehind(world: World, clerk: ClerkNode, askedId: NodeId): ServerNode | null {
  const asked = nodeOf(world, askedId);
  if (asked?.kind !== 'server') return null;
  const [leader] = actingLeaders(world, asked.group);
  if (leader?.health !== 'up' || !canExchange(world, clerk.id, asked.id) || !canExchange(world, clerk.id, leader.id))
    return null;
  const mayAnswer = asked === leader || (world.setup.followerReads && clerk.pending?.op.type === 'get');
  if (!mayAnswer && (clerk.pending?.via || asked.raft.role.kind === 'leader')) return null;
  // The asked server may be a learner, so `reachedVoters` needn't have it.
  const hearsLeader = asked === leader || (asked.health === 'up' && canExchange(world, leader.id, asked.id));
  return hearsLeader && reachesMajority(world, leader) ? leader : null;
}
