// Finds the requests that may owe their answers to a later fault or repair. This decides only where an answer stands.
// Its own time is never a false place, so a request counts as held in case of doubt.

import type { GroupId, NodeId } from '../../model/base/ids.ts';
import { type ClientOp, isKvOp } from '../../model/kv/kv.ts';
import { isAnswerArriving, isLasting, requestObstacle } from '../../model/kv/requestObstacle.ts';
import { CONTROLLER_GROUP, gidsOf, shardOf } from '../../model/kv/shard.ts';
import { newestShardConfig } from '../../model/kv/worldShardConfigs.ts';
import { canExchange } from '../../model/network/reach.ts';
import { actingLeaders, reachesMajority } from '../../model/raft/group.ts';
import type { CommandType } from '../../model/scenario/command.ts';
import type { Action, OpenRequest, Story } from '../../model/story.ts';
import { nodeOf, serversOf, type World } from '../../model/world.ts';

/** Marks the requests that are queued or stuck at a fault or a repair. `before` is the world without that action. */
export function holdAtAction(story: Story, { op, command }: Action, before: World): Story {
  if (op === null) return markAsHeld(story, (request) => maySpeedUp(command.type, before) || isStuck(request, before));
  if (!('clientId' in op) || isKvOp(op)) return story;
  // A request to the shard controller can be the repair for other clients, as the first `join` is.
  return markAsHeld(
    story,
    (request) => request.op.clientId !== op.clientId && isKvOp(request.op) && isStuck(request, before),
  );
}

/** Marks the requests that are queued behind an answer with a line of its own, to keep a client's answers in order. */
export function holdBehind(story: Story, { clientId }: ClientOp): Story {
  return markAsHeld(story, ({ op }) => op.clientId === clientId);
}

function markAsHeld(story: Story, isHeld: (request: OpenRequest) => boolean): Story {
  const requests = story.requests.map((request) =>
    !request.wasHeld && isHeld(request) ? { ...request, wasHeld: true } : request,
  );
  return { ...story, requests };
}

/** Whether a command may end a wait that `requestObstacle` doesn't know: for a message, a disk or a state machine. */
function maySpeedUp(type: CommandType, world: World): boolean {
  if (type === 'link' || type === 'deliver' || type === 'sync') return true;
  if (type !== 'disk' && type !== 'apply') return false;
  return serversOf(world).some(({ disk, applier }) => disk.fault || disk.delay[1] > 0 || applier);
}

function isStuck({ op, stage }: OpenRequest, world: World): boolean {
  const obstacle = requestObstacle(world, op, null);
  if (obstacle && (isLasting(obstacle) || obstacle.why === 'paused')) return true;
  const clerk = nodeOf(world, op.clientId);
  if (clerk?.kind !== 'clerk' || !clerk.pending) return false;
  const groups = new Set([clerk.pending.group]);
  if (world.setup.shards > 0 && isKvOp(op)) {
    const config = newestShardConfig(world);
    if (gidsOf(config).length === 0) return true;
    groups.add(config.shards[shardOf(op.key, world.setup.shards)] ?? CONTROLLER_GROUP);
    // A client that asks another group than the key's owner needs the shard controller too.
    if (groups.size > 1) groups.add(CONTROLLER_GROUP);
  }
  // A request that hasn't got to the right leader yet may still run into an obstacle.
  const hasReachedLeader = groups.size === 1 && (stage === 'appended' || isAnswerArriving(world, clerk));
  return !hasReachedLeader && ![...groups].every((group) => canServe(world, group, clerk.id));
}

function canServe(world: World, group: GroupId, client: NodeId): boolean {
  const [leader] = actingLeaders(world, group);
  return leader?.health === 'up' && reachesMajority(world, leader) && canExchange(world, client, leader.id);
}
