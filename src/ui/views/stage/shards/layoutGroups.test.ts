import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertySuites } from '../../../../../scripts/suites.ts';
import { groupIds, idsOfKind, memberIds, processesOf } from '../../../../model/scenario/processes.ts';
import { DEFAULT_SETUP, SCENARIO_LIMITS, SETUP_OPTIONS } from '../../../../model/scenario/setup.ts';
import { type Box, distance, pointOnCubic } from '../../../figures/geometry.ts';
import { messageCurve } from '../layout/curves.ts';
import { layoutStage } from '../layout/layoutStage.ts';
import { MIN_RADIUS_FOR_NAME, ringOutlinePath } from './layoutGroups.ts';
import { fitsShardNumber, layoutShardSquares } from './layoutShelf.ts';

function storeOf(groups: number, servers: number, clerks: number, width: number, height: number) {
  const setup = { ...DEFAULT_SETUP, shards: 10, groups, servers, clerks };
  const all = groupIds(processesOf(setup)).map((group) => ({ group, ids: memberIds(processesOf(setup), group) }));
  return layoutStage(all, idsOfKind(processesOf(setup), 'clerk'), { width, height });
}

type Stage = ReturnType<typeof storeOf>;

/** Several tests look at the same stages, and a layout costs more than its checks. */
const laidOut = new Map<string, Stage>();

/** Groups and servers of a world that there can be, on a desk or on a phone. */
const STAGES = fc
  .record({
    groups: fc.integer({ min: 1, max: SETUP_OPTIONS.groups.bounds[1] }),
    count: fc.integer({ min: 1, max: 9 }),
    clerks: fc.integer({ min: 0, max: 6 }),
    size: fc.oneof(
      fc.tuple(fc.integer({ min: 800, max: 2200 }), fc.integer({ min: 330, max: 1200 })),
      fc.tuple(fc.integer({ min: 340, max: 430 }), fc.integer({ min: 350, max: 560 })),
    ),
  })
  .filter(({ groups, count }) => groups * count <= SCENARIO_LIMITS.allServers)
  .map(({ groups, count, clerks, size: [width, height] }) => {
    const key = [groups, count, clerks, width, height].join();
    const stage = laidOut.get(key) ?? storeOf(groups, count, clerks, width, height);
    laidOut.set(key, stage);
    return stage;
  });

function checkStages(runs: fc.Parameters<[Stage]>, check: (stage: Stage) => unknown) {
  return fc.assert(
    // One expectation for each stage: it is their number that would make this test slow.
    fc.property(STAGES, (stage) => {
      expect(check(stage)).toEqual([]);
    }),
    runs,
  );
}

const panelsOf = ({ rings }: Stage) => rings.flatMap(({ panel }) => (panel ? [panel] : []));
const meets = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

for (const [runs, suite] of propertySuites({ seed: 3, numRuns: 300 }))
  describe('the panels of a sharded store', suite, () => {
    const onEvery = (check: (stage: Stage) => unknown) => checkStages(runs, check);

    it('are one for each group and one for the shard controller, and lie apart within the stage', async () => {
      await onEvery((stage) => {
        const panels = panelsOf(stage);
        const { width, height } = stage.size;
        const over = panels.filter(
          ({ box: b }) => b.x < 0 || b.y < 0 || b.x + b.width > width || b.y + b.height > height,
        );
        const meeting = panels.filter((a, i) => panels.slice(i + 1).some((b) => meets(a.box, b.box)));
        return [...over, ...meeting, ...(panels.length === stage.rings.length ? [] : ['a ring without a panel'])];
      });
    });

    it('bear their own servers, apart from one another and from their shards', async () => {
      await onEvery(({ servers, rings }) => {
        const touching = servers.filter((a, i) =>
          servers.slice(i + 1).some((b) => distance(a.centre, b.centre) < 1.4 * a.radius),
        );
        const astray = servers.filter(({ ring, centre: { x, y }, radius }) => {
          const panel = rings[ring]?.panel;
          if (!panel) return true;
          const { box, shelf } = panel;
          const isInside = x - radius > box.x && x + radius < box.x + box.width && y + radius < box.y + box.height;
          return !isInside || (y - radius < shelf.y + shelf.height && x - radius < shelf.x + shelf.width);
        });
        return [...touching, ...astray];
      });
    });

    it('have room for every name on a phone, even with five groups of five', () => {
      expect(storeOf(5, 5, 2, 390, 295).radius).toBeGreaterThanOrEqual(MIN_RADIUS_FOR_NAME);
    });

    it('have servers with numbers that can be read, on a laptop and on a phone', () => {
      const sizes = ({ rings }: Stage) => rings.map(({ radius }) => Math.round(radius));
      for (const radius of sizes(storeOf(3, 3, 2, 946, 355))) expect(radius).toBeGreaterThanOrEqual(16);
      const phone = storeOf(3, 3, 2, 390, 335);
      for (const radius of sizes(phone)) expect(radius).toBeGreaterThanOrEqual(9);
      expect(phone.radius).toBeGreaterThanOrEqual(15);
    });

    it('cover no card', async () => {
      await onEvery((stage) => {
        return panelsOf(stage).filter(({ box }) => stage.cards.some((other) => meets(box, other)));
      });
    });

    it('have their shelves within them', async () => {
      await onEvery((stage) =>
        panelsOf(stage).filter(
          ({ box, shelf }) =>
            shelf.x < box.x || shelf.x + shelf.width > box.x + box.width || shelf.y + shelf.height > box.y + box.height,
        ),
      );
    });
  });

describe('a shelf', () => {
  const shelf = { x: 10, y: 20, width: 160, height: 20 };

  it('holds as many squares as there are shards, within its bounds and apart', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 0, max: SETUP_OPTIONS.shards.bounds[1] }),
        fc.integer({ min: 50, max: 400 }),
        fc.integer({ min: 12, max: 24 }),
        (count, width, height) => {
          const { side, at } = layoutShardSquares({ ...shelf, width, height }, count);
          const over = at.filter(({ x, y }) => x + side > 10 + width + 0.01 || y + side > 20 + height + 0.01);
          const meeting = at.filter((a, i) => at.slice(i + 1).some((b) => distance(a, b) < side));
          expect([at.length, over, meeting]).toEqual([count, [], []]);
        },
      ),
      { seed: 4 },
    );
  });

  it('has few squares as high as itself, and many in several lines', () => {
    expect(layoutShardSquares(shelf, 3)).toMatchObject({ side: 20, at: [{ x: 10 }, { x: 32 }, { x: 54 }] });
    const many = layoutShardSquares(shelf, 64);
    expect(new Set(many.at.map(({ y }) => y)).size).toBeGreaterThan(1);
    expect([fitsShardNumber(20), fitsShardNumber(many.side)]).toEqual([true, false]);
  });
});

describe('the line on which servers stand', () => {
  const centre = { x: 0, y: 0 };
  const of = (ids: readonly string[]) => ringOutlinePath({ ids, centre, rx: 10, ry: 10 });

  it('goes all round when somebody stands at the bottom, and is open there otherwise', () => {
    expect(of(['n1', 'n2'])).toBe('M0 10A10 10 0 0 1 0-10A10 10 0 0 1 0 10Z'.replace('0-10', '0 -10'));
    expect(of(['n1', 'n2', 'n3'])).toMatch(/^M-8\.66? 5A10 10 0 1 1 8\.66? 5$/);
  });

  for (const [runs, suite] of propertySuites({ seed: 5, numRuns: 40 }))
    it('leaves its panel nowhere', suite, async () => {
      await fc.assert(
        fc.property(fc.integer({ min: 2, max: 9 }), fc.integer({ min: 2, max: 7 }), (groups, each) => {
          for (const { panel, ids, centre: middle, ry } of storeOf(Math.min(groups, 7), each, 2, 1200, 420).rings) {
            const lowest = ids.length % 2 === 1 ? ry * Math.cos(Math.PI / ids.length) : ry;
            if (panel) expect(middle.y + lowest).toBeLessThanOrEqual(panel.box.y + panel.box.height);
          }
        }),
        runs,
      );
    });
});

describe('what flies between panels', () => {
  it('goes in a bow, and comes back on another way', () => {
    const layout = storeOf(3, 3, 1, 964, 400);
    const [there, back] = [messageCurve(layout, 'n1', 'n4'), messageCurve(layout, 'n4', 'n1')];
    if (!there || !back) throw new Error('no way');
    const [up, down] = [pointOnCubic(there, 0.5), pointOnCubic(back, 0.5)];
    expect(up.y).toBeLessThan(Math.min(there.a.y, there.d.y));
    expect(distance(up, down)).toBeGreaterThan(20);
  });

  it('let messages fly from group to group', () => {
    const layout = storeOf(3, 3, 1, 964, 400);
    expect(messageCurve(layout, 'n1', 'n7')).not.toBeNull();
    expect(messageCurve(layout, 'n1', 's2')).not.toBeNull();
    expect(messageCurve(layout, 'c1', 's1')).not.toBeNull();
  });
});
