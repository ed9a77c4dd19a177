// Maelstrom's protocol, as in its doc/protocol.md and doc/workloads.md.
import type { NodeId } from '../model/ids.ts';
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
/** Those among them that are the store's own answer to a request: no such key, and another value than expected. */
export const STORE_ERRORS: Readonly<Record<string, readonly unknown[]>> = { get: [20], cas: [20, 22] };

/** The message in a line; null: it has none. A line for the tester needn't name it. */
export function messageIn(line: string): Message | null {
  try {
    const value: unknown = JSON.parse(line);
    if (!isFields(value) || !isFields(value.body)) return null;
    const dest = value.dest ?? (/^(idle|state)$/.test(String(value.body.type)) ? TESTER : null);
    return dest === null ? null : { src: value.src, dest: String(dest), body: value.body };
  } catch {
    return null;
  }
}

/** Maelstrom counts servers from 0, and scenarios from 1. So the last server of a scenario is n0, and all others keep their names. */
export const programsName = (id: NodeId, servers: number): NodeId => (id === `n${servers}` ? 'n0' : id);
export const scenariosName = (id: NodeId, servers: number): NodeId => (id === 'n0' ? `n${servers}` : id);
