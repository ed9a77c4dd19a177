// A story is true and complete, and doesn't depend on how the user got to its moment.
import { expect, it } from 'vitest';
import { byBreadth, LONG, longUnless } from '../../../scripts/suites.ts';
import { type RandomInt, randomCommand } from '../../engine/tests/randomCommand.fixture.ts';
import { simulatedSource } from '../../engine/timeline/source.ts';
import { createTimeline, seek, type Timeline } from '../../engine/timeline/timeline.ts';
import { performUserCommand, undo } from '../../engine/timeline/userCommands.ts';
import type { Story } from '../../model/story.ts';
import type { World } from '../../model/world.ts';
import { read } from '../../ui/session/page.fixture.ts';
import { currentBlock } from '../story/blocks.ts';
import { randomRun } from './randomMoments.fixture.ts';
import { storyProblems } from './storyCheck.fixture.ts';
import type { ToldStep } from './storyFacts.fixture.ts';
import { ALL_HAZARDS, faultyRun, findHazards, play } from './storyRuns.fixture.ts';
import { blockTexts, sourceAt, sourceOf, wholeStory } from './toldStory.fixture.ts';

const open = (text: string) => createTimeline(simulatedSource(read(text)));

/** A user who gives a random command once in so many steps, on average. */
const clicksEvery = (steps?: number) => (world: World, draw: RandomInt) =>
  steps && draw('when', steps) === 0 ? [randomCommand(world, draw)] : [];

const BUSY = ['', 'prevote on  check-quorum on', 'disk 5..30', 'bug no-log-check', 'election 150..160'];

function runOf(seed: number) {
  if (seed % 2 === 0) {
    const { text, commandEvery } = randomRun(seed / 2);
    return play(text, seed, 800, clicksEvery(commandEvery && 4 * commandEvery));
  }
  const text = `raft 1\nnodes 5  spares 1  clerks 2  snapshot 250  seed ${seed}  ${BUSY[seed % BUSY.length]}
repeat 6 {
await leader within 3000
partition leader, c1 | rest
call c1 append x a
wait 500
call c2 append x b
wait 200
call c2 cas x b c
call c2 get x
wait 200
heal
wait 300
add n6
wait 300
remove n6
wait 300
}`;
  return play(text, seed, 1000, clicksEvery(seed % 4 === 1 ? 150 : undefined));
}

const USUAL = ['campaigned', 'elected', 'deposed', 'deleted', 'caughtUp', 'member', 'removed', 'commit', 'answer'];
const RARE = ['failed', 'split', 'failedPreVote', 'installed', 'answered', 'keptMajority', 'missedNothing'];
const REASONS = ['standing', 'waited', 'retried', 'committedCopy', 'cameBack', 'compacted', 'majority'];
const REMARKS = ['ok', 'no answer yet', 'answered below', 'all answered'];
const OF_WORK = ['shardAssigned', 'shardFrozen', 'shardServed', 'task', 'taskRepeated'];

const OF_FAULTS = [
  'inherited',
  'entryLost',
  'wentTo',
  'failedByVotes',
  'failedInJoint',
  'transferFailed',
  'ignored',
  'moved',
  '1 of 2 answered',
];

const RUNS = {
  'random runs': runOf,
  'faults during writes and elections': (seed: number) => faultyRun(seed, 700),
  'a crash 5 to 65 ms after a write': (seed: number) =>
    play(
      `raft 1\nnodes 5  clerks 2  seed ${seed}\ntimeout n1\n@300 call c1 put x 1 to n1\n@${305 + (seed % 61)} crash n1\nawait answered\nwait 100\npause n2`,
      seed,
      300,
    ),
  'faults that take a majority': (seed: number) => {
    const gap = 60 + ((seed * 37) % 240);
    const faults = [
      `crash n3, n4, n5; wait ${gap}; call c1 put x 1; wait 1s; crash n1; wait 100; restart n3, n4`,
      `crash n1; wait ${gap}; crash n2; wait 60; crash n3`,
      `pause n1; wait ${gap}; pause n2, n3`,
      `cut rest > n3; wait ${3 * gap}; call c1 put x 1`,
    ];
    return play(`raft 1\nnodes 5  seed ${seed}\ntimeout n1\nwait 300\n${faults[seed % faults.length]}`, seed, 500);
  },
};

for (const [name, first, last, isQuick, kinds] of [
  ['random runs', 1, 44, false, [...USUAL, ...RARE, ...REASONS, ...REMARKS, ...OF_WORK]],
  ['faults during writes and elections', 1, 2, true, [...ALL_HAZARDS, ...USUAL]],
  ['faults during writes and elections', 3, 84, false, [...ALL_HAZARDS, ...OF_FAULTS]],
  [
    'a crash 5 to 65 ms after a write',
    1,
    byBreadth({ sample: 30, full: 100 }),
    false,
    ['inherited', 'wentTo', 'retried'],
  ],
  [
    'faults that take a majority',
    1,
    byBreadth({ sample: 30, full: 80 }),
    false,
    ['inherited', 'retried', 'waited', 'failedByVotes', 'deposed'],
  ],
] as const)
  it(`each line is true, and none is missing: ${name} (seeds ${first} to ${last})`, {
    ...longUnless(isQuick),
    timeout: 120_000,
  }, () => {
    const seen = new Set<string>();
    const problems: string[] = [];
    for (let seed = first; seed <= last; seed++) {
      const { steps } = RUNS[name](seed);
      for (const hazard of findHazards(steps)) seen.add(hazard);
      const [problem] = storyProblems(steps, seen);
      if (problem) problems.push(`seed ${seed}, ${problem}`);
    }
    expect([...problems, ...kinds.filter((kind) => !seen.has(kind))].join('\n')).toBe('');
  });

it.each([
  ['a leader’s message from its earlier term', () => faultyRun(237, 450)],
  ['a crash long after a candidacy', () => faultyRun(307, 300)],
  ['a refusal after a candidacy', () => faultyRun(668, 30)],
  ['an ignored PreVote', () => runOf(90)],
  ['a restarted voter that knows no leader', () => runOf(310)],
])('tells the truth about %s', LONG, (_, run) => {
  expect(storyProblems(run().steps, new Set())).toEqual([]);
});

for (const seed of [1, 2, 3, 4, 5, 6])
  it(`tells late and copied messages, but not the network's own copies (seed ${seed})`, longUnless(seed === 1), () => {
    const text = `raft 1\nnodes 3  seed ${seed}  duplicate 30%
await leader
delay next AppendEntries leader > followers 100ms
call c1 put x 1
wait 300
duplicate next message followers > leader
wait 200
let idle = any follower
pause $idle
wait 200
resume $idle
wait 100
repeat 5 { duplicate next message leader > followers }
wait 300`;
    const seen = new Set<string>();
    expect(storyProblems(play(text, seed, 300).steps, seen)).toEqual([]);
    expect([...seen]).toEqual(expect.arrayContaining(['arrived', 'arrivedOften']));
  });

for (const seed of [0, 2, 4, 9])
  it(`a moment has one story, however it's reached (seed ${seed})`, longUnless(seed === 4), () => {
    const { text, timeline, steps } = runOf(seed);
    const { userCommands } = timeline.branch;
    const loaded = createTimeline(simulatedSource({ ...read(text), userCommands }));
    const expectPlayed = (one: Timeline, step: number) => {
      seek(one, { step });
      expect(one.place.story, `step ${step}`).toEqual(steps[step]?.story);
      expect(wholeStory(sourceOf(one)), `step ${step}`).toEqual(wholeStory(steps[step] as ToldStep));
    };
    const moments = [0.7, 0.2, 0.95, 0.5].map((share) => Math.floor(share * steps.length));
    for (const step of moments) for (const one of [timeline, loaded]) expectPlayed(one, step);
    const { world } = timeline.place;
    expect(performUserCommand(timeline, { type: 'crash', nodes: [{ kind: 'all' }] }, world.now)).toBeNull();
    seek(timeline, { step: world.step + 20 });
    expectPlayed(timeline, world.step);
    undo(timeline);
    expectPlayed(timeline, world.step);
    // Undo can lead to a branch without the later commands.
    const undone = createTimeline(simulatedSource({ ...read(text), userCommands: timeline.branch.userCommands }));
    for (const one of [timeline, undone]) seek(one, { step: world.step + 100 });
    expect(timeline.place.story).toEqual(undone.place.story);
    expect(wholeStory(sourceOf(timeline))).toEqual(wholeStory(sourceOf(undone)));
  });

it('the check notices a missing line and a false one', () => {
  const { steps } = play('raft 1\ntimeout n1', 0, 30);
  const problemsWith = (change: (outcomes: Story['outcomes']) => Story['outcomes']) => {
    const changed = steps.map((one) => ({ ...one, story: { ...one.story, outcomes: change(one.story.outcomes) } }));
    return storyProblems(changed, new Set());
  };
  expect(problemsWith((all) => all)).toEqual([]);
  expect(problemsWith(() => [])[0]).toContain('missing “n1 won 1”');
  expect(problemsWith((all) => all.map((one) => ({ ...one, nodes: ['n2'] })))[0]).toContain('false “n2');
});

const told = (script: string, tick: number): string[] => blockTexts(currentBlock(sourceAt(script, tick)));

const LED = 'timeout n1\nawait applied 1 on 5';

it('tells a repair of two logs', () => {
  const script = `nodes 5 clerks 2 snapshot 350\n${LED}
partition n1, n2, c1 | n3, n4, n5, c2\ncall c1 put seat alice\nawait leader != n1
call c2 put seat bob\nawait answered c2\n@900 heal`;
  expect(told(script, 1420)).toMatchInlineSnapshot(`
    [
      "The scenario repaired the network.",
      "- n1 heard of term 2 from n5, and stepped down.",
      "- n1 and n2 deleted the uncommitted entries 2 to 4 (copies of put seat alice), because n3 had a different entry 2.",
      "- n1 and n2 caught up with n3’s log.",
      "- c1 sent “put seat alice” again, and n3 answered: ok.",
    ]
  `);
});

it('tells the election after a crash', () => {
  const script = `nodes 5 clerks 2 snapshot 350 seed 7\n${LED}\ncall c1 put seat alice\nawait applied 2 on 5\ncrash n1`;
  expect(told(script, 760)).toMatchInlineSnapshot(`
    [
      "The scenario crashed the leader n1.",
      "- n2 and n4 timed out, and ran for leader in term 2.",
      "- The vote in term 2 was split between n2 and n4.",
      "- n3 and n5 timed out, and ran for leader in term 3.",
      "- n3 won term 3, with the votes of n2 and n4.",
    ]
  `);
});

it('gives the answer to a failed cas', () => {
  const lines = told(`${LED}\ncall c1 put pet hamster\n@500 call c1 cas pet cat dog`, 900);
  expect(lines.at(-1)).toBe('✓ Answer c1: failed, pet is hamster');
});

it('says where a write is stuck', () => {
  expect(told(`${LED}\n@200 crash n3, n4, n5\n@500 call c1 put x 1`, 900)).toMatchInlineSnapshot(`
    [
      "c1 sent “put x 1”.",
      "✓ Reach leader n1",
      "… Copy to a majority. Only n1 and n2 have the entry.",
    ]
  `);
});

it('says what holds after a follower’s crash, and gives a workload no line', () => {
  const script = `${LED}\n@500 crash n2`;
  expect(told(script, 1500)).toEqual(['The scenario crashed n2.', '- n1 kept a majority: 4 of 5 voters.']);
  expect(told(`${LED}\nworkload keys 2\n@500 crash n2`, 1500)).toEqual(told(script, 1500));
});

it('lets quick actions share a story', () => {
  expect(told(`${LED}\nby hand\n@500 crash n2\n@520 crash n3`, 600)[0]).toBe('You crashed n2 and n3.');
  expect(told(`${LED}\nby hand\n@500 crash n2\n@590 crash n3`, 600)[0]).toBe('You crashed n3.');
});

it('stays short after a hundred failed elections', () => {
  const script = 'nodes 3\ncrash n2, n3';
  expect(told(script, 25_000)).toEqual([
    expect.any(String),
    expect.stringMatching(/^- n1 lost 1\d\d elections\. n1 lost term 1\d\d: it reached no other voter\.$/),
  ]);
  const timeline = open(`raft 1\n${script}`);
  const [early = 0, late] = [25_000, 100_000].map((tick) => {
    seek(timeline, { tick });
    return JSON.stringify(timeline.place.story).length;
  });
  expect(late).toBeLessThan(1.1 * early);
});

it('tells a shard’s move', LONG, () => {
  const script = 'shards 4  groups 2\ncall c1 join 100\n@2000 call c1 join 101';
  const seen = new Set<string>();
  expect(
    storyProblems(play('raft 1\nshards 4  groups 2\ncall c1 join 100\n@600 call c1 join 101', 0, 1000).steps, seen),
  ).toEqual([]);
  expect(seen).toContain('shardDeleted');
  expect(told(script, 4000)).toMatchInlineSnapshot(`
    [
      "c1 sent “join 101”.",
      "- Configuration 2 gave shards 2 and 3 to group 101.",
      "- c1 got its answer to “join 101”: ok.",
      "- Group 100 froze shards 2 and 3.",
      "- Group 101 installed shards 2 and 3.",
      "- Group 100 deleted its copy of shards 2 and 3.",
    ]
  `);
});

it('tells a worker’s crash', () => {
  const script = 'job wordcount  input numbers 60  splits 4  reduces 2  speed 1  task-timeout 500\n@50 crash w1';
  expect(told(script, 10_000)).toMatchInlineSnapshot(`
    [
      "The scenario crashed w1.",
      "- w1 left map 0 unfinished.",
      "- The coordinator stopped waiting for w1 to do map 0.",
      "- w2 got map 0, to do it again.",
      "- w2 finished map 0.",
      "- The last map task ended.",
      "- The last reduce task ended the job.",
    ]
  `);
});
