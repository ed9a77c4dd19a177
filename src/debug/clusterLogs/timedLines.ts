// Lists all lines with a time that each member has written, including those that the parser doesn't know.

import { groupBy } from '../../model/base/groupBy.ts';
import type { LogEvent } from './logEvent.ts';
import type { ClusterLogFile } from './logFile.ts';
import { withYear } from './logTime.ts';
import { MAX_STEP_BACK_MS, oldestFirst } from './memberLogs.ts';
import type { LogTime } from './report.ts';
import { sourceInFile, unwrapLogLine } from './unwrapLine.ts';

export type TimedLine = LogEvent & { readonly time: LogTime };

/** `logs` has each member's events. An unknown line is of the same writer as the last known one with its prefix. */
export function timedLines(logs: readonly (readonly LogEvent[])[], files: readonly ClusterLogFile[]): TimedLine[][] {
  const members = logs.map((events) => ({ events, lines: events.filter((event): event is TimedLine => !!event.time) }));
  const known = members.flatMap(({ events, lines }) => events.map((event) => ({ event, lines })));
  const knownByFile = groupBy(known, ({ event }) => event.file);
  for (const { name: file, texts, streams } of files) {
    const sources = new Set(streams.map(({ source }) => source));
    const sourceAt = (line: number): string => sourceInFile(unwrapLogLine(texts[line - 1] ?? ''), sources);
    const own = (knownByFile.get(file) ?? []).toSorted((a, b) => b.event.line - a.event.line);
    const byLine = new Map(own.map((entry) => [entry.event.line, entry]));
    // It begins with each prefix's first known line, and then follows the file.
    const bySource = new Map(own.map((entry) => [sourceAt(entry.event.line), entry]));
    for (const [i, raw] of texts.entries()) {
      const unwrapped = unwrapLogLine(raw);
      const { text, time } = unwrapped;
      const source = sourceInFile(unwrapped, sources);
      const entry = byLine.get(i + 1);
      const writer = bySource.get(source);
      if (entry) bySource.set(source, entry);
      else if (writer && time) {
        const dated = withYear(time, (writer.event.time ?? time).ms);
        writer.lines.push({ kind: 'unrecognised', file, line: i + 1, text, time: dated });
      }
    }
  }
  return members.map(({ lines }) => inOrder(lines));
}

/** Sorts by time, except that a file's own order decides within a moment. etcd 3.4 rounds only its Raft's times down. */
function inOrder(lines: readonly TimedLine[]): TimedLine[] {
  const placed = [...groupBy(lines, ({ file }) => file).values()].flatMap((own) => {
    let ms = -Infinity;
    return oldestFirst(own.toSorted((a, b) => a.line - b.line)).map((line) => {
      if (line.time.ms > ms || line.time.ms < ms - MAX_STEP_BACK_MS) ms = line.time.ms;
      return { line, ms };
    });
  });
  return placed.sort((a, b) => a.ms - b.ms).map(({ line }) => line);
}
