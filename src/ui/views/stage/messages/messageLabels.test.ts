import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertySuites } from '../../../../../scripts/suites.ts';
import type { Envelope } from '../../../../model/network/message.ts';
import { idsOfKind, processesOf, serverIds } from '../../../../model/scenario/processes.ts';
import { DEFAULT_SETUP } from '../../../../model/scenario/setup.ts';
import { boxesOverlap } from '../../../figures/geometry.ts';
import { serverLabelBox } from '../layout/footprint.ts';
import { layoutStage, messageScale } from '../layout/layoutStage.ts';
import { placeMessage, routesOf } from '../layout/routes.ts';
import {
  gapToMessage,
  type LabelCandidate,
  labelObstacles,
  messageLabelBox,
  messagesWithLabelSpace,
} from './messageLabels.ts';

const TEXTS = ['heartbeat', 'vote ✓', '1 entry', 'put x 1', 'append x a-long-value'];

/** Messages between random processes, anywhere on their ways. */
function scene(servers: number, clerks: number, [width, height]: readonly [number, number], picks: readonly number[]) {
  const setup = { ...DEFAULT_SETUP, servers, clerks };
  const layout = layoutStage([{ group: 1, ids: serverIds(setup) }], idsOfKind(processesOf(setup), 'clerk'), {
    width,
    height,
  });
  const ids = [...serverIds(setup), ...idsOfKind(processesOf(setup), 'clerk')];
  const sayings = picks.flatMap((pick, i): LabelCandidate[] => {
    const [from, to] = [ids[pick % ids.length], ids[(pick >> 5) % ids.length]];
    const way = from && to && from !== to ? routesOf(layout)({ from, to }) : null;
    if (!way) return [];
    const envelope = { sentAt: 0, deliverAt: 100 } as Envelope;
    const placed = placeMessage(way, envelope, (pick >> 10) % 100, false);
    return [
      {
        id: `${from}>${to}@${i}`,
        labelKey: String(i),
        text: TEXTS[i % 5] ?? '',
        placed,
        radius: 9,
        scale: messageScale(layout),
        isChosen: false,
      },
    ];
  });
  return { layout, sayings };
}

describe('the words beside messages', () => {
  for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 300 }))
    it('cover no name, no card and no other words, and are nearest to their own message', suite, async () => {
      const sizes = [
        [940, 366],
        [1130, 420],
        [700, 366],
      ] as const;
      await fc.assert(
        fc.property(
          fc.integer({ min: 1, max: 9 }),
          fc.integer({ min: 0, max: 4 }),
          fc.constantFrom(...sizes),
          fc.array(fc.integer({ min: 0, max: 2 ** 17 }), { maxLength: 14 }),
          (servers, clerks, size, picks) => {
            const { layout, sayings } = scene(servers, clerks, size, picks);
            const figures = sayings.map(({ id, placed: { x, y }, radius, scale }) => ({
              id,
              x,
              y,
              radius: radius * scale,
            }));
            const labelled = messagesWithLabelSpace(sayings, labelObstacles(layout), figures);
            const nearest = sayings
              .filter(({ id }) => labelled.has(id))
              .map((saying) => {
                const away = (figure: (typeof figures)[number]) => gapToMessage(messageLabelBox(saying), figure);
                return figures.toSorted((a, b) => away(a) - away(b))[0]?.id;
              });
            expect(nearest).toEqual(sayings.map(({ id }) => id).filter((id) => labelled.has(id)));
            const boxes = sayings.filter(({ id }) => labelled.has(id)).map(messageLabelBox);
            const names = layout.servers.flatMap((place) => {
              const { x, y } = place.centre;
              const box = serverLabelBox(place);
              return box ? [{ ...box, x: x + box.x, y: y + box.y }] : [];
            });
            const still = [...names, ...layout.cards];
            const covered = boxes.filter((box, i) =>
              [...still, ...boxes.slice(i + 1)].some((b) => boxesOverlap(box, b)),
            );
            expect(covered).toEqual([]);
          },
        ),
        runs,
      );
    });

  it('are there on the open way between two servers, once for all that say the same, and cover no other message', () => {
    const { layout } = scene(5, 1, [940, 366], []);
    const saying = (to: string): LabelCandidate => {
      const way = routesOf(layout)({ from: 'n1', to });
      const placed = way && placeMessage(way, { sentAt: 0, deliverAt: 100 } as Envelope, 50, false);
      if (!placed) throw new Error(`n1 and ${to} have no way`);
      return { id: to, labelKey: 'an entry', text: '1 entry', placed, radius: 9, scale: 1, isChosen: false };
    };
    const [first, second] = [saying('n3'), saying('n5')];
    const covered = labelObstacles(layout);
    expect([...messagesWithLabelSpace([first, second], covered, [])]).toEqual(['n3']);
    const { x, y, width } = messageLabelBox(first);
    const message = { id: 'n2', x: x + width + 9, y, radius: 9 };
    expect([...messagesWithLabelSpace([first, second], covered, [message])]).toEqual(['n5']);
  });
});
