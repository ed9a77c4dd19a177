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
  for (const box of listScrollingBoxes(element)) {
    const part = element.getBoundingClientRect();
    const padding = readInsets(box, 'scroll-padding');
    const corner = box === document.documentElement ? { top: 0, left: 0 } : box.getBoundingClientRect();
    const top = corner.top + box.clientTop;
    const left = corner.left + box.clientLeft;
    box.scrollBy({
      top: scrollDistance(
        [part.top - margin.top, part.bottom + margin.bottom],
        [top + padding.top, top + box.clientHeight - padding.bottom],
        block,
      ),
      left: scrollDistance(
        [part.left - margin.left, part.right + margin.right],
        [left + padding.left, left + box.clientWidth - padding.right],
        inline,
      ),
    });
  }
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
