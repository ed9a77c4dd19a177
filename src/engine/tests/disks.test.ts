// Disks that fail, lie, or come back older than they were: what a server does, and what the checks say about it.
import { describe, expect, it } from 'vitest';
import { longUnless } from '../../../scripts/suites.ts';
import { parse } from '../../scenario/parse.ts';
import { runTrial } from '../trials/trial.ts';
import { scenarioFailures } from './scenarioFailures.fixture.ts';

const CALM = `nodes 3  election 800..1200
    timeout n1
    await leader n1
    call c1 put x 1
    await value x=1 on servers`;

it.each([
  [
    'a server whose disk write fails stops, and is back with what was on its disk',
    `${CALM}
    disk n3 failing
    call c1 put x 2
    await answered
    await n3.role = down
    restart n3
    expect n3.lastIndex = 2
    await value x=2 on servers
    expect no violation`,
  ],
  [
    'a paused server stops when it goes on, if its disk write has failed meanwhile',
    `${CALM}
    disk n3 50; disk n3 failing
    call c1 put x 2
    await n3.lastIndex = 3
    pause n3
    wait 100
    expect n3.role = follower
    resume n3
    expect n3.role = down
    expect no violation`,
  ],
  [
    'a write fails once',
    `${CALM}
    disk leader failing
    call c1 put x 2
    await n1.role = down
    restart n1
    call c1 put x 3
    await value x=3 on servers
    expect no violation`,
  ],
  [
    'a disk that lies loses what it has reported, but only in a crash',
    `${CALM}
    disk n3 lying
    call c1 put x 2
    await value x=2 on servers
    restart n3
    expect n3.lastIndex = 2
    await value x=2 on servers
    disk n3 reliable
    restart n3
    expect n3.lastIndex = 3
    expect no violation`,
  ],
  [
    'a server comes back with an older disk, and gets the rest again',
    `${CALM}
    backup n3
    call c1 put x 2
    await value x=2 on servers
    crash n3; restore n3; restart n3
    expect n3.lastIndex = 2
    await value x=2 on servers
    expect no violation`,
  ],
])('%s', (_, script) => {
  expect(scenarioFailures(script)).toEqual([]);
});

describe('a committed entry that disks have lost', () => {
  it.each([
    ['because they lied', 'disk n2, n3 lying', 'crash n2, n3'],
    ['because older copies were restored', 'backup n2, n3', 'crash n2, n3; restore n2, n3'],
    ['because they were wiped', '', 'crash n2, n3; wipe n2, n3'],
  ])('%s, is reported, with what happened to the disks', (_, before, after) => {
    const [first = ''] = scenarioFailures(`${CALM}
    ${before}
    call c1 put x 2
    await value x=2 on servers
    ${after}
    wait 10`);
    expect(first).toMatch(
      /^I12: Entry 3 was committed in term 1\. Then n2 lost it, and only 1 of 3 servers had it on disk \(n1\)\. The/,
    );
    expect(first).toMatch(/The disks? of n2.* had lost data\. Raft relies on disks that lose nothing\.$/);
  });
});

it('a wiped disk isn’t blamed for what a bug may have done', () => {
  const script = 'crash n2, n3\nwipe n2, n3\nwait 10';
  const blamed = (bug: string) =>
    scenarioFailures(`${CALM}\n${bug}\n${script}`).filter((fault) => fault.includes('had lost data'));
  expect([blamed('').length > 0, blamed('bug on ack-before-fsync')]).toEqual([true, []]);
});

it('a disk that lies isn’t said to have what a crash would lose', () => {
  const [first = ''] = scenarioFailures(`${CALM}
    disk servers lying
    call c1 put x 2
    await value x=2 on servers
    crash n1, n2
    wait 10`);
  expect(first).toContain('Entry 3 was committed in term 1. Then n1 lost it, and no server had it on disk.');
});

it('a wiped disk stays empty, even if it had lied before', () => {
  expect(
    scenarioFailures(`${CALM}
    disk n3 lying
    crash n3; wipe n3; restart n3
    await value x=1 on n3
    crash n3
    expect n3.lastIndex = 0`).filter((fault) => !/^I\d/.test(fault)),
  ).toEqual([]);
});

for (let seed = 1; seed <= 8; seed++) {
  const suite = longUnless(seed === 1);

  it(`servers confirm only what their disks have reported, whatever happens to the disks, seed ${seed}`, suite, () => {
    const parsed = parse(`raft 1
nodes 5  seed ${seed}  disk 0..20  clerks 2  snapshot 900
workload gap 5..30
nemesis crash, restart, pause, slow-disk, failing-disk every 50..200 until 4000
backup servers
repeat 8 {
  wait 400
  disk any server lying
  crash any up
  if count of down > 1 { restore any down; restart down }
}
end`);
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
    const { violations } = runTrial(parsed.scenario, { until: null });
    expect(violations.filter(({ invariant }) => invariant === 'I22')).toEqual([]);
  });

  it(`random faults of slow and failing disks break no rule, and their end repairs them, seed ${seed}`, suite, () => {
    const script = `nodes 5  seed ${seed}  disk 0..5  clerks 2
    workload gap 5..30 until 4000
    nemesis slow-disk, failing-disk, restart, partition, heal every 50..300 until 4000
    wait 4100
    expect count of up = 5
    await answered
    expect linearizable
    expect no violation`;
    expect(scenarioFailures(script)).toEqual([]);
  });
}
