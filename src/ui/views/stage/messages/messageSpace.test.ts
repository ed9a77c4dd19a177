import { expect, it } from 'vitest';
import { longUnless } from '../../../../../scripts/suites.ts';
import { clerksOf, isLostAtCut, serversOf } from '../../../../model/world.ts';
import { randomMoments } from '../../../../wording/tests/randomMoments.fixture.ts';
import { distanceToBox } from '../../../figures/geometry.ts';
import { messageAppearance } from '../../../figures/messageAppearance.ts';
import { layoutStage, messageScale } from '../layout/layoutStage.ts';
import { placeMessage, routesOf } from '../layout/routes.ts';
import { layoutVerdicts } from '../verdicts/layoutVerdicts.ts';
import { ringVerdicts } from '../verdicts/ringVerdicts.ts';
import { messageSpace } from './messageSpace.ts';

const SIZES = [
  { width: 940, height: 330 },
  { width: 1480, height: 600 },
  { width: 390, height: 400, isAlone: true },
];

for (const seed of [2, 3, 4, 12, 13, 14, 22, 24])
  it(
    `no paused verdict covers a message, and few are left out for one, in random run ${seed}`,
    longUnless(seed === 14),
    () => {
      let [wanted, shown] = [0, 0];
      const covered: string[] = [];
      for (const { world, events } of randomMoments(seed)) {
        const verdicts = ringVerdicts(world, events, false);
        if (verdicts.length === 0) continue;
        const [ids = [], clerks = []] = [serversOf(world), clerksOf(world)].map((all) => all.map(({ id }) => id));
        const layout = layoutStage([{ group: 0, ids }], clerks, SIZES[world.step % 3] as (typeof SIZES)[number]);
        const placed = layoutVerdicts(verdicts, layout, {}, messageSpace(world, layout, world.now));
        wanted += layoutVerdicts(verdicts, layout).length;
        shown += placed.length;
        for (const envelope of world.bus) {
          const route = routesOf(layout)(envelope);
          const radius = messageAppearance(envelope.message).radius * messageScale(layout);
          const at = route && placeMessage(route, envelope, world.now, isLostAtCut(world, envelope));
          if (at && placed.some(({ box }) => distanceToBox(at, box) < radius)) covered.push(`step ${world.step}`);
        }
      }
      expect(covered).toEqual([]);
      expect(shown / wanted).toBeGreaterThan(0.9);
    },
  );
