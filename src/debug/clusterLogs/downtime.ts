// Finds the times in which all members with a log may have been dead, as in a power cut. A killed member logs nothing,
// so only its next start shows that it was gone.

import { binarySearch } from '../../model/base/binarySearch.ts';
import { groupBy } from '../../model/base/groupBy.ts';
import { BANNERS } from './banners.ts';
import { byStart, type Interval, overlapping, subtract, union } from './intervals.ts';
import type { LogEvent } from './logEvent.ts';
import type { ClusterLogFile } from './logFile.ts';
import { parseLogTime } from './logTime.ts';
import { WITH_LEADER } from './memberView.ts';
import { STARTUP_KINDS } from './processStarts.ts';
import type { LeaderPeriod, LogSystem, LogTime, MemberId } from './report.ts';
import { type TimedLine, timedLines } from './timedLines.ts';

/** How long a new process, or the script that starts it, may have been logging before a line shows the start. */
const STARTUP_MS = 60_000;
const EARLIEST: LogTime = { text: '', ms: -Infinity };
const LATEST: LogTime = { text: '', ms: Infinity };

const isStart = (system: LogSystem, { kind, text }: LogEvent): boolean =>
  kind === 'starts' || kind === 'starts-sealed' || BANNERS[system].test(text);

/** `lines` end with the first sign of a start. The old process wrote those before the longest pause that ends near it. */
function endOfOldProcess(lines: readonly TimedLine[], lastRunning: LogTime): LogTime {
  const start = lines.at(-1) as TimedLine;
  const sinceMs = start.time.ms - STARTUP_MS;
  const length = ({ from, to }: Interval): number => to.ms - from.ms;
  return lines
    .map(({ time }, i) => ({ from: lines[i - 1]?.time ?? lastRunning, to: time }))
    .filter(({ to }) => to.ms >= sinceMs)
    .reduce((longest, pause) => (length(pause) > length(longest) ? pause : longest)).from;
}

/** Returns the times from a process's last line until the Raft of a later one runs. */
function findRestarts(system: LogSystem, lines: readonly TimedLine[]): Interval[] {
  const restarts: Interval[] = [];
  let lastRunning = -1;
  let from: LogTime | null = null;
  for (const [i, line] of lines.entries()) {
    if (isStart(system, line))
      from ??= endOfOldProcess(lines.slice(lastRunning + 1, i + 1), lines[lastRunning]?.time ?? EARLIEST);
    if (STARTUP_KINDS.has(line.kind)) continue;
    if (from) restarts.push({ from, to: line.time });
    from = null;
    lastRunning = i;
  }
  return from ? [...restarts, { from, to: LATEST }] : restarts;
}

/** Returns the times of the events in ms, in order. */
const sortedTimes = (events: readonly LogEvent[]): number[] =>
  events.flatMap(({ time }) => time?.ms ?? []).sort((a, b) => a - b);

/** Returns the first of the sorted times for which `holds` is true. It must stay true for all later ones. */
const firstTime = (times: readonly number[], holds: (ms: number) => boolean): number =>
  times[binarySearch(times.length, (i) => holds(times[i] as number))] ?? Infinity;

/** Returns the last of a member's lives that has begun by this time. */
const lifeAt = (lives: readonly Interval[], { ms }: LogTime): Interval | undefined =>
  lives[binarySearch(lives.length, (i) => (lives[i] as Interval).from.ms > ms) - 1];

/**
 * A follower of hashicorp/raft doesn't log its vote. If a winner has more votes than the running members and the
 * `unlogged` ones can give, a silent member has run since its last line. Returns that time, or null.
 */
function silentVotersTime(
  { kind, quorum, time }: LogEvent,
  running: readonly Interval[][],
  unlogged: number,
): Interval | null {
  if (kind !== 'leads' || !quorum || !time) return null;
  const ends = running.flatMap((own) => lifeAt(own, time)?.to ?? []);
  const silentSince = ends.filter(({ ms }) => ms < time.ms).sort((a, b) => a.ms - b.ms);
  const from = silentSince.at(-1);
  return from && running.length + unlogged - silentSince.length < quorum ? { from, to: time } : null;
}

/**
 * Returns the time until a follower last named the period's leader and term. The leader has run that long, however quiet
 * its log is, because it can't lead the same term after a restart. Returns null if a member started in term 0: a new
 * cluster can repeat a term.
 */
function confirmedTime(
  { from, to }: Interval,
  confirmations: readonly LogEvent[],
  emptyStarts: readonly number[],
): Interval | null {
  if (firstTime(emptyStarts, (ms) => ms > from.ms) <= to.ms) return null;
  return { from, to: confirmations.reduce((latest, { time }) => (time && time.ms > latest.ms ? time : latest), from) };
}

/**
 * Makes a leader's time unknown where one member was about to start again, and no other is known to have run. `size` is
 * the number of members, with or without a log.
 */
export function markDowntime(
  system: LogSystem,
  periods: readonly LeaderPeriod[],
  logs: ReadonlyMap<MemberId, readonly LogEvent[]>,
  files: readonly ClusterLogFile[],
  size: number,
): readonly LeaderPeriod[] {
  const events = [...logs.values()].flat();
  // Most logs have no restart, and needn't be read a second time.
  const ledSince = periods.find(({ leadership }) => leadership === 'leader')?.from;
  if (!ledSince) return periods;
  const banners = files.flatMap(({ texts }) => texts.filter((text) => BANNERS[system].test(text)));
  const startTimes = [
    ...events.filter((event) => isStart(system, event)).map(({ time }) => time),
    ...banners.map((text) => parseLogTime(text, ledSince.ms)),
  ];
  if (!startTimes.some((time) => time && time.ms > ledSince.ms)) return periods;
  const members = timedLines([...logs.values()], files).map((lines) => {
    const restarts = findRestarts(system, lines);
    const starts = [lines[0]?.time ?? LATEST, ...restarts.map(({ to }) => to)];
    const lives = starts.map((from, i) => ({ from, to: restarts[i]?.from ?? lines.at(-1)?.time ?? EARLIEST }));
    return { restarts: union(restarts), running: lives.filter(({ from, to }) => from.ms <= to.ms) };
  });
  const restarts = union(members.flatMap((member) => member.restarts));
  const running = members.map((member) => member.running);
  const alive = union([
    ...running.flat(),
    ...events.flatMap((event) => silentVotersTime(event, running, size - logs.size) ?? []),
  ]);
  const withLeader = sortedTimes(events.filter((event) => event.isByLeader || WITH_LEADER.has(event.kind)));
  const emptyStarts = sortedTimes(events.filter(({ kind, term }) => kind === 'starts' && term === 0));
  const confirmations = groupBy(
    events.filter(({ kind }) => kind === 'follows'),
    ({ peer, term }) => `${peer} ${term}`,
  );

  function knownParts(period: LeaderPeriod): readonly LeaderPeriod[] {
    if (period.leadership !== 'leader') return period.leadership === 'none' ? [period] : [];
    const leader = members[[...logs.keys()].indexOf(period.leader ?? '')];
    const confirmed =
      leader && confirmedTime(period, confirmations.get(`${period.leader} ${period.term}`) ?? [], emptyStarts);
    // A restart in the leader's own log overrides what a follower's line implies.
    const leaderAlive = confirmed ? subtract(confirmed, leader.restarts) : [];
    const gaps = subtract(period, union([...overlapping(period, alive), ...leaderAlive]));
    const downtime = gaps.filter((gap) => overlapping(gap, restarts).length > 0);
    // The leader may have died too, so its period goes on only if a line shows a leader again.
    const parts = subtract(period, union(downtime)).filter(
      (part) => part.from === period.from || firstTime(withLeader, (ms) => ms >= part.from.ms) <= part.to.ms,
    );
    // If the win is the last line before the downtime, its leader keeps a period without length.
    const win = parts[0]?.from === period.from ? [] : [{ from: period.from, to: period.from }];
    return [...win, ...parts].map((part) => ({ ...period, ...part }));
  }

  const known = periods.flatMap(knownParts);
  const whole = { from: periods[0]?.from ?? LATEST, to: periods.at(-1)?.to ?? LATEST };
  const unknown = subtract(whole, union(known)).map(
    (part): LeaderPeriod => ({ leadership: 'unknown', leader: null, term: null, ...part }),
  );
  return [...known, ...unknown].sort(byStart);
}
