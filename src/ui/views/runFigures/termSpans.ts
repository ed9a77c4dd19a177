// The terms of a run up to the moment shown, as in the paper's Figure 5: an election, and then its leader's time.
import type { Term } from '../../../model/base/ids.ts';
import { t } from '../../../translations/translate.ts';
import { type LeaderPeriod, leaderPeriods, type TrackSegment } from '../../figures/leaderPeriods.ts';
import { textWidth } from '../../theme/textWidth.ts';
import type { FigureSource } from './figureSource.ts';

/** The periods of one term, or a period without leader and election. */
export interface TermSpan {
  /** Null between terms. */
  readonly term: Term | null;
  readonly periods: readonly (LeaderPeriod & { readonly to: number })[];
  /** How the term has gone, such as `n3 won`. */
  readonly outcome: string;
}

export function termSpans({ world, milestones, servers, now }: FigureSource): readonly TermSpan[] {
  const ids = new Set(servers.map(({ id }) => id));
  const past = milestones.filter(({ step, node }) => step <= world.step && node !== null && ids.has(node));
  const groups: { term: Term | null; periods: TermSpan['periods'][number][] }[] = [];
  for (const period of leaderPeriods(past)) {
    const term = period.kind === 'none' ? null : period.term;
    if (groups.at(-1)?.term !== term) groups.push({ term, periods: [] });
    groups.at(-1)?.periods.push({ ...period, to: period.to ?? now });
  }
  return groups.map(({ term, periods }, i) => {
    const winners = past.flatMap((one) => (one.kind === 'leader' && one.term === term ? (one.node ?? []) : []));
    const undecided = term === null ? t`no leader` : i === groups.length - 1 ? t`election` : t`no winner`;
    return { term, periods, outcome: winners.length > 0 ? t`${winners.join(', ')} won` : undecided };
  });
}

export interface PlacedSpan extends TermSpan {
  readonly x: number;
  readonly width: number;
  readonly segments: readonly TrackSegment[];
}

const LABEL_MARGIN = 8;
const MIN_PERIOD_WIDTH = 14;

const leastWidth = ({ term, outcome, periods }: TermSpan, fontSize: number): number =>
  Math.max(
    periods.length * MIN_PERIOD_WIDTH,
    textWidth(outcome, fontSize) + LABEL_MARGIN,
    term === null ? 0 : textWidth(t`term ${term}`, fontSize, { weight: 600 }) + LABEL_MARGIN,
  );

/** Places the latest spans that fit. Each has room for its label, however short it is, and the rest is shared by time. */
export function placeSpans(all: readonly TermSpan[], width: number, fontSize: number): readonly PlacedSpan[] {
  const spans: TermSpan[] = [];
  let spare = width;
  for (const span of all.toReversed()) {
    if (spans.length > 0 && leastWidth(span, fontSize) > spare) break;
    spare -= leastWidth(span, fontSize);
    spans.unshift(span);
  }
  // A period that has just begun counts as 1 ms.
  const lengthOf = (periods: TermSpan['periods']): number =>
    periods.reduce((sum, { from, to }) => sum + to - from + 1, 0);
  const perMs = spare / lengthOf(spans.flatMap(({ periods }) => periods));
  let x = 0;
  return spans.map((span) => {
    const left = x;
    const width = leastWidth(span, fontSize) + lengthOf(span.periods) * perMs;
    const ownPerMs = (width - span.periods.length * MIN_PERIOD_WIDTH) / lengthOf(span.periods);
    const segments = span.periods.map((period) => {
      const segment = { ...period, x, width: MIN_PERIOD_WIDTH + lengthOf([period]) * ownPerMs };
      x += segment.width;
      return { ...segment, label: '', labelX: 0, starts: true };
    });
    return { ...span, x: left, width, segments };
  });
}
