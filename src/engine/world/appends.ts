// The condition `appends once`: every confirmed append has run exactly once, in its client's order, and the stored value shows it.

import { groupBy } from '../../model/base/groupBy.ts';
import type { NodeId } from '../../model/base/ids.ts';
import { ownValue } from '../../model/base/ownKeys.ts';
import { type KvOp, requestName } from '../../model/kv/kv.ts';
import type { KvState } from '../../model/kv/kvState.ts';
import { isStoreOperation, type Operation, type StoreOperation } from '../../model/kv/operation.ts';
import { addsText, valueAfter } from '../../model/kv/opTraits.ts';
import type { ClientMismatch } from '../../model/problems/mismatch.ts';

/** An empty append leaves nothing in the value to check. */
const leavesText = (op: KvOp): boolean => addsText(op) && op.value !== '';

/** Returns the first append that is duplicated, missing or out of order, or null. `executed` has the writes that ran, in order. */
export function findWrongAppend(
  operations: readonly Operation[],
  stored: KvState['data'],
  executed: readonly KvOp[],
): ClientMismatch | null {
  const appends = operations.filter(isStoreOperation).filter(({ op }) => leavesText(op));
  const writesByKey = groupBy(executed, ({ key }) => key);
  for (const [key, calls] of groupBy(appends, ({ op }) => op.key)) {
    const wrong = firstMistake(key, calls, appendRuns(calls, writesByKey.get(key) ?? [], ownValue(stored, key) ?? ''));
    if (wrong) return wrong;
  }
  return null;
}

/** The runs of a key's appends, in order: those that a later write has replaced, and those that are in the value. */
interface AppendRuns {
  readonly replaced: readonly KvOp[];
  readonly inValue: readonly KvOp[];
}

function appendRuns(calls: readonly StoreOperation[], writes: readonly KvOp[], value: string): AppendRuns {
  const values: (string | null)[] = [];
  for (const op of writes) values.push(valueAfter(op, values.at(-1) ?? null));
  const isAsLogged = value === (values.at(-1) ?? '');
  const lastReplacing = writes.findLastIndex(
    (op, i) => !addsText(op) && (isAsLogged || value.startsWith(values[i] ?? '')),
  );
  const replaced = writes.slice(0, lastReplacing + 1).filter(leavesText);
  const later = writes.slice(lastReplacing + 1).filter(leavesText);
  const appended = value.slice(values[lastReplacing]?.length ?? 0);
  if (isAsLogged || appended === later.map((op) => op.value).join('')) return { replaced, inValue: later };
  // The value isn't what the log gives, for example after a wrong snapshot. So only its text can tell what became of the appends.
  const ran = new Set(writes.map(requestName));
  const others = calls.map(({ op }) => op).filter((op) => !ran.has(requestName(op)));
  return { replaced, inValue: readAppends(appended, [...later, ...others, ...replaced]) };
}

/**
 * Splits a text into appends by longest match, so `y1` is not found in `y12`, and skips other text. Candidates with the same text
 * are used in turn, and the last one again if there are too few.
 */
function readAppends(text: string, candidates: readonly KvOp[]): KvOp[] {
  const byText = groupBy(candidates, ({ value }) => value);
  const lengths = [...new Set(candidates.map(({ value }) => value.length))].sort((a, b) => b - a);
  const read: KvOp[] = [];
  for (let from = 0; from < text.length;) {
    const matching = lengths.map((length) => byText.get(text.slice(from, from + length))).find(Boolean) ?? [];
    const op = matching.length > 1 ? matching.shift() : matching[0];
    if (op) read.push(op);
    from += op?.value.length ?? 1;
  }
  return read;
}

function firstMistake(
  key: string,
  calls: readonly StoreOperation[],
  { replaced, inValue }: AppendRuns,
): ClientMismatch | null {
  const runs = [...replaced, ...inValue];
  const places = new Map<string, number>();
  for (const [place, op] of runs.entries()) {
    const first = places.get(requestName(op));
    if (first !== undefined) {
      return first < replaced.length
        ? { code: 'append-ran-twice', node: op.clientId, key, piece: op.value }
        : { code: 'appended-twice', key, piece: op.value };
    }
    places.set(requestName(op), place);
  }
  const lost = calls.find(({ op, returnedAt }) => returnedAt !== null && !places.has(requestName(op)));
  if (lost) return { code: 'append-missing', node: lost.clerk, key, piece: lost.op.value };
  const lastRequests = new Map<NodeId, number>();
  for (const [place, { clientId: node, requestId, value: piece }] of runs.entries()) {
    if (requestId < (lastRequests.get(node) ?? 0))
      return { code: place < replaced.length ? 'append-ran-late' : 'appended-out-of-order', node, key, piece };
    lastRequests.set(node, requestId);
  }
  return null;
}
