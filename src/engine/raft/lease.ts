// Leases (dissertation §6.4.1): a majority that has just heard from the leader elects nobody else for a while. Until then, the
// leader answers reads by itself. This needs clocks that run about equally fast.
import type { RaftState } from '../../model/raft.ts';
import { NO_ROUNDS } from '../../model/reads.ts';
import type { RaftOutput } from './output.ts';
import { beginRound } from './readIndex.ts';

/** With every heartbeat, the leader asks for a new lease, unless it still waits for the last one. */
export function renewLease(raft: RaftState, out: RaftOutput): void {
  if (out.options.leaseReads && raft.role.kind === 'leader' && (raft.role.rounds ?? NO_ROUNDS).isConfirmed)
    beginRound(raft, out);
}

/** The leader asks another server to take over. Now there can be an election at any time, so its lease ends for good. */
export function giveUpLease(raft: RaftState, out: RaftOutput): void {
  const { role } = raft;
  if (role.kind !== 'leader' || (!out.options.leaseReads && !role.rounds)) return;
  const rounds = role.rounds ?? NO_ROUNDS;
  const leaseFrom = out.rules.mayLease(true) ? rounds.leaseFrom : null;
  raft.role = { ...role, rounds: { ...rounds, leaseFrom, handedOver: true } };
}
