// Works out why a candidate has lost, from what became of its requests and their replies.

import type { EventRef, NodeId } from '../../model/base/ids.ts';
import { countVoters, majority } from '../../model/raft/quorum.ts';
import type { Ballot, Candidate, Defeat, Refusal, Shortfall } from '../../model/story.ts';

interface Explanation {
  readonly defeat: Defeat;
  /** The last of the refusals or losses that are told first. */
  readonly cause: EventRef | undefined;
}

/** The reasons for a refusal, in the order in which they are told. */
const REFUSALS = ['log-behind', 'has-leader', 'awaits-leader', 'already-voted', 'old-term', 'own-rule'] as const;

/** The votes that a candidate needs from one of its lists of voters. */
const neededVotes = ({ lists, needed }: Candidate, list: number): number =>
  list === 0 ? needed : majority(lists[list]?.length ?? 0);

/** Returns the index of the first list in which too few voters pass the test, or -1. The candidate always passes. */
export function findShortList(candidate: Candidate, passes: (voter: NodeId) => boolean): number {
  const counts = (voter: NodeId): boolean => voter === candidate.id || passes(voter);
  return candidate.lists.findIndex((voters, list) => countVoters(voters, counts) < neededVotes(candidate, list));
}

export function explainDefeat(candidate: Candidate): Explanation {
  const { ballots, lists, ended } = candidate;
  const lastWith = (refusal: Refusal | null): EventRef | undefined =>
    ballots.findLast((ballot) => ballot.refusal === refusal)?.ref;
  const ballotBy = (voter: NodeId): Ballot | undefined => ballots.find((ballot) => ballot.voter === voter);
  const wasReached = (voter: NodeId): boolean => ballotBy(voter) !== undefined && ballotBy(voter)?.refusal !== 'lost';
  const hasGranted = (voter: NodeId): boolean => ballotBy(voter)?.refusal === null;
  const hasRefused = (voter: NodeId): boolean => wasReached(voter) && !hasGranted(voter);

  const refusingList = findShortList(candidate, (voter) => !hasRefused(voter));
  if (refusingList >= 0) return explainShortfall(candidate, refusingList, false);
  const shortList = findShortList(candidate, hasGranted);
  const hasReachedEnough = findShortList(candidate, wasReached) < 0;
  if (shortList >= 0 && hasReachedEnough && ended !== 'crashed') return explainShortfall(candidate, shortList, true);
  // More time wouldn't have helped if the requests that were still on their way couldn't have made a majority.
  const silentList = findShortList(candidate, (voter) => !ballotBy(voter)?.refusal);
  if (silentList >= 0 && ended && ended !== 'crashed') return explainShortfall(candidate, silentList, true);
  if (ended) return { defeat: { reason: ended }, cause: ended === 'yielded' ? lastWith('old-term') : undefined };
  if (shortList < 0) return { defeat: { reason: 'unanswered' }, cause: lastWith(null) };
  const reached = ballots
    .map(({ voter }) => voter)
    .filter(wasReached)
    .sort();
  // With two lists, those that it has reached can look like a majority.
  if (lists.length > 1 && reached.length > 0) return explainShortfall(candidate, shortList, true);
  return { defeat: { reason: 'lost', reached }, cause: lastWith('lost') };
}

/** Counts the votes in one list. `namesSilent` adds the voters whose answer never came, if the refusals aren't enough. */
function explainShortfall(candidate: Candidate, list: number, namesSilent: boolean): Explanation {
  const { id, lists, votes, ballots } = candidate;
  const voters = lists[list] ?? [];
  const others = voters.filter((voter) => voter !== id && !votes.includes(voter));
  const refusals = REFUSALS.map((why) => ({
    why,
    voters: others.filter((voter) => ballots.some((ballot) => ballot.voter === voter && ballot.refusal === why)),
  })).filter((refusal) => refusal.voters.length > 0);
  const silent = others.filter((voter) => !refusals.some((refusal) => refusal.voters.includes(voter)));
  const defeat: Shortfall = {
    reason: 'short',
    list: lists.length === 1 ? null : list === 0 ? 'new' : 'old',
    votes: voters.length - others.length,
    needed: neededVotes(candidate, list),
    missing: namesSilent && silent.length > 0 ? [...refusals, { why: 'silent', voters: silent }] : refusals,
  };
  // A replaced rule can demand more votes than there are voters.
  if (defeat.missing.length === 0) return { defeat: { reason: 'unanswered' }, cause: undefined };
  return { defeat, cause: ballots.findLast(({ refusal }) => refusal === (refusals[0]?.why ?? 'lost'))?.ref };
}
