import { describe, expect, it } from 'vitest';
import { partitionSides } from '../../../../model/network/sides.ts';
import type { Configuration } from '../../../../model/raft/members.ts';
import type { LinkRule } from '../../../../model/scenario/command.ts';
import { DEFAULT_SETUP } from '../../../../model/scenario/setup.ts';
import { distanceToLine } from '../../../figures/geometry.ts';
import { server } from '../../../tests/sampleWorld.fixture.ts';
import { layoutStage } from '../layout/layoutStage.ts';
import { columnHeading } from './sideHeading.ts';
import { networkPartitionOf, sideOutline } from './sides.ts';
import { linkShapes } from './Wires.tsx';

const OPEN: LinkRule = { cut: false, loss: 0, duplicate: 0, latency: [10, 30] };
const CUT: LinkRule = { ...OPEN, cut: true };
const IDS = ['n1', 'n2', 'n3', 'n4', 'n5'];
const layout = layoutStage([{ group: 1, ids: IDS }], [], { width: 900, height: 480 });

/** Links of which these directions are cut. */
function cut(...directions: string[]) {
  return {
    setup: DEFAULT_SETUP,
    link: OPEN,
    unplugged: [],
    links: Object.fromEntries(directions.map((d) => [d, CUT])),
  };
}

/** Every direction between two sets. */
function between(left: readonly string[], right: readonly string[]): string[] {
  return left.flatMap((a) => right.flatMap((b) => [`${a}>${b}`, `${b}>${a}`]));
}

describe('sides', () => {
  it('are one while everybody can be reached', () => {
    expect(partitionSides(cut(), IDS)).toEqual([IDS]);
    expect(partitionSides(cut('n1>n2', 'n2>n1', 'n3>n4'), IDS)).toEqual([IDS]);
  });

  it('are those of a partition', () => {
    const wiring = cut(...between(['n1', 'n4'], ['n2', 'n3', 'n5']));
    expect(partitionSides(wiring, IDS)).toEqual([
      ['n1', 'n4'],
      ['n2', 'n3', 'n5'],
    ]);
  });

  it('are known for each client', () => {
    const wiring = cut(...between(['n1', 'n2', 'c1'], ['n3', 'n4', 'n5']));
    expect(networkPartitionOf(wiring, IDS, ['c1', 'c2'])?.clerks).toEqual({ c1: ['n1'], c2: ['n1', 'n3'] });
  });

  it('stay one as long as one direction is open', () => {
    const directions = between(['n1'], ['n2', 'n3', 'n4', 'n5']).filter((d) => d !== 'n4>n1');
    expect(partitionSides(cut(...directions), IDS)).toEqual([IDS]);
  });

  it('leave a server alone that nobody reaches', () => {
    expect(partitionSides(cut(...between(['n3'], ['n1', 'n2', 'n4', 'n5'])), IDS)[1]).toEqual(['n3']);
  });

  it('are drawn around neighbours as one area', () => {
    expect(sideOutline(layout, ['n1', 'n2', 'n3'])).toMatchObject({
      areas: expect.stringMatching(/^M[^M]*Z$/),
      bridges: '',
    });
    expect(sideOutline(layout, IDS).areas).toMatch(/^M[^M]*Z$/);
  });

  it('are not torn apart where the ring closes', () => {
    expect(sideOutline(layout, ['n1', 'n2', 'n5']).bridges).toBe('');
  });

  it('are drawn around others as areas with a bridge, so that nobody else stands in them', () => {
    const { areas, bridges } = sideOutline(layout, ['n1', 'n2', 'n4']);
    expect(areas.match(/M/g)).toHaveLength(2);
    expect(bridges.match(/M/g)).toHaveLength(1);
  });

  it('have no bridge behind a server of another side, if there is another way', () => {
    const groups = [1, 2, 3].map((group) => ({ group, ids: [1, 2, 3].map((i) => `n${3 * (group - 1) + i}`) }));
    const wide = layoutStage(groups, [], { width: 940, height: 366 });
    const apart = ['n4', 'n5', 'n6'];
    const side = wide.servers.map(({ id }) => id).filter((id) => !apart.includes(id));
    const [ax = 0, ay = 0, bx = 0, by = 0] =
      sideOutline(wide, side)
        .bridges.match(/[\d.]+/g)
        ?.map(Number) ?? [];
    for (const { id, centre } of wide.servers.filter((place) => apart.includes(place.id)))
      expect(distanceToLine(centre, { x: ax, y: ay }, { x: bx, y: by }), id).toBeGreaterThan(wide.radius);
  });
});

describe('the words of a side', () => {
  const voters = IDS;
  const said = (side: string, members: Configuration, down = '') => {
    const nodes = [...IDS, 'n6'].map((id) =>
      server(id, { members: { ...members, index: 0 } }, { health: down.includes(id) ? 'down' : 'up' }),
    );
    const { counts, verdict } = columnHeading(
      { nodes },
      1,
      side.split('|').map((ids) => ids.split(' ')),
    );
    return `${counts[0]}: ${verdict}`;
  };

  it.each([
    ['n1 n2', { voters }, '', '2 of 5: no majority'],
    ['n3 n4 n5', { voters }, '', '3 of 5: a majority'],
    ['n1 n2', { voters: ['n1', 'n2', 'n3', 'n4'] }, '', '2 of 4: no majority'],
    ['n3 n4 n5', { voters }, 'n4', '2 of 5 running: no majority'],
    ['n1 n2 n6', { voters, learners: ['n6'] }, '', '2 of 5 voters: no majority'],
    ['n1 n2 n6', { voters, learners: ['n6'] }, 'n6', '2 of 5 voters: no majority'],
    ['n1 n2 n3', { voters, witnesses: ['n3'] }, '', '3 of 5: a majority'],
    [
      'n1 n2 n3',
      { voters: ['n3', 'n4', 'n5'], outgoing: ['n1', 'n2', 'n3'] },
      '',
      '3 of 3 old, 1 of 3 new: no majority',
    ],
    [
      'n2 n3 n4',
      { voters: ['n3', 'n4', 'n5'], outgoing: ['n1', 'n2', 'n3'] },
      '',
      '2 of 3 old, 2 of 3 new: a majority',
    ],
    ['n1 n2 n3', { voters: [] }, '', '3 of 6: no majority'],
    ['n1|n2|n3', { voters }, '', 'all isolated: no majority'],
  ])('%s of %j, crashed: %j', (side, members, down, words) => expect(said(side, members, down)).toBe(words));

  it('go by the configuration that the side itself has', () => {
    const old = { members: { voters: ['n1', 'n2', 'n3'], index: 0 } };
    const nodes = IDS.map((id, i) => server(id, i < 2 ? old : { members: { voters, index: 1 } }));
    expect([IDS.slice(0, 2), IDS.slice(2)].map((side) => columnHeading({ nodes }, 1, [side]).verdict)).toEqual([
      'a majority',
      'a majority',
    ]);
  });
});

describe('lines between servers', () => {
  const kinds = (wiring: ReturnType<typeof cut>) =>
    Object.fromEntries(
      linkShapes(
        wiring,
        layoutStage([{ group: 1, ids: IDS }], [], layout.size, networkPartitionOf(wiring, IDS, [])),
        partitionSides(wiring, IDS),
      ).map(({ a, b, kind }) => [`${a} ${b}`, kind] as const),
    );

  it('join every pair once', () => {
    expect(Object.keys(kinds(cut()))).toHaveLength(10);
    expect(new Set(Object.values(kinds(cut())))).toEqual(new Set(['open']));
  });

  it('tell a cut from a one-way cut from a partition', () => {
    expect(kinds(cut('n1>n2', 'n2>n1', 'n4>n3'))).toMatchObject({
      'n1 n2': 'cut',
      'n3 n4': 'one-way',
      'n1 n3': 'open',
    });
    const wiring = cut(...between(['n1', 'n2'], ['n3', 'n4', 'n5']), 'n4>n5', 'n5>n4');
    expect(kinds(wiring)).toEqual({ 'n1 n2': 'open', 'n3 n4': 'open', 'n3 n5': 'open', 'n4 n5': 'cut' });
  });

  it('show which direction of a one-way cut still works', () => {
    const shape = linkShapes(cut('n4>n3'), layout, [IDS]).find(({ kind }) => kind === 'one-way');
    const n4 = layout.servers[3]?.centre ?? { x: 0, y: 0 };
    const n3 = layout.servers[2]?.centre ?? { x: 0, y: 0 };
    expect(shape?.cutFrom).toBe('n4');
    // What still works is n3 to n4: the arrow head is near n4 and points to it.
    expect(Math.abs((shape?.arrow?.at.x ?? 0) - n4.x)).toBeLessThan(Math.abs((shape?.arrow?.at.x ?? 0) - n3.x));
    expect(shape?.arrow?.towards.x).toBeLessThan(0);
  });

  it('on a dense stage are only those that are not as they should be', () => {
    const ids = Array.from({ length: 12 }, (_, i) => `n${i + 1}`);
    const dense = layoutStage([{ group: 1, ids }], [], { width: 900, height: 480 });
    expect(linkShapes(cut(), dense, [ids])).toEqual([]);
    expect(linkShapes(cut('n1>n5'), dense, [ids]).map(({ kind }) => kind)).toEqual(['one-way']);
  });
});
