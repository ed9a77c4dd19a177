// One line of the recorder's format (docs/trace.md), checked. The author's structs are read in traceFile.ts.
import { countOf, numberOf, serverNameOf, truthOf } from './loose.ts';
import { requestNameOf } from './oneWay.ts';
import { type Fields, isFields } from './values.ts';

/** `Server`: a name while the file is read, and a number afterwards. Times are in µs since the test began. */
export type TraceLine<Server = number> = {
  readonly t: number;
  readonly line: number;
  /** The id of a place in the source, or one for each field. */
  readonly at?: unknown;
} & (
  | {
      readonly e: 'boot';
      readonly n: Server;
      readonly life: number | null;
      readonly lost: boolean | null;
      readonly of: number | null;
      readonly group: number | null;
      readonly me: number | null;
      readonly serves: string | null;
      readonly raft: boolean | null;
    }
  | { readonly e: 'crash'; readonly n: Server }
  | { readonly e: 'net'; readonly is: Fields }
  | { readonly e: 'link'; readonly from: Server; readonly to: Server; readonly up: boolean }
  | { readonly e: 'state'; readonly n: Server; readonly is: Fields }
  | {
      readonly e: 'members';
      readonly n: Server;
      readonly voters: readonly Server[];
      readonly outgoing: readonly Server[] | null;
    }
  | { readonly e: 'recover' }
  /** A request between two servers. */
  | (Message & { readonly e: 'call'; readonly from: Server; readonly to: Server })
  /** The reply to one, as a message of its own. `request`: the name of that request, once it's known. */
  | (Message & { readonly e: 'answer'; readonly from: Server; readonly to: Server; readonly request?: string })
  /** A message of a client or service. Each end is a server or a client. */
  | (Message & {
      readonly e: 'request';
      readonly from: Server | null;
      readonly client: string | null;
      readonly to: Server | null;
      readonly toClient: string | null;
      readonly op: CallId | null;
      readonly repeats: number | null;
    })
  | { readonly e: 'op'; readonly id: CallId; readonly client: string; readonly is: Fields }
  | { readonly e: 'done'; readonly id: CallId; readonly result: string; readonly is: Fields }
  | {
      readonly e: 'service';
      readonly n: Server;
      readonly index: number;
      readonly set: Fields;
      readonly gone: readonly string[] | null;
      readonly restored: boolean | null;
    }
  | { readonly e: 'stacks'; readonly why: string | null; readonly goroutines: readonly unknown[] }
  | { readonly e: 'clientLink'; readonly client: string; readonly to: Server; readonly up: boolean }
  /** The network has duplicated a message. */
  | { readonly e: 'copy'; readonly id: CallId; readonly copy: CallId }
  | { readonly e: 'recv'; readonly id: CallId }
  | { readonly e: 'reply'; readonly id: CallId; readonly is: Fields }
  | { readonly e: 'back'; readonly id: CallId; readonly ok: boolean }
  | { readonly e: 'save'; readonly n: Server; readonly size: number | null; readonly snapshot: number | null }
  | { readonly e: 'says'; readonly n: Server; readonly term: number; readonly leader: boolean }
  | {
      readonly e: 'start';
      readonly n: Server;
      readonly index: number;
      readonly term: number;
      readonly command: unknown;
    }
  | { readonly e: 'apply'; readonly n: Server; readonly index: number; readonly command: unknown }
  | { readonly e: 'snapshot'; readonly n: Server; readonly index: number; readonly size: number | null }
  | { readonly e: 'restore'; readonly n: Server; readonly index: number | null }
  | { readonly e: 'note'; readonly n: Server | null; readonly text: string }
);

export type CallId = number | string;

interface Message {
  readonly id: CallId;
  readonly m: string;
  readonly args: Fields;
  readonly isOneWay: boolean;
  readonly answers: CallId | null;
}

/** Reads the value of a field. Undefined: it's missing, or of the wrong kind. */
type Read = (value: unknown) => unknown;

const server: Read = serverNameOf;
const servers: Read = (value) => {
  const names = Array.isArray(value) ? value.map(serverNameOf) : [undefined];
  return names.includes(undefined) ? undefined : names;
};
const int: Read = (value) => (Number.isSafeInteger(numberOf(value)) ? numberOf(value) : undefined);
const text: Read = (value) => (typeof value === 'string' ? value : undefined);
const id: Read = (value) => countOf(value) ?? (typeof value === 'number' ? value : text(value));
const struct: Read = (value) => (isFields(value) ? value : undefined);
const list: Read = (value) => (Array.isArray(value) ? value : undefined);
const texts: Read = (value) =>
  Array.isArray(value) && value.every((one) => typeof one === 'string') ? value : undefined;
const any: Read = (value) => value;
const optional =
  (read: Read): Read =>
  (value) =>
    value === undefined || value === null ? null : read(value);
/** For fields that version 1 didn't check. */
const lenient =
  (read: Read): Read =>
  (value) =>
    read(value) ?? null;

const MESSAGE = { id, m: text, args: struct, answers: lenient(id) };

/** The fields of each kind of line. */
const FIELDS: Readonly<Record<TraceLine['e'], Readonly<Record<string, Read>>>> = {
  boot: {
    n: server,
    life: optional(int),
    lost: optional(truthOf),
    of: lenient(countOf),
    group: lenient(countOf),
    me: lenient(countOf),
    serves: lenient(text),
    raft: lenient(truthOf),
  },
  crash: { n: server },
  net: {},
  link: { from: server, to: server, up: truthOf },
  state: { n: server, is: struct },
  members: { n: server, voters: servers, outgoing: optional(servers) },
  recover: {},
  call: { ...MESSAGE, from: server, to: server },
  answer: { ...MESSAGE, from: server, to: server },
  request: {
    ...MESSAGE,
    from: optional(server),
    client: optional(server),
    to: optional(server),
    toClient: optional(server),
    op: optional(id),
    repeats: lenient(countOf),
  },
  op: { id, client: server, is: struct },
  done: { id, result: text },
  service: { n: server, index: int, set: struct, gone: optional(texts), restored: lenient(truthOf) },
  stacks: { why: optional(text), goroutines: list },
  clientLink: { client: server, to: server, up: truthOf },
  copy: { id, copy: id },
  recv: { id },
  reply: { id, is: struct },
  back: { id, ok: truthOf },
  save: { n: server, size: optional(int), snapshot: optional(int) },
  says: { n: server, term: int, leader: truthOf },
  start: { n: server, index: int, term: int, command: any },
  apply: { n: server, index: int, command: any },
  snapshot: { n: server, index: int, size: optional(int) },
  restore: { n: server, index: optional(int) },
  note: { n: optional(server), text },
};

/** Kinds that a file doesn't name. They follow from the fields of a line. */
const DERIVED = ['copy', 'answer', 'request', 'clientLink'];

/** Whether a file may have lines of this kind that `checkLine` reads. */
export const isLineKind = (kind: string): boolean =>
  kind === 'send' || (Object.hasOwn(FIELDS, kind) && !DERIVED.includes(kind));

function kindOf(named: string, event: Fields): TraceLine['e'] {
  const isOfClient = event.client !== undefined && event.from === undefined;
  if (named === 'link') return isOfClient ? 'clientLink' : named;
  if (named !== 'call' && named !== 'send') return named as TraceLine['e'];
  if (named === 'send' && id(event.copy) !== undefined) return 'copy';
  if (isOfClient || event.toClient !== undefined || event.service === true) return 'request';
  const isReply = (named === 'send' && id(event.answers) !== undefined) || requestNameOf(String(event.m)) !== null;
  return isReply ? 'answer' : 'call';
}

/** The line, or null if something in it is missing or of the wrong kind. */
export function checkLine(named: string, event: Fields, t: number, line: number): TraceLine<string> | null {
  const e = kindOf(named, event);
  if (e === 'net') return { t, line, e, is: event };
  const checked: Record<string, unknown> = { t, line, e, at: event.at };
  const fields = FIELDS[e];
  for (const name in fields) {
    checked[name] = fields[name]?.(event[name]);
    if (checked[name] === undefined) return null;
  }
  if ('m' in fields) checked.isOneWay = named === 'send' || e === 'answer';
  if (e === 'done') checked.is = event;
  return checked as TraceLine<string>;
}

/** Replaces each server in a line. The line itself is changed, so that a large file isn't in memory twice. */
export function replaceServers<A, B>(line: TraceLine<A>, replace: (server: A) => B): TraceLine<B> {
  const fields = line as Record<string, unknown>;
  for (const name of ['n', 'from', 'to', 'voters', 'outgoing']) {
    const value = fields[name] as A | A[] | null | undefined;
    if (value !== undefined && value !== null)
      fields[name] = Array.isArray(value) ? value.map(replace) : replace(value);
  }
  return fields as TraceLine<B>;
}
