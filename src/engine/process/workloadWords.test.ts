// The option `words` of a workload.
import { expect, it } from 'vitest';
import { toArray } from '../../model/base/list.ts';
import { isKvOp, type KvOp } from '../../model/kv/kv.ts';
import { parse } from '../../scenario/parse.ts';
import { runTrial } from '../trials/trial.ts';

function requestsOf(option: string): readonly KvOp[] {
  const parsed = parse(`raft 1\nclerks 3\nworkload ${option} keys 6 gap 1..5\nwait 3000\nend`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return toArray(runTrial(parsed.scenario, { until: null }).world.operations).flatMap(({ op }) =>
    isKvOp(op) ? op : [],
  );
}

it('sends the same requests, with words as keys and values', () => {
  const keys = ['pet', 'city', 'color', 'drink', 'pet2', 'city2'];
  const worded = requestsOf('words');
  expect(worded.map(({ type, key }) => `${type} k${keys.indexOf(key)}`)).toEqual(
    requestsOf('').map(({ type, key }) => `${type} ${key}`),
  );
  expect(new Set(worded.map(({ value }) => value)).size).toBeGreaterThan(10);
  for (const { value } of worded) expect(value).toMatch(/^ ?[a-z]*$/i);
});
