// Tests whether a MapReduce job can continue: which processes run, and which can reach each other.

import type { NodeId } from '../../model/base/ids.ts';
import type { WorkerNode } from '../../model/jobs/jobNodes.ts';
import { jobTable, runningAttempts } from '../../model/jobs/jobTable.ts';
import { canExchange, canReach } from '../../model/network/reach.ts';
import { leaderOf, reachesMajority } from '../../model/raft/group.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import { coordinatorOf, serversOf, storeOf, type World, workersOf } from '../../model/world.ts';
import { canElectLeader } from '../captions/clusterSummary.ts';

/** Whether the coordinator is replicated by Raft and has no running leader that reaches a majority. */
export function isCoordinatorLeaderless(world: World): boolean {
  if (serversOf(world).length === 0) return false;
  const leader = leaderOf(world, MAIN_GROUP);
  return leader?.health !== 'up' || !reachesMajority(world, leader);
}

/**
 * Returns the process that a worker needs now, if they can't exchange messages, or else null. `isSilent`: the worker's
 * own messages are lost.
 */
export function blockingCutOf(
  world: World,
  { id, phase }: WorkerNode,
): { readonly to: NodeId; readonly isSilent: boolean } | null {
  if (phase === 'running') return null;
  const usesFiles = phase === 'reading' || phase === 'writing' || phase === 'renaming';
  const needed = usesFiles ? storeOf(world) : (coordinatorOf(world) ?? leaderOf(world, MAIN_GROUP));
  return needed && !canExchange(world, id, needed.id)
    ? { to: needed.id, isSilent: !canReach(world, id, needed.id) }
    : null;
}

/** Whether a worker can't make progress. A reporting worker is not blocked if only the coordinator's reply is lost. */
export function isWorkerBlocked(world: World, worker: WorkerNode): boolean {
  const cut = blockingCutOf(world, worker);
  return worker.health !== 'up' || (cut !== null && (worker.phase !== 'reporting' || cut.isSilent));
}

/** Whether a running worker can reach the coordinator and the file store. The worker `without` is treated as crashed. */
export function canJobContinue(world: World, without?: WorkerNode): boolean {
  const coordinator = coordinatorOf(world);
  if (!coordinator && !canElectLeader(world)) return false;
  const leader = leaderOf(world, MAIN_GROUP);
  // A leader that is not running is ignored, because another server will be elected.
  const head = coordinator ?? (leader?.health === 'up' ? leader : undefined);
  const needed = [head, storeOf(world)].filter((node) => node !== undefined);
  return workersOf(world).some(
    (worker) =>
      worker !== without &&
      worker.health === 'up' &&
      needed.every((node) => node.health === 'up' && canExchange(world, worker.id, node.id)),
  );
}

/** False once the worker reports its result, because the coordinator may already have that result. */
export function isOnlyWorkerOnTask(world: World, { id, phase, assignment }: WorkerNode): boolean {
  const table = jobTable(world);
  if (!table || !assignment || phase === 'reporting') return false;
  const { kind, number } = assignment.task;
  const task = (kind === 'map' ? table.maps : table.reduces)[number];
  const [first, ...others] = task?.status === 'in-progress' ? runningAttempts(task) : [];
  return first?.worker === id && others.length === 0;
}
