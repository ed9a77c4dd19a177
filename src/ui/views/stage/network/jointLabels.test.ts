// The two lists of joint consensus are labelled on every screen, each nearest to a server of its own.
import { expect, it } from 'vitest';
import { boxesOverlap, distanceToBox } from '../../../figures/geometry.ts';
import { layoutStage } from '../layout/layoutStage.ts';
import { jointLabels } from './jointLabels.ts';

const idsOf = (digits: string) => [...digits].map((digit) => `n${digit}`);
const SIZES = [
  { width: 878, height: 350, isAlone: true },
  { width: 390, height: 260, isAlone: true },
  { width: 900, height: 330 },
];

it('labels two majorities on every screen', () => {
  const outlines = [
    { side: idsOf('123'), look: 'first', label: 'stored it' },
    { side: idsOf('345'), look: 'second', label: 'asked to vote' },
  ];
  for (const size of SIZES) {
    const layout = layoutStage([{ group: 0, ids: idsOf('12345') }], [], size);
    const labels = jointLabels(layout, { voters: idsOf('12345') }, outlines, []);
    expect(labels.map(({ text }) => text)).toEqual(['stored it', 'asked to vote']);
    expect(boxesOverlap(labels[0]!.box, labels[1]!.box)).toBe(false);
  }
});

it.each([
  ['123', '145'],
  ['123', '12345'],
  ['12345', '123'],
  ['123', '456'],
])('from the voters %s to %s', (before, after) => {
  const [outgoing, voters] = [idsOf(before), idsOf(after)];
  const outlines = [
    { side: outgoing, look: 'first' },
    { side: voters, look: 'second' },
  ];
  for (const size of SIZES) {
    const layout = layoutStage([{ group: 0, ids: [...new Set([...outgoing, ...voters])] }], [], size);
    const labels = jointLabels(layout, { outgoing, voters }, outlines, []);
    expect(labels.map(({ text, look }) => `${text} ${look}`)).toEqual(['old first', 'new second']);
    expect(boxesOverlap(labels[0]!.box, labels[1]!.box)).toBe(false);
    for (const [i, { box }] of labels.entries()) {
      const [nearest] = layout.servers.toSorted((a, b) => distanceToBox(a.centre, box) - distanceToBox(b.centre, box));
      expect(outlines[i]!.side).toContain(nearest!.id);
    }
    expect(jointLabels(layout, { voters }, outlines, [])).toEqual([]);
  }
});
