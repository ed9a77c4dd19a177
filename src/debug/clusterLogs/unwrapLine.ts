// Removes what journald, Docker and Kubernetes add around a log line, and reads the fields of a JSON or text line.

import { tryParseJson } from '../../model/base/tryParseJson.ts';
import type { JsonObject } from '../importers/values.ts';
import { parseLogTime } from './logTime.ts';
import type { LogTime } from './report.ts';

/** A log line, separated from what a log collector has added. */
export interface UnwrappedLogLine {
  /** The whole line. A plain-text prefix is kept. */
  readonly text: string;
  /** The message field of a JSON line, or the whole text of any other line. */
  readonly message: string;
  /** The container, pod or systemd unit named in the line's prefix; '' if there is none. */
  readonly source: string;
  /** The process id in journald's prefix; '' if there is none. */
  readonly process: string;
  readonly time: LogTime | null;
}

/** Longer lines are truncated. Lines about elections are much shorter. */
export const MAX_LOG_LINE_CHARS = 2000;

// biome-ignore lint/suspicious/noControlCharactersInRegex: a terminal's colour codes begin with ESC
const COLOUR = /(?:\u001b|\\u001b|#033)\[[0-9;]{0,20}[A-Za-z]/g; // oxlint-disable-line no-control-regex

export const cleanLogLine = (raw: string): string => raw.slice(0, MAX_LOG_LINE_CHARS).replace(COLOUR, '').trimEnd();

const PREFIXES = [
  // journalctl and syslog: `Apr 29 15:35:29 host etcd[1167]: `, also with other forms of the time
  /^[\s>]*(?:\w{3} {1,2}\d\d? |\d{4}-\d\d-\d\dT|\w{3} \d{4}-\d\d-\d\d )\d\d:[\d:.+Z-]+ (?:[A-Z]{3,5} )?([\w.-]+ [\w./@-]+)(?:\[(\d+)\])?: /,
  // docker compose and docker service: `etcd-1  | `
  /^[\s>]*([\w.@-]+) +\| /,
  // kubectl logs --prefix: `[pod/etcd-0/etcd] `
  /^[\s>]*\[(pod\/[^\]\s]+)\] /,
  // grep in several files: `m1.log:` or `m1.log:17:`
  /^([\w./-]+\.(?:log|txt|json)[\w.]*):/,
  // stern and similar tools: `vault-0 vault ` before the line, which may be indented
  /^[\s>]*([a-z][\w.-]{0,80}\d[\w.-]{0,80})(?: [a-z][\w-]*)? (?= *(?:\{"|==> |(?:raft)?\d{4}[-/]\d\d))/,
];

/** Matches the JSON field that holds the original line in Docker's json-file, Fluentd, `journalctl -o json` and other collectors. */
const WRAPPER = /^[\s[,]*\{.*?"(?:log|MESSAGE|message|textPayload|line)": ?"/;
const MESSAGE = /"(?:msg|@message)": ?"((?:[^"\\]|\\.)*)/;
/** A log collector's JSON record can be much longer than the line in it. */
const MAX_RECORD_CHARS = 10 * MAX_LOG_LINE_CHARS;

export function unwrapLogLine(raw: string): UnwrappedLogLine {
  const record = recordIn(raw);
  const text = cleanLogLine(record?.text ?? raw);
  let prefix: RegExpExecArray | null = null;
  for (const form of PREFIXES) prefix ??= form.exec(text);
  return {
    text,
    message: MESSAGE.exec(text)?.[1]?.replaceAll('\\"', '"') ?? text,
    source: prefix?.[1] ?? record?.source ?? '',
    process: prefix?.[2] ?? record?.process ?? '',
    time: timeOf(parseLogTime(text), record?.time ?? null),
  };
}

/**
 * Returns a line's source, or else its first word if that is one of the file's `sources`. Stern's prefix is only words,
 * so a line without a date, such as the rest of an error, doesn't show by itself that it has one.
 */
export function sourceInFile(
  { source, text }: Pick<UnwrappedLogLine, 'source' | 'text'>,
  sources: ReadonlySet<string>,
): string {
  if (source !== '') return source;
  const word = /^[\s>]*(\S+) /.exec(text)?.[1] ?? '';
  return sources.has(word) ? word : '';
}

const timeOf = (inner: LogTime | null, outer: LogTime | null): LogTime | null =>
  inner && outer ? { text: inner.text, ms: outer.ms } : (inner ?? outer);

function recordIn(raw: string): Omit<UnwrappedLogLine, 'message'> | null {
  if (raw.length > MAX_RECORD_CHARS || !WRAPPER.test(raw)) return null;
  const fields = tryParseJson(raw.slice(raw.indexOf('{'), raw.lastIndexOf('}') + 1)) as JsonObject | undefined;
  if (!fields) return null;
  const first = (...names: string[]) =>
    names.map((name) => fields[name]).find((value): value is string => typeof value === 'string') ?? '';
  const text = first('log', 'MESSAGE', 'message', 'textPayload', 'line');
  if (text === '' || 'msg' in fields || '@message' in fields) return null;
  const us = first('__REALTIME_TIMESTAMP');
  return {
    text,
    source:
      `${first('_HOSTNAME', 'hostname', 'host')} ${first('CONTAINER_NAME', 'container_name', '_SYSTEMD_UNIT')}`.trim(),
    process: first('_PID'),
    time: /^\d+$/.test(us)
      ? { text: us, ms: Number(us) / 1000 }
      : parseLogTime(first('time', 'timestamp', '@timestamp')),
  };
}

/**
 * Creates a function that reads `name=a,b`, `name="a value"` or `"name":"value"` from a line. It returns null for a missing
 * field.
 */
export function logFieldReader(...names: readonly string[]): (text: string) => string | null {
  const name = `(?:${names.join('|')})`;
  const form = new RegExp(`(?:\\s${name}=|"${name}": ?)(?:"((?:[^"\\\\]|\\\\.)*)|([^\\s,}]*(?:,[^\\s,}"]+)*))`);
  return (text) => {
    const found = form.exec(text);
    return found ? (found[1] ?? found[2] ?? '') : null;
  };
}

const errorField = logFieldReader('error', 'err');
/** Matches the end of what precedes a text line's message: hclog's `[WARN] `, capnslog's ` W | `, or the Raft library's `INFO: `. */
const LEVEL = /\[(?:TRACE|DEBUG|INFO|WARN|ERR|ERROR)\] +| [DINWEC] \| |\d (?:INFO|WARN): /;

/** Matches the time before a message that was copied from a log viewer's columns. */
const TIME_COLUMN = /^\d{4}-\d\d-\d\d[T ][\d:.Z+-]+\s/;

/** Returns what a line says, for a reader: its message and error, without prefix, time and level. */
export function readableMessage(text: string): string {
  const message = MESSAGE.exec(text)?.[1];
  if (message !== undefined) return [message, errorField(text)].filter(Boolean).join(': ').replaceAll('\\"', '"');
  const level = LEVEL.exec(text) ?? PREFIXES.map((form) => form.exec(text)).find(Boolean);
  const said = level ? text.slice(level.index + level[0].length) : text.replace(TIME_COLUMN, '');
  return said.replaceAll('\t', ' ').trim();
}
