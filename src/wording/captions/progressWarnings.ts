// Warnings about a cluster that makes no progress although it could. This is a liveness problem, so no invariant fails.

import type { GroupId, LogIndex, NodeId } from '../../model/base/ids.ts';
import { at, emptyList, last } from '../../model/base/list.ts';
import { type GroupGhost, voteOf } from '../../model/ghost.ts';
import type { Envelope } from '../../model/network/message.ts';
import { canExchange } from '../../model/network/reach.ts';
import { actingLeaders, leaderOf, reachedVoters, reachesMajority, shownMembers } from '../../model/raft/group.ts';
import { allVoters, votingLists } from '../../model/raft/members.ts';
import { committedIndex, majority } from '../../model/raft/quorum.ts';
import { followerProgress } from '../../model/raft/raft.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import { clerksOf, linkRule, nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { andList, plural } from '../text/richText.ts';
import { ownEntryWaitText } from './waiting.ts';

/** A warning needs this many failed elections, leaders or heartbeats in a row. Two split votes are normal, five are rare. */
const MIN_REPEATS = 5;

type History = Pick<GroupGhost, 'terms' | 'committed' | 'reinstalled'>;

const NO_HISTORY: History = { terms: emptyList(), committed: emptyList(), reinstalled: {} };

/** Returns at most one warning for each Raft group. A healthy run has none. */
export function progressWarnings(world: World): readonly string[] {
  const ids = groupIds(world.processes);
  return ids.flatMap((id) => {
    const history = world.ghost.groups[id] ?? NO_HISTORY;
    const leader = leaderOf(world, id);
    const warning =
      failedElectionsWarning(history, world, id) ??
      changingLeadersWarning(history, world) ??
      memberChangeWarning(world, id) ??
      stuckFollowerWarning(world, id) ??
      sameSnapshotWarning(history, world) ??
      (leader?.health === 'up' ? leaderWarning(world, history, leader) : null);
    if (!warning) return [];
    return [ids.length === 1 ? warning : t`Group ${id}: ${warning}`];
  });
}

/**
 * Warns about many elections without a commit. An election counts only if a majority took part. The history doesn't record why an
 * election failed, so the warning gives no reason.
 */
function failedElectionsWarning({ terms, committed }: History, world: World, group: GroupId): string | null {
  const { voters } = shownMembers(world, group);
  const committedIn = last(committed)?.commitTerm ?? 0;
  const [leader] = actingLeaders(world, group);
  let held = 0;
  let won = 0;
  // The present leader may still commit, so only the terms before its own count.
  for (let term = (leader?.raft.currentTerm ?? terms.size) - 1; term > committedIn; term--) {
    const history = at(terms, term);
    if (voters.filter((id) => voteOf(history, id) !== undefined).length >= majority(voters.length)) held += 1;
    if (history?.leader) won += 1;
  }
  if (held < MIN_REPEATS) return null;
  // If no server can reach a majority, the caption says that instead.
  const canWin = (one: ServerNode) => one.health === 'up' && voters.includes(one.id) && reachesMajority(world, one);
  if (!serversOf(world).some(canWin)) return null;
  if (won === 0) return leader ? null : t`At least ${held} elections in a row have had no winner so far.`;
  const hasWork = world.setup.noop || clerksOf(world).some(({ pending }) => pending !== null);
  return hasWork ? t`At least ${held} elections in a row have led to no commit so far.` : null;
}

/** Warns if several leaders in a row commit only their no-op entry while a client waits. */
function changingLeadersWarning({ committed }: History, { nodes, operations }: World): string | null {
  const first = at(committed, committed.size - MIN_REPEATS);
  const waiting = clerksOf({ nodes }).find(({ pending }) => {
    const asked = pending && at(operations, pending.operation);
    return asked && first && asked.calledStep < first.step;
  });
  if (!waiting) return null;
  for (let i = committed.size - MIN_REPEATS; i < committed.size; i++)
    if (at(committed, i)?.entry.op.type !== 'noop') return null;
  return t`The last ${MIN_REPEATS} committed entries are all no-ops of new leaders, and ${waiting.id} is still waiting for an answer.`;
}

/** Warns about a running leader. Recordings (no timers) are skipped, because they show related changes in separate steps. */
function leaderWarning(world: World, history: History, leader: ServerNode): string | null {
  if (leader.heartbeatTimer === null) return null;
  return notCommittedWarning(leader) ?? ownEntryWaitText(leader) ?? commitUnknownWarning(world, history, leader);
}

/** Warns if joint consensus can't finish because the leader lacks a majority of the old or the new voters. */
function memberChangeWarning(world: World, group: GroupId): string | null {
  const leader = leaderOf(world, group);
  if (leader?.raft.members.outgoing === undefined) return null;
  const near = reachedVoters(world, leader).map(({ id }) => id);
  for (const voters of votingLists(leader.raft.members)) {
    const missing = voters.filter((id) => !near.includes(id));
    const needed = majority(voters.length);
    const isAnswering = world.bus.some(({ from, to }) => to === leader.id && missing.includes(from));
    if (voters.length - missing.length >= needed || isAnswering) continue;
    return t`${leader.id} can’t complete the change of the members for now. ${leader.id} needs ${needed} of ${andList(voters)}, but gets no answer from ${andList(missing)}.`;
  }
  return null;
}

/** Warns if a leader waits for a reachable follower, but neither the missing entries nor a reply is in flight. */
function stuckFollowerWarning(world: World, group: GroupId): string | null {
  for (const leader of serversOf(world)) {
    const { role, log } = leader.raft;
    if (role.kind !== 'leader' || leader.group !== group || leader.health !== 'up') continue;
    for (const { id, matchIndex, silentBeats } of role.peers) {
      if (silentBeats < MIN_REPEATS || !reachableFollower(world, leader, id)) continue;
      if (world.bus.some((sent) => carriesProgress(sent, leader.id, id, matchIndex))) continue;
      const missing = log.base + log.entries.size - matchIndex;
      return plural(
        missing,
        t`${leader.id} is waiting for ${id} to confirm an entry, but neither it nor an answer is on the way.`,
        t`${leader.id} is waiting for ${id} to confirm ${missing} entries, but neither they nor an answer is on the way.`,
      );
    }
  }
  return null;
}

/** Returns the server `id` if it follows this leader, can reach it and is not writing to disk. Otherwise null. */
function reachableFollower(world: World, leader: ServerNode, id: NodeId): ServerNode | null {
  const server = nodeOf(world, id);
  if (server?.kind !== 'server' || server.health !== 'up' || server.disk.writing !== null) return null;
  const { currentTerm, role } = server.raft;
  const follows = currentTerm === leader.raft.currentTerm && role.kind === 'follower' && role.leaderId === leader.id;
  return follows && canExchange(world, leader.id, id) ? server : null;
}

/** Whether a message carries entries beyond the follower's matchIndex, or the reply to such entries. */
function carriesProgress(
  { from, to, message }: Envelope,
  leader: NodeId,
  follower: NodeId,
  matchIndex: LogIndex,
): boolean {
  if (from === leader && to === follower)
    return (
      message.type === 'InstallSnapshot' ||
      (message.type === 'AppendEntries' && message.prevLogIndex + message.entries.length > matchIndex)
    );
  if (from !== follower || to !== leader) return false;
  return (
    message.type === 'InstallSnapshotReply' ||
    (message.type === 'AppendEntriesReply' && (!message.success || message.matchIndex > matchIndex))
  );
}

/** Warns if a follower installs the same snapshot again and again. */
function sameSnapshotWarning({ reinstalled }: History, world: World): string | null {
  for (const [id, { index, times }] of Object.entries(reinstalled)) {
    const server = nodeOf(world, id);
    if (times < 3 || server?.kind !== 'server' || server.raft.snapshot?.lastIncludedIndex !== index) continue;
    return t`${id} has installed the same snapshot ${times} times. Once would have been enough.`;
  }
  return null;
}

/**
 * Warns if a majority stores an entry of the leader's term that is not committed. A correct leader commits as soon as it hears of
 * the last copy. Only entries before a membership change may wait for one more reply.
 */
function notCommittedWarning({ id, raft }: ServerNode): string | null {
  const { role, members, commitIndex, currentTerm, durableIndex, log } = raft;
  const stored = (voter: NodeId) => (voter === id ? durableIndex : (followerProgress(role, voter)?.matchIndex ?? 0));
  const index = committedIndex(votingLists(members), stored);
  if (index <= commitIndex || index < members.index) return null;
  if (at(log.entries, index - log.base - 1)?.term !== currentTerm) return null;
  const holders = allVoters(members).filter((voter) => stored(voter) >= index);
  return t`Entry ${index} is confirmed by ${andList(holders)}. That’s a majority, but ${id} doesn’t commit it.`;
}

/**
 * Warns if a follower doesn't know of a commit, although a much later AppendEntries brought it leaderCommit. Restarted servers
 * are skipped, because they forget their commitIndex.
 */
function commitUnknownWarning(world: World, { committed }: History, leader: ServerNode): string | null {
  const { role, commitIndex, currentTerm } = leader.raft;
  if (role.kind !== 'leader') return null;
  for (const { id, matchIndex } of role.peers) {
    const follower = reachableFollower(world, leader, id);
    if (follower?.incarnation !== 1) continue;
    let index = follower.raft.commitIndex + 1;
    while ((at(committed, index - 1)?.commitTerm ?? currentTerm) < currentTerm) index += 1; // skips entries that an earlier leader committed
    const [unknown, stored] = [at(committed, index - 1), at(committed, Math.min(matchIndex, commitIndex) - 1)];
    const maxDelayMs = 2 * (world.setup.heartbeat + linkRule(world, leader.id, id).latency[1]);
    if (!unknown || !stored || stored.at - unknown.at <= maxDelayMs) continue;
    return t`${id} has entry ${index} and hears from ${leader.id}, but still doesn’t know that the entry is committed.`;
  }
  return null;
}
