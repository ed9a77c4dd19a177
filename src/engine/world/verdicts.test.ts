// Verdicts that depend on what is still under way: a last wait, or entries that aren't applied yet.
import { expect, it } from 'vitest';
import { scenarioFailures } from '../tests/scenarioFailures.fixture.ts';

it('checks the whole of a last wait', () => {
  const script = 'nodes 3  election 1500..3000; timeout n1; await leader n1; partition n1 | n2, n3; always leader n1';
  expect(scenarioFailures(`${script}; wait 10000`)).toEqual([expect.stringContaining('n2')]);
  expect(scenarioFailures(`${script}; wait 1500`)).toEqual([]);
});

const SLOW = 'timeout n1; await applied 1 on 3; apply followers 2000';
const APPENDED = `nodes 3; ${SLOW}; call c1 append x a; await answered; wait 100`;

it.each(['crash n1; await leader; wait 200', 'restart n1', 'crash servers'])('finds an append after %s', (fault) => {
  expect(scenarioFailures(`${APPENDED}; ${fault}; expect appends once; end`)).toEqual([]);
});

it('misses an append that no disk has', () => {
  expect(scenarioFailures(`${APPENDED}; crash servers; wipe servers; expect appends once; end`)[0]).toContain(
    'missing',
  );
});

it('finds a repeated append that a bug has yet to apply', () => {
  const script = `${SLOW}; drop next answer n1 > c1; call c1 append x a via n1; await answered; crash n1; expect appends once; end`;
  expect(scenarioFailures(`nodes 3; ${script}`)).toEqual([]);
  expect(scenarioFailures(`nodes 3; bug no-dedup; ${script}`)[0]).toContain('appends once');
});

it('keeps the newest shard configuration when the controllers crash', () => {
  const script =
    'shards 4  nodes 1; call c1 join 100; await answered; crash s1, s2, s3; expect config = 1; expect balanced 100; end';
  expect(scenarioFailures(script)).toEqual([]);
});

it.each(['wait 1', 'await n1.commitIndex = 2; wait 500'])(
  'counts a change of the members as under way after %s',
  (wait) => {
    const script = `profile etcd  nodes 3  spares 1; ${SLOW}; apply n1 2000; add n4; ${wait}`;
    expect(scenarioFailures(`${script}; expect voters = n1, n2, n3; end`)).toHaveLength(1);
    expect(scenarioFailures(`${script}; await voters = n1, n2, n3, n4; end`)).toEqual([]);
  },
);
