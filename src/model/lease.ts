// How long a leader may answer reads without asking anybody (dissertation §6.4.1).
import type { Tick } from './ids.ts';
import type { Setup } from './setup.ts';
import type { ServerNode } from './world.ts';

/** How long a lease lasts, in percent of the shortest election timeout. So clocks may differ by up to 10%. */
const LEASE_SHARE = 90;

/** A leader's lease: until it runs out by the leader's own clock, no other server can be elected. null: it has none. */
export function leaseOf(
  { raft: { role }, rate }: Pick<ServerNode, 'raft' | 'rate'>,
  { leaseReads, election }: Setup,
): { readonly armedAt: Tick; readonly firesAt: Tick } | null {
  const from = role.kind === 'leader' && leaseReads ? role.rounds?.leaseFrom : null;
  if (from === null || from === undefined) return null;
  return { armedAt: from, firesAt: from + Math.floor((election[0] * LEASE_SHARE * 10) / rate) };
}
