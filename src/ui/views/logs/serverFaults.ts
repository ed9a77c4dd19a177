// What is wrong with each server of a table of logs: its cut and slow links, its slow parts, and its replaced rules.
import type { NodeId } from '../../../model/base/ids.ts';
import { reachesMajority } from '../../../model/raft/group.ts';
import { slowParts } from '../../../model/raft/slowParts.ts';
import { isCut, linkRule, type ServerNode, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { andList } from '../../../wording/text/richText.ts';
import type { FaultKind } from '../../figures/FaultIcon.tsx';
import { isSplitAbove } from './board/boardFacts.ts';

export interface ServerFault {
  readonly kind: FaultKind;
  readonly text: string;
}

/** A link is slow if its longest delay is at least this many times the usual one. */
const SLOW_FACTOR = 2;
/** More servers than this are counted, and not named. */
const MAX_NAMES = 2;

/** Returns the faults of each server. With `hasSplits`, the table draws partitions between its rows, so these need no mark. */
export function serverFaults(
  world: World,
  servers: readonly ServerNode[],
  hasSplits: boolean,
): (readonly ServerFault[])[] {
  const isPlain = Object.keys(world.links).length === 0 && world.unplugged.length === 0 && !world.link.cut;
  const splits = hasSplits ? servers.flatMap((_, row) => (isSplitAbove(world, servers, row) ? [row] : [])) : [];
  const side = (id: NodeId) => splits.filter((row) => row <= servers.findIndex((one) => one.id === id)).length;
  const isSlow = (from: NodeId, to: NodeId) =>
    linkRule(world, from, to).latency[1] >= SLOW_FACTOR * Math.max(1, world.link.latency[1]);
  const linked = isPlain ? [] : servers;
  const cuts = markedEnds(world, linked, (a, b) => isCut(world, a, b));
  const slows = markedEnds(world, linked, (a, b) => !isCut(world, a, b) && (isSlow(a, b) || isSlow(b, a)));
  return servers.map((server, row) => {
    const { id, bugs, ownRules } = server;
    const cut = cuts[row]?.filter((other) => side(other) === side(id)) ?? [];
    const slow = slows[row] ?? [];
    const faults: ServerFault[] = [];
    if (bugs.length > 0) faults.push({ kind: 'bug', text: t`has a bug` });
    else if (ownRules && Object.keys(ownRules).length > 0) faults.push({ kind: 'rule', text: t`your rule` });
    if (cut.length > MAX_NAMES) faults.push({ kind: 'cut', text: t`${cut.length} cut links` });
    else if (cut.length > 0) faults.push({ kind: 'cut', text: t`cut from ${andList(cut)}` });
    if (slow.length > MAX_NAMES) faults.push({ kind: 'slow', text: t`${slow.length} slow links` });
    else if (slow.length > 0) faults.push({ kind: 'slow', text: t`slow link to ${andList(slow)}` });
    for (const part of world.setup.isRecorded ? [] : slowParts(server, world.setup))
      faults.push({ kind: 'slow', text: part === 'apply' ? t`applies slowly` : t`slow disk` });
    return faults;
  });
}

/**
 * Returns for each server the other ends of the faulty links that it marks. Each link is marked once, by the end that is left
 * out. Between two sides of a partition, that is the smaller side, or of equal ones the side without a leader. Within a side,
 * it is never a leader that reaches a majority, and otherwise the end with fewer faulty links.
 */
function markedEnds(
  world: World,
  servers: readonly ServerNode[],
  isFaulty: (a: NodeId, b: NodeId) => boolean,
): NodeId[][] {
  const all = servers.map((server, row) => {
    const side = new Set([server]);
    for (const { id } of side)
      for (const other of servers) if (!side.has(other) && !isFaulty(id, other.id)) side.add(other);
    return {
      id: server.id,
      row,
      faulty: servers.filter((other) => other !== server && isFaulty(server.id, other.id)).length,
      isWorkingLeader: server.health === 'up' && server.raft.role.kind === 'leader' && reachesMajority(world, server),
      sideSize: side.size,
      sideTop: servers.findIndex((one) => side.has(one)),
      leaderTerm: Math.max(...[...side].map(({ raft }) => (raft.role.kind === 'leader' ? raft.currentTerm : 0))),
    };
  });
  const isLeftOut = (a: (typeof all)[number], b: typeof a) =>
    (a.sideSize - b.sideSize ||
      a.leaderTerm - b.leaderTerm ||
      b.sideTop - a.sideTop ||
      Number(a.isWorkingLeader) - Number(b.isWorkingLeader) ||
      a.faulty - b.faulty ||
      b.row - a.row) < 0;
  return all.map((one) =>
    all.filter((other) => isLeftOut(one, other) && isFaulty(one.id, other.id)).map(({ id }) => id),
  );
}
