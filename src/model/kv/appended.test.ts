// Whether a value counts as appended to, against the writes that made it.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { listOf } from '../base/list.ts';
import { appendedKeys } from './appended.ts';
import type { Operation } from './operation.ts';

it('a store at any point of a history has the keys whose last applied write is an append', async () => {
  const write = fc.record({ type: fc.constantFrom('put', 'append'), key: fc.constantFrom('x', 'y', 'z') });
  await fc.assert(
    fc.property(fc.array(write), (writes) => {
      const ops = writes.map((op, i) => ({ ...op, value: `<${i}>` }));
      const operations = listOf(ops.map((op) => ({ op }) as Operation));
      const data: Record<string, string> = {};
      const last: Record<string, string> = {};
      for (const { type, key, value } of ops) {
        data[key] = type === 'put' ? value : (data[key] ?? '') + value;
        last[key] = type;
        const expected = Object.keys(last).filter((one) => last[one] === 'append');
        expect(appendedKeys(operations, data).toSorted()).toEqual(expected.toSorted());
      }
    }),
    { seed: 1 },
  );
});
