import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { propertySuites } from '../../../scripts/suites.ts';
import { runHeadless } from '../../cli/scenarios/headless.ts';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { byHandLines } from '../../engine/tests/randomScript.fixture.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import { serversOf, type World } from '../../model/world.ts';
import { printCondition } from '../../scenario/printCondition.ts';
import { scenarioSourceText } from '../../scenario/sourceText.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { withUserCommands } from '../store/selectors.ts';
import { clusterExpectations, expectationsOf, valueExpectation } from './expectations.ts';

const START = 'raft 1\nnodes 3  snapshot-every 2  disk 0..9\ncall c1 put "a b" "none"\nby hand';

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 25 }))
  it('every value that a moment offers passes in the shell, from the saved text', suite, async () => {
    const cursor = fc.oneof(fc.record({ step: fc.nat(150) }), fc.record({ tick: fc.nat(3000) }));
    const passes = fc.property(byHandLines, cursor, fc.nat(2), async (lines, at, index) => {
      const { session, state } = testSession();
      await session.load(read([START, ...lines.filter((line) => !/expect|note/.test(line))].join('\n')));
      await session.seek(at);
      const conditions = serversOf(state().world as World)
        .slice(index, index + 1)
        .flatMap((server) => [
          ...expectationsOf(server).values(),
          ...['missing', 'toString'].flatMap((key) => valueExpectation(server, key) ?? []),
        ]);
      for (const condition of conditions) await session.annotate({ do: 'expect', condition });
      const { failures, annotations } = runHeadless(read(scenarioSourceText(withUserCommands(state()))), {
        until: null,
      });
      expect([failures, annotations.length]).toEqual([[], conditions.length]);
    });
    await fc.assert(passes, runs);
  });

it.each([
  ['await leader; wait 100', ['logs agree']],
  ['await leader; crash leader', ['old leader.role = down', 'logs agree']],
  ['await leader; partition leader; await new leader', ['new leader', 'old leader.role = leader']],
])('offers the checks on the whole cluster that hold after %s', (script, checks) => {
  const { world } = runTrial(builtInScenario(`raft 1; ${script}; end`), { until: null });
  expect([...clusterExpectations(world).values()].map(printCondition)).toEqual(checks);
});
