// What `new leader` compares with, and how a check of it says so. ` / ` separates lines.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { propertySuites } from '../../../scripts/suites.ts';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { scriptProblemText } from '../../wording/problems/scriptProblem.ts';
import { runTrial } from '../trials/trial.ts';

const run = (lines: string) => runTrial(builtInScenario(`raft 1\n${lines.replaceAll(' / ', '\n')}`), { until: null });
const failuresOf = (lines: string) => run(lines).world.director.failures.map(({ problem }) => problem);

it.each([
  ['wait 2s / expect new leader', 1],
  ['wait 2s / note "hello" / expect new leader', 1],
  ['wait 2s / expect new leader / expect new leader', 2],
  ['wait 2s / expect not new leader', 0],
  ['await new leader', 0],
  ['wait 1s / crash n5 / timeout n3 / await leader = n3 / expect count of old leader = 1', 0],
  ['nodes 3  loss 40% / wait 10s / await leader / expect not new leader', 1],
  ['shards 4  groups 2  nodes 3 / wait 2s / expect not new leader', 0],
  ['nodes 1  election 900..999 / wait 100 / expect not new leader / by hand / @50 timeout n1', 0],
])('%s has %i failures', (lines, count) => expect(failuresOf(lines)).toHaveLength(count));

it.each([
  ['await leader / crash n1 / await new leader', /“crash leader” .* compares with the first one, n2 of term 1\./],
  ['await leader / crash leader / wait 1s / expect not new leader', /Line 3 has hit .* with n2 of term 1\./],
  ['await leader / wait 1s / expect not new leader / by hand / @400 crash leader', /A command by hand .* n2 of term 1/],
  ['expect new leader', /No leader was elected before/],
  ['nodes 3 / crash n1, n2 / await new leader', /There is no leader\. .* any leader counts as new\.$/],
  ['await leader / expect leader = new leader', /There is no such server now\. .* the first one, n2 of term 1/],
  ['await leader / crash leader / expect leader = new leader', /There is no leader\. Line 3 has hit/],
  ['shards 4  groups 2  nodes 3 / await leader / expect new leader of 101', /There is no such server now\./],
  [
    'shards 4  groups 2  nodes 3 / await leader / crash leader of 100 / expect new leader of 101',
    /isn’t true\. There is no such server now\./,
  ],
  [
    'shards 4  groups 2  nodes 3 / timeout n1, n4 / await leader / crash n1 / expect new leader of 101',
    /the first one, n4 of term 1/,
  ],
  ['shards 2 / call c1 put x 1 / await answered', /No shard group has joined.*“call c1 join 100”/],
])('the failure of %s names its cause', (lines, cause) => {
  expect(scriptProblemText(failuresOf(lines)[0]!)).toMatch(cause);
});

it('blames no missing group once one has joined', () => {
  const [failure] = failuresOf(
    'shards 2 / call c1 join 100 / await answered / crash group 100 / call c1 put x 1 / await answered',
  );
  expect(scriptProblemText(failure!)).not.toContain('has joined');
});

const LINES = [
  'wait 40',
  'wait 400',
  'wait 2s',
  'await leader',
  'await new leader',
  'heal',
  'restart down',
  'crash leader',
  'crash n1',
  'timeout n1',
  'partition leader',
  'crash old leader',
  'if new leader { pause n1 }',
  'expect new leader',
  'expect not new leader',
  'expect old leader.term > 0',
];

for (const [part, suite] of propertySuites({ seed: 1, numRuns: 600 }))
  it('gives the same verdicts with a note between the lines', suite, async () => {
    const setup = fc.constantFrom('nodes 1', 'nodes 3', 'nodes 3  loss 40%', 'nodes 3  shards 2  groups 1');
    const script = fc.array(fc.constantFrom(...LINES), { minLength: 2, maxLength: 7 });
    const property = fc.property(setup, fc.nat(99), script, (options, seed, lines) => {
      // A comment in the note's place keeps the lines' numbers.
      const verdicts = (between: string) =>
        run(`${options}  seed ${seed} / ${lines.join(` / ${between} / `)} / end`).world.director.failures.map(
          ({ line }) => line,
        );
      expect(verdicts('note Look.')).toEqual(verdicts('#'));
    });
    await fc.assert(property, part);
  });

for (const [part, suite] of propertySuites({ seed: 1, numRuns: 300 }))
  it('says that there is no leader only if there is none', suite, async () => {
    const script = fc.array(fc.constantFrom(...LINES.filter((line) => !/^(await|expect)/.test(line))), {
      maxLength: 5,
    });
    const servers = fc.constantFrom('new leader', 'old leader', 'down', 'followers', 'n1');
    const property = fc.property(fc.nat(99), script, servers, (seed, lines, named) => {
      const failures = (check: string) => failuresOf([`nodes 3  seed ${seed}`, ...lines, check, 'end'].join(' / '));
      const texts = failures(`expect leader = ${named}`).map(scriptProblemText);
      expect(texts.join().includes('There is no leader.')).toBe(failures('expect leader').length > 0);
    });
    await fc.assert(property, part);
  });
