// The caption of Play's stage, which says how things stand. The story below it tells what has happened.
// The headline and its reason say only what lasts through a whole election or request, so they stand still while the run plays.
// A note or a line of the story can stand between the two, so the reason names its server in place of "it".

import type { NodeId, Tick } from '../../model/base/ids.ts';
import { canExchange } from '../../model/network/reach.ts';
import { formQuorum, reachedVoters, reachesMajority, unheardVoters } from '../../model/raft/group.ts';
import { majority } from '../../model/raft/quorum.ts';
import type { Milestone } from '../../model/timeline.ts';
import { nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { splitSentences } from '../../translations/spacing.ts';
import { t } from '../../translations/translate.ts';
import { faultTexts, shardFaults } from '../shards/shardFaults.ts';
import { sentences } from '../text/richText.ts';
import {
  lostText,
  misledText,
  nextTimeoutText,
  noMajority,
  specialCaption,
  stillThinks,
  twoLeaders,
  worldCaption,
} from './caption.ts';
import type { CaptionText } from './captionText.ts';
import { type ClusterSummary, majorityText, removedServersText, summarizeCluster } from './clusterSummary.ts';
import { electionWaitText } from './electionCaption.ts';
import { leaderTitle, leaderWaitText } from './leaderCaption.ts';
import { snapshotNeed } from './logGapText.ts';
import { progressWarnings } from './progressWarnings.ts';
import { repeatedRequestText, stuckRequestText, timeoutWait } from './waiting.ts';

export interface StageCaption extends CaptionText {
  /** What a pause adds: why something is still stuck. */
  readonly stuck: string;
}

interface ShownMoment {
  readonly world: World;
  readonly milestones: readonly Milestone[];
  /** The virtual time that is shown, at least `world.now`. */
  readonly at: Tick;
  readonly isPaused: boolean;
}

export function stageCaption({ world, milestones, at, isPaused }: ShownMoment): StageCaption {
  // A recording has no story, so a pause tells all that its state shows.
  if (isPaused && world.setup.isRecorded) return { ...worldCaption(world, at), stuck: '' };
  const special = specialCaption(world, at);
  if (special?.violation)
    return {
      ...special,
      servers: special.violation.nodes,
      detail: isPaused ? special.detail : firstSentence(special.detail),
      stuck: '',
    };
  // The details of a job or a sharded store change with every task and message. What a bug does to a shard lasts.
  if (special)
    return withStuck({ title: special.title, detail: shardFaultText(world) }, isPaused ? special.detail : '');
  const summary = summarizeCluster(world);
  const {
    title,
    detail,
    servers = [],
  } = noMajority(summary) ?? twoLeaders(summary) ?? leadershipCaption(summary, milestones);
  const warnings = progressWarnings(world);
  const stuck = isPaused ? sentences(...warnings, detail, stuckText(summary, at)) : '';
  return withStuck({ title, servers, detail: firstSentence(warnings[0] ?? detail) }, stuck);
}

/** Leaves out the sentences that are said already. */
function withStuck(caption: CaptionText, text: string): StageCaption {
  const all = new Set([caption.detail, ...splitSentences(text).map((one) => one.trimEnd())]);
  return { ...caption, stuck: sentences(...[...all].slice(1)) };
}

function shardFaultText(world: World): string {
  const hasBug =
    world.setup.shards > 0 && (world.setup.bugs.length > 0 || serversOf(world).some(({ bugs }) => bugs.length > 0));
  return (hasBug && faultTexts(shardFaults(world))[0]) || '';
}

function stuckText(summary: ClusterSummary, at: Tick): string {
  const { world, leader, stale } = summary;
  const [old] = stale;
  const waitsForTimeout = !leader && !summary.promising && !noMajority(summary);
  return sentences(
    leader ? leaderWaitText(summary, leader, at) : electionWaitText(summary, at),
    leader && old && misledText(world, leader, old),
    stuckRequestText(world, at),
    waitsForTimeout && nextTimeoutText(world, at),
    repeatedRequestText(world),
    lostText(world),
  );
}

const firstSentence = (text: string): string => splitSentences(text)[0]?.trimEnd() ?? '';

function leadershipCaption(summary: ClusterSummary, milestones: readonly Milestone[]): CaptionText {
  const { world, leader, stale } = summary;
  const newest = milestones.findLast(({ kind, step }) => kind === 'leader' && step <= world.step);
  // A leader stays the subject during the election that replaces it, but not once that has been won.
  const last = leader ?? stale.find(({ raft }) => raft.currentTerm >= (newest?.term ?? 0));
  const election = (title: string): CaptionText => ({ title, detail: electionText(summary) });
  if (!last) return election(noLeaderTitle(world, newest?.node ?? null));
  const { id, health } = last;
  const servers = [id];
  if (health === 'paused')
    return { title: t`Leader ${id} is paused.`, detail: t`${id} sends no heartbeats now.`, servers };
  if (!reachesMajority(world, last))
    return { title: minorityTitle(summary, last), detail: t`${id} can’t commit new entries.`, servers };
  if (!leader) return { ...election(stillThinks(last)), servers };
  const { text, server } = leaderReason(summary, leader);
  return { title: leaderTitle(leader), detail: text, servers: server ? [id, server] : servers };
}

/** A recording has no story that would say what has become of the last leader, `id`. */
function noLeaderTitle(world: World, id: NodeId | null): string {
  if (!id) return t`No leader yet.`;
  if (!world.setup.isRecorded) return t`No server leads.`;
  return nodeOf(world, id)?.health === 'down' ? t`The last leader, ${id}, has crashed.` : t`${id} no longer leads.`;
}

function minorityTitle({ world, lists }: ClusterSummary, leader: ServerNode): string {
  const { id } = leader;
  const hearing = [...reachedVoters(world, leader), ...unheardVoters(world, leader)];
  return formQuorum(lists, hearing) ? t`No majority can answer leader ${id}.` : t`Leader ${id} can’t reach a majority.`;
}

function electionText({ world, servers, lists }: ClusterSummary): string {
  if (!servers.some((one) => one.health === 'up' && reachesMajority(world, one)))
    return t`No majority can exchange messages.`;
  return lists.length > 1 || servers.length === 1
    ? t`Winning an election takes ${majorityText(lists)}.`
    : t`Winning an election takes ${majority(servers.length)} votes.`;
}

function leaderReason(
  { world, stale }: ClusterSummary,
  leader: ServerNode,
): { readonly text: string; readonly server?: NodeId } {
  if (leader.raft.members.outgoing)
    return { text: t`The members are changing, so every decision needs two majorities.` };
  // Any other old leader steps down at the next heartbeat.
  const old = stale.find(({ id, health }) => health === 'paused' || !canExchange(world, leader.id, id));
  if (old) return { text: stillThinks(old), server: old.id };
  const obstacle = timeoutWait(world);
  if (obstacle) return obstacle;
  const need = snapshotNeed(world, leader);
  return need ? { text: need.reason, server: need.follower } : { text: removedServersText(world) };
}
