// ReadIndex (dissertation §6.4): a leader answers reads without the log, after a round of heartbeats has shown that it still leads.
import type { NodeId } from '../../model/ids.ts';
import { everyVoter } from '../../model/members.ts';
import { hasMajority } from '../../model/quorum.ts';
import type { RaftState } from '../../model/raft.ts';
import { NO_ROUNDS } from '../../model/reads.ts';
import { note, type RaftOutput } from './output.ts';

/** Begins the next round. What the leader sends from now on belongs to it. */
export function beginRound(raft: RaftState, out: RaftOutput): void {
  const { role } = raft;
  if (role.kind !== 'leader') return;
  const rounds = role.rounds ?? NO_ROUNDS;
  const round = out.rules.nextRound(rounds.round);
  raft.role = {
    ...role,
    rounds: { ...rounds, round, startedAt: out.recorder.now, answered: [], isConfirmed: false },
  };
  confirmRound(raft, out);
}

/** A follower has answered a heartbeat of this round, in this leader's term. */
export function countAnswer(raft: RaftState, out: RaftOutput, from: NodeId, round: number): void {
  const { role } = raft;
  if (role.kind !== 'leader' || !role.rounds || role.rounds.isConfirmed) return;
  const { rounds } = role;
  if (round !== rounds.round || rounds.answered.includes(from)) return;
  raft.role = { ...role, rounds: { ...rounds, answered: [...rounds.answered, from] } };
  confirmRound(raft, out);
}

/** Has a majority answered? Then nobody else led when the round began. */
export function confirmRound(raft: RaftState, out: RaftOutput): void {
  const { role, members } = raft;
  if (role.kind !== 'leader' || !role.rounds || role.rounds.isConfirmed) return;
  const { rounds } = role;
  const by = everyVoter(members).filter((id) => id === out.self || rounds.answered.includes(id));
  if (!hasMajority(out.rules.votingLists(members), (id) => by.includes(id))) return;
  const { round, startedAt, handedOver } = rounds;
  const leaseFrom =
    out.options.leaseReads && out.rules.mayLease(handedOver) ? out.rules.leaseFrom(startedAt, out.recorder.now) : null;
  raft.role = { ...role, rounds: { ...rounds, isConfirmed: true, leaseFrom } };
  note(out, { type: 'LeadConfirmed', node: out.self, rule: 'confirmLead', round, startedAt, by, leaseFrom });
}
