// Places the dots of a chart: its axis, each dot's position in its row, and the dot under the pointer. Lengths are in px.
import { scaleLinear, scaleLog } from 'd3-scale';
import type { Dot } from '../../../model/measure/measurement.ts';
import { countText } from '../../../translations/formats.ts';
import { durationText } from '../../../wording/text/amounts.ts';
import type { AxisMark } from '../../figures/Ruler.tsx';
import type { Size } from '../../theme/sizes.ts';

export interface ChartAxis {
  readonly from: number;
  readonly to: number;
  readonly isLog: boolean;
  readonly isTime: boolean;
  /** Runs without a value have a column beyond the axis. */
  readonly hasRings: boolean;
}

/** Times get a logarithmic axis if the longest is more than this many times the shortest. */
const LOG_RATIO = 10;

/** Returns 1, 2, 3 and 5 times each power of ten. */
const ROUND_VALUES = Array.from({ length: 16 }, (_, power) => [1, 2, 3, 5].map((digit) => digit * 10 ** power)).flat();

/** Its ends are round, so that the axis seldom moves while dots arrive. */
export function chartAxis(values: readonly (number | null)[], isTime: boolean): ChartAxis {
  const known = values.filter((value) => value !== null);
  const least = known.reduce((a, b) => Math.min(a, b), Infinity);
  const most = known.reduce((a, b) => Math.max(a, b), 1);
  const common = { isTime, hasRings: known.length < values.length };
  if (isTime && least > 0 && most > LOG_RATIO * least) {
    const from = ROUND_VALUES.findLast((round) => round <= least) ?? least;
    return { ...common, isLog: true, from, to: ROUND_VALUES.find((round) => round >= most) ?? most };
  }
  const [from = 0, to = most] = scaleLinear([Math.min(0, least), most], [0, 1])
    .nice(5)
    .domain();
  return { ...common, isLog: false, from, to };
}

export const valueText = (value: number, isTime: boolean): string =>
  isTime ? `${value < 0 ? '-' : ''}${durationText(Math.abs(value))}` : countText(value);

/** Leaves room for a dot and half a label at each end of the axis. */
const MARGIN_PX = 22;
const RING_COLUMNS = 4;
const RING_PITCH_PX = 8;
const RINGS_PX = RING_COLUMNS * RING_PITCH_PX;
const LABEL_SPACING_PX = 64;
/** A dot is moved sideways by at most this much. */
const MAX_SPREAD_PX = 9;
/** Above and below the dots. The paper's mark is below. */
const PADDING_PX = { top: 11, bottom: 15 };

export function axisScale({ from, to, isLog, hasRings }: ChartAxis, width: number): (value: number) => number {
  return (isLog ? scaleLog : scaleLinear)<number>(
    [from, to],
    [MARGIN_PX, width - MARGIN_PX - (hasRings ? RINGS_PX : 0)],
  );
}

/** Returns the most round values whose labels have room. */
export function axisMarks(axis: ChartAxis, width: number): AxisMark[] {
  const { from, to, isLog, isTime } = axis;
  const scale = axisScale(axis, width);
  const startingWith = (digits: RegExp) =>
    ROUND_VALUES.filter((value) => value >= from && value <= to && digits.test(`${value}`));
  const choices = isLog
    ? [/^[125]/, /^[13]/, /^1/, /^1(00)*$/].map(startingWith)
    : [8, 5, 3, 2, 1].map((count) => scaleLinear([from, to], [0, 1]).ticks(count).filter(Number.isInteger));
  const hasRoom = (values: readonly number[]) =>
    values.slice(1).every((value, i) => scale(value) - scale(values[i] as number) >= LABEL_SPACING_PX);
  const text = (value: number) => (!isTime ? countText(value) : value < 1000 ? `${value} ms` : `${value / 1000} s`);
  return (choices.find(hasRoom) ?? []).map((value) => ({ x: scale(value), text: text(value) }));
}

export interface PlacedDot {
  readonly dot: Dot;
  readonly value: number | null;
  readonly x: number;
  readonly y: number;
}

/** A number from 0 to 1 that looks random, and is always the same for a seed. */
function scatter(seed: number, salt: number): number {
  const mixed = Math.imul(seed, salt);
  return (Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b) >>> 0) / 2 ** 32;
}

/** Values are whole numbers, so equal ones are spread sideways, by up to a quarter of the way to the next. */
export function placeDots(
  dots: readonly Dot[],
  measure: string,
  axis: ChartAxis,
  { width, height }: Size,
): PlacedDot[] {
  const scale = axisScale(axis, width);
  const band = height - PADDING_PX.top - PADDING_PX.bottom;
  const ringRows = Math.max(1, Math.floor(band / RING_PITCH_PX) + 1);
  let rings = 0;
  return dots
    .toSorted((a, b) => a.seed - b.seed)
    .map((dot) => {
      const value = dot.values[measure] ?? null;
      if (value === null) {
        // Rings fill a grid. Once it's full, they lie on top of each other.
        const [column, row] = [rings % RING_COLUMNS, Math.floor(rings++ / RING_COLUMNS) % ringRows];
        return {
          dot,
          value,
          x: width - RINGS_PX + (column + 0.5) * RING_PITCH_PX,
          y: PADDING_PX.top + row * RING_PITCH_PX,
        };
      }
      const spread = Math.min(MAX_SPREAD_PX, (scale(value + 1) - scale(value)) / 4);
      const x = scale(value) + spread * (2 * scatter(dot.seed, 0x27d4eb2f) - 1);
      return { dot, value, x, y: PADDING_PX.top + band * scatter(dot.seed, 0x9e3779b1) };
    });
}

/** As far as a finger misses. */
const PICK_RADIUS_PX = 24;

export function dotNear(dots: readonly PlacedDot[], x: number, y: number): PlacedDot | null {
  let [nearest, least]: [PlacedDot | null, number] = [null, PICK_RADIUS_PX];
  for (const dot of dots) {
    const distance = Math.hypot(dot.x - x, dot.y - y);
    if (distance < least) [nearest, least] = [dot, distance];
  }
  return nearest;
}

/** If all rows set the same one option, its keyword becomes the heading, and the rows show only their values. */
export function rowHeadings(labels: readonly string[]): {
  readonly heading: string;
  readonly labels: readonly string[];
} {
  const [keyword = ''] = labels[0]?.split(' ') ?? [];
  const isOneOption = labels.every((label) => label.startsWith(`${keyword} `) && !label.includes('  '));
  if (!isOneOption) return { heading: '', labels };
  return { heading: keyword, labels: labels.map((label) => label.slice(keyword.length + 1)) };
}
