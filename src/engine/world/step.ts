// The simulator's step function: runs whatever is due first.
import { NEVER, type Tick } from '../../model/base/ids.ts';
import type { Envelope } from '../../model/network/message.ts';
import { nextStatement, openPuzzle } from '../../model/scenario/director.ts';
import type { Node, World } from '../../model/world.ts';
import { wakeProcess } from '../process/process.ts';
import { deliverCallFailure, deliverEnvelope } from './deliver.ts';
import { checkAlwaysConditions, resumeScriptIfReady, runNextStatement } from './director.ts';
import { beginDraft, closeDraft, openProcess, type Transition } from './draft.ts';
import { failCallsIfStopped, nextCallFailureAt } from './labrpcCalls.ts';
import { noteFirstLeaders } from './leaderHits.ts';
import { applyPendingMessageCommands } from './messages.ts';
import { runNemesis } from './nemesis.ts';
import { stopRemovedServers } from './removals.ts';
import { flushProcess } from './runProcess.ts';

/** Returns the index of the first process whose timer or disk is due at time `at`. */
function firstDue({ nodes }: World, at: Tick): number {
  for (let index = 0; index < nodes.length; index++) if ((nodes[index] as Node).wakeAt <= at) return index;
  throw new Error(`Engine: nothing is due at ${at}`);
}

/** Returns the time of the next step, never before `now`, or NEVER if nothing is due. */
export function nextStepAt(world: World): Tick {
  const { director, now } = world;
  if (director.stop !== null && openPuzzle(director)) return NEVER;
  // Math.min would return floats, which are slower than integers.
  let at = dueBesideScript(world);
  if (director.wakeAt < at) at = director.wakeAt;
  return at < now ? now : at;
}

function dueBesideScript({ bus, labrpc, nemesis, nodes }: World): Tick {
  let at = bus.length > 0 ? (bus[0] as Envelope).deliverAt : NEVER;
  if (nemesis !== null && nemesis.nextAt < at) at = nemesis.nextAt;
  for (let i = 0; i < nodes.length; i++) {
    const { wakeAt } = nodes[i] as Node;
    if (wakeAt < at) at = wakeAt;
  }
  if (labrpc !== null && nextCallFailureAt(labrpc) < at) at = nextCallFailureAt(labrpc);
  return at;
}

/** Whether the step at time `at` is the script's. A line such as `@400ms.2` lets others go first, as long as any are due. */
export function isScriptsTurn(world: World, at: Tick): boolean {
  if (world.director.wakeAt > at) return false;
  const when = nextStatement(world.director, world.script)?.when;
  if (when?.kind !== 'at' || when.after === undefined || when.tick !== at) return true;
  return (world.now === at && world.after >= when.after) || dueBesideScript(world) > at;
}

/**
 * Runs the earliest due item. Within a tick the order is: script, random faults, messages, failed calls, then timers and disks by
 * process. Returns the same world if nothing is due.
 */
export function step(world: World): Transition {
  const at = nextStepAt(world);
  if (at === NEVER) return { world, events: [] };
  const { nemesis, bus, labrpc } = world;
  if (isScriptsTurn(world, at)) {
    const draft = beginDraft(world, at, null);
    runNextStatement(draft);
    return finish(draft);
  }
  if (nemesis !== null && nemesis.nextAt <= at) {
    const draft = beginDraft(world, at, null);
    runNemesis(draft, nemesis);
    return finish(draft);
  }
  const envelope = bus[0];
  if (envelope && envelope.deliverAt <= at) {
    const draft = beginDraft(world, at, envelope.cause, envelope);
    deliverEnvelope(draft, envelope, false);
    return finish(draft);
  }
  const call = labrpc?.failed[0];
  if (labrpc && call && call.at <= at) {
    const draft = beginDraft(world, at, call.cause);
    deliverCallFailure(draft, labrpc, call);
    return finish(draft);
  }
  const draft = beginDraft(world, at, null);
  const node = openProcess(draft, firstDue(world, at));
  wakeProcess(node, draft);
  flushProcess(draft, node);
  if (labrpc !== null) failCallsIfStopped(draft, node);
  return finish(draft);
}

/** Finishes a step, then checks the script's `always` conditions and its pending `await`. */
function finish(draft: Parameters<typeof closeDraft>[0]): Transition {
  applyPendingMessageCommands(draft);
  stopRemovedServers(draft);
  const closed = closeDraft(draft);
  const { standing, awaitUntil } = closed.world.director;
  const done = standing.length === 0 ? closed : checkAlwaysConditions(closed);
  return noteFirstLeaders(draft.before, awaitUntil === null ? done : resumeScriptIfReady(done));
}
