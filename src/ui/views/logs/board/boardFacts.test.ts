// What a lesson's table says about servers that have restarted, crashed, been removed, or replaced an entry.
import { expect, it } from 'vitest';
import { runTrial } from '../../../../engine/trials/trial.ts';
import { groupStores } from '../../../../model/kv/stores.ts';
import { MAIN_GROUP } from '../../../../model/scenario/setup.ts';
import { serversOf } from '../../../../model/world.ts';
import { sceneOfParts } from '../../../lessons/sceneSpec.ts';
import { read, testSession } from '../../../session/page.fixture.ts';
import { recentDeletions, roleText, storeText } from './boardFacts.ts';
import { boardTable } from './boardTable.ts';
import { variableTexts } from './variableTexts.ts';

const scenarioOf = (setup: string, script: string) =>
  read(`raft 1; nodes 3  noop off  election 900..1200  ${setup}; timeout n1; await leader n1; ${script}; end`);
const endOf = (setup: string, script: string) => runTrial(scenarioOf(setup, script), { until: null }).world;

function rolesAfter(script: string) {
  const world = endOf('spares 2', `call c1 put x 1; await answered; ${script}`);
  return serversOf(world).map((server) => roleText(world, server, serversOf(world)));
}

it('a server that is down says "removed" only if it was a member, and is none now', () => {
  expect(rolesAfter('remove n3; wait 200; crash n2, n3, n4').slice(1, 4)).toEqual(['crashed', 'removed', 'crashed']);
  expect(rolesAfter('crash n3; remove n3; wait 200')[2]).toBe('removed');
  // n3 has missed that n4 was added.
  expect(rolesAfter('cut n3 <> all; add n4; wait 200; crash n1, n2, n4')[3]).toBe('crashed');
});

it('a restarted server shows the keys of its snapshot, while others wait for their entries', () => {
  const writes =
    'call c1 put x 1; await value x=1 on servers; snapshot n2; call c1 put y 2; await value y=2 on servers';
  const world = endOf('', `${writes}; restart n2`);
  const textOf = (...keys: string[]) =>
    storeText(serversOf(world)[1]!, groupStores(world, MAIN_GROUP)!.byServer.get('n2')!, keys);
  expect([textOf('x', 'y'), textOf('y')]).toEqual(['x = 1  y not applied yet', 'not applied']);
});

it('the disk’s column has what a crash leaves, not what is still being written', () => {
  const servers = serversOf(endOf('', 'wait 50; crash n2; disk n3 500; timeout n3; wait 1'));
  expect(servers[2]!.raft.currentTerm).toBe(2);
  expect(variableTexts(servers, 'disk').slice(1)).toEqual(['term 1  voted n1', 'term 1  voted n1']);
});

it('an entry that was replaced since the last command stands in the cell of its successor', async () => {
  const scenario = scenarioOf(
    '',
    `cut n1 <> n2, n3; start n1 b; timeout n2; await leader n2; start n2 c; heal; await committed c on 3`,
  );
  const { session, state } = testSession();
  await session.load(scenario);
  await session.seek({ step: runTrial(scenario, { until: null }).world.step });
  const world = state().world!;
  const source = { world, scene: sceneOfParts(['logs'], []), group: MAIN_GROUP, servers: serversOf(world) };
  const { rows } = boardTable(
    {
      ...source,
      splits: 0,
      pointed: null,
      keepsSessions: true,
      isAsking: false,
      deletions: recentDeletions(world, state().events),
    },
    { width: 390, height: 400 },
  );
  expect(rows.map(({ entries }) => entries[0]?.replaces)).toEqual([{ text: 'b', term: 1 }, undefined, undefined]);
});
