// Commands that a leader carries out: it hands over, or changes the members of its group.
import type { Command } from '../../model/command.ts';
import { type MemberChange, whyNotLead } from '../../model/members.ts';
import type { CommandRefusal } from '../../model/refusal.ts';
import { isCut, nodeOf, type ServerNode, type World } from '../../model/world.ts';
import { changeMembersAt, transferTo } from '../process/server.ts';
import type { Draft } from './draft.ts';
import type { Outcome } from './links.ts';
import { runProcess } from './runProcess.ts';
import { leaderOf, resolve, resolveAll, type Scene } from './selectors.ts';

export function transfer(draft: Draft, command: Extract<Command, { type: 'transfer' }>, scene: Scene): Outcome {
  const [to] = resolve(scene, command.to);
  const next = to === undefined ? undefined : nodeOf(draft.world, to);
  if (next?.kind !== 'server') return { ignored: { code: 'no-such-server' } };
  const leader = leaderFor(draft, next);
  if (leader?.health !== 'up') return { ignored: whyNobody(draft, next, { code: 'no-leader-to-hand-over' }) };
  if (leader.id === to) return { ignored: { code: 'already-leader', node: to } };
  const why = whyNotLead(leader.raft.members, next.id);
  if (why !== null) return { ignored: why };
  runProcess(draft, leader.id, (node, ctx) => transferTo(node as ServerNode, ctx, next.id));
  return { nodes: [leader.id, next.id] };
}

export type MemberCommand = Extract<Command, { type: 'add' | 'remove' | 'promote' | 'demote' | 'replace' }>;

export function changeMembership(draft: Draft, command: MemberCommand, scene: Scene): Outcome {
  const change = changeIn(command, scene);
  const ids = [...change.add, ...change.remove];
  const servers = ids.map((id) => nodeOf(draft.world, id));
  const [first] = servers;
  if (first?.kind !== 'server') return { ignored: { code: 'no-server-matches' } };
  const stranger = servers.find((node) => node?.kind !== 'server' || node.group !== first.group);
  if (stranger) return { ignored: { code: 'other-group', node: stranger.id, other: first.id } };
  const leader = leaderFor(draft, first);
  if (leader?.health !== 'up') return { ignored: whyNobody(draft, first, { code: 'no-leader-to-change-members' }) };
  const { voters, learners = [] } = leader.raft.members;
  const notLearner = command.type === 'promote' ? ids.find((id) => !learners.includes(id)) : undefined;
  if (notLearner !== undefined) return { ignored: { code: 'not-a-learner', node: notLearner } };
  const notVoter = command.type === 'demote' ? ids.find((id) => !voters.includes(id)) : undefined;
  if (notVoter !== undefined) return { ignored: { code: 'has-no-vote', node: notVoter } };
  const refusal: { why: CommandRefusal | null } = { why: null };
  runProcess(draft, leader.id, (node, ctx) => {
    refusal.why = changeMembersAt(node as ServerNode, ctx, change);
  });
  return refusal.why === null ? { nodes: ids } : { ignored: withObstacle(draft.world, refusal.why) };
}

/** A leader's refusal. The leader only knows that a learner is behind: whether waiting helps is seen from outside. */
function withObstacle(world: World, refusal: CommandRefusal): CommandRefusal {
  if (refusal.code !== 'not-caught-up') return refusal;
  const health = nodeOf(world, refusal.member)?.health;
  if (health === 'down') return { ...refusal, obstacle: 'crashed' };
  if (health === 'paused') return { ...refusal, obstacle: 'paused' };
  return isCut(world, refusal.node, refusal.member) ? { ...refusal, obstacle: 'cut-off' } : refusal;
}

function changeIn(command: MemberCommand, scene: Scene): MemberChange {
  const nodes = resolveAll(scene, command.nodes);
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
      return { add: resolveAll(scene, command.by, nodes), as: 'voter', remove: nodes };
  }
}

/** The leader of a server's group. */
function leaderFor({ world }: Draft, { group }: ServerNode): ServerNode | null {
  const servers = world.nodes.filter((node) => node.kind === 'server' && node.group === group);
  return leaderOf(servers, world.unplugged);
}

/** Why no leader of a server's group can be asked for something. */
function whyNobody({ world }: Draft, { group }: ServerNode, otherwise: CommandRefusal): CommandRefusal {
  const off = world.unplugged.find((id) => leaderOf(world.nodes.filter((node) => node.id === id))?.group === group);
  return off === undefined ? otherwise : { code: 'leader-disconnected', node: off };
}
