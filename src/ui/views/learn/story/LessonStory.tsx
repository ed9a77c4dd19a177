// The run's story in a lesson. A click on a line moves only the picture, so the list, the text and the answer stay.
import { CornerDownRight } from 'lucide-react';
import { type ReactNode, useCallback, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { t } from '../../../../translations/translate.ts';
import type { StoryRow } from '../../../../wording/story/episodeRows.ts';
import { session } from '../../../app/pageSession.ts';
import { endRewind, rewindToStep, selectRewoundFrom, usePageAtStop } from '../../../lessons/rewind.ts';
import { selectScenario } from '../../../store/selectors.ts';
import { usePage } from '../../../store/store.ts';
import { StoryList } from '../../../widgets/story/StoryList.tsx';
import { setupRemarks } from '../../../widgets/story/setupRemarks.ts';
import { episodeAt, questionNote, selectHasOnlyActions, storyTitle } from '../../../widgets/story/storyAtStop.ts';
import { useStorySource } from '../../../widgets/story/useStorySource.ts';
import './lessonStory.css';

/** `isOpen` counts only where the story has no column of its own. */
export default function LessonStory({ isOpen }: { readonly isOpen: boolean }): ReactNode {
  const left = usePage(selectRewoundFrom);
  const hasOnlyActions = usePage(selectHasOnlyActions);
  const stop = usePageAtStop(({ world }) => world?.director.stop);
  const question = stop?.action.do === 'question' && !hasOnlyActions ? stop : null;
  const notes = useMemo(() => (question ? [questionNote(question.step, question.at)] : []), [question]);
  const source = useStorySource(notes, left?.page);
  const { setup, title } = usePage(selectScenario);
  const [clicked, setClicked] = useState<StoryRow>();
  const chosen = usePage((page) =>
    left?.isByStory && page.step === (clicked?.target ?? clicked?.step) ? clicked : undefined,
  );
  const onJump = useCallback((row: StoryRow): void => {
    setClicked(row);
    if (row.step !== null) void rewindToStep(session, row.target ?? row.step);
  }, []);
  const frame = useRef<HTMLDivElement>(null);
  const isAnswered = question !== null && question.right !== null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a list that is closed can't be scrolled
  useLayoutEffect(() => {
    if (isAnswered && frame.current) scrollBackToQuestion(frame.current);
  }, [isAnswered, isOpen]);
  if (!source) return null;
  return (
    <div className={isOpen ? 'lesson-story open' : 'lesson-story'} id="lesson-story" ref={frame}>
      <h3>{storyTitle(hasOnlyActions)}</h3>
      <StoryList
        key={`${title} ${question?.step}`}
        {...{ source, hasOnlyActions, chosen, onJump }}
        remarks={setupRemarks(setup, source.bugTitle)}
        openAtFirst={question ? [episodeAt(source, question.step)] : []}
        stuck=""
        later={[]}
        isWhyApart
      >
        {left && (
          <button type="button" onClick={() => void endRewind(session)}>
            <CornerDownRight aria-hidden />
            {t`Back to the lesson`}
          </button>
        )}
      </StoryList>
    </div>
  );
}

/** The list follows its end, but what decides a question mostly comes right after it. */
function scrollBackToQuestion(frame: HTMLElement): void {
  const [list, mark] = [frame.querySelector('.story-list'), frame.querySelector('.story-note')];
  if (!list || !mark) return;
  const { top, height } = mark.getBoundingClientRect();
  list.scrollTop += top - height - list.getBoundingClientRect().top;
}
