// Resolves selectors such as `leader` or `any 2 servers` to process ids, for the simulation and for a user's cluster.

import type { NodeId } from '../../model/base/ids.ts';
import { allVoters, type Configuration, memberKindOf } from '../../model/raft/members.ts';
import { majority } from '../../model/raft/quorum.ts';
import type { MemberList, Selector, SelectorList } from '../../model/scenario/command.ts';
import { baseSelector, isDraw, isShare } from '../../model/scenario/commandTargets.ts';
import type { Node, ServerNode } from '../../model/world.ts';

export interface SelectableNode {
  readonly id: NodeId;
  readonly kind: Node['kind'];
  readonly health?: ServerNode['health'];
  readonly group?: ServerNode['group'];
}

/**
 * Picks `count` ids at random. `salt` tells different draws at the same moment apart. An id with a higher `reluctance`
 * is taken only if too few others are left.
 */
export type DrawSome = (
  ids: readonly NodeId[],
  count: number,
  salt: string,
  reluctance?: (id: NodeId) => number,
) => NodeId[];

/** All that selectors need to know about a cluster at one moment. */
export interface SelectorView<Server extends SelectableNode> {
  readonly nodes: readonly SelectableNode[];
  /** The servers among `nodes`, without hidden spares. */
  readonly servers: readonly Server[];
  readonly unplugged: readonly NodeId[];
  readonly names: Readonly<Record<string, number | readonly NodeId[]>>;
  /** Returns the server that `leader` means. Several servers may think that they lead. */
  readonly leaderAmong: (servers: readonly Server[]) => Server | null;
  /** These two return the servers that `old leader` and `new leader` mean. */
  readonly oldLeaderAmong: (servers: readonly Server[]) => Server | null;
  readonly newLeaderAmong: (servers: readonly Server[]) => Server | null;
  readonly leads: (server: Server) => boolean;
  /** Returns the configuration of the server's group. */
  readonly membersOf: (server: Server) => Configuration;
  readonly lastIndexOf: (server: Server) => number;
  readonly drawSome: DrawSome;
  /** Whether the command is `crash`, `pause` or `disconnect`, which would be wasted on a server that is out already. */
  readonly isTakingOut?: boolean;
  /** What `any` passes over, because it's at the other end of the link. */
  readonly otherEnd?: readonly NodeId[];
  /** Whether `all` includes the clients, as it does at the end of a link. */
  readonly isLinkEnd?: true;
}

/** Returns a configuration's voters, learners or witnesses. During joint consensus, voters include the old voters. */
export function membersInList(members: Configuration, list: MemberList): readonly NodeId[] {
  return list === 'voters' ? allVoters(members) : (members[list] ?? []);
}

const idOrNone = (node: SelectableNode | null): NodeId[] => (node ? [node.id] : []);

function narrowToGroup<S extends SelectableNode>(view: SelectorView<S>, group: ServerNode['group']): SelectorView<S> {
  const nodes = view.servers.filter((server) => server.group === group);
  return { ...view, nodes, servers: nodes };
}

/** Draws the voters that `own` still lacks to be a majority or a minority. It leaves out the ids in `taken`. */
function fillShare<S extends SelectableNode>(
  view: SelectorView<S>,
  share: Selector,
  own: readonly NodeId[],
  taken: readonly NodeId[],
): NodeId[] {
  if (share.kind === 'of') return fillShare(narrowToGroup(view, share.group), share.of, own, taken);
  const voters = view.servers.filter((server) => view.membersOf(server).voters.includes(server.id)).map(({ id }) => id);
  const quorum = majority(voters.length);
  const size = share.kind === 'majority' ? quorum : voters.length - quorum;
  const lacking = size - voters.filter((id) => own.includes(id)).length;
  const free = voters.filter((id) => !own.includes(id) && !taken.includes(id));
  return view.drawSome(free, Math.max(0, lacking), share.kind);
}

/** Returns the ids that a selector matches. `rest` and `any` leave out the ids in `taken`. */
export function selectIds<S extends SelectableNode>(
  view: SelectorView<S>,
  selector: Selector,
  taken: readonly NodeId[] = [],
): NodeId[] {
  const { servers } = view;
  // `up`, `down`, `connected` and `disconnected` also match workers.
  const hosts = view.nodes.filter((n) => n.kind === 'server' || n.kind === 'worker');
  const isKnown = (node: SelectableNode) => node.kind === 'worker' || servers.some(({ id }) => id === node.id);
  const ids = (nodes: readonly SelectableNode[]) => nodes.map((n) => n.id);
  switch (selector.kind) {
    case 'id':
      return view.nodes.some((n) => n.id === selector.id) ? [selector.id] : [];
    case 'leader':
      return idOrNone(view.leaderAmong(servers));
    case 'old leader':
      return idOrNone(view.oldLeaderAmong(servers));
    case 'new leader':
      return idOrNone(view.newLeaderAmong(servers));
    case 'leaders':
      return ids(servers.filter((s) => s.health !== 'down' && view.leads(s)));
    case 'followers':
      return ids(servers.filter((s) => s.health !== 'down' && !view.leads(s)));
    case 'servers':
      return ids(servers);
    case 'voters':
    case 'learners':
    case 'witnesses': {
      const list = selector.kind;
      return ids(servers.filter((s) => membersInList(view.membersOf(s), list).includes(s.id)));
    }
    case 'clerks':
      return ids(view.nodes.filter((n) => n.kind === 'clerk'));
    case 'workers':
      return ids(view.nodes.filter((n) => n.kind === 'worker'));
    case 'coordinator':
    case 'store':
      return ids(view.nodes.filter((n) => n.kind === selector.kind));
    case 'all':
      return ids(view.nodes.filter((n) => n.kind !== 'clerk' || view.isLinkEnd));
    case 'up':
      return ids(hosts.filter((s) => s.health === 'up' && isKnown(s)));
    case 'down':
      return ids(hosts.filter((s) => s.health === 'down'));
    case 'connected':
      return ids(hosts.filter((s) => s.health === 'up' && isKnown(s) && !view.unplugged.includes(s.id)));
    case 'disconnected':
      return ids(hosts.filter((s) => view.unplugged.includes(s.id)));
    case 'name': {
      const kept = view.names[selector.name];
      return Array.isArray(kept) ? kept.filter((id) => view.nodes.some((n) => n.id === id)) : [];
    }
    case 'majority':
    case 'minority':
      return fillShare(view, selector, [], []);
    case 'rest':
      return ids(view.nodes.filter((n) => n.kind !== 'clerk')).filter((id) => !taken.includes(id));
    case 'of':
      return selectIds(narrowToGroup(view, selector.group), selector.of, taken);
    case 'with':
    case 'without': {
      const index = typeof selector.index === 'number' ? selector.index : view.names[selector.index];
      const isAsked = (id: NodeId) => {
        const server = servers.find((s) => s.id === id);
        return server !== undefined && view.lastIndexOf(server) >= Number(index) === (selector.kind === 'with');
      };
      return typeof index === 'number' ? selectIds(view, selector.of, taken).filter(isAsked) : [];
    }
    case 'any': {
      const from = selectIds(view, selector.of, taken).filter((id) => !taken.includes(id));
      return view.drawSome(from, selector.count, selector.of.kind, (id) => reluctanceToDraw(view, selector, id));
    }
  }
}

/**
 * Returns 0 unless `any` passes over the process. It least wants the link's other end, and then a server that isn't a
 * member.
 */
function reluctanceToDraw<S extends SelectableNode>(view: SelectorView<S>, any: Selector, id: NodeId): number {
  if (view.otherEnd?.includes(id)) return 3;
  const server = view.servers.find((known) => known.id === id);
  if (!server || baseSelector(any).kind !== 'followers') return 0;
  if (memberKindOf(view.membersOf(server), id) === 'none') return 2;
  return view.isTakingOut && (server.health === 'paused' || view.unplugged.includes(id)) ? 1 : 0;
}

const isRest = (selector: Selector): boolean => baseSelector(selector).kind === 'rest';

/** Whether a selector depends on what the others of its command have placed, wherever they stand. */
const comesLast = (selector: Selector): boolean => isShare(selector) || isRest(selector);

/** Returns the ids that several selectors match, without duplicates. `own` are those that their side already has. */
export function selectList<S extends SelectableNode>(
  view: SelectorView<S>,
  selection: SelectorList,
  taken: readonly NodeId[] = [],
  own: readonly NodeId[] = [],
): NodeId[] {
  const found: NodeId[] = [];
  const addNew = (ids: readonly NodeId[]) => found.push(...ids.filter((id) => !found.includes(id)));
  for (const selector of selection) if (!isShare(selector)) addNew(selectIds(view, selector, [...taken, ...found]));
  const placed = [...own, ...found];
  for (const share of selection.filter(isShare)) addNew(fillShare(view, share, placed, [...taken, ...found]));
  return found;
}

/**
 * Resolves both ends of a set of links. `majority`, `minority` and `rest` leave out the other end. `any` passes over it
 * if it's one server, or is drawn too.
 */
export function selectEnds<S extends SelectableNode>(
  cluster: SelectorView<S>,
  from: SelectorList,
  to: SelectorList,
): [from: NodeId[], to: NodeId[]] {
  const view: SelectorView<S> = { ...cluster, isLinkEnd: true };
  const selectFirst = (end: SelectorList, otherEnd: readonly NodeId[] = []): NodeId[] =>
    selectList(
      { ...view, otherEnd },
      end.filter((selector) => !comesLast(selector)),
    );
  const hasAny = (end: SelectorList): boolean => end.some((selector) => isDraw(selector) && !comesLast(selector));
  const namedReceivers = hasAny(to) ? [] : selectFirst(to);
  const senders = selectFirst(from, namedReceivers.length === 1 ? namedReceivers : []);
  const receivers = hasAny(to) ? selectFirst(to, senders.length === 1 || hasAny(from) ? senders : []) : namedReceivers;
  senders.push(...selectList(view, from.filter(isShare), receivers, senders));
  receivers.push(...selectList(view, to.filter(isShare), senders, receivers));
  const placed = [...senders, ...receivers];
  return [
    [...senders, ...selectList(view, from.filter(isRest), placed)],
    [...receivers, ...selectList(view, to.filter(isRest), placed)],
  ];
}

/** The order in which a partition's selectors take their servers. */
const ROUND = { named: 0, drawn: 1, share: 2, followers: 3, rest: 4 } as const;

function findRound(selector: Selector, hasShare: boolean): number {
  if (isShare(selector)) return ROUND.share;
  if (selector.kind === 'with' || selector.kind === 'without') return findRound(selector.of, hasShare);
  // `followers` would leave nobody for a majority on another side.
  if (selector.kind === 'followers') return hasShare ? ROUND.followers : ROUND.drawn;
  if (selector.kind === 'any') return ROUND.drawn;
  return selector.kind === 'rest' ? ROUND.rest : ROUND.named;
}

/** Resolves the written sides of a partition. A process that several sides select is on the first that takes it. */
export function selectSides<S extends SelectableNode>(
  view: SelectorView<S>,
  sides: readonly SelectorList[],
): NodeId[][] {
  const result: NodeId[][] = sides.map(() => []);
  const hasShare = sides.some((side) => side.some(isShare));
  for (const round of Object.values(ROUND)) {
    result.forEach((own, i) => {
      const due = sides[i]?.filter((selector) => findRound(selector, hasShare) === round) ?? [];
      if (due.length === 0) return;
      const taken = result.flat();
      own.push(...selectList(view, due, taken, own).filter((id) => !taken.includes(id)));
    });
  }
  return result;
}

/**
 * Gives every process but the clients a side. Those on none form one more. If several sides are written, and only
 * crashed processes and spares are left, they join the last side with a server, because `followers` has missed them.
 * Hidden spares never form a side by themselves.
 */
export function completeSides<S extends SelectableNode>(view: SelectorView<S>, sides: readonly NodeId[][]): NodeId[][] {
  const placed = sides.flat();
  const left = view.nodes.filter(({ id, kind }) => kind !== 'clerk' && !placed.includes(id));
  if (left.length === 0) return [...sides];
  const needsSide = ({ id, kind, health }: SelectableNode): boolean => {
    const server = view.servers.find((known) => known.id === id);
    if (kind === 'server' && !server) return false;
    const isSpare = server !== undefined && memberKindOf(view.membersOf(server), id) === 'none';
    return sides.length < 2 || (health !== 'down' && !isSpare);
  };
  const ids = left.map(({ id }) => id);
  const last = sides.findLastIndex((side) => view.nodes.some(({ id, kind }) => kind !== 'clerk' && side.includes(id)));
  if (last < 0 || left.some(needsSide)) return [...sides, ids];
  return sides.map((side, i) => (i === last ? [...side, ...ids] : side));
}
