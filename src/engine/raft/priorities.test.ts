// Priorities: who should lead in a leader's place, and when it hands over.
import { expect, it } from 'vitest';
import type { RaftState } from '../../model/raft/raft.ts';
import type { PriorityOrder } from '../../model/scenario/setupOption.ts';
import { scenarioFailures } from '../tests/scenarioFailures.fixture.ts';
import {
  deliverUntilQuiet,
  elect,
  fireElectionTimer,
  fireHeartbeatTimer,
  type ManualCluster,
  manualCluster,
  submit,
} from './manualCluster.fixture.ts';

const leaders = (c: ManualCluster) => c.ids.filter((id) => (c.rafts[id] as RaftState).role.kind === 'leader');

/** n3 leads three servers with priorities: n1 has the highest one, unless there's another order. */
function ledByN3(priorities: PriorityOrder = true): ManualCluster {
  const c = manualCluster(3, { priorities, noop: true });
  elect(c, 'n3', ['n1', 'n2']);
  return c;
}

it('the first server leads as soon as it can', () => {
  const c = ledByN3();
  fireElectionTimer(c, 'n3');
  deliverUntilQuiet(c);
  expect(leaders(c)).toEqual(['n1']);
  fireElectionTimer(c, 'n1');
  deliverUntilQuiet(c);
  expect(leaders(c)).toEqual(['n1']);
});

it('one that doesn’t answer, or lacks committed entries, is passed over', () => {
  const c = ledByN3();
  fireElectionTimer(c, 'n3');
  deliverUntilQuiet(c, ['n2', 'n3']);
  expect(leaders(c)).toEqual(['n3']); // n1 had answered, but its TimeoutNow was lost
  fireElectionTimer(c, 'n3');
  submit(c, 'n3', 'a');
  fireHeartbeatTimer(c, 'n3');
  deliverUntilQuiet(c, ['n2', 'n3']);
  fireElectionTimer(c, 'n3');
  deliverUntilQuiet(c, ['n2', 'n3']);
  expect(leaders(c)).toEqual(['n2']);
});

it('the order can be another one than that of the numbers', () => {
  const c = ledByN3(['n2', 'n3']);
  fireElectionTimer(c, 'n3');
  deliverUntilQuiet(c);
  expect(leaders(c)).toEqual(['n2']);
  const first = ledByN3(['n3']);
  fireElectionTimer(first, 'n3');
  deliverUntilQuiet(first);
  expect(leaders(first)).toEqual(['n3']);
});

it('a scenario can give each server its priority, and change them', () => {
  expect(
    scenarioFailures(`nodes 4  priorities n3, n2
await leader n3
crash n3
await leader n2
restart n3
await leader n3
switch priorities n4
await leader n4
expect no violation
end`),
  ).toEqual([]);
});

it('nobody hands over to a witness, which would never lead', () => {
  expect(
    scenarioFailures(`nodes 3  spares 1  priorities n4, n2
await leader n2
await applied 1 on 3
add n4 as witness
await voters = n1, n2, n3, n4
call c1 put x 1
await answered
always n2.role = leader
repeat 20 { call c1 put x 1; await answered within 150 }
end`),
  ).toEqual([]);
});

it('a server that has left and joined again has its old priority', () => {
  expect(
    scenarioFailures(`nodes 3  priorities on
await leader n1
call c1 put x 1
await answered
demote n1
await leader n2
wait 1000
promote n1
await leader n1 within 5000`),
  ).toEqual([]);
});
