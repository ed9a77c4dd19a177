// Decides whether a condition of a scenario holds in a world, and if not, says why.
import type { MemberList, Selection } from '../../model/command.ts';
import { committedAt } from '../../model/ghost.ts';
import { membersInUse } from '../../model/group.ts';
import type { GroupId, LogIndex, NodeId } from '../../model/ids.ts';
import { bySeverity } from '../../model/invariants.ts';
import { dataOf, type Op } from '../../model/kv.ts';
import { at, toArray } from '../../model/list.ts';
import { everyone } from '../../model/members.ts';
import type { Operation } from '../../model/operation.ts';
import { groupIds, memberIds } from '../../model/processes.ts';
import { knownLeader } from '../../model/raft.ts';
import type { Condition, ViewField } from '../../model/scenario.ts';
import { CLUSTER } from '../../model/setup.ts';
import { clerksOf, nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { judgeHistory } from '../history/linearizability.ts';
import { applyOp, initialMachine } from '../machine/machine.ts';
import { isOutside } from '../process/server.ts';
import { entryAt } from '../raft/log.ts';
import { PAPER } from '../raft/rules.ts';
import { findWrongAppend } from './appends.ts';
import { judgeJob } from './judgeJob.ts';
import { HOLDS, type Judgement, unmet } from './judgement.ts';
import { compares, fieldOf, measure, sceneOf, storedData } from './measure.ts';
import { leaderOf, listIn, resolve, resolveAll, type Scene } from './selectors.ts';
import { judgeShards } from './shards.ts';

/** Judges a condition on a world as it is. */
export function judge(world: World, condition: Condition): Judgement {
  const scene = sceneOf(world);
  switch (condition.kind) {
    case 'leader': {
      const ids = condition.nodes && resolveAll(scene, condition.nodes);
      return judgeLeaders(world, ids);
    }
    case 'no leader': {
      const leader = groupIds(world.processes).reduce<ServerNode | null>(
        (found, gid) => found ?? runningLeader(world, gid),
        null,
      );
      if (leader === null) return HOLDS;
      return unmet({
        code: 'leads',
        node: leader.id,
        term: leader.raft.currentTerm,
        areSomeDisconnected: world.unplugged.length > 0,
      });
    }
    case 'committed': {
      const holders = serversOf(world).filter((s) => hasCommitted(world, s, condition.key, condition.value));
      return holders.length >= condition.servers
        ? HOLDS
        : unmet({ code: 'committed-by', servers: holders.map(({ id }) => id) });
    }
    case 'value':
      return judgeValue(world, holdersOf(world, scene, condition.nodes), condition.key, condition.value);
    case 'field':
      return judgeField(world, resolve(scene, condition.node)[0], condition);
    case 'amounts': {
      const [left, right] = [measure(world, condition.left), measure(world, condition.right)];
      if (left === null || right === null) return noValue(condition);
      return compares(left, condition.op, right) ? HOLDS : unmet({ code: 'compared', left, op: condition.op, right });
    }
    case 'applied': {
      const index = measure(world, condition.index);
      if (index === null) return unmet({ code: 'index-has-no-value' });
      const count = serversOf(world).filter((s) => s.raft.lastApplied >= index).length;
      const holds = condition.exactly ? count === condition.servers : count >= condition.servers;
      return holds ? HOLDS : unmet({ code: 'applied-by', count, wanted: condition.servers, index });
    }
    case 'terms agree': {
      const terms = serversOf(world)
        .filter((s) => s.health === 'up' && !world.unplugged.includes(s.id))
        .map((s) => s.raft.currentTerm);
      return new Set(terms).size <= 1 ? HOLDS : unmet({ code: 'terms-differ', terms });
    }
    case 'voters':
    case 'learners':
    case 'witnesses':
      return judgeList(world, condition.kind, resolveAll(scene, condition.nodes));
    case 'view':
      return judgeView(world, scene, condition);
    case 'joint':
      return membersInUse(world, CLUSTER).outgoing ? HOLDS : unmet({ code: 'not-joint' });
    case 'appends once': {
      const wrong = findWrongAppend(toArray(world.operations), storedData(world));
      return wrong ? unmet(wrong) : HOLDS;
    }
    case 'answered': {
      const ids = condition.clerks ? resolveAll(scene, condition.clerks) : clerksOf(world).map((c) => c.id);
      const busy = clerksOf(world).find((c) => ids.includes(c.id) && c.pending);
      return busy ? unmet({ code: 'still-waiting', node: busy.id }) : HOLDS;
    }
    case 'answer': {
      const [clerk] = resolve(scene, condition.clerk);
      return judgeAnswer(lastAnswered(world, clerk), condition.value);
    }
    case 'no violation': {
      const [worst] = bySeverity(world.ghost.violations);
      return worst ? unmet({ code: 'rule-broken', violation: worst }) : HOLDS;
    }
    case 'violation': {
      const { violations } = world.ghost;
      const hit = condition.invariant
        ? violations.some((v) => v.invariant === condition.invariant)
        : violations.length > 0;
      return hit
        ? HOLDS
        : unmet({ code: 'broken-rules', invariants: [...new Set(violations.map((v) => v.invariant))] });
    }
    case 'job done':
    case 'output matches':
      return world.job ? judgeJob(world, world.job, condition) : unmet({ code: 'no-job' });
    case 'linearizable':
      return judgeClients(world);
    case 'not linearizable': {
      const history = judgeHistory(toArray(world.operations));
      if (history.verdict === 'unknown')
        return unmet({ code: 'too-many-orders', key: history.key, budget: history.budget });
      return history.verdict === 'illegal' ? HOLDS : unmet({ code: 'linearizable' });
    }
    default:
      if (world.setup.shards > 0) return judgeShards(world, condition);
      return unmet({ code: 'no-shards' });
  }
}

function noValue({ left, right }: Extract<Condition, { kind: 'amounts' }>): Judgement {
  const isOfLeader = [...left, ...right].some(({ quantity }) => quantity.kind === 'progress');
  return unmet({ code: isOfLeader ? 'progress-needs-leader' : 'side-has-no-value' });
}

/** The server that leads a group as `leader` and `no leader` mean it: it runs and is connected; of several the one of the highest term. */
function runningLeader(world: World, gid: GroupId): ServerNode | null {
  const members = serversOf(world).filter(({ group, health }) => group === gid && health === 'up');
  return leaderOf(members, world.unplugged);
}

/** Does one of these servers lead its group? With null: does each group have a leader? */
function judgeLeaders(world: World, ids: readonly NodeId[] | null): Judgement {
  const asked = groupIds(world.processes).filter(
    (gid) => ids === null || memberIds(world.processes, gid).some((id) => ids.includes(id)),
  );
  const leaders = asked.map((gid) => ({ gid, leader: runningLeader(world, gid) }));
  const isGood = ({ leader }: { leader: ServerNode | null }) =>
    leader !== null && (ids === null || ids.includes(leader.id));
  if (ids === null ? leaders.every(isGood) : leaders.some(isGood)) return HOLDS;
  const wrong = leaders.find((found) => !isGood(found));
  const group = wrong && asked.length > 1 ? wrong.gid : null;
  return unmet(wrong?.leader ? { code: 'other-leader', node: wrong.leader.id, group } : { code: 'no-leader', group });
}

/** Are these the voters (learners, witnesses), and no others? */
function judgeList(world: World, list: MemberList, ids: readonly NodeId[]): Judgement {
  const leader = runningLeader(world, CLUSTER);
  if (!leader) return unmet({ code: 'no-leader', group: null });
  const { outgoing, index } = leader.raft.members;
  if (outgoing || index > leader.raft.commitIndex) return unmet({ code: 'change-under-way' });
  const found = listIn(leader.raft.members, list);
  return areSame(found, ids) ? HOLDS : unmet({ code: 'members-are', list, members: found });
}

function areSame(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id));
}

/** Does a server believe this of the members, or of the leader? */
function judgeView(
  world: World,
  scene: Scene,
  { node, field, op, nodes }: Extract<Condition, { kind: 'view' }>,
): Judgement {
  const [id] = resolve(scene, node);
  const server = id ? nodeOf(world, id) : undefined;
  const ids = resolveAll(scene, nodes);
  // Otherwise, `n3.leader = leader` would hold while there is none.
  const isNobody = field === 'leader' && nodes.length > 0 && ids.length === 0;
  if (server?.kind !== 'server' || isNobody) return unmet({ code: 'no-such-server-now' });
  const own = viewOf(server, field);
  if (areSame(own, ids) === (op === '=')) return HOLDS;
  return unmet({ code: 'field-is', node: server.id, field, value: own.join(', ') || 'none' });
}

function viewOf({ id, raft }: ServerNode, field: ViewField): readonly NodeId[] {
  if (field !== 'leader') return field === 'members' ? everyone(raft.members) : listIn(raft.members, field);
  const leader = knownLeader(raft.role, id);
  return leader === null ? [] : [leader];
}

const LIST_OF = { witness: 'witnesses', voter: 'voters', learner: 'learners' } as const;
const PARTS = Object.keys(LIST_OF) as readonly (keyof typeof LIST_OF)[];

/** What a server is in its own configuration, the most exact first: a witness is a voter, too. One that has crashed is only `down`. */
function partsOf({ id, health, raft }: ServerNode): (keyof typeof LIST_OF)[] {
  return health === 'down' ? [] : PARTS.filter((part) => listIn(raft.members, LIST_OF[part]).includes(id));
}

/** Can what the clients saw be explained by one store? A verdict that cannot be reached is not a good one. */
function judgeClients(world: World): Judgement {
  const history = judgeHistory(toArray(world.operations));
  switch (history.verdict) {
    case 'linearizable':
      return HOLDS;
    case 'illegal':
      return unmet({ code: 'not-linearizable', key: history.key, piece: history.piece });
    case 'unknown':
      return unmet({ code: 'too-many-orders', key: history.key, budget: history.budget });
  }
}

/**
 * Has a server committed a write of the value (to the key; or as an opaque value)? What its snapshot covers is read from what the
 * checks remember: a snapshot tells what the writes led to, not which they were.
 */
function hasCommitted(world: World, server: ServerNode, key: string | null, value: string): boolean {
  for (let i = server.raft.commitIndex; i > 0; i--) {
    const op = committedOp(world, server, i);
    if (op && writes(op, key, value) && (!isConditional(op) || succeeded(world, server, i))) return true;
  }
  return false;
}

function committedOp({ ghost }: World, { group, raft }: ServerNode, index: LogIndex): Op | undefined {
  return (entryAt(raft.log, index) ?? committedAt(ghost, group, index)?.entry)?.op;
}

/** Writes only if the key has the expected value or version. */
const isConditional = ({ type }: Op) => type === 'cas' || type === 'vput';

/** Whether the write at an index found what it expected: the entries up to it are applied again. */
function succeeded(world: World, server: ServerNode, index: LogIndex): boolean {
  let machine = initialMachine(world.setup, server.group);
  for (let i = 1; i <= index; i++) {
    const op = committedOp(world, server, i);
    const { state, result } = applyOp(machine, op ?? { type: 'noop' }, PAPER);
    if (i === index) return result?.ok === true;
    machine = state;
  }
  return false;
}

function writes(op: Op, key: string | null, value: string): boolean {
  if (key === null) return op.type === 'value' && op.value === value;
  const isWrite = op.type === 'put' || op.type === 'append' || op.type === 'cas' || op.type === 'vput';
  return isWrite && op.key === key && op.value === value;
}

/** Who should have a value. A server that isn't a member has none, so it counts only if it's named. */
function holdersOf(world: World, scene: Scene, nodes: Selection): NodeId[] {
  const named = nodes.flatMap((selector) => (selector.kind === 'id' ? [selector.id] : []));
  return resolveAll(scene, nodes).filter((id) => {
    const node = nodeOf(world, id);
    return named.includes(id) || node?.kind !== 'server' || !isOutside(node);
  });
}

function judgeValue(world: World, ids: readonly NodeId[], key: string, value: string | null): Judgement {
  for (const id of ids) {
    const server = nodeOf(world, id);
    if (server?.kind !== 'server') return unmet({ code: 'not-a-server', node: id });
    const data = dataOf(server.machine);
    const has = Object.hasOwn(data, key) ? (data[key] as string) : null;
    if (has === value) continue;
    if (server.health === 'down') return unmet({ code: 'crashed', node: id });
    return unmet({ code: 'key-is', node: id, key, value: has });
  }
  return ids.length > 0 ? HOLDS : unmet({ code: 'no-such-server' });
}

function judgeField(world: World, id: NodeId | undefined, condition: Extract<Condition, { kind: 'field' }>): Judgement {
  const server = id ? nodeOf(world, id) : undefined;
  if (server?.kind !== 'server') return unmet({ code: 'no-such-server-now' });
  const own = fieldOf(server, condition.field);
  const { id: node, health } = server;
  const part = condition.field === 'role' ? PARTS.find((one) => one === condition.value) : undefined;
  if (part !== undefined) {
    const parts = partsOf(server);
    if (parts.includes(part) === (condition.op === '=')) return HOLDS;
    return unmet(health === 'down' ? { code: 'crashed', node } : { code: 'part-is', node, part: parts[0] ?? 'none' });
  }
  const holds = compares(own, condition.op, condition.value);
  return holds ? HOLDS : unmet({ code: 'field-is', node, field: condition.field, value: own });
}

/** The latest call of a clerk that has been answered. */
function lastAnswered({ operations }: World, clerk: NodeId | undefined): Operation | undefined {
  for (let i = operations.size - 1; i >= 0; i--) {
    const operation = at(operations, i);
    if (operation?.clerk === clerk && operation?.result) return operation;
  }
  return undefined;
}

function judgeAnswer(operation: Operation | undefined, value: string | null): Judgement {
  if (!operation?.result) return unmet({ code: 'no-answer-yet' });
  const { op, result } = operation;
  const refusal = op.type === 'vput' ? result.value : 'refused';
  const answer = op.type === 'get' || op.type === 'append' ? result.value : result.ok ? 'ok' : refusal;
  return answer === value ? HOLDS : unmet({ code: 'answer-was', answer: answer ?? 'none' });
}
