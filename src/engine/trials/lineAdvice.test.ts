// Advice to wait is right, and a wait in vain has its obstacle named.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { propertySuites } from '../../../scripts/suites.ts';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { isCut, serversOf } from '../../model/world.ts';
import { byHandLines, scriptText } from '../tests/randomScript.fixture.ts';
import { simulatedSource } from '../timeline/source.ts';
import { createTimeline, seek } from '../timeline/timeline.ts';
import { startLineRun } from './lineRun.ts';
import { runTrial } from './trial.ts';

/** Runs in slices, as the worker does. */
function linesOf(text: string) {
  const run = startLineRun(builtInScenario(text));
  for (let asked = 0; ;) {
    const reply = run(() => ++asked % 50 > 0);
    if (reply.type === 'lineResults') return reply.lines;
  }
}

const LED = 'raft 1 / nodes 3 / timeout n1 / await applied 1 on 3';
const CHECKED = LED.replace('nodes 3', 'nodes 3  check-quorum on');
const PUT = 'call c1 put x 1 / await answered';

it.each([
  [`${LED} / ${PUT} / expect value x=1 on n3`, { code: 'wait' }],
  [`${LED} / ${PUT} / expect value x=2 on n3`, undefined],
  [`${LED} / pause n3 / ${PUT} / expect value x=1 on n3`, { code: 'paused' }],
  [`${LED} / partition n3 | rest / call c1 put x 1 via n1 / await answered / expect value x=1 on n3`, { code: 'cut' }],
  [
    `${LED} / crash n3 / ${PUT} / crash n1 n2 / wait 100 / restart n3 / wait 1s / expect value x=1 on n3`,
    { code: 'no-leader' },
  ],
  [`${CHECKED} / crash n2 n3 / call c1 put x 1 / wait 50 / expect answered`, { code: 'no-majority', leader: 'n1' }],
  [`${CHECKED} / crash n2 n3 / call c1 put x 1 / wait 1s / expect answered`, { code: 'no-leader' }],
  ['raft 1 / nodes 3 / election 300 / await leader', { code: 'fixed-timeout', timeout: 300 }],
  ['raft 1 / nodes 3 / election 300 / crash n1 n2 / await leader', undefined],
  ['raft 1 / nodes 3 / repeat 2 { expect leader; crash leader }', { code: 'wait' }],
  ['raft 1 / nodes 3 / repeat 3 { expect leader; crash leader }', undefined],
  ['raft 1 / nodes 3 / by hand / @10 expect leader', { code: 'wait' }],
  ['raft 1 / nodes 3 / crash n1 n2 / by hand / @10 expect leader', undefined],
])('%s', (lines, advice) => {
  expect(linesOf(lines.replaceAll(' / ', '\n')).at(-1)?.advice).toEqual(advice);
});

it('says that the leader lacks an entry only if it does', () => {
  const lagAfter = (lines: string) => {
    const text = `${LED} / ${PUT} / await committed x=1 on 3 / crash servers / ${lines} / expect value x=1 on n1`;
    const outcome = linesOf(text.replaceAll(' / ', '\n')).at(-1)?.visit?.outcome;
    return outcome && 'lag' in outcome ? outcome.lag : null;
  };
  const back = 'restart n2 n3 / timeout n2 / await leader / restart n1';
  expect(lagAfter(`wipe n2 n3 / ${back} / wait 2s`)?.lost).toEqual({ leader: 'n2', index: 2 });
  expect(lagAfter(back)).toEqual({ applied: 0, committed: 2 });
});

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 40 }))
  it('names only obstacles that are there at the moment shown', suite, async () => {
    const seen = new Set<string>();
    const fault = fc.constantFrom('crash n1 n2', 'crash n2 n3', 'cut n1 <> n2, n3', 'cut n3 <> rest', 'pause n3');
    const faults = fc.array(fc.tuple(fault, fc.constantFrom('', ' / wait 50', ' / wait 700')), {
      minLength: 1,
      maxLength: 2,
    });
    const check = fc.constantFrom('expect answered', 'expect value x=1 on n3', 'await answered within 20');
    const property = fc.property(fc.constantFrom(LED, CHECKED), faults, check, faults, (start, early, last, late) => {
      const [above, below] = [early, late].map((all) => all.map((one) => ` / ${one.join('')}`).join(''));
      const text = `${start} / call c1 put x 1${above} / ${last}${below}`.replaceAll(' / ', '\n');
      for (const { advice, visit } of linesOf(text)) {
        if (!advice || !visit || advice.code === 'wait') continue;
        const timeline = createTimeline(simulatedSource(builtInScenario(text)));
        seek(timeline, { step: visit.step });
        const { world } = timeline.place;
        const running = serversOf(world).filter(({ health }) => health === 'up');
        const leaders = running.filter(({ raft }) => raft.role.kind === 'leader').map(({ id }) => id);
        const isAlone = (id: string) => running.every((other) => other.id === id || isCut(world, id, other.id));
        const isTrue = {
          paused: serversOf(world)[2]?.health === 'paused',
          cut: leaders.some((id) => isCut(world, id, 'n3')),
          'no-leader': leaders.length === 0,
          'no-majority': 'leader' in advice && leaders.includes(advice.leader) && isAlone(advice.leader),
          'fixed-timeout': false,
          request: false,
        }[advice.code];
        expect(isTrue, advice.code).toBe(true);
        seen.add(advice.code);
      }
    });
    await fc.assert(property, runs);
    expect([...seen]).toEqual(expect.arrayContaining(['no-leader', 'no-majority']));
  });

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 80 }))
  it('advises await exactly where the edited script passes the line', suite, async () => {
    const seen = new Set<boolean>();
    const check = fc.constantFrom('leader', 'answered', 'value x=1 on n2', 'n3.currentTerm > 1');
    await fc.assert(
      fc.property(scriptText, check, byHandLines, (script, last, byHand) => {
        const lines = [...script.split('\n'), `expect ${last}`, ...(byHand.length > 0 ? ['by hand'] : []), ...byHand];
        for (const { line, visit, advice } of linesOf(lines.join('\n'))) {
          if (!lines[line - 1]?.startsWith('expect') || !visit || !('problem' in visit.outcome)) continue;
          const edited = lines.map((one, i) => (i === line - 1 ? one.replace('expect', 'await') : one));
          const { failures } = runTrial(builtInScenario(edited.join('\n')), { until: null });
          const passes = failures.every((failure) => failure.line !== line);
          expect(advice?.code === 'wait').toBe(passes);
          seen.add(passes);
        }
      }),
      runs,
    );
    expect(seen.size).toBe(2);
  });
