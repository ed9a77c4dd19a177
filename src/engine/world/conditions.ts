// Decides whether a condition of a scenario holds in a world, and if not, says why.

import type { MemberList, Selection } from '../../model/command.ts';
import { committedAt } from '../../model/ghost.ts';
import { membersInUse } from '../../model/group.ts';
import type { GroupId, LogIndex, NodeId } from '../../model/ids.ts';
import { bySeverity } from '../../model/invariants.ts';
import { dataOf, type Op } from '../../model/kv.ts';
import { at, toArray } from '../../model/list.ts';
import { everyone } from '../../model/members.ts';
import { groupIds, memberIds } from '../../model/processes.ts';
import { knownLeader } from '../../model/raft.ts';
import type { Comparison, Condition, ViewField } from '../../model/scenario.ts';
import { CLUSTER } from '../../model/setup.ts';
import { clerksOf, nodeOf, type Operation, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { opText } from '../../wording/op.ts';
import { listed } from '../../wording/richText.ts';
import { judgeHistory } from '../history/linearizability.ts';
import { applyOp, initialMachine } from '../machine/machine.ts';
import { isOutside } from '../process/server.ts';
import { entryAt } from '../raft/log.ts';
import { PAPER } from '../raft/rules.ts';
import { findWrongAppend } from './appends.ts';
import { judgeJob } from './judgeJob.ts';
import { compares, fieldOf, measure, sceneOf, storedData } from './measure.ts';
import { leaderOf, listIn, resolve, resolveAll, type Scene } from './selectors.ts';
import { judgeShards } from './shards.ts';

/** Whether a condition holds. If not, `instead` says what is true instead: a clause that can follow "but". */
export type Judgement = { readonly holds: true } | { readonly holds: false; readonly instead: string };

const HOLDS: Judgement = { holds: true };

function unless(fact: boolean, instead: string): Judgement {
  return fact ? HOLDS : { holds: false, instead };
}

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
      const connected = world.unplugged.length > 0 ? ' is connected and' : ''; // the others don't count
      return unless(leader === null, `${leader?.id}${connected} leads term ${leader?.raft.currentTerm}`);
    }
    case 'committed': {
      const holders = serversOf(world).filter((s) => hasCommitted(world, s, condition.key, condition.value));
      return unless(
        holders.length >= condition.servers,
        `${holders.length === 0 ? 'no server has' : `only ${listed(holders.map((s) => s.id))} ${holders.length === 1 ? 'has' : 'have'}`} committed it`,
      );
    }
    case 'value':
      return judgeValue(world, holdersOf(world, scene, condition.nodes), condition.key, condition.value);
    case 'field':
      return judgeField(world, resolve(scene, condition.node)[0], condition);
    case 'amounts': {
      const [left, right] = [measure(world, condition.left), measure(world, condition.right)];
      if (left === null || right === null) return { holds: false, instead: noValue(condition) };
      return unless(compares(left, condition.op, right), comparedText(left, condition.op, right));
    }
    case 'applied': {
      const index = measure(world, condition.index);
      if (index === null) return { holds: false, instead: 'the index has no value now' };
      const count = serversOf(world).filter((s) => s.raft.lastApplied >= index).length;
      const holds = condition.exactly ? count === condition.servers : count >= condition.servers;
      const only = count < condition.servers && count > 0 ? 'only ' : '';
      return unless(
        holds,
        `${only}${count || 'no'} ${count === 1 ? 'server has' : 'servers have'} applied entry ${index}`,
      );
    }
    case 'terms agree': {
      const terms = serversOf(world)
        .filter((s) => s.health === 'up' && !world.unplugged.includes(s.id))
        .map((s) => s.raft.currentTerm);
      return unless(new Set(terms).size <= 1, `the terms are ${listed(terms.map(String))}`);
    }
    case 'voters':
    case 'learners':
    case 'witnesses':
      return judgeList(world, condition.kind, resolveAll(scene, condition.nodes));
    case 'view':
      return judgeView(world, scene, condition);
    case 'joint':
      return unless(membersInUse(world, CLUSTER).outgoing !== undefined, 'no change by joint consensus is under way');
    case 'appends once': {
      const wrong = findWrongAppend(toArray(world.operations), storedData(world));
      return unless(wrong === null, wrong ?? '');
    }
    case 'answered': {
      const ids = condition.clerks ? resolveAll(scene, condition.clerks) : clerksOf(world).map((c) => c.id);
      const busy = clerksOf(world).find((c) => ids.includes(c.id) && c.pending);
      return unless(!busy, `${busy?.id} is still waiting for an answer`);
    }
    case 'answer': {
      const [clerk] = resolve(scene, condition.clerk);
      return judgeAnswer(lastAnswered(world, clerk), condition.value);
    }
    case 'no violation': {
      const [worst] = bySeverity(world.ghost.violations);
      return unless(!worst, `${worst?.invariant} was broken at step ${worst?.step}: ${worst?.detail}`);
    }
    case 'violation': {
      const { violations } = world.ghost;
      const hit = condition.invariant
        ? violations.some((v) => v.invariant === condition.invariant)
        : violations.length > 0;
      return unless(
        hit,
        violations.length === 0
          ? 'no rule was broken'
          : `only ${listed([...new Set(violations.map((v) => v.invariant))])} was broken`,
      );
    }
    case 'job done':
    case 'output matches':
      return world.job ? judgeJob(world, world.job, condition) : { holds: false, instead: 'there is no job' };
    case 'linearizable':
      return judgeClients(world);
    case 'not linearizable': {
      const history = judgeHistory(toArray(world.operations));
      if (history.verdict === 'unknown') return { holds: false, instead: history.reason };
      return unless(history.verdict === 'illegal', 'one order of the requests explains all answers');
    }
    default:
      if (world.setup.shards > 0) return judgeShards(world, condition);
      return { holds: false, instead: 'there are no shards (the setup line “shards 10” makes some)' };
  }
}

function noValue({ left, right }: Extract<Condition, { kind: 'amounts' }>): string {
  const isOfLeader = [...left, ...right].some(({ quantity }) => quantity.kind === 'progress');
  return isOfLeader ? 'only a leader has a nextIndex and a matchIndex for the others' : 'one side has no value now';
}

/** `it is 3, not at least 4`. */
function comparedText(left: number, op: Comparison, right: number): string {
  return op === '!=' ? `both are ${left}` : `it is ${left}, not ${WANTED[op]}${right}`;
}

const WANTED = { '=': '', '<': 'less than ', '<=': 'at most ', '>': 'more than ', '>=': 'at least ' } as const;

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
  const group = wrong && asked.length > 1 ? `group ${wrong.gid}` : null;
  if (wrong?.leader) return { holds: false, instead: `the leader${group ? ` of ${group}` : ''} is ${wrong.leader.id}` };
  return { holds: false, instead: group ? `${group} has no leader` : 'there is no leader' };
}

/** Are these the voters (learners, witnesses), and no others? */
function judgeList(world: World, list: MemberList, ids: readonly NodeId[]): Judgement {
  const leader = runningLeader(world, CLUSTER);
  if (!leader) return { holds: false, instead: 'there is no leader' };
  const { outgoing, index } = leader.raft.members;
  if (outgoing || index > leader.raft.commitIndex) return { holds: false, instead: 'a change is still under way' };
  const found = listIn(leader.raft.members, list);
  return unless(areSame(found, ids), found.length === 0 ? `there are no ${list}` : `the ${list} are ${listed(found)}`);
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
  if (server?.kind !== 'server' || isNobody) return { holds: false, instead: 'there is no such server now' };
  const own = viewOf(server, field);
  return unless(areSame(own, ids) === (op === '='), `${id}.${field} is ${own.join(', ') || 'none'}`);
}

function viewOf({ id, raft }: ServerNode, field: ViewField): readonly NodeId[] {
  if (field !== 'leader') return field === 'members' ? everyone(raft.members) : listIn(raft.members, field);
  const leader = knownLeader(raft.role, id);
  return leader === null ? [] : [leader];
}

/** The words for a server's part in its own configuration, the most exact first. One that has crashed is only `down`. */
function partWords({ id, health, raft }: ServerNode): string[] {
  if (health === 'down') return [];
  const lists = { witness: 'witnesses', voter: 'voters', learner: 'learners' } as const;
  return Object.entries(lists).flatMap(([word, list]) => (listIn(raft.members, list).includes(id) ? [word] : []));
}

/** Can what the clients saw be explained by one store? A verdict that cannot be reached is not a good one. */
function judgeClients(world: World): Judgement {
  const history = judgeHistory(toArray(world.operations));
  switch (history.verdict) {
    case 'linearizable':
      return HOLDS;
    case 'illegal': {
      const piece = history.piece.map((o) => `${o.clerk} ${opText(o.op)}`).join(', ');
      return { holds: false, instead: `no order of these requests for ${history.key} explains the answers: ${piece}` };
    }
    case 'unknown':
      return { holds: false, instead: history.reason };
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
    if (server?.kind !== 'server') return { holds: false, instead: `${id} is not a server` };
    const data = dataOf(server.machine);
    const has = Object.hasOwn(data, key) ? (data[key] as string) : null;
    if (has === value) continue;
    if (server.health === 'down') return { holds: false, instead: `${id} has crashed` };
    return { holds: false, instead: has === null ? `${id} has no key ${key}` : `${id} has ${key}=${has}` };
  }
  return unless(ids.length > 0, 'there is no such server');
}

function judgeField(world: World, id: NodeId | undefined, condition: Extract<Condition, { kind: 'field' }>): Judgement {
  const server = id ? nodeOf(world, id) : undefined;
  if (server?.kind !== 'server') return { holds: false, instead: 'there is no such server now' };
  const own = fieldOf(server, condition.field);
  if (condition.field === 'role' && ['voter', 'learner', 'witness'].includes(String(condition.value))) {
    const words = partWords(server);
    const part = words[0] ? `is a ${words[0]}, as far as it knows` : 'isn’t a member, as far as it knows';
    const holds = words.includes(String(condition.value)) === (condition.op === '=');
    return unless(holds, `${server.id} ${server.health === 'down' ? 'has crashed' : part}`);
  }
  const holds = compares(own, condition.op, condition.value);
  return unless(holds, `${server.id}.${condition.field} is ${own}`);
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
  if (!operation?.result) return { holds: false, instead: 'it hasn’t got an answer yet' };
  const { op, result } = operation;
  const refusal = op.type === 'vput' ? result.value : 'refused';
  const answer = op.type === 'get' || op.type === 'append' ? result.value : result.ok ? 'ok' : refusal;
  return unless(answer === value, `the answer was ${answer === null ? 'none' : answer}`);
}
