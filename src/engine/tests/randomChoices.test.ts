// A script's random choices are independent, and none is wasted on a server that makes no difference.
import { expect, it } from 'vitest';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { cutLinkIds, nodeOf } from '../../model/world.ts';
import { runTrial } from '../trials/trial.ts';

/** ` / ` separates lines. */
const run = (lines: string, seed: number) =>
  runTrial(builtInScenario(`raft 1\nseed ${seed}\n${lines.replaceAll(' / ', '\n')}\nend`), { until: null });
const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

/** Each line stores one of two or three equally likely outcomes in its variable. */
const DRAWS = {
  any: [3, (name: string) => `let ${name} = any server`],
  majority: [3, (name: string) => `let ${name} = majority`],
  choose: [2, (name: string) => `choose { 50% { let ${name} = 1 } }`],
} as const;

for (const [kind, [outcomes, line]] of Object.entries(DRAWS))
  it.each(['', 'wait 5 / ', 'wait 5 / wait 0 / wait 5 / ', 'wait 200 / '])(
    `two neighbouring lines with ${kind} are independent after “%s”`,
    (before) => {
      const RUNS = 180;
      const counts = new Map<string, number>();
      for (const seed of seeds(RUNS)) {
        const { a, b } = run(`nodes 3 / ${before}${line('a')} / ${line('b')}`, seed).world.director.names;
        counts.set(`${a} ${b}`, (counts.get(`${a} ${b}`) ?? 0) + 1);
      }
      const expected = RUNS / outcomes ** 2;
      const chiSquared = [...counts.values()].reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
      expect(counts.size).toBe(outcomes ** 2);
      // Chance exceeds these once in a thousand times, with 3 and 8 degrees of freedom.
      expect(chiSquared).toBeLessThan(outcomes === 2 ? 16.3 : 26.1);
    },
  );

it('a random wait is as long as the seed says', () => {
  const ends = seeds(12).map((seed) => run('wait 5 / wait 0..1 / let at = now', seed).world.director.names.at);
  expect(new Set(ends)).toEqual(new Set([5, 6]));
});

it('changes only the later of two draws that collide', () => {
  const draw = (lines: string) =>
    seeds(12).map((seed) => run(`nodes 3 / wait 5 / ${lines}`, seed).world.director.names);
  const alone = draw('let a = any server').map(({ a }) => a);
  // After a line that draws nothing, or something else, a draw has the key that the first line would have had.
  for (const first of ['let x = 1', 'let x = majority', 'let x = any 3 servers'])
    expect(draw(`${first} / let a = any server`).map(({ a }) => a)).toEqual(alone);
  expect(draw('let a = any server / let b = any server').map(({ a }) => a)).toEqual(alone);
});

const NO_MAJORITY = 'call c1 put x 1 / wait 1s / expect not answered';

it.each([
  `nodes 3 / await leader / wait 500 / disconnect any follower / disconnect any follower / ${NO_MAJORITY}`,
  `nodes 3 / await leader / pause any follower / crash any follower / ${NO_MAJORITY}`,
  `nodes 3 / await leader / disconnect any follower / pause any follower / ${NO_MAJORITY}`,
  `nodes 3  spares 1 / await leader / crash any 2 followers / ${NO_MAJORITY}`,
  'nodes 3  spares 1 / await leader / let a = any 3 followers / expect count of $a = 3',
  'nodes 3  spares 1 / await leader / pause followers / crash any 2 followers / expect n4.role != down',
])('%s passes with every seed', (lines) => {
  expect(seeds(12).filter((seed) => !run(lines, seed).ok)).toEqual([]);
});

it.each([
  ['disconnect any server / disconnect any server', 'may repeat'],
  ['await leader / disconnect any follower / let a = disconnected / timeout any follower', 'may take the same'],
])('%s %s', (lines) => {
  const isSame = (seed: number) => {
    const { unplugged, ...world } = run(`nodes 3 / ${lines}`, seed).world;
    const first = nodeOf(world, unplugged[0]!);
    return lines.includes('timeout')
      ? first?.kind === 'server' && first.raft.role.kind === 'candidate'
      : unplugged.length === 1;
  };
  expect(new Set(seeds(12).map(isSame))).toEqual(new Set([true, false]));
});

it.each([
  ['cut any follower <> any follower', 2],
  ['cut any 2 servers <> any 2 servers', 8],
  ['cut leader <> any server', 2],
  ['cut any server > leader', 1],
  ['cut any 4 servers > any server', 4],
  ['cut leader, any follower > any 3 servers', 6],
])('%s cuts %i directions with every seed', (line, count) => {
  for (const seed of seeds(12)) expect(cutLinkIds(run(`await leader / ${line}`, seed).world)).toHaveLength(count);
});
