// Scenarios after reports about real Raft systems. What they expect is what the page and the documentation say.

import { expect, it } from 'vitest';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { runTrial } from '../trials/trial.ts';
import { scenarioFailures } from './scenarioFailures.fixture.ts';

it.each([
  [
    'a follower whose disk was wiped gets everything again from the leader that it had confirmed it to',
    `nodes 3
    timeout n1
    await leader n1
    call c1 put x 1
    await value x=1 on servers
    crash n3; wipe n3; restart n3
    call c1 put x 2
    await value x=2 on servers within 1000
    expect no violation`,
  ],
  [
    'so does one that confirmed entries before they were on its disk, and lost power',
    `nodes 3  disk 40
    bug ack-before-fsync on n3
    timeout n1
    await leader n1
    wait 300
    call c1 put x 1
    await n3.lastIndex = 2
    wait 25
    restart n3
    expect n3.lastIndex = 1
    call c1 put x 2
    await value x=2 on servers within 1000
    expect violation I14
    expect violation`,
  ],
  [
    'a spare server has no values, but one that is named is asked all the same',
    `nodes 3  spares 1
    await leader
    call c1 put x 1
    await value x=1 on servers within 1000
    expect value x=none on n4`,
  ],
  [
    'what was committed stays so when the key has another value and the logs are compacted',
    `nodes 3
    timeout n1
    await leader n1
    call c1 put x 1
    call c1 put x 2
    start n1 a
    await applied 4 on 3
    always committed x=1 on 3
    always committed a on 3
    snapshot servers
    expect n3.snapshotIndex = 4
    expect committed x=2 on 3
    wait 100`,
  ],
  [
    'a value is committed even if each server compacts it away as soon as it is applied',
    `nodes 3  snapshot-every 1
    timeout n1
    await leader n1
    start n1 a
    await committed a on 3 within 200`,
  ],
  [
    'a disk finishes its write while its process is paused, and a crash loses only what it had not finished',
    `nodes 3  disk 20
    await leader
    wait 300
    let old = leader
    start $old a
    await any follower.lastIndex = 2
    wait 10
    pause followers
    wait 5
    crash any follower
    expect count of down with entry 2 = 0
    wait 100
    crash followers
    expect count of down with entry 2 = 1
    restart down`,
  ],
  [
    'a paused server confirms what its disk has finished when it goes on, and not before',
    `nodes 3  disk 100
    timeout n1
    await leader n1
    crash n3
    wait 500
    start n1 a
    await n2.lastIndex = 2
    pause n2
    wait 500
    expect n1.commitIndex = 1
    resume n2
    await n1.commitIndex = 2 within 50`,
  ],
  [
    'an old leader is no follower, nor is the leader of another group',
    `timeout n1
    await leader n1
    partition n1 | rest
    await leader n2, n3, n4, n5
    expect count of leaders = 2
    expect count of followers = 3
    crash followers
    expect n1.role = leader`,
  ],
  [
    'the leaders of the groups of a sharded store are no followers',
    `nodes 3  shards 2  groups 2
    await leader
    expect count of leaders = 3
    expect count of followers = 6`,
  ],
  [
    'there is a leader or there is none, and one that is disconnected or paused does not count',
    `timeout n1
    await leader n1
    disconnect n1
    expect n1.role = leader
    expect no leader
    connect n1
    expect leader n1
    pause leader
    expect no leader
    resume leader
    expect leader n1`,
  ],
  [
    'a log is compacted after every ten applied entries',
    `nodes 3  snapshot-every 10
    timeout n1
    await leader n1
    repeat 8 { start n1 v* }
    await applied 9 on 3
    expect n1.snapshotIndex = 0
    repeat 12 { start n1 v* }
    await applied 21 on 3
    expect n1.snapshotIndex = 20`,
  ],
])('%s', (_, script) => {
  expect(scenarioFailures(script)).toEqual([]);
});

it.each(['', 'disk 5', 'disk 0..1', 'apply 40', 'network labrpc'])(
  'leave-joint-early gets a verdict under etcd’s rules, with “%s”',
  (option) => {
    const script = `profile etcd
    bug leave-joint-early
    nodes 3  spares 2  ${option}
    await applied 1 on 3
    replace n2, n3 by n4, n5
    await voters = n1, n4, n5`;
    expect(scenarioFailures(script)).toEqual([]);
  },
);

it('leave-joint-early under etcd’s rules keeps its steps with a slow disk, because stored links depend on them', () => {
  const script = `raft 1
    profile etcd
    bug leave-joint-early
    nodes 3  spares 2  disk 5
    await applied 1 on 3
    replace n2, n3 by n4, n5
    await voters = n1, n4, n5`;
  expect(runTrial(builtInScenario(script), { until: null }).world.step).toBe(296);
});
