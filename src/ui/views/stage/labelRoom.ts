// How much room there is for the words above or below a server, so that they don't cover another server or its words.
// Arithmetic alone; lengths in stage units, from the server's centre.

import { clamp } from '../../figures/geometry.ts';
import { textWidth } from '../../figures/textWidth.ts';
import { fitting } from './fitting.ts';
import { boxAt, distanceToBox, labelBox, outline, overlap, textBoxes } from './footprint.ts';
import type { ServerPlace, StageLayout } from './places.ts';

/** The weights of the name and of the words after it, which are bolder for a leader (server.css). */
const NAME = { weight: 650 };
const WORDS = { weight: 500 };
/** The words are measured so much larger, which keeps them apart from others. */
const ROOM = 1.06;
/** A name's letters are so much larger than the others. */
export const NAME_LARGER = 2;
/** Between the name and the words, and around both. */
const GAP = 5;
const AIR = 3;

/** What is free on the line of a server's words. */
export interface Free {
  readonly left: number;
  readonly right: number;
}

export function labelRoom({ size, servers, walls }: StageLayout, place: ServerPlace): Free {
  const { x } = place.centre;
  const own = labelBox(place);
  if (!own) return { left: 0, right: 0 };
  const line = { ...boxAt(own, place.centre), x: 0, width: size.width };
  let [left, right] = [AIR - x, size.width - AIR - x];
  const keepOff = (middle: number, half: number) => {
    if (middle < x) left = Math.max(left, middle + half + AIR - x);
    else right = Math.min(right, middle - half - AIR - x);
  };
  for (const wall of walls) keepOff(wall.x, 2 * AIR);
  for (const other of servers) {
    if (other === place) continue;
    const { centre } = other;
    const [away, reach] = [distanceToBox(centre, line), outline(other.radius)];
    if (away < reach) keepOff(centre.x, Math.sqrt(reach ** 2 - away ** 2));
    const [badge, label] = textBoxes(other).map((box) => boxAt(box, centre));
    if (badge && overlap(badge, line)) keepOff(centre.x, badge.width / 2);
    if (!label || !overlap(label, line)) continue;
    // Two that are above or below their servers share the line, each its half.
    if (other.label === 'above' || other.label === 'below') keepOff((centre.x + x) / 2, 0);
    else keepOff(label.x + label.width / 2, label.width / 2);
  }
  return { left, right };
}

/** The words after a server's name, as far as there is room, and where the middle of the line is: above the server if possible. */
export function labelWords(free: Free, name: string, remarks: readonly string[], fontSize: number) {
  const named = textWidth(name, fontSize + NAME_LARGER, NAME);
  const words = fitting(remarks, free.right - free.left - named - GAP, fontSize * ROOM, WORDS);
  const half = (named + (words === '' ? 0 : GAP + textWidth(words, fontSize * ROOM, WORDS))) / 2;
  const [first, last] = [free.left + half, free.right - half];
  return { words, middle: first > last ? 0 : clamp(0, first, last) };
}
