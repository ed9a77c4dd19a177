// The whole story: how the run was set up, its earlier actions, the current one in full, and dimmed those that come later.

import { ChevronDown, ChevronRight } from 'lucide-react';
import { memo, type ReactNode, useCallback, useMemo, useState } from 'react';
import type { StepIndex } from '../../../model/base/ids.ts';
import { totalTimes } from '../../../model/story.ts';
import { t } from '../../../translations/translate.ts';
import { actionsBlock, type StoryBlock, type StorySource } from '../../../wording/story/blocks.ts';
import type { StoryRow } from '../../../wording/story/episodeRows.ts';
import { currentSection, earlierSections, type Headings, NO_HEADINGS } from '../../../wording/story/headings.ts';
import { noBreakBeforeUnits } from '../../../wording/text/amounts.ts';
import { restFocusOn } from '../../browser/keepFocus.ts';
import { BlockView, type RowControls } from './BlockView.tsx';
import { moveBetweenRows } from './rowKeys.ts';
import { useFollowedEnd } from './useFollowedEnd.ts';

/** So many earlier blocks are listed at first, and so many more at each click. */
export const LISTED_BLOCKS = 30;

interface Props extends RowControls {
  readonly source: StorySource;
  readonly headings?: Headings;
  /** The run's bugs and unusual settings. */
  readonly remarks: readonly string[];
  /** What a pause adds. */
  readonly stuck: string;
  readonly later: readonly StoryRow[];
  /** Nothing that has followed an action is told. */
  readonly hasOnlyActions?: boolean;
  /** The steps of the earlier blocks that are open at first. */
  readonly openAtFirst?: readonly StepIndex[];
  /** The buttons below the list. */
  readonly children: ReactNode;
}

export function StoryList(props: Props): ReactNode {
  const {
    source,
    headings = NO_HEADINGS,
    remarks,
    stuck,
    later,
    hasOnlyActions,
    openAtFirst,
    children,
    onJump: jumpTo,
    ...marks
  } = props;
  const [opened, setOpened] = useState<ReadonlySet<StepIndex>>(new Set(openAtFirst));
  const [limit, setLimit] = useState(LISTED_BLOCKS);
  const { story, episodes, notes, isFromSender, bugTitle } = source;
  const news = totalTimes(story.outcomes.filter((outcome) => 'home' in outcome || 'isEarlier' in outcome));
  const current = useMemo(
    () => (hasOnlyActions ? { ...actionsBlock(source), step: 0 } : currentSection(source, headings, LISTED_BLOCKS)),
    [source, headings, hasOnlyActions],
  );
  // A further request changes no earlier block, and a script can send thousands.
  const otherActions = story.actions.filter(({ op }) => op === null).length;
  // biome-ignore lint/correctness/useExhaustiveDependencies: of all that happens, only such an action, an answer or a moved outcome changes an earlier block
  const earlier = useMemo(
    () => (hasOnlyActions ? [] : earlierSections(source, headings, opened, limit)),
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- the same
    [
      episodes,
      story.step,
      current.step,
      headings,
      otherActions,
      news,
      notes,
      isFromSender,
      bugTitle,
      opened,
      limit,
      hasOnlyActions,
    ],
  );
  const words = [
    story.step,
    earlier.length,
    later.length,
    ...remarks,
    stuck,
    ...[...current.actions, ...current.rows].map(({ text }) => text),
  ];
  const { list, end, onScroll, stopFollowing, startFollowing } = useFollowedEnd(words.join());
  const onJump = useCallback(
    (row: StoryRow): void => {
      if (row.kind === 'caption') {
        // The caption becomes the current block, and its button is made anew there.
        restFocusOn(list.current);
        startFollowing();
      }
      jumpTo(row);
    },
    [jumpTo, list, startFollowing],
  );
  const controls = { ...marks, onJump };
  const folds = useMemo(
    (): Folds => ({
      onToggle(step) {
        stopFollowing();
        setOpened((old) => new Set(old.has(step) ? [...old].filter((one) => one !== step) : [...old, step]));
      },
      onMore() {
        stopFollowing();
        setLimit((old) => old + LISTED_BLOCKS);
      },
    }),
    [stopFollowing],
  );
  const isEmpty = earlier.length + current.actions.length + current.rows.length + later.length === 0;
  return (
    <div className="story whole">
      <section
        className="story-list more-below"
        aria-label={t`The story`}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
        tabIndex={0}
        ref={list}
        onScroll={onScroll}
        onKeyDown={moveBetweenRows}
      >
        {remarks.map((remark) => (
          <p key={remark} className="story-remark">
            {remark}
          </p>
        ))}
        <Earlier blocks={earlier} {...folds} {...controls} />
        <div className={current.actions[0]?.kind === 'caption' ? 'story-current headed' : 'story-current'} ref={end}>
          {isEmpty && <p className="story-remark">{t`Each action, and what follows it, is told here.`}</p>}
          <BlockView block={current} {...controls} />
          {stuck && <p className="stuck">{noBreakBeforeUnits(stuck)}</p>}
        </div>
        {later.length > 0 && (
          <section className="story-later" aria-label={t`Later actions`}>
            <BlockView block={{ actions: later, rows: [] }} {...controls} />
          </section>
        )}
      </section>
      <div className="story-buttons">{children}</div>
    </div>
  );
}

interface Folds {
  readonly onToggle: (step: StepIndex) => void;
  readonly onMore: () => void;
}

const Earlier = memo(function Earlier(
  props: Folds & RowControls & { readonly blocks: readonly StoryBlock[] },
): ReactNode {
  const { blocks, onToggle, onMore, ...controls } = props;
  return blocks.map((block) => {
    const { step, isOpen, skips: n } = block;
    const label = isOpen ? t`Tell less of this` : t`Tell all of this`;
    return (
      <div key={step} className="story-earlier">
        {n > 0 && (
          <button type="button" className="story-more" tabIndex={-1} onClick={onMore}>{t`${n} earlier…`}</button>
        )}
        <BlockView block={block} {...controls}>
          {isOpen !== null && (
            <button
              type="button"
              tabIndex={-1}
              aria-expanded={isOpen}
              aria-label={label}
              title={label}
              onClick={() => onToggle(step)}
            >
              {isOpen ? <ChevronDown aria-hidden /> : <ChevronRight aria-hidden />}
            </button>
          )}
        </BlockView>
      </div>
    );
  });
});
