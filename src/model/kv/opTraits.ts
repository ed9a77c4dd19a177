// Says what each operation of the key/value store does. The store, the checks, the parser and the page all use this file. Only the
// linearizability check (`engine/history`) has its own model, so that it can find a mistake here.
import { isKvOp, type KvOp, type KvOpType, type Op } from './kv.ts';

interface Traits {
  /** It can change its key. */
  readonly writes: boolean;
  /** A request names a value after its key. */
  readonly hasValue: boolean;
  /** If it takes effect, nothing of the key's old value is left. */
  readonly replaces: boolean;
  /** It takes effect only if the key has the value (`expected`) or the version that the request names. */
  readonly condition: 'value' | 'version' | null;
  /** Its client's session keeps it from running twice. */
  readonly usesSession: boolean;
  /** Its answer has the value that the key had before. */
  readonly returnsValue: boolean;
}

export const KV_OP_TRAITS = {
  get: { writes: false, hasValue: false, replaces: false, condition: null, usesSession: false, returnsValue: true },
  put: { writes: true, hasValue: true, replaces: true, condition: null, usesSession: true, returnsValue: false },
  append: { writes: true, hasValue: true, replaces: false, condition: null, usesSession: true, returnsValue: true },
  cas: { writes: true, hasValue: true, replaces: true, condition: 'value', usesSession: true, returnsValue: true },
  vput: { writes: true, hasValue: true, replaces: true, condition: 'version', usesSession: false, returnsValue: false },
  delete: { writes: true, hasValue: false, replaces: true, condition: null, usesSession: true, returnsValue: false },
} as const satisfies Record<KvOpType, Traits>;

/** Returns a key's value after the operation has taken effect. Null means that the key doesn't exist. */
export function valueAfter(op: KvOp, before: string | null): string | null {
  switch (op.type) {
    case 'get':
      return before;
    case 'put':
    case 'cas':
    case 'vput':
      return op.value;
    case 'append':
      return (before ?? '') + op.value;
    case 'delete':
      return null;
  }
}

/** The operations with these traits. */
type OpWith<Wanted> = KvOp & {
  readonly type: { [Type in KvOpType]: (typeof KV_OP_TRAITS)[Type] extends Wanted ? Type : never }[KvOpType];
};

export const isKvRead = (op: Pick<Op, 'type'>): op is OpWith<{ writes: false }> =>
  isKvOp(op) && !KV_OP_TRAITS[op.type].writes;

export const isKvWrite = (op: Op): op is OpWith<{ writes: true }> => isKvOp(op) && KV_OP_TRAITS[op.type].writes;

/** Whether the operation adds its text to the key's old value, so that a second run shows in the value. */
export const addsText = (op: Op): op is OpWith<{ writes: true; replaces: false }> =>
  isKvWrite(op) && !KV_OP_TRAITS[op.type].replaces;

export const addsTextAtEnd = (op: Op): boolean => addsText(op) && valueAfter({ ...op, value: 'b' }, 'a') === 'ab';

export const isSessionWrite = (op: Op): op is OpWith<{ usesSession: true }> =>
  isKvOp(op) && KV_OP_TRAITS[op.type].usesSession;

export const isConditional = (op: Op): boolean => isKvOp(op) && KV_OP_TRAITS[op.type].condition !== null;

/** Whether the operation gives the key this value if it takes effect, whatever the key had before. Null means no value. */
export const setsKey = (op: Op, key: string, value: string | null): boolean =>
  isKvOp(op) && op.key === key && KV_OP_TRAITS[op.type].replaces && valueAfter(op, null) === value;
