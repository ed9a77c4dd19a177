// Rows that don't fit are counted, and those that the caption names aren't among them.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { serversOf } from '../../../../model/world.ts';
import { stageCaption } from '../../../../wording/captions/stageCaption.ts';
import { freePlay } from '../../../session/freePlay.fixture.ts';
import { captionServers, hiddenRows, pinnedRows } from './hiddenRows.ts';

it('counts n7 and n9 when n8 is pinned below six rows', () => expect(hiddenRows(9, [7], 0, 7)).toEqual([6, 8]));

it('counts as many rows as don’t fit, and scrolling reaches each', async () => {
  const size = fc.integer({ min: 2, max: 25 });
  await fc.assert(
    fc.property(size, size, fc.array(fc.nat(25)), (a, b, wanted) => {
      const [fitting, rows] = [Math.min(a, b), Math.max(a, b)];
      const servers = Array.from({ length: rows }, (_, i) => ({ id: `n${i}` }));
      const pinned = pinnedRows(
        servers,
        wanted.map((i) => `n${i}`),
        fitting,
      );
      const views = Array.from({ length: rows - fitting + 1 }, (_, top) => hiddenRows(rows, pinned, top, fitting));
      for (const hidden of views) expect(hidden).toHaveLength(rows - fitting);
      expect(servers.filter((_, row) => views.every((hidden) => hidden.includes(row)))).toEqual([]);
    }),
    { seed: 1 },
  );
});

it('pins the servers of the headline, and an old leader, in free play', () => {
  const seen = new Set<string>();
  for (const { world, milestones } of freePlay(6, () => 5, '')) {
    const { title, detail } = stageCaption({ world, milestones, at: world.now, isPaused: false });
    const text = /still thinks/.test(detail) ? `${title} ${detail}` : title;
    if (seen.has(text)) continue;
    seen.add(text);
    const servers = serversOf(world);
    const pinned = pinnedRows(servers, captionServers(world), 4).map((row) => servers[row]?.id);
    expect(pinned, text).toEqual(expect.arrayContaining(text.match(/n\d+/g) ?? []));
  }
  expect(seen.size).toBeGreaterThan(3);
});
