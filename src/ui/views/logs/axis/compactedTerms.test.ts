import { expect, it } from 'vitest';
import { longUnless } from '../../../../../scripts/suites.ts';
import { runTrial } from '../../../../engine/trials/trial.ts';
import { toArray } from '../../../../model/base/list.ts';
import { serversOf, type World } from '../../../../model/world.ts';
import { read } from '../../../session/page.fixture.ts';
import { indexesIn } from './columns.ts';
import { logShape } from './logShape.ts';

function marked(world: World): number[] {
  const { newest, hasConflict } = logShape(serversOf(world), [], world);
  return indexesIn({ first: 1, last: newest }).filter((index) => hasConflict({ first: index, last: index }));
}

function worldsOf(script: string): World[] {
  const worlds: World[] = [];
  runTrial(read(`raft 1\n${script}\nend`), { until: null, onEvents: (_, world) => void worlds.push(world) });
  return worlds;
}

const DIVERGED = `nodes 3; timeout n1; await applied 1 on 3; partition n1 | rest
  repeat 4 { start n1 7 }; await leader != n1; start leader 8; await applied 3 on 2; snapshot n2, n3
  start leader 9; await applied 4 on 2`;

it('marks a conflict with a snapshot only as far as it is certain', () => {
  const world = worldsOf(DIVERGED).at(-1) as World;
  const beforeRecoveries = Object.values(world.ghost.groups).map(({ committed }) => committed);
  expect(marked(world)).toEqual([2, 3, 4]);
  expect(marked({ ...world, ghost: { ...world.ghost, beforeRecoveries } })).toEqual([3, 4]);
  expect(marked({ ...world, setup: { ...world.setup, isRecorded: true } })).toEqual([4]);
  expect(marked(world)).toEqual([2, 3, 4]);
});

for (const seed of [1, 2, 3])
  it(
    `marks what would differ without compaction, in any order of moments (seed ${seed})`,
    longUnless(seed === 2),
    () => {
      const worlds = worldsOf(`seed ${seed}  clerks 3  retry 150  snapshot-every 4; workload
      repeat 3 { wait 400; await leader; partition leader | rest; repeat 3 { start leader 1 }; wait 900; heal }`);
      const entries = worlds.map((world) => serversOf(world).flatMap(({ raft }) => toArray(raft.log.entries)));
      const history = Object.values((worlds.at(-1) as World).ghost.groups).flatMap(({ committed }) =>
        toArray(committed),
      );
      let hidden = 0;
      for (const i of worlds.flatMap((_, step) => (step % 9 ? step : (step * 7919) % worlds.length))) {
        const [world, all = []] = [worlds[i] as World, entries[i]];
        const end = Math.max(...serversOf(world).map(({ raft }) => raft.log.base));
        const covered = all.filter(({ index, term }) => index <= end && term !== history[index - 1]?.entry.term);
        const open = all.filter((a) => all.some((b) => a.index === b.index && a.term !== b.term));
        expect(new Set(marked(world))).toEqual(new Set([...covered, ...open].map(({ index }) => index)));
        hidden += covered.length;
      }
      expect(hidden).toBeGreaterThan(0);
    },
  );
