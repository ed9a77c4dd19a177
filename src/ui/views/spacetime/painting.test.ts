// What the thread that paints the diagram is told, in numbers.
import { describe, expect, it } from 'vitest';
import { createAppearanceIds } from '../../figures/appearanceIds.ts';
import { vote } from '../../tests/sampleWorld.fixture.ts';
import type { Diagram, MessageArrow } from './layout.ts';
import type { EventMark, EventSymbol } from './marks.ts';
import {
  ARROW_END,
  buildPaintData,
  type CanvasGeometry,
  type DiagramPaintData,
  figurePositionOnArrow,
  LABEL_FONT_SIZE,
  labelOffsetY,
  NUMBERS_PER_ARROW,
} from './painting.ts';
import type { MessageFlight } from './traffic.ts';

const SHEET: CanvasGeometry = {
  scale: 2,
  isVertical: false,
  length: 1000,
  breadth: 60,
  spacing: 20,
  unit: 1,
  figure: 0.5,
};
const CALM = { pointed: null, picked: () => false };

const arrow = (id: string, fate: MessageFlight['fate'], u1: number, u2: number, term = 1): MessageArrow => ({
  flight: { id, from: 'n1', to: 'n2', fate, message: vote(term) } as MessageFlight,
  u1,
  v1: 10,
  u2,
  v2: 30,
  count: 1,
});

function mark(sign: EventSymbol, u: number, v: number | null): EventMark {
  const of = { at: u, step: u, n: 0 };
  const event = sign === 'commit' ? { ...of, type: 'CommitAdvanced', to: 7 } : { ...of, type: 'BecameLeader', term: 3 };
  return { sign, event: event as EventMark['event'], u, v, term: 3, count: 1 };
}

function diagramOf(part: Partial<Diagram>): Diagram {
  const arrows = part.arrows ?? [];
  return { lines: [], bands: [], marks: [], messages: arrows.length, ...part, arrows };
}

const paint = (
  part: Partial<Diagram>,
  emphasis: Parameters<typeof buildPaintData>[1] = CALM,
  sheet = SHEET,
): DiagramPaintData => buildPaintData(diagramOf(part), emphasis, sheet, createAppearanceIds());

const rowsOf = ({ arrows }: DiagramPaintData) =>
  Array.from({ length: arrows.length / NUMBERS_PER_ARROW }, (_, i) => [
    ...arrows.subarray(i * NUMBERS_PER_ARROW, (i + 1) * NUMBERS_PER_ARROW),
  ]);

describe('arrows', () => {
  it('are a look, a fate and two places each', () => {
    const arrows = [arrow('a', 'arrived', 1, 50), arrow('b', 'loss', 2, 40, 2), arrow('c', 'under-way', 3, 30)];
    expect(rowsOf(paint({ arrows }))).toEqual([
      [0, ARROW_END.arrived, 1, 10, 50, 30],
      [1, ARROW_END.lost, 2, 10, 40, 30],
      [0, ARROW_END.underWay, 3, 10, 30, 30],
    ]);
  });

  it('have their message between two lines, never on the line of a third process', () => {
    const at = (lanes: number) => figurePositionOnArrow(ARROW_END.lost, lanes * 20, SHEET) * lanes;
    expect([1, 2, 3, 4, -2, -5].map(at)).toEqual([0.5, 0.5, 1.5, 1.5, -0.5, -2.5]);
  });

  it('have their appearances sent once', () => {
    const numbers = createAppearanceIds();
    const terms = (...all: number[]) =>
      buildPaintData(diagramOf({ arrows: all.map((term) => arrow('a', 'held', 0, 9, term)) }), CALM, SHEET, numbers);
    expect(terms(1, 2, 1).appearances.map(({ term }) => term)).toEqual([1, 2]);
    const next = terms(3, 2);
    expect(next.appearances.map(({ term }) => term)).toEqual([3]);
    expect(rowsOf(next).map(([appearance]) => appearance)).toEqual([2, 1]);
  });

  it('have labels only where these cover nothing, and those that stand out come first', () => {
    const near = [arrow('a', 'arrived', 100, 200), arrow('b', 'arrived', 120, 220), arrow('c', 'arrived', 300, 400)];
    // The second message lies where the labels of the first would be.
    expect([...paint({ arrows: near }).labels.keys()]).toEqual([1, 2]);
    const pointed = { kind: 'arrow', arrow: near[0] as MessageArrow } as const;
    expect([...paint({ arrows: near }, { ...CALM, pointed }).labels.keys()]).toEqual([0, 2]);
    // A mark stands where the labels of the first would be.
    expect([...paint({ arrows: near.slice(0, 1), marks: [mark('leader', 170, 20)] }).labels.keys()]).toEqual([]);
  });

  it('have labels above the line of the current instant where time runs down', () => {
    const sheet = { isVertical: true, unit: 1 };
    expect(labelOffsetY(ARROW_END.underWay, sheet)).toBeGreaterThan(LABEL_FONT_SIZE / 2);
    expect(labelOffsetY(ARROW_END.arrived, sheet)).toBe(0);
    expect(labelOffsetY(ARROW_END.underWay, { ...sheet, isVertical: false })).toBe(0);
  });

  it('have no labels that would be cut off', () => {
    expect([...paint({ arrows: [arrow('a', 'arrived', 940, 1040)] }).labels.keys()]).toEqual([]);
  });

  it('have labels where they are long and few, or stand out', () => {
    const few = paint({ arrows: [arrow('a', 'arrived', 0, 200), arrow('b', 'arrived', 0, 40)] });
    expect([...few.labels.keys()]).toEqual([0]);
    const many = Array.from({ length: 200 }, (_, i) => arrow(String(i), 'arrived', i, i + 200));
    expect(paint({ arrows: many }).labels.size).toBe(0);
    const pointed = { kind: 'arrow', arrow: many[3] as MessageArrow } as const;
    const data = paint(
      { arrows: many },
      { pointed, picked: (item) => item.kind === 'arrow' && item.arrow === many[150] },
    );
    expect(data.raised).toEqual([3, 150]);
    expect([...data.labels.keys()]).toEqual([3, 150]);
  });
});

describe('marks', () => {
  it('have labels where there is room before the next of their lane', () => {
    const marks = [mark('commit', 100, 10), mark('commit', 110, 30), mark('commit', 120, 10), mark('leader', 121, 10)];
    expect(paint({ marks }).marks.map(({ text }) => text)).toEqual(['', '7', '', '3']);
    expect(paint({ marks }, CALM, { ...SHEET, isVertical: true }).marks.map(({ text }) => text)).toEqual([
      '',
      '',
      '',
      '3',
    ]);
  });

  it('in one place have the same room', () => {
    const marks = [mark('commit', 100, 10), mark('commit', 100, 10), mark('commit', 115, 10)];
    expect(paint({ marks }).marks.map(({ text }) => text)).toEqual(['', '', '7']);
    expect(paint({ marks: marks.slice(0, 2) }).marks.map(({ text }) => text)).toEqual(['7', '7']);
  });

  it('that are common are ticks where one stands for many; flags cross all lanes', () => {
    const marks = [mark('commit', 100, 10), mark('leader', 110, 30), mark('violation', 120, null)];
    const thinned = paint({ marks, messages: 9 });
    expect([...thinned.ticks]).toEqual([100, 10]);
    expect(thinned.marks).toEqual([{ sign: 'leader', u: 110, v: 30, term: 3, text: '3' }]);
    expect(thinned.flags).toEqual([{ sign: 'violation', u: 120 }]);
  });

  it('that are pointed at or picked have rings', () => {
    const marks = [mark('commit', 100, 10), mark('leader', 110, 30), mark('commit', 120, 50)];
    const pointed = { kind: 'mark', mark: { ...(marks[0] as EventMark) } } as const;
    const picked = paint({ marks }, { pointed, picked: (item) => item.kind === 'mark' && item.mark.u === 110 });
    expect(picked.rings).toEqual([
      { u: 100, v: 10, isSelected: false },
      { u: 110, v: 30, isSelected: true },
    ]);
  });
});

it('a picture is told without messages and events', () => {
  const bands = [{ v: 10, from: 0, to: 9 }];
  const { labels, ...data } = paint({ arrows: [arrow('a', 'arrived', 0, 200)], marks: [mark('leader', 5, 10)], bands });
  expect(data.bands).toEqual([{ v: 10, from: 0, to: 9 }]);
  expect(JSON.stringify(data)).not.toMatch(/flight|event|envelope|candidateId/);
});
