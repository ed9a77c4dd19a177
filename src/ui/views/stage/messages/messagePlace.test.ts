import { expect, it } from 'vitest';
import { messageCurve } from '../layout/curves.ts';
import { layoutStage, messageScale, serverPlace } from '../layout/layoutStage.ts';

it('a message keeps to the right of the line between two servers', () => {
  const layout = layoutStage([{ group: 1, ids: ['n1', 'n2', 'n3'] }], [], { width: 900, height: 600 });
  const [from, to] = [serverPlace(layout, 'n1')!.centre, serverPlace(layout, 'n2')!.centre];
  const { a, d } = messageCurve(layout, 'n1', 'n2')!;
  // y grows downwards, so a positive cross product means "to the right".
  for (const { x, y } of [a, d])
    expect((to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x)).toBeGreaterThan(0);
});

it.each([
  ['usual servers', { dense: false, narrow: false, radius: 30 }, 1],
  ['small servers', { dense: false, narrow: false, radius: 20 }, 1],
  ['larger servers', { dense: false, narrow: false, radius: 36 }, 1.2],
  ['very large servers', { dense: false, narrow: false, radius: 90 }, 1.3],
  ['a phone', { dense: false, narrow: true, radius: 10 }, 0.9],
  ['a dense stage', { dense: true, narrow: false, radius: 10 }, 0.72],
])('messages have their size beside %s', (_, layout, scale) => expect(messageScale(layout)).toBe(scale));
