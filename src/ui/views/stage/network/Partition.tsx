// Draws a network partition: a zigzag wall between the sides, a heading above each side, and a band for the clients that
// reach several sides.

import { memo } from 'react';
import type { World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { andList, plural } from '../../../../wording/text/richText.ts';
import { clamp, openPath, rightEdge, round } from '../../../figures/geometry.ts';
import { areVerdictsHidden } from '../../../figures/hiddenVerdicts.ts';
import { usePage } from '../../../store/store.ts';
import { textWidth } from '../../../theme/textWidth.ts';
import type { PartitionColumn, PartitionWall, SharedBand, StageLayout } from '../layout/layoutTypes.ts';
import { columnHeading, type SideHeading, sideMajorityText } from './sideHeading.ts';

export function Partition({ layout, world }: { readonly layout: StageLayout; readonly world: World }) {
  const group = layout.rings[0]?.group ?? 0;
  const isAsking = usePage(({ events }) => areVerdictsHidden(world, events));
  const headings = layout.columns.map((column, i, { length }) =>
    headingOf(
      column,
      columnHeading(world, group, column.sides, isAsking),
      i === length - 1 && !layout.narrow ? CORNER_WIDTH : 0,
    ),
  );
  const fontSize = Math.min(...headings.map(({ largest }) => largest));
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: it takes no focus, and the picture’s description has its text
    <g className="partition" aria-hidden="true">
      {layout.walls.map((wall) => (
        <WallLine key={wall.x} wall={wall} />
      ))}
      {layout.band && <Band band={layout.band} sides={layout.columns.flatMap(({ sides }) => sides).length} />}
      {headings.map(({ x, y, lines: [first, second], verdict }) => (
        <text
          key={x}
          className={`side-heading${verdict === 'a majority' ? ' majority' : ''}`}
          x={x}
          y={round(y + fontSize + 1)}
          fontSize={fontSize}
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

/** The font size of the band's label (wires.css). */
const BAND_FONT_SIZE = 12;
const MAX_NAMED_CLERKS = 3;

function Band({ band: { box, clerks, label }, sides }: { readonly band: SharedBand; readonly sides: number }) {
  const n = clerks.length;
  const who = n > MAX_NAMED_CLERKS ? t`${n} clients` : andList(clerks);
  const text =
    sides === 2
      ? plural(n, t`${who} reaches both sides`, t`${who} reach both sides`)
      : plural(n, t`${who} reaches several sides`, t`${who} reach several sides`);
  const half = textWidth(text, BAND_FONT_SIZE) / 2 + 8;
  return (
    <g className="shared-band">
      <rect {...box} rx={11} />
      <text x={round(clamp(label.x, box.x + half, rightEdge(box) - half))} y={round(label.y)}>
        {text}
      </text>
    </g>
  );
}

/** The height of one stroke of the zigzag, and its distance to each side. */
const [STROKE, SWING] = [19, 5];

const WallLine = memo(function WallLine({ wall: { x, top, bottom } }: { readonly wall: PartitionWall }) {
  const count = Math.max(2, Math.round((bottom - top) / STROKE));
  const corners = Array.from({ length: count + 1 }, (_, i) => ({
    x: x + (i % 2 === 0 ? -SWING : SWING),
    y: top + ((bottom - top) * i) / count,
  }));
  return <path className="wall" d={openPath(corners)} />;
});

/** A heading's width is multiplied by this factor to leave a margin. */
const HEADING_MARGIN_FACTOR = 1.1;
const MAX_HEADING_OVERFLOW = 14;
/** The last heading leaves this much room for the button that enlarges the panel. */
const CORNER_WIDTH = 24;

/** Returns the longest heading text that fits above a column, and the largest font size for it. */
function headingOf({ heading, seats }: PartitionColumn, { counts, verdict }: SideHeading, corner: number) {
  const least = seats[0]?.fontSize ?? 12;
  const hasTwoLines = heading.height > 2 * least;
  const majority = verdict && sideMajorityText(verdict);
  const face = { weight: verdict === 'a majority' ? 700 : 500 };
  const firstLine = (count: string) => (hasTwoLines || !majority ? count : t`${count}: ${majority}`);
  const widthOf = (count: string, size: number) => textWidth(firstLine(count), size, face) * HEADING_MARGIN_FACTOR;
  const count =
    counts.find((text) => widthOf(text, least) <= heading.width + MAX_HEADING_OVERFLOW) ?? counts.at(-1) ?? '';
  const largest = !hasTwoLines && widthOf(count, least + 3) < heading.width - corner ? least + 3 : least;
  const lines = hasTwoLines && majority ? [count, majority] : [firstLine(count)];
  const margin = (heading.width - widthOf(count, largest)) / 2;
  const shift = Math.max(0, Math.min(corner - margin, margin + MAX_HEADING_OVERFLOW / 2));
  return { x: round(heading.x + heading.width / 2 - shift), y: heading.y, lines, verdict, largest };
}
