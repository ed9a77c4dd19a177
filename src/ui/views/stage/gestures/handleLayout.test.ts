import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { boxesOverlap, distanceToBox, lerpPoint } from '../../../figures/geometry.ts';
import { clerk, server, worldOf } from '../../../tests/sampleWorld.fixture.ts';
import { layoutStage } from '../layout/layoutStage.ts';
import { handleAction, isOnWay, placeHandle } from './handleLayout.ts';
import { anchorOf } from './usePointing.ts';

const ring = (count: number, width: number, height: number) =>
  layoutStage([{ group: 1, ids: Array.from({ length: count }, (_, i) => `n${i + 1}`) }], ['c1'], { width, height });
const SIZE = { width: 84, height: 30 };
const NODE = { kind: 'node', id: 'n1' } as const;
const LINK = { kind: 'link', from: 'n1', to: 'n2' } as const;

it('offers only what is possible', () => {
  const world = worldOf([server('n1'), server('n2', {}, { health: 'down' }), clerk('c1')]);
  expect(['n1', 'n2', 'c1', 'n9'].map((id) => handleAction(world, { kind: 'node', id })?.id)).toEqual([
    'crash',
    'restart',
    undefined,
    undefined,
  ]);
  const oneWay = { ...world, links: { 'n2>n1': { ...world.link, cut: true } } };
  expect([world, oneWay, { ...world, unplugged: ['n2'] }].map((one) => handleAction(one, LINK)?.command)).toMatchObject(
    [{ type: 'cut', both: true }, { type: 'mend', both: true }, undefined],
  );
});

it('a handle is on the stage, covers no process, message or pointer, and stays on the way to it', async () => {
  const share = fc.integer({ min: 0, max: 100 }).map((n) => n / 100);
  const stages = fc.tuple(
    fc.integer({ min: 2, max: 15 }),
    fc.integer({ min: 320, max: 1200 }),
    fc.integer({ min: 220, max: 600 }),
  );
  let placed = 0;
  await fc.assert(
    fc.property(
      stages,
      fc.constantFrom(NODE, LINK),
      share,
      fc.array(fc.tuple(share, share)),
      (stage, target, along, spots) => {
        const [layout, [, width, height]] = [ring(...stage), stage];
        const anchor = anchorOf(layout, { target, along, aside: 0, isTouch: true, texts: [] });
        const messages = spots.map(([x, y]) => ({ x: x * width, y: y * height, radius: 10 }));
        const box = anchor && placeHandle(layout, anchor, SIZE, messages, []);
        if (!box) return;
        placed++;
        expect(Math.min(box.x, box.y, width - box.x - box.width, height - box.y - box.height)).toBeGreaterThan(0);
        const servers = layout.servers.map(({ centre, radius }) => ({ ...centre, radius: radius + 7.9 }));
        expect([anchor, ...messages, ...servers].filter((disc) => distanceToBox(disc, box) < disc.radius)).toEqual([]);
        expect(layout.cards.filter((card) => boxesOverlap(card, box))).toEqual([]);
        if (target === NODE)
          expect(Math.min(...servers.map((one) => distanceToBox(one, box)))).toBe(distanceToBox(anchor, box));
        expect(isOnWay(lerpPoint(anchor, box, along), anchor, box)).toBe(true);
        expect(isOnWay({ x: anchor.x + 250, y: anchor.y }, anchor, box)).toBe(false);
      },
    ),
    { seed: 1, numRuns: 30 },
  );
  expect(placed).toBeGreaterThan(24);
});

it.each([
  [650, 290],
  [390, 260],
  [390, 200],
])('every server and link of five has room for its handle in %i x %i', (width, height) => {
  const layout = ring(5, width, height);
  const ids = layout.servers.map(({ id }) => id);
  const targets = ids.flatMap((id, i) => [
    { ...NODE, id },
    ...ids.slice(0, i).map((to) => ({ ...LINK, from: id, to })),
  ]);
  const without = targets.filter((target) => {
    const anchor = anchorOf(layout, { target, along: 0.5, aside: 0, isTouch: true, texts: [] });
    return !anchor || !placeHandle(layout, anchor, SIZE, [], []);
  });
  expect(without).toEqual([]);
});
