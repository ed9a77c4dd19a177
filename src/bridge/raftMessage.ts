// What a message between two servers means in Raft, and which request it answers.
import { linkId, type NodeId } from '../model/ids.ts';
import { candidates, messageKind } from '../recordings/import/names.ts';
import { createUnanswered, requestNameOf } from '../recordings/import/oneWay.ts';
import type { MessageKind } from '../recordings/import/recording.ts';
import { type Fields, isFields, notice, type ValueType, valueAt } from '../recordings/import/values.ts';
import type { Message } from './protocol.ts';

export interface RaftMessage {
  /** Of the request, also in a reply. */
  readonly kind: MessageKind;
  readonly isReply: boolean;
  readonly name: string;
  readonly fields: Fields;
  /** Undefined: a reply without one. */
  readonly term: number | undefined;
}

/** The field with the term, by the names of all fields. Programs have few forms of messages, and send each often. */
const termFields = new Map<string, string | undefined>();

function termIn(fields: Fields): number | undefined {
  if (typeof fields.term === 'number') return fields.term;
  const form = Object.keys(fields).join();
  if (!termFields.has(form)) {
    const shape = new Map<string, Set<ValueType>>();
    notice(shape, fields);
    const [field] = candidates('AppendEntries', 'term', shape);
    termFields.set(form, field ?? Object.keys(fields).find((name) => /^term$/i.test(name)));
  }
  const field = termFields.get(form);
  const value = valueAt(fields, field);
  // Some programs write their numbers as text.
  return value === undefined || value === null ? undefined : Number(value) || 0;
}

/** A program may send all of Raft's messages under one type: `{"type":"raft","message":{"AppendEntries":{…}}}`. */
function unwrapped(name: string, fields: Fields): Pick<RaftMessage, 'name' | 'fields'> {
  if (messageKind(name, []) !== 'Other' || requestNameOf(name) !== null) return { name, fields };
  const [[key = '', inner] = [], ...others] = Object.entries(fields).filter(([, value]) => isFields(value));
  if (!isFields(inner) || others.length > 0) return { name, fields };
  const { [key]: _, ...outer } = fields;
  const found = unwrapped(String(inner.type ?? inner.kind ?? outer.kind ?? key), { ...outer, ...inner });
  return messageKind(found.name, []) === 'Other' && requestNameOf(found.name) === null ? { name, fields } : found;
}

/** null: it's none of Raft's. `asked`: the kind of the request that it answers, if that is known. */
export function raftMessageIn(body: Fields, asked?: MessageKind): RaftMessage | null {
  const type = String(body.type);
  if (/^((read|write|cas)(_ok)?|error)$/.test(type)) return null;
  const { name, fields } = unwrapped(type, body);
  const request = requestNameOf(name);
  const kind = asked ?? messageKind(request ?? name, Object.keys(fields));
  if (kind === 'Other') return null;
  // A struct that serves for all messages has null or 0 there in a request.
  const isReply = asked !== undefined || request !== null || Boolean(body.in_reply_to);
  const term = termIn(fields);
  // A client's request that is passed on may name the leader, too. Only a request of Raft has a term.
  return isReply || term !== undefined ? { kind, isReply, name, fields, term } : null;
}

/** A request of Raft that has arrived. `id`: in the trace. */
export interface Asked {
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: MessageKind;
  readonly message: Message;
}

export interface OpenRequests {
  readonly add: (request: Asked) => void;
  /** The request that a message answers. Undefined: none, or it can't be told which. */
  readonly take: (from: NodeId, reply: Message) => Asked | undefined;
}

export function createOpenRequests(): OpenRequests {
  /** By `n1>n2#msg_id`. A duplicate has the same id. So may another request, after a restart or in a program that doesn't count. */
  const open = new Map<string, { readonly requests: Asked[]; isClear: boolean }>();
  const unanswered = createUnanswered<Asked>();

  function byId(from: NodeId, { dest, body }: Message): Asked | undefined {
    const key = `${linkId(dest, from)}#${body.in_reply_to}`;
    const same = open.get(key);
    if (!same || (body.in_reply_to === 0 && raftMessageIn(body)?.isReply === false)) return undefined;
    if (same.requests.length === 1) open.delete(key);
    const request = same.requests.shift();
    return same.isClear ? request : undefined;
  }

  return {
    add(request) {
      const { from, to, message } = request;
      const { msg_id: id } = message.body;
      unanswered.add(request);
      if (id === undefined || id === null) return;
      const key = `${linkId(from, to)}#${id}`;
      const same = open.get(key) ?? { requests: [], isClear: true };
      open.set(key, same);
      same.isClear &&= (same.requests[0] ?? request).message === message;
      same.requests.push(request);
    },
    take(from, reply) {
      const named = byId(from, reply);
      const { kind, isReply } = named ? { kind: named.kind, isReply: true } : (raftMessageIn(reply.body) ?? {});
      return (kind && isReply && unanswered.take({ from, to: reply.dest }, kind, named)) || undefined;
    },
  };
}
