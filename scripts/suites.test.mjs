import * as fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { byBreadth, bySuite, LONG, propertySuites } from './suites.ts';

afterEach(() => void vi.unstubAllEnvs());

it('chooses the full breadth only with the switch, and refuses a value that it doesn’t know', () => {
  const chosen = (setting) => {
    vi.stubEnv('FULL_BREADTH', setting);
    return byBreadth({ sample: 'some', full: 'all' });
  };
  expect([undefined, '', '0', '1'].map(chosen)).toEqual(['some', 'some', 'some', 'all']);
  expect(() => chosen('yes')).toThrow('Set it to 1');
});

it('puts each row of a table into one suite', () => {
  expect(bySuite(['a', 'b', 'c'], (_, i) => i === 1)).toEqual([
    [['b'], { tags: [] }],
    [['a', 'c'], LONG],
  ]);
});

it.each([
  ['1', 30],
  ['0', 10],
])('with FULL_BREADTH=%s, runs each of a property’s first %i cases in one suite', async (setting, count) => {
  vi.stubEnv('FULL_BREADTH', setting);
  const casesOf = async (runs) => {
    const cases = [];
    await fc.assert(
      fc.property(fc.integer(), (n) => void cases.push(n)),
      runs,
    );
    return cases;
  };
  const all = { seed: 5, numRuns: 30 };
  const [quick, long] = await Promise.all(propertySuites(all).map(([runs]) => casesOf(runs)));
  expect(quick).toHaveLength(3);
  expect([...quick, ...long]).toEqual((await casesOf(all)).slice(0, count));
});
