import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { propertySuites } from '../../../../../scripts/suites.ts';
import { append, listOf } from '../../../../model/base/list.ts';
import type { Entry } from '../../../../model/raft/raft.ts';
import type { ServerNode } from '../../../../model/world.ts';
import { entry, logOf, put, server } from '../../../tests/sampleWorld.fixture.ts';
import { entryAt, logCells } from '../cells.ts';
import { type ColumnRequest, chooseColumns } from './chooseColumns.ts';
import { type Column, columnAt, indexesIn, isSingle, totalWidth } from './columns.ts';
import { logShape } from './logShape.ts';

const WIDTHS = { full: 110, small: 24, fold: 48, snapshot: 40, mixed: 48 };
const columnsOf = (servers: readonly ServerNode[], room: number, more?: Partial<ColumnRequest>): readonly Column[] =>
  chooseColumns(logShape(servers), { room, olderRoom: 0.3 * room, widthOf: (kind) => WIDTHS[kind], ...more });

/** Any logs at all, as under a bug: terms may go down, and entries of one term may differ. */
const RUN = fc.tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 20 }), fc.constantFrom('a', 'a', 'b'));
const SERVERS = fc
  .array(fc.tuple(fc.array(RUN, { maxLength: 4 }), fc.nat(12), fc.nat(50)), { minLength: 1, maxLength: 5 })
  .map((rows) =>
    rows.map(([runs, base, commitIndex], row) => {
      const entries = runs
        .flatMap(([term, length, value]) => Array.from({ length }, () => ({ term, value })))
        .map(({ term, value }, i) => entry(base + i + 1, term, put('x', value, 1)));
      return server(`n${row + 1}`, { log: { base, baseTerm: 1, bytes: 0, entries: listOf(entries) }, commitIndex });
    }),
  );
const ROOM = fc.integer({ min: 240, max: 1900 });
const plainLog = (length: number): ServerNode[] => [server('n1', { log: logOf(...Array(length).fill(1)) })];

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 200 }))
  it('columns have each index once, fit, and fold only what looks alike', suite, async () => {
    await fc.assert(
      fc.property(SERVERS, ROOM, fc.nat(60), (servers, room, wanted) => {
        const [shape, columns] = [logShape(servers), columnsOf(servers, room, { wanted: [wanted] })];
        const all = indexesIn({ first: 1, last: shape.newest });
        const look = (index: number): string =>
          servers
            .map((one) => [index <= one.raft.log.base, logCells(one, [index]).map((c) => [c.entry.term, c.state])])
            .join('|');
        const differs = (index: number): boolean =>
          new Set(servers.flatMap((one) => entryAt(one, index) ?? []).map((one) => JSON.stringify(one))).size > 1;
        expect(columns.flatMap(indexesIn)).toEqual(all);
        expect(totalWidth(columns)).toBeLessThanOrEqual(room);
        for (const column of columns) {
          if (column.kind !== 'mixed') expect(new Set(indexesIn(column).map(look)).size).toBe(1);
          expect(shape.hasConflict(column)).toBe(indexesIn(column).some(differs));
        }
        for (const index of [wanted, all.find(differs) ?? 0].filter(shape.hasEntry))
          expect(columnAt(columns, index)).toSatisfy(isSingle);
        const stretches = new Set(all.map(shape.stretchStart)).size;
        if ((stretches + 3) * WIDTHS.fold <= room) expect(columns.map(({ kind }) => kind)).not.toContain('mixed');
      }),
      runs,
    );
  });

it('a short log is all in full', () => {
  expect(columnsOf(plainLog(5), 600).map(({ kind }) => kind)).toEqual(Array(5).fill('full'));
});

it('all required entries get their commands, however old they are', () => {
  const columns = columnsOf(plainLog(80), 700, { required: [3, 20, 41] });
  expect([3, 20, 41].map((index) => columnAt(columns, index)?.kind)).toEqual(Array(3).fill('full'));
});

it('four of five new entries leave the older columns in place', () => {
  const folds = indexesIn({ first: 50, last: 99 }).map((length) => columnsOf(plainLog(length), 600)[0]?.last);
  expect(new Set(folds).size).toBeLessThanOrEqual(11);
});

it('the columns up to the pointer stay in place while the log grows', () => {
  const held = columnsOf(plainLog(30), 600).slice(0, 6);
  for (let length = 31; length < 60; length++) {
    const columns = columnsOf(plainLog(length), 600, { held });
    expect(columns.slice(0, 5)).toEqual(held.slice(0, 5));
    expect([columns[5]?.first, columns.at(-1)?.last]).toEqual([held[5]?.first, length]);
  }
});

it('a new entry doesn’t make it read the old ones', () => {
  let reads = 0;
  const counted = (index: number): Entry =>
    Object.defineProperty(entry(index, 1, { type: 'noop' }), 'term', { get: () => Math.sign(++reads) });
  const log = { ...logOf(), entries: listOf(indexesIn({ first: 1, last: 5000 }).map(counted)) };
  columnsOf([server('n1', { log })], 600);
  reads = 0;
  columnsOf([server('n1', { log: { ...log, entries: append(log.entries, counted(5001)) } })], 600);
  expect(reads).toBeLessThan(20);
});
