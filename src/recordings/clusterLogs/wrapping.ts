// Takes off what journald, Docker and Kubernetes put around a line, and reads the fields of a line in JSON or text.
import { type LogTime, timeIn } from './logTime.ts';

/** A line as its program wrote it. */
export interface Unwrapped {
  /** With the prefix, if that is plain text. */
  readonly text: string;
  /** The field for the message, if the line is JSON; otherwise all of it. */
  readonly message: string;
  /** The container, pod or unit that a prefix names; '': none. */
  readonly source: string;
  /** The process id in journald's prefix; '': none. */
  readonly process: string;
  readonly time: LogTime | null;
}

/** No more of a line is searched or shown. The lines about elections are much shorter. */
export const LONGEST_LINE = 2000;

// biome-ignore lint/suspicious/noControlCharactersInRegex: a terminal's colour codes begin with ESC
const COLOUR = /(?:\u001b|\\u001b|#033)\[[0-9;]{0,20}[A-Za-z]/g; // oxlint-disable-line no-control-regex

export const plainLine = (raw: string): string => raw.slice(0, LONGEST_LINE).replace(COLOUR, '').trimEnd();

const PREFIXES = [
  // journalctl and syslog: `Apr 29 15:35:29 host etcd[1167]: `, also with other forms of the time
  /^[\s>]*(?:\w{3} {1,2}\d\d? |\d{4}-\d\d-\d\dT|\w{3} \d{4}-\d\d-\d\d )\d\d:[\d:.+Z-]+ (?:[A-Z]{3,5} )?([\w.-]+ [\w./@-]+)(?:\[(\d+)\])?: /,
  // docker compose and docker service: `etcd-1  | `
  /^[\s>]*([\w.@-]+) +\| /,
  // kubectl logs --prefix: `[pod/etcd-0/etcd] `
  /^[\s>]*\[(pod\/[^\]\s]+)\] /,
  // grep in several files: `m1.log:` or `m1.log:17:`
  /^([\w./-]+\.(?:log|txt|json)[\w.]*):/,
  // stern and its like: `vault-0 vault ` before the line's own start
  /^[\s>]*([a-z][\w.-]{0,80}\d[\w.-]{0,80})(?: [a-z][\w-]*)? (?=\{"|(?:raft)?\d{4}[-/]\d\d)/,
];

/** The field with the whole line: of Docker's json-file and Fluentd, of `journalctl -o json`, and of other collectors. */
const WRAPPER = /^[\s[,]*\{.*?"(?:log|MESSAGE|message|textPayload|line)": ?"/;
const MESSAGE = /"(?:msg|@message)": ?"((?:[^"\\]|\\.)*)/;
/** A collector's record can be much longer than the line in it. */
const LONGEST_RECORD = 10 * LONGEST_LINE;

export function unwrap(raw: string): Unwrapped {
  const record = recordIn(raw);
  const text = plainLine(record?.text ?? raw);
  let prefix: RegExpExecArray | null = null;
  for (const form of PREFIXES) prefix ??= form.exec(text);
  return {
    text,
    message: MESSAGE.exec(text)?.[1]?.replaceAll('\\"', '"') ?? text,
    source: prefix?.[1] ?? record?.source ?? '',
    process: prefix?.[2] ?? record?.process ?? '',
    time: timeOf(timeIn(text), record?.time ?? null),
  };
}

const timeOf = (inner: LogTime | null, outer: LogTime | null): LogTime | null =>
  inner && outer ? { text: inner.text, ms: outer.ms } : (inner ?? outer);

function recordIn(raw: string): Omit<Unwrapped, 'message'> | null {
  if (raw.length > LONGEST_RECORD || !WRAPPER.test(raw)) return null;
  let fields: Readonly<Record<string, unknown>>;
  try {
    fields = JSON.parse(raw.slice(raw.indexOf('{'), raw.lastIndexOf('}') + 1));
  } catch {
    return null;
  }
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
    time: /^\d+$/.test(us) ? { text: us, ms: Number(us) / 1000 } : timeIn(first('time', 'timestamp', '@timestamp')),
  };
}

/** Makes a reader of the field with one of these names: `name=value`, `name="a value"` or `"name":"value"`. null: there is none. */
export function field(...names: readonly string[]): (text: string) => string | null {
  const name = `(?:${names.join('|')})`;
  const form = new RegExp(`(?:\\s${name}=|"${name}": ?)(?:"((?:[^"\\\\]|\\\\.)*)|([^\\s,}]*))`);
  return (text) => {
    const found = form.exec(text);
    return found ? (found[1] ?? found[2] ?? '') : null;
  };
}
