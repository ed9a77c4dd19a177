import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { listOf, toArray } from '../../../model/base/list.ts';
import { DEFAULT_SETUP } from '../../../model/scenario/setup.ts';
import { fitOpText } from '../../../wording/text/fitOp.ts';
import { membersChangeTexts } from '../../../wording/text/op.ts';
import { sampleKvOp } from '../../../wording/text/sampleMessages.fixture.ts';
import { entry, logOf, put, server, worldOf } from '../../tests/sampleWorld.fixture.ts';
import { indexesIn } from './axis/columns.ts';
import { logChanges } from './axis/logChanges.ts';
import { variableTexts } from './board/variableTexts.ts';
import { cellAriaLabel, leaderIndexesFor, logCells, membersChange } from './cells.ts';
import { logGroups } from './logGroups.ts';
import { serverRow } from './serverRow.ts';

const EVERY = indexesIn({ first: 1, last: 99 });
const peer = (id: string, nextIndex: number, matchIndex: number) => ({
  id,
  nextIndex,
  matchIndex,
  inFlight: 0,
  silentBeats: 0,
  refusals: 0,
});

describe('a row', () => {
  it('tells stored from committed from applied', () => {
    const cells = logCells(server('n1', { log: logOf(1, 1, 2), commitIndex: 2, lastApplied: 1 }), EVERY);
    expect(cells.map(({ state }) => state)).toEqual(['applied', 'committed', 'stored']);
    expect(cells.map(({ entry }) => entry.term)).toEqual([1, 1, 2]);
  });

  it('marks what a crash would lose, where the disk takes its time', () => {
    const quick = server('n1', { log: logOf(1, 1, 1) });
    expect(logCells(quick, EVERY).some(({ unsafe }) => unsafe)).toBe(false);
    const plain = server('n1', { log: logOf(1, 1, 1), durableIndex: 2 });
    const slow = { ...plain, disk: { ...plain.disk, delay: [5, 9] as const } };
    expect(logCells(slow, EVERY).map(({ unsafe }) => unsafe)).toEqual([false, false, true]);
    const third = logCells(slow, EVERY)[2];
    expect(third && cellAriaLabel(third)).toBe('index 3, term 1, put x 3, not known to be committed, only in memory');
  });

  it('marks what a crash would lose, where the disk lies', () => {
    const plain = server('n1', { log: logOf(1, 1, 2) });
    const kept = { ...plain.disk.durable, log: logOf(1, 1, 1) };
    const liar = { ...plain, disk: { ...plain.disk, fault: { kind: 'lying', kept } as const } };
    expect(logCells(liar, EVERY).map(({ unsafe }) => unsafe)).toEqual([false, false, true]);
  });

  it('shows what the snapshot stands for, even if its contents are unknown', () => {
    const log = { ...logOf(2, 2), base: 40, baseTerm: 1 };
    const entries = toArray(log.entries).map((entry) => ({ ...entry, index: entry.index + 40 }));
    const compacted = server('n1', { log: { ...log, entries: listOf(entries) }, commitIndex: 42, lastApplied: 42 });
    const source = { world: worldOf([compacted]), stores: null, indexes: EVERY, keepsSessions: false };
    expect(serverRow(compacted, source)).toMatchObject({
      snapshot: { index: 40, term: 1, data: null },
      entries: [{ index: 41 }, { index: 42 }],
    });
  });

  it('windowed is the whole row filtered', async () => {
    const whole = server('n1', { log: logOf(...Array.from({ length: 120 }, (_, i) => 1 + (i >> 5))), commitIndex: 60 });
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 130 }), fc.integer({ min: 0, max: 40 }), (first, more) => {
        const columns = { first, last: first + more };
        const expected = logCells(whole, indexesIn({ first: 1, last: 200 })).filter(
          ({ index }) => index >= columns.first && index <= columns.last,
        );
        expect(logCells(whole, indexesIn(columns))).toEqual(expected);
      }),
      { seed: 1 },
    );
  });
});

describe('what leaders believe', () => {
  const peers = [peer('n2', 4, 3), peer('n3', 2, 0)];
  const young = server('n1', { role: { kind: 'leader', peers }, currentTerm: 3 });
  const old = server('n3', { role: { kind: 'leader', peers: [peer('n2', 9, 8)] }, currentTerm: 2 });

  it('is told for each follower, the leader of the highest term first', () => {
    expect(leaderIndexesFor('n2', [old, server('n2'), young])).toMatchObject([
      { leader: 'n1', term: 3, nextIndex: 4, matchIndex: 3 },
      { leader: 'n3', term: 2, nextIndex: 9, matchIndex: 8 },
    ]);
  });

  it('stands beside the logs, also for a crashed follower, whose own variables are gone', () => {
    const servers = [young, server('n2', { commitIndex: 2 }, { health: 'down' }), old];
    expect(variableTexts(servers, 'matchIndex')).toEqual(['', '3', '0']);
    expect(variableTexts(servers, 'commitIndex')).toEqual(['0', '', '0']);
  });

  it('is gone with a leader that has crashed', () => {
    expect(leaderIndexesFor('n2', [{ ...young, health: 'down' }, server('n2')])).toEqual([]);
  });
});

describe('a cell', () => {
  const VALUES = ['1', '2', '12', 'one', 'none', 'north', 'nothing'];

  it('shows what differs between two ops on the same key, also on a phone', () => {
    for (const letters of [12, 22]) {
      for (const type of ['put', 'append', 'cas'] as const) {
        const shown = VALUES.map((value) => fitOpText(sampleKvOp(type, 'x', value), letters));
        expect(new Set(shown).size, `${type} in ${letters}: ${shown.join(' | ')}`).toBe(VALUES.length);
      }
    }
  });

  it('shows what a configuration entry changes, or how much if there’s no room', () => {
    const change = membersChangeTexts;
    const three = { voters: ['n1', 'n2', 'n3'] };
    const four = ['n1', 'n2', 'n3', 'n4'];
    const joint = { voters: ['n1', 'n4', 'n5'], outgoing: three.voters };
    expect(change(three, { voters: four })).toEqual(['+n4', '+1']);
    expect(change(three, { voters: ['n1', 'n3'] })).toEqual(['−n2', '−1']);
    expect(change(three, { ...three, learners: ['n4'] })).toEqual(['n4 learner', 'learner']);
    expect(change({ ...three, learners: ['n4'] }, { voters: four })).toEqual(['+n4', '+1']);
    expect(change(three, { voters: four, witnesses: ['n4'] })).toEqual(['n4 witness', 'witness']);
    expect(change(three, joint)).toEqual(['+n4 +n5 −n2 −n3', '→ n1 n4 n5', '+2 −2']);
    expect(change(joint, { voters: joint.voters })).toEqual(['n1 n4 n5', '3 voters', 'final']);
  });

  it('compares a configuration entry with the one before it, and the first one with the servers of the setup', () => {
    const of = (index: number, ...voters: string[]) => entry(index, 1, { type: 'config', voters });
    const entries = listOf([of(5, 'n1', 'n2', 'n3', 'n4'), of(6, 'n1', 'n2', 'n4')]);
    const log = { base: 4, baseTerm: 1, entries, bytes: 0 };
    const texts = (one: ReturnType<typeof server>) =>
      logCells(one, EVERY).map((cell) => membersChange(one, cell, { ...DEFAULT_SETUP, servers: 3, spares: 2 }));
    expect(texts(server('n1', { log }))).toEqual([
      ['+n4', '+1'],
      ['−n3', '−1'],
    ]);
  });
});

describe('disagreement', () => {
  it('is where two servers store entries of different terms, not where one stores nothing', () => {
    const servers = [server('n1', { log: logOf(1, 1, 2, 2) }), server('n2', { log: logOf(1, 1, 3) }), server('n3')];
    expect(logChanges(servers).conflicts).toEqual([3]);
  });

  it('is also between two entries of one term, if two clusters or a bug have made them', () => {
    const logWith = (value: string) => ({ ...logOf(1), entries: listOf([entry(1, 1, put('x', value, 1))]) });
    const servers = [server('n1', { log: logWith('1') }), server('n2', { log: logWith('2') })];
    expect(logChanges(servers).conflicts).toEqual([1]);
  });
});

it('a configuration entry is a stretch of its own, also within one term', () => {
  const entries = [1, 2, 3, 4, 5].map((index) => entry(index, 1));
  const startsOf = (all: typeof entries) =>
    logChanges([server('n1', { log: { ...logOf(), entries: listOf(all) } })]).starts;
  expect(startsOf(entries)).toEqual([1, 6]);
  expect(startsOf(entries.with(2, entry(3, 1, { type: 'config', voters: ['n1', 'n2'] })))).toEqual([1, 3, 4, 6]);
});

describe('the tables', () => {
  const SETUP = { ...DEFAULT_SETUP, shards: 4, groups: 2, servers: 2, controllers: 1 };
  const leads = { role: { kind: 'leader', peers: [] }, currentTerm: 2 } as const;
  const config = { num: 3, shards: [100, 100, 101, 101], groups: { 100: ['n1', 'n2'], 101: ['n3', 'n4'] } };

  it('are one for each group of a sharded store, each with its leader and its configuration', () => {
    const machine = { kind: 'shardKv', gid: 100, config, shards: {} } as const;
    const nodes = [
      server('n1', { ...leads, log: logOf(1, 2) }, { group: 100, machine }),
      server('n2', {}, { group: 100, machine }),
      server('n3', { log: logOf(1, 1) }, { group: 101 }),
      server('n4', {}, { group: 101 }),
      server('s1', {}, { group: 0 }),
    ];
    const groups = logGroups(worldOf(nodes, { setup: SETUP }));
    expect(groups.map(({ name, remark, servers }) => [name, remark, servers.map(({ id }) => id)])).toEqual([
      ['Group 100', 'configuration 3, n1 leads', ['n1', 'n2']],
      ['Group 101', 'no leader', ['n3', 'n4']],
      ['Shard controller', 'no leader', ['s1']],
    ]);
    // Entries of different terms at one index are no disagreement where they are entries of different logs.
    expect(groups.flatMap(({ servers }) => logChanges(servers).conflicts)).toEqual([]);
  });

  it('are one without a name of a cluster', () => {
    expect(logGroups(worldOf()).map(({ name }) => name)).toEqual([null]);
  });
});
