// PreVote, CheckQuorum and transfers change who leads and when, never what Raft promises.
import { expect, it } from 'vitest';
import { bySuite } from '../../../scripts/suites.ts';
import { runHeadless } from '../../cli/scenarios/headless.ts';
import { firstFailureLines } from '../../cli/scenarios/scenarioReport.ts';
import { labScenario } from '../../content/labs/labScenario.ts';
import { LABS } from '../../content/labs/labs.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { parse } from '../../scenario/parse.ts';

function faults(scenario: Scenario): readonly string[] {
  const outcome = runHeadless(scenario, { until: null });
  return [
    ...(outcome.ok ? [] : firstFailureLines(outcome)),
    ...(outcome.world.director.ended ? [] : ['it never ended']),
  ];
}

/** On several seeds. */
function expectSound(seeds: readonly number[], text: string): void {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const { scenario } = parsed;
  for (const seed of seeds) expect(faults({ ...scenario, setup: { ...scenario.setup, seed } })).toEqual([]);
}

for (const [cases, suite] of bySuite(
  LABS.filter(({ id }) => /^2[ABC]/.test(id)),
  ({ id }, i) => i % 5 === 0 && !id.endsWith('churn'),
))
  it.each(cases)('$id passes with PreVote and CheckQuorum', suite, (lab) => {
    const scenario = labScenario(lab, 1);
    expect(faults({ ...scenario, setup: { ...scenario.setup, prevote: true, checkQuorum: true } })).toEqual([]);
  });

const SEEDS = Array.from({ length: 8 }, (_, i) => i + 1);

for (const [seeds, suite] of bySuite(SEEDS, (seed) => seed === 1)) {
  it.each(['', 'prevote on', 'check-quorum on', 'prevote on  check-quorum on'])(
    'random transfers under faults: %s',
    suite,
    (on) => {
      expectSound(
        seeds,
        `raft 1
clerks 2  latency 1..30  loss 3%  duplicate 5%  disk 0..8  snapshot 1500  ${on}
workload until 6000
nemesis every 200..800 until 6000
repeat 30 { wait 50..300; transfer any server }
@6100 await leader
await answered
expect no violation
expect linearizable
end
`,
      );
    },
  );

  it('random changes of the members under faults', suite, () => {
    expectSound(
      seeds,
      `raft 1
spares 3  clerks 2  latency 1..30  loss 3%  duplicate 5%  disk 0..8  snapshot 1500  check-quorum on
workload until 6000
nemesis crash, restart, partition, heal, members every 50..300 until 6000
@6100 await leader
await answered
expect no violation
expect linearizable
end
`,
    );
  });
}
