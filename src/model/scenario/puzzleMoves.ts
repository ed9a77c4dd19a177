// The moves that an open puzzle offers. The page lists them, and the engine refuses every other command.

import type { NodeId } from '../base/ids.ts';
import { isEqual } from '../base/isEqual.ts';
import { type Envelope, messageId } from '../network/message.ts';
import { scriptMessageKind } from '../network/messageTraits.ts';
import { whyNotCampaign } from '../raft/members.ts';
import { snapshotEnd } from '../raft/raft.ts';
import { clerksOf, nodeOf, type ServerNode, serversOf, type World } from '../world.ts';
import type { Command, NextMessage, SelectorList } from './command.ts';
import { openPuzzle } from './director.ts';
import { type AllowedMove, MESSAGE_MOVES, type ServerMoveType } from './puzzle.ts';
import type { Puzzle } from './scenario.ts';

const isUp = ({ health }: ServerNode): boolean => health === 'up';
const leads = (server: ServerNode): boolean => isUp(server) && server.raft.role.kind === 'leader';

const IS_POSSIBLE: Readonly<Record<ServerMoveType, (server: ServerNode) => boolean>> = {
  timeout: (server) => isUp(server) && !leads(server) && whyNotCampaign(server.raft, server.id) === null,
  heartbeat: (server) => isUp(server) && server.heartbeatTimer !== null,
  crash: ({ health }) => health !== 'down',
  restart: () => true,
  snapshot: (server) => isUp(server) && server.raft.lastApplied > snapshotEnd(server.raft),
  sync: (server) => isUp(server) && server.disk.writing !== null,
};

/** A move of a process, or a request to it. */
export interface ProcessMove {
  readonly node: NodeId;
  readonly command: Command;
  readonly isPossible: boolean;
}

const names = (selectors: SelectorList, id: NodeId): boolean =>
  selectors.some((one) => one.kind === 'id' && one.id === id);

/** Returns one move for each process that an `allow` line covers, also if it's impossible now. */
export function processMoves(world: World, allowed: AllowedMove): ProcessMove[] {
  const clerks = clerksOf(world).filter(({ id }) => allowed.type === 'timeout' && allowed.servers?.includes(id));
  const retries = clerks.map(
    ({ id, health, pending }): ProcessMove => ({
      node: id,
      command: { type: 'timeout', nodes: [{ kind: 'id', id }] },
      isPossible: health === 'up' && pending !== null,
    }),
  );
  return [...serverMoves(world, allowed), ...retries];
}

function serverMoves(world: World, allowed: AllowedMove): ProcessMove[] {
  return serversOf(world).flatMap((node): ProcessMove[] => {
    const server = node.id;
    const selector = { kind: 'id', id: server } as const;
    if ('servers' in allowed) {
      const { type, servers } = allowed;
      if (servers && !servers.includes(server)) return [];
      return [{ node: server, command: { type, nodes: [selector] }, isPossible: IS_POSSIBLE[type](node) }];
    }
    if (allowed.type !== 'call' || allowed.clerk.kind !== 'id') return [];
    const clerk = nodeOf(world, allowed.clerk.id);
    const isIdle = clerk?.kind === 'clerk' && clerk.health === 'up' && clerk.pending === null;
    const named = allowed.via ?? allowed.first;
    if (named) return names([named], server) ? [{ node: server, command: allowed, isPossible: isIdle }] : [];
    return [{ node: server, command: { ...allowed, via: selector }, isPossible: isIdle && leads(node) }];
  });
}

export function messageMoveTypes({ allowed }: Puzzle): (typeof MESSAGE_MOVES)[number][] {
  return MESSAGE_MOVES.filter((type) => type !== 'duplicate' || allowed.some((one) => one.type === type));
}

/** Empty unless a puzzle is open. */
export function offeredMoves(world: World): Command[] {
  const puzzle = openPuzzle(world.director);
  if (!puzzle) return [];
  const moves: Command[] = [];
  for (const type of messageMoveTypes(puzzle))
    for (const envelope of world.bus) moves.push({ type, message: messageId(envelope) });
  for (const allowed of puzzle.allowed)
    for (const { command, isPossible } of processMoves(world, allowed)) if (isPossible) moves.push(command);
  return moves;
}

/** Returns the offered move that a command means, or null. In the result, a message has its id in place of `next`. */
export function offeredMove(world: World, command: Command): Command | null {
  const puzzle = openPuzzle(world.director);
  if (!puzzle) return null;
  if ('message' in command) {
    const envelope = envelopeOfMove(world, command);
    const type = messageMoveTypes(puzzle).find((one) => one === command.type);
    return envelope && type ? { type, message: messageId(envelope) } : null;
  }
  const moves = puzzle.allowed.flatMap((allowed) =>
    allowed.type === command.type ? processMoves(world, allowed) : [],
  );
  return moves.some((move) => move.isPossible && isEqual(move.command, command)) ? command : null;
}

/** Returns the message in the network that a move acts on. */
export function envelopeOfMove({ bus }: World, command: Command): Envelope | undefined {
  if (!('message' in command)) return undefined;
  const { message } = command;
  return bus.find((one) => (typeof message === 'string' ? messageId(one) === message : isMeant(message, one)));
}

/** Names a move's message with `next`, if that means the same one. Unlike an id, this survives a change of the times. */
export function withoutMessageId(world: World, command: Command): Command {
  const envelope = envelopeOfMove(world, command);
  if (!envelope || !('message' in command)) return command;
  const only = (id: NodeId): SelectorList => [{ kind: 'id', id }];
  const message = { next: scriptMessageKind(envelope.message), from: only(envelope.from), to: only(envelope.to) };
  const named = { ...command, message };
  return envelopeOfMove(world, named) === envelope ? named : command;
}

function isMeant({ next, from, to }: NextMessage, envelope: Envelope): boolean {
  const { message } = envelope;
  if (!names(from, envelope.from) || !names(to, envelope.to)) return false;
  if (next === 'answer') return message.type === 'ClerkReply' && message.result !== null;
  return next === 'message' || next === scriptMessageKind(message);
}

/** Whether the reader can let this client time out. */
export function mayRetry({ allowed }: Puzzle, clerk: NodeId): boolean {
  return allowed.some((move) => move.type === 'timeout' && move.servers?.includes(clerk));
}
