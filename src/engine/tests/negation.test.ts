// `not`, `leader =` and `leader !=`, in scripts and breakpoints.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { DEFAULT_SETUP } from '../../model/scenario/setup.ts';
import type { World } from '../../model/world.ts';
import { conditionArbitrary } from '../../scenario/arbitrary.fixture.ts';
import { parse, parseCondition } from '../../scenario/parse.ts';
import { printCondition } from '../../scenario/printCondition.ts';
import { parseTrigger } from '../../scenario/triggers.ts';
import { runTrial } from '../trials/trial.ts';
import { evaluateCondition } from '../world/conditions.ts';

const worldAfter = (script: string): World =>
  runTrial(builtInScenario(`raft 1; ${script}; end`), { until: null }).world;

function holds(world: World, text: string): boolean {
  const read = parseCondition(text, world.setup);
  if (!read.ok) throw new Error(text);
  return evaluateCondition(world, read.condition).holds;
}

it('exactly one of a condition and its denial holds', async () => {
  const worlds = [1, 2, 3, 4].map((seed) =>
    worldAfter(`seed ${seed}; workload; nemesis every 100; wait ${seed * 200}`),
  );
  const isOpposite = fc.property(conditionArbitrary(DEFAULT_SETUP).map(printCondition), (text) =>
    worlds.every((world) => holds(world, text) !== holds(world, `not ${text}`)),
  );
  await fc.assert(isOpposite, { seed: 1, numRuns: 300 });
});

it.each([
  ['heal', [false, false, true, false]],
  ['timeout n3; await leader', [true, false, false, true]],
  ['timeout n3; await leader; disconnect n3', [false, false, true, true]],
  ['timeout n3; await leader; partition n3 | rest; wait 2s', [false, true, true, true]],
])('"leader !=" needs another leader, after %s', (script, results) => {
  const world = worldAfter(script);
  expect(['leader = n3', 'leader != n3', 'not leader n3', 'n3.term = 1'].map((one) => holds(world, one))).toEqual(
    results,
  );
});

it('not and term are still names, keys and values', () => {
  const world = worldAfter(
    'await leader; let not = leader; let term = 1; call c1 put not term; call c1 put term not; agree not on 3; wait 1s',
  );
  for (const text of ['value not=term on $not', 'committed term=not on 3', 'committed not on 3', '$not.term >= $term'])
    expect(holds(world, text), text).toBe(true);
});

it('a denial is as slow as its condition, and any number of them parses', () => {
  expect(parse('raft 1; always not harm stale-read')).toMatchObject({ errors: [{ word: 'not harm stale-read' }] });
  expect(parse(`raft 1; expect ${'not '.repeat(20_000)}leader`).ok).toBe(true);
});

it.each(['leader != n3', 'leader is not n3', '(leader !== n3)'])('%s is a breakpoint', (text) => {
  expect(parseTrigger(text, builtInScenario('raft 1'))).toMatchObject({
    trigger: { condition: { kind: 'leader !=' } },
  });
});
