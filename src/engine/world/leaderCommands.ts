// Commands that a leader performs: leadership transfers and membership changes.

import type { CommandRefusal } from '../../model/problems/commandRefusal.ts';
import { type MemberChange, whyNotLead } from '../../model/raft/members.ts';
import type { Command } from '../../model/scenario/command.ts';
import { isCut, nodeOf, type ServerNode, type World } from '../../model/world.ts';
import { changeMembersAt, startTransferAt } from '../process/server.ts';
import { lastIndex, termAt } from '../raft/log.ts';
import type { WorldDraft } from './draft.ts';
import type { CommandOutcome } from './links.ts';
import { replaceRemovals, startAddedServers } from './removals.ts';
import { runProcess } from './runProcess.ts';
import { findLeaderNode, resolveSelection, resolveSelector, type SelectorScope } from './selectors.ts';

export function performTransfer(
  draft: WorldDraft,
  command: Extract<Command, { type: 'transfer' }>,
  scope: SelectorScope,
): CommandOutcome {
  const [to] = resolveSelector(scope, command.to);
  const next = to === undefined ? undefined : nodeOf(draft.world, to);
  if (next?.kind !== 'server') return { ignored: { code: 'no-such-server' } };
  const leader = leaderFor(draft, next);
  if (leader?.health !== 'up') return { ignored: noLeaderRefusal(draft, next, { code: 'no-leader-to-hand-over' }) };
  if (leader.id === to) return { ignored: { code: 'already-leader', node: to } };
  const why = whyNotLead(leader.raft.members, next.id);
  if (why !== null) return { ignored: why };
  runProcess(draft, leader.id, (node, ctx) => startTransferAt(node as ServerNode, ctx, next.id));
  return { nodes: [leader.id, next.id] };
}

export type MembershipCommand = Extract<Command, { type: 'add' | 'remove' | 'promote' | 'demote' | 'replace' }>;

export function changeMembership(draft: WorldDraft, command: MembershipCommand, scope: SelectorScope): CommandOutcome {
  const change = changeIn(command, scope);
  const ids = [...change.add, ...change.remove];
  const servers = ids.map((id) => nodeOf(draft.world, id));
  const [first] = servers;
  if (first?.kind !== 'server') return { ignored: { code: 'no-server-matches' } };
  const stranger = servers.find((node) => node?.kind !== 'server' || node.group !== first.group);
  if (stranger) return { ignored: { code: 'other-group', node: stranger.id, other: first.id } };
  const leader = leaderFor(draft, first);
  if (leader?.health !== 'up')
    return { ignored: noLeaderRefusal(draft, first, { code: 'no-leader-to-change-members' }) };
  const { voters, learners = [] } = leader.raft.members;
  const notLearner = command.type === 'promote' ? ids.find((id) => !learners.includes(id)) : undefined;
  if (notLearner !== undefined) return { ignored: { code: 'not-a-learner', node: notLearner } };
  const notVoter = command.type === 'demote' ? ids.find((id) => !voters.includes(id)) : undefined;
  if (notVoter !== undefined) return { ignored: { code: 'has-no-vote', node: notVoter } };
  const index = lastIndex(leader.raft.log) + 1;
  const refusal: { why: CommandRefusal | null } = { why: null };
  runProcess(draft, leader.id, (node, ctx) => {
    refusal.why = changeMembersAt(node as ServerNode, ctx, change);
  });
  if (refusal.why !== null) return { ignored: withObstacle(draft.world, leader, refusal.why) };
  replaceRemovals(draft, ids, 'thenStop' in command ? ids.map((node) => ({ node, index })) : []);
  startAddedServers(draft, change.add);
  return { nodes: ids };
}

/** Adds to a refusal why waiting won't help: the leader has no entry to commit, or a learner can't catch up. */
function withObstacle(world: World, { raft }: ServerNode, refusal: CommandRefusal): CommandRefusal {
  if (refusal.code === 'must-commit-first' && termAt(raft.log, lastIndex(raft.log)) !== raft.currentTerm)
    return { ...refusal, hasNoEntry: true };
  if (refusal.code !== 'not-caught-up') return refusal;
  const health = nodeOf(world, refusal.member)?.health;
  if (health === 'down') return { ...refusal, obstacle: 'crashed' };
  if (health === 'paused') return { ...refusal, obstacle: 'paused' };
  return isCut(world, refusal.node, refusal.member) ? { ...refusal, obstacle: 'cut-off' } : refusal;
}

function changeIn(command: MembershipCommand, scope: SelectorScope): MemberChange {
  const nodes = resolveSelection(scope, command.nodes);
  switch (command.type) {
    case 'add':
      return { add: nodes, as: command.as, remove: [] };
    case 'promote':
      return { add: nodes, as: 'voter', remove: [] };
    case 'demote':
      return { add: nodes, as: 'learner', remove: [] };
    case 'remove':
      return { add: [], as: 'voter', remove: nodes };
    case 'replace':
      return { add: resolveSelection(scope, command.by, nodes), as: 'voter', remove: nodes };
  }
}

/** Returns the leader of a server's group. */
function leaderFor({ world }: WorldDraft, { group }: ServerNode): ServerNode | null {
  const servers = world.nodes.filter((node) => node.kind === 'server' && node.group === group);
  return findLeaderNode(servers, world.unplugged);
}

/** Returns the refusal for a group without a reachable leader. Names the leader if it is only disconnected. */
function noLeaderRefusal({ world }: WorldDraft, { group }: ServerNode, otherwise: CommandRefusal): CommandRefusal {
  const off = world.unplugged.find(
    (id) => findLeaderNode(world.nodes.filter((node) => node.id === id))?.group === group,
  );
  return off === undefined ? otherwise : { code: 'leader-disconnected', node: off };
}
