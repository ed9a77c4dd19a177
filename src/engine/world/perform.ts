// Performs the commands of users and scripts. An impossible command is reported as ignored and never throws.

import { NEVER, type NodeId, type Tick } from '../../model/base/ids.ts';
import { CONTROLLER_GROUP } from '../../model/kv/shard.ts';
import type { Timer } from '../../model/nodeBase.ts';
import type { CommandRefusal } from '../../model/problems/commandRefusal.ts';
import { idleApplier } from '../../model/raft/applier.ts';
import { whyNotCampaign } from '../../model/raft/members.ts';
import { snapshotEnd } from '../../model/raft/raft.ts';
import { hasCheckQuorum } from '../../model/raft/reads.ts';
import {
  type ClientCall,
  type Command,
  expandWildcard,
  type SelectorList,
  valueOfCall,
} from '../../model/scenario/command.ts';
import { resolveVariables } from '../../model/scenario/commandTargets.ts';
import { countStops, isGoalOpen, openPuzzle, stopScript } from '../../model/scenario/director.ts';
import { withoutHiddenSpares } from '../../model/scenario/hiddenSpares.ts';
import { offeredMove } from '../../model/scenario/puzzleMoves.ts';
import { type ClerkNode, type Node, nodeOf, type ServerNode, type World } from '../../model/world.ts';
import { recordCause } from '../base/eventRecorder.ts';
import { crashClerk, forceRetry, giveUpCall, restartClerk, startClerkCall } from '../process/clerk.ts';
import { setClockRate } from '../process/clock.ts';
import { type ProcessContext, randomDuration, serversOfGroup } from '../process/context.ts';
import { crashJobNode, restartJobNode } from '../process/jobNode.ts';
import {
  completeDiskWrite,
  forceApply,
  forceElection,
  forceHeartbeat,
  proposeDirectly,
  restartServer,
  resumeAfterWrite,
  takeSnapshot,
} from '../process/server.ts';
import { crashServer, replaceDisk } from '../process/serverCrash.ts';
import { type ResolvedCall, scheduleWorkloadOp } from '../process/workload.ts';
import { mustApplyChangeFirst } from '../raft/election.ts';
import { changeOwnRule, userRuleRunner } from '../raft/ownRules.ts';
import { BLANK_DISK } from '../raft/raft.ts';
import { rulesOfServer } from '../raft/rulesOf.ts';
import { copyEnvelope } from '../sim/bus.ts';
import { applyDiskCommand } from '../sim/disk.ts';
import { beginDraft, closeDraft, postEnvelope, type Transition, type WorldDraft } from './draft.ts';
import { drawsOfStep } from './draws.ts';
import { failCallsIfStopped, failCallsToCrashed, failUnanswerableCalls, releaseCallFailures } from './labrpcCalls.ts';
import { changeMembership, performTransfer } from './leaderCommands.ts';
import { noteOldLeaders } from './leaderHits.ts';
import { type CommandOutcome, findPartitionCaveat, performLinkCommand } from './links.ts';
import { selectorScopeOf } from './measure.ts';
import { applyPendingMessageCommands, performMessageCommand } from './messages.ts';
import { performForcedRecovery } from './recover.ts';
import { stopRemovedServers } from './removals.ts';
import { runProcess } from './runProcess.ts';
import { resolveSelection, resolveSelector, type SelectorScope } from './selectors.ts';

/** Performs a command at `tick`, which must be between `now` and the next step. `line` is the script line, or 0 for a user. */
export function performCommand(world: World, command: Command, tick: Tick, line: number): Transition {
  const draft = beginDraft(world, Math.max(tick, world.now), null);
  const puzzle = openPuzzle(world.director);
  const allowed = puzzle && !puzzle.isReplay ? offeredMove(world, command) : command;
  if (allowed) performInDraft(draft, allowed, line);
  else recordCause(draft, { type: 'CommandIgnored', command, refusal: { code: 'not-offered' }, line });
  const { director } = draft.world;
  const isDone = draft.events.some(({ type }) => type === 'CommandPerformed');
  if (line === 0 && isDone && director.handStep === null && !isGoalOpen(director)) {
    // A user's command stops a lesson's script until the reader returns to the lesson.
    const isLesson = countStops(world.script) > 0;
    draft.world.director = { ...(isLesson ? stopScript(director) : director), handStep: draft.step };
  }
  applyPendingMessageCommands(draft);
  stopRemovedServers(draft);
  return closeDraft(draft);
}

/** Performs a command inside an existing step. */
export function performInDraft(draft: WorldDraft, command: Command, line: number): void {
  const scope = selectorScopeOf(draft.world, drawsOfStep(draft), command);
  const senders = command.type === 'call' && command.clerk.kind !== 'id' ? resolveSelector(scope, command.clerk) : [];
  if (command.type === 'call' && senders.length > 1) {
    // Each client's request is a command of its own, with its own event.
    const { cause } = draft;
    for (const id of senders) {
      draft.cause = cause;
      performInDraft(draft, { ...command, clerk: { kind: 'id', id } }, line);
    }
    return;
  }
  // Record the command's event first, since it causes the other events. Its `nodes` are filled in afterwards.
  const nodes: NodeId[] = [];
  const at = draft.events.length;
  const recorded = 'nodes' in command ? command : resolveVariables(command, scope.names); // the event lists the resolved `nodes` separately
  const caveat = command.type === 'partition' && findPartitionCaveat(scope, command.sides);
  recordCause(draft, { type: 'CommandPerformed', command: recorded, nodes, line, ...(caveat && { caveat }) });
  const outcome = carryOut(draft, command, scope);
  if ('ignored' in outcome) {
    draft.events.splice(at, draft.events.length - at);
    recordCause(draft, {
      type: 'CommandIgnored',
      command: recorded,
      refusal: uncountedLeader(command, scope) ?? outcome.ignored,
      line,
    });
  } else {
    // Adding a server mustn't change earlier events, so a hidden spare is listed only if it's the only one.
    const known = withoutHiddenSpares(draft.world, outcome.nodes, (id) => id);
    nodes.push(...(known.length > 0 ? known : outcome.nodes));
    noteOldLeaders(draft, command, nodes, line);
  }
  if (draft.world.labrpc && BREAKS_CALLS.includes(command.type)) failUnanswerableCalls(draft);
}

/** The processes that can have a bug switched on. */
const BUG_TARGETS: SelectorList = [{ kind: 'servers' }, { kind: 'coordinator' }, { kind: 'workers' }];

/** Commands after which a server may be unable to answer a waiting client. */
const BREAKS_CALLS: readonly Command['type'][] = ['crash', 'restart', 'recover', 'cut', 'partition', 'disconnect'];

function carryOut(draft: WorldDraft, command: Command, scope: SelectorScope): CommandOutcome {
  switch (command.type) {
    case 'call':
      return call(draft, command, scope);
    case 'give-up':
      return onEach(draft, resolveSelection(scope, command.nodes), { code: 'no-such-client' }, (node, ctx) => {
        if (node.kind !== 'clerk') return { code: 'not-a-client', node: node.id };
        if (!node.pending) return { code: 'not-waiting', node: node.id };
        giveUpCall(node, ctx, node.pending);
        return null;
      });
    case 'start':
      return start(draft, command, scope);
    case 'workload':
      return onEach(draft, resolveSelection(scope, command.clerks), { code: 'no-such-client' }, (node, ctx) => {
        if (node.kind !== 'clerk') return { code: 'not-a-client', node: node.id };
        node.load = command.load;
        node.loadTimer = null;
        scheduleWorkloadOp(node, ctx);
        return null;
      });
    case 'nemesis': {
      const { now } = draft;
      const plan = command.nemesis;
      const first = plan ? now + randomDuration(draft, 'nemesis', 'first', plan.every, draft.step) : NEVER;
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
      return onEach(draft, resolveSelection(scope, command.nodes), emptySelectionRefusal(command.nodes), (node, ctx) =>
        performProcessCommand(draft, command.type, node, ctx),
      );
    case 'transfer':
      return performTransfer(draft, command, scope);
    case 'add':
    case 'remove':
    case 'promote':
    case 'demote':
    case 'replace':
      return changeMembership(draft, command, scope);
    case 'recover':
      return performForcedRecovery(draft, resolveSelection(scope, command.nodes));
    case 'switch':
      draft.world.setup = { ...draft.world.setup, [command.option]: command.on };
      return { nodes: [] };
    case 'change':
      draft.world.setup = { ...draft.world.setup, [command.option]: command.value };
      return { nodes: [] };
    case 'disk':
      return onEach(draft, resolveSelection(scope, command.nodes), { code: 'no-server-matches' }, (node) => {
        if (node.kind === 'server') node.disk = applyDiskCommand(node.disk, command);
        else if (node.kind !== 'store') return { code: 'no-disk', node: node.id };
        else if ('health' in command) return { code: 'disk-always-works', node: node.id };
        else node.delay = command.delay;
        return null;
      });
    case 'apply':
      return onEach(draft, resolveSelection(scope, command.nodes), { code: 'no-server-matches' }, (node, ctx) => {
        const { delay } = command;
        if (delay === 'now') return onServer('apply', node, ctx);
        if (node.kind !== 'server') return { code: 'not-a-server', node: node.id };
        node.applier = node.applier ? { ...node.applier, delay } : idleApplier(delay);
        return null;
      });
    case 'clock':
      return onEach(draft, resolveSelection(scope, command.nodes), emptySelectionRefusal(command.nodes), (node) => {
        setClockRate(node, command.rate, draft.now);
        return null;
      });
    case 'bug': {
      const ids = resolveSelection(scope, command.nodes ?? BUG_TARGETS);
      return onEach(draft, ids, { code: 'no-server-matches' }, (node) => {
        if (node.kind === 'clerk' || node.kind === 'store') return { code: 'cannot-have-bug', node: node.id };
        const others = node.bugs.filter((b) => b !== command.bug);
        node.bugs = command.on ? [...others, command.bug] : others;
        return null;
      });
    }
    case 'rule':
      if (command.code !== null && userRuleRunner() === null) return { ignored: { code: 'code-not-allowed' } };
      return onEach(draft, resolveSelection(scope, [{ kind: 'servers' }]), { code: 'no-servers' }, (node) => {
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
      return performMessageCommand(draft, command, scope);
    default:
      return performLinkCommand(draft, command, scope);
  }
}

/** Returns the refusal for a command whose `leader` matches nobody, although a disconnected server leads. Otherwise null. */
function uncountedLeader(command: Command, scope: SelectorScope): CommandRefusal | null {
  const selection = ('nodes' in command && command.nodes) || [];
  if (selection.length !== 1 || selection[0]?.kind !== 'leader' || resolveSelection(scope, selection).length > 0)
    return null;
  const [node] = resolveSelection({ ...scope, unplugged: [] }, selection);
  return node === undefined ? null : { code: 'leader-disconnected', node };
}

/** Returns the refusal for a selection that matches no process. */
function emptySelectionRefusal([only, ...others]: SelectorList): CommandRefusal {
  return { code: only?.kind === 'leader' && others.length === 0 ? 'no-leader' : 'nobody' };
}

/** Runs `act` on each process. The command is ignored only if all of them refuse, with the last refusal as the reason. */
function onEach(
  draft: WorldDraft,
  ids: readonly NodeId[],
  nobody: CommandRefusal,
  act: (node: Node, ctx: ProcessContext) => CommandRefusal | null,
): CommandOutcome {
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

function call(draft: WorldDraft, command: Extract<Command, { type: 'call' }>, scope: SelectorScope): CommandOutcome {
  const [id] = resolveSelector(scope, command.clerk);
  const clerk = id ? nodeOf(draft.world, id) : undefined;
  if (!id || clerk?.kind !== 'clerk') return { ignored: { code: 'no-such-client' } };
  if (clerk.health === 'down') return { ignored: { code: 'crashed', node: id } };
  const chosen = command.via ?? command.first;
  const server = chosen && resolveSelector(scope, chosen)[0];
  if (chosen && (!server || nodeOf(draft.world, server)?.kind !== 'server'))
    return { ignored: { code: 'no-such-server' } };
  const [via = null, first] = command.via ? [server] : [null, server];
  if (first && !('key' in command.call) && !serversOfGroup(draft, CONTROLLER_GROUP).includes(first))
    return { ignored: { code: 'not-a-controller', node: first } };
  const call = resolveCall(command.call, draft);
  if (!call) return { ignored: { code: 'no-such-version' } };
  const away = unknownGroupIn(call, draft);
  if (away !== null) return { ignored: { code: 'no-such-group', group: away } };
  runProcess(draft, id, (node, ctx) => startClerkCall(node as ClerkNode, ctx, call, via, first));
  return { nodes: server ? [id, server] : [id] };
}

/** Fills in a call's value, version and joining servers. Returns null if the version can't be resolved. */
function resolveCall(asked: ClientCall, draft: WorldDraft): ResolvedCall | null {
  if (asked.type === 'join') {
    const groups = asked.groups.map(({ gid, servers }) => [gid, servers ?? serversOfGroup(draft, gid)] as const);
    return { type: 'join', groups: Object.fromEntries(groups) };
  }
  if (!('key' in asked)) return asked;
  const { version, isLiteral: _isLiteral, ...call } = asked;
  const value = valueOfCall(asked, draft.step);
  if (version === undefined) return { ...call, value };
  const kept = typeof version === 'number' ? version : draft.world.director.names[version];
  return typeof kept === 'number' && kept >= 0 ? { ...call, value, version: kept } : null;
}

/** Returns the id of a joining group that has no servers, if clerks move the shards. Otherwise returns null. */
function unknownGroupIn(call: ResolvedCall, draft: WorldDraft): number | null {
  if (call.type !== 'join' || draft.setup.handover === 'groups') return null;
  return (
    Object.keys(call.groups)
      .map(Number)
      .find((gid) => serversOfGroup(draft, gid).length === 0) ?? null
  );
}

function start(draft: WorldDraft, command: Extract<Command, { type: 'start' }>, scope: SelectorScope): CommandOutcome {
  return onEach(draft, resolveSelection(scope, command.nodes), { code: 'no-server-matches' }, (node, ctx) => {
    if (node.kind !== 'server' || node.health !== 'up') return { code: 'not-a-running-server', node: node.id };
    const entry = proposeDirectly(node, ctx, { type: 'value', value: expandWildcard(command.value, ctx.step) });
    return entry ? null : { code: node.raft.role.kind === 'leader' ? 'handing-over' : 'not-leader', node: node.id };
  });
}

/** Applies crash, restart, pause or a similar command to one process. Returns the refusal, or null on success. */
export function performProcessCommand(
  draft: WorldDraft,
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
      if (draft.world.labrpc) failCallsToCrashed(draft, node.id);
      return null;
    case 'restart':
      // Restarting a running process crashes it first, like the R key in RaftScope.
      if (node.health !== 'down') performProcessCommand(draft, 'crash', node, ctx);
      if (node.kind === 'server') restartServer(node, ctx);
      else if (node.kind === 'clerk') restartClerk(node, ctx);
      else restartJobNode(node, ctx);
      return null;
    case 'pause':
      if (node.health !== 'up') return { code: node.health === 'paused' ? 'already-paused' : 'crashed', node: node.id };
      node.health = 'paused';
      changeWorkTimer(node, (timer) => ({ ...timer, stoppedAt: ctx.now }));
      recordCause(ctx, { type: 'NodePaused', node: node.id });
      return null;
    case 'resume':
      return resume(draft, node, ctx);
    case 'timeout':
      if (node.kind !== 'clerk' || !node.pending || !openPuzzle(draft.world.director)) return onServer(what, node, ctx);
      forceRetry(node, ctx, node.pending);
      return null;
    case 'sync': {
      const refusal = onServer(what, node, ctx);
      if (refusal === null && draft.world.labrpc) failCallsIfStopped(draft, node);
      return refusal;
    }
    default:
      return onServer(what, node, ctx);
  }
}

/** Replaces the timer of the work that a pause interrupts: a worker's task, or the entry that a server is applying. */
function changeWorkTimer(node: Node, change: (timer: Timer) => Timer): void {
  if (node.kind === 'worker' && node.runTimer) node.runTimer = change(node.runTimer);
  if (node.kind !== 'server' || !node.applier?.current) return;
  const { current } = node.applier;
  node.applier = { ...node.applier, current: { ...current, timer: change(current.timer) } };
}

/** Extends a timer by the length of its pause. */
function continued({ armedAt, firesAt, cause, stoppedAt = 0 }: Timer, now: Tick): Timer {
  const pause = now - stoppedAt;
  return { armedAt: armedAt + pause, firesAt: firesAt + pause, cause };
}

/** Resumes a paused process. The messages that arrived during the pause are due now, in their order. */
function resume(draft: WorldDraft, node: Node, ctx: ProcessContext): CommandRefusal | null {
  if (node.health !== 'paused') return { code: 'not-paused', node: node.id };
  node.health = 'up';
  for (const envelope of node.inbox) {
    const waiting = copyEnvelope(envelope, envelope.copy, ctx.now, draft.world.nextSeq);
    postEnvelope(draft, { ...waiting, received: true });
    draft.world.nextSeq += 2;
  }
  node.inbox = [];
  changeWorkTimer(node, (timer) => continued(timer, ctx.now));
  if (draft.world.labrpc) releaseCallFailures(draft, draft.world.labrpc, node.id);
  recordCause(ctx, { type: 'NodeResumed', node: node.id });
  if (node.kind === 'server') resumeAfterWrite(node, ctx);
  if (draft.world.labrpc) failCallsIfStopped(draft, node);
  return null;
}

function onServer(what: Command['type'], node: Node, ctx: ProcessContext): CommandRefusal | null {
  if (node.kind !== 'server') return { code: 'not-a-server', node: node.id };
  if (what === 'wipe' || what === 'backup' || what === 'restore') return exchangeDisk(what, node, ctx);
  if (node.health !== 'up') return { code: node.health === 'paused' ? 'paused' : 'crashed', node: node.id };
  if (what === 'timeout') return timeOut(node, ctx);
  if (what === 'heartbeat') return forceHeartbeat(node, ctx) ? null : { code: 'sends-no-heartbeats', node: node.id };
  if (what === 'sync') return completeDiskWrite(node, ctx) ? null : { code: 'not-writing', node: node.id };
  if (what === 'apply') return forceApply(node, ctx) ? null : { code: 'not-applying', node: node.id };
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
  else if (what === 'wipe') replaceDisk(node, ctx, BLANK_DISK);
  else if (backup === undefined) return { code: 'no-backup', node: node.id };
  else replaceDisk(node, ctx, backup);
  return null;
}

function timeOut(node: ServerNode, ctx: ProcessContext): CommandRefusal | null {
  if (node.raft.role.kind === 'leader')
    return { code: 'leader-starts-no-election', node: node.id, hasCheckQuorum: hasCheckQuorum(ctx.setup) };
  if (mustApplyChangeFirst(node.raft, rulesOfServer(node, ctx.setup.profile)))
    return { code: 'must-apply-change', node: node.id, wouldCampaign: true };
  const why = whyNotCampaign(node.raft, node.id);
  if (why === null) forceElection(node, ctx);
  return why;
}

function snapshotNow(node: ServerNode, ctx: ProcessContext): CommandRefusal | null {
  if (node.raft.lastApplied <= snapshotEnd(node.raft)) return { code: 'nothing-to-snapshot', node: node.id };
  takeSnapshot(node, ctx);
  return null;
}
