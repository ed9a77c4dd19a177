// The current action below the headline, for when the side column can't show it whole. A button opens the whole story in its place.
import { ChevronDown, ChevronUp } from 'lucide-react';
import { type ReactNode, useCallback } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../../translations/translate.ts';
import { stageBlock } from '../../../../wording/story/blocks.ts';
import { newestText, type StoryRow } from '../../../../wording/story/episodeRows.ts';
import { BackButton, BlockView, ReplayButton, WhyButton } from '../../../widgets/story/BlockView.tsx';
import { PlayStory } from '../../../widgets/story/PlayStory.tsx';
import { useStorySource } from '../../../widgets/story/useStorySource.ts';
import { storyVisit, visitRow } from '../../../widgets/story/visit.ts';
import './stageStory.css';

interface Props {
  /** The caption also says what is stuck, which takes the room of lesser lines. */
  readonly isStuck: boolean;
  readonly isOpen: boolean;
  readonly onOpen: (isOpen: boolean) => void;
}

export function StoryView({ isStuck, isOpen, onOpen }: Props): ReactNode {
  const visit = useStore(storyVisit);
  const shown = useStorySource();
  const isInBlock =
    visit !== null &&
    (visit.row.step ?? 0) >= (visit.origin.story?.step ?? 0) &&
    shown?.story.step === visit.origin.story?.step;
  const source = useStorySource(undefined, isInBlock ? visit.origin : undefined);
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
  const block = stageBlock(source, isStuck && (!isInBlock || !visit.origin.playing));
  if (block.actions.length === 0 && !visit) return null;
  const open = (): void => onOpen(true);
  const onVisit = (row: StoryRow): void => void visitRow(row);
  return (
    <div className="story short">
      <button type="button" className="story-newest" aria-expanded={false} onClick={open}>
        <span>{newestText(shown.story, shown.world) ?? block.actions.at(-1)?.text ?? t`The story`}</span>
        <ChevronDown aria-hidden />
      </button>
      <BlockView block={block} visited={visit?.row} onVisit={onVisit} isWhyApart>
        {visit && <WhyButton row={visit.row} />}
        {visit ? <BackButton to={visit.origin.shownAt} /> : <ReplayButton from={block.step} onClick={close} isIcon />}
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
    </div>
  );
}
