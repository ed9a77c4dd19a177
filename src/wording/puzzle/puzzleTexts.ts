// Describes a puzzle's messages, its moves with the decisions that they cause, and the harm at its end.

import type { Event, EventType } from '../../model/event.ts';
import { addsText } from '../../model/kv/opTraits.ts';
import type { ClerkReply, Message } from '../../model/network/message.ts';
import type { Harm } from '../../model/scenario/harm.ts';
import type { ServerMoveType } from '../../model/scenario/puzzle.ts';
import type { CorrectReplay, StaleReadCause } from '../../model/scenario/puzzleReview.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';
import { describeEvent } from '../events/sentence.ts';
import { describeCorrectDecision } from '../events/wrongDecision.ts';
import { commandText } from '../scenario/commandText.ts';
import { messageText } from '../text/message.ts';
import { keyOrValueText, truncate, truncatedOpText } from '../text/op.ts';
import { configInResult } from '../text/opResult.ts';
import { andList, capitalize, plural, sentences, toPlainText } from '../text/richText.ts';
import { splitOutsideValues } from '../text/valueSentences.ts';

export const MOVE_LABELS: Readonly<Record<ServerMoveType | 'deliver' | 'drop' | 'duplicate', Untranslated>> = {
  deliver: later`Deliver`,
  drop: later`Drop`,
  duplicate: later`Duplicate`,
  timeout: later`Time out`,
  heartbeat: later`Heartbeat`,
  crash: later`Crash`,
  restart: later`Restart`,
  snapshot: later`Snapshot`,
  sync: later`Finish writing`,
};

/** Says only what tells the messages of a small puzzle apart. */
export function briefMessageText(message: Message): string {
  switch (message.type) {
    case 'RequestVote':
      return t`Vote request, term ${message.term}`;
    case 'RequestVoteReply': {
      const term = message.electionTerm;
      return message.voteGranted ? t`Vote granted, term ${term}` : t`Vote refused, term ${term}`;
    }
    case 'AppendEntries': {
      const { term, entries, prevLogIndex } = message;
      const [entry] = entries;
      if (!entry)
        return prevLogIndex === 0 ? t`Heartbeat, term ${term}` : t`Heartbeat after entry ${prevLogIndex}, term ${term}`;
      const [first, last] = [entry.index, entry.index + entries.length - 1];
      const op = truncatedOpText(entry.op);
      return first === last ? t`Entry ${first} (${op})` : t`Entries ${first} to ${last}`;
    }
    case 'AppendEntriesReply': {
      const { success, matchIndex, conflictIndex, term } = message;
      if (success) return matchIndex === 0 ? t`Reply to a heartbeat` : t`Reply: has entry ${matchIndex}`;
      return conflictIndex === 0 ? t`Refusal: now term ${term}` : t`Refusal: the logs differ`;
    }
    case 'ClerkRequest':
      return t`Request: ${truncatedOpText(message.op)}`;
    case 'ClerkReply':
      return answerText(message);
    default:
      return capitalize(messageText(message).detail);
  }
}

function answerText(reply: ClerkReply): string {
  const { result } = reply;
  if (result?.ok && result.value !== null && !configInResult(result)) {
    const value = truncate(keyOrValueText(result.value));
    return t`Answer: ok, returned ${value}`;
  }
  const answer = messageText(reply).short;
  return t`Answer: ${answer}`;
}

/** Says what the reader did. `events` are those of the move's step. */
export function moveText(events: readonly Event[]): string {
  const [first, second] = events;
  if (first?.type !== 'CommandPerformed' && first?.type !== 'CommandIgnored') return '';
  const { command } = first;
  if (!('message' in command) || !second || !('envelope' in second)) return capitalize(commandText(command));
  const { from, to } = second.envelope;
  const message = briefMessageText(second.envelope.message);
  if (command.type === 'drop') return t`Dropped ${from} → ${to}: ${message}`;
  return command.type === 'duplicate' ? t`Duplicated ${from} → ${to}: ${message}` : t`${from} → ${to}: ${message}`;
}

/** These events only repeat the move, or belong to the lesson and its checks. */
const UNTOLD = /^(Command|Message|Write|Timer|Goal|Invariant|Expectation|OperationCalled)/;

/** These events are told only if nothing else has happened. But it always matters whether an append has run. */
const MINOR: readonly EventType[] = ['TermAdopted', 'VoteCounted', 'MatchAdvanced', 'NodeCrashed', 'EntryApplied'];

const fullText = (event: Event): string => toPlainText(describeEvent(event));

function decisionsIn(events: readonly Event[]): readonly Event[] {
  const told = events.filter(({ type }) => !UNTOLD.test(type));
  const major = told.filter(
    (one) =>
      one.wrong ||
      !MINOR.includes(one.type) ||
      (one.type === 'EntryApplied' && (one.repeated || addsText(one.entry.op))),
  );
  return major.length > 0 ? major : told.slice(-1);
}

/** Says what the receiver or the server has decided in a move. Empty if the move needed no decision. */
export function decisionText(events: readonly Event[]): string {
  const told = decisionsIn(events).map((event) =>
    event.wrong || event.type === 'CommitWithheld'
      ? fullText(event)
      : splitOutsideValues(fullText(event), event)[0]?.trim(),
  );
  const delivered = events.find((event) => event.type === 'MessageDelivered');
  if (told.length > 0 || delivered?.type !== 'MessageDelivered') return sentences(...told);
  const { to } = delivered.envelope;
  return events.some(({ type }) => type === 'MessageSent') ? t`${to} answers at once.` : t`${to} has nothing to do.`;
}

/** Says what one move does in the reader's run and on correct Raft, without what is the same in both. */
export function contrastTexts(own: readonly Event[], correct: readonly Event[]): { own: string; correct: string } {
  const only = (events: readonly Event[], others: readonly Event[]): readonly Event[] =>
    decisionsIn(events).filter((event) => !others.some((other) => fullText(other) === fullText(event)));
  const clerk = answeredIn(own).find((id) => !answeredIn(correct).includes(id));
  const marked = own.find(({ wrong }) => wrong);
  return {
    own: decisionText(only(own, correct)) || decisionText(own),
    correct: sentences(
      decisionText(only(correct, own)) ||
        (marked?.wrong && describeCorrectDecision(marked, marked.wrong)) ||
        decisionText(correct),
      clerk !== undefined && t`${clerk} gets no answer yet.`,
    ),
  };
}

const answeredIn = (events: readonly Event[]): string[] =>
  events.flatMap((one) =>
    one.type === 'MessageSent' && one.envelope.message.type === 'ClerkReply' ? one.envelope.to : [],
  );

/** Says what becomes of the other moves on correct Raft. */
export function impossibleMovesText({ moves, decisive }: CorrectReplay): string {
  const numbers = moves.flatMap(({ correct }, i) => (correct || i < decisive ? [] : [`${i + 1}`]));
  if (numbers.length > 0)
    return plural(
      numbers.length,
      t`Move ${andList(numbers)} has become impossible.`,
      t`Moves ${andList(numbers)} have become impossible.`,
    );
  return decisive < moves.length - 1 ? t`The later moves are still possible, but they no longer reach the goal.` : '';
}

export function staleReadText({ kind, node, index, commitTerm }: StaleReadCause): string {
  return kind === 'replaced'
    ? t`${node} has been replaced without knowing it: the leader of term ${commitTerm} has committed entry ${index}. So a leader must hear from a majority before it answers a read.`
    : t`${node} is a new leader, and doesn’t know yet that entry ${index} is committed. So a leader must commit an entry of its own term before it answers a read (§8).`;
}

/** `correctFrom` is the index of the first move without the bug. */
export function replayTitle({ correctFrom }: CorrectReplay): string {
  const number = correctFrom + 1;
  return number === 1 ? t`The same moves on correct Raft` : t`The same moves, on correct Raft from move ${number}`;
}

export function harmText(harm: Harm): string {
  switch (harm.kind) {
    case 'two-leaders':
      return t`${andList(harm.leaders)} lead term ${harm.term} at the same time.`;
    case 'lost-write':
    case 'lost-commit': {
      const { index } = harm.entry;
      const op = truncatedOpText(harm.entry.op);
      if (harm.isOnlyBelieved && harm.replacedOn !== null)
        return t`Entry ${index} (${op}) was committed, and now ${harm.replacedOn} leads with another entry in its place.`;
      return harm.replacedOn === null
        ? t`Entry ${index} (${op}) was committed, and now no log has it.`
        : t`Entry ${index} (${op}) was committed, and now ${harm.replacedOn} has committed another entry in its place.`;
    }
    case 'stale-read': {
      const key = keyOrValueText(harm.key);
      if (harm.value === null) return t`${harm.clerk} found no ${key}, although a write was confirmed before it asked.`;
      const value = keyOrValueText(harm.value);
      return t`${harm.clerk} read ${key} = ${value}, although a newer write was confirmed before it asked.`;
    }
    case 'double-append': {
      const [key, value] = [keyOrValueText(harm.key), keyOrValueText(harm.value)];
      return t`${harm.node} has ${key} = ${value}: it ran the same append more than once.`;
    }
  }
}
