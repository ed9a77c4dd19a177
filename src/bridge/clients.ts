// The clients of somebody's cluster. They send the requests of Maelstrom's workload lin-kv, each once.

import type { KvCall } from '../model/command.ts';
import type { NodeId } from '../model/ids.ts';
import { numberOf } from '../recordings/import/cast.ts';
import type { Fields } from '../recordings/import/values.ts';
import type { Agenda } from './agenda.ts';
import { DEFINITE_ERRORS, type Message, STORE_ERRORS } from './protocol.ts';
import type { Server } from './server.ts';
import type { TraceWriter } from './traceWriter.ts';

/** What came of an operation. */
export interface Result {
  readonly call: KvCall;
  /** The store has answered it. "No such key" and "another value" count, too. */
  readonly hasSucceeded: boolean;
  /** The key's value afterwards, if the answer tells it. */
  readonly value: string | null;
  /** The error's code and text; null: there was none, or no answer at all. */
  readonly error: string | null;
}

export interface Clients {
  /** A client has one request under way at a time. Further ones wait. */
  readonly call: (client: NodeId, call: KvCall, via: NodeId) => void;
  /** Takes a server's message to a client. */
  readonly receive: (from: NodeId, message: Message) => void;
  readonly isIdle: (client: NodeId) => boolean;
  readonly lastResult: (client: NodeId) => Result | undefined;
  /** In the order in which they came. */
  readonly results: readonly Result[];
}

interface Operation {
  readonly id: number;
  readonly call: KvCall;
  /** The id of its request in the trace. */
  readonly request: number;
}

interface Client {
  readonly queue: { readonly call: KvCall; readonly via: NodeId }[];
  open: Operation | null;
  last?: Result;
}

/** In ms, between a client and a server. Faults don't touch these messages, as in Maelstrom. */
const LATENCY = 1;

/** Maelstrom's keys and values are numbers, and many programs can read nothing else. */
const jsonOf = (text: string | null): unknown =>
  text !== null && /^(0|-?[1-9]\d{0,14})$/.test(text) ? Number(text) : text;

function requestOf({ type, key, value, expected }: KvCall): Fields {
  if (type === 'get') return { type: 'read', key: jsonOf(key) };
  if (type === 'cas') return { type, key: jsonOf(key), from: jsonOf(expected), to: jsonOf(value) };
  return { type: 'write', key: jsonOf(key), value: jsonOf(value) };
}

/** `timeout`: how many ms a client waits for an answer. `nextId` numbers the messages of the trace. */
export function createClients(
  timeout: number,
  servers: ReadonlyMap<NodeId, Server>,
  agenda: Agenda,
  trace: TraceWriter,
  nextId: () => number,
): Clients {
  const clients = new Map<NodeId, Client>();
  const results: Result[] = [];
  let operations = 0;

  function beginNext(name: NodeId, client: Client): void {
    const next = client.open ? undefined : client.queue.shift();
    if (!next) return;
    const { call, via } = next;
    const operation = { id: ++operations, call, request: nextId() };
    client.open = operation;
    const { type, key, value, expected } = call;
    const is = { type, key, ...(type !== 'get' && { value }), ...(type === 'cas' && { expected }) };
    const body = requestOf(call);
    const { id, request } = operation;
    trace.write('op', { id, client: name, is });
    trace.write('send', { id: request, client: name, to: numberOf(via), m: body.type, args: body, op: id });
    const message = { src: name, dest: via, body: { ...body, msg_id: id } };
    agenda.at(agenda.now() + LATENCY, () =>
      servers.get(via)?.hand(message, () => trace.write('recv', { id: request })),
    );
    agenda.at(agenda.now() + timeout, () => client.open === operation && finish(name, client, operation, null));
  }

  /** `answer` null: the client has given up. */
  function finish(name: NodeId, client: Client, { id, call }: Operation, answer: Fields | null): void {
    const isOk = answer?.type === `${requestOf(call).type}_ok`;
    const code = isOk ? undefined : answer?.code;
    const result = isOk ? 'ok' : DEFINITE_ERRORS.includes(code) ? 'fail' : 'unknown';
    const read = isOk && call.type === 'get' ? (answer.value ?? null) : null;
    const seen = read === null ? null : typeof read === 'string' ? read : JSON.stringify(read);
    const why = isOk ? undefined : String(code ?? answer?.type ?? 'timeout');
    trace.write('done', { id, result, value: seen ?? undefined, error: why });
    const error =
      isOk || !answer ? null : [answer.type, code, answer.text].filter((one) => one !== undefined).join(' ');
    const value = isOk && call.type !== 'get' ? call.value : seen;
    client.last = { call, hasSucceeded: isOk || STORE_ERRORS[call.type]?.includes(code) === true, value, error };
    results.push(client.last);
    client.open = null;
    beginNext(name, client);
  }

  return {
    call(name, call, via) {
      const client = clients.get(name) ?? { queue: [], open: null };
      clients.set(name, client);
      client.queue.push({ call, via });
      beginNext(name, client);
    },
    receive(from, { dest: name, body }) {
      const client = clients.get(name);
      const operation = client?.open;
      // An answer that comes after the timeout changes nothing: its operation may have taken effect at any time.
      if (!client || !operation || operation.id !== body.in_reply_to) return;
      const id = nextId();
      const ends = { from: numberOf(from), toClient: name };
      trace.write('send', {
        id,
        ...ends,
        m: String(body.type),
        args: body,
        answers: operation.request,
        op: operation.id,
      });
      agenda.at(agenda.now() + LATENCY, () => {
        trace.write('recv', { id });
        if (client.open === operation) finish(name, client, operation, body);
      });
    },
    isIdle: (name) => !clients.get(name)?.open,
    lastResult: (name) => clients.get(name)?.last,
    results,
  };
}
