// A partition: the walls between the sides, and what each side has.

import { memo } from 'react';
import type { World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { openPath, round } from '../../figures/geometry.ts';
import { textWidth } from '../../figures/textWidth.ts';
import type { Column, StageLayout, Wall } from './places.ts';
import { columnWords, type SideWords, verdictText } from './sideWords.ts';

export function Partition({ layout, world }: { readonly layout: StageLayout; readonly world: World }) {
  const group = layout.rings[0]?.group ?? 0;
  const headings = layout.columns.map((column) => headingOf(column, columnWords(world, group, column.sides)));
  const fontSize = Math.min(...headings.map(({ largest }) => largest));
  return (
    <g className="partition">
      {layout.walls.map((wall) => (
        <WallLine key={wall.x} wall={wall} />
      ))}
      {headings.map(({ x, y, lines: [first, second], verdict, name }) => (
        // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a text is not interactive
        <text
          key={x}
          className={`side-heading${verdict === 'a majority' ? ' majority' : ''}`}
          x={x}
          y={round(y + fontSize + 1)}
          fontSize={fontSize}
          role="img"
          aria-label={name}
        >
          {second === undefined ? first : `${first} `}
          {second !== undefined && (
            <tspan x={x} dy={fontSize + 3}>
              {second}
            </tspan>
          )}
        </text>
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

/** The share of its width that a heading keeps free, and how far it may reach into the gaps beside its column. */
const ROOM = 1.1;
const BEYOND = 14;

/** The longest wording that fits above a column, and the largest font size that it can have. */
function headingOf({ heading, seats, sides }: Column, { counts, verdict }: SideWords) {
  const least = seats[0]?.fontSize ?? 12;
  const hasTwoLines = heading.height > 2 * least;
  const said = verdictText(verdict);
  const face = { weight: verdict === 'a majority' ? 700 : 500 };
  const firstLine = (count: string) => (hasTwoLines ? count : t`${count}: ${said}`);
  const widthOf = (count: string, size: number) => textWidth(firstLine(count), size, face) * ROOM;
  const count = counts.find((text) => widthOf(text, least) <= heading.width + BEYOND) ?? counts.at(-1) ?? '';
  const largest = !hasTwoLines && widthOf(count, least + 3) < heading.width ? least + 3 : least;
  const lines = hasTwoLines ? [count, said] : [firstLine(count)];
  const name = t`Cut off from the others: ${sides.map((side) => side.join(', ')).join('; ')}. ${counts[0] ?? ''}: ${said}`;
  return { x: round(heading.x + heading.width / 2), y: heading.y, lines, verdict, largest, name };
}
