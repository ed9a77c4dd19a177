import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { logOf, server, worldOf } from '../../../tests/sampleWorld.fixture.ts';
import { type LogShape, logShape } from '../axis/logShape.ts';
import { firstConflict, indexesByImportance, replicaCountText, sortByPartitionSide } from './boardFacts.ts';
import { layoutBoard } from './layoutBoard.ts';

const shapeOf = (length: number, base = 0): LogShape =>
  logShape([server('n1', { log: { ...logOf(...Array(length).fill(1)), base } })]);

describe('the logs of a lesson', () => {
  it('fit their room, have every index once, and never fold the most important one', async () => {
    const sizes = fc.record({ width: fc.integer({ min: 378, max: 1400 }), height: fc.integer({ min: 150, max: 900 }) });
    const indexes = fc.uniqueArray(fc.integer({ min: 1, max: 40 }), { minLength: 7, maxLength: 20 });
    await fc.assert(
      fc.property(sizes, indexes, fc.boolean(), fc.boolean(), (size, wanted, isAlone, hasTerms) => {
        const { columns, head, spare, data, font } = layoutBoard(size, {
          indexes: wanted.map((index) => ({ index, letters: 1 + (index % 8) })),
          rows: 5,
          splits: 0,
          shape: shapeOf(40),
          snapshotEnds: [],
          dataLetters: [5],
          isAlone,
          hasTerms,
        });
        expect(columns.reduce((sum, { width }) => sum + width, head + spare + data)).toBeLessThanOrEqual(size.width);
        expect([...columns.map(({ first }) => first), 41]).toEqual([1, ...columns.map(({ last }) => last + 1)]);
        expect(columns.find(({ first }) => first === wanted[0])?.kind).toBe('full');
        expect(font).toBeGreaterThanOrEqual(12);
      }),
      { seed: 1 },
    );
  });

  it.each([
    ['a phone', 390],
    ['a projector', 306],
  ])('show all of five writes on %s', (_, width) => {
    const indexes = [5, 4, 3, 2, 1].map((index) => ({ index, letters: 5, denseLetters: index === 1 ? 2 : 3 }));
    const content = { rows: 3, splits: 0, shape: shapeOf(5), dataLetters: [], isAlone: false, hasTerms: true };
    const { columns } = layoutBoard({ width, height: 100 }, { ...content, indexes, snapshotEnds: [] });
    expect(columns.map(({ kind }) => kind)).toEqual(Array(5).fill('full'));
  });

  const servers = [
    server('n1', { log: logOf(1, 2, 2) }),
    server('n2', { log: logOf(1, 2) }),
    server('n3', { log: logOf(1, 3) }),
  ];

  it('keep what the text names before the newest entries', () => {
    expect(indexesByImportance(servers, [], null)).toEqual([3, 2, 1]);
    expect(indexesByImportance(servers, [{ kind: 'value', key: 'x', value: '1' }], 2)).toEqual([2, 1, 3]);
  });

  it('keep the index at which they differ, if the text names nothing', () => {
    expect(indexesByImportance(servers, firstConflict(servers), null)).toEqual([2, 3, 1]);
    expect(firstConflict(servers.slice(0, 2))).toEqual([]);
  });

  it('tell a shorter snapshot from a longer one', () => {
    const content = { rows: 3, splits: 0, shape: shapeOf(1, 12), dataLetters: [], isAlone: true, hasTerms: false };
    const indexes = [{ index: 13, letters: 5 }];
    const { columns } = layoutBoard({ width: 800, height: 600 }, { ...content, indexes, snapshotEnds: [12, 12, 6] });
    expect(columns.map(({ last }) => last)).toEqual([6, 12, 13]);
  });

  it('stand together by the sides of a split network, and in order otherwise', () => {
    const rows = (...cuts: string[]) => {
      const world = worldOf(servers);
      const links = Object.fromEntries(cuts.map((way) => [way, { ...world.link, cut: true }]));
      return sortByPartitionSide({ ...world, links }, servers).map(({ id }) => id);
    };
    expect(rows('n1>n2', 'n2>n1', 'n2>n3', 'n3>n2')).toEqual(['n1', 'n3', 'n2']);
    expect(rows('n1>n2', 'n2>n1')).toEqual(['n1', 'n2', 'n3']);
  });

  it('count the copies of an entry, and name it, if exactly those are framed', () => {
    const copies = (...nodes: string[]) => replicaCountText(worldOf(servers), servers, { index: 2, nodes });
    expect([copies('n1', 'n2'), copies('n3')]).toEqual(['2 of 3 have x = 2', '1 of 3 has x = 2']);
    expect([copies('n1'), copies('n1', 'n3')]).toEqual([null, null]);
  });
});
