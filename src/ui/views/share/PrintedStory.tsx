// The list that a handout or a slide has for a stop with `show story`.
import type { ReactNode } from 'react';
import type { PageState } from '../../store/store.ts';
import { printedRows } from '../../widgets/story/printedRows.ts';
import { selectHasOnlyActions, storyTitle } from '../../widgets/story/storyAtStop.ts';

export async function printedStory(page: PageState): Promise<ReactNode> {
  const rows = await printedRows(page);
  return (
    <div className="paper-story">
      <b>{storyTitle(selectHasOnlyActions(page))}</b>
      {rows.map(({ kind, text, remark }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the rows never change
        <p key={i} className={`paper-${kind}`}>
          {text} {remark && <i>{remark}</i>}
        </p>
      ))}
    </div>
  );
}
