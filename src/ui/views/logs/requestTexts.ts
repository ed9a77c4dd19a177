// The texts with which a lesson's logs show how a server recognises a repeated request.
import { isKvOp } from '../../../model/kv/kv.ts';
import type { Entry } from '../../../model/raft/raft.ts';
import type { ServerNode } from '../../../model/world.ts';

export const withRequestNumber = (text: string, { op }: Entry): string =>
  isKvOp(op) ? `#${op.requestId} ${text}` : text;

/** Returns the number of each client's last write that the server has run. */
export function lastRequestsText({ health, machine }: ServerNode): string {
  if (health === 'down' || machine.kind !== 'kv') return '';
  const sessions = Object.entries(machine.sessions);
  return sessions.map(([client, { requestId }]) => `${client} #${requestId}`).join('  ') || '–';
}
