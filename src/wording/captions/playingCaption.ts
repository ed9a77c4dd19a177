// The caption while the run plays: a short headline, and at most one reason. It's computed from the moment shown, so it's never
// stale. It stands still because it says only what lasts through a whole election or request.

import type { Tick } from '../../model/base/ids.ts';
import { followedRequest } from '../../model/kv/followedRequest.ts';
import { formQuorum } from '../../model/raft/group.ts';
import { majority } from '../../model/raft/quorum.ts';
import type { Milestone } from '../../model/timeline.ts';
import { isCut, linkRule, nodeOf, type ServerNode, type World } from '../../model/world.ts';
import { splitSentences } from '../../translations/spacing.ts';
import { t } from '../../translations/translate.ts';
import { forcedRecoveryCaptionText } from '../events/recovery.ts';
import { noMajority, specialCaption, stillThinks, twoLeaders } from './caption.ts';
import type { CaptionText } from './captionText.ts';
import {
  type ClusterSummary,
  majorityText,
  reachableVoters,
  removedServersText,
  summarizeCluster,
} from './clusterSummary.ts';
import { failedPreVoteText } from './failedPreVote.ts';
import { leaderTitle } from './leaderCaption.ts';
import { snapshotNeed } from './logGapText.ts';
import { progressWarnings } from './progressWarnings.ts';
import { requestCaption } from './requestCaption.ts';
import { scriptedFaultsText } from './scriptedFaults.ts';
import { lastingObstacleText, skippedRetryText } from './waiting.ts';

/** How long a new leader keeps the headline from a request, in virtual ms. */
const NEW_LEADER_MS: Tick = 40;

export function playingCaption(world: World, milestones: readonly Milestone[], at: Tick): CaptionText {
  const scripted = scriptedFaultsText(world, milestones, at);
  const special = specialCaption(world, at);
  // The details of a job or a sharded store change with every task and message.
  if (special) return { ...special, detail: firstSentence(special.violation ? special.detail : scripted) };
  const summary = summarizeCluster(world);
  const elected = milestones.findLast(({ kind, step }) => kind === 'leader' && step <= world.step);
  const outage = noMajority(summary) ?? twoLeaders(summary);
  const isLeaderNew = elected !== undefined && at < elected.at + NEW_LEADER_MS;
  const request = outage || isLeaderNew ? null : followedRequest(world, milestones, at);
  if (request) return requestCaption(world, request);
  const { title, detail } = outage ?? leadershipCaption(summary, elected);
  const reason =
    forcedRecoveryCaptionText(world) ||
    progressWarnings(world)[0] ||
    failedPreVoteText(world, milestones, at) ||
    scripted ||
    detail;
  return { title, detail: firstSentence(reason) };
}

const firstSentence = (text: string): string => splitSentences(text)[0]?.trimEnd() ?? '';

/** Describes the leader or, until the next one is elected, what has become of the last one. */
function leadershipCaption(summary: ClusterSummary, elected: Milestone | undefined): CaptionText {
  const { world, lists, leader } = summary;
  const last = leader ?? (elected?.node ? nodeOf(world, elected.node) : undefined);
  const election = (title: string): CaptionText => ({ title, detail: electionText(summary) });
  if (last?.kind !== 'server') return election(t`No leader yet.`);
  const { id, health, raft } = last;
  if (health === 'down' && !last.isStopped) return election(t`The last leader, ${id}, has crashed.`);
  if (health === 'down' || raft.role.kind !== 'leader') return election(t`${id} no longer leads.`);
  if (health === 'paused') return { title: t`Leader ${id} is paused.`, detail: t`It sends no heartbeats now.` };
  if (!formQuorum(lists, reachableVoters(world, last)))
    return { title: minorityTitle(summary, last), detail: t`It can’t commit new entries.` };
  return leader ? { title: leaderTitle(leader), detail: leaderReason(summary, leader) } : election(stillThinks(last));
}

function minorityTitle({ world, servers, lists }: ClusterSummary, { id }: ServerNode): string {
  const hearing = servers.filter((one) => one.id === id || (one.health === 'up' && !linkRule(world, id, one.id).cut));
  return formQuorum(lists, hearing) ? t`No majority can answer leader ${id}.` : t`Leader ${id} can’t reach a majority.`;
}

function electionText({ world, servers, lists }: ClusterSummary): string {
  if (!servers.some((one) => one.health === 'up' && formQuorum(lists, reachableVoters(world, one))))
    return t`No majority can exchange messages.`;
  return lists.length > 1 || servers.length === 1
    ? t`Winning an election takes ${majorityText(lists)}.`
    : t`Winning an election takes ${majority(servers.length)} votes.`;
}

function leaderReason({ world, stale }: ClusterSummary, leader: ServerNode): string {
  // Any other old leader steps down at the next heartbeat.
  const old = stale.find(({ id, health }) => health === 'paused' || isCut(world, leader.id, id));
  return (
    (leader.raft.members.outgoing && t`The members are changing, so every decision needs two majorities.`) ||
    (old && stillThinks(old)) ||
    lastingObstacleText(world) ||
    skippedRetryText(world, leader) ||
    snapshotNeed(world, leader)?.reason ||
    removedServersText(world)
  );
}
