// The size of the diagram, and the time range that it shows at first.
import { LABRPC_MAX_REQUEST_MS } from '../../../model/network/labrpc.ts';
import type { Setup } from '../../../model/scenario/setup.ts';
import { clamp } from '../../figures/geometry.ts';
import type { Size } from '../../theme/sizes.ts';

/** The space for the process names, at the default root font size. */
const NAMES_PX = 44;
const RULER_PX = 24;
/** In a vertical diagram, the names are at the top and the times at the left. */
const VERTICAL_NAMES_PX = 28;
const VERTICAL_RULER_PX = 44;
/** The space below a vertical diagram, for the buttons and a message's description. */
const VERTICAL_FOOTER_PX = 44;
/** The space below the lanes, for the labels of commands and broken invariants. */
const FLAGS_PX = 18;
/** The minimum distance between two lanes. */
const MIN_SPACING_PX = 16;
const MAX_SPACING_PX = 44;
const VERTICAL_MIN_SPACING_PX = 40;

/** Sizes in px. `length` is along the time axis, and `breadth` is across all lanes. */
interface DiagramSize {
  readonly length: number;
  readonly spacing: number;
  readonly breadth: number;
}

/** Returns the size of a diagram with `lanes` lanes in `box`. `unit` is CSS px per page unit. */
export function diagramSize(box: Size, lanes: number, isVertical: boolean, unit: number): DiagramSize {
  const [long, wide] = isVertical ? [box.height, box.width] : [box.width, box.height];
  const length = long - (isVertical ? VERTICAL_NAMES_PX + VERTICAL_FOOTER_PX : NAMES_PX) * unit;
  const room = wide - (isVertical ? VERTICAL_RULER_PX : RULER_PX + FLAGS_PX) * unit;
  const nearest = (isVertical ? VERTICAL_MIN_SPACING_PX : MIN_SPACING_PX) * unit;
  const farthest = isVertical ? Number.POSITIVE_INFINITY : MAX_SPACING_PX * unit;
  const spacing = Math.min(farthest, Math.max(nearest, room / Math.max(1, lanes)));
  return { length: Math.max(0, Math.floor(length)), spacing, breadth: Math.floor(spacing * Math.max(1, lanes)) };
}

/** The target length of a message's arrow along the time axis, at the initial zoom. */
const ARROW_PX = 40;

/** The target length of one step of the run, at the initial zoom. */
const STEP_PX = 12;
const MAX_INITIAL_ZOOM = 3;

/** The tasks of a MapReduce job take from half a second to some seconds, with few messages between them. */
const JOB_SPAN_MS = 4000;

/**
 * Returns the time range shown at first, chosen so that typical messages can be told apart. A busy run gets a shorter range.
 * `past` is the steps and ms run so far.
 */
export function initialSpanMs(
  { network, latency, job }: Pick<Setup, 'network' | 'latency' | 'job'>,
  length: number,
  past: { readonly step: number; readonly tick: number },
): number {
  if (job !== null) return JOB_SPAN_MS;
  const [min, max] = network === 'plain' ? latency : [0, LABRPC_MAX_REQUEST_MS];
  const usual = Math.max(5, (min + max) / 2);
  const calm = (length / ARROW_PX) * usual;
  const busy = past.step > 0 ? ((length / STEP_PX) * past.tick) / past.step : calm;
  return Math.max(60, Math.round(clamp(busy, calm / MAX_INITIAL_ZOOM, calm)));
}
