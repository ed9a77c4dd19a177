import { expect, it } from 'vitest';
import { longUnless } from '../../../scripts/suites.ts';
import { leaderOf } from '../../model/raft/group.ts';
import { serversOf } from '../../model/world.ts';
import { read } from '../../ui/session/page.fixture.ts';
import { runTrial } from '../trials/trial.ts';

function worldAfter(text: string) {
  const { world } = runTrial(read(`raft 1\n${text}\nend`), { until: null });
  expect([world.director.failures, world.ghost.violations]).toEqual([[], []]);
  return world;
}

const SETUPS = [
  'nodes 5',
  'nodes 5  profile etcd',
  'nodes 5  disk 5..20  apply 10..30  snapshot 100',
  'nodes 5  network labrpc',
];

for (let seed = 1; seed <= 8; seed++)
  it(`a cluster is calm after it has removed and stopped servers, seed ${seed}`, longUnless(seed === 1), () => {
    for (const setup of SETUPS) {
      for (const who of ['any follower', 'leader', 'n1, n2']) {
        const world = worldAfter(`${setup}  seed ${seed}
          await applied 1 on 5 within 20000
          remove ${who} then stop
          wait 8000; let term = leader.currentTerm
          wait 3000; expect leader.currentTerm = $term`);
        const running = serversOf(world).filter(({ health }) => health === 'up');
        expect(running.length).toBeLessThan(5);
        expect(running.map(({ id }) => id)).toEqual(leaderOf(world, 1)?.raft.members.voters);
      }
    }
  });

const LOST = 'partition n1 | rest; remove n2 then stop; wait 1500; heal; wait 1000';

it.each([
  ['a plain removal', 'remove n2'],
  ['a removal that is lost', LOST],
  ['a plain removal after one that was lost', `${LOST}; remove n2`],
  ['it is added again', 'remove n2 then stop; await count of down = 1; add n2'],
])('a server runs after %s', (_, script) => {
  const world = worldAfter(`timeout n1; await applied 1 on 5\n${script}\nwait 1000`);
  expect(serversOf(world).filter(({ health, isStopped }) => health !== 'up' || isStopped)).toEqual([]);
});
