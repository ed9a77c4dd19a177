// Maelstrom's protocol, as in its doc/protocol.md and doc/workloads.md, and what a message means in Raft.
import type { NodeId } from '../model/ids.ts';
import { messageKind } from '../recordings/import/names.ts';
import { requestNameOf } from '../recordings/import/oneWay.ts';
import type { MessageKind } from '../recordings/import/recording.ts';
import { type Fields, isFields } from '../recordings/import/values.ts';

export interface Message {
  /** Whatever the program wrote. One that passes a request on may name the client here. */
  readonly src?: unknown;
  readonly dest: string;
  readonly body: Fields;
}

/** The sender of `init` and `tick`. */
export const TESTER: NodeId = 'c0';

/** The codes of errors after which a request has surely had no effect. */
export const DEFINITE_ERRORS: readonly unknown[] = [1, 10, 11, 12, 14, 20, 21, 22, 30];
/** Those among them that are the store's own answer: no such key, and another value than expected. */
export const STORE_ERRORS: readonly unknown[] = [20, 22];

/** The message in a line; null: it has none. A line for the tester needn't name it. */
export function messageIn(line: string): Message | null {
  try {
    const value: unknown = JSON.parse(line);
    if (!isFields(value) || !isFields(value.body)) return null;
    const dest = value.dest ?? (/^(idle|state)$/.test(String(value.body.type)) ? TESTER : null);
    return { src: value.src, dest: String(dest), body: value.body };
  } catch {
    return null;
  }
}

/** Which of Raft's requests a message is, or answers; null: none. */
export function raftKindOf(body: Fields): { readonly kind: MessageKind; readonly isReply: boolean } | null {
  const type = String(body.type);
  if (/^((read|write|cas)(_ok)?|error)$/.test(type)) return null;
  const kind = messageKind(type, Object.keys(body));
  return kind === 'Other' ? null : { kind, isReply: body.in_reply_to !== undefined || requestNameOf(type) !== null };
}

/** The term in a message of Raft; 0: none is found. */
export function termOf(body: Fields): number {
  for (const name in body) if (/^(current_?|leader_?)?term$/i.test(name)) return Number(body[name]) || 0;
  return 0;
}

/** Maelstrom counts servers from 0, and scenarios from 1. So the last server of a scenario is n0, and all others keep their names. */
export const programsName = (id: NodeId, servers: number): NodeId => (id === `n${servers}` ? 'n0' : id);
export const scenariosName = (id: NodeId, servers: number): NodeId => (id === 'n0' ? `n${servers}` : id);
