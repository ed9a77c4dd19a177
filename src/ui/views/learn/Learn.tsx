// The Learn page: shows a lesson one sentence at a time, beside the cluster.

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
        {/* A second click on Continue would skip a text, or show an answer. */}
        <section className="lesson" aria-label={t`Lesson`} data-once={!isInPuzzle || undefined}>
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
