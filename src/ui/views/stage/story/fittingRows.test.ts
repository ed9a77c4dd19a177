import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fittingRows, type MeasuredRow } from './fittingRows.ts';

it.each([
  ['minor minor major future future', 4, 4, [0, 1, 2, 3]],
  ['minor minor minor minor major', 3, 3, [2, 3, 4]],
  ['major minor major', 3, 1, [0, 2]],
  ['minor major minor', 3, 1, [1, 2]],
  ['chosen major major', 2, 2, [0, 2]],
  ['major major', 0, 0, [1]],
])('of the rows “%s”, with room for %i major or %i minor ones, keeps %j', (ranks, major, minor, kept) => {
  const rows = ranks.split(' ').map((rank, i) => ({ i, height: 1, rank: rank as MeasuredRow['rank'] }));
  expect(fittingRows(rows, { major, minor }).map(({ i }) => i)).toEqual(kept);
});

it('keeps all rows if they fit, else only what fits, and always the newest major one', async () => {
  const row = fc.record({
    height: fc.integer({ min: 24, max: 80 }),
    rank: fc.constantFrom('major', 'minor', 'future'),
  });
  const total = (rows: readonly MeasuredRow[]) => rows.reduce((sum, { height }) => sum + height, 0);
  await fc.assert(
    fc.property(fc.array(row, { minLength: 1 }), fc.nat(400), (rows, room) => {
      const kept = fittingRows(rows, { major: room, minor: room });
      if (total(rows) <= room) expect(kept).toEqual(rows);
      if (kept.length !== 1) expect(total(kept)).toBeLessThanOrEqual(room);
      expect(kept).toContain(rows.findLast(({ rank }) => rank === 'major') ?? kept[0]);
    }),
    { seed: 1 },
  );
});
