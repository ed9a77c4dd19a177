// Imports the recorder's own format (docs/debug/trace.md): collects the lines of one run, and finds out what their fields mean.

import type { MissingData } from '../../model/recordedRun.ts';
import type { ImportWarning, LabVerdict } from '../recording/recording.ts';
import { RECORDING_LIMITS } from '../recording/recordingLimits.ts';
import { createCodeLocationTable, parseGoroutines } from './codeLocations.ts';
import { numberingOf, parseCodePaths } from './codePaths.ts';
import { dropDummyEntries } from './dummyEntries.ts';
import { delayEarlySaves } from './earlySaves.ts';
import { type FieldEvidence, inferReading } from './evidence.ts';
import {
  argsStructName,
  ENTRY_STRUCT,
  type FieldMap,
  messageKindsByMethod,
  replyStructName,
  SERVER_STRUCT,
} from './fieldMapping.ts';
import { guessMessageKind } from './fieldNames.ts';
import { type Importer, type LineStatus, limitExceededError, scaleProgress, UnreadableFile } from './importer.ts';
import { requestNameForReply } from './matchReplies.ts';
import { memoize } from './memoize.ts';
import {
  addServerName,
  assignServerNumbers,
  createRelativeClock,
  parseNonNegativeInt,
  parseServerName,
  parseTimeUs,
} from './parseValues.ts';
import { findParticipants, recordedServerId } from './participants.ts';
import { readMessageAndReason } from './recorderReason.ts';
import { createStepWriter } from './stepWriter.ts';
import { createStructNormalizer } from './structs.ts';
import { type CallId, isTraceLineKind, parseTraceLine, replaceServers, type TraceLine } from './traceLine.ts';
import { convertTraceToSteps, type TraceAnalysis } from './traceSteps.ts';
import { addFieldsToShape, isJsonObject, type JsonObject, type RecordedValueType } from './values.ts';

/** The newest version of the format that this importer knows. */
const VERSION = 2;

/** The kinds of lines that were added in version 2. An older file may use these names for something else. */
const NEWER_KINDS = /^(op|done|send|service|stacks|place|path)$/;

/** The clocks of threads differ a little. A larger step back in time means that the lines are out of order. */
const MAX_CLOCK_SKEW_US = 50_000;

/** A longer run keeps its lines for a second reading only if its fields are in doubt, because they double its memory. */
const MAX_KEPT_LINES = 200_000;

const inLowerCase = memoize((text: string) => text.toLowerCase());
const kindOf = ({ e }: JsonObject): string => (typeof e === 'string' ? inLowerCase(e) : '');

export function isTraceEvent(object: JsonObject): boolean {
  const kind = kindOf(object);
  return (
    kind !== '' && ('t' in object || isTraceLineKind(kind) || /^(trace|entry|place|path|verdict|full|end)$/.test(kind))
  );
}

/** The lines of a run, with the servers' numbers in place of their names. */
interface NumberedLines {
  readonly byName: ReadonlyMap<string, number>;
  readonly all: readonly number[];
  readonly lines: TraceLine[];
}

export function createTraceImporter(): Importer {
  const named: TraceLine<string>[] = [];
  const shapes = new Map<string, Map<string, Set<RecordedValueType>>>();
  const structs = createStructNormalizer((entry) => addToShape(ENTRY_STRUCT, entry));
  const methods = new Map<CallId, string>();
  const names = new Set<string>();
  const members = new Map<number, Set<string>>();
  const places = createCodeLocationTable();
  /** The time of each server's first start. */
  const firstBootUs = new Map<string, number>();
  const fileRemarks: ImportWarning[] = [];
  const clock = createRelativeClock();
  const pathEvents: JsonObject[] = [];
  let header: JsonObject = {};
  let headerLine = 1;
  let verdict: LabVerdict | null = null;
  let size = 0;
  /** The latest time in the file, in µs; null if no line has had a time. */
  let now: number | null = null;
  let isOutOfOrder = false;
  let hasFractionalTime = false;
  let keepsLines = false;
  let numbered: NumberedLines | undefined;

  function addToShape(struct: string, value: unknown): void {
    const shape = shapes.get(struct) ?? new Map<string, Set<RecordedValueType>>();
    if (shape.size === 0) shapes.set(struct, shape);
    addFieldsToShape(shape, value);
  }

  /** Returns the struct in a line that may have fields of Figure 2, or null. A service's values are left unchanged. */
  function raftStructOf(line: TraceLine<string>): JsonObject | null {
    const { e } = line;
    if (e === 'call' || e === 'answer') return line.args;
    return e === 'state' || (e === 'reply' && methods.has(line.id)) ? line.is : null;
  }

  /** Returns the name of the request that a one-way reply answers. The name may differ from the reply's name without its suffix. */
  function requestOf({ m, answers }: TraceLine<string> & { e: 'answer' }): string {
    const stem = requestNameForReply(m) ?? m;
    const isLike = ([, kind]: [string, string]) => kind === guessMessageKind(stem, []);
    const named = methods.get(answers ?? '') ?? (shapes.has(argsStructName(stem)) ? stem : undefined);
    return named ?? [...messageKindsByMethod(shapes)].find(isLike)?.[0] ?? stem;
  }

  function readTimed(kind: string, event: JsonObject, number: number): LineStatus {
    const us = event.t === undefined || event.t === null ? (now ?? 0) : parseTimeUs(event.t, 1);
    const line = us === undefined ? null : parseTraceLine(kind, event, clock(us), number);
    if (us === undefined || !line) return 'damaged';
    const struct = raftStructOf(line);
    if (struct && !structs.normalize(struct, number)) return 'damaged';
    if (us < (now ?? 0) - MAX_CLOCK_SKEW_US && !isOutOfOrder) {
      isOutOfOrder = true;
      fileRemarks.push({ code: 'time-goes-back', line: number });
    }
    if (event.t !== undefined && event.t !== null) now = us;
    hasFractionalTime ||= Number(event.t) % 1 > 0;
    const { e } = line;
    if (e === 'boot' && line.group !== null) {
      const group = members.get(line.group) ?? new Set();
      members.set(line.group, group);
      addServerName(group, line.n, number);
    }
    replaceServers(line, (name) => {
      addServerName(names, name, number, members.size > 1 ? 'groupedServers' : 'servers');
      return name;
    });
    named.push(e === 'answer' ? { ...line, request: requestOf(line) } : line);
    if (e === 'boot') {
      if (line.group === null) size = Math.max(size, line.of ?? 0);
      if ((line.of ?? 0) > RECORDING_LIMITS.servers) throw limitExceededError('servers', number);
      if (!firstBootUs.has(line.n)) firstBootUs.set(line.n, us);
    }
    if (e === 'state') addToShape(SERVER_STRUCT, line.is);
    if (e === 'call') {
      methods.set(line.id, line.m);
      addToShape(argsStructName(line.m), line.args);
    }
    if (e === 'reply' && struct) addToShape(replyStructName(methods.get(line.id) ?? ''), struct);
    if (e === 'answer') addToShape(replyStructName(requestOf(line)), line.args);
    return 'read';
  }

  function read(event: JsonObject, line: number): LineStatus {
    const kind = kindOf(event);
    const status = isTraceLineKind(kind) ? readTimed(kind, event, line) : readUntimed(kind, event, line);
    const isForeign = status === 'damaged' && NEWER_KINDS.test(kind) && (parseNonNegativeInt(header.version) ?? 1) < 2;
    return isForeign ? 'ignored' : status;
  }

  function readUntimed(kind: string, event: JsonObject, line: number): LineStatus {
    switch (kind) {
      case 'place':
        return places.describe(event) ? 'read' : 'damaged';
      case 'path':
        pathEvents.push(event);
        return 'read';
      case 'trace': {
        header = event;
        headerLine = line;
        const version = parseNonNegativeInt(event.version) ?? VERSION;
        if (version > VERSION) throw new UnreadableFile({ code: 'newer-format', version, known: VERSION });
        return 'read';
      }
      case 'entry': {
        const id = parseNonNegativeInt(event.id);
        if (id !== undefined) structs.describe(id, event.is);
        return id === undefined ? 'damaged' : 'read';
      }
      case 'verdict': {
        if (typeof event.verdict !== 'string') return 'damaged';
        const said = [event.said].flat().filter((text) => typeof text === 'string');
        const place = places.of(event.at);
        verdict = {
          passed: /^(pass|ok)/i.test(event.verdict),
          ...(/^skip/i.test(event.verdict) && { isSkipped: true }),
          said,
          ...readMessageAndReason(event.message, event.reason, said),
          ...(place && { place }),
          ...(event.hang === true && { isHang: true }),
        };
        return 'read';
      }
      case 'full':
        fileRemarks.push({ code: 'full', line });
        return 'read';
      default:
        return kind === 'end' ? 'read' : 'ignored';
    }
  }

  function numberServers(): NumberedLines {
    const { byName, all, renamed } = assignServerNumbers(names, size);
    const lines = named.splice(0).map((line) => replaceServers(line, (name) => byName.get(name) ?? 0));
    if (replaceNamesByNumbers(lines, byName)) {
      shapes.delete(SERVER_STRUCT);
      for (const line of lines) if (line.e === 'state') addToShape(SERVER_STRUCT, line.is);
    }
    if (renamed.length > 0) fileRemarks.push({ code: 'renamed', names: renamed });
    if (seemsInLargerUnit(lines, hasFractionalTime)) fileRemarks.push({ code: 'time-unit', us: lines.at(-1)?.t ?? 0 });
    return { byName, all, lines };
  }

  return {
    read,
    isEmpty: () => names.size === 0 && !verdict?.isSkipped,
    endsBefore(event) {
      const kind = kindOf(event);
      if (kind !== 'boot') return kind === 'trace' && (names.size > 0 || verdict !== null);
      // Without a header line, a new run begins when a server has a first start again, after a verdict or at an earlier time.
      const isAgain = firstBootUs.has(parseServerName(event.n) ?? '') && (parseNonNegativeInt(event.life) ?? 1) === 1;
      return isAgain && (verdict !== null || (parseTimeUs(event.t, 1) ?? Number.POSITIVE_INFINITY) < (now ?? 0));
    },
    *finish(corrections) {
      numbered ??= numberServers();
      const { byName, all } = numbered;
      const lines = numbered.lines.slice();
      const remarks = [...fileRemarks];
      if (header.go !== undefined && verdict === null) remarks.push({ code: 'no-verdict' });
      const { entries } = structs;
      dropDummyEntries(lines, entries);
      const participants = findParticipants(lines, all);
      const evidence = yield* scaleProgress(
        inferReading(lines, entries, shapes, corrections, participants.indexInGroup),
        0,
        0.3,
      );
      const { fields, fieldMapOf } = evidence;
      const untold = missingData(fieldMapOf, evidence, lines);
      const isDoubtful = untold.includes('terms') || fields.some(({ alternatives }) => alternatives.length > 0);
      keepsLines ||= isDoubtful || lines.length <= MAX_KEPT_LINES;
      if (!keepsLines) numbered.lines.length = 0;
      if (evidence.shift.log === 1) remarks.push({ code: 'counts-from-zero' });
      if (untold.includes('logs') && !fieldMapOf(ENTRY_STRUCT).term) remarks.push(...whyNoEntryTerms(entries, untold));
      const impliesLogs = untold.includes('logs') && sendsEntries(messageKindsByMethod(shapes), fieldMapOf);
      if (impliesLogs) remarks.push({ code: 'implied-logs' });
      if (now === null) untold.push('times');
      const isOldExport = header.seed !== undefined && header.go === undefined && header.by === undefined;
      const lacksMembers = isOldExport && hidesMembers(lines, entries, all.length);
      const hasMore = size > 0 && all.length > size && !lines.some(({ e }) => e === 'members');
      if (lacksMembers || hasMore) untold.push('members');
      delayEarlySaves(lines, fieldMapOf(SERVER_STRUCT), shapes.get(SERVER_STRUCT));
      const writer = createStepWriter();
      const read = {
        entries,
        participants,
        places,
        kinds: messageKindsByMethod(shapes),
        fieldMapOf,
        evidence,
        impliesLogs,
      };
      const extras = yield* scaleProgress(convertTraceToSteps(lines, read, writer), 0.3, 1);
      const ownerOf = (server?: string, client?: string) => {
        const n = byName.get(server ?? '');
        return n === undefined ? participants.clientId(client ?? '') : recordedServerId(n);
      };
      const stepLines = extras.stepLines.map((line) => line - headerLine + 1);
      return {
        format: 'trace',
        title: typeof header.test === 'string' ? header.test : '',
        servers: all.map(recordedServerId),
        processes: participants.processes,
        groups: participants.groups,
        steps: writer.steps,
        stepLines,
        numbering: numberingOf(evidence.shift),
        paths: parseCodePaths(pathEvents, places, writer.steps, stepLines),
        stacks: extras.stacks.map(({ line: { t, why, goroutines }, step }) => ({
          why: why === 'deadline' ? why : 'failure',
          step,
          at: Math.floor(t / 1000),
          goroutines: parseGoroutines(goroutines, places, ownerOf),
        })),
        verdict,
        fields,
        untold,
        behind: writer.behind(),
        remarks: [...remarks, ...extras.remarks],
        // Old exports without `members` lines also lack the restarts of a forced recovery.
        hasGaps: extras.hasGaps || lacksMembers || isOutOfOrder,
        canBeReadAgain: keepsLines,
        ...(header.by === 'simulator' && { isSimulated: true }),
        ...(header.by === 'run' && { hasAllMessages: true }),
      };
    },
  };
}

function missingData(
  fieldMapOf: (name: string) => FieldMap,
  { numbering }: FieldEvidence,
  lines: readonly TraceLine[],
): MissingData[] {
  const { currentTerm, votedFor, log } = fieldMapOf(SERVER_STRUCT);
  const untold: MissingData[] = [];
  if (!currentTerm) untold.push('terms');
  if (!votedFor) untold.push('votes');
  // A null `term` means that there are entries, but none of their fields is the term.
  if (!log || !numbering || fieldMapOf(ENTRY_STRUCT).term === null) untold.push('logs');
  if (!lines.some(({ e }) => e === 'apply')) untold.push('applied');
  return untold;
}

/** A lone null may be the placeholder in slot 0, unless the run has applied entries. */
function whyNoEntryTerms(entries: readonly unknown[], untold: readonly MissingData[]): ImportWarning[] {
  const all = Object.values(entries);
  if (all.length === 0) return [];
  const areEmpty = all.every((entry) => entry === null) && (all.length > 1 || !untold.includes('applied'));
  return [{ code: areEmpty ? 'empty-entries' : 'termless-entries' }];
}

/** Returns whether some AppendEntries request has entries, together with their position in the log. */
function sendsEntries(kinds: TraceAnalysis['kinds'], fieldMapOf: (name: string) => FieldMap): boolean {
  const hasAll = ({ term, prevLogIndex, prevLogTerm, entries }: FieldMap) =>
    term && prevLogIndex && prevLogTerm && entries;
  return (
    Boolean(fieldMapOf(ENTRY_STRUCT).term) &&
    [...kinds].some(([method, kind]) => kind === 'AppendEntries' && hasAll(fieldMapOf(argsStructName(method))))
  );
}

/** Replaces server names by numbers in votedFor and in the keys of nextIndex and matchIndex. Returns true if there were names. */
function replaceNamesByNumbers(lines: readonly TraceLine[], byName: ReadonlyMap<string, number>): boolean {
  // Other lines may call the server "n2" only by its number.
  const numberOf = (name: string) => byName.get(name) ?? byName.get(name.replace(/^\D+/, ''));
  const isName = (key: string) => /\D/.test(key) && numberOf(key) !== undefined;
  let hasNames = false;
  for (const line of lines) {
    if (line.e !== 'state') continue;
    const is = line.is as Record<string, unknown>;
    for (const field in is) {
      const value = is[field];
      if (typeof value === 'string' && /^voted?_?(for|to)?$/i.test(field)) is[field] = numberOf(value) ?? null;
      else if (isJsonObject(value) && /next|match/i.test(field) && Object.keys(value).some(isName))
        is[field] = Object.fromEntries(Object.entries(value).map(([name, index]) => [numberOf(name) ?? name, index]));
      hasNames ||= is[field] !== value;
    }
  }
  return hasNames;
}

/**
 * Guesses whether the times are in ms or s instead of µs: no election timeout is under 5 ms, and no test ends in 100 ms. Our
 * own exports have whole ms. Fractions of a second have been rounded to 0.
 */
function seemsInLargerUnit(lines: readonly TraceLine[], hasFractionalTime: boolean): boolean {
  const first = lines.find(({ e }) => e === 'call')?.t ?? 0;
  const isShort = first < 5000 && (lines.at(-1)?.t ?? 0) < 100_000;
  return isShort && (hasFractionalTime || (first > 0 && lines.some(({ t }) => t % 1000 !== 0)));
}

/**
 * Detects membership changes in old exports without `members` lines: by a configuration entry, or a first candidate that skips
 * servers.
 */
function hidesMembers(lines: readonly TraceLine[], entries: readonly unknown[], servers: number): boolean {
  const requests = lines.flatMap((line) => (line.e === 'call' && /vote/i.test(line.m) ? [line] : []));
  const asked = new Set(requests.filter(({ from }) => from === requests[0]?.from).map(({ to }) => to));
  const isConfig = (entry: unknown) =>
    isJsonObject(entry) && typeof entry.command === 'string' && entry.command.startsWith('members ');
  return asked.size < servers - 1 || Object.values(entries).some(isConfig);
}
