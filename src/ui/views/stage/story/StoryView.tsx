// The current action below the headline, for when Story isn't shown. A button opens the whole story in its place.

import { ChevronDown, ChevronUp } from 'lucide-react';
import { type ReactNode, useCallback } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../../translations/translate.ts';
import { type StageBlock, stageBlock } from '../../../../wording/story/blocks.ts';
import { newestText, type StoryRow } from '../../../../wording/story/episodeRows.ts';
import { outlineStore } from '../../../store/outline.ts';
import { BackButton, BlockView, ReplayButton, WhyButton } from '../../../widgets/story/BlockView.tsx';
import { PlayStory } from '../../../widgets/story/PlayStory.tsx';
import { jumpToRow, rowJumpStore } from '../../../widgets/story/rowJump.ts';
import { moveBetweenRows } from '../../../widgets/story/rowKeys.ts';
import { useStorySource } from '../../../widgets/story/useStorySource.ts';
import { useFittingRows } from './useFittingRows.ts';
import './stageStory.css';

interface Props {
  readonly isOpen: boolean;
  readonly onOpen: (isOpen: boolean) => void;
}

export function StoryView({ isOpen, onOpen }: Props): ReactNode {
  const jump = useStore(rowJumpStore);
  const shown = useStorySource();
  const isInBlock =
    jump !== null &&
    (jump.row.step ?? 0) >= (jump.origin.story?.step ?? 0) &&
    shown?.story.step === jump.origin.story?.step;
  const source = useStorySource(undefined, isInBlock ? jump.origin : undefined);
  const hasCaptions = useStore(outlineStore, (outline) => (outline?.captions.length ?? 0) > 1);
  const close = useCallback(() => onOpen(false), [onOpen]);
  if (!shown || !source) return null;
  if (isOpen)
    return (
      <div className="story opened">
        <PlayStory onLeave={close} />
        <button type="button" className="story-close" aria-expanded onClick={close}>
          <span>{t`Close the story`}</span>
          <ChevronUp aria-hidden />
        </button>
      </div>
    );
  const told = stageBlock(source);
  // The chosen line stays in sight, also at the step before it.
  const chosen = jump?.row.kind === 'line' ? jump.row : null;
  const block = chosen && !told.rows.some(({ key }) => key === chosen.key) ? { ...told, rows: [chosen] } : told;
  if (block.actions.length === 0 && !jump && !hasCaptions) return null;
  const open = (): void => onOpen(true);
  const onJump = (row: StoryRow): void => void jumpToRow(row);
  return (
    <FittedStory block={block} chosen={jump?.row}>
      <button type="button" className="story-newest" aria-expanded={false} onClick={open}>
        <span>
          {chosen?.text ?? newestText(shown.story, shown.world) ?? block.actions.at(-1)?.text ?? t`The story`}
        </span>
        <ChevronDown aria-hidden />
      </button>
      <BlockView block={block} chosen={jump?.row} onJump={onJump} isWhyApart>
        {jump && <WhyButton row={jump.row} />}
        {jump ? <BackButton to={jump.origin.shownAt} /> : <ReplayButton from={block.step} onClick={close} isIcon />}
        <button
          type="button"
          className="story-open"
          aria-label={t`The whole story`}
          title={t`The whole story`}
          aria-expanded={false}
          onClick={open}
        >
          <ChevronDown aria-hidden />
        </button>
      </BlockView>
    </FittedStory>
  );
}

interface FittedStoryProps {
  readonly block: StageBlock;
  readonly chosen: StoryRow | undefined;
  readonly children: ReactNode;
}

function FittedStory({ block, chosen, children }: FittedStoryProps): ReactNode {
  const ref = useFittingRows(
    block.rows.map(({ key, step }) => {
      if (key === chosen?.key) return 'chosen';
      if (block.major.includes(key)) return 'major';
      return step === null ? 'future' : 'minor';
    }),
  );
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it gets the keys of its buttons
    <div className="story short" ref={ref} onKeyDown={moveBetweenRows}>
      {children}
    </div>
  );
}
