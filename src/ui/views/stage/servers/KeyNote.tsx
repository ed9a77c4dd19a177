// Names the key whose value the servers show, in a free corner of the drawing.
import type { ReactNode } from 'react';
import { t } from '../../../../translations/translate.ts';
import { keyOrValueText, truncate } from '../../../../wording/text/op.ts';
import { type Box, bottomEdge, boxesOverlap, round } from '../../../figures/geometry.ts';
import { textWidth } from '../../../figures/textWidth.ts';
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

/** Returns null if no corner is free. */
export function layoutKeyNote(layout: StageLayout, key: string): PlacedKeyNote | null {
  const name = truncate(keyOrValueText(key), MAX_KEY_CHARS);
  const { size, cards } = layout;
  const obstacles = cardObstacles(layout, {});
  const aboveCards = Math.min(size.height, ...cards.map(({ y }) => y));
  const tops = [MARGIN, size.height - MARGIN - HEIGHT, aboveCards - MARGIN - HEIGHT];
  const notes = [t`Servers show the value of ${name}`, t`Value of ${name}`, t`key ${name}`].flatMap((text) => {
    const width = textWidth(text, FONT_SIZE) + MARGIN;
    return tops.flatMap((y) =>
      [MARGIN, size.width - MARGIN - width].map((x) => ({ text, box: { x, y, width, height: HEIGHT } })),
    );
  });
  return notes.find(({ box }) => !obstacles.some((other) => boxesOverlap(box, other))) ?? null;
}

export function KeyNote({ text, box }: PlacedKeyNote): ReactNode {
  return (
    <text className="key-note" x={round(box.x + box.width / 2)} y={round(bottomEdge(box) - 4)}>
      {text}
    </text>
  );
}
