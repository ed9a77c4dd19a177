// The option `snapshot-keep`: some of the entries that a snapshot covers stay in the log.
import { expect, it } from 'vitest';
import { scenarioFailures } from '../tests/scenarioFailures.fixture.ts';

const AWAY = `timeout n1
await leader n1
repeat 5 { call c1 append x a; await answered }
await applied 6 on 3
crash n3
repeat 3 { call c1 append x b; await answered }
snapshot n1
restart n3
await value x=aaaaabbb on n3`;

it('a follower that lacks only entries that were kept gets no snapshot', () => {
  expect(scenarioFailures(`nodes 3\n${AWAY}\nexpect n3.snapshotIndex = 9\nend`)).toEqual([]);
  expect(scenarioFailures(`nodes 3  snapshot-keep 3\n${AWAY}\nexpect n3.snapshotIndex = 0\nend`)).toEqual([]);
  expect(scenarioFailures(`nodes 3  snapshot-keep 2\n${AWAY}\nexpect n3.snapshotIndex = 9\nend`)).toEqual([]);
});

it('a server that restarts goes on after its snapshot, not after the last entry that is gone', () => {
  expect(
    scenarioFailures(`nodes 3  snapshot-keep 4
${AWAY}
crash servers
restart n1
expect n1.snapshotIndex = 9
expect n1.lastApplied = 9
restart down
await leader
call c1 get x
await answered
expect answer c1 = aaaaabbb
expect no violation
end`),
  ).toEqual([]);
});

it('there are more new entries than kept ones between two snapshots, however small the limit is', () => {
  const load = (keep: number) => `nodes 1  snapshot 100  snapshot-keep ${keep}
await leader
repeat 29 { call c1 put x 1; await answered }`;
  expect(scenarioFailures(`${load(0)}\nexpect snapshots >= 14\nend`)).toEqual([]);
  expect(scenarioFailures(`${load(9)}\nexpect snapshots = 3\nexpect n1.snapshotIndex = 30\nend`)).toEqual([]);
});
