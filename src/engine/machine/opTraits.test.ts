// The traits of each operation are what the store does with it.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { KV_OP_TYPES, type KvOp } from '../../model/kv/kv.ts';
import { KV_OP_TRAITS } from '../../model/kv/opTraits.ts';
import { applyKv, EMPTY_KV } from './kv.ts';

const text = fc.constantFrom('', '1', '2', 'none');
const request = fc.record({ value: text, expected: fc.option(text, { freq: 2 }), version: fc.nat(1) });
const store = fc.record({ value: fc.option(text, { freq: 2 }), version: fc.nat(1) });

function storeWith({ value, version }: { value: string | null; version: number }) {
  return { ...EMPTY_KV, data: value === null ? {} : { x: value }, versions: { x: version } };
}

it.each(KV_OP_TYPES)('%s behaves as its traits say', async (type) => {
  const cases = await fc.sample(fc.tuple(request, store), { seed: 1, numRuns: 300 });
  const samples = cases.map(([fields, before]) => {
    const op: KvOp = { type, key: 'x', clientId: 'c1', requestId: 1, ...fields };
    const { state, result } = applyKv(storeWith(before), op);
    const withOtherValue = applyKv(storeWith(before), { ...op, value: '7' }).state;
    const isRepeated = applyKv(state, op).repeated;
    return { op, before, result, after: state.data.x ?? null, otherAfter: withOtherValue.data.x ?? null, isRepeated };
  });
  const writes = samples.some(({ before, after }) => after !== before.value);
  const done = samples.filter(({ result }) => result.ok);
  const mayFail = writes && done.length < samples.length;
  const needsValue = done.every(({ op, before }) => op.expected === before.value);
  expect(KV_OP_TRAITS[type]).toEqual({
    writes,
    hasValue: samples.some(({ after, otherAfter }) => after !== otherAfter),
    replaces: done.every((one) => done.every(({ op, after }) => op.value !== one.op.value || after === one.after)),
    condition: mayFail ? (needsValue ? 'value' : 'version') : null,
    usesSession: samples.every(({ isRepeated }) => isRepeated),
    returnsValue: samples.every(({ before, result }) => result.value === before.value),
  });
});
