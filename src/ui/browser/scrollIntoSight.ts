// Scrolls the page's own boxes to show an element. `scrollIntoView` would also scroll a page that embeds ours, and the
// library compute-scroll-into-view ignores `scroll-padding`, which keeps rows from under sticky headings.

type Alignment = 'nearest' | 'start' | 'center';

/** A range along one axis, in the window's px. */
export type Span = readonly [start: number, end: number];

/** Returns how far a box must scroll to show `part` in `view`, by the rules of `scrollIntoView`. */
export function scrollDistance([start, end]: Span, [viewStart, viewEnd]: Span, alignment: Alignment): number {
  const toStart = start - viewStart;
  const toEnd = end - viewEnd;
  if (alignment !== 'nearest') return alignment === 'start' ? toStart : (toStart + toEnd) / 2;
  // The part is wholly in view, or fills it.
  if (toStart * toEnd <= 0) return 0;
  return Math.abs(toStart) < Math.abs(toEnd) ? toStart : toEnd;
}

/** Like `scrollIntoView`, with `scroll-margin` and `scroll-padding`. Both alignments are `nearest` by default. */
export function scrollIntoSight(
  element: Element | null | undefined,
  { block = 'nearest', inline = 'nearest' }: { readonly block?: Alignment; readonly inline?: Alignment } = {},
): void {
  if (!element || element.getClientRects().length === 0) return;
  const margin = readInsets(element, 'scroll-margin');
  const rect = element.getBoundingClientRect();
  let rows: Span = [rect.top - margin.top, rect.bottom + margin.bottom];
  let columns: Span = [rect.left - margin.left, rect.right + margin.right];
  for (const box of listScrollingBoxes(element)) {
    const padding = readInsets(box, 'scroll-padding');
    const corner = box === document.documentElement ? { top: 0, left: 0 } : box.getBoundingClientRect();
    const top = corner.top + box.clientTop;
    const left = corner.left + box.clientLeft;
    const { scrollTop, scrollLeft, clientHeight, clientWidth } = box;
    box.scrollBy({
      top: scrollDistance(rows, [top + padding.top, top + clientHeight - padding.bottom], block),
      left: scrollDistance(columns, [left + padding.left, left + clientWidth - padding.right], inline),
    });
    rows = shownPart(rows, box.scrollTop - scrollTop, [top, top + clientHeight]);
    columns = shownPart(columns, box.scrollLeft - scrollLeft, [left, left + clientWidth]);
  }
}

/** Returns what a box shows of a part after scrolling by `distance`. The boxes around it need to show only that. */
function shownPart([start, end]: Span, distance: number, [viewStart, viewEnd]: Span): Span {
  const shown: Span = [Math.max(start - distance, viewStart), Math.min(end - distance, viewEnd)];
  return shown[0] < shown[1] ? shown : [start - distance, end - distance];
}

function readInsets(element: Element, property: string): Record<'top' | 'right' | 'bottom' | 'left', number> {
  const style = getComputedStyle(element);
  const read = (side: string): number => Number.parseFloat(style.getPropertyValue(`${property}-${side}`)) || 0;
  return { top: read('top'), right: read('right'), bottom: read('bottom'), left: read('left') };
}

/** Lists the boxes whose scrolling moves an element, innermost first. The root element stands for the window. */
function listScrollingBoxes(element: Element): Element[] {
  const { position } = getComputedStyle(element);
  if (position === 'fixed') return [];
  const box = position === 'absolute' && element instanceof HTMLElement ? element.offsetParent : element.parentElement;
  if (!box || box === document.body) return [document.documentElement];
  const scrolls = /auto|scroll|hidden/.test(getComputedStyle(box).overflow);
  return [...(scrolls ? [box] : []), ...listScrollingBoxes(box)];
}
