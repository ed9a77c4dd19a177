// How much room there is for the words above or below a server, so that they don't cover another server or its words.
// Arithmetic alone; lengths in stage units, from the server's centre.
import { clamp } from '../../figures/geometry.ts';
import { fitting } from './fitting.ts';
import { labelLines, outline } from './layoutRing.ts';
import type { ServerPlace, StageLayout } from './layoutStage.ts';

/** The usual widths of a letter of the name and of the words after it, and the gap between them. */
const NAME_LETTER = 9;
const LETTER = 6.2;
const GAP = 6;
/** How far letters reach above and below their base line. */
const [ASCENT, DESCENT] = [12, 4];
const AIR = 4;

/** What is free on the line of a server's words. */
export interface Free {
  readonly left: number;
  readonly right: number;
}

/** A line of words, by its height on the stage. */
function lineOf({ centre, radius, label }: ServerPlace) {
  const base = centre.y + labelLines(radius, label === 'below' ? 'below' : 'above').words;
  return { top: base - ASCENT, bottom: base + DESCENT };
}

export function labelRoom({ size, servers }: Pick<StageLayout, 'size' | 'servers'>, place: ServerPlace): Free {
  const { x } = place.centre;
  const line = lineOf(place);
  let [left, right] = [AIR - x, size.width - AIR - x];
  const keepOff = (from: number, to: number, isLeft: boolean) => {
    if (isLeft) left = Math.max(left, to + AIR - x);
    else right = Math.min(right, from - AIR - x);
  };
  for (const other of servers) {
    if (other === place) continue;
    const { centre } = other;
    const isLeft = centre.x < x;
    const away = Math.max(0, line.top - centre.y, centre.y - line.bottom);
    const reach = outline(other.radius);
    if (away < reach) {
      const half = Math.sqrt(reach ** 2 - away ** 2);
      keepOff(centre.x - half, centre.x + half, isLeft);
    }
    const theirs = lineOf(other);
    const isBeside = other.label === 'left' || other.label === 'right' || other.label === 'none';
    if (isBeside || theirs.top >= line.bottom || theirs.bottom <= line.top) continue;
    // They share the line, each its half.
    keepOff((centre.x + x) / 2, (centre.x + x) / 2, isLeft);
  }
  return { left, right };
}

/** The words after a server's name, as far as there is room, and where the middle of the line is: above the server if possible. */
export function labelWords(free: Free, name: string, remarks: readonly string[]) {
  const named = name.length * NAME_LETTER;
  const words = fitting(remarks, (free.right - free.left - named - GAP) / LETTER);
  const half = (named + (words === '' ? 0 : GAP + words.length * LETTER)) / 2;
  const [first, last] = [free.left + half, free.right - half];
  return { words, middle: first > last ? 0 : clamp(0, first, last) };
}
