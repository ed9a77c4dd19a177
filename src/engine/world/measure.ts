// Computes the numbers that a scenario's conditions refer to, such as counts and server fields.

import type { NodeId } from '../../model/base/ids.ts';
import { toArray } from '../../model/base/list.ts';
import { countCompleted, jobTable } from '../../model/jobs/jobTable.ts';
import { configNumber } from '../../model/kv/kv.ts';
import { NO_TRAFFIC } from '../../model/nodeBase.ts';
import { membersInUse } from '../../model/raft/group.ts';
import { memberKindOf } from '../../model/raft/members.ts';
import { followerProgress, persistedBytes } from '../../model/raft/raft.ts';
import type { Command, Selector } from '../../model/scenario/command.ts';
import type { Amount, ComparisonOperator, Quantity, ServerField } from '../../model/scenario/scenario.ts';
import { type Node, nodeOf, type ServerNode, serversOf, totalsOf, type World } from '../../model/world.ts';
import { verbatim } from '../../translations/translate.ts';
import { entryAt, lastIndex } from '../raft/log.ts';
import type { Draws } from './draws.ts';
import { resolveLinkEnd, resolveSelection, resolveSelector, type SelectorScope } from './selectors.ts';
import { evaluateShardQuantity } from './shards.ts';

type JobQuantity = Extract<Quantity, { kind: 'attempts' | 'completed' | 'parallel' | 'running' | 'tasks' | 'exits' }>;

type ServerQuantity = Extract<Quantity, { kind: 'field' | 'progress' }>;

/** One server's value of a quantity. `field` is in the syntax of scenarios. */
interface Reading {
  readonly node: NodeId;
  readonly field: string;
  readonly value: number | null;
}

/** What a check counts doesn't depend on a draw. */
const NO_DRAWS: Draws = { now: 0, ordinal: () => 0 };

/** Returns the scope in which the selectors of a condition are resolved, or those of a step's `command`. */
export function selectorScopeOf(world: World, draws: Draws = NO_DRAWS, command?: Command): SelectorScope {
  return {
    nodes: world.nodes,
    setup: world.setup,
    draws,
    isTakingOut: command?.type === 'crash' || command?.type === 'pause' || command?.type === 'disconnect',
    unplugged: world.unplugged,
    names: world.director.names,
    oldLeaders: world.director.oldLeaders,
  };
}

/** Returns a server's field by its scenario name. votedFor is `none` if the server has not voted. */
export function readServerField(server: ServerNode, field: ServerField): number | string {
  const { raft } = server;
  switch (field) {
    case 'role':
      return server.health === 'down' ? 'down' : raft.role.kind;
    case 'votedFor':
      return raft.votedFor ?? 'none';
    case 'config':
      return configNumber(server.machine);
    case 'lastIndex':
      return lastIndex(raft.log);
    case 'snapshotIndex':
      return raft.snapshot?.lastIncludedIndex ?? 0;
    default:
      return raft[field];
  }
}

/** Returns a sum of quantities, or null if one doesn't exist now (an unknown server or name, or servers that disagree). */
export function evaluateAmount(world: World, amount: Amount): number | null {
  let sum = 0;
  for (const { factor, quantity } of amount) {
    const value = measureOne(world, quantity);
    if (value === null) return null;
    sum += factor * value;
  }
  return sum;
}

function measureOne(world: World, quantity: Quantity): number | null {
  switch (quantity.kind) {
    case 'number':
      return quantity.value;
    case 'now':
      return world.now;
    case 'name': {
      const kept = world.director.names[quantity.name];
      return typeof kept === 'number' ? kept : null;
    }
    case 'calls':
    case 'answers':
    case 'open': {
      const clerks = quantity.clerks && resolveSelection(selectorScopeOf(world), quantity.clerks);
      const wanted = (o: { returnedAt: number | null }) =>
        quantity.kind === 'calls' || (quantity.kind === 'answers') === (o.returnedAt !== null);
      return toArray(world.operations).filter((o) => wanted(o) && (!clerks || clerks.includes(o.clerk))).length;
    }
    case 'in-flight': {
      const { end } = quantity;
      if (end === null) return world.bus.length;
      const ids = resolveLinkEnd(selectorScopeOf(world), end.nodes);
      return world.bus.filter(({ from, to }) => ids.includes(end.word === 'of' ? from : to)).length;
    }
    case 'copies':
      return countCopies(world, quantity);
    case 'count':
      return resolveSelection(selectorScopeOf(world), quantity.nodes).length;
    case 'field':
    case 'progress': {
      const [first, ...others] = readEach(world, quantity);
      return first && others.every(({ value }) => value === first.value) ? first.value : null;
    }
    case 'state':
      return largest(world, resolveSelection(selectorScopeOf(world), quantity.nodes), (s) =>
        persistedBytes(s.raft.log),
      );
    case 'snapshotSize':
      return largest(
        world,
        resolveSelection(selectorScopeOf(world), quantity.nodes),
        (s) => s.raft.snapshot?.bytes ?? 0,
      );
    case 'stored':
      return resolveSelection(selectorScopeOf(world), quantity.nodes).reduce(
        (sum, id) => sum + storedBytes(nodeOf(world, id)),
        0,
      );
    case 'sent':
    case 'received':
      return resolveLinkEnd(selectorScopeOf(world), quantity.nodes).reduce(
        (sum, id) => sum + trafficOf(world, id, quantity),
        0,
      );
    case 'attempts':
    case 'completed':
    case 'parallel':
    case 'running':
    case 'exits':
      return measureJob(world, quantity, []);
    case 'tasks':
      return measureJob(world, quantity, resolveSelection(selectorScopeOf(world), quantity.nodes));
    case 'config':
    case 'moved':
    case 'owned':
    case 'owner':
      return world.setup.shards > 0 ? evaluateShardQuantity(world, quantity) : null;
    default:
      return totalsOf(world)[quantity.kind];
  }
}

/** Returns the servers whose fields a selector means. Beside members, a spare or a removed server counts only if it's named. */
export function selectedServers(world: World, selector: Selector): ServerNode[] {
  const servers = resolveSelector(selectorScopeOf(world), selector)
    .map((id) => nodeOf(world, id))
    .filter((node) => node?.kind === 'server');
  if (servers.length === 1 || selector.kind === 'name') return servers;
  const members = servers.filter(({ id, group }) => memberKindOf(membersInUse(world, group), id) !== 'none');
  return members.length > 0 ? members : servers;
}

/** Whether each server has its own value of the quantity. */
export const isPerServer = (quantity: Quantity): quantity is ServerQuantity =>
  quantity.kind === 'field' || quantity.kind === 'progress';

/** Returns the quantity's value for each selected server, or for each peer of each selected leader. */
export function readEach(world: World, quantity: ServerQuantity): Reading[] {
  return selectedServers(world, quantity.node).flatMap((server): Reading[] => {
    if (quantity.kind === 'field') {
      const value = readServerField(server, quantity.field);
      return [{ node: server.id, field: quantity.field, value: typeof value === 'number' ? value : null }];
    }
    return selectedServers(world, quantity.peer).map((peer) => ({
      node: server.id,
      field: verbatim`${quantity.field} for ${peer.id}`,
      value: followerProgress(server.raft.role, peer.id)?.[quantity.field] ?? null,
    }));
  });
}

/** Returns a quantity of the MapReduce job, or 0 without a job. `ids` are the selected processes. */
function measureJob(world: World, quantity: JobQuantity, ids: readonly NodeId[]): number {
  const { tally } = world;
  switch (quantity.kind) {
    case 'completed':
      return countCompleted(jobTable(world))[quantity.task];
    case 'exits':
      return tally.exits;
    case 'tasks':
      return ids.reduce((sum, id) => sum + (tally.ended[id] ?? 0), 0);
    case 'running':
      return tally.running.filter(({ task }) => task.kind === quantity.task).length;
    default:
      return tally[quantity.kind][quantity.task];
  }
}

function countCopies(world: World, { index, term, on }: Extract<Quantity, { kind: 'copies' }>): number {
  const ids = on && resolveSelection(selectorScopeOf(world), on);
  const servers = serversOf(world).filter(({ id }) => !ids || ids.includes(id));
  const stored = servers.flatMap(({ raft }) => entryAt(raft.log, index) ?? []);
  const sent = (on ? [] : world.bus).flatMap(({ message }) =>
    message.type === 'AppendEntries' ? message.entries : [],
  );
  return [...stored, ...sent].filter((entry) => entry.index === index && entry.term === (term ?? entry.term)).length;
}

function trafficOf(world: World, id: NodeId, { kind, what }: Extract<Quantity, { what: string }>): number {
  const traffic = nodeOf(world, id) ?? NO_TRAFFIC;
  if (what === 'bytes') return traffic.sentBytes;
  if (what === 'requests') return kind === 'sent' ? traffic.sentRequests : traffic.receivedRequests;
  return kind === 'sent' ? traffic.sent : traffic.received;
}

function storedBytes(node: Node | undefined): number {
  if (node?.kind !== 'server') return 0;
  return persistedBytes(node.raft.log) + (node.raft.snapshot?.bytes ?? 0);
}

function largest(world: World, ids: readonly NodeId[], size: (server: ServerNode) => number): number {
  return serversOf(world)
    .filter((s) => ids.includes(s.id))
    .reduce((max, s) => Math.max(max, size(s)), 0);
}

/** Applies a comparison operator to two numbers or two strings. */
export function comparisonHolds(left: number | string, op: ComparisonOperator, right: number | string): boolean {
  switch (op) {
    case '=':
      return left === right;
    case '!=':
      return left !== right;
    case '<':
      return left < right;
    case '<=':
      return left <= right;
    case '>':
      return left > right;
    case '>=':
      return left >= right;
  }
}
