import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertySuites } from '../../../../../scripts/suites.ts';
import { idsOfKind, processesOf, serverIds } from '../../../../model/scenario/processes.ts';
import { DEFAULT_SETUP } from '../../../../model/scenario/setup.ts';
import { boxesOverlap, distance, distanceToBox, pointOnCubic, round, translateBox } from '../../../figures/geometry.ts';
import { messageCurve, serverLabelBoxes } from './curves.ts';
import { serverExtent, serverTextBoxes } from './footprint.ts';
import { layoutStage, serverPlace } from './layoutStage.ts';
import type { StageLayout } from './layoutTypes.ts';
import { routesOf } from './routes.ts';

function stageOf(servers: number, clerks: number, width: number, height: number) {
  const setup = { ...DEFAULT_SETUP, servers, clerks };
  return layoutStage([{ group: 1, ids: serverIds(setup) }], idsOfKind(processesOf(setup), 'clerk'), { width, height });
}

/** What the servers reach with their labels. */
function boundsOf({ servers }: StageLayout) {
  const reach = servers.map((server) => {
    const { x, y } = server.centre;
    const { left, right, up, down } = serverExtent(server);
    return { left: x - left, right: x + right, top: y - up, bottom: y + down };
  });
  return {
    left: Math.min(...reach.map(({ left }) => left)),
    right: Math.max(...reach.map(({ right }) => right)),
    top: Math.min(...reach.map(({ top }) => top)),
    bottom: Math.max(...reach.map(({ bottom }) => bottom)),
  };
}

describe('the ring', () => {
  it('begins at 12 o’clock and goes clockwise', () => {
    const { servers, rings } = stageOf(5, 0, 960, 480);
    const centre = rings[0]?.centre ?? { x: 0, y: 0 };
    const [n1, n2, n3, n4, n5] = servers.map((place) => place.centre);
    expect(n1?.x).toBeCloseTo(centre.x);
    expect(n1?.y).toBeLessThan(centre.y);
    expect(n2?.x).toBeGreaterThan(centre.x);
    expect(n3?.x).toBeGreaterThan(centre.x);
    expect(n3?.y).toBeGreaterThan(n2?.y ?? 0);
    expect(n4?.x).toBeLessThan(centre.x);
    expect(n5?.x).toBeLessThan(n4?.x ?? 0);
  });

  for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 300 }))
    it('keeps every server within the stage and apart from the others, from one server to 25', suite, async () => {
      await fc.assert(
        fc.property(
          fc.integer({ min: 1, max: 25 }),
          fc.integer({ min: 0, max: 20 }),
          fc.integer({ min: 360, max: 2200 }),
          fc.integer({ min: 330, max: 1200 }),
          (count, clerks, width, height) => {
            const { servers } = stageOf(count, clerks, width, height);
            // One expectation for all: it is their number that would make this test slow.
            const outside = servers.filter(
              ({ centre: { x, y }, radius }) => x < radius || y < radius || x + radius > width || y + radius > height,
            );
            const touching = servers.filter((a, i) =>
              servers.slice(i + 1).some((b) => distance(a.centre, b.centre) < 1.4 * a.radius),
            );
            expect([outside, touching]).toEqual([[], []]);
          },
        ),
        runs,
      );
    });

  it('gives five servers 36 px on a phone, however they are split in two', () => {
    const ids = ['n1', 'n2', 'n3', 'n4', 'n5'];
    for (const count of [1, 2, 3, 4]) {
      const [left, right] = [ids.slice(0, count), ids.slice(count)];
      for (const c2 of [['n1'], ['n5'], ['n1', 'n5']]) {
        const split = { sides: [left, right], clerks: { c1: ['n1'], c2 } };
        const { servers } = layoutStage([{ group: 1, ids }], ['c1', 'c2'], { width: 390, height: 290 }, split);
        expect(Math.min(...servers.map(({ radius }) => 2 * radius))).toBeGreaterThanOrEqual(36);
      }
    }
  });

  it('stands in the middle, and fills the height above the cards', () => {
    for (const [width, height] of [
      [657, 289],
      [788, 488],
    ] as const) {
      const layout = stageOf(5, 1, width, height);
      const { left, right, top, bottom } = boundsOf(layout);
      expect(Math.abs(left - (width - right))).toBeLessThan(10);
      expect(Math.round(top)).toBe(8);
      expect(round(layout.cards[0]!.y - bottom)).toBeLessThanOrEqual(8);
      expect(layout.radius).toBeGreaterThan(height * 0.09);
    }
  });

  it('keeps its form and servers of 36 px in a phone’s Details', () => {
    const { servers, radius } = stageOf(5, 2, 390, 208);
    const ys = servers.map(({ centre }) => centre.y);
    expect(Math.max(...ys) - Math.min(...ys)).toBeGreaterThanOrEqual(80);
    expect(2 * radius).toBeGreaterThanOrEqual(36);
  });

  it('on a narrow stage has the clerks below and the labels above and below', () => {
    const layout = stageOf(5, 2, 390, 420);
    const lowest = Math.max(...layout.servers.map(({ centre, radius }) => centre.y + radius));
    for (const card of layout.cards) {
      expect(card.y).toBeGreaterThan(lowest);
      expect(card.x + card.width).toBeLessThanOrEqual(390);
      expect(card.y + card.height).toBeLessThanOrEqual(420);
    }
    expect(new Set(layout.servers.map(({ label }) => label))).toEqual(new Set(['above', 'below']));
  });

  it('on the small stage of a comparison on a phone has two clerks side by side', () => {
    const [first, second] = stageOf(5, 2, 314, 226).cards;
    expect(first?.y).toBe(second?.y);
    expect((first?.x ?? 0) + (first?.width ?? 0)).toBeLessThan(second?.x ?? 0);
  });

  it('keeps many servers evenly apart', () => {
    const { servers } = stageOf(25, 1, 624, 367);
    const gaps = servers.map(({ centre }, i) => distance(centre, servers[(i + 1) % 25]?.centre ?? centre));
    expect(Math.max(...gaps) - Math.min(...gaps)).toBeLessThan(1);
    expect(servers[0]?.radius).toBeGreaterThan(14);
  });

  it('draws more than nine servers densely', () => {
    expect(stageOf(9, 1, 964, 400).dense).toBe(false);
    const dense = stageOf(25, 1, 964, 400);
    expect(dense.dense).toBe(true);
    expect(dense.radius).toBeLessThan(stageOf(5, 1, 964, 400).radius);
  });

  it('survives a stage that has hardly any room', () => {
    const { servers } = stageOf(5, 3, 40, 30);
    for (const { centre } of servers) expect(Number.isFinite(centre.x + centre.y)).toBe(true);
  });
});

describe('a lesson’s stage, whole or split', () => {
  const SIZES = [
    [824, 675],
    [824, 460],
    [824, 225],
    [390, 480],
    [390, 300],
    [390, 207],
    [390, 160],
  ] as const;
  const IDS = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const SPLITS = ['', 'n1 n2|n3 n4 n5', 'n1|n2 n3 n4 n5', 'n1 n3|n2 n4 n5', 'n1 n2|n3|n4 n5', 'n1|n2|n3|n4|n5'];
  const stages = SIZES.flatMap(([width, height]) =>
    SPLITS.map((text) => {
      const sides = text.split('|').map((side) => side.split(' '));
      const split = text === '' ? null : { sides, clerks: { c1: ['n1'] } };
      const clerks = height > 200 ? ['c1'] : [];
      const layout = layoutStage([{ group: 1, ids: IDS }], clerks, { width, height, isAlone: true }, split);
      return { layout, name: `${text} on ${width} x ${height}`, sides: split?.sides ?? [IDS] };
    }),
  );
  const textsOn = ({ servers }: StageLayout) =>
    servers.flatMap((server) =>
      serverTextBoxes(server).map((box) => ({ ...translateBox(box, server.centre), id: server.id })),
    );

  it('has room for every name, badge and value, with up to two sides', () => {
    const cramped = stages.filter(({ layout, sides }) => sides.length < 3 && layout.dense);
    expect(cramped.map(({ name }) => name)).toEqual([]);
    for (const { layout } of stages)
      for (const { fontSize } of layout.servers) expect(fontSize).toBe(layout.size.width > 400 ? 14 : 12);
  });

  it('has no text on another, on a server or a card, or beyond its edge', () => {
    const wrong = stages.flatMap(({ layout, name }) => {
      const { servers, cards, columns, size } = layout;
      const texts = layout.dense ? [] : textsOn(layout);
      const fixed = [...cards, ...columns.map(({ heading }) => heading)];
      const isWrong = (box: (typeof texts)[number]) =>
        texts.some((other) => other.id !== box.id && boxesOverlap(box, other)) ||
        servers.some(({ id, centre, radius }) => id !== box.id && distanceToBox(centre, box) < radius) ||
        fixed.some((other) => boxesOverlap(box, other)) ||
        Math.min(box.x, box.y, size.width - box.x - box.width, size.height - box.y - box.height) < 0;
      return texts.filter(isWrong).map(({ id }) => `${id}: ${name}`);
    });
    expect(wrong).toEqual([]);
  });

  it('has a wall between any two of up to three sides, and none within one', () => {
    for (const { layout, name, sides } of stages.filter(({ sides }) => sides.length <= 3)) {
      const wallsLeftOf = (id: string) =>
        layout.walls.filter(({ x }) => x < (serverPlace(layout, id)?.centre.x ?? 0)).length;
      const places = sides.map((side) => [...new Set(side.map(wallsLeftOf))]);
      expect(places.flat().toSorted(), name).toEqual(sides.map((_, i) => i));
    }
  });

  it('stops a message before the first wall on its way', () => {
    for (const { layout, name, sides } of stages.filter(({ sides }) => sides.length === 2)) {
      const wall = layout.walls[0]?.x ?? 0;
      const way = routesOf(layout)({ from: sides[0]?.[0] ?? '', to: sides[1]?.[1] ?? '' });
      if (!way) throw new Error('no way');
      const { x } = pointOnCubic(way.curve, way.stopAt);
      const sender = serverPlace(layout, sides[0]?.[0] ?? '')?.centre.x ?? 0;
      expect([x < wall, Math.abs(x - wall) < 30], name).toEqual([sender < wall, true]);
    }
  });

  it('lets no message begin on its sender or its texts, where there is room', () => {
    const wrong = stages
      .filter(({ layout }) => layout.size.height >= 460 && !layout.dense)
      .flatMap(({ layout, name }) =>
        layout.servers.flatMap(({ id, centre, radius }) => {
          const own = textsOn(layout).filter((box) => box.id === id);
          const starts = IDS.flatMap((to) => (to === id ? [] : (messageCurve(layout, id, to)?.a ?? [])));
          const isOn = starts.some(
            (at) => distance(at, centre) < radius + 8 || own.some((box) => distanceToBox(at, box) < 6),
          );
          return isOn ? [`${id}: ${name}`] : [];
        }),
      );
    expect(wrong).toEqual([]);
  });
});

describe('the way of a message', () => {
  const layout = stageOf(5, 2, 964, 400);

  it('begins near one server and ends near the other', () => {
    const way = messageCurve(layout, 'n1', 'n3');
    const [n1, n3] = [serverPlace(layout, 'n1'), serverPlace(layout, 'n3')];
    if (!way || !n1 || !n3) throw new Error('no way');
    for (const [end, place] of [
      [way.a, n1],
      [way.d, n3],
    ] as const) {
      const gap = distance(end, place.centre) - place.radius;
      expect(gap).toBeGreaterThan(0);
      expect(gap).toBeLessThan(distance(n1.centre, n3.centre) / 4);
    }
  });

  it('keeps the two directions apart', () => {
    const [out, back] = [messageCurve(layout, 'n1', 'n3'), messageCurve(layout, 'n3', 'n1')];
    if (!out || !back) throw new Error('no way');
    for (const share of [0.1, 0.5, 0.9]) {
      expect(distance(pointOnCubic(out, share), pointOnCubic(back, 1 - share))).toBeGreaterThan(layout.radius * 0.3);
    }
  });

  it('leads from a client to each server on the stage, without touching another one', () => {
    for (const [width, height] of [
      [657, 289],
      [657, 249],
      [946, 355],
      [946, 300],
      [1194, 488],
      [757, 321],
      [390, 335],
    ] as const) {
      for (const [servers, clerks] of [
        [3, 1],
        [5, 1],
        [5, 3],
        [7, 2],
      ] as const) {
        const layout = stageOf(servers, clerks, width, height);
        const wrong = layout.cards.flatMap((card) =>
          layout.servers.flatMap(({ id }) => {
            const way = messageCurve(layout, card.id, id);
            if (!way) return [`${card.id} to ${id}: none`];
            const places = Array.from({ length: 51 }, (_, i) => pointOnCubic(way, i / 50));
            const others = layout.servers.filter((other) => other.id !== id);
            const met = others.filter(({ centre, radius }) => places.some((at) => distance(at, centre) < radius));
            const leaves = places.some(({ x, y }) => Math.min(x, y, width - x, height - y) < 6);
            return [...met.map((other) => `through ${other.id}`), ...(leaves ? ['off the stage'] : [])].map(
              (what) => `${card.id} to ${id} ${what}`,
            );
          }),
        );
        expect(wrong, `${servers} servers on ${width} x ${height}`).toEqual([]);
      }
    }
  });

  it('runs behind no name in a presentation', () => {
    const behind = (servers: number, clerks: number) => {
      const setup = { ...DEFAULT_SETUP, servers, clerks };
      const size = { width: 345, height: 360, isAlone: true };
      const layout = layoutStage([{ group: 1, ids: serverIds(setup) }], idsOfKind(processesOf(setup), 'clerk'), size);
      return layout.cards.flatMap((card) =>
        layout.servers.flatMap(({ id }) => {
          const way = messageCurve(layout, card.id, id);
          const places = way ? Array.from({ length: 21 }, (_, i) => pointOnCubic(way, i / 20)) : [];
          const isCovered = serverLabelBoxes(layout).some((box) =>
            places.some(({ x, y }) => x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height),
          );
          return isCovered ? [`${card.id} to ${id}`] : [];
        }),
      );
    };
    expect([behind(5, 1), behind(5, 2), behind(3, 2)]).toEqual([[], [], []]);
  });

  it('between a clerk and a server leaves the card and comes back to it', () => {
    const [out, back] = [messageCurve(layout, 'c1', 'n2'), messageCurve(layout, 'n2', 'c1')];
    const card = layout.cards[0];
    expect(out?.a.y).toBe(card?.y);
    expect(back?.d.y).toBe(card?.y);
    expect(distance(out?.a ?? { x: 0, y: 0 }, back?.d ?? { x: 0, y: 0 })).toBeGreaterThan(0);
  });

  it('does not exist where a process does not', () => {
    expect(messageCurve(layout, 'n1', 'n9')).toBeNull();
    expect(messageCurve(layout, 'c1', 'c2')).toBeNull();
  });
});

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 100 }))
  it('keeps the clients clear of the servers', suite, async () => {
    const between = (min: number, max: number) => fc.integer({ min, max });
    await fc.assert(
      fc.property(
        between(2, 9),
        between(1, 20),
        between(360, 1400),
        between(280, 700),
        fc.boolean(),
        (count, clients, width, height, isSplit) => {
          const setup = { ...DEFAULT_SETUP, servers: count, clerks: clients };
          const [ids, clerks] = [serverIds(setup), idsOfKind(processesOf(setup), 'clerk')];
          const split = isSplit ? { sides: [ids.slice(0, 1), ids.slice(1)], clerks: { c1: ['n1'] } } : null;
          const { cards, servers } = layoutStage([{ group: 1, ids }], clerks, { width, height }, split);
          const covered = servers.filter(({ centre, radius }) =>
            cards.some((card) => distanceToBox(centre, card) < radius),
          );
          expect(covered).toEqual([]);
        },
      ),
      runs,
    );
  });
