// The Learn page: shows a lesson one sentence at a time, beside the cluster.

import type { MouseEvent } from 'react';
import { t } from '../../../translations/translate.ts';
import { Inspector, ViewSlot } from '../../lazy/LazyViews.tsx';
import { usePageAtStop } from '../../lessons/rewind.ts';
import { selectIsInPuzzle, selectSelection, selectWorld } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { LessonHeader } from './LessonHeader.tsx';
import { LessonPanel } from './LessonPanel.tsx';
import { LessonScene } from './LessonScene.tsx';
import { PuzzleScene } from './lazyPuzzle.ts';
import './learn.css';
import './learnGrid.css';

export default function Learn() {
  const world = usePage(selectWorld);
  const worldAtStop = usePageAtStop(selectWorld);
  const selection = usePage(selectSelection);
  const isInPuzzle = usePage(selectIsInPuzzle);
  const scene = world && <LessonScene world={world} />;
  return (
    <main className="page-main learn">
      <div className="learn-grid">
        <section
          className="lesson"
          aria-label={t`Lesson`}
          onClickCapture={isInPuzzle ? undefined : countDoubleClickOnce}
        >
          <LessonHeader />
          {worldAtStop && <LessonPanel world={worldAtStop} />}
          {selection && (
            <div className="lesson-selected">
              <ViewSlot name={t`What is selected`} view={Inspector} />
            </div>
          )}
        </section>
        {world && isInPuzzle ? <PuzzleScene world={world} fallback={scene} /> : scene}
      </div>
    </main>
  );
}

/** The second click would skip a text, or show an answer. Taps and further clicks count, for a reader in a hurry. */
function countDoubleClickOnce(click: MouseEvent): void {
  const isTap = click.nativeEvent instanceof PointerEvent && click.nativeEvent.pointerType === 'touch';
  if (click.detail === 2 && !isTap) click.stopPropagation();
}
