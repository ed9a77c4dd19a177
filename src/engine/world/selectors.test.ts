// A majority and a minority are drawn from the voters.
import { expect, it } from 'vitest';
import { parse } from '../../scenario/parse.ts';
import { runTrial } from '../trials/trial.ts';

it.each([
  ['majority', 5, 3],
  ['minority', 5, 2],
  ['majority', 4, 3],
  ['minority', 4, 1],
])('the %s of %d servers has %d', (selector, servers, expected) => {
  const parsed = parse(`raft 1\nnodes ${servers}\ncrash ${selector}\nend\n`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const { world } = runTrial(parsed.scenario, { until: null });
  expect(world.nodes.filter(({ health }) => health === 'down')).toHaveLength(expected);
});
