// A line that does something other than what its words suggest gets a remark, and the remark's advice ends it.

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { byBreadth, LONG, propertySuites } from '../../../scripts/suites.ts';
import { runHeadless } from '../../cli/scenarios/headless.ts';
import { scenarioResultJson, warningLines } from '../../cli/scenarios/scenarioReport.ts';
import { loadJobBook } from '../../content/books/books.ts';
import { labScenario } from '../../content/labs/labScenario.ts';
import { LABS } from '../../content/labs/labs.ts';
import { flattenRun } from '../../engine/trials/flattenRun.ts';
import { runDot } from '../../engine/trials/measurement.ts';
import { runWatchedTrial } from '../../engine/trials/watchedTrial.ts';
import { scenarioOfRun } from '../../model/scenario/flatRun.ts';
import { print } from '../../scenario/print.ts';
import { seedFindings } from '../../wording/measure/seedFindings.ts';
import { checked, noteOf } from './checked.fixture.ts';
import { lineMarks, verdictOf } from './marks.ts';
import { visitText } from './visitText.ts';

/** With five servers, n2 leads. */
const START = 'raft 1 / await leader';
const WRITTEN = 'call c1 put x 1 / await answered / wait 200';

const warningsOf = (lines: string) => warningLines(runHeadless(checked(lines).scenario, { until: null }), false);

it.each([
  ['partition leader', 'n1, n3, n4 and n5 are on no side', 'partition leader | rest'],
  ['partition majority | minority', 'n4 and n5 are on no side', 'partition majority | rest'],
  ['partition n1 | n3', 'n2, n4 and n5 are on no side', 'cut n1 <> n3'],
  ['let old = leader / partition $old, n1', 'n3, n4 and n5 are on no side', 'partition $old, n1 | rest'],
  ['partition n1,n2 n3,n4,n5', 'one side has all servers', 'partition n1, n2 | n3, n4, n5'],
  ['crash leader / partition leader | rest', '“leader” selects nobody', 'await leader; partition leader | rest'],
  ['cut n1, n2, n3 <> rest', 'cuts n1, n2 and n3 off from each other', 'partition n1, n2, n3 | rest'],
  ['cut n4 <> n5 / cut n1, n2 <> rest', 'cuts n1 and n2 off from each other', 'cut n1, n2 <> n3, n4, n5'],
  ['cut rest > n1, n2', 'cuts n1 and n2 off from each other', 'cut n3, n4, n5 > n1, n2'],
  ['crash n5 / restart any follower', 'n5 is still down', 'restart down'],
  ['crash leader / wait 1s / restart leader', 'restarts n3, which was running. n2 is still down', 'restart down'],
  ['disconnect leader / wait 1s / connect leader', 'n2 is still disconnected', 'connect disconnected'],
  ['crash all followers', 'also selects c1 and n2', 'crash followers'],
  ['crash servers n1, n2', 'also selects n3, n4 and n5', 'crash n1, n2'],
  ['cut n1 > followers n3', 'also selects n1, n4 and n5', 'cut n1 > n3'],
  ['let f = all followers', 'also selects c1 and n2', 'let f = followers'],
  [`${WRITTEN} / crash n3 / recover n3`, 'a majority is running', 'restart n3'],
  ['by hand / @900 partition leader', 'are on no side', 'partition leader | rest'],
])('the editor and the CLI remark on %s', (lines, fact, instead) => {
  const written = `${START} / ${lines}`.split(' / ');
  const check = checked(written.join(' / '));
  const note = noteOf(check, written.length);
  expect(note).toContain(fact);
  expect(note).toContain(`“${instead}”`);
  expect(warningsOf(written.join(' / '))).toEqual([
    `  warning: line ${written.length}: ${note!.replace(/ Broken .*/, '')}`,
  ]);
  const time = /^@\d+ /.exec(written.at(-1)!)?.[0] ?? '';
  expect(warningsOf(written.with(-1, time + instead).join(' / '))).toEqual([]);
});

it.each([
  'partition n1, n2 | n3, n4',
  'partition c1 | rest',
  'partition n1 | rest / partition servers, c1',
  'cut leader <> rest',
  'cut servers <> rest',
  'restart leader',
  'crash n5 / restart n1',
  'crash n5 / let l = leader / restart $l',
  'crash n5 / restart any up',
  'crash n5 / restart servers',
  'disconnect n5 / repeat 30 { disconnect n5; connect any server }',
  'wait 200 / remove n5 then stop / wait 500 / restart leader',
  'crash leader / crash leader, followers',
  'crash n1 / restart n1, down',
  'pause n1 / resume all servers',
  `${WRITTEN} / crash n1, n2, n3 / recover n3`,
  `${WRITTEN} / recover n3`,
  'crash n5 / by hand / @900 restart leader',
  'disconnect leader / by hand / @260 partition leader | rest',
])('%s gets no remark', (lines) => expect(warningsOf(`${START} / ${lines}`)).toEqual([]));

it('remarks on a refused recovery, and on the processes of a job', () => {
  expect(warningsOf(`${START} / crash n3 / recover n3`).at(-1)).toContain('“restart n3”');
  const job = 'raft 1 / job wordcount workers 3 input text "a b" / partition w1 | coordinator / end';
  expect(warningsOf(job)).toEqual([expect.stringContaining('f1, w2 and w3 are on no side')]);
});

it('advises no cut between two clients', () => {
  const [warning] = warningsOf('raft 1 / clients 2 / partition c1 | c2');
  expect(warning).toMatch(/write “partition c1 \| c2 \| rest”\.$/);
});

it('a restart in one group says nothing about the crashed servers of another', () => {
  const start = 'raft 1 / shards 4 groups 2 nodes 3 / await leader / crash n1, n4';
  expect(warningsOf(`${start} / restart down of 101 / restart any follower of 101`)).toEqual([]);
  expect(warningsOf(`${start} / restart any follower of 101`)).toEqual([expect.stringContaining('“restart n4”')]);
});

it('a remark shows in the mark, the verdict, speech, the seeds and the JSON, and fails nothing', () => {
  const check = checked(`${START} / crash n5 / restart any follower / await leader`);
  expect(lineMarks(check).find(({ line }) => line === 4)?.tone).toBe('warning');
  expect(verdictOf(check)).toEqual({
    tone: 'warning',
    line: 4,
    text: '2 checks pass · line 4 may not do what it says',
  });
  expect(visitText(check, check.run.visits.find(({ line }) => line === 4)!)).toContain('n5 is still down');
  const dots = [1, 2].map((seed) => runDot(check.scenario, seed));
  expect(seedFindings(dots).map(({ text }) => text)).toEqual(['In 2 seeds, line 4 may not do what it says.']);
  expect(scenarioResultJson('', runHeadless(check.scenario, { until: null }))).toMatchObject({
    ok: true,
    linesWithoutEffect: [],
    remarks: [{ line: 4, reason: 'still-down' }],
  });
});

it('a run that becomes a script keeps its links, and its moves by key get no remark', () => {
  const flatten = (lines: string) => {
    const run = flattenRun(checked(`${START} / ${lines}`).scenario, { step: 0, tick: 0 }, 1500);
    return run && print(scenarioOfRun(run, '', () => []));
  };
  expect(flatten('partition minority')).toMatch(/ partition n1, n3\n/);
  expect(warningsOf(flatten('by hand / @400 crash n5 / @500 restart leader')!)).toEqual([]);
});

it('no lab test gets a remark', LONG, async () => {
  // All tests take half a minute. The sample has those that repair by a role, or list the sides of a partition.
  const likely = /^ *(partition (?!.*\brest\b)|(restart|connect) (leader|any [fs]))/m;
  const labs = byBreadth({ sample: LABS.filter(({ text }) => likely.test(text)), full: LABS });
  expect(labs.length).toBeGreaterThan(2);
  for (const lab of labs) {
    const scenario = labScenario(lab, 1);
    const data = await loadJobBook(scenario.setup);
    expect.soft(runWatchedTrial(scenario, { until: null, data }).remarks, lab.id).toEqual([]);
  }
});

const list = fc
  .uniqueArray(fc.constantFrom('n1', 'n2', 'n3', 'leader', 'followers', 'any follower', 'minority', 'servers', 'all'), {
    minLength: 1,
    maxLength: 3,
  })
  .map((selectors) => selectors.join(', '));
const lastLine = fc.oneof(
  fc.array(list, { minLength: 1, maxLength: 3 }).map((sides) => `partition ${sides.join(' | ')}`),
  fc.tuple(list, fc.constantFrom('<>', '>')).map(([from, way]) => `cut ${from} ${way} rest`),
  fc.tuple(fc.constantFrom('restart', 'connect', 'crash', 'recover'), list).map((words) => words.join(' ')),
);
const fault = fc.constantFrom('wait 1', 'crash n1', 'crash leader; wait 700', 'disconnect n3', 'cut n1 <> n4');

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 400 }))
  it(`following the remarks soon leads to a line without one (${runs.numRuns} scripts)`, suite, () => {
    let remarked = 0;
    const ends = fc.property(fc.nat(999), fault, lastLine, (seed, before, first) => {
      let line: string | undefined = first;
      // Each selection can have two words too many, and the last remark can be about the sides.
      for (let tries = 0; line !== undefined; tries++) {
        expect(tries, line).toBeLessThan(9);
        const { run } = checked(`raft 1; seed ${seed}; await leader; wait 100 / ${before} / ${line} / end`);
        line = run.lines.find((result) => result.line === 3)?.remark?.instead;
        remarked += Number(tries === 0 && line !== undefined);
      }
    });
    fc.assert(ends, runs);
    expect(remarked).toBeGreaterThan(runs.numRuns / 4);
  });
