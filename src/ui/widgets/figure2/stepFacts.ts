// Chooses what a step's card is named after: its main event, and its line of Figure 2.
import type { Event, EventType } from '../../../model/event.ts';
import { isSentBeforeSaving } from '../../../wording/events/wrongDecision.ts';
import {
  type Figure2Line,
  type Figure2LineId,
  figure2LineById,
  figure2LineOfEvent,
} from '../../../wording/rules/figure2.ts';

/** Returns the events of one step. `events` must be sorted by step. */
export function eventsOfStep(events: readonly Event[], step: number): readonly Event[] {
  let end = events.length;
  while (end > 0 && (events[end - 1]?.step ?? 0) > step) end--;
  let start = end;
  while (start > 0 && events[start - 1]?.step === step) start--;
  return events.slice(start, end);
}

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

/** Returns the event that says best what a step did. A caption never does. */
export function mainEventOfStep(events: readonly Event[]): Event | undefined {
  const firstOf = (types: readonly EventType[]) =>
    types.flatMap((type) => events.filter((one) => one.type === type))[0];
  return (
    events.find(({ wrong, type }) => wrong || type === 'MistakeFound') ??
    firstOf(MAIN_EVENTS) ??
    events.find(({ type }) => type !== 'NoteShown' && !MINOR_EVENTS.includes(type)) ??
    events.find((event) => 'gap' in event) ??
    firstOf(MINOR_EVENTS)
  );
}

export interface StepRule {
  readonly line: Figure2Line;
  /** The server should have followed this line, and didn't. */
  readonly isBroken: boolean;
}

/** Returns the line of Figure 2 behind a step's main event. A step with a wrong decision never quotes a line as followed. */
export function ruleOfStep(events: readonly Event[]): StepRule | null {
  const main = mainEventOfStep(events);
  if (!main) return null;
  if (main.wrong || main.type === 'MistakeFound') {
    const line = main.wrong ? missedLine(main, events) : figure2LineOfEvent(main);
    return line && { line, isBroken: true };
  }
  const line = [main, ...events].map(figure2LineOfEvent).find(Boolean);
  return line ? { line, isBroken: false } : null;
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
