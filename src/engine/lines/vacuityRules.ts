// The rules that call a passed check vacuous. A false alarm costs more than a miss, so each rule is narrow.

import type { NodeId, StepIndex } from '../../model/base/ids.ts';
import { toArray } from '../../model/base/list.ts';
import type { EventOf } from '../../model/event.ts';
import { type ClientOp, isKvOp } from '../../model/kv/kv.ts';
import { addsText, isKvRead } from '../../model/kv/opTraits.ts';
import { newestShardConfig } from '../../model/kv/worldShardConfigs.ts';
import { leadersOf, reachesMajority } from '../../model/raft/group.ts';
import { findOldLeader } from '../../model/raft/oldLeader.ts';
import type { CommandType, Selector, SelectorList, Workload } from '../../model/scenario/command.ts';
import { isDraw } from '../../model/scenario/commandTargets.ts';
import { findCommandHit } from '../../model/scenario/faultCommands.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import { type Condition, needsWholeHistory, type Quantity, withoutNot } from '../../model/scenario/scenario.ts';
import type { JudgedLeader, Vacuity } from '../../model/scenario/vacuousCheck.ts';
import { actionConditions, allActions, conditionQuantities, mentions } from '../../model/scenario/walkScript.ts';
import { type ClerkNode, clerksOf, hasActiveWorkload, nodeOf, serversOf, type World } from '../../model/world.ts';
import { printCondition } from '../../scenario/printCondition.ts';
import { lastIndex } from '../raft/log.ts';
import { currentRequest, lastAnswered } from '../world/answers.ts';
import { evaluateCondition, runningLeader } from '../world/conditions.ts';
import { findComparedLeader } from '../world/failedCheck.ts';
import { selectorScopeOf } from '../world/measure.ts';
import { resolveSelection, resolveSelector } from '../world/selectors.ts';

/** What the rules need to know of each client's past. */
export interface Calls {
  /** The step of its latest `call` line. */
  readonly lineSteps: ReadonlyMap<NodeId, StepIndex>;
  /** The world in which it began its latest request. */
  readonly startWorlds: ReadonlyMap<NodeId, World>;
}

/** Applies the rules that need only the step in which a check has passed. */
export function judgePassedCheck(condition: Condition, before: World, world: World, calls: Calls): Vacuity | null {
  const { oldLeaders } = before.director;
  if (mentions(condition, 'new leader') && oldLeaders.length === 0) return { code: 'no-old-leader' };
  if (mentions(condition, 'old leader') && !findOldLeader(oldLeaders, serversOf(world)))
    return { code: 'no-old-leader' };
  switch (condition.kind) {
    case 'logs agree':
      return findRequestInNoLog(world, calls);
    case 'answer':
      return isDraw(condition.clerk) ? null : findEarlierAnswer(world, condition.clerk, calls);
    case 'settled':
      return findChangeNotBegun(world, calls);
    case 'leader':
      return condition.nodes ? null : findLeaderWithoutMajority(world);
    case 'not':
      return condition.condition.kind === 'leader' ? findRemainingLeader(world, condition.condition.nodes ?? []) : null;
    case 'linearizable':
      return findEmptyHistory(world, isKvOp, () => true);
    case 'appends once':
      return findEmptyHistory(world, addsText, ({ mix }) => mix.append > 0);
    default:
      return null;
  }
}

/**
 * `new leader` stays true until the next hit, so it doesn't wait for the election of a later command. After a hit, only
 * `timeout` gets this warning, because a check after a repair may well be about that hit.
 */
export function findEarlierElection(
  condition: Condition,
  world: World,
  command?: Aftermath['command'],
): Vacuity | null {
  if (condition.kind !== 'new leader' || command?.at !== world.now) return null;
  if ((world.director.oldLeaders[0]?.hitLine ?? null) !== null && command.command.type !== 'timeout') return null;
  return { code: 'earlier-election', commandLine: command.line };
}

/** Whether a condition is `new leader`, or `new leader of 101`. */
const isNewLeader = (condition: Condition): boolean =>
  condition.kind === 'new leader' || (condition.kind === 'leader' && mentions(condition, 'new leader'));

/** A command of the script that disturbs the cluster, with the world before it. */
export interface Fault {
  readonly line: number;
  readonly before: World;
}

/** Restarting what is down is a repair, and so is a `link` line that makes nothing worse than the setup. */
export function isFault({ command, nodes }: EventOf<'CommandPerformed'>, before: World): boolean {
  if (command.type === 'restart') return nodes.some((id) => nodeOf(before, id)?.health !== 'down');
  if (command.type === 'link')
    return Boolean(command.loss || command.duplicate || (command.latency?.[1] ?? 0) > before.setup.latency[1]);
  return command.type === 'timeout' || findCommandHit(command, before.setup) !== null;
}

/** `new leader` was true before the latest fault, and still compares with the same old leader. */
export function findTrueBeforeFault(condition: Condition, world: World, fault: Fault | null): Vacuity | null {
  if (!fault || !isNewLeader(condition) || !evaluateCondition(fault.before, condition).holds) return null;
  const text = printCondition(condition);
  const isSame = findComparedLeader(world, text) === findComparedLeader(fault.before, text);
  return isSame ? { code: 'true-before-fault', commandLine: fault.line } : null;
}

/** `not new leader` has passed while the group that it's about has no leader. */
export function findMissingLeader(condition: Condition, world: World): Vacuity | null {
  const old =
    condition.kind === 'not' &&
    isNewLeader(condition.condition) &&
    findComparedLeader(world, printCondition(condition));
  return old && !runningLeader(world, old.group) ? { code: 'no-leader' } : null;
}

/** A request that has reached no log after this time may have been kept from it on purpose. */
const JUST_CALLED_MS = 100;

/** A request enters a leader's log first. The others may still be catching up on earlier entries. */
const countEntries = (world: World): number => leadersOf(world).reduce((sum, { raft }) => sum + lastIndex(raft.log), 0);

/** A `call` line has just sent a request for the log, and no leader's log has grown since. */
function findRequestInNoLog(world: World, { lineSteps, startWorlds }: Calls): Vacuity | null {
  const isJustCalled = ({ id }: ClerkNode): boolean => {
    const start = lineSteps.has(id) ? startWorlds.get(id) : undefined;
    return start !== undefined && world.now - start.now < JUST_CALLED_MS && countEntries(world) === countEntries(start);
  };
  const open = clerksOf(world)
    .filter(isJustCalled)
    .map((clerk) => openRequests(world, clerk).at(-1))
    .find((op) => op && isKvOp(op) && !(isKvRead(op) && (world.setup.readIndex || world.setup.leaseReads)));
  return open ? { code: 'in-no-log', open } : null;
}

/** The judged answer came before the client's latest `call` line, and the client still waits. */
function findEarlierAnswer(world: World, selector: Selector, { lineSteps }: Calls): Vacuity | null {
  const ids = resolveSelector(selectorScopeOf(world), selector);
  for (const clerk of clerksOf(world).filter(({ id }) => ids.includes(id))) {
    const judged = lastAnswered(world, clerk.id);
    const open = clerk.queue.at(-1)?.op ?? currentRequest(world, clerk);
    if (open && judged?.returnedStep && judged.returnedStep < (lineSteps.get(clerk.id) ?? 0))
      return { code: 'earlier-answer', judged: judged.op, open };
  }
  return null;
}

const movesShards = ({ type }: ClientOp): boolean => type === 'join' || type === 'leave' || type === 'move';

/** A change is queued, or has made no configuration yet. Its answer doesn't matter, as it may come after the moves. */
function findChangeNotBegun(world: World, { startWorlds }: Calls): Vacuity | null {
  const { num } = newestShardConfig(world);
  for (const clerk of clerksOf(world)) {
    const hasBegun = newestShardConfig(startWorlds.get(clerk.id) ?? world).num < num;
    const open = openRequests(world, clerk)
      .slice(hasBegun ? 1 : 0)
      .find(movesShards);
    if (open) return { code: 'change-not-begun', open };
  }
  return null;
}

/** Returns a client's current request, and then its queued ones. */
function openRequests(world: World, clerk: ClerkNode): ClientOp[] {
  const current = currentRequest(world, clerk);
  return current ? [current, ...clerk.queue.map(({ op }) => op)] : [];
}

function findLeaderWithoutMajority(world: World): Vacuity | null {
  const leaders = groupIds(world.processes).map((group) => runningLeader(world, group));
  const leader = leaders.find((server) => server && !reachesMajority(world, server));
  if (!leader) return null;
  const group = world.setup.shards > 0 ? leader.group : null;
  return { code: 'leader-without-majority', ...nameLeader(world, leader.id), group };
}

/** One of the servers that are said not to lead is running, and hasn't stepped down. */
function findRemainingLeader(world: World, servers: SelectorList): Vacuity | null {
  const ids = resolveSelection(selectorScopeOf(world), servers);
  const leader = leadersOf(world).find(({ id, health }) => health === 'up' && ids.includes(id));
  return leader && !checksRole(world, leader.id) ? { code: 'still-leader', ...nameLeader(world, leader.id) } : null;
}

/** What the rules need to know of the whole script. */
interface ScriptFacts {
  /** The different selectors whose role a condition checks. */
  readonly roleSelectors: readonly Selector[];
  /** A name for the old leader that no `let` has taken. */
  readonly freeName: string;
}

/** Every check of a script asks, and a script can have thousands. */
const factsCache = new WeakMap<World['script'], ScriptFacts>();

function scriptFacts(script: World['script']): ScriptFacts {
  const known = factsCache.get(script);
  if (known) return known;
  const actions = allActions(script);
  const selectors = new Map<string, Selector>();
  for (const check of actions.flatMap(actionConditions))
    if (check.kind === 'field' && check.field === 'role' && !isDraw(check.node))
      selectors.set(JSON.stringify(check.node), check.node);
  const taken = new Set(actions.map((action) => action.do === 'let' && action.name));
  let freeName = 'old';
  for (let i = 2; taken.has(freeName); i++) freeName = `old${i}`;
  const facts = { roleSelectors: [...selectors.values()], freeName };
  factsCache.set(script, facts);
  return facts;
}

/** A script that also checks the server's role tells the two meanings of "leader" apart. */
function checksRole(world: World, server: NodeId): boolean {
  const scope = selectorScopeOf(world);
  return scriptFacts(world.script).roleSelectors.some((selector) => resolveSelector(scope, selector).includes(server));
}

/** Finds a variable for the advice, because the leader's id changes with the seed. */
function nameLeader({ director, script }: World, node: NodeId): JudgedLeader {
  const held = Object.entries(director.names).findLast(([, value]) => String(value) === node);
  return held ? { node, name: held[0], isNamed: true } : { node, name: scriptFacts(script).freeName, isNamed: false };
}

/** A request without an answer is overdue after this time. A longer wait alone may then not help. */
const OVERDUE_AFTER_MS = 3000;

/** None of the requests that the check judges has an answer. `sendsJudged` says whether a workload has such requests. */
function findEmptyHistory(
  world: World,
  isJudged: (op: ClientOp) => boolean,
  sendsJudged: (load: Workload) => boolean,
): Vacuity | null {
  const judged = toArray(world.operations).filter(({ op }) => isJudged(op));
  if (judged.some(({ result }) => result)) return null;
  const clerks = clerksOf(world).filter(({ health }) => health !== 'down');
  const waiting = clerks.find((clerk) => openRequests(world, clerk).some(isJudged));
  const client = (waiting ?? clerks[0])?.id;
  const isOverdue = judged.some(({ calledAt }) => world.now - calledAt > OVERDUE_AFTER_MS);
  const hasWorkload = clerks.some(
    (clerk) => clerk.load && hasActiveWorkload(clerk, world.now) && sendsJudged(clerk.load),
  );
  return client === undefined
    ? null
    : { code: 'no-answers', client, isWaiting: waiting !== undefined, hasWorkload, isOverdue };
}

/** The time from a command of the script to the next command, or to the end of the run. */
export interface Aftermath {
  readonly command: EventOf<'CommandPerformed'>;
  /** The world before the first command of that millisecond. */
  readonly before: World;
  /** The world of the run's last check, which lies within this time. */
  readonly lastChecked: World;
  readonly end: World;
}

/** These change in an idle cluster too, so a change says nothing about a command. */
const DRIFTING: readonly Quantity['kind'][] = ['now', 'messages', 'requests', 'bytes', 'sent', 'received', 'in-flight'];

/** These commands set a server's state at once, so that is the moment for the conditions on it. */
const SETTING_STATE: readonly CommandType[] = ['restart', 'timeout'];
const ON_SERVER_STATE: readonly Condition['kind'][] = ['field', 'value', 'view', 'amounts'];

/**
 * Judges a check that has passed in `world`, in the millisecond of a command. It came too early if it says that
 * something is absent or unchanged, and that stops being true when no check looks any more.
 */
export function judgeEarlyCheck(condition: Condition, world: World, aftermath: Aftermath): Vacuity | null {
  const { command, before, lastChecked, end } = aftermath;
  if (needsWholeHistory(condition) || conditionQuantities(condition).some(({ kind }) => DRIFTING.includes(kind)))
    return null;
  if (SETTING_STATE.includes(command.command.type) && ON_SERVER_STATE.includes(withoutNot(condition).kind)) return null;
  // The variables keep the values that the check saw.
  const holdsIn = (other: World): boolean => evaluateCondition({ ...other, director: world.director }, condition).holds;
  const isNegative = condition.kind === 'not' || condition.kind === 'no leader';
  return (isNegative || holdsIn(before)) && holdsIn(lastChecked) && !holdsIn(end)
    ? { code: 'too-early', commandLine: command.line, at: world.now, falseAt: end.now }
    : null;
}
