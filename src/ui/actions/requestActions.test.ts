import { expect, it } from 'vitest';
import { runTrial } from '../../engine/trials/trial.ts';
import { serversOf } from '../../model/world.ts';
import { read } from '../session/page.fixture.ts';
import { REQUEST_HERE } from './requestActions.ts';

it('sends a request to a server from an idle client', () => {
  const { world } = runTrial(read('raft 1; nodes 1  clerks 2; call c1 put x 1; end'), { until: null });
  expect(serversOf(world).map((server) => REQUEST_HERE[0].offer(server, world)?.command)).toMatchObject([
    { clerk: { id: 'c2' }, first: { id: 'n1' } },
  ]);
});
