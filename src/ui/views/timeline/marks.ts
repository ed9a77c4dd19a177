// Places the marks of events on the timeline's track. Marks that are too close together are merged.

import type { StepIndex, Tick } from '../../../model/base/ids.ts';
import { sortBySeverity } from '../../../model/raft/invariants.ts';
import type { PlacedNote } from '../../../model/scenario/moment.ts';
import type { UserCommand } from '../../../model/scenario/scenario.ts';
import type { Milestone, MilestoneKind } from '../../../model/timeline.ts';
import { t } from '../../../translations/translate.ts';
import { milestoneText } from '../../../wording/events/milestoneText.ts';
import { commandEventText } from '../../../wording/scenario/commandText.ts';
import { clamp } from '../../figures/geometry.ts';
import { firstIndexFrom, type TimeWindow, timeScale } from '../../figures/timeWindow.ts';

/** A mark on the timeline. `sign` is its symbol, and `count` is the number of similar events merged into it. */
export interface TrackMark {
  readonly sign:
    | 'write'
    | 'call'
    | 'candidate'
    | 'crash'
    | 'restart'
    | 'fault'
    | 'snapshot'
    | 'note'
    | 'wrong'
    | 'violation'
    | 'failure'
    | 'end';
  readonly x: number;
  /** Negative for a command that hasn't run yet. */
  readonly step: StepIndex;
  readonly at: Tick;
  readonly count: number;
  /** The text shown on hover. */
  readonly text: string;
  readonly term: number;
  /** The user caused the event. */
  readonly isOwn: boolean;
  /** The horizontal offset in px that keeps the mark from covering its neighbour. */
  readonly shift: number;
}

const SIGNS: Readonly<Partial<Record<MilestoneKind, TrackMark['sign']>>> = {
  commit: 'write',
  result: 'write',
  call: 'call',
  candidate: 'candidate',
  crash: 'crash',
  restart: 'restart',
  fault: 'fault',
  late: 'fault',
  snapshot: 'snapshot',
  note: 'note',
  stop: 'note',
  question: 'note',
  goal: 'note',
  wrong: 'wrong',
  violation: 'violation',
  failure: 'failure',
  end: 'end',
};

/** The symbols that share the track's lower row. */
const LOWER_ROW_SIGNS: readonly TrackMark['sign'][] = ['crash', 'restart', 'fault'];
const SIGN_WIDTH_PX = 9;

/** Marks with the same symbol that are closer than this are merged. */
const MIN_MARK_GAP_PX = 5;

/**
 * Turns the user's last `count` commands, which haven't run yet, into milestones. This happens in a run from a link or after a
 * rewind.
 */
export function pendingCommandMilestones(userCommands: readonly UserCommand[], count: number): Milestone[] {
  return userCommands.slice(userCommands.length - count).map(({ tick: at, command }, i) => {
    const text = t`${commandEventText(command)} (to come)`;
    return { kind: 'fault', step: -1 - i, at, node: null, term: 0, text, by: 'hand' };
  });
}

/** Turns a script's captions into milestones, except those that the run has reached. */
export function pendingCaptionMilestones(captions: readonly PlacedNote[], reached: readonly Milestone[]): Milestone[] {
  return captions
    .filter(({ step }) => step > (reached.at(-1)?.step ?? 0))
    .map(({ step, tick: at, text }) => ({ kind: 'note', step, at, node: null, term: 0, text, by: 'script' }));
}

/**
 * Returns the marks in the window, in order. A candidate that won gets no mark, because the track shows its term. `end` is how
 * far the run has been run.
 */
export function layoutTrackMarks(
  milestones: readonly Milestone[],
  window: TimeWindow,
  width: number,
  end: Tick = Number.MAX_SAFE_INTEGER,
): TrackMark[] {
  const scale = timeScale(window, width);
  const marks: TrackMark[] = [];
  const last = new Map<TrackMark['sign'], number>();
  let free = Number.NEGATIVE_INFINITY;
  let worst = '';
  const won = new Set(milestones.filter((m) => m.kind === 'leader').map((m) => `${m.node}@${m.term}`));
  for (let i = firstIndexFrom(milestones, window.from); i < milestones.length; i++) {
    const milestone = milestones[i] as Milestone;
    if (milestone.at > window.to) break;
    const sign = SIGNS[milestone.kind];
    if (!sign || (sign === 'candidate' && won.has(`${milestone.node}@${milestone.term}`))) continue;
    const x = scale(milestone.at);
    const place = last.get(sign);
    const neighbour = place === undefined ? undefined : marks[place];
    if (neighbour && place !== undefined && x - neighbour.x < MIN_MARK_GAP_PX) {
      const count = neighbour.count + 1;
      const isWorst = sign === 'violation' && isWorse(milestone.text, worst);
      const isFirstOwn = milestone.by === 'hand' && !neighbour.isOwn;
      if (isWorst) worst = milestone.text;
      const { step, at } = milestone;
      const details = () => ({ step, at, text: milestoneText(milestone), isOwn: neighbour.isOwn || isFirstOwn });
      marks[place] = { ...neighbour, count, ...((isWorst || isFirstOwn) && details()) };
      continue;
    }
    if (sign === 'violation') worst = milestone.text;
    last.set(sign, marks.length);
    const shift = LOWER_ROW_SIGNS.includes(sign) ? clamp(free - x, 0, 2 * SIGN_WIDTH_PX) : 0;
    if (LOWER_ROW_SIGNS.includes(sign)) free = x + shift + SIGN_WIDTH_PX;
    marks.push({
      sign,
      x,
      step: milestone.step,
      at: milestone.at,
      count: 1,
      text: milestoneText(milestone),
      term: milestone.term,
      isOwn: milestone.by === 'hand',
      shift,
    });
  }
  return withinKnown(marks, scale(end));
}

/** Shifts marks to the left, so that no mark of a past event is in the part that hasn't been run yet. None passes 0. */
function withinKnown(marks: readonly TrackMark[], end: number): TrackMark[] {
  let limit = end;
  return marks
    .toReversed()
    .map((mark) => {
      if (!LOWER_ROW_SIGNS.includes(mark.sign) || mark.step < 0 || mark.x + mark.shift <= limit) return mark;
      const shift = Math.max(0, limit) - mark.x;
      limit -= SIGN_WIDTH_PX;
      return { ...mark, shift };
    })
    .toReversed();
}

/** Ranks broken invariants as the stage's alarm does, so that both name the same invariant. */
function isWorse(invariant: string, than: string): boolean {
  return sortBySeverity([{ invariant: than }, { invariant }])[0]?.invariant !== than;
}

/** The marks that are drawn as vertical lines across the track. */
const LINES: readonly TrackMark['sign'][] = ['violation', 'failure', 'end'];

/** Returns the x positions of the vertical lines across the track, from left to right. */
export function verticalLinePositions(marks: readonly TrackMark[]): number[] {
  return marks.filter(({ sign }) => LINES.includes(sign)).map(({ x }) => x);
}

/** Returns the nearest mark within `reach` of `x`, or null. Violations are preferred, and then wrong decisions. */
export function markNear(marks: readonly TrackMark[], x: number, reach = 5): TrackMark | null {
  let best: TrackMark | null = null;
  const distance = (mark: TrackMark) =>
    Math.abs(mark.x - x) - (mark.sign === 'violation' ? 3 : mark.sign === 'wrong' ? 2 : 0);
  for (const mark of marks) {
    if (Math.abs(mark.x - x) <= reach && (best === null || distance(mark) < distance(best))) best = mark;
  }
  return best;
}
