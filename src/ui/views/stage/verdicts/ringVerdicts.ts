// Picks and words the decisions that the ring shows: at most one for each server, from the values of its events.

import type { LogIndex, NodeId, Term } from '../../../../model/base/ids.ts';
import { at } from '../../../../model/base/list.ts';
import type { Event, EventOf } from '../../../../model/event.ts';
import { committedAt, type Ghost } from '../../../../model/ghost.ts';
import { type VotingLists, votingLists } from '../../../../model/raft/members.ts';
import { countVoters, hasMajority } from '../../../../model/raft/quorum.ts';
import type { Entry } from '../../../../model/raft/raft.ts';
import { sameEntry } from '../../../../model/raft/sameEntry.ts';
import { currentPuzzle } from '../../../../model/scenario/director.ts';
import { type ServerNode, serversOf, type World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { capitalize } from '../../../../wording/text/richText.ts';
import { knownHolders, lingerMs } from '../../../figures/decision.ts';
import {
  commitTermWords,
  isWrongEvent,
  knownLeaderWord,
  markIfWrong,
  muted,
  no,
  orderSign,
  strong,
  termWord,
  voteReasonWords,
  yes,
} from '../../../figures/decisionTexts.ts';
import { labelOf } from '../../../figures/eventLabel.ts';
import { areVerdictsHidden } from '../../../figures/hiddenVerdicts.ts';
import { sceneStart } from '../../../figures/sceneStart.ts';
import type { Word } from '../../../figures/shapes.ts';
import { isPlainPicture } from '../../../lessons/plainPicture.ts';
import { oldLeaders } from '../servers/serverTexts.ts';

/** A leader's entry that a round trip hasn't brought a majority for. No event says that. */
export interface WaitingEntry {
  readonly type: 'EntryWaits';
  readonly index: LogIndex;
  readonly confirmed: number;
  /** Null during joint consensus, which has two counts. */
  readonly voters: number | null;
}

export interface RingVerdict {
  readonly node: NodeId;
  readonly source: Event | WaitingEntry;
  /** What the server has decided. */
  readonly answer: Word;
  /** The values that it has compared or counted, line by line. */
  readonly reasons: readonly (readonly Word[])[];
}

type Wording = Pick<RingVerdict, 'answer' | 'reasons'>;
type Verdict = Omit<RingVerdict, 'node'>;

/** What the verdict of one server is chosen from. */
interface Context {
  readonly server: ServerNode;
  /** The recent events of all servers. */
  readonly events: readonly Event[];
  /** False for a recording, which doesn't say whom a server has counted. */
  readonly hasCounts: boolean;
  /** The server leads, although a majority is in a later term. */
  readonly isOldLeader: boolean;
  readonly isPuzzle: boolean;
  /** A story beside the ring tells how an election went. */
  readonly hasStory: boolean;
}

/** A verdict stays this many times as long as a card on the logs, because no motion leads the eye to it. */
const LINGER_FACTOR = 2;

/** Wrong decisions come first, so that they get the best places. */
export function ringVerdicts(
  world: World,
  allEvents: readonly Event[],
  isRecording: boolean,
  hasStory = false,
): readonly RingVerdict[] {
  if (areVerdictsHidden(world, allEvents)) return [];
  const linger = lingerMs(world);
  const recent = allEvents.slice(allEvents.findLastIndex((event) => event.at < world.now - LINGER_FACTOR * linger) + 1);
  const start = sceneStart(recent, world);
  const hidesVotes = isPlainPicture(world);
  const events = recent.filter((event) => event.step >= start && !(hidesVotes && isVote(event)));
  const lastRoundTrip = recent.filter((event) => event.at >= world.now - linger);
  const old = oldLeaders(world);
  const isPuzzle = currentPuzzle(world.director) !== null;
  const verdicts = serversOf(world).flatMap((server): RingVerdict[] => {
    if (server.health === 'down') return [];
    const context = { server, events, hasCounts: !isRecording, isOldLeader: old.has(server.id), isPuzzle, hasStory };
    const verdict =
      wrongVerdict(context) ??
      lastVerdict(context) ??
      (isRecording ? null : stuckVerdict(server, world.ghost, lastRoundTrip));
    return verdict ? [{ node: server.id, ...verdict }] : [];
  });
  return verdicts.sort((a, b) => Number(b.answer.look === 'wrong') - Number(a.answer.look === 'wrong'));
}

/** The eye can't follow more cards while messages move. */
const MAX_WHILE_PLAYING = 2;

/** Returns Play's verdicts. While the run plays, wrong decisions are preferred, then those of leaders, then refusals. */
export function verdictsBesideStory(
  world: World,
  events: readonly Event[],
  isPlaying: boolean,
): readonly RingVerdict[] {
  const verdicts = ringVerdicts(world, events, false, true);
  if (!isPlaying) return verdicts;
  const rank = ({ node, answer }: RingVerdict): number =>
    [
      answer.look === 'wrong',
      serversOf(world).find(({ id }) => id === node)?.raft.role.kind === 'leader',
      answer.look === 'no',
      true,
    ].indexOf(true);
  return verdicts.toSorted((a, b) => rank(a) - rank(b)).slice(0, MAX_WHILE_PLAYING);
}

/** The first wrong decision stays, because later ones often only follow from it. */
function wrongVerdict(context: Context): Verdict | null {
  const event = context.events.find(({ wrong }) => wrong?.node === context.server.id);
  if (!event) return null;
  const { answer, reasons } = (isWrongEvent(event) && wordingOf(event, context)) || labelWording(event);
  const marked = isWrongEvent(event) && markIfWrong(answer, event);
  if (marked) return { source: event, answer: marked, reasons };
  // The event is only the nearest one to the mistake, so it isn't called wrong.
  return { source: event, answer: { text: t`Wrong decision`, look: 'wrong' }, reasons: [[answer], ...reasons] };
}

/** Says what a server did, for an event that has no verdict of its own. */
function labelWording(event: Event): Wording {
  const { verb = '', evidence } = labelOf({ main: event, described: [], isFact: false }, null) ?? {};
  return { answer: strong(capitalize(verb)), reasons: evidence?.kind === 'words' ? [evidence.words] : [] };
}

function lastVerdict(context: Context): Verdict | null {
  const { id, raft } = context.server;
  const own = context.events.filter((event) => 'node' in event && event.node === id);
  // What a server has decided in an earlier term, or before it has stood for election, is outdated.
  const first = own.findLastIndex(({ type }) => ['TermAdopted', 'BecameCandidate', 'PreVoteStarted'].includes(type));
  const current = own.slice(Math.max(0, first));
  // That a leader has stepped down matters more than the vote that it gives next. But a puzzle's reader wants the vote, and is
  // stopped by its refusal.
  const hasRefused = context.isPuzzle && current.some(({ type }) => type === 'VoteRefused');
  const stepDown = current.find((event) => event.type === 'BecameFollower' && event.was === 'leader');
  if (stepDown && !hasRefused && raft.role.kind === 'follower') return verdictOn(stepDown, context);
  for (const event of current.toReversed()) {
    if (context.hasStory && isSettled(event, context)) continue;
    const verdict = isRoutine(event, context) || isOvertaken(event, context) ? null : verdictOn(event, context);
    if (verdict) return verdict;
  }
  return null;
}

function verdictOn(event: Event, context: Context): Verdict | null {
  const wording = wordingOf(event, context);
  return wording && { source: event, ...wording };
}

/** Whether an event is a vote in an election whose winner the server has accepted, or is itself. */
function isSettled(event: Event, context: Context): boolean {
  const { role } = context.server.raft;
  if (event.type === 'VoteGranted' || event.type === 'VoteRefused')
    return role.kind === 'leader' || (role.kind === 'follower' && role.leaderId !== null);
  // A pre-vote leaves the known leader as it is, so only a later message shows that there is one.
  const isPreVote = event.type === 'PreVoteAnswered' && event.refusal !== 'has-leader';
  return isPreVote && ownEventsAfter(event, context).some(({ type }) => type === 'AppendAccepted');
}

type Vote = EventOf<(typeof VOTES)[number]>;

const VOTES = ['VoteGranted', 'VoteRefused', 'PreVoteAnswered', 'CandidateIgnored'] as const;

const isVote = (event: Event): event is Vote => VOTES.some((type) => type === event.type);

const electionOf = (vote: Vote): Term => (vote.type === 'VoteGranted' ? vote.term : vote.electionTerm);

/** Whether a server has decided on the same candidate in a later election, whichever request arrived first. */
const hasLaterVote = (vote: Vote, events: readonly Event[]): boolean =>
  events.some(
    (one) =>
      isVote(one) &&
      one.node === vote.node &&
      one.candidate === vote.candidate &&
      (electionOf(one) - electionOf(vote) || one.step - vote.step) > 0,
  );

/** Whether a later election has made a decision history, even if its server hasn't heard of that election. */
function isOvertaken(event: Event, { server, events }: Context): boolean {
  if (isVote(event) && hasLaterVote(event, events)) return true;
  const follows = (test: (later: Event) => boolean): boolean =>
    events.some((one) => one.step > event.step && test(one));
  const { currentTerm } = server.raft;
  switch (event.type) {
    case 'VoteGranted':
    case 'VoteRefused':
    case 'PreVoteAnswered':
    case 'CandidateIgnored':
      return follows((one) =>
        one.type === 'BecameCandidate'
          ? one.term > currentTerm || one.node === event.candidate
          : one.type === 'PreVoteStarted' && one.node === event.candidate,
      );
    case 'BecameLeader':
      return follows((one) => one.type === 'BecameLeader' && one.term > currentTerm);
    default:
      return false;
  }
}

/** Whether an event would only make the ring busier. */
function isRoutine(event: Event, { server, events }: Context): boolean {
  switch (event.type) {
    // The winner's count replaces its votes.
    case 'VoteGranted':
      return events.some((one) => one.type === 'BecameLeader' && one.term === event.term);
    case 'PreVoteAnswered':
      return events.some(
        (one) => one.type === 'BecameCandidate' && one.node === event.candidate && one.step > event.step,
      );
    case 'BecameLeader':
      return event.needed === 1 && !event.old;
    // The logs show these. They have no room for the two counts of joint consensus.
    case 'CommitAdvanced':
      return !event.lists;
    case 'CommitWithheld':
      return server.raft.commitIndex >= event.index;
    // With leases, every round of heartbeats is confirmed. Only those that a read has waited for count.
    case 'LeadConfirmed':
      return !events.some((one) =>
        one.type === 'ReadHeld'
          ? one.node === event.node && one.round === event.round
          : one.type === 'ReadAnswered' && one.step === event.step,
      );
    default:
      return false;
  }
}

function wordingOf(event: Event, context: Context): Wording | null {
  const counted = (ids: readonly NodeId[], text: CountText) => countAt(event, ids, text, context);
  switch (event.type) {
    case 'VoteGranted':
    case 'VoteRefused':
    case 'PreVoteAnswered':
    case 'CandidateIgnored':
      return voteWording(event, context);
    case 'BecameLeader':
      return {
        answer: yes(t`Elected [as verdict]`),
        reasons: counted(event.votes, (count) => t`${count} votes [as share]`),
      };
    case 'BecameFollower':
      return event.was === 'leader' ? stepDownWording(event, context) : null;
    case 'CommitAdvanced': {
      if (event.holders.length === 0) return null;
      const { to, term, currentTerm, holders, lists } = event;
      const terms = term === currentTerm ? [] : [termLine(term, currentTerm)];
      const counts = lists && context.hasCounts ? countLines(holders, lists, confirm) : counted(holders, confirm);
      return { answer: yes(t`Commits entry ${to}`), reasons: [...counts, ...terms] };
    }
    case 'CommitWithheld': {
      const { index, entryTerm, currentTerm } = event;
      return { answer: no(t`Can’t commit entry ${index}`), reasons: [termLine(entryTerm, currentTerm)] };
    }
    case 'LeadConfirmed':
      return {
        answer: yes(context.isOldLeader ? t`Thinks it still leads` : t`Confirmed as leader`),
        reasons: counted(event.by, confirm),
      };
    case 'ReadHeld':
      return heldReadWording(event, context);
    case 'ReadAnswered': {
      if (event.leaseUntil === null) return null;
      const ms = event.leaseUntil - event.at;
      return { answer: yes(t`Answers at once`), reasons: [[muted(t`${ms} ms of its lease were left`)]] };
    }
    default:
      return null;
  }
}

function voteWording(verdict: Vote, { isOldLeader }: Context): Wording {
  const { candidate } = verdict;
  if (verdict.type === 'CandidateIgnored')
    return { answer: no(t`Ignores ${candidate}`), reasons: [[knownLeaderWord(verdict, isOldLeader)]] };
  const hasLeader = verdict.type === 'PreVoteAnswered' && verdict.refusal === 'has-leader';
  const reason = hasLeader ? [knownLeaderWord(verdict, isOldLeader)] : voteReasonWords(verdict);
  // Alone, a comparison of two logs would look like one of the servers' terms.
  const reasons = reason.length > 1 ? [[muted(t`log of ${candidate} and its own:`)], reason] : [reason];
  if (verdict.type === 'VoteRefused') return { answer: no(t`No vote for ${candidate}`), reasons };
  if (verdict.type === 'VoteGranted')
    return { answer: yes(t`Votes for ${candidate}`), reasons: verdict.wrong ? reasons : [] };
  if (verdict.refusal !== null) return { answer: no(t`Wouldn’t vote for ${candidate}`), reasons };
  return { answer: yes(t`Would vote for ${candidate}`), reasons: verdict.wrong ? reasons : [] };
}

function stepDownWording(event: EventOf<'BecameFollower'>, context: Context): Wording {
  const { node, step, reason, heard } = event;
  const answer = no(t`Steps down`);
  if (heard) return { answer, reasons: countAt(event, heard, (count) => t`hears ${count}`, context) };
  if (reason === 'removed') return { answer, reasons: [[muted(t`no longer a member`)]] };
  const adopted = context.events.find((one) => one.type === 'TermAdopted' && one.node === node && one.step === step);
  if (adopted?.type !== 'TermAdopted') return { answer, reasons: [] };
  const { from, to } = adopted;
  return { answer, reasons: [[termWord(to), strong(orderSign(to, from)), termWord(from)]] };
}

/** Null once the read no longer waits for what the event says. */
function heldReadWording(event: EventOf<'ReadHeld'>, context: Context): Wording | null {
  const { role, members, currentTerm } = context.server.raft;
  if (role.kind !== 'leader') return null;
  const answer = strong(t`The read waits`);
  if (event.waitsFor === 'own-entry') {
    const hasCommitted = ownEventsAfter(event, context).some(({ type }) => type === 'CommitAdvanced');
    return hasCommitted
      ? null
      : { answer, reasons: [[{ ...muted(t`no commit in term ${currentTerm} yet`), term: currentTerm }]] };
  }
  if (role.rounds?.round !== event.round || role.rounds.isConfirmed) return null;
  return { answer, reasons: countLines([event.node, ...role.rounds.answered], votingLists(members), confirm) };
}

const ownEventsAfter = (event: Event, { events, server }: Context): readonly Event[] =>
  events.slice(events.indexOf(event) + 1).filter((one) => 'node' in one && one.node === server.id);

/** Counts an event's servers among the voters. Gives no count if the voters may have changed since the event. */
function countAt(event: Event, ids: readonly NodeId[], text: CountText, context: Context): Wording['reasons'] {
  const mayHaveChanged = ownEventsAfter(event, context).some((one) =>
    one.type === 'EntryProposed' ? one.entry.op.type === 'config' : one.type === 'AppendAccepted' && one.added > 0,
  );
  return context.hasCounts && !mayHaveChanged ? countLines(ids, votingLists(context.server.raft.members), text) : [];
}

/**
 * Returns the first open entry of a leader's own term, because older ones are committed only with it (§5.4.2). Without one, it's
 * the last entry, unless an earlier leader has committed that.
 */
function waitingEntry({ group, raft: { log, commitIndex, currentTerm } }: ServerNode, ghost: Ghost): Entry | undefined {
  const last = log.entries.size - 1;
  let offset = commitIndex - log.base;
  while (offset < last && at(log.entries, offset)?.term !== currentTerm) offset++;
  const entry = at(log.entries, offset);
  const committed = entry && committedAt(ghost, group, entry.index);
  return committed && entry.term < currentTerm && sameEntry(committed.entry, entry) ? undefined : entry;
}

/** Counts the copies of the entry that a leader waits for, if a round trip hasn't brought a majority. */
function stuckVerdict(server: ServerNode, ghost: Ghost, lastRoundTrip: readonly Event[]): Verdict | null {
  const { role, members } = server.raft;
  const index = role.kind === 'leader' && server.health === 'up' ? waitingEntry(server, ghost)?.index : undefined;
  if (index === undefined) return null;
  const isNew = lastRoundTrip.some(
    (one) =>
      (one.type === 'BecameLeader' || (one.type === 'EntryProposed' && one.entry.index === index)) &&
      one.node === server.id,
  );
  const [holders, lists] = [knownHolders(server, index), votingLists(members)];
  if (isNew || hasMajority(lists, (id) => holders.includes(id))) return null;
  const voters = members.outgoing ? null : members.voters.length;
  return {
    source: { type: 'EntryWaits', index, confirmed: holders.length, voters },
    answer: no(t`Can’t commit entry ${index}`),
    reasons: countLines(holders, lists, confirm),
  };
}

/** Puts a count such as `3 of 5` into words that say what was counted. */
type CountText = (count: string) => string;

const confirm: CountText = (count) => t`confirmed by ${count}`;

/** Returns one line for each list of voters. During joint consensus, the old voters come first. */
function countLines(ids: readonly NodeId[], lists: VotingLists, text: CountText): readonly (readonly Word[])[] {
  const has = (id: NodeId) => ids.includes(id);
  const lines = lists.map((voters, i) => {
    const [n, all] = [countVoters(voters, has), voters.length];
    const joint = i === 0 ? t`${n} of ${all} new` : t`${n} of ${all} old`;
    const count = text(lists.length > 1 ? joint : t`${n} of ${all} [as share of voters]`);
    const majority = t`no majority [as count of copies]`;
    return [hasMajority([voters], has) ? muted(count) : strong(t`${count}: ${majority}`)];
  });
  return lines.toReversed();
}

const termLine = (entryTerm: Term, leaderTerm: Term): readonly Word[] =>
  commitTermWords({ outcome: { isCommitted: false, entryTerm, leaderTerm } });

/** Leaves out reasons that name a term, for a lesson that hasn't introduced terms. */
export function withoutTerms(verdict: RingVerdict): RingVerdict {
  const hasTerm = verdict.reasons.some((words) => words.some(({ term }) => term !== undefined));
  return hasTerm ? { ...verdict, reasons: [] } : verdict;
}
