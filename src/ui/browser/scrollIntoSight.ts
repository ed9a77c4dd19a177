// Scrolls the page's own boxes to show an element. `scrollIntoView` would also scroll a page that embeds ours.
import { compute } from 'compute-scroll-into-view';

/** Like `scrollIntoView`, with `scroll-margin` and `scroll-padding`. Both alignments are `nearest` by default. */
export function scrollIntoSight(
  element: Element | null | undefined,
  { block = 'nearest', inline = 'nearest' }: Pick<ScrollIntoViewOptions, 'block' | 'inline'> = {},
): void {
  if (!element || element.getClientRects().length === 0) return;
  for (const { el, top, left } of compute(element, { block, inline }))
    if (el.ownerDocument === document) el.scrollTo({ top, left });
}
