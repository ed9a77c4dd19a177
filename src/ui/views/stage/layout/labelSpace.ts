// Finds the free space for a label above or below a server, so that the label covers no other server or label. Lengths are in
// stage units, from the server's centre.

import { boxesOverlap, clamp, distanceToBox, translateBox } from '../../../figures/geometry.ts';
import { textWidth } from '../../../theme/textWidth.ts';
import { outlineRadius, serverLabelBox, serverTextBoxes } from './footprint.ts';
import { joinToFit } from './joinToFit.ts';
import type { ServerPlace, StageLayout } from './layoutTypes.ts';

/** The font weight of a server's name (server.css). */
const NAME_FONT = { weight: 650 };
const ROLE_FONT = { weight: 500 };
/** The role text is measured this much larger, which leaves a margin. */
const MARGIN_FACTOR = 1.06;
/** A server's name has a font this much larger than the rest of its label. */
export const NAME_EXTRA_FONT_SIZE = 2;
/** The gap between a server's name and its role. */
const GAP = 5;
const PADDING = 3;

/** The left and right limits of a label, relative to the server's centre. */
export interface LabelSpace {
  readonly left: number;
  readonly right: number;
}

export function labelSpace({ size, servers, walls }: StageLayout, place: ServerPlace): LabelSpace {
  const { x } = place.centre;
  const own = serverLabelBox(place);
  if (!own) return { left: 0, right: 0 };
  const line = { ...translateBox(own, place.centre), x: 0, width: size.width };
  let [left, right] = [PADDING - x, size.width - PADDING - x];
  const keepOff = (middle: number, half: number) => {
    if (middle < x) left = Math.max(left, middle + half + PADDING - x);
    else right = Math.min(right, middle - half - PADDING - x);
  };
  for (const wall of walls) keepOff(wall.x, 2 * PADDING);
  for (const other of servers) {
    if (other === place) continue;
    const { centre } = other;
    const [away, reach] = [distanceToBox(centre, line), outlineRadius(other.radius)];
    if (away < reach) keepOff(centre.x, Math.sqrt(reach ** 2 - away ** 2));
    const [badge, label] = serverTextBoxes(other).map((box) => translateBox(box, centre));
    if (badge && boxesOverlap(badge, line)) keepOff(centre.x, badge.width / 2);
    if (!label || !boxesOverlap(label, line)) continue;
    // Two labels on the same line each get half of the space between their servers.
    if (other.label === 'above' || other.label === 'below') keepOff((centre.x + x) / 2, 0);
    else keepOff(label.x + label.width / 2, label.width / 2);
  }
  return { left, right };
}

/** Returns the texts that fit after a server's name, the label's width, and its centre, which is as near to the server's as possible. */
export function layoutServerLabel(free: LabelSpace, name: string, remarks: readonly string[], fontSize: number) {
  const named = textWidth(name, fontSize + NAME_EXTRA_FONT_SIZE, NAME_FONT);
  const text = joinToFit(remarks, free.right - free.left - named - GAP, fontSize * MARGIN_FACTOR, ROLE_FONT);
  const half = (named + (text === '' ? 0 : GAP + textWidth(text, fontSize * MARGIN_FACTOR, ROLE_FONT))) / 2;
  const [first, last] = [free.left + half, free.right - half];
  return { text, width: 2 * half, middle: first > last ? 0 : clamp(0, first, last) };
}
