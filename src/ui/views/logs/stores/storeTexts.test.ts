// Which key a store shows first, and which part of a long value.
import { expect, it } from 'vitest';
import { runTrial } from '../../../../engine/trials/trial.ts';
import { groupStores } from '../../../../model/kv/stores.ts';
import { MAIN_GROUP } from '../../../../model/scenario/setup.ts';
import { serversOf } from '../../../../model/world.ts';
import { shownKey } from '../../../figures/shownKey.ts';
import { fittingPairs, pairText } from '../../../figures/valueTexts.ts';
import { read } from '../../../session/page.fixture.ts';
import { keysByImportance } from './storeTexts.ts';

it('a value keeps its beginning, or its end after an append', () => {
  const data = { to: 'ada@example.org' };
  expect([pairText(data, 'to', 10), pairText(data, 'to', 10, ['to'])]).toEqual(['to=ada@ex…', 'to=…le.org']);
  expect(fittingPairs(data, 10, ['to'])).toEqual(['to=…le.org']);
});

it.each([1, 2, 3, 4, 5])('the ring’s key comes first, also after a read (seed %i)', (seed) => {
  const key = ['a', 'b', 'c'][seed % 3];
  const lines = ['put a 1', 'put b 2', 'put c 3', 'append d 4', `get ${key}`].map((op) => `call c1 ${op}\nwait 1s\n`);
  const { world } = runTrial(read(`raft 1\nseed ${seed}\nclerks 1\nwait 1s\n${lines.join('')}`), { until: null });
  const stores = groupStores(world, MAIN_GROUP);
  expect(shownKey(world, MAIN_GROUP, [])).toBe(key);
  expect(stores && keysByImportance(world, serversOf(world), stores, [])[0]).toBe(key);
  expect(stores?.byServer.get('n1')?.appended).toEqual(['d']);
});

it('a cut value has both of its quotes or none, and fits', () => {
  for (let letters = 5; letters < 30; letters++)
    for (const appended of [[], ['x']]) {
      const text = pairText({ x: 'the cat sat on the mat' }, 'x', letters, appended);
      expect(text.split('"').length - 1, text).toBe(letters >= 10 ? 2 : 0);
      expect(text.length).toBeLessThanOrEqual(letters);
    }
});
