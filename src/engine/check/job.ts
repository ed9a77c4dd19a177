// A MapReduce job under judgement (M1 to M5), by its events and by what is really on the store and on the workers: what the
// coordinator's own table says is not asked.
import type { JobBreach } from '../../model/breach.ts';
import type { Event, EventOf } from '../../model/event.ts';
import { type Ghost, type JobHistory, makeGhost, type Violation } from '../../model/ghost.ts';
import type { NodeId } from '../../model/ids.ts';
import type { InvariantId } from '../../model/invariants.ts';
import { fileNamed } from '../../model/jobFiles.ts';
import { historyKey } from '../../model/jobTable.ts';
import { type TaskId, taskName } from '../../model/mapreduce.ts';
import { nodeOf, storeOf, type World } from '../../model/world.ts';
import { isLasting, partName } from '../mapreduce/records.ts';
import { MOST_VIOLATIONS } from './scene.ts';

/** A step under judgement. What is found and remembered is written here. */
interface JobScene {
  readonly before: World;
  readonly after: World;
  history: JobHistory;
  violations: readonly Violation[];
}

/** Judges what happened to the job in a step. Returns the ghost itself when there is nothing to note. */
export function checkJob(ghost: Ghost, before: World, after: World, events: readonly Event[]): Ghost {
  const scene: JobScene = { before, after, history: ghost.job, violations: ghost.violations };
  for (const event of events) checkEvent(scene, event);
  const { history, violations } = scene;
  if (history === ghost.job && violations === ghost.violations) return ghost;
  const { groups, store, attempts, clients, lostDisks, beforeRecoveries } = ghost;
  return makeGhost(groups, store, attempts, history, clients, violations, lostDisks, beforeRecoveries);
}

function checkEvent(scene: JobScene, event: Event): void {
  switch (event.type) {
    case 'TaskAssigned':
      checkInput(scene, event);
      checkPatience(scene, event);
      return checkWorker(scene, event);
    case 'ResultAccepted':
      return checkResult(scene, event);
    case 'FileWriteBegan':
      return checkWrite(scene, event);
    case 'FileWritten':
    case 'FileRenamed':
      return checkContents(scene, event);
  }
}

function alarm(
  scene: JobScene,
  invariant: InvariantId,
  key: string,
  nodes: readonly NodeId[],
  breach: JobBreach,
): void {
  const { violations, after } = scene;
  if (violations.length >= MOST_VIOLATIONS) return;
  if (violations.some((v) => v.invariant === invariant && v.key === key)) return;
  scene.violations = [...violations, { invariant, key, breach, nodes, index: null, step: after.step, at: after.now }];
}

/** M1. What is not there, or not whole, when the reduce begins will be missing in its output. */
function checkInput(scene: JobScene, { task, node }: EventOf<'TaskAssigned'>): void {
  const { after } = scene;
  const store = storeOf(after);
  if (task.kind !== 'reduce' || !store) return;
  const lacking = (after.job?.splits ?? []).flatMap((_, map) => {
    const file = fileNamed(store.files, partName(map, task.number));
    return file && !file.partial ? [] : [partName(map, task.number)];
  });
  if (lacking.length === 0) return;
  alarm(scene, 'M1', taskName(task), [node], { code: 'input-missing', node, task, files: lacking });
}

/** M4. Counted from the latest time that the task was given out, by the clock of whoever gave it. */
function checkPatience(scene: JobScene, event: EventOf<'TaskAssigned'>): void {
  const { task, node, worker, at } = event;
  const { after, history } = scene;
  const key = keyOf(scene, node, task);
  const until = history.until[key];
  if (until !== undefined && at < until && !mayBackUp(scene, event)) {
    alarm(scene, 'M4', key, [node, worker], { code: 'reassigned-early', node, task, worker, early: until - at });
  }
  const rate = nodeOf(after, node)?.rate ?? 1000;
  const time = Math.max(1, Math.floor(((after.setup.job?.taskTimeout ?? 0) * 1000) / rate));
  const known = history.until[key] ?? 0;
  scene.history = { ...history, until: { ...history.until, [key]: Math.max(known, at + time) } };
}

/** With backups, as soon as every task of the kind has been given out. */
function mayBackUp(scene: JobScene, { task, node, why }: EventOf<'TaskAssigned'>): boolean {
  const { after, history } = scene;
  if (!after.setup.job?.backups || why !== 'backup') return false;
  const count = task.kind === 'map' ? (after.job?.splits.length ?? 0) : after.setup.job.reduces;
  const key = (number: number) => keyOf(scene, node, { kind: task.kind, number });
  for (let number = 0; number < count; number++) {
    if (!Object.hasOwn(history.until, key(number))) return false;
  }
  return true;
}

/** M5. What the worker is at, not what the coordinator believes. */
function checkWorker(scene: JobScene, { task, node, worker: id }: EventOf<'TaskAssigned'>): void {
  const worker = nodeOf(scene.before, id);
  if (worker?.kind !== 'worker' || !worker.assignment) return;
  const { assignment, phase } = worker;
  const isNoted = scene.history.accepted[keyOf(scene, node, assignment.task)] !== undefined;
  if (phase === 'reporting' && isNoted) return;
  alarm(scene, 'M5', id, [node, id], { code: 'worker-busy', node, task, worker: id, busyWith: assignment.task });
}

/** M3. */
function checkResult(scene: JobScene, { task, node, attempt, worker }: EventOf<'ResultAccepted'>): void {
  const key = keyOf(scene, node, task);
  const { history } = scene;
  const first = history.accepted[key];
  if (first !== undefined) {
    return alarm(scene, 'M3', key, [node], { code: 'second-result', node, task, worker, attempt, firstAttempt: first });
  }
  scene.history = { ...history, accepted: { ...history.accepted, [key]: attempt } };
}

/** M2, first half. */
function checkWrite(scene: JobScene, { node, names, by }: EventOf<'FileWriteBegan'>): void {
  const files = storeOf(scene.before)?.files ?? {};
  const finished = names.find((one) => isLasting(one) && fileNamed(files, one)?.partial === false);
  if (finished)
    return alarm(scene, 'M2', `${finished} again`, [node, by], {
      code: 'wrote-complete-file',
      node: by,
      file: finished,
    });
  const name = names.find(isLasting);
  if (name) alarm(scene, 'M2', name, [node, by], { code: 'wrote-directly', node: by, file: name });
}

/** M2, second half. */
function checkContents(scene: JobScene, { node, names, by }: EventOf<'FileWritten' | 'FileRenamed'>): void {
  const [was, is] = [storeOf(scene.before), storeOf(scene.after)];
  if (!was || !is) return;
  for (const name of names) {
    if (!isLasting(name)) continue;
    const [old, now] = [fileNamed(was.files, name), fileNamed(is.files, name)];
    if (!old || old.partial || old.digest === now?.digest) continue;
    alarm(scene, 'M2', name, [node, by], {
      code: 'changed-finished-file',
      node: by,
      file: name,
      bytesBefore: old.bytes,
      bytesNow: now?.bytes ?? 0,
    });
  }
}

function keyOf({ after }: JobScene, id: NodeId, task: TaskId): string {
  const node = nodeOf(after, id);
  return historyKey(node?.kind === 'coordinator' ? node : undefined, task);
}
