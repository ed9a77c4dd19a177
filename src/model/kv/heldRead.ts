// Finds the servers at which a read that skips the log waits.
import type { NodeId } from '../base/ids.ts';
import type { WaitingRead } from '../raft/reads.ts';
import { type ServerNode, serversOf, type World } from '../world.ts';
import type { ClientOp } from './kv.ts';
import { isSameRequest } from './requestTrail.ts';

export interface HeldRead {
  readonly server: ServerNode;
  readonly read: WaitingRead;
}

/** Returns the read at the server `asked` and, if that server has forwarded it, at the leader. Empty if it has none. */
export function findHeldReads(world: World, op: ClientOp, asked: NodeId): HeldRead[] {
  const held = serversOf(world)
    .flatMap((server) => (server.reads ?? []).map((read) => ({ server, read })))
    .filter(({ read }) => isSameRequest(read.op, op));
  const first = held.find(({ server, read }) => server.id === asked && read.from === op.clientId);
  if (!first) return [];
  const forwarded = first.read.waitsFor === 'leader' && held.find(({ read }) => read.from === asked);
  return forwarded ? [first, forwarded] : [first];
}
