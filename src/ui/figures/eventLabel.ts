// The label of an event, in "Why?" and on the ring: what was decided, and the comparison that decided it, from the event's own values.

import type { Event, EventOf } from '../../model/event.ts';
import { taskName } from '../../model/jobs/mapreduce.ts';
import { effectOfApplied } from '../../model/kv/entryEffect.ts';
import { type Entry, isLogOlder } from '../../model/raft/raft.ts';
import { t } from '../../translations/translate.ts';
import { mistakeLabel } from '../../wording/events/mistakeLabel.ts';
import { describeEvent } from '../../wording/events/sentence.ts';
import { commandEventText, withCaveat } from '../../wording/scenario/commandText.ts';
import { durationText } from '../../wording/text/amounts.ts';
import { messageText } from '../../wording/text/message.ts';
import { truncate, truncatedOpText } from '../../wording/text/op.ts';
import { fullResultText } from '../../wording/text/opResult.ts';
import { toPlainText } from '../../wording/text/richText.ts';
import { splitOutsideValues } from '../../wording/text/valueSentences.ts';
import { muted, newerLogWord, orderSign, voteReasonWords } from './decisionTexts.ts';
import type { EntryState } from './EntryFigure.tsx';
import type { Word } from './shapes.ts';

export type Evidence =
  /** In a comparison, the message's value stands on the left, as on the logs. `isRoutine`: the logs simply match. */
  | { readonly kind: 'words'; readonly words: readonly Word[]; readonly isRoutine?: boolean }
  | { readonly kind: 'entry'; readonly entry: Entry; readonly state: EntryState }
  /** `have` of `of` servers agree. */
  | { readonly kind: 'tally'; readonly have: number; readonly of: number };

export interface MarkLabel {
  readonly verb: string;
  readonly evidence?: Evidence;
}

const words = (...all: readonly Word[]): Evidence => ({ kind: 'words', words: all });
const text = (phrase: string): Evidence => words(muted(phrase));
const tally = (have: number, of: number): Evidence => ({ kind: 'tally', have, of: Math.max(have, of) });
/** The logs call term 0 "empty", but a server can be in it. */
const termOf = (term: number): Word => ({ text: t`term ${term}`, look: 'strong', term });
const terms = (sent: number, own: number, sign = orderSign(sent, own)): Evidence =>
  words(termOf(sent), muted(sign), termOf(own));

/** The reason for a vote or its refusal. A comparison of two logs has no room here, so only its result is given. */
function voteEvidence(event: EventOf<'VoteGranted' | 'VoteRefused' | 'PreVoteAnswered'>): Evidence {
  const { node, candidateLog, ownLog } = event;
  const reason = voteReasonWords(event);
  if (reason.length === 0) return text(t`both logs empty`);
  return reason.length === 1 ? words(...reason) : words(newerLogWord(node, candidateLog, ownLog));
}

/**
 * `decision` is the commit that the picture leads to, if any. Votes are counted out of all `voters`, as copies are. Returns null
 * if the sentence must do alone.
 */
export function markLabel(event: Event, decision: Decision | null, voters = 0): MarkLabel | null {
  switch (event.type) {
    case 'BecameCandidate':
      return { verb: t`candidate`, evidence: words(termOf(event.term)) };
    case 'PreVoteStarted':
      return { verb: t`asks first`, evidence: words(termOf(event.term)) };
    case 'VoteGranted': {
      const isOdd = event.votedFor || isLogOlder(event.candidateLog, event.ownLog);
      return {
        verb: t`votes for ${event.candidate}`,
        evidence: isOdd ? voteEvidence(event) : words(termOf(event.term)),
      };
    }
    case 'VoteRefused':
    case 'PreVoteAnswered': {
      const refusal = event.type === 'VoteRefused' ? event.reason : event.refusal;
      const evidence = refusal === 'old-term' ? terms(event.electionTerm, event.term) : voteEvidence(event);
      return { verb: refusal ? t`refuses` : t`would vote`, evidence };
    }
    case 'VoteCounted':
    case 'PreVoteCounted':
      return { verb: t`counts votes`, evidence: tally(event.votes, voters) };
    case 'BecameLeader':
      return {
        verb: t`leads term ${event.term}`,
        evidence: event.old ? text(t`old and new voters`) : tally(event.votes.length, voters),
      };
    case 'TermAdopted':
      return { verb: t`new term`, evidence: terms(event.to, event.from) };
    case 'BecameFollower':
      return { verb: t`steps down` };
    case 'EntryProposed':
      return {
        verb: t`adds entry ${event.entry.index}`,
        evidence: { kind: 'entry', entry: event.entry, state: 'stored' },
      };
    case 'AppendAccepted':
      return acceptedLabel(event);
    case 'AppendRefused': {
      const { prevLogIndex: index, prevLogTerm: term, ownTerm, reason } = event;
      if (reason === 'old-term') return { verb: t`refuses`, evidence: terms(event.leaderTerm, event.term) };
      if (reason === 'own-rule') return { verb: t`refuses` };
      return {
        verb: t`refuses`,
        evidence: ownTerm === null ? text(t`it has no entry ${index}`) : terms(term, ownTerm, '≠'),
      };
    }
    case 'EntriesTruncated': {
      const { from, to, leaderTerm, ownTerm } = event;
      const verb = from === to ? t`deletes entry ${from}` : t`deletes entries ${from}–${to}`;
      // A bug can delete entries that the message doesn't replace.
      if (leaderTerm === 0) return { verb };
      return { verb, evidence: terms(leaderTerm, ownTerm, leaderTerm === ownTerm ? '=' : '≠') };
    }
    case 'NextBackedUp':
      return { verb: t`steps back`, evidence: text(`${event.from} → ${event.to}`) };
    case 'MatchAdvanced': {
      const have = decision?.countAt(event) ?? null;
      return decision && have !== null
        ? { verb: t`counts copies`, evidence: tally(have, decision.voters) }
        : { verb: t`counts entry ${event.to} for ${event.follower}` };
    }
    case 'CommitAdvanced': {
      const { holders, lists, to: index, term } = event;
      const verb = t`commits entry ${index}`;
      if (holders.length === 0) return { verb, evidence: words(termOf(term)) };
      return { verb, evidence: lists ? text(t`old and new voters`) : tally(holders.length, event.voters) };
    }
    case 'CommitWithheld':
      return { verb: t`can’t commit`, evidence: terms(event.entryTerm, event.currentTerm) };
    case 'EntryApplied': {
      const { entry, repeated } = event;
      const { op } = entry;
      if (effectOfApplied(event) === 'failed')
        return { verb: t`entry ${entry.index} changes nothing`, evidence: { kind: 'entry', entry, state: 'failed' } };
      const skips =
        'clientId' in op ? t`skips request ${op.requestId} of ${op.clientId}` : t`skips entry ${entry.index}`;
      const verb = repeated ? skips : t`applies entry ${entry.index}`;
      return { verb, evidence: { kind: 'entry', entry, state: repeated ? 'skipped' : 'applied' } };
    }
    case 'SnapshotTaken':
      return { verb: t`takes a snapshot`, evidence: text(t`up to entry ${event.lastIncludedIndex}`) };
    case 'MessageSent': {
      if (!event.gap) return null;
      const [{ needed }, { to }] = [event.gap, event.envelope];
      return {
        verb: t`sends its snapshot`,
        ...(needed !== null && { evidence: text(t`${to} needs entry ${needed}`) }),
      };
    }
    case 'SnapshotInstalled':
      return { verb: t`installs a snapshot`, evidence: text(t`up to entry ${event.lastIncludedIndex}`) };
    case 'WriteStarted':
    case 'WriteDone':
    case 'WriteFailed':
      return writeLabel(event);
    case 'TransferStarted':
      return { verb: t`hands over to ${event.to}` };
    case 'ReplyIgnored':
      return { verb: t`ignores it` };
    case 'OwnerLearned':
      return { verb: t`learns the owner` };
    case 'ShardSent':
      return { verb: t`sends shard ${event.shard}` };
    case 'ShardOffered':
      return { verb: event.verdict === 'taken' ? t`takes shard ${event.shard}` : t`is offered shard ${event.shard}` };
    case 'ReadHeld':
      return { verb: t`holds the read` };
    case 'ReadAnswered':
      return { verb: t`answers a read`, evidence: text(t`up to entry ${event.lastApplied}`) };
    case 'LeadConfirmed':
      return { verb: t`confirmed as leader` };
    case 'OperationCalled':
      return { verb: t`asks [as decision]`, evidence: text(truncatedOpText(event.operation.op)) };
    case 'OperationRetried':
      return { verb: t`tries again` };
    case 'OperationReturned': {
      const { op, result } = event.operation;
      const answer = result ? truncate(fullResultText(op, result)) : '';
      return { verb: t`answered [as decision]`, evidence: text(`${truncatedOpText(op)} → ${answer}`) };
    }
    case 'RequestRefused':
      return { verb: event.handsOver ? t`refuses` : t`not leader` };
    case 'TimerFired':
      if (event.timer === 'heartbeat') return { verb: t`heartbeat is due` };
      return { verb: t`timer`, evidence: text(durationText(event.at - event.armedAt)) };
    case 'MessageLost':
      return { verb: t`lost` };
    case 'MessageDelayed':
      return { verb: t`delayed`, evidence: text(durationText(event.by)) };
    default:
      return faultLabel(event) ?? jobLabel(event);
  }
}

/** Events that share a label. `isFact`: a check has compared the main one. */
interface LabelledEvents {
  readonly main: Event;
  readonly described: readonly Event[];
  readonly voters?: number | undefined;
  readonly isFact: boolean;
}

/** Returns the label of a mark. What only carries a decision, such as a message, gets a label if the mark has nothing else. */
export function labelOf(
  { main, described, voters, isFact }: LabelledEvents,
  decision: Decision | null,
): MarkLabel | null {
  const own =
    markLabel(main, decision, voters) ?? (isFact || main.wrong ? (carrierLabel(main) ?? sentenceLabel(main)) : null);
  const label =
    own ?? described.map((event) => markLabel(event, decision, voters)).findLast(Boolean) ?? carrierLabel(main);
  if (!label) return null;
  const isReboot = main.type === 'NodeRestarted' && described.some(({ type }) => type === 'NodeCrashed');
  const mistake = mistakeLabel(main);
  return { ...label, ...(isReboot && { verb: t`crashes and restarts` }), ...(mistake && { evidence: text(mistake) }) };
}

/** Key events have no sentences beside their marks, so a rare event gets its first one as its label. */
const sentenceLabel = (event: Event): MarkLabel => ({
  verb: splitOutsideValues(toPlainText(describeEvent(event)), event)[0] ?? '',
});

function carrierLabel(event: Event): MarkLabel | null {
  if (event.type === 'CommandPerformed') return { verb: withCaveat(commandEventText(event.command), event.caveat) };
  if (event.type !== 'MessageSent' && event.type !== 'MessageDelivered') return null;
  const { to, message } = event.envelope;
  const { short } = messageText(message);
  if (event.type === 'MessageDelivered') return { verb: t`gets “${short}”` };
  const value = message.type === 'ClerkReply' ? message.result?.value : null;
  return { verb: t`sends “${value ? truncate(value) : short}” to ${to}` };
}

function acceptedLabel(event: EventOf<'AppendAccepted'>): MarkLabel {
  const { added, matchIndex: last, differsAt, prevLogIndex } = event;
  const first = last - added + 1;
  const verb = added === 0 ? t`accepts` : added === 1 ? t`stores entry ${last}` : t`stores entries ${first}–${last}`;
  if (differsAt !== undefined) return { verb, evidence: text(t`logs differ at ${differsAt}`) };
  if (prevLogIndex === 0) return { verb };
  return { verb, evidence: { kind: 'words', words: [muted(t`logs match at ${prevLogIndex}`)], isRoutine: true } };
}

function writeLabel({ type, lastIndex, term }: EventOf<'WriteStarted' | 'WriteDone' | 'WriteFailed'>): MarkLabel {
  const verb =
    type === 'WriteStarted'
      ? t`begins a disk write`
      : type === 'WriteDone'
        ? t`ends a disk write`
        : t`disk write fails`;
  return { verb, evidence: lastIndex === 0 ? words(termOf(term)) : text(t`up to entry ${lastIndex}`) };
}

function faultLabel(event: Event): MarkLabel | null {
  switch (event.type) {
    case 'NodeCrashed':
      return { verb: event.isRemoved ? t`stopped [as server]` : t`crashes` };
    case 'NodeRestarted':
      return { verb: t`restarts` };
    case 'NodePaused':
      return { verb: t`paused` };
    case 'NodeResumed':
      return { verb: t`resumes` };
    case 'ClusterRecovered':
      return { verb: t`forced recovery` };
    case 'ExpectationFailed':
      return { verb: t`failed expectation` };
    default:
      return null;
  }
}

function jobLabel(event: Event): MarkLabel | null {
  const task = 'task' in event ? taskName(event.task) : '';
  switch (event.type) {
    case 'TaskAssigned':
      return { verb: t`gives ${task} to ${event.worker}` };
    case 'TaskTimedOut':
      return { verb: t`gives up on ${task}`, evidence: text(durationText(event.waited)) };
    case 'TaskStarted':
      return { verb: t`starts ${task}` };
    case 'TaskEnded':
      return { verb: t`finishes ${task}` };
    case 'ResultAccepted':
      return { verb: t`accepts ${task} from ${event.worker}` };
    case 'FileWriteBegan': {
      const files = truncate(event.names.join(', '));
      return { verb: t`writes ${files}` };
    }
    case 'WorkerMustWait':
      return { verb: t`tells ${event.worker} to wait` };
    case 'JobEnded':
      return { verb: t`ends the job` };
    case 'ProcessEnded':
      return { verb: t`exits` };
    default:
      return null;
  }
}

/** A leader's commit, for the count of copies on the way to it. */
export interface Decision {
  readonly voters: number;
  /** Returns the number of copies after an event, with the leader's own. Null if the event didn't count. */
  readonly countAt: (event: Event) => number | null;
}

export function decisionAmong(events: readonly Event[]): Decision | null {
  const commit = events.findLast((event) => event.type === 'CommitAdvanced' && event.holders.length > 0);
  if (commit?.type !== 'CommitAdvanced' || commit.lists) return null;
  const { node, to, holders, voters } = commit;
  const counted = events.filter(
    (e) => e.type === 'MatchAdvanced' && e.node === node && e.from < to && to <= e.to && holders.includes(e.follower),
  );
  const own = holders.includes(node) ? 1 : 0;
  return { voters, countAt: (event) => (counted.includes(event) ? own + counted.indexOf(event) + 1 : null) };
}
