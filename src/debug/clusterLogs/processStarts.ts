// Knows the lines that show a new process, and finds the members whose last process never got to run its Raft.

import { groupBy } from '../../model/base/groupBy.ts';
import type { LogEvent, LogEventKind } from './logEvent.ts';
import type { ClusterLogFile } from './logFile.ts';
import { withYear } from './logTime.ts';
import { MAX_STEP_BACK_MS, oldestFirst } from './memberLogs.ts';
import type { LogSystem, MemberId } from './report.ts';
import { unwrapLogLine } from './unwrapLine.ts';

type MemberEvents = ReadonlyMap<MemberId, readonly LogEvent[]>;

/** Each matches a line that etcd, or Consul or Nomad, logs as its process begins. */
export const BANNERS: Readonly<Record<LogSystem, RegExp>> = {
  etcd: /etcd Version: |"Running: "|starting an etcd server/,
  hashicorp: /==> Starting \w+ agent/,
};

/** A process may log these before its Raft runs. */
export const STARTUP_KINDS: ReadonlySet<LogEventKind> = new Set([
  'unrecognised',
  'begins',
  'names',
  'label',
  'configuration',
  'problem',
  'no-leader',
  'starts-sealed',
  'unsealed',
  'joined',
]);

const placeKey = ({ file, line }: LogEvent): string => `${file} ${line}`;

const goesBack = (from: Pick<LogEvent, 'time'>, to: Pick<LogEvent, 'time'>): boolean =>
  !!from.time && !!to.time && to.time.ms < from.time.ms - MAX_STEP_BACK_MS;

/** A banner, and a known line of the same member that is next to it. */
interface PlacedBanner {
  readonly banner: LogEvent;
  readonly neighbour: LogEvent;
  readonly isBefore: boolean;
}

/**
 * Places the banners among lines that are in order. A banner doesn't name its writer, so it belongs to the next known
 * line. If there is none, or time goes back because another log was appended, the first banner belongs to the previous
 * one, provided that it `continues` that log.
 */
function placeBanners(
  lines: readonly LogEvent[],
  continues: (previous: LogEvent, banner: LogEvent) => boolean,
): PlacedBanner[] {
  const placed: PlacedBanner[] = [];
  let previous: LogEvent | undefined;
  let waiting: LogEvent[] = [];
  for (const next of [...lines, undefined]) {
    if (next?.kind === 'begins') {
      waiting.push(next);
      continue;
    }
    const [first] = waiting;
    const ofNext = next && waiting.find((banner) => !goesBack(banner, next));
    if (previous && first && first !== ofNext && continues(previous, first))
      placed.push({ banner: first, neighbour: previous, isBefore: false });
    // A file's last line is only assumed to be of the previous writer.
    if (next && ofNext && (next.kind !== 'unrecognised' || (previous && continues(previous, ofNext))))
      placed.push({ banner: ofNext, neighbour: next, isBefore: true });
    waiting = [];
    previous = next;
  }
  return placed;
}

function findBanners(system: LogSystem, { name: file, texts, streams }: ClusterLogFile): PlacedBanner[] {
  const banners = [...texts.keys()]
    .filter((i) => BANNERS[system].test(texts[i] ?? ''))
    .map((i) => ({ ...unwrapLogLine(texts[i] ?? ''), line: i + 1 }));
  return [...groupBy(banners, ({ source }) => source)].flatMap(([source, own]) => {
    const events = own.map(({ line, text, time }): LogEvent => ({ kind: 'begins', file, line, text, time }));
    const known = streams
      .filter((stream) => stream.system === system && stream.source === source)
      .flatMap(({ lines }) => lines);
    // The lines between the two are unknown to the parser, but show how long the earlier log went on.
    const continues = (previous: LogEvent, banner: LogEvent): boolean =>
      !texts
        .slice(Math.min(previous.line, banner.line) - 1, Math.max(previous.line, banner.line))
        .map((text) => unwrapLogLine(text))
        .some((line) => line.source === source && goesBack(line, banner));
    return placeBanners(oldestFirst([...events, ...known].sort((a, b) => a.line - b.line)), continues);
  });
}

/** Adds the event `begins` to each member's log that has a banner after the last line of a running Raft. */
export function addUnfinishedStarts(
  system: LogSystem,
  logs: MemberEvents,
  files: readonly ClusterLogFile[],
): MemberEvents {
  const banners = groupBy(
    files.flatMap((file) => findBanners(system, file)),
    ({ neighbour }) => placeKey(neighbour),
  );

  function addStart(events: readonly LogEvent[]): readonly LogEvent[] {
    const lastRunning = events.findLastIndex(({ kind }) => !STARTUP_KINDS.has(kind));
    // A member whose Raft never ran has no role that could end.
    if (lastRunning < 0) return events;
    for (let i = lastRunning; i < events.length; i++) {
      const event = events[i] as LogEvent;
      const placed = banners.get(placeKey(event))?.find(({ isBefore }) => i > lastRunning || !isBefore);
      if (!placed) continue;
      const { banner, isBefore } = placed;
      // Consul's and Nomad's banners have no time of their own.
      const time = banner.time ? withYear(banner.time, (event.time ?? banner.time).ms) : event.time;
      return events.toSpliced(isBefore ? i : i + 1, 0, { ...banner, time });
    }
    return events;
  }

  return new Map([...logs].map(([member, events]) => [member, addStart(events)]));
}
