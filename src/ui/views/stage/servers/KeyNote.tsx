// Names the key whose value the servers show, at the edge of the drawing.
import type { ReactNode } from 'react';
import { t } from '../../../../translations/translate.ts';
import { keyOrValueText, truncate } from '../../../../wording/text/op.ts';
import {
  type Box,
  bottomEdge,
  boxesOverlap,
  distanceToBox,
  lerpPoint,
  type Point,
  round,
} from '../../../figures/geometry.ts';
import { textWidth } from '../../../theme/textWidth.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import { cardObstacles } from '../verdicts/cardObstacles.ts';

export interface PlacedKeyNote {
  readonly text: string;
  readonly box: Box;
}

/** As in wires.css. */
const FONT_SIZE = 12;
const HEIGHT = 16;
const MARGIN = 6;
const MAX_KEY_CHARS = 20;

/** The distance between the places that are tried. */
const STEP = 4;

/** Returns points on the ways between the servers, and from the clients to them. */
function pointsOnLinks({ servers, cards }: StageLayout): readonly Point[] {
  const centres = servers.map(({ centre }) => centre);
  const senders = [...centres, ...cards.map(({ x, y, width }) => ({ x: x + width / 2, y }))];
  const shares = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8];
  return senders.flatMap((from, i) =>
    centres.slice(0, i).flatMap((to) => shares.map((share) => lerpPoint(from, to, share))),
  );
}

/** Takes the highest free place at the left edge, or else at the right edge. Returns null if there is none. */
export function layoutKeyNote(layout: StageLayout, key: string): PlacedKeyNote | null {
  const name = truncate(keyOrValueText(key), MAX_KEY_CHARS);
  const [obstacles, links] = [cardObstacles(layout, {}), pointsOnLinks(layout)];
  const isFree = ({ box }: PlacedKeyNote): boolean =>
    !obstacles.some((other) => boxesOverlap(box, other)) && links.every((point) => distanceToBox(point, box) > MARGIN);
  const tops = Array.from({ length: layout.size.height / STEP }, (_, i) => MARGIN + i * STEP);
  const placed = (text: string, y: number, isLeft: boolean): PlacedKeyNote => {
    const width = textWidth(text, FONT_SIZE) + MARGIN;
    return { text, box: { x: isLeft ? MARGIN : layout.size.width - MARGIN - width, y, width, height: HEIGHT } };
  };
  for (const texts of [[t`Servers show the value of ${name}`, t`Value of ${name}`], [t`key ${name}`]]) {
    const notes = [true, false].flatMap((isLeft) => tops.flatMap((y) => texts.map((text) => placed(text, y, isLeft))));
    const note = notes.find(isFree);
    if (note) return note;
  }
  return null;
}

export function KeyNote({ text, box }: PlacedKeyNote): ReactNode {
  return (
    <text className="key-note" x={round(box.x + box.width / 2)} y={round(bottomEdge(box) - 4)}>
      {text}
    </text>
  );
}
