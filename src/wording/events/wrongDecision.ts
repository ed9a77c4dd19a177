// Says what the correct rules would have done in place of a wrong decision.

import type { NodeId, Tick } from '../../model/base/ids.ts';
import type { Event, EventOf } from '../../model/event.ts';
import type { Envelope } from '../../model/network/message.ts';
import type { MachinePart, WrongDecision } from '../../model/wrongDecision.ts';
import { t } from '../../translations/translate.ts';
import { commandRefusalText } from '../problems/commandRefusal.ts';
import { messageText } from '../text/message.ts';
import { secondsText, sentences, toPlainText } from '../text/richText.ts';
import { splitOutsideValues } from '../text/valueSentences.ts';
import { describeEvent } from './sentence.ts';

type WrongValue = Extract<WrongDecision<Event>, { readonly kind: 'value' }>;

/** Returns one sentence, or null if the event isn't marked as a wrong decision. */
export function correctDecisionText(event: Event): string | null {
  if (!event.wrong) return null;
  const sentence = describeCorrectDecision(event, event.wrong);
  return t`With the correct rules: ${sentence}`;
}

const SENT_AFTER_SAVING: readonly Envelope['message']['type'][] = [
  'RequestVote',
  'RequestVoteReply',
  'AppendEntriesReply',
  'InstallSnapshotReply',
];

/** Whether the event is a message that should have waited for the disk. */
export function isSentBeforeSaving(event: Event): boolean {
  return (
    event.wrong?.kind === 'extra' &&
    event.type === 'MessageSent' &&
    SENT_AFTER_SAVING.includes(event.envelope.message.type)
  );
}

export function describeCorrectDecision(event: Event, wrong: WrongDecision<Event>): string {
  switch (wrong.kind) {
    case 'different':
    case 'missing':
      return describeCorrectEvent(event, wrong.correct, wrong.node);
    case 'extra':
      return describeExtraEvent(event, wrong.node);
    case 'value':
      return describeCorrectValue(wrong);
    case 'machine':
      return describeCorrectMachine(wrong.part, wrong.node);
  }
}

const sentencesOf = (event: Event): readonly string[] =>
  splitOutsideValues(toPlainText(describeEvent(event)), event).map((one) => one.trim());

/** The first sentence about these events says only what happens. Another one has the reason, or what the server waits for. */
const WITH_REASON: readonly Event['type'][] = [
  'PreVoteAnswered',
  'CommitWithheld',
  'ReadHeld',
  'WorkerMustWait',
  'TaskEnded',
];

/** Returns the first sentence about the `correct` event that isn't also true of the marked one. */
function describeCorrectEvent(event: Event, correct: Event, node: NodeId): string {
  if (correct.type === 'CommandIgnored') return commandRefusalText(correct.refusal);
  if (correct.type === 'MessageSent') return describeCorrectMessage(correct.envelope, node);
  const said = sentencesOf(event);
  const [first, ...others] = sentencesOf(correct);
  const news = others.find((sentence) => !said.includes(sentence));
  const hasNews = first !== undefined && !said.includes(first);
  if (WITH_REASON.includes(correct.type) && (hasNews || news)) return sentences(first, news);
  return describeDifferentValue(event, correct, node) ?? (hasNews ? first : news) ?? t`${node} uses other values here.`;
}

function describeCorrectMessage({ to, message }: Envelope, node: NodeId): string {
  const op = message.type === 'ClerkRequest' ? message.op : null;
  if (op?.type === 'query' && op.num >= 0) return t`${node} asks ${to} for the next configuration, number ${op.num}.`;
  return t`${node} sends ${to} ${messageText(message).detail}.`;
}

/** For two events of one type. Null if the sentences about the events already show the difference. */
function describeDifferentValue(event: Event, correct: Event, node: NodeId): string | null {
  if (correct.type === 'AppendAccepted' && event.type === 'AppendAccepted' && correct.matchIndex !== event.matchIndex)
    return correct.matchIndex === 0
      ? t`${node} confirms no entry.`
      : t`${node} confirms its log up to entry ${correct.matchIndex}, not ${event.matchIndex}.`;
  if (correct.type === 'LeadConfirmed' && event.type === 'LeadConfirmed' && correct.leaseFrom !== event.leaseFrom)
    return describeLease(node, correct.leaseFrom);
  if (correct.type === 'SnapshotInstalled' && event.type === 'SnapshotInstalled' && correct.kept !== event.kept)
    return correct.kept === 0
      ? t`${node} deletes its whole log, which doesn’t have the snapshot’s last entry.`
      : t`${node} keeps the entries after the snapshot, because its log has the snapshot’s last entry.`;
  if (
    correct.type === 'SnapshotTaken' &&
    event.type === 'SnapshotTaken' &&
    correct.lastIncludedIndex !== event.lastIncludedIndex
  )
    return t`${node}’s snapshot ends at entry ${correct.lastIncludedIndex}, the last that it has applied.`;
  if (correct.type === 'TaskTimedOut' && event.type === 'TaskTimedOut' && correct.waited !== event.waited)
    return t`${node} gives ${correct.worker} ${correct.waited} ms for its task, not ${event.waited} ms.`;
  return null;
}

function describeLease(node: NodeId, start: Tick | null): string {
  if (start === null) return t`${node} has no lease.`;
  const time = secondsText(start);
  return t`${node}’s lease counts from ${time} s, when it sent the heartbeats.`;
}

function describeExtraEvent(event: Event, node: NodeId): string {
  switch (event.type) {
    case 'MessageSent':
      return describeExtraMessage(event.envelope, node);
    case 'EntryProposed':
      return describeExtraEntry(event, node);
    case 'EntriesTruncated':
      return t`${node} deletes nothing, because no entry conflicts with the leader’s.`;
    case 'MatchAdvanced':
      return t`${node} leaves matchIndex for ${event.follower} at ${event.from} until ${event.follower} confirms more.`;
    case 'CommitAdvanced':
      return describeExtraCommit(event);
    case 'EntryApplied':
      return t`${node} applies only the committed entry after lastApplied, not entry ${event.entry.index}.`;
    case 'BecameLeader':
      return t`${node} becomes leader only with the votes of a majority.`;
    case 'TaskAssigned':
      return t`${node} gives ${event.worker} no task now.`;
    case 'ProcessEnded':
      return t`${node} keeps running until the job is done.`;
    case 'JobEnded':
      return t`The job isn’t done until every reduce task has finished.`;
    default:
      return t`${node} doesn’t do this now.`;
  }
}

/** A message is only marked if no decision before it differs, so its type tells what it should have waited for. */
function describeExtraMessage({ to, message }: Envelope, node: NodeId): string {
  switch (message.type) {
    case 'RequestVote':
      return t`${node} asks for votes only when its new term and its own vote are on disk.`;
    case 'RequestVoteReply':
    case 'AppendEntriesReply':
    case 'InstallSnapshotReply':
      return t`${node} answers ${to} only when its term, its vote and its log are on disk.`;
    case 'AppendEntries':
      return t`${node} sends ${to} nothing more now. After a refusal, it sends one message and waits for the answer.`;
    case 'TimeoutNow':
      return t`${node} asks ${to} to take over only when ${to} has its whole log.`;
    case 'InstallShardReply':
      return t`${node} confirms shard ${message.shard} only when its group has committed the shard’s data.`;
    default:
      return t`${node} doesn’t send this message now.`;
  }
}

function describeExtraEntry({ entry: { op } }: EventOf<'EntryProposed'>, node: NodeId): string {
  switch (op.type) {
    case 'config':
      return t`${node} adds this configuration only when the one before it is committed.`;
    case 'reconfigure':
      return t`${node} adds configuration ${op.config.num} only when its group has completed the one before it.`;
    case 'deleteShard':
      return t`${node} keeps shard ${op.shard} until the new owner confirms that it has the shard.`;
    default:
      return t`${node} doesn’t add this entry now.`;
  }
}

function describeExtraCommit({ node, to, rule, holders, needed, voters, lists }: EventOf<'CommitAdvanced'>): string {
  if (rule === 'followCommit')
    return t`${node} commits entry ${to} only when a message from the leader shows that this entry matches and is committed.`;
  if (lists)
    return t`${node} commits entry ${to} only when a majority of the old voters and a majority of the new ones have it.`;
  return holders.length < needed
    ? t`${node} commits entry ${to} only when ${needed} of the ${voters} voters have it.`
    : t`${node} doesn’t commit entry ${to} now.`;
}

function describeCorrectValue({ node, field, peer = '', actual, correct }: WrongValue): string {
  const [value, wrongValue] = [correct ?? '', actual ?? ''];
  const [time, wrongTime] = [secondsText(Number(correct)), secondsText(Number(actual))];
  switch (field) {
    case 'currentTerm':
      return t`${node} is in term ${value}, not ${wrongValue}.`;
    case 'votedFor':
      if (correct === null) return t`${node} hasn’t voted in this term.`;
      return correct === node
        ? t`${node} remembers that it has voted for itself.`
        : t`${node} remembers that it has voted for ${value}.`;
    case 'lastIndex':
      return correct === 0 ? t`${node}’s log is empty.` : t`${node} has its log up to entry ${value}.`;
    case 'unsavedTerm':
      return t`${node} writes term ${wrongValue} to disk no later than the entries of that term.`;
    case 'durableIndex':
      return t`${node} doesn’t count its own copy of entry ${wrongValue} until it’s on disk.`;
    case 'matchIndex':
      return t`${node}’s matchIndex for ${peer} is ${value}, not ${wrongValue}.`;
    case 'electionTimeout':
      if (correct === null) return t`${node} has no election timer.`;
      return actual === null
        ? t`${node}’s election timer fires at ${time} s.`
        : t`${node}’s election timer fires at ${time} s, not at ${wrongTime} s.`;
    case 'leaseStart':
      return describeLease(node, correct === null ? null : Number(correct));
    case 'taskTimeout':
      if (correct === null) return t`The task has no timeout.`;
      return actual === null
        ? t`${node} waits for the result only until ${time} s. Then another worker can get the task.`
        : t`${node} waits for the result until ${time} s, not ${wrongTime} s. Only then can another worker get the task.`;
  }
}

function describeCorrectMachine(part: MachinePart, node: NodeId): string {
  switch (part) {
    case 'data':
      return t`${node} has all the data of the entries that it has applied.`;
    case 'sessions':
      return t`${node} remembers which requests have already been executed.`;
    case 'owners':
      return t`${node} moves as few shards as possible.`;
    case 'shards':
      return t`${node} keeps only the shards that its group still needs.`;
    case 'tasks':
      return t`${node} has another task table.`;
  }
}
