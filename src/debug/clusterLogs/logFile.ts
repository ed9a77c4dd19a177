// Collects the lines that we know from a log file, in one pass.

import { groupBy } from '../../model/base/groupBy.ts';
import { ETCD_LOG_FORMAT } from './etcdLines.ts';
import { HASHICORP_LOG_FORMAT } from './hashicorpLines.ts';
import type { LogEvent } from './logEvent.ts';
import type { LogSystem, MemberProblemCode } from './report.ts';
import { MAX_LOG_LINE_CHARS, sourceInFile, type UnwrappedLogLine, unwrapLogLine } from './unwrapLine.ts';

const FORMATS = [ETCD_LOG_FORMAT, HASHICORP_LOG_FORMAT];
/** Matches the lines of `go test` and of the labs' tester. */
const TEST_OUTPUT = /^(?:=== RUN |\s*--- (?:FAIL|PASS): |Test(?: \(\w+\))?: )/;
const CLOCK = /\d\d:\d\d:\d\d/;
/** Any program may report these in the same words. The line of every other problem shows which system wrote it. */
const COMMON_PROBLEMS: readonly MemberProblemCode[] = [
  'disk-full',
  'certificate',
  'tls-mismatch',
  'cannot-join',
  'rpc-failed',
  'no-servers',
];

/** The log events of one system that have the same line prefix (such as a container's name), in file order. */
export interface LogStream {
  readonly system: LogSystem;
  readonly source: string;
  readonly process: string;
  readonly lines: readonly LogEvent[];
}

/** A file with the log of one or more members. */
export interface ClusterLogFile {
  readonly name: string;
  readonly streams: readonly LogStream[];
  /** All lines of the file, for showing the context of a line. */
  readonly texts: readonly string[];
  /** True if the file is compressed and truncated. */
  readonly isCut: boolean;
}

export interface LogEventCollector {
  readonly line: (text: string, line: number) => void;
  /** Returns the collected events. The result is empty if the file isn't a cluster's log. */
  readonly streams: () => LogStream[];
}

/** Matches the place before the time and level of a text line, in the forms of hclog and capnslog. */
const TEXT_RECORD = /(?=\d{4}[-/]\d\d[-/]\d\d[T ][\d:.Z+-]{8,24} (?:\[[A-Z]{3,5}\]|[DINWEC] \|) )/;

/** Splits a line that has several records, because it has lost its line ends. */
function recordsIn(raw: string): string[] {
  if (/\} ?\{"/.test(raw)) return raw.split(/(?<=\}) ?(?=\{")/);
  const parts = /\] | \| /.test(raw) ? raw.split(TEXT_RECORD) : [];
  return parts.filter((part) => TEXT_RECORD.test(part)).length > 1 ? parts : [raw];
}

/** A known line, with what decides its stream. */
interface PickedLine extends Omit<LogStream, 'lines'> {
  readonly event: LogEvent;
}

function groupIntoStreams(picked: readonly PickedLine[]): LogStream[] {
  const sources = new Set(picked.map(({ source }) => source));
  const sourceOfLine = ({ source, event }: PickedLine): string => sourceInFile({ source, text: event.text }, sources);
  return [...groupBy(picked, (line) => `${line.system} ${sourceOfLine(line)} ${line.process}`).values()].map((own) => {
    const first = own[0] as PickedLine;
    const lines = own.map(({ event }) => event);
    return { system: first.system, source: sourceOfLine(first), process: first.process, lines };
  });
}

export function createLogEventCollector(file: string): LogEventCollector {
  const picked: PickedLine[] = [];
  const proven = new Set<LogSystem>();
  const withPhrase = new Set<LogSystem>();
  let isTestOutput = false;

  /** The first line that shows the program, for a file in which no message is known. */
  let signed: LogStream | undefined;
  let lastTimed = { raw: '', line: 0 };

  function pick(raw: string, line: number): void {
    let unwrapped: UnwrappedLogLine | undefined;
    // Both systems may claim a line, such as one about a full disk. Only the system that is proven keeps it.
    for (const { system, hint, proof, phrases, signature, read } of FORMATS) {
      if (!hint.test(raw)) continue;
      unwrapped ??= unwrapLogLine(raw);
      const event = read(unwrapped);
      if (!event) continue;
      const { text, source, process, time } = unwrapped;
      if (!proven.has(system) && (proof.test(text) || signature.test(text))) proven.add(system);
      const isOwnProblem = event.problem && !COMMON_PROBLEMS.includes(event.problem);
      if (!withPhrase.has(system) && (isOwnProblem || phrases.test(text))) withPhrase.add(system);
      picked.push({ system, source, process, event: { ...event, file, line, text, time } });
    }
    const format =
      signed || proven.size > 0
        ? undefined
        : FORMATS.find(({ signature }) => signature.test(raw.slice(0, MAX_LOG_LINE_CHARS)));
    if (!format) return;
    const { text, source, process, time } = unwrapLogLine(raw);
    signed = { system: format.system, source, process, lines: [{ kind: 'unrecognised', file, line, text, time }] };
  }

  /** A healthy member logs nothing that we know, so only its other lines show that it went on running. */
  function withLastLine(stream: LogStream, isOnly: boolean): LogStream {
    const { text, source, process, time } = unwrapLogLine(lastTimed.raw);
    const isOwn = source === stream.source && (isOnly || process === stream.process);
    const isLater = isOwn && time && time.ms > (stream.lines.at(-1)?.time?.ms ?? Infinity);
    const last: LogEvent = { kind: 'unrecognised', file, line: lastTimed.line, text, time };
    return isLater ? { ...stream, lines: [...stream.lines, last] } : stream;
  }

  return {
    line(copied, line) {
      // Copying from a web page or a terminal can bring no-break spaces, and lose the line ends.
      const raw = copied.includes('\u00a0') ? copied.replaceAll('\u00a0', ' ') : copied;
      if (CLOCK.test(raw)) lastTimed = { raw, line };
      isTestOutput ||= TEST_OUTPUT.test(raw);
      for (const part of recordsIn(raw)) pick(part, line);
    },
    streams() {
      const systems = proven.size > 0 || isTestOutput ? proven : withPhrase;
      const known = groupIntoStreams(picked).filter(({ system }) => systems.has(system) || system === signed?.system);
      return known.length === 0 && signed ? [signed] : known.map((one) => withLastLine(one, known.length === 1));
    },
  };
}
