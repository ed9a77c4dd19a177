// Reads from a world what keeps a check from passing.

import type { GroupId, NodeId } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import { toArray } from '../../model/base/list.ts';
import { machineData } from '../../model/kv/kv.ts';
import { isLasting, requestObstacle } from '../../model/kv/requestObstacle.ts';
import { groupStores, valueOfKey } from '../../model/kv/stores.ts';
import { canExchange } from '../../model/network/reach.ts';
import type { ConditionMismatch } from '../../model/problems/mismatch.ts';
import { actingLeaders, reachesMajority, serversInGroup } from '../../model/raft/group.ts';
import type { ScriptFailure } from '../../model/scenario/director.ts';
import type { LineAdvice, ServerLag } from '../../model/scenario/lineAdvice.ts';
import type { Condition, ScriptAction } from '../../model/scenario/scenario.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import { nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { entryAt } from '../raft/log.ts';
import { evaluateCondition, runningLeader } from '../world/conditions.ts';

/** These conditions become true through a leader's work. */
const NEED_LEADER: readonly Condition['kind'][] = ['committed', 'applied', 'answered', 'answer', 'value'];

/** Names what is still in the way at the `end` of a wait in vain, but only if that is so at the moment `shown`, too. */
export function failedCheckObstacle(condition: Condition, shown: World, end: World): LineAdvice | null {
  const verdict = evaluateCondition(end, condition);
  if (verdict.holds) return null;
  const { mismatch } = verdict;
  if (mismatch.code === 'no-leader') {
    const group = mismatch.group ?? MAIN_GROUP;
    return runningLeader(shown, group) ? null : fixedTimeout(end, group);
  }
  const behind = serverBehind(condition, mismatch, end);
  if (behind?.health === 'paused') return nodeOf(shown, behind.id)?.health === 'paused' ? { code: 'paused' } : null;
  if (behind && isCutFromLeader(end, behind)) return isCutFromLeader(shown, behind) ? { code: 'cut' } : null;
  const group = behind?.group ?? (end.setup.shards === 0 ? MAIN_GROUP : null);
  const advice = group !== null && NEED_LEADER.includes(condition.kind) ? leaderAdvice(group, shown, end) : null;
  const isOfRequest = mismatch.code === 'still-waiting' || mismatch.code === 'request-open';
  return advice ?? (isOfRequest ? requestAdvice(mismatch.node, shown, end) : null);
}

function leaderAdvice(group: GroupId, shown: World, end: World): LineAdvice | null {
  const [leader, lastLeader] = [runningLeader(shown, group), runningLeader(end, group)];
  if (lastLeader && reachesMajority(end, lastLeader)) return null;
  if (leader) return reachesMajority(shown, leader) ? null : { code: 'no-majority', leader: leader.id };
  return lastLeader ? null : (fixedTimeout(end, group) ?? { code: 'no-leader' });
}

/** Returns what holds up a client's request at both moments. */
function requestAdvice(client: NodeId, shown: World, end: World): LineAdvice | null {
  const clerk = nodeOf(shown, client);
  if (clerk?.kind !== 'clerk' || !clerk.pending) return null;
  const { op, group } = clerk.pending;
  const obstacle = requestObstacle(shown, op, null);
  if (!obstacle || !isLasting(obstacle) || requestObstacle(end, op, null)?.kind !== obstacle.kind) return null;
  const servers = serversInGroup(shown, group).map(({ id }) => id);
  const reached = servers.filter((id) => canExchange(shown, client, id));
  const isConfined = reached.length > 0 && reached.length < servers.length;
  return { code: 'request', op, obstacle, ...(isConfined && { reachesOnly: reached }) };
}

const isCutFromLeader = (world: World, server: ServerNode): boolean =>
  actingLeaders(world, server.group).some(({ id }) => id !== server.id && !canExchange(world, id, server.id));

/** The timeout is only blamed if a majority of servers are candidates in one term, and can reach each other. */
function fixedTimeout(world: World, group: GroupId): LineAdvice | null {
  const [timeout, longest] = world.setup.election;
  if (timeout !== longest) return null;
  const servers = serversOf(world).filter((server) => server.group === group);
  const candidates = servers.filter(
    ({ id, health, raft }) => health === 'up' && raft.role.kind === 'candidate' && !world.unplugged.includes(id),
  );
  const areRivals = (a: ServerNode, b: ServerNode): boolean =>
    a.raft.currentTerm === b.raft.currentTerm && canExchange(world, a.id, b.id);
  const isSplit = candidates.some((a) => candidates.filter((b) => areRivals(a, b)).length > servers.length / 2);
  return isSplit ? { code: 'fixed-timeout', timeout } : null;
}

/** Returns the server that lacks an expected value only because it hasn't applied all committed entries. */
function serverBehind(condition: Condition, mismatch: ConditionMismatch, world: World): ServerNode | null {
  const server = mismatch.code === 'key-is' ? nodeOf(world, mismatch.node) : null;
  if (condition.kind !== 'value' || server?.kind !== 'server') return null;
  const history = world.ghost.groups[server.group];
  const isBehind = groupStores(world, server.group)?.byServer.get(server.id)?.status === 'behind';
  return history && isBehind && valueOfKey(machineData(history.machine), condition.key) === condition.value
    ? server
    : null;
}

export function lagOf(action: ScriptAction | undefined, { problem }: ScriptFailure, world: World): { lag?: ServerLag } {
  const mismatch = problem.code === 'expect' || problem.code === 'await' ? problem.mismatch : null;
  const server = mismatch && action && 'condition' in action && serverBehind(action.condition, mismatch, world);
  if (!server) return {};
  const committed = world.ghost.groups[server.group]?.committed.size ?? 0;
  return { lag: { applied: server.raft.lastApplied, committed, ...lostEntry(world, server) } };
}

/** Finds the first committed entry that the server needs and its leader lacks. That takes a lost disk, or a bug. */
function lostEntry(world: World, { group, raft }: ServerNode): Pick<ServerLag, 'lost'> {
  const [leader] = actingLeaders(world, group);
  const history = world.ghost.groups[group];
  if (!leader || !history) return {};
  const { log } = leader.raft;
  const lost = toArray(history.committed)
    .slice(Math.max(raft.lastApplied, log.base))
    .find(({ entry }) => !isEqual(entryAt(log, entry.index), entry));
  return lost ? { lost: { leader: leader.id, index: lost.entry.index } } : {};
}
