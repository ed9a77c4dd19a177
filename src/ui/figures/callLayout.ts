// Lays out client calls as bars, in one lane for each clerk. The time axis keeps the order but is stretched until every label
// fits. The layout goes from left to right, so a new call never moves an earlier bar.
import { binarySearch } from '../../model/base/binarySearch.ts';
import type { NodeId, StepIndex, Tick } from '../../model/base/ids.ts';
import { opKey } from '../../model/kv/kv.ts';
import type { Operation } from '../../model/kv/operation.ts';
import { perLanguage } from '../../translations/translate.ts';
import type { LinearizabilityResult } from '../../wire/protocol.ts';
import { textWidth } from '../theme/textWidth.ts';
import { type BarText, barText } from './callTexts.ts';

/** All lengths here are CSS px at the default root font size. */
const FONT_SIZE_PX = 12;
/** The width of three characters. */
const MIN_TEXT_WIDTH_PX = 21.6;
const PADDING_PX = 18;
/** The gap between two bars in a lane. */
const BAR_GAP_PX = 5;
/** The length of the fading end of an unanswered call, if its clerk has a later call. */
const TAIL_PX = 26;
/** The smallest and the largest distance that the time between two consecutive events adds to the axis. */
const [MIN_GAP_PX, MAX_GAP_PX] = [6, 36];
const PX_PER_MS = 0.25;
/** The smallest distance between two labels of the time axis. */
const MIN_TICK_GAP_PX = 76;

/** The number of bar colours that distinguish the store's keys. */
export const KEY_COLOR_COUNT = 5;

/** The bar of one client call, from `x` to `end` in px. `isOpen`: the call has no answer. */
export interface CallBar {
  readonly offset: number;
  readonly lane: number;
  readonly x: number;
  readonly end: number;
  readonly isOpen: boolean;
  readonly text: BarText;
  /** The index of the colour for the call's key. */
  readonly tone: number;
}

/** The positions of all bars and axis labels. `bars` has the same order as the operations. */
export interface HistoryLayout {
  readonly bars: readonly CallBar[];
  readonly lanes: readonly NodeId[];
  readonly width: number;
  /** The labels of the time axis. */
  readonly ticks: readonly { readonly x: number; readonly at: Tick }[];
  /** For each bar, the largest `end` of that bar and all earlier bars. */
  readonly reach: readonly number[];
}

/** Lays out operations, which must be in call order. `unit` scales all lengths to the current root font size. */
export function layoutHistory(operations: readonly Operation[], unit = 1, pxPerMs = PX_PER_MS): HistoryLayout {
  const size = operations.length;
  const lanes = [...new Set(operations.map(({ clerk }) => clerk))].sort(byName);
  const laneOf = new Map(lanes.map((clerk, lane) => [clerk, lane]));
  const keys = new Set(operations.map(({ op }) => opKey(op)));
  const toneOf = new Map([...keys].map((key, i) => [key, i % KEY_COLOR_COUNT]));
  const lane = Int32Array.from(operations, ({ clerk }) => laneOf.get(clerk) ?? 0);
  const labels = operations.map(labelOf);
  const width = Float64Array.from(labels, (label) => (Math.max(MIN_TEXT_WIDTH_PX, label.width) + PADDING_PX) * unit);
  const start = new Float64Array(size);
  const end = new Float64Array(size).fill(-1);
  /** The smallest x at which the next bar of each lane may start. */
  const free = new Float64Array(lanes.length);
  const ticks: { x: number; at: Tick }[] = [];
  let x = 0;
  let before: Tick | null = null;
  forEachInstant(operations, (at, returns, offsets) => {
    const pause = before === null ? 0 : (at - before) * pxPerMs;
    x += Math.min(MAX_GAP_PX, Math.max(MIN_GAP_PX, pause)) * unit;
    for (const i of offsets) {
      x = Math.max(x, returns ? (start[i] as number) + (width[i] as number) : (free[lane[i] as number] as number));
    }
    for (const i of offsets) {
      if (returns) end[i] = x;
      else start[i] = x;
      free[lane[i] as number] =
        x + (returns ? BAR_GAP_PX * unit : (width[i] as number) + (TAIL_PX + BAR_GAP_PX) * unit);
    }
    if (x - (ticks.at(-1)?.x ?? -MIN_TICK_GAP_PX * unit) >= MIN_TICK_GAP_PX * unit) ticks.push({ x, at });
    before = at;
  });

  /** Returns the smallest end position of an unanswered call's bar. */
  const minOpenEnd = (i: number) => (start[i] as number) + (width[i] as number) + TAIL_PX * unit;
  let right = 0;
  for (let i = 0; i < size; i++) right = Math.max(right, (end[i] as number) < 0 ? minOpenEnd(i) : (end[i] as number));
  const isLast = new Uint8Array(size);
  new Map(operations.map(({ clerk }, i) => [clerk, i])).forEach((i) => {
    isLast[i] = 1;
  });
  let maxEnd = 0;
  const reach: number[] = [];
  const bars = operations.map(({ op }, i): CallBar => {
    const isOpen = (end[i] as number) < 0;
    const drawn = isOpen ? (isLast[i] === 1 ? right : minOpenEnd(i)) : (end[i] as number);
    maxEnd = Math.max(maxEnd, drawn);
    reach.push(maxEnd);
    return {
      offset: i,
      lane: lane[i] as number,
      x: start[i] as number,
      end: drawn,
      isOpen,
      text: (labels[i] as Label).text,
      tone: toneOf.get(opKey(op)) ?? 0,
    };
  });
  return { bars, lanes, width: right + BAR_GAP_PX * unit, ticks, reach };
}

interface Label {
  readonly text: BarText;
  readonly width: number;
}

/** Labels are cached by operation, because consecutive worlds share their operation objects. */
const labelCache = perLanguage(() => new WeakMap<Operation, Label>());

function labelOf(operation: Operation): Label {
  let label = labelCache().get(operation);
  if (label === undefined) {
    const text = barText(operation);
    label = { text, width: textWidth(text.op + text.answer, FONT_SIZE_PX, { font: 'code' }) };
    labelCache().set(operation, label);
  }
  return label;
}

/** Visits the calls and returns in step order. Within a step, returns come first, as in the linearizability checker. */
function forEachInstant(
  operations: readonly Operation[],
  visit: (at: Tick, returns: boolean, offsets: readonly number[]) => void,
): void {
  const returnedAt = (i: number): StepIndex => {
    const { returnedStep, calledStep } = operations[i] as Operation;
    return Math.max(returnedStep ?? 0, calledStep + 1);
  };
  const ends = Int32Array.from(operations.keys()).filter((i) => operations[i]?.returnedStep !== null);
  ends.sort((a, b) => returnedAt(a) - returnedAt(b) || a - b);
  let call = 0;
  let end = 0;
  while (call < operations.length || end < ends.length) {
    const called = operations[call]?.calledStep ?? Number.POSITIVE_INFINITY;
    const returned = end < ends.length ? returnedAt(ends[end] as number) : Number.POSITIVE_INFINITY;
    const offsets: number[] = [];
    if (returned <= called) {
      const { returnedAt: at, calledAt } = operations[ends[end] as number] as Operation;
      while (end < ends.length && returnedAt(ends[end] as number) === returned) offsets.push(ends[end++] as number);
      visit(at ?? calledAt, true, offsets);
    } else {
      const { calledAt } = operations[call] as Operation;
      while (operations[call]?.calledStep === called) offsets.push(call++);
      visit(calledAt, false, offsets);
    }
  }
}

/** Compares names in natural order: c2 before c10. */
const byName = new Intl.Collator('en', { numeric: true }).compare;

/** Returns the bars that overlap the range from `from` to `to`, in px. */
export function visibleBars({ bars, reach }: HistoryLayout, from: number, to: number): CallBar[] {
  const first = binarySearch(bars.length, (i) => (reach[i] ?? 0) >= from);
  const end = binarySearch(bars.length, (i) => (bars[i]?.x ?? 0) > to);
  return bars.slice(first, end).filter((bar) => bar.end >= from);
}

/** The smallest distance between two consecutive linearization points. */
const MIN_POINT_GAP_PX = 4;

/** Returns the x position of each call's linearization point: the middle between its earliest and latest possible position. */
export function linearizationPoints(
  { bars }: HistoryLayout,
  judgement: LinearizabilityResult | null,
): ReadonlyMap<number, number> {
  const points = new Map<number, number>();
  if (judgement?.verdict !== 'linearizable') return points;
  for (const { order } of judgement.orders) {
    const ordered = order.flatMap((offset) => bars[offset] ?? []);
    let x = 0;
    for (const { offset, x: start, end } of ordered) {
      x = Math.max(x, Math.min(end - MIN_POINT_GAP_PX, Math.max(start + MIN_POINT_GAP_PX, x + MIN_POINT_GAP_PX)));
      points.set(offset, x);
    }
    x = Number.POSITIVE_INFINITY;
    for (const { offset, end } of ordered.toReversed()) {
      const earliest = points.get(offset) ?? 0;
      x = Math.max(earliest, Math.min(end - MIN_POINT_GAP_PX, x - MIN_POINT_GAP_PX));
      points.set(offset, (earliest + x) / 2);
    }
  }
  return points;
}
