// Computes who led when from a run's milestones, and places these periods on an axis of time. Times are in ms.
import type { NodeId, Term, Tick } from '../../model/base/ids.ts';
import type { Milestone } from '../../model/timeline.ts';
import { t } from '../../translations/translate.ts';
import { textWidth } from '../theme/textWidth.ts';
import { clamp } from './geometry.ts';
import { type TimeWindow, timeScale } from './timeWindow.ts';

/** A period with a leader (`reign`), with an election, or with neither. In an election, `leader` is the candidate. */
export interface LeaderPeriod {
  readonly from: Tick;
  /** Null if the period hasn't ended yet. */
  readonly to: Tick | null;
  readonly term: Term;
  /** The leader's id. If one term has two leaders, which Raft never allows, both are listed: `n3, n1`. */
  readonly leader: string | null;
  readonly kind: 'reign' | 'election' | 'none';
}

/**
 * Splits a run into periods without gaps, from time 0. A leader's period ends when it crashes or steps down, or when the next
 * leader became a candidate. An election begins with its first candidate. While a leader exists, a candidate is only a mark
 * on the timeline.
 */
export function leaderPeriods(milestones: readonly Milestone[]): LeaderPeriod[] {
  const found: LeaderPeriod[] = [];
  const candidacyTimes = new Map<string, Tick>();
  let open: LeaderPeriod = { from: 0, to: null, term: 0, leader: null, kind: 'none' };
  const begin = (next: LeaderPeriod) => {
    if (next.from > open.from) found.push({ ...open, to: next.from });
    open = next;
  };
  /** The leaders of the latest term. */
  let leaders: readonly NodeId[] = [];
  const lead = (from: Tick, term: Term, ids: readonly NodeId[]) => {
    leaders = ids;
    const isLed = ids.length > 0;
    begin({ from, to: null, term, leader: isLed ? ids.join(', ') : null, kind: isLed ? 'reign' : 'none' });
  };
  /** The candidate of the latest term. */
  let newest = null as { readonly node: NodeId; readonly term: Term } | null;
  for (const { kind, node, term, at } of milestones) {
    if (node === null) continue;
    if (kind === 'crash' && node === newest?.node) newest = null;
    if (kind === 'candidate') {
      if (term > (newest?.term ?? 0)) newest = { node, term };
      candidacyTimes.set(`${node}@${term}`, at);
      const isNew = open.kind === 'none' || (open.kind === 'election' && term > open.term);
      if (isNew) begin({ from: at, to: null, term, leader: node, kind: 'election' });
    } else if (kind === 'leader' && (term > open.term || open.kind === 'election')) {
      const since = candidacyTimes.get(`${node}@${term}`) ?? at;
      // The old leader stopped during this election, so its period really ended when the winner became a candidate.
      if (open.kind !== 'reign' && since < open.from) open = found.pop() ?? open;
      const from = Math.max(since, open.from);
      begin({ from, to: null, term, leader: node, kind: 'election' });
      lead(at, term, [node]);
    } else if (kind === 'leader' && term === open.term) {
      lead(at, term, [...leaders, node]);
    } else if ((kind === 'crash' || kind === 'stepdown') && leaders.includes(node)) {
      lead(
        at,
        open.term,
        leaders.filter((id) => id !== node),
      );
      // A candidate of a later term is still running, so an election period begins.
      if (leaders.length === 0 && newest && newest.term > open.term)
        begin({ from: at, to: null, term: newest.term, leader: newest.node, kind: 'election' });
    }
  }
  return [...found, open];
}

/** A period with its position on the track. */
export interface TrackSegment extends LeaderPeriod {
  readonly x: number;
  readonly width: number;
  /** A text such as `term 3 · n4`, or a shorter text if that doesn't fit. */
  readonly label: string;
  /** The label's x: near the segment's left edge, or after a line that would cross the label. */
  readonly labelX: number;
  /** The period begins inside the window, so its left edge is drawn. */
  readonly starts: boolean;
}

/** The label's font (axes.css), and a factor on its width that leaves a margin. */
const LABEL = { size: 13, weight: 600, room: 1.11 };
/** A narrower segment can't fit a digit, so its label isn't measured. A long run has hundreds of such segments. */
const MIN_LABELLED_WIDTH_PX = 20;

/** Returns the segments in the window. The last one ends at `headTick`. `lines` are x positions that labels must avoid. */
export function layoutTrackSegments(
  all: readonly LeaderPeriod[],
  window: TimeWindow,
  width: number,
  headTick: Tick,
  lines: readonly number[] = [],
): TrackSegment[] {
  const pieces: TrackSegment[] = [];
  const scale = timeScale(window, width);
  for (const period of all) {
    const end = period.to ?? Math.max(headTick, period.from);
    if (end < window.from || period.from > window.to) continue;
    const x = clamp(scale(period.from), 0, width);
    const right = clamp(scale(end), 0, width);
    const { label, labelX } = period.kind === 'reign' ? labelIn(period, x, right, lines) : NO_LABEL;
    pieces.push({ ...period, x, width: Math.max(0, right - x), label, labelX, starts: period.from >= window.from });
  }
  return pieces;
}

const NO_LABEL = { label: '', labelX: 0 };

/** Returns the longest label that fits in a segment, at the first position where no line crosses it. */
function labelIn({ term, leader }: LeaderPeriod, left: number, right: number, lines: readonly number[]) {
  if (right - left < MIN_LABELLED_WIDTH_PX) return NO_LABEL;
  const name = t`term ${term}`;
  const starts = [left + 10, ...lines.filter((x) => x > left).map((x) => x + 7)];
  for (const label of [`${name} · ${leader}`, name, `${term}`]) {
    const length = textWidth(label, LABEL.size, LABEL) * LABEL.room;
    const labelX = starts.find(
      (start) => start + length <= right - 4 && !lines.some((x) => x > start - 4 && x < start + length),
    );
    if (labelX !== undefined) return { label, labelX };
  }
  return NO_LABEL;
}
