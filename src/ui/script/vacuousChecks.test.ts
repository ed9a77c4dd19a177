// A check that may have tested nothing gets a warning, its sound look-alikes get none, and the advice works.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { byBreadth, LONG, propertySuites } from '../../../scripts/suites.ts';
import { runHeadless } from '../../cli/scenarios/headless.ts';
import { scenarioResultJson, warningLines } from '../../cli/scenarios/scenarioReport.ts';
import { loadJobBook } from '../../content/books/books.ts';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { LESSONS } from '../../content/lessons/lessons.ts';
import { MEASUREMENTS } from '../../content/presets/measurements.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import { QUESTIONS } from '../../content/questions/questions.ts';
import { scenarioOfClip } from '../../content/questions/runs.ts';
import { runDot } from '../../engine/trials/measurement.ts';
import { BUG_TEXTS } from '../../wording/bugs/bugTexts.ts';
import { seedFindings } from '../../wording/measure/seedFindings.ts';
import { vacuityText } from '../../wording/scenario/vacuityText.ts';
import { checked, noteOf } from './checked.fixture.ts';
import { lineMarks, verdictOf } from './marks.ts';

const S = 'nodes 3 / await leader';
const W = 'call c1 put x 1 / await answered';
const SHARDS = 'shards 6 groups 2 / call c1 join 100 / call c1 put a 1 / await answered / await settled';
const CUT = 'let old = leader / partition leader | rest';

const run = (lines: string) =>
  runHeadless(builtInScenario(`raft 1 / ${lines}`.replaceAll(' / ', '\n')), { until: null });
const reasonsOf = (lines: string) => run(lines).vacuousChecks.map(({ vacuity }) => vacuity.code);

/** Edits a script as its first warning says. */
function followAdvice(lines: string) {
  const [check] = run(lines).vacuousChecks;
  const [, advice, place] = /“([^”]*)” (instead|before this check)/.exec(vacuityText(check!))!;
  const written = lines.split(' / ');
  const index = check!.line - 2;
  return written.with(index, place === 'instead' ? advice! : `${advice}; ${written[index]}`).join(' / ');
}

/** Each script passes. The last column says whether its claim is true. */
const VACUOUS: [reason: string, lines: string, isTrue: boolean][] = [
  ['too-early', `${S} / call c1 put x 1 / expect not answered`, false],
  ['too-early', `${S} / crash leader / await no leader / wait 3s`, false],
  ['too-early', `${S} / ${W} / call c1 put x 2 / expect value x=1 on leader`, false],
  ['too-early', `${S} / ${W} / call c1 get x / expect not answer c1 = 1`, false],
  ['earlier-answer', `${S} / ${W} / crash followers / call c1 put x 2 / await answer c1 = ok`, false],
  ['earlier-answer', `${S} / ${W} / call c1 cas x 5 6 / expect answer c1 = ok`, false],
  ['earlier-answer', `${S} / ${W} / call c1 put x 2 / await answer c1 = ok`, true],
  ['change-not-begun', `${SHARDS} / call c1 join 101 / await settled`, true],
  ['change-not-begun', `handover clerk ${SHARDS} / call c1 get a / call c1 join 101 / await settled`, true],
  ['change-not-begun', `${SHARDS} / cut group 100 <> group 101 / call c1 join 101 / await settled within 2s`, false],
  ['leader-without-majority', `${S} / ${W} / partition n1 | n2 | n3 / wait 1s / await leader`, false],
  ['leader-without-majority', `${S} / ${W} / ${CUT} / await leader`, true],
  ['leader-without-majority', `${S} / ${W} / let old = now / crash followers / expect leader`, false],
  ['leader-without-majority', `${SHARDS} / crash followers of 0 / await leader within 1s`, false],
  ['still-leader', `${S} / ${W} / ${CUT} / wait 3s / expect not leader $old`, false],
  ['still-leader', `check-quorum on ${S} / let old = leader / disconnect leader / await not leader $old`, true],
  ['no-answers', `${S} / crash followers / call c1 put x 1 / wait 1s / expect linearizable`, false],
  ['no-answers', `${S} / expect linearizable`, true],
  ['no-answers', `${S} / workload / expect linearizable`, true],
  ['no-answers', `${S} / crash followers / workload / wait 5s / expect linearizable`, false],
  ['no-answers', `${S} / workload append 0 / expect appends once`, true],
  ['no-answers', `${S} / ${W} / call c1 append x a / expect appends once`, true],
  ['no-answers', `${S} / ${W} / expect appends once`, true],
];

function expectAdviceToWork([reason, script, isTrue]: (typeof VACUOUS)[number], seed: number) {
  const lines = `seed ${seed} ${script}`;
  expect([run(lines).ok, reasonsOf(lines)], lines).toEqual([true, [reason]]);
  const mended = followAdvice(lines);
  expect(run(mended), mended).toMatchObject({ ok: isTrue, vacuousChecks: [] });
}

it.each(VACUOUS)('warns of %s in %s, and the advice tests the claim', (...row) => expectAdviceToWork(row, 1));

it('advises a request, and no wait, for a workload that has ended', () => {
  const lines = `${S} / crash followers / workload until 0 / wait 1s / restart down / expect linearizable`;
  expect(run(lines).vacuousChecks).toMatchObject([{ vacuity: { code: 'no-answers', hasWorkload: false } }]);
});

// A few seeds don't show this bug.
it.each(['workload', 'partition n1 | n2 | n3 | n4 | n5 / workload / wait 4s / heal'])(
  'the advice for an empty history gives time to %s',
  (lines) =>
    expectAdviceToWork(['no-answers', `clerks 3 / bug no-dedup / loss 20% / ${lines} / expect linearizable`, false], 1),
);

it('the advice tests the claim with any seed', LONG, async () => {
  const property = fc.property(fc.constantFrom(...VACUOUS), fc.integer({ min: 2, max: 9999 }), expectAdviceToWork);
  await fc.assert(property, { seed: 1, numRuns: byBreadth({ sample: 100, full: 400 }) });
});

it.each([
  `${S} / crash followers / call c1 put x 1 / expect not answered`,
  `${S} / call c1 put x 1 / expect not answered / await answered`,
  `${S} / call c1 put x 1 / expect not answered / crash leader`,
  `${S} / crash any follower / await leader`,
  `${S} / ${W} / crash followers / call c1 get x / wait 1s / give-up c1 / expect answer c1 = ok`,
  `${S} / crash leader / expect no leader / await leader`,
  `${S} / ${CUT} / wait 1s / expect not leader $old / expect $old.role = leader`,
  `${S} / crash leader / expect no leader / note Nobody leads for a moment.`,
  `${S} / crash leader / expect no leader / stop Nobody leads.`,
  `${S} / let old = leader / pause leader / wait 1s / expect not leader $old`,
  `${S} / timeout n1 / expect n1.role = candidate`,
  `${S} / crash n1 / expect now < 500`,
  `${S} / ${W} / crash n1 / wait 100 / restart n1 / expect n1.commitIndex = 0`,
  `${S} / ${W} / call c1 get x / call c1 put x 2 / await answer c1 = 1`,
  `${S} / ${W} / crash followers / call c1 get x / wait 1s / expect not answer c1 = 1`,
  `${S} / let old = leader / partition n1 | n2 | n3 / wait 1s / expect leader $old`,
  `${S} / ${CUT} / wait 1s / expect leader != $old`,
  `${S} / let old = leader / crash leader / wait 1s / expect not leader $old`,
  `${S} / disconnect leader, any follower / wait 1s / expect no leader`,
  `${S} / ${W} / crash followers / call c1 get x / wait 1s / expect linearizable`,
  `${S} / workload / repeat 5 { expect linearizable; wait 200 }`,
  `handover clerk ${SHARDS} / call c1 join 101 / await not settled / await settled / expect open = 1`,
  `${S} / by hand / @500 call c1 put x 1 / @500 expect not answered / @500 expect linearizable`,
  `${S} / wait 1s / expect leader / by hand / @500 crash followers`,
])('is quiet about %s', (lines) => expect(run(lines)).toMatchObject({ ok: true, vacuousChecks: [] }));

const randomLine = fc.constantFrom(
  'call c1 put x 1',
  'call c1 get x',
  'call c1 append x a',
  'crash leader',
  'crash any follower',
  'restart down',
  'partition leader | rest',
  'cut followers > leader',
  'heal',
  'timeout any follower',
  'wait 20',
  'wait 600',
);
const randomCheck = fc.constantFrom(
  'leader',
  'no leader',
  'not leader $old',
  'leader $old',
  'not answered',
  'answer c1 = ok',
  'terms agree',
  'linearizable',
  'appends once',
  'not committed x=1 on 1',
);

for (const [runs, suite] of propertySuites({ seed: 2, numRuns: 400 }))
  it(`following the advice removes the warning of ${runs.numRuns} random scripts`, suite, async () => {
    const lines = fc.array(randomLine, { maxLength: 5 });
    const property = fc.property(fc.nat(999), fc.boolean(), lines, randomCheck, (seed, writes, commands, check) => {
      const start = [`seed ${seed} ${S}`, ...(writes ? [W] : []), 'let old = leader'];
      const script = [...start, ...commands, `expect ${check}`].join(' / ');
      fc.pre(reasonsOf(script).length > 0);
      expect(reasonsOf(followAdvice(script)), script).toEqual([]);
    });
    await fc.assert(property, runs);
  });

it('the editor, the seeds and the CLI give the same warning', () => {
  const lines = `${S} / ${W} / crash followers / call c1 put x 2 / await answer c1 = ok`;
  const check = checked(`raft 1 / ${lines}`);
  const text =
    'This judges the answer to an earlier request, “put x 1”. The latest, “put x 2”, has no answer. Put “await answered c1” before this check.';
  expect(noteOf(check, 8)).toBe(text);
  expect(lineMarks(check).at(-1)).toMatchObject({ tone: 'warning', text: expect.not.stringContaining('✓') });
  expect(verdictOf(check)).toEqual({ tone: 'warning', line: 8, text: '3 checks pass · line 8 may test nothing' });
  expect(seedFindings([1, 2].map((seed) => runDot(check.scenario, seed)))).toEqual([
    { text: 'In 2 seeds, line 8 may test nothing.', seed: 1, where: 8 },
  ]);
  expect(warningLines(run(lines), false)).toEqual([`  warning: line 8: ${text}`]);
  const json = { ok: true, vacuousChecks: [{ line: 8, reason: 'earlier-answer' }] };
  expect(scenarioResultJson('', run(lines))).toMatchObject(json);
});

it('a check in a loop of 10,000 rounds gets one warning', () => {
  expect(reasonsOf(`${S} / crash followers / repeat 10000 { expect leader }`)).toEqual(['leader-without-majority']);
});

it.each(['disconnect n1 / expect not leader n1', 'crash followers / expect leader'])(
  'the work for many warned checks grows in proportion to their number: %s',
  (lines) => {
    const [fault, check] = lines.split(' / ');
    function countReads(checks: number): number {
      const scenario = builtInScenario(
        `raft 1; nodes 3; timeout n1; await leader; ${fault}${`\n${check}`.repeat(checks)}`,
      );
      let reads = 0;
      for (const { action } of scenario.script) {
        const kind = action.do;
        Object.defineProperty(action, 'do', { get: () => ++reads && kind });
      }
      expect(runHeadless(scenario, { until: null }).vacuousChecks).toHaveLength(checks);
      return reads;
    }
    expect(countReads(200) / countReads(50)).toBeLessThan(5);
  },
);

it('no preset, lesson, measurement or answer gets a warning', LONG, async () => {
  const scenarios = [
    ...[...PRESETS, ...LESSONS, ...MEASUREMENTS].map(({ id, text }) => [id, builtInScenario(text)] as const),
    ...QUESTIONS.filter(({ clip }) => clip).map(({ id, clip }) => [id, scenarioOfClip(clip!, BUG_TEXTS)] as const),
  ];
  for (const [id, scenario] of scenarios) {
    const { vacuousChecks, remarks } = runHeadless(scenario, { until: null, data: await loadJobBook(scenario.setup) });
    expect.soft(remarks, id).toEqual([]);
    expect.soft(vacuousChecks.map(vacuityText), id).toEqual([]);
  }
});
