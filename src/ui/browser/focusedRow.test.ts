import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type FocusedRow, followRow, rowKey } from './focusedRow.ts';

it('however a list changes, its keys differ, and the focused element stays, with its row while that exists', async () => {
  const lists = fc.array(fc.shuffledSubarray([...'abcde'], { minLength: 1 }));
  const property = fc.property(lists, (changes) => {
    let row: FocusedRow | null = { id: 'c', index: 2, key: 'c', isInherited: false };
    for (const ids of changes) {
      const before = row?.id ?? '';
      row = followRow(row, ids, true);
      const keys = ids.map((id) => rowKey(id, row));
      expect(new Set(keys).size).toBe(ids.length);
      expect(keys).toContain('c');
      if (ids.includes(before)) expect(ids[keys.indexOf('c')]).toBe(before);
      expect(followRow(row, ids, true), 'or the list would render for ever').toBe(row);
    }
  });
  await fc.assert(property, { seed: 1 });
});
