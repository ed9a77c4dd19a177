// Follows each election until it's won, or none of its candidates can win it.

import type { EventRef, NodeId, Term } from '../../model/base/ids.ts';
import { at } from '../../model/base/list.ts';
import type { EventOf } from '../../model/event.ts';
import type { Envelope, Message } from '../../model/network/message.ts';
import { votingLists } from '../../model/raft/members.ts';
import { groupOfProcess } from '../../model/scenario/processes.ts';
import type { Ballot, Candidate, Defeat, Outcome, Refusal, Round, Story } from '../../model/story.ts';
import { nodeOf, serversOf, type World } from '../../model/world.ts';
import { explainDefeat, findShortList } from './defeat.ts';
import { findEarlierFault } from './faults.ts';
import { outcomeAt, refOf, type Step, withOutcomes } from './outcomes.ts';

/** Adds a candidate to the round of its term, or begins that round. */
export function afterCandidacy(
  story: Story,
  event: EventOf<'BecameCandidate' | 'PreVoteStarted'>,
  { world, events }: Step,
): Story {
  const { node: id, term, needed, step } = event;
  const server = nodeOf(world, id);
  if (server?.kind !== 'server') return story;
  const { group } = server;
  const isPreVote = event.type === 'PreVoteStarted';
  const ofTerm = story.rounds.filter((round) => round.group === group && round.term === term);
  const open = ofTerm.find((round) => round.isPreVote === isPreVote);
  const isForced =
    events.some((other) => other.type === 'CommandPerformed' && other.command.type === 'timeout') ||
    (!isPreVote && ofTerm.some((round) => findCandidate(round, id)?.isForced));
  const lists = votingLists(server.raft.members);
  const candidate: Candidate = { id, lists, needed, votes: [], ballots: [], ended: null, isForced };
  const rivals = open?.candidates.filter((rival) => rival.id !== id) ?? [];
  const joined: Round = { step, group, term, isPreVote, ...open, candidates: [...rivals, candidate] };
  // A PreVote that has led to an election hasn't failed.
  const others = story.rounds.filter((round) => (isPreVote ? round !== open : !ofTerm.includes(round)));
  const next = { ...story, rounds: [...others, joined], returning: story.returning.filter((other) => other !== id) };
  if (isPreVote || findEarlierFault(story, id, world) !== null) return next;
  const trigger = event.rule === 'mayHandOver' ? 'transfer' : isForced ? 'command' : 'timer';
  return withOutcomes(next, outcomeAt(world, event, [id], { kind: 'campaigned', term, round: joined.step, trigger }));
}

const findCandidate = ({ candidates }: Round, id: NodeId): Candidate | undefined =>
  candidates.find((candidate) => candidate.id === id);

const findRound = ({ rounds }: Story, id: NodeId, term: Term, isPreVote: boolean): Round | undefined =>
  rounds.find((round) => round.term === term && round.isPreVote === isPreVote && findCandidate(round, id));

function updateCandidate(
  story: Story,
  round: Round | undefined,
  id: NodeId,
  change: (candidate: Candidate) => Partial<Candidate>,
): Story {
  if (!round) return story;
  const candidates = round.candidates.map((candidate) =>
    candidate.id === id ? { ...candidate, ...change(candidate) } : candidate,
  );
  return { ...story, rounds: story.rounds.map((other) => (other === round ? { ...round, candidates } : other)) };
}

/** Records a vote that has arrived. A server counts votes only in its latest round. */
export function afterVote(
  story: Story,
  { type, node, voter, granted }: EventOf<'VoteCounted' | 'PreVoteCounted'>,
): Story {
  if (!granted) return story;
  const [latest] = story.rounds
    .filter((round) => round.isPreVote === (type === 'PreVoteCounted') && findCandidate(round, node))
    .sort((a, b) => b.term - a.term);
  return updateCandidate(story, latest, node, ({ votes }) => ({ votes: [...new Set([...votes, voter])] }));
}

type Decision = EventOf<'VoteGranted' | 'VoteRefused' | 'PreVoteAnswered' | 'CandidateIgnored'>;

/** Records how a voter has answered a candidate. */
export function afterDecision(story: Story, event: Decision, { events }: Step): Story {
  const { node: voter, candidate } = event;
  const term = event.type === 'VoteGranted' ? event.term : event.electionTerm;
  const ballot = { voter, refusal: refusalOf(event), ref: refOf(event) };
  // A server that has a leader can ignore either kind of request.
  const arrival = events.findLast(({ type, n }) => type === 'MessageDelivered' && n < event.n);
  const isPreVote = arrival !== undefined && 'envelope' in arrival && arrival.envelope.message.type === 'PreVote';
  return recordBallot(story, candidate, term, isPreVote, ballot);
}

function refusalOf(event: Decision): Refusal | null {
  if (event.type === 'VoteRefused') return event.reason === 'leading' ? 'has-leader' : event.reason;
  if (event.type === 'VoteGranted') return null;
  if (event.type === 'PreVoteAnswered' && event.refusal !== 'has-leader') return event.refusal;
  return event.leader === null ? 'awaits-leader' : 'has-leader';
}

/** Notes a request for a vote that was lost or is held, or that etcd's rules have ignored for its old term. */
export function afterUnanswered(
  story: Story,
  event: EventRef,
  { from, to, message }: Envelope,
  refusal: Refusal,
): Story {
  if (message.type !== 'RequestVote' && message.type !== 'PreVote') return story;
  const ballot = { voter: to, refusal, ref: refOf(event) };
  return recordBallot(story, from, message.term, message.type === 'PreVote', ballot);
}

export function markCandidateAsCrashed(story: Story, id: NodeId): Story {
  return story.rounds.reduce(
    (next, round) => updateCandidate(next, round, id, ({ ended }) => ({ ended: ended ?? 'crashed' })),
    story,
  );
}

/** Records what became of a request for a vote. A copy of the request changes nothing, unless the first was lost. */
function recordBallot(story: Story, id: NodeId, term: Term, isPreVote: boolean, ballot: Ballot): Story {
  return updateCandidate(story, findRound(story, id, term, isPreVote), id, ({ ballots, ended }) => {
    // What comes after the end of a candidacy is no reason for it.
    if (ended) return {};
    const known = ballots.find(({ voter }) => voter === ballot.voter);
    return known && known.refusal !== 'lost'
      ? {}
      : { ballots: [...ballots.filter((other) => other !== known), ballot] };
  });
}

/** Tells a win, and takes the winner out of its round. That stays open until its rivals have their answers. */
export function afterWin(story: Story, event: EventOf<'BecameLeader'>, world: World): Story {
  const { node, term, votes, step } = event;
  const won = findRound(story, node, term, false);
  const rounds = story.rounds.map((round) =>
    round === won ? { ...round, candidates: round.candidates.filter(({ id }) => id !== node) } : round,
  );
  const voters = votes.filter((id) => id !== node);
  // What a server has missed of the old leader's log may not be in this one.
  const group = groupOfProcess(world.processes, node);
  const behind = story.behind.filter((id) => groupOfProcess(world.processes, id) !== group);
  return withOutcomes(
    { ...story, behind, rounds },
    outcomeAt(world, event, [node], { kind: 'elected', term, round: won?.step ?? step, voters }),
  );
}

/** Returns what has just ended a server's candidacy in this round, or null if it still stands. */
function findEnding(round: Round, id: NodeId, world: World): Candidate['ended'] {
  const server = nodeOf(world, id);
  if (server?.kind !== 'server' || server.health === 'down') return 'crashed';
  const { role, currentTerm } = server.raft;
  if (role.kind !== 'candidate') return 'yielded';
  const isInRound = currentTerm + Number(round.isPreVote) === round.term && Boolean(role.asksFirst) === round.isPreVote;
  return isInRound ? null : 'timed-out';
}

function recordEndings(story: Story, world: World): Story {
  let next = story;
  for (const [i, round] of story.rounds.entries())
    for (const candidate of round.candidates) {
      const ended = candidate.ended ? null : findEnding(round, candidate.id, world);
      if (ended) next = updateCandidate(next, next.rounds[i], candidate.id, () => ({ ended }));
    }
  return next;
}

/** Ends the rounds that are over after this step, and tells why their candidates have lost. */
export function closeRounds(last: Story, { world, events }: Step): Story {
  const story = recordEndings(last, world);
  const over = story.rounds.filter((round) => !round.candidates.some((candidate) => awaitsVotes(world, candidate)));
  const event = events.find(({ type }) => type === 'VoteCounted' || type === 'PreVoteCounted') ?? events[0];
  if (over.length === 0 || !event) return story;
  // A candidate that times out again ends its old election before it begins the next one.
  const next = story.outcomes.findIndex(({ ref, kind }) => ref.step === world.step && kind === 'campaigned');
  const newer = next < 0 ? [] : story.outcomes.slice(next);
  const outcomes = story.outcomes.filter((outcome) => !newer.includes(outcome));
  const rounds = story.rounds.filter((round) => !over.includes(round));
  const defeats = (ended: readonly Round[]): Outcome[] =>
    ended.flatMap((round) => defeatOutcomes(story, round, world, event));
  // On the labs' network, an election can be lost in the step in which it begins.
  const begun = over.filter(({ term }) =>
    newer.some((outcome) => outcome.kind === 'campaigned' && outcome.term === term),
  );
  const older = over.filter((round) => !begun.includes(round));
  return withOutcomes({ ...story, outcomes, rounds }, ...defeats(older), ...newer, ...defeats(begun));
}

function findWinner({ ghost }: World, { group, term, isPreVote }: Round): NodeId | null {
  const terms = ghost.groups[group]?.terms;
  return (!isPreVote && terms && at(terms, term)?.leader) || null;
}

const isForOldLog = (defeat: Defeat): boolean =>
  defeat.reason === 'short' && defeat.missing.some(({ why }) => why === 'log-behind');

function defeatOutcomes(story: Story, round: Round, world: World, event: EventRef): Outcome[] {
  const { step, term, isPreVote, candidates } = round;
  const body = { kind: isPreVote ? 'failedPreVote' : 'failed', term, round: step } as const;
  const hasWinner = findWinner(world, round) !== null;
  const losers = candidates.map((candidate) => ({ ...candidate, ...explainDefeat(candidate) }));
  const allVotes = candidates.flatMap(({ votes }) => votes);
  const cause = candidates
    .flatMap(({ ballots }) => ballots)
    .findLast(({ refusal }) => refusal === 'already-voted')?.ref;
  const isSplit =
    cause !== undefined &&
    !isPreVote &&
    !hasWinner &&
    losers.length > 1 &&
    losers.every((loser) => !isForOldLog(loser.defeat) && findShortList(loser, (id) => allVotes.includes(id)) < 0);
  if (isSplit) {
    const ids = candidates.map(({ id }) => id);
    const isForced = candidates.some((candidate) => candidate.isForced);
    return [{ ...outcomeAt(world, event, ids, { ...body, defeat: { reason: 'split' }, isForced }), cause }];
  }
  // That a rival was quicker needs no line, unless somebody has made this server run.
  return losers
    .filter(({ defeat, isForced }) => !hasWinner || isForced || isForOldLog(defeat) || defeat.reason === 'lost')
    .map(({ id, defeat, cause, isForced }) => {
      const home = findEarlierFault(story, id, world);
      return {
        ...outcomeAt(world, event, [id], { ...body, defeat, isForced }),
        ...(cause && { cause }),
        ...(home !== null && { home }),
      };
    });
}

/**
 * Whether a vote can still reach the candidate. It asks only once, so it has lost when none of its requests and no
 * reply to it is left, whatever rules the voters follow. A newer term on another server proves nothing.
 */
function awaitsVotes(world: World, candidate: Candidate): boolean {
  const { id } = candidate;
  const server = nodeOf(world, id);
  if (server?.kind !== 'server' || candidate.ended) return false;
  // Its own vote counts, and its requests leave, when its disk is done.
  if (server.disk.writing || server.disk.unheard) return true;
  const counts = ({ from, to, message: { type } }: { from?: NodeId; to: NodeId; message: Message }): boolean =>
    type === 'RequestVote' || type === 'PreVote'
      ? from === id
      : (type === 'RequestVoteReply' || type === 'PreVoteReply') && to === id;
  return (
    world.bus.some(counts) ||
    serversOf(world).some(
      ({ inbox, disk }) =>
        inbox.some(counts) || [disk.writing, disk.next, disk.unheard].some((write) => write?.held.some(counts)),
    )
  );
}
