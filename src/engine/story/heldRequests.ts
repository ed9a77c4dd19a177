// Finds the requests that may owe their answers to a later fault or repair. This decides only where an answer stands.
// Its own time is never a false place, so a request counts as held in case of doubt.

import { type ClientOp, isKvOp } from '../../model/kv/kv.ts';
import { isLasting, requestObstacle } from '../../model/kv/requestObstacle.ts';
import { gidsOf } from '../../model/kv/shard.ts';
import { newestShardConfig } from '../../model/kv/worldShardConfigs.ts';
import { canExchange } from '../../model/network/reach.ts';
import { actingLeaders, reachesMajority } from '../../model/raft/group.ts';
import type { CommandType } from '../../model/scenario/command.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import type { Action, OpenRequest, Story } from '../../model/story.ts';
import type { World } from '../../model/world.ts';

/** These commands can end a wait that `requestObstacle` doesn't know: at a paused follower, a disk or a slow link. */
const RELEASING_COMMANDS: readonly CommandType[] = ['resume', 'disk', 'sync', 'apply', 'link', 'deliver'];

/** Marks the requests that are queued or stuck at a fault or a repair. `before` is the world without that action. */
export function holdAtAction(story: Story, { op, command }: Action, before: World): Story {
  if (op === null)
    return markAsHeld(story, (request) => RELEASING_COMMANDS.includes(command.type) || isStuck(request, before));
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

function isStuck({ op, stage }: OpenRequest, world: World): boolean {
  const obstacle = requestObstacle(world, op, null);
  if (obstacle && isLasting(obstacle)) return true;
  if (world.setup.shards > 0 && isKvOp(op) && gidsOf(newestShardConfig(world)).length === 0) return true;
  // A request that no leader has yet may still run into an obstacle.
  return stage !== 'appended' && !canAllGroupsServe(world, op);
}

function canAllGroupsServe(world: World, { clientId }: ClientOp): boolean {
  return groupIds(world.processes).every((group) => {
    const [leader] = actingLeaders(world, group);
    return leader?.health === 'up' && reachesMajority(world, leader) && canExchange(world, clientId, leader.id);
  });
}
