// Places the periods with and without a leader on the axis of time, and finds the election that belongs to each.

import { t } from '../../../translations/translate.ts';
import { durationText } from '../../../wording/text/amounts.ts';
import type { ClusterStatus, LeaderPeriod, LoggedCluster } from '../report.ts';

export interface AxisSpan {
  readonly period: LeaderPeriod;
  readonly ms: number;
  /** Its start and its length, as fractions of the axis. */
  readonly start: number;
  readonly length: number;
  /** The index of the election that this leader won, or that was held in this time without a leader. */
  readonly election: number | null;
}

/** An excerpt often ends with the line of a victory. That leader gets a period without length. */
function periodsToEnd({ periods, leadership, leader, term }: ClusterStatus): readonly LeaderPeriod[] {
  const last = periods.at(-1);
  if (!last || leadership !== 'leader' || last.leadership === 'leader') return periods;
  return [...periods, { from: last.to, to: last.to, leadership, leader, term }];
}

/** Leaves out the periods of which the logs say nothing. */
export function axisSpans({ elections, status }: LoggedCluster): AxisSpan[] {
  const periods = periodsToEnd(status);
  const first = periods[0]?.from.ms ?? 0;
  const total = (periods.at(-1)?.to.ms ?? 0) - first;
  let next = 0;
  const wonFor = (period: LeaderPeriod | undefined) =>
    period?.leader
      ? elections.findIndex(({ leader, term }, i) => i >= next && leader === period.leader && term === period.term)
      : -1;
  return periods.flatMap((period, i) => {
    if (period.leadership === 'unknown') return [];
    const isLeaderless = period.leadership === 'none';
    const won = wonFor(isLeaderless ? periods[i + 1] : period);
    // An unknown time can split a leader's period in two.
    const last = elections[next - 1];
    const resumed = period.leader && last?.leader === period.leader && last.term === period.term ? next - 1 : null;
    const election = won >= 0 ? won : isLeaderless && elections[next]?.leader === null ? next : resumed;
    if (election !== null) next = isLeaderless && won >= 0 ? election : election + 1;
    const ms = period.to.ms - period.from.ms;
    return [{ period, ms, start: (period.from.ms - first) / total, length: ms / total, election }];
  });
}

const MINUTE_MS = 60_000;

/** Formats a duration that may last hours: `4.5 s`, `12 min`, `3.1 h`. */
export function longDurationText(ms: number): string {
  if (ms < 2 * MINUTE_MS) return durationText(ms);
  const [minutes, hours] = [Math.round(ms / MINUTE_MS), (ms / MINUTE_MS / 60).toFixed(1)];
  return minutes < 120 ? t`${minutes} min` : t`${hours} h`;
}
