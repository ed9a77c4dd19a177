// Places the lanes, arrows and labels of a picture. Time runs down, one row for each mark. All lengths are in CSS px.

import { clamp, type Point } from '../../figures/geometry.ts';
import type { Size } from '../../theme/sizes.ts';
import type { Arrow, Picture } from './picture.ts';

/** What the page has measured. */
export interface Measures {
  readonly width: number;
  /** The size of 1 rem. */
  readonly rem: number;
  /** For each mark, the height of its centre, and the sizes of its label and of the name of its message. */
  readonly rows: readonly {
    readonly y: number;
    readonly label: Size;
    readonly name: Size;
    /** A text below the mark, as wide as the picture. */
    readonly band?: { readonly top: number; readonly height: number };
  }[];
}

export interface PlacedArrow {
  readonly arrow: Arrow;
  /** Points along the arrow, from its tail to its head. */
  readonly path: readonly Point[];
  /** The centre of the message's name. */
  readonly name: Point;
}

export interface PictureLayout {
  readonly laneX: ReadonlyMap<string, number>;
  readonly marks: readonly Point[];
  readonly arrows: readonly PlacedArrow[];
  /** The centre of each mark's label. */
  readonly labels: readonly Point[];
  /** For each mark with a label, the line from the mark to the label's near side, and along that side. */
  readonly stems: readonly (readonly Point[])[];
  /** The lines that join the conflicting facts at the right edge, down to the last mark. */
  readonly bracket: readonly (readonly Point[])[];
}

type Box = Point & Size;

/** In rem: from a mark's centre to an arrow's end or a label. */
const MARK_GAP = 1;
/** In rem: how near an arrow may come to the centre of a mark that it passes. */
const CLEARANCE = 1.5;
/** The distance between the points of an arrow, in px. */
const SAMPLE_PX = 3;
/** The width of a lane without marks, as a share of the others' width. */
const IDLE_SHARE = 0.35;
/** Covering an arrow's head, another busy lane, or a mark or a text, is as bad as covering this many points of arrows. */
const COVER_COST = { head: 25, lane: 30, text: 1000 } as const;
/** In rem: where a label may stand, as its extra distance from the mark and its shift downwards. */
const LABEL_OFFSETS = [
  [0, 0],
  [0, -0.6],
  [0, 0.6],
  [0, -1.2],
  [0, 1.2],
  [1.25, 0],
] as const;

const NO_SIZE: Size = { width: 0, height: 0 };

export function layoutPicture({ lanes, marks, arrows }: Picture, { width, rem, rows }: Measures): PictureLayout {
  const outerLabels = marks.map(({ lane }, i) => (lane === lanes.at(-1)?.id ? (rows[i]?.label.width ?? 0) : 0));
  const laneX = placeLanes(lanes, width, rem, Math.max(0, ...outerLabels));
  const points = marks.map(({ lane }, i): Point => ({ x: laneX.get(lane) ?? 0, y: rows[i]?.y ?? 0 }));
  const paths = arrows.map((arrow) => {
    const [from = { x: 0, y: 0 }, to = from] = [points[arrow.from - 1], points[arrow.to - 1]];
    const others = points.filter((point) => point !== from && point !== to);
    return curveAround(from, to, others, CLEARANCE * rem).filter(
      (point) => Math.min(distance(point, from), distance(point, to)) >= MARK_GAP * rem,
    );
  });

  // Each text takes the place where it covers least. Of equal places, the first wins.
  const square = (centre: Point, side: number): Box => ({ ...centre, width: side, height: side });
  const heads = paths.flatMap((path) => path.at(-2) ?? []).map((head) => square(head, 0.6 * rem));
  const bands = rows.flatMap(({ band }): Box[] =>
    band ? [{ x: width / 2, y: band.top + band.height / 2, width, height: band.height }] : [],
  );
  const taken = [...points.map((mark) => square(mark, 1.5 * rem)), ...bands];
  function place(
    size: Size,
    choices: readonly Point[],
    avoided: readonly Point[],
    lines: readonly number[] = [],
  ): Point {
    const costs = choices.map((centre) => {
      const box = { ...centre, ...size };
      const outside = Math.max(0, size.width / 2 - box.x, box.x + size.width / 2 - width);
      const covered = (boxes: readonly Box[]) => boxes.filter((other) => overlap(box, other)).length;
      const hidden = covered(avoided.map((dot) => square(dot, 6)));
      const crossed = lines.filter((x) => Math.abs(x - box.x) < size.width / 2).length;
      return (
        hidden +
        COVER_COST.lane * crossed +
        COVER_COST.head * covered(heads) +
        COVER_COST.text * (covered(taken) + outside)
      );
    });
    const best = choices[costs.indexOf(Math.min(...costs))] ?? { x: 0, y: 0 };
    taken.push({ ...best, ...size });
    return best;
  }

  const dots = paths.flat();
  const labels = points.map(({ x, y }, i) => {
    const size = rows[i]?.label ?? NO_SIZE;
    const reach = 1.125 * MARK_GAP * rem + size.width / 2;
    const choices = LABEL_OFFSETS.flatMap(([out, down]) =>
      [1, -1].map((side) => ({ x: x + side * (reach + out * rem), y: y + down * rem })),
    );
    const busy = lanes.flatMap(({ id, isIdle }) => (isIdle ? [] : (laneX.get(id) ?? [])));
    return place(size, choices, dots, busy);
  });
  const stems = points.map((mark, i) => stemOf(mark, { ...(labels[i] ?? mark), ...(rows[i]?.label ?? NO_SIZE) }));
  const placed = arrows.map((arrow, i): PlacedArrow => {
    const path = paths[i] ?? [];
    const choices = [5, 4, 6, 3, 7, 2, 8, 1, 9, 0].flatMap(
      (tenths) => path[Math.floor((path.length * tenths) / 10)] ?? [],
    );
    const others = paths.filter((other) => other !== path).flat();
    return { arrow, path, name: place(rows[arrow.to - 1]?.name ?? NO_SIZE, choices, others) };
  });
  const lastBand = rows.at(-1)?.band;
  const end = { x: width - 1, y: lastBand?.top ?? points.at(-1)?.y ?? 0 };
  const facts = points.filter((_, i) => marks[i]?.isFact);
  const bracket = facts.map((fact) => [fact, { x: end.x, y: fact.y }, end]);
  return { laneX, marks: points, arrows: placed, labels, stems, bracket };
}

/** A label can lie across other lanes, so a line ties it to its own mark. */
function stemOf(mark: Point, label: Box): Point[] {
  if (label.width === 0) return [];
  const x = label.x - Math.sign(label.x - mark.x) * (label.width / 2 + 1);
  const [top, bottom] = [label.y - label.height / 2, label.y + label.height / 2];
  return [mark, { x, y: clamp(mark.y, top, bottom) }, { x, y: top }, { x, y: bottom }];
}

/**
 * Each lane is in the middle of its own strip. The margins leave room for labels, as far as the lanes can spare it.
 * `lastLabel` is the width of the last lane's widest label.
 */
function placeLanes(
  lanes: Picture['lanes'],
  width: number,
  rem: number,
  lastLabel: number,
): ReadonlyMap<string, number> {
  const shares = lanes.map(({ isIdle }) => (isIdle ? IDLE_SHARE : 1));
  const total = sum(shares);
  const spare = Math.max(0, Math.min(9 * rem, width - total * 5 * rem));
  const pitch = Math.min(12 * rem, (width - spare) / total);
  const margins = width - pitch * total;
  const left = clamp(margins - (lastLabel + 1.25 * MARK_GAP * rem - pitch / 2), 0, margins / 2);
  return new Map(lanes.map(({ id }, i) => [id, left + pitch * (sum(shares.slice(0, i)) + (shares[i] ?? 0) / 2)]));
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** Returns a straight line, or else the least bent curve that passes no other mark. */
function curveAround(from: Point, to: Point, others: readonly Point[], clearance: number): Point[] {
  const count = Math.max(1, Math.ceil(distance(from, to) / SAMPLE_PX));
  const curve = (bend: number) => {
    const control = between(between(from, to, 0.5), { x: from.x, y: to.y }, bend);
    return Array.from({ length: count + 1 }, (_, i) =>
      between(between(from, control, i / count), between(control, to, i / count), i / count),
    );
  };
  const isClear = (path: readonly Point[]) => path.every((a) => others.every((b) => distance(a, b) >= clearance));
  return curve([0, -0.6, 0.6, -1, 1].find((bend) => isClear(curve(bend))) ?? 0);
}

const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

const between = (a: Point, b: Point, share: number): Point => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});

const overlap = (a: Box, b: Box): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2;
