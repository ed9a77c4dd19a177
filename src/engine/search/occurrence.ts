// What can happen next in a cluster whose clock stands still. The search chooses, in place of time. It's the ordinary cluster: what a
// setup switches on is searched, too, and each occurrence is a command of the scenario language.
import type { Command } from '../../model/command.ts';
import type { Ghost } from '../../model/ghost.ts';
import type { NodeId } from '../../model/ids.ts';
import { type Configuration, partOf } from '../../model/members.ts';
import type { Envelope } from '../../model/message.ts';
import { snapshotEnd } from '../../model/raft.ts';
import type { Setup } from '../../model/setup.ts';
import { type ClerkNode, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { check } from '../check/check.ts';
import { clerkCalls } from '../process/clerk.ts';
import { proposeDirectly } from '../process/server.ts';
import { again, nextCopy } from '../sim/bus.ts';
import { changeDisk } from '../sim/disk.ts';
import { changeMembership, type MemberCommand, transfer } from '../world/askLeader.ts';
import { deliver } from '../world/deliver.ts';
import { beginDraft, closeDraft, type Draft, type Transition } from '../world/draft.ts';
import { sceneOf } from '../world/measure.ts';
import { changeHealth } from '../world/perform.ts';
import { runProcess } from '../world/runProcess.ts';
import { leaderOf } from '../world/selectors.ts';
import { STANDSTILL } from './stillWorld.ts';

/**
 * The first three happen to a message; `duplicate` delivers it and leaves a copy on its way. `start` gives a value to a leader. `put`,
 * `append` and `get` are requests of a client. `replace` puts a spare server in the place of a voter, and `failing` makes the next
 * disk write fail. `add`, `learner` and `witness` give a server that part, whichever it has now. The others are commands of the same name.
 */
export const KINDS = [
  'deliver',
  'drop',
  'duplicate',
  'timeout',
  'heartbeat',
  'start',
  'put',
  'append',
  'get',
  'crash',
  'restart',
  'sync',
  'snapshot',
  'add',
  'remove',
  'replace',
  'failing',
  'learner',
  'witness',
  'transfer',
] as const;
export type Kind = (typeof KINDS)[number];

/** One thing that happens, named so that it's still found when something before it has been taken out of the run. */
export interface Occurrence {
  readonly kind: Kind;
  /** The server that it happens to. */
  readonly node: NodeId;
  /** Who sent the message or the request. */
  readonly from: NodeId | null;
  /** The type of the message, and its place among the messages of this type on this way, the oldest first. */
  readonly message: string | null;
  readonly which: number;
}

export const isOfMessage = (kind: Kind) => kind === 'deliver' || kind === 'drop' || kind === 'duplicate';
const isOfClient = (kind: Kind) => kind === 'put' || kind === 'append' || kind === 'get';

/** Whether this can happen at all with this setup. */
export function isOffered({ spares, disk }: Setup, kind: Kind): boolean {
  if (kind === 'failing') return disk[1] > 0;
  return spares > 0 || !(isOfMembers(kind) || kind === 'transfer');
}

/** The part that a server gets. */
const NEW_PART = { add: 'voter', learner: 'learner', witness: 'witness' } as const;

const givesPart = (kind: Kind): kind is keyof typeof NEW_PART =>
  kind === 'add' || kind === 'learner' || kind === 'witness';
const isOfMembers = (kind: Kind) => givesPart(kind) || kind === 'remove' || kind === 'replace';

/** The first running server that could take the place of a voter. */
const firstSpare = (world: World, { voters }: Configuration) =>
  serversOf(world).find(({ id, health }) => health === 'up' && !voters.includes(id));

/** Can the members be changed like this? */
function isChangePossible(world: World, kind: Kind, id: NodeId): boolean {
  const members = leaderOf(world.nodes)?.raft.members;
  if (members === undefined || members.outgoing !== undefined) return false;
  if (givesPart(kind)) return partOf(members, id) !== NEW_PART[kind];
  const isVoter = members.voters.includes(id);
  return isVoter && (kind === 'remove' ? members.voters.length > 1 : firstSpare(world, members) !== undefined);
}

/** The command that does it to a server. */
export function commandOf(world: World, kind: Kind, id: NodeId): Command {
  const nodes = [{ kind: 'id', id }] as const;
  if (kind === 'failing') return { type: 'disk', nodes, health: 'failing' };
  if (givesPart(kind)) return { type: 'add', nodes, as: NEW_PART[kind] };
  if (kind === 'transfer') return { type: 'transfer', to: nodes[0] };
  if (kind !== 'replace') return { type: kind as 'remove', nodes };
  const { members } = (leaderOf(world.nodes) as ServerNode).raft;
  return { type: 'replace', nodes, by: [{ kind: 'id', id: (firstSpare(world, members) as ServerNode).id }] };
}

/** The first client that isn't waiting for an answer. */
const idleClerk = (world: World) =>
  world.nodes.find((node): node is ClerkNode => node.kind === 'clerk' && node.pending === null);

/** Can this happen to the message, or else to the server, at this place in its list? */
export function isPossible(world: World, kind: Kind, place: number): boolean {
  if (isOfMessage(kind)) return place < world.bus.length;
  const node = world.nodes[place];
  if (node?.kind !== 'server') return false;
  if (kind === 'restart') return node.health === 'down';
  if (node.health !== 'up') return false;
  switch (kind) {
    case 'timeout':
      return node.raft.role.kind !== 'leader';
    case 'heartbeat':
    case 'start':
      return node.raft.role.kind === 'leader';
    case 'put':
    case 'append':
      return node.raft.role.kind === 'leader' && idleClerk(world) !== undefined;
    case 'get':
      return (node.raft.role.kind === 'leader' || world.setup.followerReads) && idleClerk(world) !== undefined;
    case 'sync':
      return node.disk.writing !== null;
    case 'snapshot':
      return node.raft.lastApplied > snapshotEnd(node.raft);
    case 'transfer':
      return node.raft.role.kind !== 'leader' && leaderOf(world.nodes) !== null;
    case 'add':
    case 'learner':
    case 'witness':
    case 'remove':
    case 'replace':
      return isChangePossible(world, kind, node.id);
    case 'failing':
      return node.disk.fault === undefined;
    default:
      return true;
  }
}

/** What the next client writes: 1, 2, 3, ... So a condition can name it, and each write can be told from the others. */
export const nextValue = ({ operations }: World) => `${operations.size + 1}`;

/** It happens, and the rules are checked. Only for what is possible. */
export function happen(world: World, kind: Kind, place: number): World {
  const done = occur(world, kind, place);
  const ghost = check(world, done.world, done.events);
  // Nobody has seen this world yet, so there's no need for a copy.
  if (ghost !== done.world.ghost) (done.world as { ghost: Ghost }).ghost = ghost;
  return done.world;
}

/**
 * It happens, unchecked. In a world of `stillSetup`, a millisecond passes. In any other world no time may pass, or something would
 * happen by itself.
 */
export function occur(world: World, kind: Kind, place: number): Transition {
  const isStill = world.setup.heartbeat === STANDSTILL;
  const taken = kind === 'deliver' || kind === 'drop' ? world.bus[place] : null;
  const draft = beginDraft(world, isStill ? world.now + 1 : world.now, null, taken);
  if (isOfMessage(kind)) onMessage(draft, kind, place);
  else {
    const { id } = world.nodes[place] as ServerNode;
    if (isOfMembers(kind)) changeMembership(draft, commandOf(world, kind, id) as MemberCommand, sceneOf(world));
    else if (kind === 'transfer') transfer(draft, { type: 'transfer', to: { kind: 'id', id } }, sceneOf(world));
    else if (kind === 'failing') {
      const command = commandOf(world, kind, id) as Extract<Command, { type: 'disk' }>;
      runProcess(draft, id, (node) => {
        (node as ServerNode).disk = changeDisk((node as ServerNode).disk, command);
      });
    } else if (isOfClient(kind)) {
      const clerk = idleClerk(world) as ClerkNode;
      runProcess(draft, clerk.id, (node, ctx) =>
        clerkCalls(
          node as ClerkNode,
          ctx,
          { type: kind as 'put', key: 'x', value: nextValue(world), expected: null },
          id,
        ),
      );
    } else
      runProcess(draft, id, (node, ctx) => {
        // Two leaders never propose the same value. That's all that the rules of Raft need.
        if (kind === 'start') proposeDirectly(node as ServerNode, ctx, { type: 'value', value: id });
        else changeHealth(draft, kind as Command['type'], node, ctx);
      });
  }
  return closeDraft(draft);
}

function onMessage(draft: Draft, kind: Kind, place: number): void {
  const { bus } = draft.before;
  const envelope = bus[place] as Envelope;
  if (kind === 'duplicate') {
    const left = bus.slice();
    left[place] = again(envelope, nextCopy(bus, envelope), envelope.deliverAt, envelope.seq);
    draft.world.bus = left;
  }
  if (kind !== 'drop') deliver(draft, envelope, true);
}

/** The name of what happens to the message or server at this place. */
export function nameOf(world: World, kind: Kind, place: number): Occurrence {
  if (!isOfMessage(kind)) {
    const { id: node } = world.nodes[place] as ServerNode;
    const from = isOfClient(kind) ? (idleClerk(world) as ClerkNode).id : null;
    return { kind, node, from, message: null, which: 0 };
  }
  const { from, to, message } = world.bus[place] as Envelope;
  const which = alike(world, from, to, message.type).indexOf(place);
  return { kind, node: to, from, message: message.type, which };
}

/** The place of what an occurrence is about, or -1 if it can't happen here. */
export function placeOf(world: World, { kind, node, from, message, which }: Occurrence): number {
  if (!isOfMessage(kind)) {
    const place = world.nodeIndex[node] ?? -1;
    return isPossible(world, kind, place) ? place : -1;
  }
  const places = alike(world, from as NodeId, node, message as string);
  return places[Math.min(which, places.length - 1)] ?? -1;
}

function alike({ bus }: World, from: NodeId, to: NodeId, type: string): number[] {
  return bus.flatMap((e, place) => (e.from === from && e.to === to && e.message.type === type ? [place] : []));
}
