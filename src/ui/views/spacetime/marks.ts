// Places events other than messages in the diagram, as marks on a lane or as flags across all lanes. Close marks are merged.

import type { NodeId, Term, Tick } from '../../../model/base/ids.ts';
import type { Event, EventType } from '../../../model/event.ts';
import type { Command } from '../../../model/scenario/command.ts';
import { singleTarget } from '../../../model/scenario/commandTargets.ts';
import { t } from '../../../translations/translate.ts';
import { scriptProblemText } from '../../../wording/problems/scriptProblem.ts';
import { commandEventText, withCaveat } from '../../../wording/scenario/commandText.ts';
import { opText } from '../../../wording/text/op.ts';
import { firstIndexFrom, type TimeWindow, timeScale } from '../../figures/timeWindow.ts';
import { textWidth, truncateToWidth } from '../../theme/textWidth.ts';

/** The symbols before `command` are drawn on one lane, and the others across all lanes. */
export const EVENT_SYMBOLS = [
  'candidate',
  'leader',
  'commit',
  'snapshot',
  'crash',
  'restart',
  'pause',
  'call',
  'answer',
  'command',
  'violation',
  'failure',
] as const;
export type EventSymbol = (typeof EVENT_SYMBOLS)[number];

/** An event that the diagram marks. `lane` is the index of its process, or -1 if the event concerns all processes. */
export interface DiagramEvent {
  readonly sign: EventSymbol;
  readonly event: Event;
  readonly lane: number;
  /** A number that identifies the combination of symbol and lane. */
  readonly sort: number;
  /** The event's time, in ms. */
  readonly at: Tick;
}

/** The mark of an event. `count` is the number of similar events merged into the mark. `event` is the first of them. */
export interface EventMark {
  readonly sign: EventSymbol;
  readonly event: Event;
  readonly u: number;
  /** The position of the mark's lane, or null if the event concerns all processes. */
  readonly v: number | null;
  /** The term of an election event. 0 for other events. */
  readonly term: Term;
  readonly count: number;
}

export const DRAWN_EVENT_TYPES: readonly EventType[] = [
  'MessageSent',
  'MessageDuplicated',
  'MessageDelayed',
  'MessageDelivered',
  'MessageHeld',
  'MessageLost',
  'BecameCandidate',
  'BecameLeader',
  'CommitAdvanced',
  'SnapshotTaken',
  'SnapshotInstalled',
  'NodeCrashed',
  'NodeRestarted',
  'NodePaused',
  'NodeResumed',
  'ProcessEnded',
  'OperationCalled',
  'OperationReturned',
  'CommandPerformed',
  'InvariantViolated',
  'ExpectationFailed',
];

/** Marks with the same symbol and lane that are closer than this are merged. */
const MIN_MARK_GAP_PX = 9;

/** Returns the events that get a mark, in order. */
export function diagramEventsOf(events: readonly Event[], lanes: readonly NodeId[]): DiagramEvent[] {
  const found: DiagramEvent[] = [];
  for (const event of events) {
    const sign = signOf(event);
    if (sign === null) continue;
    const node = nodeOf(event);
    const lane = node === null ? -1 : lanes.indexOf(node);
    const sort = (lane + 1) * EVENT_SYMBOLS.length + EVENT_SYMBOLS.indexOf(sign);
    if (node === null || lane >= 0) found.push({ sign, event, lane, sort, at: event.at });
  }
  return found;
}

function signOf(event: Event): EventSymbol | null {
  switch (event.type) {
    case 'BecameCandidate':
      return 'candidate';
    case 'BecameLeader':
      return 'leader';
    case 'CommitAdvanced': // a follower only learns of a commit, and gets no mark
      return event.holders.length > 0 ? 'commit' : null;
    case 'SnapshotTaken':
    case 'SnapshotInstalled':
      return 'snapshot';
    case 'NodeCrashed':
    case 'ProcessEnded':
      return 'crash';
    case 'NodeRestarted':
    case 'NodeResumed':
      return 'restart';
    case 'NodePaused':
      return 'pause';
    case 'OperationCalled':
      return 'call';
    case 'OperationReturned':
      return 'answer';
    case 'CommandPerformed':
      return hasOwnMark(event.command) ? null : 'command';
    case 'InvariantViolated':
      return 'violation';
    case 'ExpectationFailed':
      return 'failure';
    default:
      return null;
  }
}

function nodeOf(event: Event): NodeId | null {
  if ('node' in event) return event.node;
  return event.type === 'OperationCalled' || event.type === 'OperationReturned' ? event.operation.clerk : null;
}

/** Returns the text beside or inside a mark, or ''. */
export function markText({ event }: Pick<EventMark, 'event'>): string {
  switch (event.type) {
    case 'BecameCandidate':
    case 'BecameLeader':
      return String(event.term);
    case 'CommitAdvanced':
      return String(event.to);
    case 'OperationCalled':
      return opText(event.operation.op);
    case 'CommandPerformed':
      return withCaveat(commandEventText(event.command, singleTarget(event.command, event.nodes)), event.caveat);
    case 'InvariantViolated':
      return t`broken guarantee`;
    case 'ExpectationFailed':
      return scriptProblemText(event.problem);
    default:
      return '';
  }
}

/** Whether a command needs no flag, because its effects have their own marks. */
function hasOwnMark({ type }: Command): boolean {
  return ['crash', 'restart', 'pause', 'resume', 'call', 'start', 'snapshot', 'workload', 'nemesis'].includes(type);
}

/** Returns the marks in the window, in time order. `length` is the time axis and `spacing` the lane distance, in px. */
export function layoutEventMarks(
  markedEvents: readonly DiagramEvent[],
  window: TimeWindow,
  length: number,
  spacing: number,
): readonly EventMark[] {
  const drawn: DiagramEvent[] = [];
  const counts: number[] = [];
  const apart = (MIN_MARK_GAP_PX * (window.to - window.from)) / length;
  /** For each symbol and lane, the time and index of the latest mark. */
  const last: { readonly at: number; readonly place: number }[] = [];
  for (let i = firstIndexFrom(markedEvents, window.from); i < markedEvents.length; i++) {
    const diagramEvent = markedEvents[i] as DiagramEvent;
    const { at, sort } = diagramEvent;
    if (at > window.to) break;
    const before = last[sort];
    if (before && at - before.at < apart) {
      counts[before.place] = (counts[before.place] ?? 0) + 1;
      continue;
    }
    last[sort] = { at, place: drawn.length };
    drawn.push(diagramEvent);
    counts.push(1);
  }
  const scale = timeScale(window, length);
  return drawn.map(({ sign, event, lane }, i) => ({
    sign,
    event,
    u: scale(event.at),
    v: lane < 0 ? null : (lane + 0.5) * spacing,
    term: event.type === 'BecameCandidate' || event.type === 'BecameLeader' ? event.term : 0,
    count: counts[i] ?? 1,
  }));
}

/** A flag gets a label only if the next flag is at least this far away. */
const MIN_FLAG_GAP_PX = 48;
const MIN_LABEL_PX = 29;
/** The font of a flag's label (spacetime.css) and the gap after the label, in page units. */
const FLAG = { size: 12, weight: 550, gap: 12 };

/** Returns the flags' labels, each shortened to end before the next. Broken invariants take priority over commands. */
export function flagLabels(marks: readonly EventMark[], length: number, unit = 1) {
  const flags = marks.filter(({ v }) => v === null);
  const labelled = flags.filter(({ sign }, i) => {
    const next = flags[i + 1];
    return sign === 'violation' || !next || next.u - (flags[i]?.u ?? 0) >= MIN_FLAG_GAP_PX;
  });
  return labelled.map(({ u, sign, event }, i) => {
    const text = markText({ event });
    const room = ((labelled[i + 1]?.u ?? length) - u) / unit - FLAG.gap;
    const fits = room >= Math.min(MIN_LABEL_PX, textWidth(text, FLAG.size, FLAG));
    const label = fits ? truncateToWidth(text, room, FLAG.size, FLAG) : '';
    return { u, text: label, sign, key: `${event.step} ${event.n}` };
  });
}
