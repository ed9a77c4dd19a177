// Applies recorded state changes to the servers of a world, and records the events that these changes imply.

import { lastEventRef, recordCause } from '../../engine/base/eventRecorder.ts';
import { entryAt, lastIndex, lastTerm, termAt } from '../../engine/raft/log.ts';
import { startRaft } from '../../engine/raft/raft.ts';
import type { LogIndex, NodeId, Term } from '../../model/base/ids.ts';
import { append as appendTo, emptyList } from '../../model/base/list.ts';
import type { StepDownReason } from '../../model/event.ts';
import { makeGroupGhost } from '../../model/ghost.ts';
import { majority, voteResult } from '../../model/raft/quorum.ts';
import type { FollowerProgress, RaftState, Role, RoleKind } from '../../model/raft/raft.ts';
import { type ServerNode, serversOf } from '../../model/world.ts';
import type { LogChange, RecordedStep } from '../importers/recording.ts';
import { EMPTY_REPLAY_MEMORY, editableServer, type ReplayStep, updateReplayMemory } from './replayStep.ts';
import { serverAfter } from './serverState.ts';

/** Gives a server of the world its state after a step. The role has more parts there, so only its kind is returned. */
export function advanceServer({ available }: ReplayStep, node: ServerNode, event: RecordedStep): RoleKind {
  const { raft, disk } = node;
  const { currentTerm, votedFor, role, log, lastApplied } = raft;
  const before = { currentTerm, votedFor, role: role.kind, log, lastApplied, durable: disk.durable };
  const after = serverAfter(before, event, available);
  raft.currentTerm = after.currentTerm;
  raft.votedFor = after.votedFor;
  raft.log = after.log;
  raft.lastApplied = after.lastApplied;
  if (after.durable !== disk.durable) node.disk = { ...disk, durable: after.durable };
  if (event.kind === 'saved' || (event.kind === 'state' && !available.saves)) raft.durableIndex = lastIndex(raft.log);
  return after.role;
}

export function replayBoot(replay: ReplayStep, event: RecordedStep & { kind: 'boot' }): void {
  const { draft } = replay;
  const { node: id, life } = event;
  const node = editableServer(draft, id);
  advanceServer(replay, node, event);
  const { durable } = node.disk;
  node.raft = startRaft(durable, node.raft.members.voters);
  node.health = 'up';
  node.incarnation = life;
  replay.memory[id] = EMPTY_REPLAY_MEMORY;
  if (life === 1) return;
  // The restored log is unknown until the next state line, and may differ from the saved log.
  recordCause(draft, { type: 'NodeRestarted', node: id, term: durable.currentTerm, lastIndex: null });
}

/** Sets a leader's nextIndex and matchIndex for a follower from the messages, when these fields are not recorded. */
export function updateFollowerProgress(
  replay: ReplayStep,
  leader: ServerNode,
  id: NodeId,
  progress: { readonly nextIndex: LogIndex; readonly matchIndex?: LogIndex },
): void {
  const { nextIndex, matchIndex } = replay.memory[leader.id] ?? EMPTY_REPLAY_MEMORY;
  updateReplayMemory(replay, leader.id, {
    nextIndex: { ...nextIndex, [id]: progress.nextIndex },
    ...(progress.matchIndex !== undefined && { matchIndex: { ...matchIndex, [id]: progress.matchIndex } }),
  });
  if (leader.raft.role.kind === 'leader') leader.raft.role = { kind: 'leader', peers: peersOf(replay, leader) };
}

function peersOf({ memory }: ReplayStep, { id: self, raft }: ServerNode): FollowerProgress[] {
  const { nextIndex, matchIndex } = memory[self] ?? EMPTY_REPLAY_MEMORY;
  const end = lastIndex(raft.log) + 1;
  return raft.members.voters
    .filter((id) => id !== self)
    .map((id) => {
      const known = { nextIndex: nextIndex[id] ?? end, matchIndex: matchIndex[id] ?? 0 };
      return { id, ...known, inFlight: 0, silentBeats: 0, refusals: 0 };
    });
}

export function updateKnownLeader({ memory }: ReplayStep, { id, raft }: ServerNode): void {
  if (raft.role.kind !== 'follower') return;
  const leader = memory[id]?.leader;
  const leaderId = leader?.term === raft.currentTerm ? leader.id : null;
  if (raft.role.leaderId !== leaderId) raft.role = { kind: 'follower', leaderId };
}

export function replayStateChange(replay: ReplayStep, event: RecordedStep & { kind: 'state' }): void {
  const { node: id, is } = event;
  const { draft, available } = replay;
  const node = editableServer(draft, id);
  const { raft } = node;
  const was = { ...raft };
  const kind = advanceServer(replay, node, event);
  if (is.nextIndex) updateReplayMemory(replay, id, { nextIndex: is.nextIndex });
  if (is.matchIndex) updateReplayMemory(replay, id, { matchIndex: is.matchIndex });
  // A candidate or leader in a new term gets a fresh role state.
  if (kind !== was.role.kind || (kind !== 'follower' && raft.currentTerm !== was.currentTerm)) {
    raft.role = roleOf(replay, node, kind);
  } else if (kind === 'leader') raft.role = { kind, peers: peersOf(replay, node) };
  updateKnownLeader(replay, node);
  noteRole(replay, node, was);
  // A log that is only inferred from messages is no evidence of a truncation.
  if (available.logs) noteLog(replay, node, was, is.log);
  if (is.commitIndex !== undefined) {
    raft.commitIndex = is.commitIndex;
    noteCommit(replay, node, was);
  }
  if (is.log) raft.commitIndex = Math.max(raft.commitIndex, raft.log.base);
}

function roleOf(replay: ReplayStep, node: ServerNode, kind: Role['kind']): Role {
  if (kind === 'follower') return { kind, leaderId: null };
  if (kind === 'leader') return { kind, peers: peersOf(replay, node) };
  return { kind, votes: { [node.id]: true }, needed: majority(node.raft.members.voters.length) };
}

function noteRole(replay: ReplayStep, { id: node, raft }: ServerNode, was: RaftState): void {
  const { draft, memory } = replay;
  const { currentTerm: term, role, log } = raft;
  const heard = memory[node]?.heard;
  const needed = majority(raft.members.voters.length);
  if (role.kind === 'candidate' && role !== was.role) {
    const lastLog = replay.available.logs ? { index: lastIndex(log), term: lastTerm(log) } : null;
    recordCause(draft, { type: 'BecameCandidate', node, rule: 'startElection', term, lastLog, needed });
    updateReplayMemory(replay, node, { role: lastEventRef(draft), proposed: null });
    return;
  }
  draft.cause = heard?.event ?? null;
  if (role.kind === 'leader' && (was.role.kind !== 'leader' || was.currentTerm !== term)) {
    const votes = was.role.kind === 'candidate' && was.currentTerm === term ? was.role.votes : { [node]: true };
    const voters = raft.members.voters.filter((id) => votes[id]);
    recordCause(draft, { type: 'BecameLeader', node, rule: 'electionQuorum', term, votes: voters, needed });
    updateReplayMemory(replay, node, { role: lastEventRef(draft) });
    return;
  }
  const by = heard?.term === term ? heard.from : null; // null if the source of the new term is unknown
  if (by !== null && term > was.currentTerm) {
    recordCause(draft, { type: 'TermAdopted', node, rule: 'adoptTerm', from: was.currentTerm, to: term, by });
  }
  if (role.kind !== 'follower' || was.role.kind === 'follower') return;
  const why = whyFollower(was, term, by, role.leaderId);
  if (why.reason === 'untold') draft.cause = null;
  recordCause(draft, {
    type: 'BecameFollower',
    node,
    was: was.role.kind,
    term,
    reason: why.reason,
    by: why.by ?? node,
  });
}

/** `heard` is the last message's sender, if that message had the current term. `leader` is this term's known leader. */
function whyFollower(
  { role, currentTerm, members }: RaftState,
  term: Term,
  heard: NodeId | null,
  leader: NodeId | null,
): { readonly reason: StepDownReason; readonly by?: NodeId } {
  if (term > currentTerm) return heard === null ? { reason: 'untold' } : { reason: 'higher-term', by: heard };
  if (leader !== null) return { reason: 'leader-exists', by: leader };
  const isLost = role.kind === 'candidate' && voteResult(role.votes, [members.voters]) === 'lost';
  return { reason: isLost ? 'refused' : 'untold' };
}

/** Records an event when a leader's entries replace conflicting entries. The checks report other deletions. */
function noteLog(
  { draft, memory }: ReplayStep,
  { id: node }: ServerNode,
  { log: old }: RaftState,
  change: LogChange | undefined,
): void {
  const [first] = change?.added ?? [];
  const ownTerm = first && termAt(old, first.index);
  if (!first || ownTerm === undefined || ownTerm === first.term || first.index <= old.base) return;
  draft.cause = memory[node]?.heard?.event ?? null;
  const range = { from: first.index, to: lastIndex(old) };
  recordCause(draft, {
    type: 'EntriesTruncated',
    node,
    rule: 'findConflict',
    ...range,
    ownTerm,
    leaderTerm: first.term,
  });
}

/** Adds a server's committed entries to the group's history, which the views read as in a simulated run. */
export function rememberCommitted(replay: ReplayStep, { raft, machine, group }: ServerNode): void {
  const { commitIndex, currentTerm, log } = raft;
  const { ghost, draft } = replay;
  const history = ghost.groups[group] ?? makeGroupGhost(emptyList(), emptyList(), machine, emptyList(), {});
  let { committed } = history;
  for (let index = committed.size + 1; index <= commitIndex; index++) {
    const entry = entryAt(log, index);
    if (!entry) break;
    const known = { entry, commitTerm: currentTerm, step: draft.step, at: draft.now, repeated: false, digest: 0 };
    committed = appendTo(committed, known);
  }
  if (committed !== history.committed)
    replay.ghost = { ...ghost, groups: { ...ghost.groups, [group]: { ...history, committed } } };
}

function noteCommit(replay: ReplayStep, server: ServerNode, was: RaftState): void {
  const { id: node, raft, incarnation } = server;
  const { draft, memory, findings } = replay;
  const { commitIndex: to, currentTerm, role, log, members } = raft;
  if (to <= was.commitIndex) return;
  rememberCommitted(replay, server);
  const term = termAt(log, to);
  const voters = members.voters.length;
  const both = { node, from: was.commitIndex, to, currentTerm, voters };
  draft.cause = memory[node]?.heard?.event ?? null;
  if (role.kind !== 'leader') {
    if (incarnation > 1 && !memory[node]?.leader) return; // no leader has been heard, so the commit index comes from the disk
    const none = { holders: [], needed: 0, term: term ?? 0 };
    recordCause(draft, { type: 'CommitAdvanced', rule: 'followCommit', ...both, ...none });
  } else {
    const entry = entryAt(log, to);
    const isWrong = findings.some(({ rule }) => rule === 'advanceCommit');
    // An entry of an older term was committed while the server was a follower, and was recorded late.
    if (term === undefined || !entry || (term !== currentTerm && !isWrong)) return;
    // The holders come from the leader's matchIndex. If that gives no majority, they come from the servers' logs.
    const counted = [node, ...role.peers.filter(({ matchIndex }) => matchIndex >= to).map(({ id }) => id)];
    const has = ({ id, raft: other }: ServerNode) => counted.includes(id) || termAt(other.log, to) === term;
    const holders =
      counted.length >= majority(voters)
        ? counted.toSorted()
        : serversOf(draft.world)
            .filter((server) => members.voters.includes(server.id) && has(server))
            .map(({ id }) => id);
    const held = { holders, needed: majority(voters), term };
    recordCause(draft, { type: 'CommitAdvanced', rule: 'advanceCommit', ...both, ...held });
    draft.world.counters = { ...draft.world.counters, commits: draft.world.counters.commits + to - was.commitIndex };
  }
  updateReplayMemory(replay, node, { committed: { event: lastEventRef(draft), first: was.commitIndex + 1, last: to } });
}

export function replaySnapshot(replay: ReplayStep, event: RecordedStep & { kind: 'restored' | 'compacted' }): void {
  const { draft, memory } = replay;
  const node = editableServer(draft, event.node);
  const { raft, id } = node;
  const { index } = event;
  if (index === null) return;
  const lastIncludedTerm = termAt(raft.log, index) ?? 0;
  const place = { node: id, lastIncludedIndex: index, lastIncludedTerm };
  if (event.kind === 'restored') {
    advanceServer(replay, node, event);
    // With CondInstallSnapshot the log is replaced later, and its old entries must not count as committed.
    raft.commitIndex = Math.max(raft.commitIndex, replay.available.logs ? raft.log.base : index);
    const leader = memory[id]?.leader;
    if (!leader || !replay.available.logs) return; // without a leader, the snapshot comes from the server's own disk
    const kept = Math.max(0, lastIndex(raft.log) - index);
    draft.cause = memory[id]?.heard?.event ?? null;
    recordCause(draft, { type: 'SnapshotInstalled', rule: 'installSnapshot', ...place, leader: leader.id, kept });
    return;
  }
  if (!replay.available.logs) return;
  recordCause(draft, { type: 'SnapshotTaken', rule: 'takeSnapshot', ...place });
}
