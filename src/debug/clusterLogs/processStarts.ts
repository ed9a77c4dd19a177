// Finds the members whose last process never got to run its Raft.

import { groupBy } from '../../model/base/groupBy.ts';
import { findBanners } from './banners.ts';
import type { LogEvent, LogEventKind } from './logEvent.ts';
import type { ClusterLogFile } from './logFile.ts';
import { withYear } from './logTime.ts';
import type { LogSystem, MemberId } from './report.ts';

type MemberEvents = ReadonlyMap<MemberId, readonly LogEvent[]>;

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
