// Finds the values that an append has just changed. Their news is at the end, so a shortened text keeps that.
import { slice } from '../base/list.ts';
import type { World } from '../world.ts';
import type { KvOp } from './kv.ts';
import type { KvState } from './kvState.ts';
import { addsTextAtEnd, isKvWrite } from './opTraits.ts';

type Operations = World['operations'];
type WritesByKey = ReadonlyMap<string, readonly KvOp[]>;

/** Only this many of the last requests are searched, so a long run costs no more than a short one. */
const RECENT_COUNT = 500;

const known = new WeakMap<Operations, WritesByKey>();

/** Returns the recent writes, oldest first, of each key that has an append among them. */
function writesByKey(operations: Operations): WritesByKey {
  const cached = known.get(operations);
  if (cached) return cached;
  const writes = new Map<string, KvOp[]>();
  for (const { op } of slice(operations, Math.max(0, operations.size - RECENT_COUNT), operations.size)) {
    if (!isKvWrite(op)) continue;
    if (addsTextAtEnd(op) && !writes.has(op.key)) writes.set(op.key, []);
    writes.get(op.key)?.push(op);
  }
  known.set(operations, writes);
  return writes;
}

/** Goes by the value, because a snapshot or a slow server may lack the last writes, and a request may never take effect. */
export function isAppended(operations: Operations, key: string, value: string | null): boolean {
  const explains = (op: KvOp): boolean =>
    addsTextAtEnd(op) ? op.value !== '' && value?.endsWith(op.value) === true : op.value === value;
  const write = writesByKey(operations).get(key)?.findLast(explains);
  return write !== undefined && addsTextAtEnd(write);
}

export const appendedKeys = (operations: Operations, data: KvState['data']): readonly string[] =>
  [...writesByKey(operations).keys()].filter(
    (key) => Object.hasOwn(data, key) && isAppended(operations, key, data[key] ?? null),
  );
