import { expect, it } from 'vitest';
import { longUnless } from '../../../../scripts/suites.ts';
import { builtInScenario } from '../../../content/builtInScenario.ts';
import { MEASUREMENTS } from '../../../content/presets/measurements.ts';
import { simulatedSource } from '../../../engine/timeline/source.ts';
import { createTimeline, seek } from '../../../engine/timeline/timeline.ts';
import { explain } from '../../../engine/timeline/why.ts';
import { dotDetails } from '../../../engine/trials/measurement.ts';
import { dotScenario } from '../../../scenario/rows.ts';
import type { Explanation } from '../../../wire/why.ts';
import { checkPicture } from './picture.fixture.ts';
import { pictureOf } from './picture.ts';

for (const { id, text } of MEASUREMENTS.filter((one) => one.text.includes('measure downtime'))) {
  const suite = longUnless(id === 'measure-etcd-failover');
  it(`the picture of a dot of ${id} goes from the crash through every term to the election`, suite, () => {
    for (let seed = 1; seed <= 4; seed++) {
      const run = dotScenario(builtInScenario(text), seed % 2, seed);
      const { dot, terms, crashes } = dotDetails(run);
      const timeline = createTimeline(simulatedSource(run));
      seek(timeline, { step: dot.steps });
      const elections = timeline.window.events
        .filter(({ type }) => type === 'BecameLeader')
        .map((event) => explain(timeline, event));
      const last = elections.pop() as Explanation;
      expect(last.measuredMs).toBe(dot.values.downtime);
      expect(elections.filter((earlier) => earlier?.measuredMs !== undefined)).toEqual([]);
      checkPicture(last);
      const shown = pictureOf(last).marks.flatMap(({ described }) => described);
      const crashedAt = crashes[0]?.at ?? 0;
      // With very short timeouts, the winning election may have begun before the crash.
      const from = Math.min(crashedAt, terms.at(-1)?.at ?? 0);
      expect(shown[0]?.at).toBe(from);
      expect(shown.find(({ at }) => at >= crashedAt)).toMatchObject({ type: 'NodeCrashed', at: crashedAt });
      expect(shown.map(({ type }) => type)).toContain('TimerFired');
      expect(shown.flatMap((event) => (event.type === 'BecameCandidate' ? event.term : []))).toEqual(
        terms.filter(({ at }) => at >= from).map(({ term }) => term),
      );
    }
  });
}
