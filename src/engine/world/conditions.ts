// Evaluates a scenario's conditions in a world. A false condition comes with the reason.

import type { GroupId, LogIndex, NodeId } from '../../model/base/ids.ts';
import { toArray } from '../../model/base/list.ts';
import { committedAt } from '../../model/ghost.ts';
import { machineData, type Op } from '../../model/kv/kv.ts';
import { addsText, isConditional, setsKey } from '../../model/kv/opTraits.ts';
import { unappliedChange } from '../../model/raft/applier.ts';
import { membersInUse } from '../../model/raft/group.ts';
import { sortBySeverity } from '../../model/raft/invariants.ts';
import { findLogDifference, findLoneLog } from '../../model/raft/logDifference.ts';
import { allMembers } from '../../model/raft/members.ts';
import { knownLeader } from '../../model/raft/raft.ts';
import type { MemberList, Selector, SelectorList } from '../../model/scenario/command.ts';
import { isDraw } from '../../model/scenario/commandTargets.ts';
import { readCountedCheck } from '../../model/scenario/countedCheck.ts';
import { knownNodes } from '../../model/scenario/hiddenSpares.ts';
import { groupIds, memberIds } from '../../model/scenario/processes.ts';
import type { Condition, ServerListField } from '../../model/scenario/scenario.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import { clerksOf, nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { printCondition } from '../../scenario/printCondition.ts';
import { decideLinearizability } from '../history/linearizability.ts';
import { applyOp, initialMachine } from '../machine/machine.ts';
import { isNonMember } from '../process/server.ts';
import { entryAt, lastIndex } from '../raft/log.ts';
import { PAPER_RULES } from '../raft/rules.ts';
import { disagreement, judgeAmounts } from './amountConditions.ts';
import { findOpenRequest, judgeAnswer, NO_ANSWER } from './answers.ts';
import { findWrongAppend } from './appends.ts';
import { CONDITION_MET, type ConditionResult, conditionUnmet, judgeEach } from './conditionResult.ts';
import { judgeCountedCheck } from './countedChecks.ts';
import { findHarm } from './harms.ts';
import { evaluateJobCondition } from './jobConditions.ts';
import { executedWrites, storedData } from './keyHistories.ts';
import { comparisonHolds, evaluateAmount, readServerField, selectedServers, selectorScopeOf } from './measure.ts';
import { membersInList } from './selectorResolver.ts';
import { findLeaderNode, resolveSelection, resolveSelector, type SelectorScope } from './selectors.ts';
import { evaluateShardCondition } from './shards.ts';

const NO_SERVER = conditionUnmet({ code: 'no-such-server-now' });

export function evaluateCondition(world: World, condition: Condition): ConditionResult {
  const scope = selectorScopeOf(world);
  const counted = readCountedCheck(condition);
  if (counted) {
    const select = (selector: Selector): NodeId[] => countedProcesses(world, scope, selector);
    return judgeCountedCheck(counted, select, (single) => evaluateCondition(world, single));
  }
  switch (condition.kind) {
    case 'leader': {
      const ids = condition.nodes && resolveSelection(scope, condition.nodes);
      return judgeLeaders(world, ids);
    }
    case 'leader !=':
      return judgeOtherLeaders(world, resolveSelection(scope, condition.nodes));
    case 'new leader':
      return judgeNewLeader(world, scope);
    case 'logs agree': {
      const difference = findLogDifference(world);
      if (difference) return conditionUnmet({ code: 'logs-differ', ...difference });
      const lone = findLoneLog(world);
      return lone ? conditionUnmet({ code: 'too-few-logs', ...lone }) : CONDITION_MET;
    }
    case 'not':
      return judgeOpposite(world, scope, condition.condition);
    case 'no leader': {
      const leader = groupIds(world.processes).reduce<ServerNode | null>(
        (found, gid) => found ?? runningLeader(world, gid),
        null,
      );
      if (leader === null) return CONDITION_MET;
      return conditionUnmet({
        code: 'leads',
        node: leader.id,
        term: leader.raft.currentTerm,
        areSomeDisconnected: world.unplugged.length > 0,
      });
    }
    case 'committed':
      return judgeCommitted(world, condition);
    case 'value':
      return judgeValue(world, holdersOf(world, scope, condition.nodes), condition.key, condition.value);
    case 'field':
      return judgeEach(selectedServers(world, condition.node), NO_SERVER, (server) => judgeField(server, condition));
    case 'amounts':
      return judgeAmounts(world, condition);
    case 'applied': {
      const index = evaluateAmount(world, condition.index);
      if (index === null) return disagreement(world, condition.index) ?? conditionUnmet({ code: 'index-has-no-value' });
      const count = serversOf(world).filter((s) => s.raft.lastApplied >= index).length;
      const holds = condition.exactly ? count === condition.servers : count >= condition.servers;
      return holds ? CONDITION_MET : conditionUnmet({ code: 'applied-by', count, wanted: condition.servers, index });
    }
    case 'terms agree': {
      const terms = serversOf({ nodes: knownNodes(world) })
        .filter((s) => s.health === 'up' && !world.unplugged.includes(s.id))
        .map((s) => s.raft.currentTerm);
      return new Set(terms).size <= 1 ? CONDITION_MET : conditionUnmet({ code: 'terms-differ', terms });
    }
    case 'voters':
    case 'learners':
    case 'witnesses':
      return judgeList(world, condition.kind, resolveSelection(scope, condition.nodes));
    case 'view':
      return judgeEach(selectedServers(world, condition.node), NO_SERVER, (server) =>
        judgeView(server, scope, condition),
      );
    case 'joint':
      return membersInUse(world, MAIN_GROUP).outgoing ? CONDITION_MET : conditionUnmet({ code: 'not-joint' });
    case 'appends once': {
      const wrong = findWrongAppend(toArray(world.operations), storedData(world), executedWrites(world));
      return wrong ? conditionUnmet(wrong) : CONDITION_MET;
    }
    case 'answered': {
      const ids = condition.clerks ? resolveSelection(scope, condition.clerks) : clerksOf(world).map((c) => c.id);
      const busy = clerksOf(world).find((c) => ids.includes(c.id) && c.pending);
      return busy ? conditionUnmet({ code: 'still-waiting', node: busy.id }) : CONDITION_MET;
    }
    case 'answer':
      return judgeEach(resolveSelector(scope, condition.clerk), NO_ANSWER, (clerk) =>
        judgeAnswer(world, clerk, condition.value),
      );
    case 'harm':
      return findHarm(world, condition.harm, condition.isStrict) ? CONDITION_MET : conditionUnmet({ code: 'no-harm' });
    case 'no violation': {
      const [worst] = sortBySeverity(world.ghost.violations);
      return worst ? conditionUnmet({ code: 'rule-broken', violation: worst }) : CONDITION_MET;
    }
    case 'violation': {
      const { violations } = world.ghost;
      const hit = condition.invariant
        ? violations.some((v) => v.invariant === condition.invariant)
        : violations.length > 0;
      return hit
        ? CONDITION_MET
        : conditionUnmet({ code: 'broken-rules', invariants: [...new Set(violations.map((v) => v.invariant))] });
    }
    case 'job done':
    case 'output matches':
      return world.job ? evaluateJobCondition(world, world.job, condition) : conditionUnmet({ code: 'no-job' });
    case 'linearizable':
      return judgeClients(world);
    case 'not linearizable': {
      const history = decideLinearizability(toArray(world.operations));
      if (history.verdict === 'unknown')
        return conditionUnmet({ code: 'too-many-orders', key: history.key, budget: history.budget });
      return history.verdict === 'illegal' ? CONDITION_MET : conditionUnmet({ code: 'linearizable' });
    }
    default:
      if (world.setup.shards > 0) return evaluateShardCondition(world, condition);
      return conditionUnmet({ code: 'no-shards' });
  }
}

/** Judges `not condition`. An answer that only seems stale, because a later request is still open, is named as such. */
function judgeOpposite(world: World, scope: SelectorScope, condition: Condition): ConditionResult {
  const result = evaluateCondition(world, condition);
  // Logs that can't be compared neither agree nor differ.
  if (!result.holds) return result.mismatch.code === 'too-few-logs' ? result : CONDITION_MET;
  const clients =
    condition.kind === 'answer' && !isDraw(condition.clerk) ? resolveSelector(scope, condition.clerk) : [];
  const open = clients.map((client) => findOpenRequest(world, client)).find(Boolean);
  return conditionUnmet(open ?? { code: 'is-true', condition: printCondition(condition) });
}

/** Returns a group's running, connected leader with the highest term. The conditions `leader` and `no leader` use this. */
export function runningLeader(world: World, gid: GroupId): ServerNode | null {
  const members = world.nodes.filter((node) => node.kind === 'server' && node.group === gid && node.health === 'up');
  return findLeaderNode(members, world.unplugged);
}

/** Checks that one of these servers leads its group. If `ids` is null, checks that every group has a leader. */
function judgeLeaders(world: World, ids: readonly NodeId[] | null): ConditionResult {
  const asked = groupsOf(world, ids);
  // Without this check, `leader = new leader` would say that there is no leader while the old one leads.
  if (asked.length === 0 && groupIds(world.processes).some((gid) => runningLeader(world, gid))) return NO_SERVER;
  const leaders = asked.map((gid) => ({ gid, leader: runningLeader(world, gid) }));
  const isGood = ({ leader }: { leader: ServerNode | null }) =>
    leader !== null && (ids === null || ids.includes(leader.id));
  if (ids === null ? leaders.every(isGood) : leaders.some(isGood)) return CONDITION_MET;
  const wrong = leaders.find((found) => !isGood(found));
  const group = wrong && asked.length > 1 ? wrong.gid : null;
  return conditionUnmet(
    wrong?.leader ? { code: 'other-leader', node: wrong.leader.id, group } : { code: 'no-leader', group },
  );
}

/** Checks that the group of each of these servers has a leader that is none of them. Without servers, any leaders will do. */
function judgeOtherLeaders(world: World, ids: readonly NodeId[]): ConditionResult {
  const asked = groupsOf(world, ids.length > 0 ? ids : null);
  return judgeEach(asked, NO_SERVER, (gid) => {
    const leader = runningLeader(world, gid);
    const group = asked.length > 1 ? gid : null;
    if (leader === null) return conditionUnmet({ code: 'no-leader', group });
    return ids.includes(leader.id) ? conditionUnmet({ code: 'other-leader', node: leader.id, group }) : CONDITION_MET;
  });
}

/** Checks that a leader has followed the old one. If the script has seen none, any leaders will do. */
function judgeNewLeader(world: World, scope: SelectorScope): ConditionResult {
  const [old] = scope.oldLeaders;
  if (!old) return judgeLeaders(world, null);
  if (resolveSelector(scope, { kind: 'new leader' }).length > 0) return CONDITION_MET;
  const leader = runningLeader(world, old.group);
  const group = world.setup.shards > 0 ? old.group : null;
  return conditionUnmet(leader ? { code: 'other-leader', node: leader.id, group } : { code: 'no-leader', group });
}

/** Returns the processes that a check counts. Spares and removed servers count only if no member is selected. */
function countedProcesses(world: World, scope: SelectorScope, selector: Selector): NodeId[] {
  const servers = selectedServers(world, selector);
  return servers.length > 0 ? servers.map(({ id }) => id) : resolveSelector(scope, selector);
}

function groupsOf({ processes }: World, ids: readonly NodeId[] | null): GroupId[] {
  return groupIds(processes).filter((gid) => ids === null || memberIds(processes, gid).some((id) => ids.includes(id)));
}

/** Checks that the voters, learners or witnesses are exactly these servers. */
function judgeList(world: World, list: MemberList, ids: readonly NodeId[]): ConditionResult {
  const leader = runningLeader(world, MAIN_GROUP);
  if (!leader) return conditionUnmet({ code: 'no-leader', group: null });
  const { outgoing, index } = leader.raft.members;
  // In the profile `etcd`, a change that is in the log isn't in use until it's applied.
  const isWaiting = unappliedChange(leader.raft, lastIndex(leader.raft.log)) !== null;
  if (outgoing || isWaiting || index > leader.raft.commitIndex) return conditionUnmet({ code: 'change-under-way' });
  const found = membersInList(leader.raft.members, list);
  return areSame(found, ids) ? CONDITION_MET : conditionUnmet({ code: 'members-are', list, members: found });
}

function areSame(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id));
}

/** Checks one server's own view of the members or of the leader. */
function judgeView(
  server: ServerNode,
  scope: SelectorScope,
  { field, op, nodes }: Extract<Condition, { kind: 'view' }>,
): ConditionResult {
  const ids = resolveSelection(scope, nodes);
  // Without this check, `n3.leader = leader` would be true while there is no leader.
  const isNobody = field === 'leader' && nodes.length > 0 && ids.length === 0;
  if (isNobody) return NO_SERVER;
  const own = viewOf(server, field);
  if (areSame(own, ids) === (op === '=')) return CONDITION_MET;
  return conditionUnmet({ code: 'field-is', node: server.id, field, value: own.join(', ') || 'none' });
}

function viewOf({ id, raft }: ServerNode, field: ServerListField): readonly NodeId[] {
  if (field !== 'leader') return field === 'members' ? allMembers(raft.members) : membersInList(raft.members, field);
  const leader = knownLeader(raft.role, id);
  return leader === null ? [] : [leader];
}

const LIST_OF = { witness: 'witnesses', voter: 'voters', learner: 'learners' } as const;
const PARTS = Object.keys(LIST_OF) as readonly (keyof typeof LIST_OF)[];

/** Returns a server's roles in its own configuration, most specific first: a witness is also a voter. A crashed server has none. */
function partsOf({ id, health, raft }: ServerNode): (keyof typeof LIST_OF)[] {
  return health === 'down' ? [] : PARTS.filter((part) => membersInList(raft.members, LIST_OF[part]).includes(id));
}

/** Checks that the client history is linearizable. An undecided check counts as false. */
function judgeClients(world: World): ConditionResult {
  const history = decideLinearizability(toArray(world.operations));
  switch (history.verdict) {
    case 'linearizable':
      return CONDITION_MET;
    case 'illegal':
      return conditionUnmet({ code: 'not-linearizable', key: history.key, piece: history.piece });
    case 'unknown':
      return conditionUnmet({ code: 'too-many-orders', key: history.key, budget: history.budget });
  }
}

function judgeCommitted(
  world: World,
  { key, value, servers }: Extract<Condition, { kind: 'committed' }>,
): ConditionResult {
  const holders = serversOf(world).filter((server) => hasCommitted(world, server, key, value));
  if (holders.length >= servers) return CONDITION_MET;
  if (holders.length === 0 && key !== null && value !== null) {
    // Several appends can make a value that none of them writes.
    const store = serversOf(world).find(
      ({ health, machine }) => health !== 'down' && machineData(machine)[key] === value,
    );
    if (store) return conditionUnmet({ code: 'no-single-write', node: store.id });
  }
  return conditionUnmet({ code: 'committed-by', servers: holders.map(({ id }) => id) });
}

/**
 * Whether a server has committed a write of this value (an opaque value if `key` is null). Compacted entries come from the
 * checks' history, because a snapshot doesn't list the writes.
 */
function hasCommitted(world: World, server: ServerNode, key: string | null, value: string | null): boolean {
  for (let i = server.raft.commitIndex; i > 0; i--) {
    const op = committedOp(world, server, i);
    if (op && writes(op, key, value) && (!isConditional(op) || succeeded(world, server, i))) return true;
  }
  return false;
}

function committedOp({ ghost }: World, { group, raft }: ServerNode, index: LogIndex): Op | undefined {
  return (entryAt(raft.log, index) ?? committedAt(ghost, group, index)?.entry)?.op;
}

/** Whether the conditional write at an index succeeded. Replays the log up to that index. */
function succeeded(world: World, server: ServerNode, index: LogIndex): boolean {
  let machine = initialMachine(world.setup, server.group);
  for (let i = 1; i <= index; i++) {
    const op = committedOp(world, server, i);
    const { state, result } = applyOp(machine, op ?? { type: 'noop' }, PAPER_RULES);
    if (i === index) return result?.ok === true;
    machine = state;
  }
  return false;
}

/** An append counts by the text that it adds. A null value is a delete, or the text that `put x none` stores. */
function writes(op: Op, key: string | null, value: string | null): boolean {
  if (key === null) return op.type === 'value' && op.value === value;
  if (addsText(op)) return op.key === key && op.value === (value ?? 'none');
  return setsKey(op, key, value) || setsKey(op, key, value ?? 'none');
}

/** Returns the servers that should have a value. A non-member counts only if it is named by id. */
function holdersOf(world: World, scope: SelectorScope, nodes: SelectorList): NodeId[] {
  const named = nodes.flatMap((selector) => (selector.kind === 'id' ? [selector.id] : []));
  return resolveSelection(scope, nodes).filter((id) => {
    const node = nodeOf(world, id);
    return named.includes(id) || node?.kind !== 'server' || !isNonMember(node);
  });
}

function judgeValue(world: World, ids: readonly NodeId[], key: string, value: string | null): ConditionResult {
  for (const id of ids) {
    const server = nodeOf(world, id);
    if (server?.kind !== 'server') return conditionUnmet({ code: 'not-a-server', node: id });
    const data = machineData(server.machine);
    const has = Object.hasOwn(data, key) ? (data[key] as string) : null;
    if (has === value) continue;
    if (server.health === 'down') return conditionUnmet({ code: 'crashed', node: id });
    return conditionUnmet({ code: 'key-is', node: id, key, value: has });
  }
  return ids.length > 0 ? CONDITION_MET : conditionUnmet({ code: 'no-such-server' });
}

function judgeField(server: ServerNode, condition: Extract<Condition, { kind: 'field' }>): ConditionResult {
  const own = readServerField(server, condition.field);
  const { id: node, health } = server;
  const part = condition.field === 'role' ? PARTS.find((one) => one === condition.value) : undefined;
  if (part !== undefined) {
    const parts = partsOf(server);
    if (parts.includes(part) === (condition.op === '=')) return CONDITION_MET;
    return conditionUnmet(
      health === 'down' ? { code: 'crashed', node } : { code: 'part-is', node, part: parts[0] ?? 'none' },
    );
  }
  const holds = comparisonHolds(own, condition.op, condition.value);
  return holds ? CONDITION_MET : conditionUnmet({ code: 'field-is', node, field: condition.field, value: own });
}
