// Builds a caption from the state of the world. The page shows it above the cluster while the scenario has no caption.

import { NEVER, type NodeId, type Tick } from '../../model/base/ids.ts';
import { canArrive } from '../../model/network/reach.ts';
import { actingLeaders, clusterMembers, formQuorum, memberKindsOf, reachesMajority } from '../../model/raft/group.ts';
import { brokenRules, sortBySeverity } from '../../model/raft/invariants.ts';
import { whyNotCampaign } from '../../model/raft/members.ts';
import { majority } from '../../model/raft/quorum.ts';
import { failuresBeforeUserCommand } from '../../model/scenario/director.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import { clerksOf, nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { violationText } from '../breaches/violation.ts';
import { forcedRecoveryCaptionText } from '../events/recovery.ts';
import { jobCaption } from '../jobs/jobCaption.ts';
import { scriptProblemText } from '../problems/scriptProblem.ts';
import { invariantName } from '../rules/invariants.ts';
import { recordedShardCaption } from '../shards/recordedShards.ts';
import { shardCaption } from '../shards/shardCaption.ts';
import { andList, count, plural, secondsText, sentences } from '../text/richText.ts';
import type { CaptionText } from './captionText.ts';
import {
  type ClusterSummary,
  commitIndexes,
  currentTermOf,
  majorityText,
  removedServersText,
  runningCountText,
  serverListText,
  summarizeCluster,
} from './clusterSummary.ts';
import { electionCaption } from './electionCaption.ts';
import { leaderCaption } from './leaderCaption.ts';
import { lostEntriesText } from './lostEntries.ts';
import { progressWarnings } from './progressWarnings.ts';
import { remainingLines } from './scriptCaption.ts';
import { repeatedRequestText, stuckRequestText } from './waiting.ts';

/** Describes the most important fact about the world at `at` (virtual ms, at least `world.now`). */
export function worldCaption(world: World, at: Tick): CaptionText {
  const special = specialCaption(world, at);
  if (special) return special;
  const caption = clusterCaption(world, at);
  const detail = sentences(
    forcedRecoveryCaptionText(world),
    caption.detail,
    ...progressWarnings(world),
    stuckRequestText(world, at),
    repeatedRequestText(world),
    committedText(world),
  );
  return { title: caption.title, detail };
}

/** Describes a violation, a failed line, a job or a service. Null if the caption is about the state of one Raft cluster. */
export function specialCaption(world: World, at: Tick): CaptionText | null {
  const urgentCaption = violationCaption(world) ?? failureCaption(world) ?? (world.job && jobCaption(world, at));
  if (urgentCaption) return urgentCaption;
  // With shards, clients retry often and each group has its own indexes, so there are no remarks about either.
  const { services } = world.ghost;
  if (world.setup.shards > 0) return services ? recordedShardCaption(world) : shardCaption(world);
  return services?.withoutRaft.length ? { title: t`This service runs without Raft.`, detail: '' } : null;
}

function clusterCaption(world: World, at: Tick): CaptionText {
  const summary = summarizeCluster(world);
  const { leader } = summary;
  return (
    noMajority(summary) ??
    twoLeaders(summary) ??
    staleLeader(summary) ??
    electionCaption(summary, at, () => nextTimeoutText(world, at)) ??
    (leader ? leaderCaption(summary, leader, at) : noLeaderCaption(summary, at))
  );
}

/** Returns '' unless a committed entry is lost. */
export function lostText(world: World): string {
  const [entries, lost] = [count(commitIndexes(world).index, 'entry', 'entries'), lostEntriesText(world, MAIN_GROUP)];
  return lost && t`${entries} committed (${lost}).`;
}

function committedText(world: World): string {
  const { index, known } = commitIndexes(world);
  if (index === 0) return t`Nothing committed.`;
  const entries = count(index, 'entry', 'entries');
  const lost = lostText(world);
  if (lost) return lost;
  if (known === index || !serversOf(world).some(({ health }) => health === 'up')) return t`${entries} committed.`;
  return known === 0
    ? t`${entries} committed (no running server knows it).`
    : t`${entries} committed (running servers only know of ${known}).`;
}

/** How long the caption shows a violation. The alarm keeps showing the violation afterwards. */
const VIOLATION_CAPTION_MS = 1000;

/**
 * Describes the most serious violation and any new ones. Null if there is none, the last one is older than
 * `VIOLATION_CAPTION_MS`, or the script has shown a caption since.
 */
function violationCaption(world: World): CaptionText | null {
  const { violations } = world.ghost;
  const last = violations.at(-1);
  if (!last || last.step < world.director.captionStep || world.now > last.at + VIOLATION_CAPTION_MS) return null;
  const [worst] = sortBySeverity(violations);
  if (!worst) return null;
  // A jump also stops where the same invariant fails again. The caption then describes the new violation.
  const isAgain = last.step === world.step && last.step > worst.step && last.invariant === worst.invariant;
  const first = isAgain ? last : worst;
  const time = secondsText(first.at);
  const others = brokenRules(violations).filter((rule) => rule !== first.invariant);
  const before = brokenRules(violations.filter(({ step }) => step < world.step));
  const heading = { title: t`Broken guarantee: ${invariantName(first.invariant)}.`, violation: first };
  // Playback stopped for a less serious violation, so the caption mentions that violation too.
  const fresh = sortBySeverity(violations.filter(({ step }) => step === world.step && step > first.step));
  const news = fresh.find(({ invariant }) => !before.includes(invariant)) ?? fresh[0];
  if (news) {
    const added = others.filter((rule) => !before.includes(rule)).map((rule) => `“${invariantName(rule)}”`);
    const now =
      added.length === 0
        ? t`Now “${invariantName(news.invariant)}” is broken again.`
        : plural(added.length, t`Now ${andList(added)} is broken, too.`, t`Now ${andList(added)} are broken, too.`);
    return { ...heading, detail: sentences(t`That was at ${time} s.`, now, violationText(news)) };
  }
  const where = andList([...new Set(first.nodes)]);
  const when = first.nodes.length === 0 ? t`It happened at ${time} s.` : t`It happened at ${time} s on ${where}.`;
  const again = isAgain && t`It was first broken at ${secondsText(worst.at)} s.`;
  return { ...heading, detail: sentences(violationText(first), when, again, othersText(others)) };
}

/** Describes the scenario's expectation that has just failed. Null if none has. */
function failureCaption({ director, now }: World): CaptionText | null {
  const failure = failuresBeforeUserCommand(director).at(-1);
  if (failure?.at !== now) return null;
  return { title: t`Line ${failure.line} of the scenario has failed.`, detail: scriptProblemText(failure.problem) };
}

function othersText([first, ...more]: readonly string[]): string {
  if (first === undefined) return '';
  return more.length === 0
    ? t`“${invariantName(first)}” is broken, too.`
    : t`Another ${more.length + 1} guarantees are broken, too.`;
}

export function noMajority({ world, servers, lists, leader }: ClusterSummary): CaptionText | null {
  const up = servers.filter((s) => s.health === 'up');
  if (formQuorum(lists, up)) return null;
  const [only, ...others] = serversOf(world);
  if (only && others.length === 0) {
    return {
      title:
        only.health === 'paused' ? t`The only server is paused. It hasn’t crashed.` : t`The only server has crashed.`,
      detail: t`Nothing can be committed.`,
    };
  }
  const [voters = [], old] = lists;
  if (old) {
    const running = (list: readonly NodeId[]) => up.filter(({ id }) => list.includes(id)).length;
    return {
      title: formQuorum([voters], up)
        ? t`No majority of the old members: ${runningCountText(running(old), old.length, 'voters')}.`
        : t`No majority of the new members: ${runningCountText(running(voters), voters.length, 'voters')}.`,
      detail: t`The members are changing. For now, it takes ${majorityText(lists)} to elect a leader or commit an entry.`,
    };
  }
  const outside = serversOf(world).filter((server) => server.health === 'up' && !servers.includes(server));
  // Without a leader, a removal that only one server knows of may never be committed.
  const parts = memberKindsOf(world, MAIN_GROUP);
  const voteless = outside.filter((one) => one !== leader && (leader !== null || parts.get(one.id) !== 'voter'));
  return {
    title: t`No majority: ${runningCountText(up.length, servers.length, servers.length < serversOf(world).length ? 'voters' : 'servers')}.`,
    detail: sentences(
      t`It takes ${count(majority(servers.length), 'server')} to elect a leader or commit an entry.`,
      leader && outside.includes(leader) && t`${leader.id} is being removed, so it doesn’t count.`,
      voteless.length > 0 &&
        plural(
          voteless.length,
          t`${serverListText(voteless)} has no vote.`,
          t`${serverListText(voteless)} have no vote.`,
        ),
    ),
  };
}

export function twoLeaders(summary: ClusterSummary): CaptionText | null {
  const { leader, stale } = summary;
  const [old] = stale;
  if (!leader || !old) return null;
  if (currentTermOf(old) === currentTermOf(leader)) {
    return {
      title: t`Two leaders in term ${currentTermOf(old)}: ${leader.id} and ${old.id}.`,
      detail: t`Raft allows only one leader per term.`,
      servers: [leader.id, old.id],
    };
  }
  if (actingLeaders(summary.world, MAIN_GROUP).includes(old)) {
    return {
      title: t`Two leaders: ${leader.id} (term ${currentTermOf(leader)}) and ${old.id} (term ${currentTermOf(old)}).`,
      detail: t`Each leader has a majority of its own, which Raft should never allow.`,
      servers: [leader.id, old.id],
    };
  }
  return null;
}

function staleLeader(summary: ClusterSummary): CaptionText | null {
  const { leader, stale } = summary;
  const [old] = stale;
  if (!leader || !old) return null;
  // If the new leader can't commit either, the caption explains that problem instead.
  if (!reachesMajority(summary.world, leader)) return null;
  return {
    title: stillThinks(old),
    detail: sentences(
      t`The new leader is ${leader.id}, in term ${currentTermOf(leader)}.`,
      laterTermText(summary, old),
      misledText(summary.world, leader, old),
    ),
  };
}

/** Names the clients that still ask the old leader or its followers. Returns '' if there are none. */
export function misledText(world: World, leader: ServerNode, old: ServerNode): string {
  const isOld = (id: NodeId) => {
    const server = nodeOf(world, id);
    if (server === old) return true;
    return server?.kind === 'server' && server.raft.role.kind === 'follower' && server.raft.role.leaderId === old.id;
  };
  const misled = clerksOf(world).filter(
    ({ health, pending, leaders }) =>
      health === 'up' && pending !== null && isOld(pending.server) && leaders[MAIN_GROUP] !== leader.id,
  );
  if (misled.length === 0) return '';
  const who = andList(misled.map(({ id }) => id));
  return plural(misled.length, t`${who} hasn’t found ${leader.id} yet.`, t`${who} haven’t found ${leader.id} yet.`);
}

export const stillThinks = (old: ServerNode): string =>
  t`${old.id} still thinks it’s the leader (term ${currentTermOf(old)}).`;

/** Names the servers that are in a later term than the old leader. */
function laterTermText({ servers, lists }: ClusterSummary, old: ServerNode): string {
  const later = servers.filter((s) => currentTermOf(s) > currentTermOf(old));
  if (later.length === 0) return '';
  return formQuorum(lists, later)
    ? t`${old.id} can’t commit new entries, because a majority (${serverListText(later)}) has moved on to a later term.`
    : plural(
        later.length,
        t`So far only ${serverListText(later)} has moved on to a later term.`,
        t`So far only ${serverListText(later)} have moved on to a later term.`,
      );
}

function noLeaderCaption(summary: ClusterSummary, at: Tick): CaptionText {
  const { world, servers, stale } = summary;
  const next = nextTimeoutText(world, at);
  const [old] = stale;
  const takeover = world.bus.find((sent) => sent.message.type === 'TimeoutNow' && canArrive(world, sent));
  if (takeover) return { title: t`No leader: ${takeover.from} has asked ${takeover.to} to take over.`, detail: '' };
  if (old) return { title: stillThinks(old), detail: sentences(laterTermText(summary, old), next) };
  const hasTimers = servers.some(
    (s) => s.health === 'up' && (s.electionTimer?.firesAt ?? NEVER) <= at + MAX_ANNOUNCED_TIMEOUT_MS,
  );
  if (!hasTimers) return { title: t`No server leads.`, detail: '' };
  return { title: noLeaderTitle(summary), detail: sentences(removedServersText(world), next) };
}

function noLeaderTitle({ world, servers }: ClusterSummary): string {
  const members = [...new Set([...servers, ...clusterMembers(world)])];
  const running = members.filter((s) => s.health === 'up');
  const timed = running.filter((s) => s.electionTimer !== null); // a new server doesn't know yet that it is a member, so it has no timer
  if (timed.length < running.length) return t`No leader: only ${serverListText(timed)} can start an election.`;
  const isAsking = serversOf(world).some(({ health, raft }) => health === 'up' && raft.role.kind === 'candidate');
  const isEveryServer = members.length === serversOf(world).length && !isAsking;
  if (running.length < members.length) {
    return isEveryServer
      ? t`No leader: every running server is waiting for its election timeout.`
      : t`No leader: every running member is waiting for its election timeout.`;
  }
  return isEveryServer
    ? t`No leader: every server is waiting for its election timeout.`
    : t`No leader: every member is waiting for its election timeout.`;
}

/** A scenario with a longer election timeout wants no elections, so the caption announces none. */
const MAX_ANNOUNCED_TIMEOUT_MS = 60_000;

/**
 * Says whose election timer has the least time left. Any message may restart that timer, so this predicts nothing. Returns '' if no
 * timeout is due or known, as in a recording. A removed server counts if it doesn't know of its removal.
 */
export function nextTimeoutText(world: World, at: Tick): string {
  if (world.director.wakeAt <= at) return ''; // the script acts first
  const firesAt = ({ electionTimer }: ServerNode) => electionTimer?.firesAt ?? NEVER;
  const [first] = serversOf(world)
    .filter(({ id, health, raft }) => health === 'up' && raft.role.kind !== 'leader' && !whyNotCampaign(raft, id))
    .sort((a, b) => firesAt(a) - firesAt(b));
  if (!first || firesAt(first) > at + MAX_ANNOUNCED_TIMEOUT_MS) return '';
  const ms = Math.max(0, Math.ceil(firesAt(first) - at));
  return sentences(
    t`${first.id} is closest to its timeout: ${ms} ms left.`,
    world.director.wakeAt < firesAt(first) && plansTimeout(world) && t`But the scenario plans a timeout of its own.`,
  );
}

/** Whether the script has a `timeout` command before its next `await`. */
function plansTimeout({ director, script }: World): boolean {
  const next = remainingLines(director, script).find(
    ({ action }) => action.do === 'await' || (action.do === 'command' && action.command.type === 'timeout'),
  );
  return next?.action.do === 'command';
}
