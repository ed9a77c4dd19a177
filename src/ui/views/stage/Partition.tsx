// A partition: the walls between the sides, and what each side has.
import { memo } from 'react';
import type { World } from '../../../model/world.ts';
import { openPath, round } from '../../figures/geometry.ts';
import type { Column, Wall } from './layoutSides.ts';
import type { StageLayout } from './layoutStage.ts';
import { columnWords, type SideWords } from './sideWords.ts';

export function Partition({ layout, world }: { readonly layout: StageLayout; readonly world: World }) {
  const group = layout.rings[0]?.group ?? 0;
  return (
    <g className="partition">
      {layout.walls.map((wall) => (
        <WallLine key={wall.x} wall={wall} />
      ))}
      {layout.columns.map((column) => (
        <Heading key={column.heading.x} column={column} words={columnWords(world, group, column.sides)} />
      ))}
    </g>
  );
}

/** How long a stroke of the zigzag is, and how far it goes to each side. */
const [STROKE, SWING] = [19, 5];

const WallLine = memo(function WallLine({ wall: { x, top, bottom } }: { readonly wall: Wall }) {
  const count = Math.max(2, Math.round((bottom - top) / STROKE));
  const corners = Array.from({ length: count + 1 }, (_, i) => ({
    x: x + (i % 2 === 0 ? -SWING : SWING),
    y: top + ((bottom - top) * i) / count,
  }));
  return <path className="wall" d={openPath(corners)} />;
});

/** The usual width of a letter, in font sizes, and how far a heading may reach into the gaps beside its column. */
const LETTER = 0.52;
const BEYOND = 14;

function Heading({ column, words: { counts, verdict } }: { readonly column: Column; readonly words: SideWords }) {
  const { heading, seats, sides } = column;
  const least = seats[0]?.fontSize ?? 12;
  const hasTwoLines = heading.height > 2 * least;
  const lineOf = (count: string) => (hasTwoLines ? count : `${count}: ${verdict}`);
  const fits = (text: string) => text.length * LETTER * least <= heading.width + BEYOND;
  const count = counts.find((text) => fits(lineOf(text))) ?? counts.at(-1) ?? '';
  const fontSize =
    !hasTwoLines && lineOf(count).length * LETTER * (least + 3) < heading.width - BEYOND ? least + 3 : least;
  const x = round(heading.x + heading.width / 2);
  return (
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a text is not interactive
    <text
      className={`side-heading${verdict === 'a majority' ? ' majority' : ''}`}
      x={x}
      y={round(heading.y + fontSize + 1)}
      fontSize={fontSize}
      role="img"
      aria-label={`Cut off from the others: ${sides.map((side) => side.join(', ')).join('; ')}. ${counts[0]}: ${verdict}`}
    >
      {hasTwoLines ? `${count} ` : `${count}: `}
      <tspan {...(hasTwoLines && { x, dy: least + 3 })}>{verdict}</tspan>
    </text>
  );
}
