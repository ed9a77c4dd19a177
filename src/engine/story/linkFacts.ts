// Compares the links before and after a command, to find what the command's own words don't tell.

import type { NodeId } from '../../model/base/ids.ts';
import type { LinkFact, LinkSet } from '../../model/network/linkFacts.ts';
import { canReach } from '../../model/network/reach.ts';
import { haveLink, isCutBothWays, partitionSides, type Side } from '../../model/network/sides.ts';
import type { Command, SelectorList } from '../../model/scenario/command.ts';
import { type CutCommand, hasRest } from '../../model/scenario/commandTargets.ts';
import { knownNodes, withoutHiddenSpares } from '../../model/scenario/hiddenSpares.ts';
import { clerksOf, isCut, linkRule, type Node, serversOf, type World } from '../../model/world.ts';
import { directions } from '../world/links.ts';
import { selectorScopeOf } from '../world/measure.ts';
import { resolveLinkEnds, resolveSelection, resolveWrittenSides } from '../world/selectors.ts';
import type { Step } from './outcomes.ts';

type Link = readonly [from: NodeId, to: NodeId];

const listIds = (nodes: readonly Node[]): NodeId[] => nodes.map(({ id }) => id);

/** Returns all processes but the clients. A partition puts each of them on a side. */
const listHosts = (world: World): NodeId[] => listIds(knownNodes(world).filter(({ kind }) => kind !== 'clerk'));

/** The story leaves out hidden spares, so that adding a server doesn't change what it has told. */
const listServers = (world: World): NodeId[] => listIds(serversOf({ nodes: knownNodes(world) }));

const isWithin = (some: Side, all: Side): boolean => some.every((id) => all.includes(id));
const isSameSide = (a: Side, b: Side): boolean => a.length === b.length && isWithin(a, b);

/** `command` must be settled, so that it selects the same processes again. `nodes` are those that it acted on. */
export function findLinkFacts(command: Command, nodes: readonly NodeId[], step: Step): LinkFact[] {
  const { world } = step;
  switch (command.type) {
    case 'partition':
      return [...findUnwrittenSides(command.sides, step), ...findReconnections(step)];
    case 'cut':
      return findNewSides(command, step);
    case 'mend': {
      const disconnected = nodes.filter((id) => world.unplugged.includes(id));
      const links = directions(...resolveEnds(command, step), command.both);
      return [...factAbout('stillDisconnected', disconnected), ...findTotalLoss(world, links)];
    }
    case 'connect':
      return [...findStillCutOff(world, nodes), ...findTotalLoss(world, listLinks(world, nodes))];
    case 'heal':
      return findTotalLoss(world, listLinks(world, listIds(knownNodes(world))));
    default:
      return [];
  }
}

/** Returns the servers of the smaller side, and the clients that reach only them. Empty unless there are two sides. */
export function findSmallerSide(world: World): NodeId[] {
  const servers = listServers(world);
  const [smaller = [], ...others] = partitionSides(world, servers).toSorted((a, b) => a.length - b.length);
  if (others.length !== 1) return [];
  const clients = listIds(clerksOf(world)).filter((id) => isSameSide(reachedServers(world, id), smaller));
  return [...smaller, ...clients];
}

const reachedServers = (world: World, client: NodeId): NodeId[] =>
  listServers(world).filter((id) => !isCutBothWays(world, client, id));

const factAbout = (kind: 'stranded' | 'stillDisconnected' | 'stillLossy', nodes: readonly NodeId[]): LinkFact[] =>
  nodes.length > 0 ? [{ kind, nodes }] : [];

/** Returns both directions of all links of `ids`. */
function listLinks(world: World, ids: readonly NodeId[]): Link[] {
  const nodes = knownNodes(world);
  const isListed = (a: Node, b: Node): boolean => haveLink(a, b) && (ids.includes(a.id) || ids.includes(b.id));
  return nodes.flatMap((from) => nodes.filter((to) => isListed(from, to)).map((to): Link => [from.id, to.id]));
}

function resolveEnds(command: CutCommand, { before }: Step): [Side, Side] {
  const [from, to] = resolveLinkEnds(selectorScopeOf(before), command);
  const listKnown = (ids: Side): Side => withoutHiddenSpares(before, ids, (id) => id);
  return [listKnown(from), listKnown(to)];
}

/** Finds the real sides of a partition, unless they are the written ones. `findSmallerSide` tells two sides of servers. */
function findUnwrittenSides(written: readonly SelectorList[], { before, world }: Step): LinkFact[] {
  const hosts = listHosts(world);
  const sides = partitionSides(world, hosts);
  const scope = selectorScopeOf(before);
  const resolved = resolveWrittenSides(scope, written);
  // A reader takes each side by itself, although a server that two sides name is only on one of them.
  const read = written.map((side, i) => resolveSelection(scope, side, resolved.toSpliced(i, 1).flat()));
  const readHosts = read.map((side) => side.filter((id) => hosts.includes(id))).filter((side) => side.length > 0);
  const isAsWritten =
    read.filter((side) => side.length > 0).length > 1 &&
    written.filter(hasRest).length < 2 &&
    readHosts.length === sides.length &&
    sides.every((side) => readHosts.some((other) => isSameSide(side, other)));
  if (isAsWritten) return [];
  const areServers = hosts.length === listServers(world).length;
  const stranded = listIds(clerksOf(world)).filter(
    (id) => reachedServers(world, id).length === 0 && reachedServers(before, id).length > 0,
  );
  const split: LinkFact[] = areServers && sides.length === 2 ? [] : [{ kind: 'split', sides, areServers }];
  return [...split, ...factAbout('stranded', stranded)];
}

/** Finds the sides after a cut that has split the servers, unless it names all servers of both new sides. */
function findNewSides(command: CutCommand, step: Step): LinkFact[] {
  const servers = listServers(step.world);
  const earlier = partitionSides(step.before, servers);
  const sides = partitionSides(step.world, servers);
  const [first, second, third] = sides.filter((side) => !earlier.some((other) => isSameSide(side, other)));
  if (!first || !second) return [];
  const [from, to] = resolveEnds(command, step);
  const areEnds = (a: Side, b: Side): boolean => isWithin(a, from) && isWithin(b, to);
  const isAsWritten = command.both && !third && (areEnds(first, second) || areEnds(second, first));
  return isAsWritten ? [] : [{ kind: 'split', sides, areServers: true }];
}

/** Finds the cuts that have ended. A client's links count only if no others have ended, to keep the sentence short. */
function findReconnections({ before, world }: Step): LinkFact[] {
  const hosts = listHosts(world);
  const all = listLinks(world, hosts).filter(([a, b]) => isCut(before, a, b) && !isCut(world, a, b));
  const amongHosts = all.filter((link) => isWithin(link, hosts));
  return all.length > 0 ? [{ kind: 'reconnected', links: bundleLinks(amongHosts.length > 0 ? amongHosts : all) }] : [];
}

/** Bundles links, which must have both directions. The process with the most links comes first, with all that share them. */
function bundleLinks(links: readonly Link[]): LinkSet[] {
  const peersById = new Map<NodeId, NodeId[]>();
  for (const [from, to] of links) peersById.set(from, [...(peersById.get(from) ?? []), to]);
  const [peers] = [...peersById.values()].sort((a, b) => b.length - a.length);
  if (!peers) return [];
  const nodes = [...peersById].filter(([, others]) => isSameSide(others, peers)).map(([id]) => id);
  return [{ nodes, peers }, ...bundleLinks(links.filter((link) => !link.some((id) => nodes.includes(id))))];
}

/**
 * Finds those of `nodes` that are cut off from the largest side of the connected servers. A server that is back on that
 * side isn't cut off, whatever has happened to others.
 */
function findStillCutOff(world: World, nodes: readonly NodeId[]): LinkFact[] {
  const connected = listServers(world).filter((id) => !world.unplugged.includes(id));
  const countOwn = (side: Side): number => side.filter((id) => nodes.includes(id)).length;
  const [peers] = partitionSides(world, connected).toSorted((a, b) => b.length - a.length || countOwn(a) - countOwn(b));
  const cutOff = nodes.filter((id) => peers?.every((peer) => peer !== id && isCutBothWays(world, id, peer)));
  return peers && cutOff.length > 0 ? [{ kind: 'stillCutOff', nodes: cutOff, peers }] : [];
}

/** Finds the ends of the links that aren't cut, and still carry nothing. */
function findTotalLoss(world: World, links: readonly Link[]): LinkFact[] {
  const lossy = links.filter(([from, to]) => !linkRule(world, from, to).cut && !canReach(world, from, to));
  return factAbout('stillLossy', [...new Set(lossy.flat())]);
}
