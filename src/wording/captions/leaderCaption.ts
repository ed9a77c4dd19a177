// The caption while a server leads: who follows the leader, and what stops it from committing.

import type { NodeId, Tick } from '../../model/base/ids.ts';
import { canReach } from '../../model/network/reach.ts';
import { reachedVoters, reachesMajority, unheardVoters } from '../../model/raft/group.ts';
import { memberKindOf, votingLists } from '../../model/raft/members.ts';
import { type ServerNode, serversOf, type World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { plural, sentences } from '../text/richText.ts';
import type { CaptionText } from './captionText.ts';
import {
  type ClusterSummary,
  currentTermOf,
  majorityText,
  removedServersText,
  serverListText,
  stoppedServersText,
} from './clusterSummary.ts';
import { snapshotNeed } from './logGapText.ts';
import { applyLagText, commitWaitText, ownEntryWaitText, skippedRetryText } from './waiting.ts';

export function leaderCaption(summary: ClusterSummary, leader: ServerNode, at: Tick): CaptionText {
  const { world } = summary;
  const { id, health, raft } = leader;
  const isLeaving = memberKindOf(raft.members, id) === 'none';
  const leaving = isLeaving && t`It leads only until its removal is committed.`;
  if (health === 'paused') {
    return {
      title: t`${id} leads term ${currentTermOf(leader)}, but it’s paused.`,
      detail: sentences(t`It sends no heartbeats now.`, leaving),
    };
  }
  if (!reachesMajority(world, leader)) {
    const { title, detail } = withoutMajority(summary, leader, reachedVoters(world, leader));
    return { title, detail: sentences(leaving, detail) };
  }
  const need = snapshotNeed(world, leader);
  const detail = sentences(
    need?.isSent && need.reason,
    raft.members.outgoing &&
      t`The members are changing. For now, every decision needs two majorities: ${majorityText(votingLists(raft.members))}.`,
    followersText(summary, leader),
    skippedRetryText(world, leader),
    need && !need.isSent && need.reason,
    applyLagText(world),
    removedServersText(world),
    stoppedServersText(world),
    !ownEntryWaitText(leader) && commitWaitText(world, leader, at),
  );
  const title = leaderTitle(leader);
  if (raft.role.kind === 'leader' && raft.role.transferTo !== undefined)
    return { title, detail: sentences(t`Meanwhile, it takes no new requests.`, leaving, detail) };
  if (need?.isSent && !isLeaving)
    return { title: t`${id} leads term ${currentTermOf(leader)} and sends ${need.follower} its snapshot.`, detail };
  return { title, detail };
}

/** Says what a leader waits for, as far as the picture doesn't show it. */
export function leaderWaitText(summary: ClusterSummary, leader: ServerNode, at: Tick): string {
  const { world } = summary;
  const { id, health, raft } = leader;
  if (health !== 'up') return '';
  return sentences(
    raft.role.kind === 'leader' &&
      raft.role.transferTo !== undefined &&
      t`During the handover, ${id} takes no new requests.`,
    !ownEntryWaitText(leader) && commitWaitText(world, leader, at),
    !reachesMajority(world, leader) && noOtherMajorityText(summary, reachedVoters(world, leader)),
    snapshotNeed(world, leader)?.reason,
    applyLagText(world),
    removedServersText(world),
  );
}

/** The headline for a running leader that has a majority. */
export function leaderTitle(leader: ServerNode): string {
  const { id, raft } = leader;
  const next = raft.role.kind === 'leader' ? raft.role.transferTo : undefined;
  if (next !== undefined) return t`${id} leads term ${currentTermOf(leader)} and is handing over to ${next}.`;
  return memberKindOf(raft.members, id) === 'none'
    ? t`${id} leads term ${currentTermOf(leader)} until its removal is committed.`
    : t`${id} leads term ${currentTermOf(leader)}.`;
}

/** Describes a leader that can reach only the servers in `reach`, which are not a majority. */
function withoutMajority(summary: ClusterSummary, leader: ServerNode, reach: readonly ServerNode[]): CaptionText {
  const { world, servers, lists } = summary;
  const { id } = leader;
  const others = reach.filter((s) => s !== leader);
  const allVote = serversOf(world).every((s) => s.group !== leader.group || servers.includes(s));
  const unheard = unheardVoters(world, leader);
  if (unheard.length > 0) {
    const alone = allVote
      ? t`${id} leads term ${currentTermOf(leader)}, but no other server can answer it.`
      : t`${id} leads term ${currentTermOf(leader)}, but no other voter can answer it.`;
    return {
      title:
        others.length === 0
          ? alone
          : t`${id} leads term ${currentTermOf(leader)}, but only ${serverListText(others)} can answer it.`,
      detail: sentences(
        t`Messages from ${serverListText(unheard)} don’t get through to it.`,
        t`It can’t commit new entries until ${majorityText(lists)} can confirm them.`,
        noOtherMajorityText(summary, reach),
      ),
    };
  }
  const alone = allVote
    ? t`${id} leads term ${currentTermOf(leader)}, but can’t reach any other server.`
    : t`${id} leads term ${currentTermOf(leader)}, but can’t reach any other voter.`;
  return {
    title:
      others.length === 0
        ? alone
        : t`${id} leads term ${currentTermOf(leader)}, but can only reach ${serverListText(others)}.`,
    detail: sentences(
      t`It can’t commit new entries until ${majorityText(lists)} can store them.`,
      noOtherMajorityText(summary, reach),
    ),
  };
}

/** Says that the servers beyond the leader's reach have no majority either. '' if one has, or if none of them runs. */
function noOtherMajorityText({ world, servers }: ClusterSummary, reach: readonly ServerNode[]): string {
  const others = servers.filter((s) => s.health === 'up' && !reach.includes(s));
  const hasMajority = (s: ServerNode) => s.health === 'up' && reachesMajority(world, s);
  if (others.length === 0 || servers.some(hasMajority)) return '';
  return t`${serverListText(others)} can’t exchange messages with a majority either.`;
}

/** A sentence for each relation that a voter can have to the leader. The caption uses this order. */
const PEER_STATUS_TEXTS = {
  follower: (n, who) => plural(n, t`${who} follows it.`, t`${who} follow it.`),
  unaware: (n, who, leader) =>
    plural(n, t`${who} doesn’t know yet that ${leader} leads.`, t`${who} don’t know yet that ${leader} leads.`),
  candidate: (n, who) => plural(n, t`${who} is a candidate.`, t`${who} are candidates.`),
  asking: (n, who) =>
    plural(n, t`${who} asks whether it could win an election.`, t`${who} ask whether they could win an election.`),
  ahead: (n, who) => plural(n, t`${who} is already in a later term.`, t`${who} are already in a later term.`),
  cut: (_, who) => t`${who} can’t exchange messages with it.`,
  unheard: (n, who) =>
    plural(n, t`${who} gets its messages, but can’t answer.`, t`${who} get its messages, but can’t answer.`),
  deaf: (n, who) => plural(n, t`${who} doesn’t get its messages.`, t`${who} don’t get its messages.`),
  alone: (n, who) => plural(n, t`${who} is cut off.`, t`${who} are cut off.`),
  down: (n, who) => plural(n, t`${who} has crashed.`, t`${who} have crashed.`),
  paused: (n, who) => plural(n, t`${who} is paused.`, t`${who} are paused.`),
} satisfies Record<string, (n: number, who: string, leader: NodeId) => string>;

function peerStatus(world: World, leader: ServerNode, server: ServerNode): keyof typeof PEER_STATUS_TEXTS {
  const { role, currentTerm } = server.raft;
  if (server.health !== 'up') return server.health;
  const [hears, isHeard] = [canReach(world, leader.id, server.id), canReach(world, server.id, leader.id)];
  if (!hears && !isHeard) return isIsolated(world, server) ? 'alone' : 'cut';
  if (!hears) return 'deaf';
  if (!isHeard) return 'unheard';
  if (currentTerm > currentTermOf(leader)) return 'ahead';
  if (role.kind === 'candidate') return role.asksFirst ? 'asking' : 'candidate';
  return role.kind === 'follower' && role.leaderId === leader.id ? 'follower' : 'unaware';
}

/** Says which servers follow the leader, and why the others don't. */
function followersText({ world, servers }: ClusterSummary, leader: ServerNode): string {
  const others = servers.filter((s) => s !== leader);
  if (others.length === 0) return t`It’s the only voter, so it is a majority by itself.`;
  const statuses = others.map((s) => peerStatus(world, leader, s));
  if (others.length > 1 && statuses.every((status) => status === 'follower')) {
    const allVote = serversOf(world).every((s) => s === leader || servers.includes(s));
    if (others.length === 2) return allVote ? t`Both other servers follow it.` : t`Both other voters follow it.`;
    return allVote ? t`All ${others.length} other servers follow it.` : t`All ${others.length} other voters follow it.`;
  }
  return sentences(
    ...Object.entries(PEER_STATUS_TEXTS).map(([status, describe]) => {
      const matching = others.filter((_, i) => statuses[i] === status);
      return matching.length > 0 && describe(matching.length, serverListText(matching), leader.id);
    }),
  );
}

/** Whether no message gets from the server to any other server, or back. */
function isIsolated(world: World, server: ServerNode): boolean {
  return serversOf(world).every(
    (other) => other === server || (!canReach(world, other.id, server.id) && !canReach(world, server.id, other.id)),
  );
}
