// Scrolls a sheet's column of text. Unlike `scrollIntoSight`, it never scrolls the drawing away on a phone.

/** Brings a part of the column into view, with its beginning if it's too high. `marginPx` stays free below it. */
export function scrollInColumn(part: HTMLElement | null, marginPx = 0): void {
  const column = part?.closest('.drawn-text');
  if (!part || !column) return;
  const toShowEnd = part.offsetTop + part.offsetHeight + marginPx - column.clientHeight;
  column.scrollTop = Math.min(part.offsetTop, Math.max(column.scrollTop, toShowEnd));
}
