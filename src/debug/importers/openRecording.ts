// Opens a file of any supported format, and splits it into runs. Only the recognised content is kept in memory.
import { type ClusterLogFile, createLogEventCollector } from '../clusterLogs/logFile.ts';
import type { FieldCorrections, FileProblem, ImportWarning } from '../recording/recording.ts';
import { RECORDING_LIMITS } from '../recording/recordingLimits.ts';
import { createEtcdImporter, isEtcdEvent } from './etcd.ts';
import { createJsonEventScanner } from './findEvents.ts';
import {
  countLines,
  createLineCounter,
  type ImportedRun,
  type Importer,
  type LineCounter,
  limitExceededError,
  UnreadableFile,
} from './importer.ts';
import { importLabTesterPage } from './labPage.ts';
import { createLineReader } from './lineReader.ts';
import { importPrintedLines, looksLikeDebugPrint } from './printedLines.ts';
import { createRaftVizImporter, isRaftVizEvent } from './raftViz.ts';
import type { Recording } from './recording.ts';
import { createTraceImporter, isTraceEvent } from './traceFile.ts';
import type { JsonObject } from './values.ts';

/**
 * Builds the recording of one run. It can be called again only if the recording `canBeReadAgain`. Yields its progress from 0 to 1. Throws
 * an `UnreadableFile`.
 */
export type RunLoader = (corrections: FieldCorrections) => Generator<number, Recording>;

/** Reads a recording's file chunk by chunk. */
export interface RecordingFileReader {
  /** Adds the next chunk of the file. Throws an `UnreadableFile`. */
  readonly push: (piece: Uint8Array) => void;
  /** Must be called after the last chunk. Returns at least one run, or throws an `UnreadableFile`. */
  readonly finish: () => readonly RunLoader[];
  /** Returns whether the chunks so far contain events of a recording. */
  readonly hasEvents: () => boolean;
  /** After the last chunk, returns the file as a real cluster's log, or null if it isn't such a log. Throws an `UnreadableFile`. */
  readonly clusterLog: () => ClusterLogFile | null;
}

/** The formats whose events are JSON objects. */
const FORMATS = [
  { has: isTraceEvent, create: createTraceImporter },
  { has: isEtcdEvent, create: createEtcdImporter },
  { has: isRaftVizEvent, create: createRaftVizImporter },
] as const;

/** Counts the read, damaged and ignored lines of a run. */
interface LineStats {
  readonly read: LineCounter;
  readonly damaged: LineCounter;
  readonly ignored: LineCounter;
  /** The line number of a truncated event, if it's the last event so far. */
  cutAt: number | null;
  /** The first line of a neighbouring run that has no servers. */
  emptyRunAt: number | null;
}

const newLineStats = (): LineStats => ({
  read: createLineCounter(),
  damaged: createLineCounter(),
  ignored: createLineCounter(),
  cutAt: null,
  emptyRunAt: null,
});

interface Run {
  readonly format: object;
  readonly importer: Importer;
  readonly stats: LineStats;
  readonly line: number;
}

/** `name` is the file's name, and the title of a run that has no title. `path` is used to cite lines of a cluster's log. */
export function openRecordingFile(name: string, path = name): RecordingFileReader {
  const runs: Run[] = [];
  /** The latest run of each format. */
  const latest = new Map<object, Run>();
  let stats = newLineStats();
  /** All lines, kept until the first event is found, because the file may be an HTML page or debug output. */
  let texts: string[] | null = [];
  let isPage = false;
  /** The last line so far that isn't empty. */
  const last = { text: '', line: 0 };
  const logLines = createLogEventCollector(path);

  function readEvent(event: JsonObject, line: number): void {
    const format = FORMATS.find(({ has }) => has(event));
    if (!format) return;
    let run = latest.get(format);
    if (!run || run.importer.endsBefore(event)) {
      if (runs.length === RECORDING_LIMITS.runs) throw limitExceededError('runs', line);
      run = { format, importer: format.create(), stats: runs.length === 0 ? stats : newLineStats(), line };
      runs.push(run);
      latest.set(format, run);
    }
    stats = run.stats;
    stats.cutAt = null;
    countLines(stats[run.importer.read(event, line)], line);
    if (!run.importer.isEmpty()) texts = null;
  }

  const events = createJsonEventScanner({
    isEvent: (object) => FORMATS.some(({ has }) => has(object)),
    event: readEvent,
    damaged(line, isUnfinished) {
      countLines(stats.damaged, line);
      stats.cutAt = isUnfinished ? line : null;
    },
    other: (line, count) => countLines(stats.ignored, line, count),
  });

  const reader = createLineReader((text, line) => {
    if (text !== '') [last.text, last.line] = [text, line];
    texts?.push(text);
    if (texts) logLines.line(text, line);
    isPage ||= runs.length === 0 && /^\s*<(!doctype|html)/i.test(text);
    if (isJsonInOtherEncoding(text)) countLines(stats.damaged, line);
    else if (!isPage) events.line(text, line);
  });

  let ended: ReturnType<typeof reader.end> | undefined;
  function end() {
    ended ??= reader.end();
    events.end();
    // A last line that begins an object and closes none may be too short to look like an event.
    if (!texts && /^\{("[^}]*)?$/.test(last.text) && stats.cutAt === null) {
      countLines(stats.damaged, last.line);
      stats.cutAt = last.line;
    }
    return ended;
  }

  return {
    push: reader.push,
    hasEvents: () => !texts,
    clusterLog() {
      const { isCut } = end();
      const streams = logLines.streams();
      return texts && !isPage && streams.length > 0 ? { name: path, streams, texts, isCut } : null;
    },
    finish() {
      const { isCut, encoding } = end();
      const remarks: ImportWarning[] = encoding ? [{ code: 'encoding', ...encoding }] : [];
      const toRecording = (run: ImportedRun, line: number, lines: LineStats, isLast: boolean): Recording => ({
        ...withLineStats(run, lines, remarks),
        title: run.title === '' ? name : run.title,
        line,
        isCut: isCut && isLast,
      });
      if (!texts) {
        return withoutEmpty(runs).map(
          ({ importer, stats: lines, line }, i, all) =>
            function* (corrections) {
              return toRecording(yield* importer.finish(corrections), line, lines, i === all.length - 1);
            },
        );
      }
      const isPrinted = runs.length === 0 && stats.damaged.count === 0 && texts.some(looksLikeDebugPrint);
      if (!isPage && !isPrinted)
        throw new UnreadableFile(isCut ? { code: 'cut-off' } : problemOf(texts, runs, stats, remarks));
      return (isPage ? importLabTesterPage(texts) : [{ run: importPrintedLines(texts), line: 1 }]).map(
        ({ run, line }) =>
          function* () {
            yield 1;
            return toRecording(run, line, newLineStats(), true);
          },
      );
    },
  };
}

/** Removes the runs that have no servers. Their lines count as ignored lines of the previous run. */
function withoutEmpty(runs: readonly Run[]): Run[] {
  const kept = runs.filter(({ importer }) => !importer.isEmpty());
  let [before] = kept;
  for (const run of runs) {
    if (!run.importer.isEmpty()) before = run;
    else if (before) {
      const { read, ignored, damaged } = run.stats;
      for (const { line, count } of [read, ignored]) countLines(before.stats.ignored, line, count);
      countLines(before.stats.damaged, damaged.line, damaged.count);
      // A stray event of another format isn't a run.
      if (run.format === before.format) before.stats.emptyRunAt ??= run.line;
    }
  }
  return kept;
}

function withLineStats(
  run: ImportedRun,
  { damaged, ignored, cutAt, emptyRunAt }: LineStats,
  ofFile: readonly ImportWarning[],
) {
  const remarks = [...ofFile, ...run.remarks];
  if (ignored.count > 0) remarks.push({ code: 'other-lines', ...ignored });
  // Half a line at the end leaves no gap between the other lines.
  const lost = damaged.count - (cutAt === null ? 0 : 1);
  if (lost > 0) remarks.push({ code: 'damaged-lines', count: lost, line: damaged.line });
  if (cutAt !== null) remarks.push({ code: 'cut-line', line: cutAt });
  if (emptyRunAt !== null) remarks.push({ code: 'empty-run', line: emptyRunAt });
  return { ...run, remarks, skipped: damaged.count, firstSkipped: damaged.line, hasGaps: run.hasGaps || lost > 0 };
}

/** Returns the reason why a file has no run. */
function problemOf(
  texts: readonly string[],
  runs: readonly Run[],
  last: LineStats,
  remarks: ImportWarning[],
): FileProblem {
  const { damaged } = runs.find(({ stats }) => stats.damaged.count > 0)?.stats ?? last;
  if (damaged.count > 0) return { code: 'no-readable-event', line: damaged.line };
  if (runs.length > 0) return { code: 'no-servers' };
  const start = texts.find((text) => text.trim() !== '')?.trim() ?? '';
  return remarks.find((remark) => remark.code === 'encoding') ?? { code: 'unknown-format', start: start.slice(0, 61) };
}

/**
 * Whether a line is JSON in a different encoding than the rest of its file, so that events are lost. PowerShell's `>>`
 * appends UTF-16 to any file. UTF-16 read as UTF-8 has zero bytes. UTF-8 read as UTF-16 turns `":` into one rare character.
 */
function isJsonInOtherEncoding(line: string): boolean {
  return (line.includes('\0') && line.includes('"\0:')) || /[\u3a22\u223a].*[\u3a22\u223a]/s.test(line);
}
