// Carries out commands, of the user or of the scenario. One that makes no sense now is reported as ignored, never thrown.
import { type ClientCall, type Command, type Selection, valueAt } from '../../model/command.ts';
import { countStops, isGoalOpen, stopScript } from '../../model/director.ts';
import { NEVER, type NodeId, type Tick } from '../../model/ids.ts';
import { withoutNames } from '../../model/meant.ts';
import { whyNotStand } from '../../model/members.ts';
import type { Timer } from '../../model/nodeBase.ts';
import { snapshotEnd } from '../../model/raft.ts';
import { hasCheckQuorum } from '../../model/reads.ts';
import type { CommandRefusal } from '../../model/refusal.ts';
import { type ClerkNode, type Node, nodeOf, type ServerNode, type World } from '../../model/world.ts';
import { note } from '../base/recorder.ts';
import { clerkCalls, crashClerk, restartClerk } from '../process/clerk.ts';
import { changeRate } from '../process/clock.ts';
import { draw, membersOf, type ProcessContext } from '../process/context.ts';
import { crashJobNode, restartJobNode } from '../process/jobNode.ts';
import { type SettledCall, scheduleLoad } from '../process/load.ts';
import {
  forceElection,
  forceHeartbeat,
  hearOfWrite,
  proposeDirectly,
  restartServer,
  takeSnapshot,
  writeDone,
} from '../process/server.ts';
import { crashServer, replaceDisk } from '../process/serverCrash.ts';
import { changeOwnRule, ownDecisions } from '../raft/ownRules.ts';
import { BLANK } from '../raft/raft.ts';
import { again } from '../sim/bus.ts';
import { changeDisk } from '../sim/disk.ts';
import { changeMembership, transfer } from './askLeader.ts';
import { crashCalls, failCallsOfStopped, lookAfterCalls, resumeCalls } from './calls.ts';
import { beginDraft, closeDraft, type Draft, post, type Transition } from './draft.ts';
import { type Outcome, performOnLinks } from './links.ts';
import { onMessage, onNextMessages } from './messages.ts';
import { recover } from './recover.ts';
import { runProcess } from './runProcess.ts';
import { resolve, resolveAll, type Scene } from './selectors.ts';

/** Performs a command at an instant (not before `now`, not after the next occurrence). `line` is the scenario's, 0 by hand. */
export function perform(world: World, command: Command, tick: Tick, line: number): Transition {
  const draft = beginDraft(world, Math.max(tick, world.now), null);
  performIn(draft, command, line);
  const { director } = draft.world;
  const isDone = draft.events.some(({ type }) => type === 'CommandPerformed');
  if (line === 0 && isDone && director.handStep === null && !isGoalOpen(director)) {
    // A lesson waits until the reader comes back to it.
    const isLesson = countStops(world.script) > 0;
    draft.world.director = { ...(isLesson ? stopScript(director) : director), handStep: draft.step };
  }
  onNextMessages(draft);
  return closeDraft(draft);
}

/** Performs a command as part of a step. */
export function performIn(draft: Draft, command: Command, line: number): void {
  const scene: Scene = {
    nodes: draft.world.nodes,
    seed: draft.setup.seed,
    place: `${draft.now}.${draft.before.after}`,
    unplugged: draft.world.unplugged,
    names: draft.world.director.names,
  };
  // The command is the cause of what it does, so its event comes first and is completed when its meaning is known.
  const nodes: NodeId[] = [];
  const at = draft.events.length;
  const told = 'nodes' in command ? command : withoutNames(command, scene.names); // whom `nodes` means, the event says itself
  note(draft, { type: 'CommandPerformed', command: told, nodes, line });
  const outcome = carryOut(draft, command, scene);
  if ('ignored' in outcome) {
    draft.events.splice(at, draft.events.length - at);
    note(draft, { type: 'CommandIgnored', command: told, refusal: outcome.ignored, line });
  } else nodes.push(...outcome.nodes);
  if (draft.world.labrpc && BREAKS_CALLS.includes(command.type)) lookAfterCalls(draft);
}

/** The processes that have rules. */
const RULED: Selection = [{ kind: 'servers' }, { kind: 'coordinator' }, { kind: 'workers' }];

/** Commands after which a server may be unable to answer who waits for it. */
const BREAKS_CALLS: readonly Command['type'][] = ['crash', 'restart', 'recover', 'cut', 'partition', 'disconnect'];

function carryOut(draft: Draft, command: Command, scene: Scene): Outcome {
  switch (command.type) {
    case 'call':
      return call(draft, command, scene);
    case 'start':
      return start(draft, command, scene);
    case 'workload':
      return onEach(draft, resolveAll(scene, command.clerks), { code: 'no-such-client' }, (node, ctx) => {
        if (node.kind !== 'clerk') return { code: 'not-a-client', node: node.id };
        node.load = command.load;
        node.loadTimer = null;
        scheduleLoad(node, ctx);
        return null;
      });
    case 'nemesis': {
      const { now } = draft;
      const plan = command.nemesis;
      const first = plan ? now + draw(draft, 'nemesis', 'first', plan.every, draft.step) : NEVER;
      draft.world.nemesis = plan && { plan, nextAt: first, count: 0 };
      return { nodes: [] };
    }
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'timeout':
    case 'heartbeat':
    case 'sync':
    case 'snapshot':
    case 'wipe':
    case 'backup':
    case 'restore':
      return onEach(draft, resolveAll(scene, command.nodes), whyNobody(command.nodes), (node, ctx) =>
        changeHealth(draft, command.type, node, ctx),
      );
    case 'transfer':
      return transfer(draft, command, scene);
    case 'add':
    case 'remove':
    case 'promote':
    case 'demote':
    case 'replace':
      return changeMembership(draft, command, scene);
    case 'recover':
      return recover(draft, resolveAll(scene, command.nodes));
    case 'switch':
      draft.world.setup = { ...draft.world.setup, [command.option]: command.on };
      return { nodes: [] };
    case 'change':
      draft.world.setup = { ...draft.world.setup, [command.option]: command.value };
      return { nodes: [] };
    case 'disk':
      return onEach(draft, resolveAll(scene, command.nodes), { code: 'no-server-matches' }, (node) => {
        if (node.kind === 'server') node.disk = changeDisk(node.disk, command);
        else if (node.kind !== 'store') return { code: 'no-disk', node: node.id };
        else if ('health' in command) return { code: 'disk-always-works', node: node.id };
        else node.delay = command.delay;
        return null;
      });
    case 'clock':
      return onEach(draft, resolveAll(scene, command.nodes), whyNobody(command.nodes), (node) => {
        changeRate(node, command.rate, draft.now);
        return null;
      });
    case 'bug': {
      const ids = resolveAll(scene, command.nodes ?? RULED);
      return onEach(draft, ids, { code: 'no-server-matches' }, (node) => {
        if (node.kind === 'clerk' || node.kind === 'store') return { code: 'cannot-have-bug', node: node.id };
        const others = node.bugs.filter((b) => b !== command.bug);
        node.bugs = command.on ? [...others, command.bug] : others;
        return null;
      });
    }
    case 'rule':
      if (command.code !== null && ownDecisions() === null) return { ignored: { code: 'code-not-allowed' } };
      return onEach(draft, resolveAll(scene, [{ kind: 'servers' }]), { code: 'no-servers' }, (node) => {
        if (node.kind !== 'server') return { code: 'not-a-server', node: node.id };
        const own = changeOwnRule(node.ownRules, command.rule, command.code);
        if (own === undefined) delete node.ownRules;
        else node.ownRules = own;
        return null;
      });
    case 'drop':
    case 'duplicate':
    case 'deliver':
    case 'delay':
      return onMessage(draft, command, scene);
    default:
      return performOnLinks(draft, command, scene);
  }
}

/** Why nobody does it, if the selection means nobody. */
function whyNobody([only, ...others]: Selection): CommandRefusal {
  return { code: only?.kind === 'leader' && others.length === 0 ? 'no-leader' : 'nobody' };
}

/** Lets every named process act. The command is ignored only if none of them could do it; the last reason is reported. */
function onEach(
  draft: Draft,
  ids: readonly NodeId[],
  nobody: CommandRefusal,
  act: (node: Node, ctx: ProcessContext) => CommandRefusal | null,
): Outcome {
  const done: NodeId[] = [];
  const { cause } = draft;
  let reason = nobody;
  for (const id of ids) {
    draft.cause = cause;
    const refusal: { why: CommandRefusal | null } = { why: null };
    runProcess(draft, id, (node, ctx) => {
      refusal.why = act(node, ctx);
    });
    if (refusal.why === null) done.push(id);
    else reason = refusal.why;
  }
  return done.length > 0 ? { nodes: done } : { ignored: reason };
}

function call(draft: Draft, command: Extract<Command, { type: 'call' }>, scene: Scene): Outcome {
  const [id] = resolve(scene, command.clerk);
  const clerk = id ? nodeOf(draft.world, id) : undefined;
  if (!id || clerk?.kind !== 'clerk') return { ignored: { code: 'no-such-client' } };
  if (clerk.health === 'down') return { ignored: { code: 'crashed', node: id } };
  let via: NodeId | null = null;
  if (command.via) {
    via = resolve(scene, command.via)[0] ?? null;
    if (!via || nodeOf(draft.world, via)?.kind !== 'server') return { ignored: { code: 'no-such-server' } };
  }
  const call = settle(command.call, draft);
  if (!call) return { ignored: { code: 'no-such-version' } };
  const away = strangerIn(call, draft);
  if (away !== null) return { ignored: { code: 'no-such-group', group: away } };
  runProcess(draft, id, (node, ctx) => clerkCalls(node as ClerkNode, ctx, call, via));
  return { nodes: via ? [id, via] : [id] };
}

/** The call as it is made now: its value, its version and the servers that join read off. Null if its version cannot be. */
function settle(asked: ClientCall, draft: Draft): SettledCall | null {
  if (asked.type === 'join') {
    const groups = asked.groups.map(({ gid, servers }) => [gid, servers ?? membersOf(draft, gid)] as const);
    return { type: 'join', groups: Object.fromEntries(groups) };
  }
  if (!('key' in asked)) return asked;
  const { version, ...call } = asked;
  const value = valueAt(call.value, draft.step);
  if (version === undefined) return { ...call, value };
  const kept = typeof version === 'number' ? version : draft.world.director.names[version];
  return typeof kept === 'number' && kept >= 0 ? { ...call, value, version: kept } : null;
}

/** A group that joins by its name alone, where its clerk would have to carry shards there; null: there is none. */
function strangerIn(call: SettledCall, draft: Draft): number | null {
  if (call.type !== 'join' || draft.setup.handover === 'groups') return null;
  return (
    Object.keys(call.groups)
      .map(Number)
      .find((gid) => membersOf(draft, gid).length === 0) ?? null
  );
}

function start(draft: Draft, command: Extract<Command, { type: 'start' }>, scene: Scene): Outcome {
  return onEach(draft, resolveAll(scene, command.nodes), { code: 'no-server-matches' }, (node, ctx) => {
    if (node.kind !== 'server' || node.health !== 'up') return { code: 'not-a-running-server', node: node.id };
    const entry = proposeDirectly(node, ctx, { type: 'value', value: valueAt(command.value, ctx.step) });
    return entry ? null : { code: node.raft.role.kind === 'leader' ? 'handing-over' : 'not-leader', node: node.id };
  });
}

/** Crash, restart and the like of one process. Returns why it cannot be, or null when it is done. */
export function changeHealth(
  draft: Draft,
  what: Command['type'],
  node: Node,
  ctx: ProcessContext,
): CommandRefusal | null {
  switch (what) {
    case 'crash':
      if (node.health === 'down') return { code: 'already-crashed', node: node.id };
      if (node.kind === 'server') crashServer(node, ctx);
      else if (node.kind === 'clerk') crashClerk(node, ctx);
      else crashJobNode(node, ctx);
      if (draft.world.labrpc) crashCalls(draft, node.id);
      return null;
    case 'restart':
      // A restart of a running process is a crash and a start (RaftScope's R).
      if (node.health !== 'down') changeHealth(draft, 'crash', node, ctx);
      if (node.kind === 'server') restartServer(node, ctx);
      else if (node.kind === 'clerk') restartClerk(node, ctx);
      else restartJobNode(node, ctx);
      return null;
    case 'pause':
      if (node.health !== 'up') return { code: node.health === 'paused' ? 'already-paused' : 'crashed', node: node.id };
      node.health = 'paused';
      if (node.kind === 'worker' && node.runTimer) node.runTimer = { ...node.runTimer, stoppedAt: ctx.now };
      note(ctx, { type: 'NodePaused', node: node.id });
      return null;
    case 'resume':
      return resume(draft, node, ctx);
    case 'sync': {
      const refusal = onServer(what, node, ctx);
      if (refusal === null && draft.world.labrpc) failCallsOfStopped(draft, node);
      return refusal;
    }
    default:
      return onServer(what, node, ctx);
  }
}

/** The rest of a task takes as long as if its worker hadn't been paused. */
function continued({ armedAt, firesAt, cause, stoppedAt = 0 }: Timer, now: Tick): Timer {
  const pause = now - stoppedAt;
  return { armedAt: armedAt + pause, firesAt: firesAt + pause, cause };
}

/** What piled up during a pause is due now, in the order of its arrival. */
function resume(draft: Draft, node: Node, ctx: ProcessContext): CommandRefusal | null {
  if (node.health !== 'paused') return { code: 'not-paused', node: node.id };
  node.health = 'up';
  for (const envelope of node.inbox) {
    const waiting = again(envelope, envelope.copy, ctx.now, draft.world.nextSeq);
    post(draft, { ...waiting, received: true });
    draft.world.nextSeq += 2;
  }
  node.inbox = [];
  if (node.kind === 'worker' && node.runTimer) node.runTimer = continued(node.runTimer, ctx.now);
  if (draft.world.labrpc) resumeCalls(draft, draft.world.labrpc, node.id);
  note(ctx, { type: 'NodeResumed', node: node.id });
  if (node.kind === 'server') hearOfWrite(node, ctx);
  if (draft.world.labrpc) failCallsOfStopped(draft, node);
  return null;
}

function onServer(what: Command['type'], node: Node, ctx: ProcessContext): CommandRefusal | null {
  if (node.kind !== 'server') return { code: 'not-a-server', node: node.id };
  if (what === 'wipe' || what === 'backup' || what === 'restore') return exchangeDisk(what, node, ctx);
  if (node.health !== 'up') return { code: node.health === 'paused' ? 'paused' : 'crashed', node: node.id };
  if (what === 'timeout') return timeOut(node, ctx);
  if (what === 'heartbeat') return forceHeartbeat(node, ctx) ? null : { code: 'sends-no-heartbeats', node: node.id };
  if (what === 'sync') return writeDone(node, ctx) ? null : { code: 'not-writing', node: node.id };
  return snapshotNow(node, ctx);
}

function exchangeDisk(
  what: 'wipe' | 'backup' | 'restore',
  node: ServerNode,
  ctx: ProcessContext,
): CommandRefusal | null {
  const { durable, backup } = node.disk;
  if (what === 'backup') node.disk = { ...node.disk, backup: durable };
  else if (node.health !== 'down') return { code: `must-crash-to-${what}`, node: node.id };
  else if (what === 'wipe') replaceDisk(node, ctx, BLANK);
  else if (backup === undefined) return { code: 'no-backup', node: node.id };
  else replaceDisk(node, ctx, backup);
  return null;
}

function timeOut(node: ServerNode, ctx: ProcessContext): CommandRefusal | null {
  if (node.raft.role.kind === 'leader')
    return { code: 'leader-starts-no-election', node: node.id, hasCheckQuorum: hasCheckQuorum(ctx.setup) };
  const why = whyNotStand(node.raft, node.id);
  if (why === null) forceElection(node, ctx);
  return why;
}

function snapshotNow(node: ServerNode, ctx: ProcessContext): CommandRefusal | null {
  if (node.raft.lastApplied <= snapshotEnd(node.raft)) return { code: 'nothing-to-snapshot', node: node.id };
  takeSnapshot(node, ctx);
  return null;
}
