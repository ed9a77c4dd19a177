// Hides the story's rows that don't fit into the caption's cell. Their room depends on the window, the language and the
// texts around them, so it's measured.
import { type RefObject, useLayoutEffect, useRef } from 'react';
import { scrollHintHeight } from '../../../browser/moreBelow.ts';
import { fittingRows, type MeasuredRow } from './fittingRows.ts';

type Rank = MeasuredRow['rank'];

/** Returns a ref for the story, which must have one list item for each rank. */
export function useFittingRows(ranks: readonly Rank[]): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  const key = ranks.join();
  useLayoutEffect(() => {
    const story = ref.current;
    const cell = story?.closest<HTMLElement>('.caption');
    if (!story || !cell) return;
    const fit = (): void => hideOverflow(cell, story, key.split(',') as Rank[]);
    // Both report before the next paint, and the first also reports once at the start.
    const size = new ResizeObserver(fit);
    const texts = new MutationObserver(fit);
    size.observe(cell, { box: 'border-box' });
    texts.observe(cell, { subtree: true, childList: true, characterData: true });
    return () => {
      size.disconnect();
      texts.disconnect();
    };
  }, [key]);
  return ref;
}

function hideOverflow(cell: HTMLElement, story: HTMLElement, ranks: readonly Rank[]): void {
  const items = [...story.querySelectorAll('li')];
  for (const item of items) item.hidden = false;
  if (items.length < 2 || cell.scrollHeight <= cell.clientHeight) return;
  const rows = items.map((item, i) => ({
    item,
    height: item.getBoundingClientRect().height,
    rank: ranks[i] ?? 'minor',
  }));
  const storyEnd = story.getBoundingClientRect().bottom - cell.getBoundingClientRect().top + cell.scrollTop;
  const room = cell.clientHeight - storyEnd + rows.reduce((sum, { height }) => sum + height, 0);
  const below = cell.scrollHeight - storyEnd;
  const kept = fittingRows(rows, { major: room - Math.min(below, scrollHintHeight(cell)), minor: room - below });
  for (const row of rows) row.item.hidden = !kept.includes(row);
}
