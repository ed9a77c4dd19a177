// The caption, the alarms and the story on the stage. The caption is the scenario's own text, or a generated description.

import { memo, type ReactNode, type Ref, useLayoutEffect, useRef, useState } from 'react';
import type { World } from '../../../model/world.ts';
import { spaceBetween } from '../../../translations/spacing.ts';
import { t } from '../../../translations/translate.ts';
import { scriptCaption } from '../../../wording/captions/scriptCaption.ts';
import { noBreakBeforeUnits } from '../../../wording/text/amounts.ts';
import { ONE_PANEL_QUERY, useMedia } from '../../browser/useMedia.ts';
import { selectWorld } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { isStoryShown } from '../../store/storyPlace.ts';
import { useThrottled } from '../../store/throttle.ts';
import { CaptionsEnded } from '../../widgets/CaptionsEnded.tsx';
import { Notes, useNotes } from '../../widgets/story/Notes.tsx';
import { Alarm, Alarms, RuleChanges } from './Alarms.tsx';
import { StoryView } from './story/StoryView.tsx';
import { useHeadline } from './useHeadline.ts';
import './caption.css';

interface Props {
  /** Gets the list in which the drawing writes the verdicts that have no room on the ring. */
  readonly verdictListRef: Ref<HTMLUListElement>;
}

export const Caption = memo(function Caption(props: Props): ReactNode {
  const world = useThrottled('caption', selectWorld);
  return world && <CaptionOf world={world} {...props} />;
});

/** If the caption tells of a broken invariant, its alarm is the headline. */
function CaptionOf({ world, verdictListRef }: Props & { readonly world: World }): ReactNode {
  const { title, detail, violation, stuck } = useHeadline(world);
  const notes = useNotes();
  const isPhone = useMedia(ONE_PANEL_QUERY);
  const tellsStory = usePage((state) => !isStoryShown(state, isPhone));
  const [wantsOpen, setOpen] = useState(false);
  const isOpen = wantsOpen && tellsStory;
  const cell = useRef<HTMLElement>(null);
  const isScrolled = useRef(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new text is read from its start
  useLayoutEffect(() => {
    // Scrolling forces a layout, even if nothing moves.
    if (isScrolled.current) cell.current?.scrollTo(0, 0);
  }, [title, notes]);
  return (
    <section
      className={isOpen ? 'caption more-below open' : 'caption more-below'}
      aria-label={t`What is happening`}
      ref={cell}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
      tabIndex={0}
      onScroll={({ currentTarget }) => {
        isScrolled.current = currentTarget.scrollTop > 0;
      }}
    >
      <div className={scriptCaption(world) === null ? 'caption-text' : 'caption-text authored'}>
        {violation && <Alarm violation={violation} />}
        {title && !violation && <h2>{noBreakBeforeUnits(title) + spaceBetween(title, ' ', detail)}</h2>}
        <Alarms violations={violation ? [] : world.ghost.violations} step={world.step} />
        {notes.length > 0 && <Notes texts={notes} />}
        {detail && <p className={title ? 'reason' : 'lead'}>{noBreakBeforeUnits(detail)}</p>}
        <RuleChanges processes={world.nodes.filter((node) => 'bugs' in node)} />
        <CaptionsEnded director={world.director} className="replaced-rule" />
        {tellsStory && <StoryView isOpen={isOpen} onOpen={setOpen} />}
        {stuck && tellsStory && <p className="stuck">{noBreakBeforeUnits(stuck)}</p>}
        {/* Screen readers get these texts from the drawing. */}
        <ul className="verdict-list" ref={verdictListRef} aria-hidden />
      </div>
    </section>
  );
}
