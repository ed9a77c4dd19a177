// Finds the times in which all members with a log may have been dead, as in a power cut. A killed member logs nothing,
// so only its next start shows that it was gone.

import type { LogEvent, LogEventKind } from './logEvent.ts';
import type { ClusterLogFile } from './logFile.ts';
import { parseLogTime } from './logTime.ts';
import { WITH_LEADER } from './memberView.ts';
import type { LeaderPeriod, LogTime, MemberId } from './report.ts';
import { type TimedLine, timedLines } from './timedLines.ts';

type Interval = Pick<LeaderPeriod, 'from' | 'to'>;

/** Matches a line that etcd, Consul or Nomad logs as its process begins. */
const BANNER = /etcd Version: |"Running: "|starting an etcd server|==> Starting \w+ agent/;
/** How long a new process, or the script that starts it, may have been logging before a line shows the start. */
const STARTUP_MS = 60_000;
/** A process may log these before its Raft runs. */
const STARTUP_KINDS: ReadonlySet<LogEventKind> = new Set([
  'unrecognised',
  'names',
  'label',
  'configuration',
  'problem',
  'no-leader',
  'starts-sealed',
  'unsealed',
  'joined',
]);
const EARLIEST: LogTime = { text: '', ms: -Infinity };
const LATEST: LogTime = { text: '', ms: Infinity };

const isStart = ({ kind, text }: LogEvent): boolean =>
  kind === 'starts' || kind === 'starts-sealed' || BANNER.test(text);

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
function findRestarts(lines: readonly TimedLine[]): Interval[] {
  const restarts: Interval[] = [];
  let lastRunning = -1;
  let from: LogTime | null = null;
  for (const [i, line] of lines.entries()) {
    if (isStart(line))
      from ??= endOfOldProcess(lines.slice(lastRunning + 1, i + 1), lines[lastRunning]?.time ?? EARLIEST);
    if (STARTUP_KINDS.has(line.kind)) continue;
    if (from) restarts.push({ from, to: line.time });
    from = null;
    lastRunning = i;
  }
  return from ? [...restarts, { from, to: LATEST }] : restarts;
}

const byStart = (a: Interval, b: Interval): number => a.from.ms - b.from.ms;
const overlap = (a: Interval, b: Interval): boolean => a.from.ms < b.to.ms && b.from.ms < a.to.ms;
const contains = ({ from, to }: Interval, { ms }: LogTime): boolean => from.ms <= ms && ms <= to.ms;

/** Returns the parts of `whole` that lie in none of `cuts`. */
function subtract(whole: Interval, cuts: readonly Interval[]): Interval[] {
  const parts: Interval[] = [];
  let { from } = whole;
  for (const cut of cuts.filter((other) => overlap(whole, other)).sort(byStart)) {
    parts.push({ from, to: cut.from });
    if (cut.to.ms > from.ms) from = cut.to;
  }
  return [...parts, { from, to: whole.to }].filter((part) => part.from.ms < part.to.ms);
}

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
  const ends = running.flatMap((own) => own.findLast(({ from }) => from.ms <= time.ms)?.to ?? []);
  const silentSince = ends.filter(({ ms }) => ms < time.ms).sort((a, b) => a.ms - b.ms);
  const from = silentSince.at(-1);
  return from && running.length + unlogged - silentSince.length < quorum ? { from, to: time } : null;
}

/**
 * Returns the time until a follower last named the period's leader and term. The leader has run that long, because it
 * can't lead the same term after a restart. Returns null if a member started in term 0: a new cluster can repeat a term.
 */
function confirmedTime(period: LeaderPeriod, events: readonly LogEvent[]): Interval | null {
  const { from } = period;
  const hasEmptyStart = events.some(
    ({ kind, term, time }) => kind === 'starts' && term === 0 && time && time.ms > from.ms && contains(period, time),
  );
  if (hasEmptyStart) return null;
  const times = events
    .filter(({ kind, peer, term }) => kind === 'follows' && peer === period.leader && term === period.term)
    .map(({ time }) => time ?? from);
  return { from, to: times.reduce((latest, time) => (time.ms > latest.ms ? time : latest), from) };
}

/**
 * Makes a leader's time unknown where one member was about to start again, and no other is known to have run. `size` is
 * the number of members, with or without a log.
 */
export function markDowntime(
  periods: readonly LeaderPeriod[],
  logs: ReadonlyMap<MemberId, readonly LogEvent[]>,
  files: readonly ClusterLogFile[],
  size: number,
): readonly LeaderPeriod[] {
  const events = [...logs.values()].flat();
  // Most logs have no restart, and needn't be read a second time.
  const ledSince = periods.find(({ leadership }) => leadership === 'leader')?.from;
  if (!ledSince) return periods;
  const banners = files.flatMap(({ texts }) => texts.filter((text) => BANNER.test(text)));
  const startTimes = [
    ...events.filter(isStart).map(({ time }) => time),
    ...banners.map((text) => parseLogTime(text, ledSince.ms)),
  ];
  if (!startTimes.some((time) => time && time.ms > ledSince.ms)) return periods;
  const members = timedLines([...logs.values()], files).map((lines) => {
    const restarts = findRestarts(lines);
    const starts = [lines[0]?.time ?? LATEST, ...restarts.map(({ to }) => to)];
    const lives = starts.map((from, i) => ({ from, to: restarts[i]?.from ?? lines.at(-1)?.time ?? EARLIEST }));
    return { restarts, running: lives.filter(({ from, to }) => from.ms <= to.ms) };
  });
  const restarts = members.flatMap((member) => member.restarts);
  const running = members.map((member) => member.running);
  const alive = [
    ...running.flat(),
    ...events.flatMap((event) => silentVotersTime(event, running, size - logs.size) ?? []),
  ];
  const withLeader = events.filter((event) => event.isByLeader || WITH_LEADER.has(event.kind));

  function knownParts(period: LeaderPeriod): readonly LeaderPeriod[] {
    if (period.leadership !== 'leader') return period.leadership === 'none' ? [period] : [];
    const leader = members[[...logs.keys()].indexOf(period.leader ?? '')];
    const confirmed = leader && confirmedTime(period, events);
    // A restart in the leader's own log overrides what a follower's line implies.
    const gaps = subtract(period, confirmed ? [...alive, ...subtract(confirmed, leader.restarts)] : alive);
    const downtime = gaps.filter((gap) => restarts.some((restart) => overlap(gap, restart)));
    // The leader may have died too, so its period goes on only if a line shows a leader again.
    const parts = subtract(period, downtime).filter(
      (part) => part.from === period.from || withLeader.some(({ time }) => time && contains(part, time)),
    );
    // If the win is the last line before the downtime, its leader keeps a period without length.
    const win = parts[0]?.from === period.from ? [] : [{ from: period.from, to: period.from }];
    return [...win, ...parts].map((part) => ({ ...period, ...part }));
  }

  const known = periods.flatMap(knownParts);
  const whole = { from: periods[0]?.from ?? LATEST, to: periods.at(-1)?.to ?? LATEST };
  const unknown = subtract(whole, known).map(
    (part): LeaderPeriod => ({ leadership: 'unknown', leader: null, term: null, ...part }),
  );
  return [...known, ...unknown].sort(byStart);
}
