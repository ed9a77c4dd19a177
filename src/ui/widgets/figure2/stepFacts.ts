// Chooses the events that a step's card tells, and their line of Figure 2.

import type { Event, EventType } from '../../../model/event.ts';
import type { Op } from '../../../model/kv/kv.ts';
import { isSentBeforeSaving } from '../../../wording/events/wrongDecision.ts';
import {
  type Figure2Line,
  type Figure2LineId,
  figure2LineById,
  figure2LineOfEvent,
} from '../../../wording/rules/figure2.ts';

/** The decisions that a step is named after, the most important first. */
const MAIN_EVENTS: readonly EventType[] = [
  'RuleFailed',
  'ExpectationFailed',
  'NodeRestarted',
  'NodeCrashed',
  'BecameLeader',
  'BecameCandidate',
  'BecameFollower',
  'SnapshotInstalled',
  'EntriesTruncated',
  'CommitAdvanced',
  'CommitWithheld',
];

/** These lead to a decision or follow from it, so they name only a step that has none. */
const MINOR_EVENTS: readonly EventType[] = [
  'TermAdopted',
  'CommandPerformed',
  'CommandIgnored',
  'MessageDelivered',
  'TimerFired',
  'WriteDone',
  'MessageLost',
  'MessageHeld',
  'MessageDelayed',
  'MessageDuplicated',
  'WriteStarted',
  'MessageSent',
  'AwaitEnded',
  'InvariantViolated',
];

const isWrong = ({ wrong, type }: Event): boolean => Boolean(wrong) || type === 'MistakeFound';

/** Returns the event that says best what a step did. A caption never does. */
export function mainEventOfStep(events: readonly Event[]): Event | undefined {
  const firstOf = (types: readonly EventType[]) =>
    types.flatMap((type) => events.filter((one) => one.type === type))[0];
  return (
    events.find(isWrong) ??
    firstOf(MAIN_EVENTS) ??
    events.find(({ type }) => type !== 'NoteShown' && !MINOR_EVENTS.includes(type)) ??
    events.find((event) => 'gap' in event) ??
    firstOf(MINOR_EVENTS)
  );
}

const isSkip = (event: Event): boolean => event.type === 'EntryApplied' && event.repeated;

/** What a server can do with what it got, the most important first. */
const REACTIONS: readonly ((event: Event) => boolean)[] = [
  isSkip,
  ({ type }) => type === 'EntriesTruncated',
  (event) => event.type === 'AppendAccepted' && event.added > 0,
  ({ type }) => type === 'VoteGranted' || type === 'VoteRefused' || type === 'AppendRefused',
];

/**
 * Returns the main event, the first reaction of another kind and a new snapshot, in their order. A wrong decision stays
 * alone.
 */
export function toldEventsOfStep(events: readonly Event[]): Event[] {
  const main = mainEventOfStep(events);
  if (!main) return [];
  if (isWrong(main)) return [main];
  const [reaction] = REACTIONS.filter((matches) => !matches(main)).flatMap((matches) => events.filter(matches));
  const snapshot = events.findLast(({ type }) => type === 'SnapshotTaken');
  return events.filter((event) => event === main || event === reaction || event === snapshot);
}

export interface StepRule {
  readonly line: Figure2Line;
  /** The server should have followed this line, and didn't. */
  readonly isBroken: boolean;
}

/** Returns the line of Figure 2 behind a told event, if any. A step with a wrong decision never quotes a line as followed. */
export function ruleOfStep(events: readonly Event[]): StepRule | null {
  const main = mainEventOfStep(events);
  if (!main) return null;
  if (isWrong(main)) {
    const line = main.wrong ? missedLine(main, events) : figure2LineOfEvent(main);
    return line && { line, isBroken: true };
  }
  const told = toldEventsOfStep(events);
  const ranked = [...REACTIONS.flatMap((matches) => told.filter(matches)), main];
  const line = ranked.map((event) => followedLine(event, events)).find(Boolean);
  return line ? { line, isBroken: false } : null;
}

const isRequested = (op: Op): boolean => 'clientId' in op || op.type === 'value' || op.type === 'config';

/** Returns the line behind an event's sentence. Two sentences also stand for another event of their step. */
function followedLine(event: Event, events: readonly Event[]): Figure2Line | null {
  // Figure 2 says nothing of duplicates, or of the entries with which leaders move shards.
  if (isSkip(event) || (event.type === 'EntryProposed' && !isRequested(event.entry.op))) return null;
  if (event.type === 'BecameFollower' && event.reason === 'higher-term') return figure2LineById('adopt-term');
  if (event.type === 'TimerFired' && event.timer === 'heartbeat')
    return events.some(figure2LineOfEvent) ? figure2LineById('heartbeat') : null;
  return figure2LineOfEvent(event);
}

/** These lines don't say how, or how often. A server that executes a request twice still applies every entry in order. */
const LOOSE_LINES: readonly Figure2LineId[] = ['apply', 'send', 'heartbeat', 'go-back', 'time-out'];

/** Returns the line that a wrong decision goes against; null if Figure 2 has none, or it isn't certain which. */
function missedLine(event: Event, events: readonly Event[]): Figure2Line | null {
  const { wrong, type } = event;
  if (isSentBeforeSaving(event) || type === 'WriteFailed') return figure2LineById('persist');
  if (type === 'VoteCounted' && events.some((one) => one.type === 'BecameLeader')) return figure2LineById('win');
  // Figure 2 has no line on what a leader may not add.
  if (!wrong || wrong.kind === 'machine' || type === 'EntryProposed') return null;
  if (wrong.kind === 'value')
    return type === 'NodeRestarted' && wrong.field !== 'unsavedTerm' ? figure2LineById('persist') : null;
  const line = figure2LineOfEvent(wrong.kind === 'extra' ? event : wrong.correct);
  return line && !LOOSE_LINES.includes(line.id) ? line : null;
}
