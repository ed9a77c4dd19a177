import { expect, it } from 'vitest';
import { LONG, longUnless } from '../../../../../scripts/suites.ts';
import { runTrial } from '../../../../engine/trials/trial.ts';
import { groupStores } from '../../../../model/kv/stores.ts';
import { serversInGroup } from '../../../../model/raft/group.ts';
import { type ServerNode, serversOf, type World } from '../../../../model/world.ts';
import { read } from '../../../session/page.fixture.ts';
import { indexesIn, lastIndexOf, totalWidth } from '../axis/columns.ts';
import { columnWidths } from '../axis/logAxis.ts';
import { serverRow } from '../serverRow.ts';
import { haveSameTable } from './drawnWorld.ts';
import { layoutTable, type TableContent, tableRow } from './layoutTable.ts';

function contentOf(world: World): TableContent {
  const servers = serversOf(world);
  return { world, servers, stores: groupStores(world, (servers[0] as ServerNode).group), markedKey: null };
}

function worldsOf(script: string): readonly World[] {
  const worlds: World[] = [];
  runTrial(read(`raft 1\n${script}\nend`), { until: null, onEvents: (_, world) => void worlds.push(world) });
  return worlds;
}

/** Reads every log back from its drawn cells. Returns the kinds of column and the states that it has seen. */
function checkRun(seed: number): readonly string[] {
  const bug = ['', 'bug no-log-check', '', 'bug vote-twice', 'bug only-index-compared'][seed % 5];
  const worlds = worldsOf(`seed ${seed}  clerks 3  retry 150  snapshot ${seed % 2 ? 9000 : 900}  disk 0..6  apply 0..8
    ${bug}
    await leader; call c1 cas lock free bob; workload
    repeat 3 { wait 400; await leader; crash any follower; partition leader | rest; wait 700; heal; restart down }`);
  const seen = new Set<string>();
  for (const world of worlds.filter((_, i) => i % 23 === 0)) {
    const width = 320 + ((world.step ** 2 * 7) % (world.step % 2 ? 200 : 1601));
    const content = contentOf(world);
    const layout = layoutTable(content, width);
    const { columns, names, tail } = layout;
    const where = `seed ${seed}, step ${world.step}, ${width} px`;
    const all = indexesIn({ first: 1, last: Math.max(...content.servers.map(lastIndexOf)) });
    expect(columns.flatMap(indexesIn), where).toEqual(all);
    expect(names + totalWidth(columns) + tail, where).toBeLessThanOrEqual(width);
    const indexes = columns.filter(({ kind }) => kind !== 'mixed').flatMap(indexesIn);
    for (const server of content.servers) {
      const { cells } = tableRow(server, content, layout);
      const drawn = cells
        .filter(({ column }) => column.kind !== 'mixed')
        .flatMap(({ column, entry, state, unsafe }) => indexesIn(column).map((i) => [i, entry.term, state, unsafe]));
      const { entries } = serverRow(server, { world, stores: null, indexes, keepsSessions: true });
      const real = entries.map(({ index, entry, state, unsafe }) => [index, entry.term, state, unsafe]);
      expect(drawn.join(' '), where).toBe(real.join(' '));
      expect(cells.at(-1)?.index ?? server.raft.log.base, where).toBe(lastIndexOf(server));
      for (const { state } of cells) seen.add(state);
    }
    for (const { kind, hasConflict } of columns) seen.add(hasConflict ? 'conflict' : kind);
  }
  return [...seen];
}

const USUAL = ['full', 'small', 'fold', 'mixed', 'snapshot', 'conflict', 'stored', 'applied', 'failed'];

it('the logs of random runs can be read back from their cells, at any width', () => {
  expect([2, 3].flatMap(checkRun)).toEqual(expect.arrayContaining(USUAL));
});

it('so can those of more runs', LONG, () => {
  expect(indexesIn({ first: 4, last: 20 }).flatMap(checkRun)).toEqual(expect.arrayContaining([...USUAL, 'skipped']));
});

for (const seed of [1, 2, 3, 4, 5, 6])
  it(`entries that differ lose their commands last (seed ${seed})`, longUnless(seed === 1), () => {
    const worlds = worldsOf(`seed ${seed}  clerks 3  retry 100  snapshot 350
      await leader; workload; wait 500; await leader; partition leader, c1 | rest; wait 1200`);
    let [crowded, withKeys] = [0, 0];
    for (const world of worlds.filter((_, i) => i % 13 === 0)) {
      const width = 600 + ((world.step ** 2 * 7) % 1300);
      const { columns, axis, shape } = layoutTable(contentOf(world), width);
      const hasKeys = columns.some((one) => one.kind === 'snapshot' && one.width > 100);
      const hidden = columns.findLast(({ hasConflict, kind }) => hasConflict && kind !== 'full');
      if (hasKeys && shape.firstConflict) withKeys++;
      if (!hidden || columns.some(({ kind }) => kind === 'mixed')) continue;
      crowded++;
      const where = `step ${world.step}, ${width} px`;
      expect(hasKeys, where).toBe(false);
      // The free room is less than the entry's command needs, with the arrow's room and a new heading for the rest of its fold.
      const { servers } = contentOf(world);
      const needed = columnWidths(servers, shape, world.setup, 24)('full', { first: hidden.last, last: hidden.last });
      expect(axis - totalWidth(columns), where).toBeLessThan(needed + 30);
    }
    expect(Math.min(crowded, withKeys)).toBeGreaterThan(0);
  });

/** Returns the world each time that every log has grown to a new length, and every server has applied all of it. */
function settledWorlds(seed: number): readonly World[] {
  const requests = indexesIn({ first: 1, last: 45 }).map((i) => {
    const value = 'v'.repeat(1 + ((seed * 7 + i * i) % 14));
    const fault = i % (9 + seed) === 0 ? 'restart leader; wait 600; await leader; ' : '';
    return `${fault}call c1 ${i % 4 === seed % 4 ? `get k${i % 3}` : `put k${i % 3} ${value}`}; await answered; wait 120`;
  });
  const worlds = worldsOf(
    `seed ${seed}  nodes 3  snapshot ${seed % 2 ? 0 : 900}\nawait leader\n${requests.join('\n')}`,
  );
  const settled = worlds.filter((world) => {
    const end = Math.max(...serversOf(world).map(lastIndexOf));
    return serversOf(world).every(({ raft }) => raft.lastApplied === end);
  });
  return [...new Map(settled.map((world) => [lastIndexOf(serversOf(world)[0] as ServerNode), world])).values()];
}

const OPENNESS = { mixed: 0, snapshot: 0, fold: 1, small: 2, full: 3 };

for (const seed of [1, 2, 3, 4, 5, 6])
  it(`a new entry never unfolds or widens an older column (seed ${seed})`, longUnless(seed === 2), () => {
    const worlds = settledWorlds(seed);
    const kinds = new Set<string>();
    for (const width of [320, 390, 520, 600, 760, 996, 1300, 1920].map((one) => one + 7 * (seed - 1)))
      for (const [i, world] of worlds.slice(1).entries()) {
        const [old, content] = [contentOf(worlds[i] as World), contentOf(world)];
        if (content.servers.some(({ raft }, row) => raft.log.base !== old.servers[row]?.raft.log.base)) continue;
        // Applying the entry can change the store's width, but appending it can't.
        const before = layoutTable({ ...old, world, stores: content.stores }, width).columns;
        const after = layoutTable(content, width).columns;
        for (const was of before)
          for (const now of after.filter(({ first, last }) => first <= was.last && last >= was.first)) {
            const where = `${width} px, ${was.first}–${was.last} of ${after.at(-1)?.last}`;
            expect(OPENNESS[now.kind], where).toBeLessThanOrEqual(OPENNESS[was.kind]);
            if (now.first === was.first && now.last === was.last)
              expect(now.width, where).toBeLessThanOrEqual(was.width);
            kinds.add(now.kind);
          }
      }
    expect([...kinds]).toEqual(expect.arrayContaining(['full', 'small', 'fold']));
  });

it('a phone’s Details shows all that its thin rows do', () => {
  const script =
    'clerks 2  snapshot 900; await leader; workload; wait 500; crash leader; wait 700; restart down; wait 300';
  const shown = new Set<string>();
  for (const world of worldsOf(script).filter((_, i) => i % 11 === 0)) {
    const width = 320 + (world.step % 110);
    const details = layoutTable(contentOf(world), width).columns;
    for (const thin of layoutTable({ ...contentOf(world), isThin: true }, width).columns) {
      const own = details.find(({ last }) => last === thin.last);
      expect(OPENNESS[own?.kind ?? 'mixed'], `step ${world.step}`).toBeGreaterThanOrEqual(OPENNESS[thin.kind]);
      shown.add(thin.kind);
    }
  }
  expect([...shown]).toEqual(expect.arrayContaining(['full', 'small', 'fold']));
});

it.each([
  [2, ['x = 7', 'x = 8']],
  [3, ['', '', 'x = 9']],
])('a phone’s thin rows print the commands that fit, %i writes after a snapshot', (writes, commands) => {
  const calls = indexesIn({ first: 1, last: 6 + writes }).map((value) => `call c1 put x ${value}`);
  const world = worldsOf(`snapshot-every 6  noop off; await leader; ${calls.join('; ')}; await answered; wait 200`).at(
    -1,
  );
  const content = { ...contentOf(world as World), isThin: true };
  const { cells } = tableRow(content.servers[0] as ServerNode, content, layoutTable(content, 390));
  expect(cells.map(({ command }) => command)).toEqual(commands);
});

it('a controller’s polling is one column between its changes, and a group’s entry says what it freezes', () => {
  const world = worldsOf(
    'nodes 3  shards 2  groups 2; call c1 join 100; await settled; wait 500; call c1 join 101; await settled; wait 500',
  ).at(-1) as World;
  const textsOf = (group: number) => {
    const servers = serversInGroup(world, group).slice(0, 1);
    const content = { world, servers, stores: null, markedKey: null };
    return tableRow(servers[0] as ServerNode, content, layoutTable(content, 1000)).cells.map(({ command }) => command);
  };
  expect(textsOf(0).join('|')).toMatch(/^no-op\|+join 100\|\|join 101\|$/);
  expect(textsOf(100)).toContain('config 2: freeze shard 1');
});

it.each([
  ['wait 1', []],
  ['cut n1 > n3', ['n3']],
  ['pause n2', ['n2']],
])('after "%s", writes make these stores amber: %j', (fault, expected) => {
  const script = `timeout n1; await leader; wait 100; ${fault}; call c1 put x 1 via n1; await answered; wait 40`;
  const amber = worldsOf(script).flatMap((world) => {
    const content = contentOf(world);
    const layout = layoutTable(content, 1000);
    return content.servers.filter((server) => tableRow(server, content, layout).store?.status === 'behind');
  });
  expect([...new Set(amber.map(({ id }) => id))]).toEqual(expected);
});

for (const seed of [1, 2])
  it(`a group’s table is kept only while it would be drawn the same (seed ${seed})`, longUnless(seed === 2), () => {
    const worlds = worldsOf(`seed ${seed}  nodes 3  shards 4  groups 2  clerks 2  snapshot 400  apply 0..8
      call c1 join 100; await answered; workload c2; wait 200; crash n${seed}; call c1 join 101; wait 400; restart down; wait 200`);
    const tableOf = (world: World) => {
      const content = { world, servers: serversInGroup(world, 100), stores: groupStores(world, 100), markedKey: null };
      const layout = layoutTable(content, 1000);
      return JSON.stringify(content.servers.map((server) => tableRow(server, content, layout)));
    };
    const kept = worlds
      .map((world, i) => [worlds[i - 1] ?? world, world] as const)
      .filter(([before, after]) => haveSameTable(before, after, 100) && !haveSameTable(before, after));
    expect(kept.length).toBeGreaterThan(50);
    for (const [before, after] of kept) expect(tableOf(before), `step ${after.step}`).toBe(tableOf(after));
  });
