import { expect, it } from 'vitest';
import { LONG } from '../../../../../scripts/suites.ts';
import { runTrial } from '../../../../engine/trials/trial.ts';
import { listOf, toArray } from '../../../../model/base/list.ts';
import { serversOf, type World } from '../../../../model/world.ts';
import { read } from '../../../session/page.fixture.ts';
import { decodeSelection, encodeSelection } from '../../../store/linkSelection.ts';
import { entry, logOf, put, server, worldOf } from '../../../tests/sampleWorld.fixture.ts';
import { foldRows } from './foldRows.ts';

/** Returns the number of indexes at which it has seen different entries. */
function checkRun(seed: number): number {
  const worlds: World[] = [];
  const script = `raft 1
    seed ${seed}  clerks 3  retry 150  snapshot ${seed % 2 ? 9000 : 900}
    ${['', 'bug no-log-check', '', 'bug vote-twice', 'bug only-index-compared'][seed % 5]}
    await leader; workload
    repeat 2 { wait 400; await leader; crash any follower; partition leader | rest; wait 700; heal; restart down }
    end`;
  runTrial(read(script), { until: null, onEvents: (_, world) => void worlds.push(world) });
  let conflicts = 0;
  for (const world of worlds.filter((_, i) => i % 41 === 0)) {
    const first = 1 + (world.step % 7);
    const last = world.step % 3 ? 999_999_999 : first + (world.step % 40);
    const { count, rowAt, rowOf } = foldRows(world, { node: 'n1', first, last });
    const rows = Array.from({ length: count }, (_, i) => rowAt(i) ?? expect.unreachable());
    for (const server of serversOf(world)) {
      const log = toArray(server.raft.log.entries).filter(({ index }) => first <= index && index <= last);
      const listed = rows.filter(({ holders }) => holders.includes(server)).map(({ entry }) => entry);
      expect(listed, `seed ${seed}, step ${world.step}`).toEqual(log);
    }
    const indexes = rows.map(({ entry }) => entry.index);
    expect(indexes.map(rowOf)).toEqual(indexes.map((index) => indexes.indexOf(index)));
    expect(new Set(rows.map(({ entry }) => JSON.stringify(entry))).size).toBe(count);
    conflicts += count - new Set(indexes).size;
  }
  return conflicts;
}

it('lists exactly the entries of every log, each once', () => {
  expect(checkRun(1) + checkRun(2) + checkRun(5)).toBeGreaterThan(0);
});

it('does so on many runs', LONG, () => {
  for (let seed = 6; seed < 26; seed++) checkRun(seed);
});

it('finds different entries of one term in the middle of a fold, once a guarantee is broken', () => {
  const { world } = runTrial(
    read(`raft 1
      nodes 3  noop off  latency 10  election 900..1200
      bug vote-twice
      timeout n1, n2; wait 25
      end`),
    { until: null },
  );
  expect(world.ghost.violations).not.toEqual([]);
  const logWith = (...values: string[]) => ({
    ...logOf(),
    entries: listOf(values.map((value, i) => entry(i + 1, 1, put('x', value, 1)))),
  });
  const logs = worldOf([server('n1', { log: logWith('a', 'b', 'c') }), server('n2', { log: logWith('a', 'x', 'c') })]);
  const { count, rowAt } = foldRows({ ...logs, ghost: world.ghost }, { node: 'n1', first: 1, last: 3 });
  expect(Array.from({ length: count }, (_, row) => rowAt(row)?.entry.index)).toEqual([1, 2, 2, 3]);
});

it('keeps a fold, and an entry from its list, in a link', () => {
  const fold = { node: 'n4', first: 3, last: 80 };
  expect(decodeSelection('n4.3-80')).toEqual({ kind: 'fold', ...fold });
  expect(decodeSelection('n2.6_n4.3-80')).toEqual({ kind: 'entry', node: 'n2', index: 6, fold });
  for (const word of ['n4.3-80', 'n2.6_n4.3-80', 'n4.6']) expect(encodeSelection(decodeSelection(word))).toBe(word);
  for (const word of ['n4.9-3', 'n4.0-3', 'n4.6_']) expect(decodeSelection(word)).toBeNull();
});
