// No message that arrives is drawn through the wall of a partition.
import { expect, it } from 'vitest';
import { LONG } from '../../../../../scripts/suites.ts';
import { pointOnCubic, rightEdge } from '../../../figures/geometry.ts';
import { messageCurve } from '../layout/curves.ts';
import { layoutStage } from '../layout/layoutStage.ts';

const IDS = ['n1', 'n2', 'n3', 'n4', 'n5'];
const SIZES = [
  { width: 934, height: 382 },
  { width: 390, height: 400 },
  { width: 824, height: 675, isAlone: true },
  { width: 824, height: 440, isAlone: true },
  { width: 390, height: 300, isAlone: true },
];
const SPLITS = ['n1 n4|n2 n3 n5', 'n1|n2 n3 n4 n5', 'n2|n1 n3 n4 n5', 'n1 n2|n3|n4 n5'];
/** For each client, the number of the side that it reaches, or * for all sides. */
const CLIENTS = ['*', '**', '01', '0*', '000', '****'];

const stages = SIZES.flatMap((size) =>
  SPLITS.flatMap((text) =>
    CLIENTS.map((reach) => {
      const sides = text.split('|').map((side) => side.split(' '));
      const reached = [...reach].map((side) => sides.filter((_, i) => side === '*' || Number(side) === i));
      const clerks = Object.fromEntries(reached.map((own, i) => [`c${i + 1}`, own.flatMap((side) => side[0] ?? [])]));
      const layout = layoutStage([{ group: 1, ids: IDS }], Object.keys(clerks), size, { sides, clerks });
      return { layout, reached, name: `${text} with ${reach} on ${size.width} x ${size.height}` };
    }),
  ),
);

it('a client’s messages to the servers that it reaches cross no wall', LONG, () => {
  const crossing = stages.flatMap(({ layout, reached, name }) =>
    reached.flatMap((sides, i) =>
      sides.flat().flatMap((server) => {
        const curves = [messageCurve(layout, `c${i + 1}`, server), messageCurve(layout, server, `c${i + 1}`)];
        const crosses = curves.some((curve) => {
          if (!curve) return true;
          const points = Array.from({ length: 41 }, (_, step) => pointOnCubic(curve, step / 40));
          return layout.walls.some(({ x, bottom }) =>
            points.slice(1).some((at, step) => at.y < bottom && at.x < x !== (points[step] ?? at).x < x),
          );
        });
        return crosses ? [`${name}: c${i + 1} and ${server}`] : [];
      }),
    ),
  );
  expect(crossing).toEqual([]);
});

it('a client is in the band below the walls exactly if it reaches several sides', () => {
  for (const { layout, reached, name } of stages) {
    const { cards, band, walls } = layout;
    const isInBand = cards.map((card) => band !== undefined && card.y >= band.box.y);
    expect(isInBand, name).toEqual(reached.map((sides) => sides.length > 1));
    for (const card of cards.filter((_, i) => !isInBand[i]))
      for (const { x } of walls) expect(card.x < x, name).toBe(rightEdge(card) < x);
  }
});
