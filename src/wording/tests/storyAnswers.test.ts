// No answer is told above an action that it needed, and a client's answers stand in their order.
import { expect, it } from 'vitest';
import { byBreadth, LONG, longUnless } from '../../../scripts/suites.ts';
import { toArray } from '../../model/base/list.ts';
import { stageBlock } from '../story/blocks.ts';
import { newestText } from '../story/episodeRows.ts';
import { judgeAnswers, mixedRun, pressedRun, pressSequences } from './storyAnswers.fixture.ts';
import { blockTexts, sourceAt, wholeStory } from './toldStory.fixture.ts';

function expectRightPlaces<T>(cases: readonly T[], play: (input: T) => ReturnType<typeof mixedRun>) {
  const verdicts = cases.map((input) => ({ input, ...judgeAnswers(play(input)) }));
  expect(verdicts.filter(({ problems }) => problems.length > 0).slice(0, 5)).toEqual([]);
  expect(verdicts.filter(({ needy }) => needy > 0).length).toBeGreaterThan(cases.length / 10);
}

it.each([
  ['nodes 5 clerks 2 seed 1001', 100],
  ['nodes 3 clerks 1', 60],
  ['nodes 3 clerks 2', 10],
])('holds for any five presses and Heal: %s, %i ms apart', { ...LONG, timeout: 180_000 }, (setup, waitMs) => {
  const sequences = pressSequences(5)
    .filter((presses) => presses.includes('W'))
    .filter((_, i) => i % byBreadth({ sample: 7, full: 1 }) === 0);
  expectRightPlaces(sequences, (presses) => pressedRun(setup, `${presses}H`, waitMs));
});

for (const [first, last] of [
  [1, 4],
  [5, byBreadth({ sample: 80, full: 320 })],
] as const)
  it(`holds with reads, shards and pauses (seeds ${first} to ${last})`, {
    ...longUnless(first === 1),
    timeout: 180_000,
  }, () => {
    expectRightPlaces(
      Array.from({ length: last - first + 1 }, (_, i) => first + i),
      mixedRun,
    );
  });

const source = (script: string, tick = 3000) =>
  sourceAt(`nodes 5 clerks 2 snapshot 350 seed 1001\ntimeout n1\nawait applied 1 on 5\n${script}`, tick);
const told = (script: string, tick?: number) => wholeStory(source(script, tick)).slice(2);
const ofClients = (rows: string[]) => rows.filter((row) => !/^- (?!c\d)/.test(row));

const QUEUED = '@300 crash n1 n2 n3\n@400 call c1 put x 1\n@500 call c1 put x 2\n@1500 restart n1 n2 n3';

it('answers a queued write below the restart, also on the stage and in a phone’s one line', () => {
  expect(ofClients(told(QUEUED))).toMatchInlineSnapshot(`
    [
      "The scenario crashed n1, n2 and n3.",
      "c1 sent “put x 1”. [answered below]",
      "c1 sent “put x 2”. [answered below]",
      "The scenario restarted n1, n2 and n3.",
      "- c1 sent “put x 1” again, and n4 answered: ok.",
      "- c1 got its answer to “put x 2”: ok.",
    ]
  `);
  const end = source(QUEUED);
  expect(blockTexts(stageBlock(end)).at(-1)).toBe('- c1 got its answer to “put x 2”: ok.');
  expect(newestText(end.story, end.world)).toBe('c1 got its answer to “put x 2”: ok.');
});

it('does so if the requests and the repair are one quick series', () => {
  expect(
    ofClients(told('@300 pause followers; call c1 put x 1; call c1 get x; resume all\n@900 crash n2')),
  ).toMatchInlineSnapshot(`
    [
      "The scenario paused n2, n3, n4 and n5.",
      "c1 sent 2 requests. [answered below]",
      "The scenario resumed n2, n3, n4 and n5.",
      "- c1 got its answer to “put x 1”: ok.",
      "- c1 got its answer to “get x”: x is 1.",
      "The scenario crashed n2.",
    ]
  `);
});

it('keeps an answer with its request if that was under way, or queued only at other requests', () => {
  expect(told('@300 call c1 put x 1 to n1\n@310 crash n2\n@900 crash n3')[0]).toBe('c1 sent “put x 1” to n1. [ok]');
  expect(told(`@300 repeat 4 { call c1 put x 1 }\n@360 call c2 get x\n@900 crash n3`)[0]).toMatch(/\[all answered\]$/);
});

it('points below from a partly answered group, and from no request that was answered at once', () => {
  const script =
    '@200 call c1 get x\n@400 call c1 put x 1; call c1 put x 2\n@405 pause c1\n@500 resume c1\n@510 pause c1';
  expect(ofClients(told(script))).toMatchInlineSnapshot(`
    [
      "c1 sent “get x”. [x doesn’t exist]",
      "c1 sent 2 writes. [1 of 2 answered, see below]",
      "The scenario paused c1.",
      "The scenario resumed c1.",
      "- c1 got its answer to “put x 1”: ok.",
      "The scenario paused c1.",
    ]
  `);
  expect(
    ofClients(told('@200 call c1 get x\n@400 repeat 12 { call c1 put x 1 }\n@460 crash n2')),
  ).toMatchInlineSnapshot(`
    [
      "c1 sent “get x”. [x doesn’t exist]",
      "c1 sent 12 writes. [all answered, 11 of them below]",
      "The scenario crashed n2.",
      "- c1 got 11 answers to earlier requests.",
    ]
  `);
});

it('shows a late answer under random faults that are folded into one line', () => {
  const script = '@300 repeat 3 { call c1 put x 1 }\nnemesis crash restart every 60..70 until 700\n@2900 crash n2';
  expect(told(script).slice(0, -2)).toMatchInlineSnapshot(`
    [
      "c1 sent 3 writes. [all answered, 2 of them below]",
      "The scenario started random faults.",
      "- Leader n1 could reach every voter.",
      "7 random faults and repairs happened.",
      "- c1 got its answer to “put x 1”: ok.",
      "- c1 got its answer to “put x 1”: ok.",
    ]
  `);
});

it('still says what a fault has left, above a late answer', () => {
  expect(
    told('@300 call c1 put x 1 to n1; call c1 get x; call c1 put y 2\n@360 crash n2\n@900 crash n3').slice(1, -2),
  ).toEqual([
    'The scenario crashed n2.',
    '- n1 kept a majority: 4 of 5 voters.',
    '- c1 got its answer to “get x”: x is 1.',
    '- c1 got its answer to “put y 2”: ok.',
  ]);
});

it('counts many late answers in one line, below the election that they needed', () => {
  const writes = '@300 repeat 14 { call c1 put x 1 }';
  const rows = told(`${writes}\n@345 crash n1\n@9000 pause c2`, 9000);
  expect(rows.filter((row) => row.startsWith('- c1'))).toEqual([
    expect.stringMatching(/again/),
    expect.stringMatching(/got \d+ answers/),
  ]);
  expect(told(`${writes}\nnemesis crash restart every 60..70 until 1500\n@2900 crash n2`).length).toBeLessThan(12);
});

it('counts late answers at the last of them, so below a retried answer that came between', () => {
  const writes = '@300 repeat 10 { call c1 put x 1 }; repeat 3 { call c2 put y 1 }';
  const run = sourceAt(`nodes 5 clerks 2 seed 1001\ntimeout n1\nawait applied 1 on 5\n${writes}\n@420 crash n1`, 3000);
  expect(wholeStory(run).filter((row) => row.startsWith('- c1'))).toEqual([
    expect.stringMatching(/again/),
    '- c1 and c2 got 9 answers to earlier requests.',
  ]);
});

it('shows that the majority’s write was answered before the repair', () => {
  const split = '@600 partition n1, n2, c1 | n3, n4, n5, c2\n@1100 call c1 put x 1\n@1130 call c2 put x 2';
  expect(told(`${split}\n@1800 heal`)).toContain('c1 and c2 sent 2 writes. [1 answered here, 1 below]');
  const answeredAt = toArray(source(split).world.operations)[1]!.returnedAt!;
  expect(told(`${split}\n@${answeredAt - 1} heal`)).toContain(
    'c1 and c2 sent 2 writes. [all answered, 1 of them below]',
  );
  expect(told(`${split}; call c1 put x 3\n@1800 heal\nawait answer c1 = ok\npause c1`)).toContain(
    'c1 and c2 sent 3 writes. [2 of 3 answered, partly below]',
  );
});

it('points below for no answer that stands above the next action', () => {
  const reads = '@1500 call c1 get x; call c1 get y; call c1 get z';
  const rows = told(`@300 call c1 put x 1\n@600 crash n1\n${reads}\n@2900 crash n2`);
  expect(ofClients(rows).slice(2)).toMatchInlineSnapshot(`
    [
      "c1 sent 3 reads.",
      "- c1 sent “get x” again, and n5 answered: x is 1.",
      "- c1 got its answer to “get y”: y doesn’t exist.",
      "- c1 got its answer to “get z”: z doesn’t exist.",
      "The scenario crashed n2.",
    ]
  `);
});

it('says that it was the scenario’s command that had no effect', () => {
  expect(told('@500 crash n2\nby hand\n@300 crash n2').slice(0, 3)).toMatchInlineSnapshot(`
    [
      "You crashed n2.",
      "- n1 kept a majority: 4 of 5 voters.",
      "- The scenario then tried “Crash n2”, which had no effect.",
    ]
  `);
});
