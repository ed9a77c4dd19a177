import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LONG, longUnless } from '../../../../scripts/suites.ts';
import { advanceRun } from '../../../engine/timeline/advance.ts';
import { CHECKED_STEPPER, simulatedSource } from '../../../engine/timeline/source.ts';
import { slice } from '../../../model/base/list.ts';
import type { Op } from '../../../model/kv/kv.ts';
import { shardOf } from '../../../model/kv/shard.ts';
import { groupStores } from '../../../model/kv/stores.ts';
import { serversOf, type World } from '../../../model/world.ts';
import { fittingPairs, lettersOf } from '../../figures/valueTexts.ts';
import { read } from '../../session/page.fixture.ts';
import { decodeSelection, encodeSelection } from '../../store/linkSelection.ts';
import { server, worldOf } from '../../tests/sampleWorld.fixture.ts';
import { serverRow } from './serverRow.ts';
import { drawnWorldSelector } from './table/drawnWorld.ts';
import { layoutTable } from './table/layoutTable.ts';

function* worldsOf(text: string, until: number) {
  let place = { world: simulatedSource(read(`raft 1\n${text}\n`), CHECKED_STEPPER).start, done: 0 };
  while (place.world.now < until) {
    place = advanceRun(place, [], CHECKED_STEPPER);
    yield place.world;
  }
}

/** Returns the data after 0, 1, 2, … operations, without the engine's state machines. A plain store is one shard. */
function replay(ops: readonly Op[], group: number, shardCount: number) {
  const empty = () => ({ data: {} as Record<string, string>, last: {} as Record<string, number> });
  const shards = new Map(shardCount === 0 ? [[0, empty()]] : []);
  let config = { num: 0, shards: (shardCount === 0 ? [group] : []) as readonly number[] };
  const apply = (op: Op) => {
    if (op.type === 'reconfigure' && op.config.num === config.num + 1) {
      for (const [id, owner] of op.config.shards.entries())
        if (owner === group && !config.shards[id]) shards.set(id, empty());
      config = op.config;
    } else if (op.type === 'installShard' && op.num === config.num && !shards.has(op.shard)) {
      const last = Object.entries(op.kv.sessions).map(([client, { requestId }]) => [client, requestId]);
      shards.set(op.shard, { data: { ...op.kv.data }, last: Object.fromEntries(last) });
    } else if (op.type === 'deleteShard' && op.num === config.num) shards.delete(op.shard);
    if (op.type !== 'put' && op.type !== 'append' && op.type !== 'cas') return;
    const id = shardCount === 0 ? 0 : shardOf(op.key, shardCount);
    const shard = shards.get(id);
    if (!shard || config.shards[id] !== group || op.requestId <= (shard.last[op.clientId] ?? 0)) return;
    shard.last[op.clientId] = op.requestId;
    const old = shard.data[op.key] ?? null;
    if (op.type === 'append') shard.data[op.key] = (old ?? '') + op.value;
    else if (op.type === 'put' || old === op.expected) shard.data[op.key] = op.value;
  };
  const states = [{}];
  for (const op of ops) {
    apply(op);
    states.push(Object.assign({}, ...[...shards.values()].map(({ data }) => data)));
  }
  return states;
}

const sorted = (data: object | null | undefined) => data && JSON.stringify(Object.entries(data).sort());

/** Returns what the run has shown. The rows come from the world that the table keeps, and the truth from the present one. */
function checkRun(seed: number, isSharded: boolean) {
  const [first, second] = [`n${1 + (seed % 3)}`, `n${1 + ((seed >> 1) % 5)}`];
  const text = [
    `seed ${seed}  snapshot 250  apply 0..15  clerks 3`,
    isSharded ? 'nodes 3  shards 4  groups 2\ncall c1 join 100' : 'nodes 5',
    `workload\n@1200 crash ${first}`,
    isSharded ? 'call c1 join 101' : '',
    `@2200 restart down\n@2500 crash ${second}\n@2800 restart down`,
  ].join('\n');
  const worlds = [...worldsOf(text, 3500)];
  const truths = new Map(
    Object.entries(worlds.at(-1)?.ghost.groups ?? {}).map(([group, { committed }]) => {
      const ops = slice(committed, 0, committed.size).map(({ entry }) => entry.op);
      return [Number(group), replay(ops, Number(group), isSharded ? 4 : 0).map(sorted)];
    }),
  );
  const select = drawnWorldSelector();
  const seen = new Set<string>();
  for (const world of worlds) {
    const drawn = select({ world }) as World;
    for (const [i, one] of serversOf(drawn).entries()) {
      const stores = groupStores(drawn, one.group);
      const { store, snapshot } = serverRow(one, { world: drawn, stores, indexes: [], keepsSessions: true });
      const [real, truth] = [serversOf(world)[i], truths.get(one.group)];
      if (!store || !real || !truth) continue;
      const data = real.health === 'down' ? '[]' : truth[real.raft.lastApplied];
      const newest = truth[world.ghost.groups[one.group]?.committed.size ?? 0];
      const status = real.health === 'down' ? 'lost' : data === newest ? 'current' : 'behind';
      const expected = [data, status, real.raft.snapshot && truth[real.raft.snapshot.lastIncludedIndex]].join();
      const actual = [sorted(store.data), store.status, sorted(snapshot?.data)].join();
      if (actual !== expected) expect(actual, `seed ${seed}, step ${world.step}, ${one.id}`).toBe(expected);
      seen.add(status);
      if (snapshot) seen.add('snapshot');
    }
  }
  return [...seen].sort();
}

describe.each([false, true])('drawn stores and snapshots (sharded: %s)', (isSharded) => {
  const EVERYTHING = ['behind', 'current', 'lost', 'snapshot'];
  it('equal a plain replay of the committed entries', longUnless(!isSharded), () => {
    expect(checkRun(1, isSharded)).toEqual(EVERYTHING);
  });
  it('do so with more seeds', LONG, () => {
    const seen = Array.from({ length: 7 }, (_, i) => checkRun(i + 2, isSharded));
    expect(new Set(seen.flat())).toEqual(new Set(EVERYTHING));
  });
});

it('heartbeats don’t draw the table again', () => {
  const select = drawnWorldSelector();
  const idle = [...worldsOf('await leader\ncall c1 put x 1', 3000)].filter(({ now }) => now > 2000);
  expect(idle.length).toBeGreaterThan(50);
  expect(new Set(idle.map((world) => select({ world }))).size).toBe(1);
});

it('a recording without a service has no stores', () => {
  const world = worldOf([server('n1')]);
  const { group } = server('n1');
  expect(groupStores(world, group)).not.toBeNull();
  expect(groupStores({ ...world, setup: { ...world.setup, isRecorded: true } }, group)).toBeNull();
});

it.each([390, 997])(
  'of 1,000 keys on 25 servers, the ring’s has a column at %i px, and then the one that differs',
  (width) => {
    const data = Object.fromEntries(Array.from({ length: 1000 }, (_, i) => [`k${i}`, 'new']));
    const servers = Array.from({ length: 25 }, (_, i) =>
      server(
        `n${i + 1}`,
        { lastApplied: i === 1 ? 1 : 2 },
        { machine: { kind: 'kv', sessions: {}, data: i === 1 ? { ...data, k700: 'old' } : data } },
      ),
    );
    const world = worldOf(servers);
    const stores = groupStores(world, server('n1').group);
    const { storeColumns, tail } = layoutTable({ world, servers, stores, markedKey: null }, width);
    expect(storeColumns?.keys.map(({ key }) => key)).toEqual(
      expect.arrayContaining(width > 390 ? ['k0', 'k700'] : ['k0']),
    );
    expect(tail).toBeLessThan(width / 2);
  },
);

it('a snapshot’s text fits its box, whatever the keys and values', async () => {
  const word = fc.string({ unit: fc.constantFrom('a', ' ', '"', '色', '😀', '\n'), maxLength: 40, size: 'max' });
  await fc.assert(
    fc.property(fc.dictionary(word, word), fc.integer({ min: 0, max: 70 }), (data, room) => {
      const text = fittingPairs(data, room).join('  ');
      expect(lettersOf(text)).toBeLessThanOrEqual(room + 1e-9);
      expect(text).not.toMatch(/[\n\p{Cs}]/u);
    }),
    { seed: 1 },
  );
});

it('a narrow snapshot keeps everyday words whole', () => {
  expect(fittingPairs({ color: 'green', pet: 'cat' }, 14)).toEqual(['color=green', '…']);
});

it('a link keeps the selected snapshot or key', () => {
  const keys = ['', 'a.b_0041', '颜色 😀'].map((key) => ({ kind: 'store', node: 'n2', key }) as const);
  for (const selection of [{ kind: 'snapshot', node: 'n1' }, { kind: 'store', node: 's1' }, ...keys] as const)
    expect(decodeSelection(encodeSelection(selection))).toEqual(selection);
  expect(encodeSelection({ kind: 'store', node: 'n2', key: 'k'.repeat(99) })).toBe('n2.store');
});
