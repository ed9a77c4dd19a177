// The decisions that keep a good leader and replace a useless one: PreVote, CheckQuorum and transfers.
import type { NodeId } from '../../../model/ids.ts';
import type { VotingLists } from '../../../model/members.ts';
import { hasMajority } from '../../../model/quorum.ts';
import { type PreVote, progressOf, type RaftState, type RequestVote } from '../../../model/raft.ts';
import { lastIndex } from '../log.ts';

export interface LeadershipRules {
  /** Dissertation §4.2.3, §9.6: a server that hears from a leader helps nobody else to become one, unless the leader wants it. */
  keepLeader(hearsLeader: boolean, request: RequestVote | PreVote): boolean;
  /** Dissertation §9.6: what a server that hears from a leader does when it's asked about an election. */
  askedWhileLed(): 'refuse' | 'ignore';
  /** §5.2: does a candidate that can't win any more follow again? Otherwise it waits until its timer runs out. */
  concedeDefeat(): boolean;
  /** Dissertation §6.2: have the leader and those that have answered it lately a majority? */
  hearsMajority(raft: RaftState, self: NodeId, lists: VotingLists): boolean;
  /** Dissertation §3.10: the next leader first needs every entry of this one. */
  mayHandOver(raft: RaftState, to: NodeId): boolean;
  /** Dissertation §3.10: does a candidate start another election when a leader asks it to take over? */
  standsAgain(): boolean;
  /** Dissertation §3.10: does a leader repeat TimeoutNow with every answer that it gets? The message may be lost. */
  repeatsTimeoutNow(): boolean;
  /** Dissertation §3.10: does the next leader get its missing entries as soon as a transfer starts, or as every follower does? */
  catchesUpAtOnce(): boolean;
}

export const LEADERSHIP_RULES: LeadershipRules = {
  keepLeader: (hearsLeader, request) => hearsLeader && !('isTransfer' in request),
  askedWhileLed: () => 'refuse',
  concedeDefeat: () => false,

  hearsMajority({ role }, self, lists) {
    if (role.kind !== 'leader') return false;
    return hasMajority(lists, (id) => id === self || role.answered?.includes(id) === true);
  },

  mayHandOver: (raft, to) => progressOf(raft.role, to)?.matchIndex === lastIndex(raft.log),
  standsAgain: () => true,
  repeatsTimeoutNow: () => true,
  catchesUpAtOnce: () => false,
};
