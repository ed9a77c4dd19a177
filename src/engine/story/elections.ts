// Follows each election until it's won, or none of its candidates can win it.

import type { EventRef, NodeId, Term } from '../../model/base/ids.ts';
import { at } from '../../model/base/list.ts';
import type { EventOf } from '../../model/event.ts';
import type { Envelope, Message } from '../../model/network/message.ts';
import { groupOfProcess } from '../../model/scenario/processes.ts';
import type { Ballot, Outcome, Refusal, Round, Story } from '../../model/story.ts';
import { nodeOf, serversOf, type World } from '../../model/world.ts';
import { defeatOf } from './defeat.ts';
import { outcomeAt, refOf, type Step, withOutcomes } from './outcomes.ts';

export function afterCandidacy(
  story: Story,
  event: EventOf<'BecameCandidate' | 'PreVoteStarted'>,
  world: World,
): Story {
  const { node, term, needed, step } = event;
  const group = groupOfProcess(world.processes, node) ?? 0;
  const isPreVote = event.type === 'PreVoteStarted';
  const ofTerm = story.rounds.filter((one) => one.group === group && one.term === term);
  const open = ofTerm.find((one) => one.isPreVote === isPreVote);
  const candidates = [...new Set([...(open?.candidates ?? []), node])];
  const crashed = open?.crashed.filter((id) => id !== node) ?? [];
  const round: Round = { step, group, term, isPreVote, voters: [], needed, ballots: [], ...open, candidates, crashed };
  // A PreVote that has led to an election hasn't failed.
  const others = story.rounds.filter((one) => (isPreVote ? one !== open : !ofTerm.includes(one)));
  const next = { ...story, rounds: [...others, round], returning: story.returning.filter((id) => id !== node) };
  if (isPreVote) return next;
  const body = { kind: 'campaigned', term, round: round.step, isTransfer: event.rule === 'mayHandOver' } as const;
  return withOutcomes(next, outcomeAt(world, event, [node], body));
}

const electionOf = ({ rounds }: Story, candidate: NodeId): Round | undefined =>
  rounds.findLast(({ isPreVote, candidates }) => !isPreVote && candidates.includes(candidate));

export function afterVote(story: Story, { node, voter, granted }: EventOf<'VoteCounted'>): Story {
  const round = granted ? electionOf(story, node) : undefined;
  if (!round || round.voters.includes(voter)) return story;
  const counted = { ...round, voters: [...round.voters, voter] };
  return { ...story, rounds: story.rounds.map((one) => (one === round ? counted : one)) };
}

type Decision = EventOf<'VoteGranted' | 'VoteRefused' | 'PreVoteAnswered' | 'CandidateIgnored'>;

export function afterDecision(story: Story, event: Decision): Story {
  const { node: voter, candidate } = event;
  const term = event.type === 'VoteGranted' ? event.term : event.electionTerm;
  const ballot = { candidate, voter, refusal: refusalOf(event), ref: refOf(event) };
  return withBallot(story, term, event.type === 'PreVoteAnswered', ballot);
}

function refusalOf(event: Decision): Refusal | null {
  if (event.type === 'VoteRefused') return event.reason === 'leading' ? 'has-leader' : event.reason;
  if (event.type === 'PreVoteAnswered') return event.refusal;
  return event.type === 'CandidateIgnored' ? 'has-leader' : null;
}

/** Notes a request for a vote that was lost, or that etcd's rules have ignored for its old term. */
export function afterUnanswered(
  story: Story,
  event: EventRef,
  { from, to, message }: Envelope,
  refusal: Refusal,
): Story {
  if (message.type !== 'RequestVote' && message.type !== 'PreVote') return story;
  const ballot = { candidate: from, voter: to, refusal, ref: refOf(event) };
  return withBallot(story, message.term, message.type === 'PreVote', ballot);
}

export function withCrash(story: Story, id: NodeId): Story {
  const noted = (one: Round): Round => (one.candidates.includes(id) ? { ...one, crashed: [...one.crashed, id] } : one);
  return story.rounds.length > 0 ? { ...story, rounds: story.rounds.map(noted) } : story;
}

/** A copy of a request changes nothing, unless the first one was lost. */
function withBallot(story: Story, term: Term, isPreVote: boolean, ballot: Ballot): Story {
  const { candidate, voter } = ballot;
  const round = story.rounds.find(
    (one) => one.term === term && one.isPreVote === isPreVote && one.candidates.includes(candidate),
  );
  const known = round?.ballots.find((one) => one.candidate === candidate && one.voter === voter);
  if (!round || (known && known.refusal !== 'lost')) return story;
  const next = { ...round, ballots: [...round.ballots.filter((one) => one !== known), ballot] };
  return { ...story, rounds: story.rounds.map((one) => (one === round ? next : one)) };
}

export function afterWin(story: Story, event: EventOf<'BecameLeader'>, world: World): Story {
  const { node, term, votes, step } = event;
  const round = electionOf(story, node)?.step ?? step;
  const voters = votes.filter((id) => id !== node);
  // What a server has missed of the old leader's log may not be in this one.
  const group = groupOfProcess(world.processes, node);
  const behind = story.behind.filter((id) => groupOfProcess(world.processes, id) !== group);
  return withOutcomes({ ...story, behind }, outcomeAt(world, event, [node], { kind: 'elected', term, round, voters }));
}

/** Ends the rounds that are over after this step, and tells why their candidates have lost. */
export function withoutLostRounds(story: Story, { world, events }: Step): Story {
  const over = story.rounds.filter(
    (one) => winnerOf(world, one) || !one.candidates.some((id) => mayStillWin(world, one, id)),
  );
  const event = events.find(({ type }) => type === 'VoteCounted' || type === 'PreVoteCounted') ?? events[0];
  if (over.length === 0 || !event) return story;
  // A candidate that times out again ends its old election before it begins the next one.
  const next = story.outcomes.findIndex(({ ref, kind }) => ref.step === world.step && kind === 'campaigned');
  const [outcomes, newer] =
    next < 0 ? [story.outcomes, []] : [story.outcomes.slice(0, next), story.outcomes.slice(next)];
  const rounds = story.rounds.filter((one) => !over.includes(one));
  return withOutcomes(
    { ...story, outcomes, rounds },
    ...over.flatMap((one) => failuresOf(one, world, event)),
    ...newer,
  );
}

function winnerOf({ ghost }: World, { group, term, isPreVote }: Round): NodeId | null {
  const terms = ghost.groups[group]?.terms;
  return (!isPreVote && terms && at(terms, term)?.leader) || null;
}

function failuresOf(round: Round, world: World, event: EventRef): Outcome[] {
  const { step, term, isPreVote, candidates, voters, needed, ballots } = round;
  const body = { kind: isPreVote ? 'failedPreVote' : 'failed', term, round: step } as const;
  const winner = winnerOf(world, round);
  const defeats = candidates.flatMap((id) => (id === winner ? [] : { id, ...defeatOf(round, id, world) }));
  const isOlder = ({ defeat }: (typeof defeats)[number]): boolean => defeat === 'log-behind';
  if (!winner && candidates.length > 1 && voters.length >= needed && !defeats.some(isOlder)) {
    const cause = ballots.findLast(({ refusal }) => refusal === 'already-voted')?.ref;
    return [
      { ...outcomeAt(world, event, candidates, { ...body, defeat: 'split', voters: [] }), ...(cause && { cause }) },
    ];
  }
  // That a rival was quicker needs no line.
  return (winner ? defeats.filter(isOlder) : defeats).map(({ id, cause, ...why }) => ({
    ...outcomeAt(world, event, [id], { ...body, ...why }),
    ...(cause && { cause }),
  }));
}

/**
 * A candidate asks only once. So it has lost when none of its requests and no reply to it is left, whatever rules the voters follow.
 * A newer term on another server proves nothing.
 */
function mayStillWin(world: World, { term, isPreVote }: Round, id: NodeId): boolean {
  const server = nodeOf(world, id);
  if (server?.kind !== 'server' || server.health === 'down') return false;
  const { role, currentTerm } = server.raft;
  if (role.kind !== 'candidate' || Boolean(role.asksFirst) !== isPreVote) return false;
  if (currentTerm + Number(isPreVote) !== term) return false;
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
        inbox.some(counts) || [disk.writing, disk.next, disk.unheard].some((one) => one?.held.some(counts)),
    )
  );
}
