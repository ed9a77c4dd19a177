// The current action below the headline, for when Story isn't shown. A button opens the whole story in its place.
import { ChevronDown, ChevronUp } from 'lucide-react';
import { type ReactNode, useCallback } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../../translations/translate.ts';
import { scriptCaption } from '../../../../wording/captions/scriptCaption.ts';
import { stageBlock } from '../../../../wording/story/blocks.ts';
import { newestText, type StoryRow } from '../../../../wording/story/episodeRows.ts';
import { outlineStore } from '../../../store/outline.ts';
import { BackButton, BlockView, ReplayButton, WhyButton } from '../../../widgets/story/BlockView.tsx';
import { useNotes } from '../../../widgets/story/Notes.tsx';
import { PlayStory } from '../../../widgets/story/PlayStory.tsx';
import { jumpToRow, rowJumpStore } from '../../../widgets/story/rowJump.ts';
import { moveBetweenRows } from '../../../widgets/story/rowKeys.ts';
import { useStorySource } from '../../../widgets/story/useStorySource.ts';
import './stageStory.css';

interface Props {
  /** The caption also says what is stuck, which takes the room of lesser lines. */
  readonly isStuck: boolean;
  readonly isOpen: boolean;
  readonly onOpen: (isOpen: boolean) => void;
}

export function StoryView({ isStuck, isOpen, onOpen }: Props): ReactNode {
  const jump = useStore(rowJumpStore);
  const shown = useStorySource();
  const isInBlock =
    jump !== null &&
    (jump.row.step ?? 0) >= (jump.origin.story?.step ?? 0) &&
    shown?.story.step === jump.origin.story?.step;
  const source = useStorySource(undefined, isInBlock ? jump.origin : undefined);
  const hasCaptions = useStore(outlineStore, (outline) => (outline?.captions.length ?? 0) > 1);
  const notes = useNotes();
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
  const above = [...notes, scriptCaption(shown.world) ?? ''];
  const told = stageBlock(source, isStuck && (!isInBlock || !jump.origin.playing), above);
  // The chosen line stays in sight, also at the step before it.
  const chosen = jump?.row.kind === 'line' ? jump.row : null;
  const block = chosen && !told.rows.some(({ key }) => key === chosen.key) ? { ...told, rows: [chosen] } : told;
  if (block.actions.length === 0 && !jump && !hasCaptions) return null;
  const open = (): void => onOpen(true);
  const onJump = (row: StoryRow): void => void jumpToRow(row);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it gets the keys of its buttons
    <div className="story short" onKeyDown={moveBetweenRows}>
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
    </div>
  );
}
