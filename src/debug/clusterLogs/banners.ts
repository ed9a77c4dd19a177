// Finds the lines that a process logs as it begins. A banner doesn't name its writer, so the known lines around it decide.

import { groupBy } from '../../model/base/groupBy.ts';
import type { LogEvent } from './logEvent.ts';
import type { ClusterLogFile } from './logFile.ts';
import { withYear } from './logTime.ts';
import { MAX_STEP_BACK_MS, oldestFirst } from './memberLogs.ts';
import type { LogSystem, LogTime } from './report.ts';
import { unwrapLogLine } from './unwrapLine.ts';

/** Each matches a line that etcd, or Consul or Nomad, logs as its process begins, also escaped in a collector's JSON. */
export const BANNERS: Readonly<Record<LogSystem, RegExp>> = {
  etcd: /etcd Version: |"Running: \\?"|starting an etcd server/,
  hashicorp: /==(?:>|\\u003e) Starting \w+ agent|"@message\\?": ?\\?"Starting Nomad agent/,
};

/** A banner, and a known line of the same member that is next to it. */
export interface PlacedBanner {
  readonly banner: LogEvent;
  readonly neighbour: LogEvent;
  readonly isBefore: boolean;
}

/** The lines of a file that have one prefix. `texts` are all lines of the file. */
interface SourceLog {
  readonly system: LogSystem;
  readonly source: string;
  readonly texts: readonly string[];
}

/** The banners between two known lines, oldest first. There is no line before a log's start or after its end. */
interface Gap {
  readonly previous: LogEvent | undefined;
  readonly banners: LogEvent[];
  next: LogEvent | undefined;
}

export function findBanners(system: LogSystem, { name: file, texts, streams }: ClusterLogFile): PlacedBanner[] {
  const matches = [...texts.keys()]
    .filter((i) => BANNERS[system].test(texts[i] ?? ''))
    .map((i) => ({ ...unwrapLogLine(texts[i] ?? ''), line: i + 1 }));
  return [...groupBy(matches, ({ source }) => source)].flatMap(([source, own]) => {
    const known = streams
      .filter((stream) => stream.system === system && stream.source === source)
      .flatMap(({ lines }) => lines);
    // etcd logs its banner like any other line. If only the banner lacks a time, it's the output of `etcd --version`.
    const hasTimes = known.every(({ time }) => time);
    const banners = own
      .filter(({ text, time }) => time || !hasTimes || !text.includes('etcd Version: '))
      .map(({ line, text, time }): LogEvent => ({ kind: 'begins', file, line, text, time }));
    const lines = oldestFirst(dateBanners([...banners, ...known].sort((a, b) => a.line - b.line)));
    return findGaps(lines).flatMap((gap) => placeBanners(gap, { system, source, texts }));
  });
}

/** Gives each banner the year of the known line above it. In text, Consul's and Nomad's have only their prefix's time. */
function dateBanners(lines: readonly LogEvent[]): LogEvent[] {
  let near = lines.find(({ kind, time }) => kind !== 'begins' && time)?.time;
  return lines.map((line) => {
    if (line.kind === 'begins') return line.time && near ? { ...line, time: withYear(line.time, near.ms) } : line;
    near = line.time ?? near;
    return line;
  });
}

function findGaps(lines: readonly LogEvent[]): Gap[] {
  const gaps: Gap[] = [];
  for (const [i, line] of lines.entries()) {
    if (line.kind !== 'begins') continue;
    const previous = lines[i - 1];
    if (previous?.kind !== 'begins') gaps.push({ previous, banners: [], next: undefined });
    const gap = gaps.at(-1) as Gap;
    gap.banners.push(line);
    gap.next = lines[i + 1];
  }
  return gaps;
}

/**
 * A gap may join the logs of two members, so each side can get a banner. The next line gets the first one that isn't
 * later than itself. The previous line gets the gap's first, if that is still free and continues its log.
 */
function placeBanners({ previous, banners, next }: Gap, log: SourceLog): PlacedBanner[] {
  const [first] = banners;
  const ofNext = next && banners.find((banner) => !goesBack(banner.time, next.time));
  const continuesPrevious = (banner: LogEvent): boolean => !!previous && continuesLog(previous, banner, log);
  const placed: PlacedBanner[] = [];
  if (previous && first && first !== ofNext && continuesPrevious(first))
    placed.push({ banner: first, neighbour: previous, isBefore: false });
  // An unrecognised line is the file's last, which is only assumed to be of the previous writer.
  if (next && ofNext && (next.kind !== 'unrecognised' || continuesPrevious(ofNext)))
    placed.push({ banner: ofNext, neighbour: next, isBefore: true });
  return placed;
}

const goesBack = (from: LogTime | null, to: LogTime | null): boolean =>
  !!from && !!to && to.ms < withYear(from, to.ms).ms - MAX_STEP_BACK_MS;

/**
 * Whether a banner continues the log of a known line, and doesn't begin an appended one. The lines between the two are
 * unknown to the parser, but show how long the earlier log went on.
 */
function continuesLog(previous: LogEvent, banner: LogEvent, log: SourceLog): boolean {
  const start = banner.time ?? firstTimeAfter(banner, banner.line < previous.line ? -1 : 1, log);
  return !log.texts
    .slice(Math.min(previous.line, banner.line) - 1, Math.max(previous.line, banner.line))
    .map((text) => unwrapLogLine(text))
    .some(({ source, time }) => source === log.source && goesBack(time, start));
}

/** A line that Consul or Nomad has logged. The table below their banner has times too, such as the date of the build. */
const LOGGED = /\[[A-Z]{3,5}\]|"@level"/;

/** The process has died, or `tail` begins another file. */
const LOG_END = /\bpanic: |fatal error: |==> (?:Error|.* <==)/;

/** Returns the first time that a banner's process has logged. `direction` is -1 if the file has its newest line first. */
function firstTimeAfter(banner: LogEvent, direction: 1 | -1, { system, source, texts }: SourceLog): LogTime | null {
  for (let i = banner.line - 1 + direction; i >= 0 && i < texts.length; i += direction) {
    const line = unwrapLogLine(texts[i] ?? '');
    if (line.source !== source) continue;
    if (BANNERS[system].test(line.text) || LOG_END.test(line.text)) break;
    if (line.time && LOGGED.test(line.text)) return line.time;
  }
  return null;
}
