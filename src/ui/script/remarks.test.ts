// A line that does something other than what its words suggest gets a remark, and the remark's advice ends it.

import * as fc from 'fast-check';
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
import { findExamples } from '../../faq/scriptExamples.ts';
import { scenarioOfRun } from '../../model/scenario/flatRun.ts';
import { hasCuts, serversOf, type World } from '../../model/world.ts';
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
  ['partition n1,n2 n3,n4,n5', 'one side has all servers', 'partition n1, n2 | n3, n4, n5'],
  ['crash leader / partition leader | rest', '“leader” selects nobody', 'await leader; partition leader | rest'],
  ['crash n5 / restart any follower', 'the fault of n5', 'restart down'],
  ['crash leader / wait 1s / restart leader', 'the fault of n2', 'restart down'],
  ['disconnect leader / wait 1s / connect leader', 'the fault of n2', 'connect disconnected'],
  ['partition leader | rest / wait 1s / connect leader', 'the fault of n2', 'heal'],
  ['cut leader <> followers / wait 1s / mend leader <> followers', 'the fault of n2', 'heal'],
  ['cut leader <> rest / wait 1s / mend leader <> rest', 'the fault of n2', 'heal'],
  ['cut leader <> any follower / wait 100 / mend leader <> any follower', 'the fault of n2 and n5', 'heal'],
  ['link leader <> rest loss 100% / wait 1s / link leader <> rest loss 0%', 'the fault of n2', 'link all loss 0%'],
  ['clock leader 10% / wait 2s / clock leader 100%', 'the fault of n2', 'clock old leader 100%'],
  ['disk leader lying / partition leader / wait 1s / disk leader reliable', 'fault of n2', 'disk old leader reliable'],
  ['disk servers 500 / wait 100 / disk servers reliable', 'the fault of', 'disk servers 0'],
  ['crash leader / await leader / disk servers 5 / restart old leader', 'the fault of n2', 'restart down'],
  ['crash leader / let l = leader', '“leader” selects nobody', 'await leader; let l = leader'],
  ['disconnect leader / let old = leader', '“leader” selects nobody', 'await leader; let old = leader'],
  ['apply n1 500 / apply leader 0', 'the fault of n1', 'apply n1 0'],
  [`${WRITTEN} / crash n3 / recover n3`, 'a majority is running', 'restart n3'],
  [`${WRITTEN} / pause n3 / wait 1s / recover n3`, 'a majority is running', 'resume n3'],
  [`${WRITTEN} / disconnect n3 / wait 1s / recover n3`, 'a majority is running', 'connect n3'],
  [`${WRITTEN} / crash leader / wait 1s / recover leader`, 'a majority is running', 'restart n2'],
])('the editor and the CLI remark on %s', (lines, fact, instead) => {
  const written = `${START} / ${lines}`.split(' / ');
  const check = checked(written.join(' / '));
  const note = noteOf(check, written.length);
  expect(note).toContain(fact);
  expect(note).toContain(`“${instead}”`);
  expect(warningsOf(written.join(' / '))).toEqual([
    `  warning: line ${written.length}: ${note!.replace(/ (Broken|(A|\d+) messages? sent during) .*/, '')}`,
  ]);
  const time = /^@\d+ /.exec(written.at(-1)!)?.[0] ?? '';
  expect(warningsOf(written.with(-1, time + instead).join(' / '))).toEqual([]);
});

it.each([
  'partition n1, n2 | n3, n4',
  'partition c1 | rest',
  'partition n1 | rest / partition servers, c1',
  'cut leader <> rest',
  'restart leader',
  'repeat 2 { let l = leader; crash $l }',
  'let d = down / let l = leader / let t = leader.term / let both = leader, down',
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
  'partition leader',
  'cut n1, n2 <> rest',
  'crash all followers',
  'crash leader / wait 1s / restart old leader',
  'cut leader <> rest / wait 1s / mend old leader <> rest',
  'cut n4 <> n5 / cut leader <> n3 / mend leader <> rest',
  'pause n3, leader / resume followers',
  'crash n5 / by hand / @900 restart leader',
  'disconnect leader / by hand / @260 partition leader | rest',
])('%s gets no remark', (lines) => expect(warningsOf(`${START} / ${lines}`)).toEqual([]));

it('remarks on a refused recovery or repair', () => {
  expect(warningsOf(`${START} / crash n3 / recover n3`).at(-1)).toContain('“restart n3”');
  expect(warningsOf(`${START} / pause leader / wait 1s / resume leader`).at(-1)).toContain('“resume old leader”');
  expect(warningsOf(`${START} / ${WRITTEN} / recover n3`)).toEqual([expect.stringMatching(/majority is running\.$/)]);
});

it('remarks on a leader that is stored before the first election, also with shards', () => {
  expect(warningsOf('raft 1 / let l = leader / await leader / expect leader != $l')).toEqual([
    expect.stringMatching(/line 2: This stores nobody.*“await leader; let l = leader”/),
  ]);
  const start = 'raft 1 / shards 2 groups 2 nodes 3';
  const [remark] = runHeadless(checked(`${start} / let l = leader of 101`).scenario, { until: null }).remarks;
  expect(remark?.remark.instead).toBe('await leader; let l = leader of 101');
  expect(warningsOf(`${start} / ${remark?.remark.instead}`)).toEqual([]);
});

it('the advice for a leader that stays tells a cluster with PreVote from one without', () => {
  const [warning] = warningsOf(`${START} / crash leader / expect not new leader / end`);
  const advice = /To check that the leader stays, put “(.+?)”/.exec(warning ?? '')?.[1];
  expect(findExamples('expect same leader')[0]).toContain(`${advice}  # `);
  for (const seed of [1001, 1002, 1003, 1004, 1005, 1006])
    for (const prevote of ['on', 'off']) {
      const lines = `nodes 3 seed ${seed} prevote ${prevote} / ${advice} / disconnect any follower / wait 3s / heal / wait 2s`;
      const { ok, remarks } = runHeadless(checked(`raft 1 / ${lines}`).scenario, { until: null });
      expect([ok, remarks], lines).toEqual([prevote === 'on', []]);
    }
});

it('marks the lines below “end” as without effect', () => {
  const lines = `${START} / end / expect count of up = 99`;
  expect(warningsOf(lines)).toEqual([expect.stringContaining('line 4: This line is below “end”')]);
  expect(noteOf(checked(lines), 4)).toContain('below “end”');
  expect(verdictOf(checked(lines)).text).toBe('1 check passes · 1 line had no effect');
  expect(warningsOf(`${START} / if no leader { end } / expect leader`)).toEqual([]);
});

it('a restart in one group says nothing about the crashed servers of another', () => {
  const start = 'raft 1 / shards 4 groups 2 nodes 3 / await leader / crash n1, n4';
  expect(warningsOf(`${start} / restart down of 101 / restart any follower of 101`)).toEqual([]);
  expect(warningsOf(`${start} / restart any follower of 101`)).toEqual([expect.stringContaining('fault of n4,')]);
});

it('a remark shows in the mark, the verdict, speech, the seeds and the JSON, and fails nothing', () => {
  const check = checked(`${START} / crash n5 / restart any follower / await leader`);
  expect(lineMarks(check).find(({ line }) => line === 4)?.tone).toBe('warning');
  expect(verdictOf(check)).toEqual({
    tone: 'warning',
    line: 4,
    text: '2 checks pass · line 4 may not do what it says',
  });
  expect(visitText(check, check.run.visits.find(({ line }) => line === 4)!)).toContain('the fault of n5');
  const dots = [1, 2].map((seed) => runDot(check.scenario, seed));
  expect(seedFindings(dots).map(({ text }) => text)).toEqual(['In 2 seeds, line 4 may not do what it says.']);
  expect(scenarioResultJson('', runHeadless(check.scenario, { until: null }))).toMatchObject({
    ok: true,
    linesWithoutEffect: [],
    remarks: [{ line: 4, reason: 'missed-repair' }],
  });
});

it('a run that becomes a script keeps its links, and its moves by key get no remark', () => {
  const flatten = (lines: string) => {
    const run = flattenRun(checked(`${START} / ${lines}`).scenario, { step: 0, tick: 0 }, 1500);
    return run && print(scenarioOfRun(run, '', () => []));
  };
  expect(flatten('partition minority')).toMatch(/ partition n1, n3 \| n2, n4, n5\n/);
  expect(warningsOf(flatten('by hand / @400 crash n5 / @500 restart leader')!)).toEqual([]);
});

it('no lab test gets a remark', LONG, async () => {
  // All tests take half a minute. The sample has those that repair by a role, or list the sides of a partition.
  const likely = /^ *(partition (?!.*\brest\b)|(restart|connect|resume|mend) (leader|any [fs]))/m;
  const labs = byBreadth({ sample: LABS.filter(({ text }) => likely.test(text)), full: LABS });
  expect(labs.length).toBeGreaterThan(2);
  for (const lab of labs) {
    const scenario = labScenario(lab, 1);
    const data = await loadJobBook(scenario.setup);
    expect.soft(runWatchedTrial(scenario, { until: null, data }).remarks, lab.id).toEqual([]);
  }
});

const role = fc.constantFrom('leader', 'followers', 'any follower', 'any 2 servers', 'minority');
const faultAndRepair = fc.constantFrom(
  ['crash X', 'restart X'],
  ['pause X', 'resume X'],
  ['disconnect X', 'connect X'],
  ['cut X <> rest', 'mend X <> rest'],
  ['clock X 10%', 'clock X 100%'],
  ['disk X lying', 'disk X reliable'],
  ['link X > rest loss 100%', 'link X > rest loss 0%'],
);

const isWhole = (world: World) =>
  !hasCuts(world) &&
  Object.values(world.links).every(({ loss }) => loss === 0) &&
  serversOf(world).every(({ health, rate, disk }) => health === 'up' && rate === 1000 && !disk.fault);

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 400 }))
  it(
    `the line that a remark names repairs the fault, and gets no remark (${runs.numRuns} scripts)`,
    suite,
    async () => {
      let remarked = 0;
      const repairs = fc.property(fc.nat(999), faultAndRepair, role, (seed, lines, who) => {
        const [fault, repair] = lines.map((line) => line.replace('X', who));
        const run = (last?: string) => {
          const { scenario } = checked(`raft 1; seed ${seed}; await leader / ${fault} / wait 700 / ${last} / end`);
          return runHeadless(scenario, { until: null });
        };
        const instead = run(repair).remarks[0]?.remark.instead;
        if (!instead) return;
        remarked++;
        const { world, remarks } = run(instead);
        expect([isWhole(world), remarks], `${fault} / ${instead}`).toEqual([true, []]);
      });
      await fc.assert(repairs, runs);
      expect(remarked).toBeGreaterThan(runs.numRuns / 4);
    },
  );
