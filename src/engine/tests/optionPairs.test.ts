// Where two options meet, or an option and a kind of member. Each scenario says what correct Raft does, with no bug switched on.
import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { loadJobBook } from '../../content/books/books.ts';
import { DEFAULT_JOB } from '../../model/jobs/mapreduce.ts';
import { scenarioFailures } from './scenarioFailures.fixture.ts';

const books = await loadJobBook({ job: DEFAULT_JOB });

function holds(_title: string, script: string) {
  expect(scenarioFailures(`${script}\nexpect no violation`, books)).toEqual([]);
}

describe('whoever has heard from the leader lately keeps it', () => {
  it.each([
    [
      'a lease gives no stale read in the etcd profile',
      `profile etcd  nodes 3  clerks 2  lease-reads on  latency 10
      timeout n1
      call c1 put x 1
      await answered
      cut n1 <> n3
      @1500 partition n1, c1 | n2, n3, c2
      +100 call c2 put x 2 via n3
      +100 call c1 get x via n1
      wait 100
      expect linearizable`,
    ],
    [
      'in etcd, a learner that hears its leader ignores a candidate too',
      `profile etcd  nodes 3  prevote off  latency 10
      timeout n1
      await applied 1 on 3
      cut n1 <> n2
      add n3 as learner
      await n3.lastApplied = 2
      timeout n2
      wait 50
      expect n3.currentTerm = 1`,
    ],
    [
      'a witness stops protecting a leader that has been dead for a long time',
      `nodes 2  spares 1  check-quorum on  election 300..310
      timeout n1
      await applied 1 on 2
      add n3 as witness
      await applied 2 on 3
      crash n1
      await leader n2 within 2000`,
    ],
    [
      'one cut link does not unseat a leader with a lease',
      `profile etcd  nodes 3  lease-reads on
      timeout n1
      await applied 1 on 3
      cut n1 <> n3
      wait 10000
      expect leader n1
      expect n1.currentTerm = 1`,
    ],
    [
      'with PreVote alone, a witness helps to replace a dead leader',
      `nodes 2  spares 1  prevote on  election 300..310
      timeout n1
      await applied 1 on 2
      add n3 as witness
      await applied 2 on 3
      crash n1
      await leader n2 within 1000`,
    ],
  ])('%s', holds);
});

describe('what waits for a majority is counted again when the members change', () => {
  it.each([
    [
      'a waiting read is answered when a dead member is removed',
      `nodes 2  read-index on
      timeout n1
      await applied 1 on 2
      crash n2
      call c1 get x via n1
      wait 100
      remove n2
      await voters = n1
      await answered within 5000`,
    ],
    [
      'a read is answered after the change from four to three (read-index on)',
      `read-index on  nodes 4
      timeout n1
      await applied 1 on 4
      crash n3, n4
      call c1 get x via n1
      wait 50
      remove n4
      await answered within 100`,
    ],
    [
      'a read is answered after the change from four to three (follower-reads on  window 4)',
      `follower-reads on  window 4  nodes 4
      timeout n1
      await applied 1 on 4
      crash n3, n4
      call c1 get x via n1
      wait 50
      remove n4
      await answered within 100`,
    ],
    [
      'a lease is renewed after a removal (profile paper)',
      `profile paper  nodes 2  lease-reads on  latency 40
      timeout n1
      await applied 1 on 2
      remove n2
      await voters = n1
      wait 3000
      call c1 get x via n1
      await answered within 200`,
    ],
    [
      'a lease is renewed after a removal (profile etcd)',
      `profile etcd  nodes 2  lease-reads on  latency 40
      timeout n1
      await applied 1 on 2
      remove n2
      await voters = n1
      wait 3000
      call c1 get x via n1
      await answered within 200`,
    ],
    [
      'a new member that crashes before its first write has lost nothing',
      `nodes 2  spares 1  latency 10
      timeout n1
      await applied 1 on 2
      remove n2
      await voters = n1
      disk n3 50
      add n3
      await n3.commitIndex >= 2
      crash n3`,
    ],
    [
      'a transfer ends when its target is removed',
      `profile etcd  nodes 3  latency 10
      timeout n1
      await applied 1 on 3
      crash n3
      remove n3
      transfer n3
      await voters = n1, n2
      call c1 put x 1 via n1
      await answered within 200`,
    ],
    [
      'joint consensus ends after a transfer that has failed',
      `profile etcd  nodes 3  spares 2  latency 10
      timeout n1
      await applied 1 on 3
      crash n3
      add n4, n5
      transfer n3
      await n1.lastIndex = 3 within 3000`,
    ],
    [
      'reads that are switched on later get an entry of the leader’s term',
      `nodes 3  noop off
      timeout n1
      await leader n1
      switch read-index on
      call c1 get x via n1
      await answered within 300`,
    ],
  ])('%s', holds);
});

describe('only a voter that is no witness stays in office, and a change can always be finished', () => {
  it.each([
    [
      'a leader that has become a witness steps down',
      `nodes 3
      timeout n1
      await applied 1 on 3
      add n1 as witness
      await applied 2 on 3
      await leader n2, n3 within 3000`,
    ],
    [
      'a leader that makes itself a learner and loses its office can still finish the change',
      `nodes 2  check-quorum on
      timeout n1
      await applied 1 on 2
      cut n1 <> n2
      add n1 as learner
      wait 1000
      heal
      await leader
      await voters = n2`,
    ],
    [
      'in etcd, a leader that has become a witness steps down',
      `profile etcd  nodes 3
      timeout n1
      await applied 1 on 3
      add n1 as witness
      await leader n2, n3 within 6000`,
    ],
    [
      'in etcd, a leader has removed itself, and nobody else knows that this is committed',
      `profile etcd  nodes 2  latency 10
      timeout n1
      await applied 1 on 2
      wait 50
      remove n1
      wait 11
      cut n1 > n2
      start n1 a
      wait 100
      heal
      await leader n2 within 30000`,
    ],
    [
      'the same when it is a learner now, has restarted, and PreVote is off',
      `profile etcd  nodes 2  latency 10  prevote off
      timeout n1
      await applied 1 on 2
      wait 50
      add n1 as learner
      wait 11
      cut n1 > n2
      start n1 a
      wait 100
      restart n1
      heal
      await leader n2 within 30000`,
    ],
    [
      'a follower that is being demoted stands, if nobody else can win',
      `nodes 4  latency 10
      timeout n1
      await applied 1 on 4
      cut n1 > n3; cut n1 > n4
      add n2 as learner
      await n2.lastIndex = 2
      crash n1
      await leader n3, n4 within 5000
      await voters = n1, n3, n4`,
    ],
    [
      'a witness that is being replaced does not stand',
      `nodes 2  spares 3  latency 10
      timeout n1
      await applied 1 on 2
      add n3 as witness
      await applied 2 on 3
      cut n1 > n4; cut n1 > n5
      replace n3 by n4, n5
      await n3.lastIndex = 3
      crash n1, n2
      wait 2000
      expect n3.currentTerm = 1`,
    ],
    [
      'in etcd without PreVote, a witness tells its leader of a later term',
      `profile etcd  nodes 2  spares 1  prevote off  check-quorum off  latency 10
      timeout n1
      await applied 1 on 2
      add n3 as witness
      await applied 2 on 3
      cut n1 <> n2
      call c1 put x 1 via n1
      await answered
      timeout n2
      await n3.currentTerm = 2
      crash n2
      call c1 put x 2
      await answered within 6000`,
    ],
  ])('%s', holds);
});

describe('a client finds a healthy leader, whatever others tell it', () => {
  it.each([
    [
      'a client finds the leader after two servers have been removed',
      `profile etcd  nodes 3
      timeout n2
      call c1 put x 1
      await answered
      remove n3
      await voters = n1, n2
      remove n2
      await leader n1
      call c1 put x 2
      await answered within 20000`,
    ],
    [
      'a learner that is cut off names a dead leader',
      `nodes 3  spares 1  latency 10
      timeout n1
      await applied 1 on 3
      add n4 as learner
      await applied 2 on 4
      transfer n3
      await leader n3
      call c1 put x 1
      await answered
      wait 100
      cut n4 <> n1; cut n4 <> n2; cut n4 <> n3
      crash n3
      call c1 put x 2
      await answered within 3000`,
    ],
    [
      'a deposed leader keeps its follower',
      `nodes 5  latency 10
      timeout n1
      call c1 put x 1
      await answered
      partition n1, n2 | n3, n4, n5
      await leader n3, n4, n5
      call c1 put x 2
      await answered within 4000`,
    ],
    [
      'a group finds the shard controller beside a deposed leader',
      `shards 10  groups 1  controllers 5  clerks 2  latency 10
      timeout s1
      await leader
      wait 1000
      cut s1, s2 <> s3, s4, s5
      await leader s3, s4, s5
      call c2 join 100
      await n1.config = 1 within 10000`,
    ],
  ])('%s', holds);

  it.each([
    [
      'a worker finds the coordinator beside a deposed leader',
      `nodes 5  latency 10
      job wordcount  input moby-dick  splits 2  reduces 1  workers 2  coordinator replicated
      timeout n1
      wait 300
      cut n1, n2 <> n3, n4, n5
      await job done within 60000`,
    ],
  ])('%s', LONG, holds);
});

describe('the profile etcd has the outcomes of etcd', () => {
  it.each([
    [
      'the last member leads again after a restart, long after the other one was removed',
      `profile etcd  nodes 2
      timeout n1
      await applied 1 on 2
      remove n2
      await voters = n1
      crash n2
      call c1 put x 1
      await answered
      wait 5000
      restart n1
      await leader n1 within 20000`,
    ],
    [
      'a transfer succeeds when the next leader catches up by a snapshot',
      `profile etcd  nodes 3  latency 5
      timeout n1
      await applied 1 on 3
      crash n3
      agree a on 2
      wait 50
      snapshot n1
      restart n3
      transfer n3
      await leader n3 within 3000`,
    ],
    [
      'etcd sends a snapshot once, even if it takes longer than two heartbeats',
      `profile etcd  nodes 3  latency 1
      timeout n1
      await applied 1 on 3
      crash n3
      workload keys 200 gap 1..2 get 0 put 1 append 0
      await applied 300 on 2
      workload off
      await answered
      snapshot n1
      let s = snapshotSize of n1
      change bandwidth 4
      let b = bytes of n1
      restart n3
      await n3.snapshotIndex > 0
      wait 1000
      expect bytes of n1 - $b < 2 times $s`,
    ],
    [
      'two of three members elect a leader after a fourth was removed and all have restarted',
      `profile etcd  nodes 4  disk 1..5
      timeout n1
      await applied 1 on 4
      remove n4
      await applied 2 on 3
      crash n3, n4
      restart n1, n2
      expect n1.commitIndex = 2
      await leader n1, n2 within 6000`,
    ],
    [
      'a snapshot is sent once over a long way',
      `profile etcd  nodes 3  latency 1
      timeout n1
      await applied 1 on 3
      crash n3
      workload keys 200 gap 1..2 get 0 put 1 append 0
      await applied 300 on 2
      workload off
      await answered
      snapshot n1
      let s = snapshotSize of n1
      let b = bytes of n1
      link n1 <> n3 latency 350
      restart n3
      await n3.snapshotIndex > 0
      wait 1000
      expect bytes of n1 - $b < 2 times $s`,
    ],
    [
      'a lost snapshot is sent again',
      `profile etcd  nodes 3  latency 5
      timeout n1
      await applied 1 on 3
      crash n3
      agree a on 2
      snapshot n1
      restart n3
      drop next InstallSnapshot n1 > n3
      await n3.snapshotIndex > 0 within 1000`,
    ],
    [
      'TimeoutNow is sent once, so a transfer fails if it is lost',
      `profile etcd  nodes 3  latency 5
      timeout n1
      await applied 1 on 3
      call c1 put x 1 via n1
      await n1.lastIndex = 2
      drop next TimeoutNow n1 > n3
      link n1 <> n2 latency 50
      transfer n3
      wait 3000
      expect leader n1`,
    ],
  ])('%s', holds);
});
