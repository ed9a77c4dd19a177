// Where a menu opens, and how keys move through its items.
import type { Point, Size } from '../figures/geometry.ts';

/** Between a menu and the edges of the window, in px. */
const MARGIN = 8;

/**
 * The top left corner of a menu opened at `at`: to the right and below if there's room, and always inside the window. `aside`: how
 * far to the left and right something mustn't be covered.
 */
export function menuCorner(at: Point, menu: Size, view: Size, aside = 0): Point {
  return { x: along(at.x, menu.width, view.width, aside), y: along(at.y, menu.height, view.height, 0) };
}

function along(at: number, length: number, view: number, aside: number): number {
  const [before, after] = [at - aside - length, at + aside];
  const wanted = after + length + MARGIN <= view ? after : before >= MARGIN ? before : view - MARGIN - length;
  return Math.max(MARGIN, wanted);
}

/** The index of the item that a key moves to, from the current one (-1: none). Null if the key does nothing here. */
export function nextItem(key: string, current: number, labels: readonly string[]): number | null {
  const size = labels.length;
  if (size === 0) return null;
  switch (key) {
    case 'ArrowDown':
      return (current + 1) % size;
    case 'ArrowUp':
      return current <= 0 ? size - 1 : current - 1;
    case 'Home':
    case 'PageUp':
      return 0;
    case 'End':
    case 'PageDown':
      return size - 1;
    default:
      return key.length === 1 && key !== ' ' ? startingWith(key, current, labels) : null;
  }
}

function startingWith(letter: string, current: number, labels: readonly string[]): number | null {
  const wanted = letter.toLowerCase();
  for (let i = 1; i <= labels.length; i++) {
    const index = (current + i + labels.length) % labels.length;
    if (labels[index]?.toLowerCase().startsWith(wanted)) return index;
  }
  return null;
}
