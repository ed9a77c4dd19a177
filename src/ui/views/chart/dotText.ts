// Describes the run of one dot: its value, and its terms.

import { type Dot, type DotDetails, MEASURE_LIMITS } from '../../../model/measure/measurement.ts';
import { countText } from '../../../translations/formats.ts';
import { t } from '../../../translations/translate.ts';
import { andList, plural, sentences } from '../../../wording/text/richText.ts';
import type { LeaderPeriod, TrackSegment } from '../../figures/leaderPeriods.ts';
import { textWidth } from '../../theme/textWidth.ts';
import { type ChartMeasure, measureLabel } from './chartInfo.ts';
import { valueText } from './chartLayout.ts';

export function dotHeadline({ values, unfinished }: Dot, measure: ChartMeasure): string {
  const [name, value] = [measureLabel(measure), values[measure.name] ?? null];
  if (value !== null) return t`${name}: ${valueText(value, measure.isTime)} [as a measured value]`;
  return unfinished ? t`Didn’t finish` : t`No value`;
}

export function unfinishedText({ unfinished }: Dot): string {
  if (unfinished === 'timeout') return t`A line of the script waited in vain.`;
  return unfinished
    ? t`The run was stopped before its end. A run has at most ${countText(MEASURE_LIMITS.steps)} steps.`
    : '';
}

type Terms = Pick<DotDetails, 'terms' | 'crashes'>;

/** Each term lasts until the next begins: first its election, then its leader, until that crashes. */
export function termPeriods({ terms, crashes }: Terms): LeaderPeriod[] {
  return terms.flatMap(({ term, at, leader }, i): LeaderPeriod[] => {
    const next = terms[i + 1]?.at ?? null;
    const election = { kind: 'election', term, from: at, to: next, leader: null } as const;
    if (!leader || leader.at > (next ?? Infinity)) return [election];
    const crash = crashes.find(
      ({ id, at: when }) => id === leader.id && when >= leader.at && when < (next ?? Infinity),
    );
    return [
      { ...election, to: leader.at },
      { kind: 'reign', term, from: leader.at, to: crash?.at ?? next, leader: leader.id },
    ];
  });
}

/** The font of `.chart-election`. */
const LABEL = { size: 12, weight: 600 };

/** Labels the bar of each term without a leader, as fully as fits. `x` is the label's middle. */
export function electionLabels(segments: readonly TrackSegment[]): { x: number; text: string }[] {
  return segments.flatMap(({ term, x, width }) => {
    if (segments.some((other) => other.term === term && other.kind === 'reign')) return [];
    const text = [t`term ${term}`, `${term}`].find((one) => textWidth(one, LABEL.size, LABEL) + 2 <= width);
    return text === undefined ? [] : [{ x: x + width / 2, text }];
  });
}

/** Tells the elections since the last crash, or else all of them. */
export function termsText({ terms, crashes }: Terms): string {
  const crash = crashes.at(-1);
  const held = terms.filter(({ at }) => at >= (crash?.at ?? 0));
  const crashed = andList(crashes.filter(({ at }) => at === crash?.at).map(({ id }) => id));
  const lost = held.filter(({ leader }) => !leader).length;
  const won = held.length - lost;
  const last = held.findLast(({ leader }) => leader);
  const [leader, term] = [last?.leader?.id ?? '', last?.term ?? 0];
  return sentences(
    crash && t`${crashed} crashed.`,
    lost > 0 && plural(lost, t`One term had no winner.`, t`${lost} terms had no winner.`),
    won === 1 && t`${leader} was elected in term ${term}.`,
    won > 1 && t`${won} terms had a leader. The last was ${leader}, in term ${term}.`,
    held.length === 0 && t`No server became a candidate.`,
  );
}
