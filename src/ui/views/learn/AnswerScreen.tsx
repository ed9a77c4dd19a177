// An answer in the layout of a lesson. The picture is that of the store in `StoreContext`.

import { ArrowLeft, ArrowRight } from 'lucide-react';
import { memo, type ReactNode } from 'react';
import type { Answer, AnswerClip } from '../../../faq/answer.ts';
import { t } from '../../../translations/translate.ts';
import { useAnnouncement } from '../../announcer/announce.ts';
import { usePageTitle } from '../../announcer/pageTitle.ts';
import { AnswerLinks, AnswerText, BugNote } from '../../answers/AnswerParts.tsx';
import { PictureText } from '../../lazy/LazyViews.tsx';
import type { LessonSceneSpec } from '../../lessons/sceneSpec.ts';
import { selectWorld } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { Button } from '../../widgets/Button.tsx';
import { ScenePicture } from './LessonScene.tsx';
import { LessonSentence } from './LessonSentence.tsx';
import { MotionSlider } from './MotionSlider.tsx';
import { PauseButton } from './PauseButton.tsx';
import { StopDots } from './StopDots.tsx';
import { useIsCramped } from './useIsCramped.ts';
import './learn.css';
import './learnGrid.css';
import './lesson.css';
import './answerScreen.css';

interface AnswerFrame {
  readonly scene: LessonSceneSpec;
  /** The index of the stop that is shown or coming up. */
  readonly stop: number;
  readonly isAtStop: boolean;
  /** From 0 at the cause to 1 at the result. */
  readonly share: number;
  readonly isPlaying: boolean;
}

interface Props {
  readonly answer: Answer;
  /** Null until the clip has loaded. `problem` says why it can't. */
  readonly frame: AnswerFrame | null;
  readonly problem: string | null;
  readonly onDrag: (share: number) => void;
  readonly onStop: (index: number) => void;
  readonly onToggle: () => void;
  /** Null leaves the button out. */
  readonly onBack: (() => void) | null;
  readonly onTry: (() => void) | null;
}

const SLIDER_STEPS = 400;

export function AnswerScreen({ answer, frame, problem, onDrag, onStop, onToggle, onBack, onTry }: Props): ReactNode {
  const { clip } = answer;
  const { stop = 0, isAtStop = false, share = 0, isPlaying = false } = frame ?? {};
  usePageTitle(answer.question);
  useAnnouncement(problem ?? (frame?.isAtStop && clip?.stops[frame.stop]?.line));
  return (
    <main className={`page-main learn answer${clip ? '' : ' text-only'}`} data-question={answer.id}>
      <div className="learn-grid">
        <section className="lesson" aria-label={t`The answer [as to a question]`} tabIndex={-1}>
          <div className="answer-body">
            <h2>{answer.question}</h2>
            <AnswerText answer={answer} />
            <AnswerLinks answer={answer} />
          </div>
          {clip && <Line {...{ clip, stop, isAtStop, onStop }} />}
          <footer className="lesson-controls">
            <div className="lesson-buttons">
              {onBack && (
                <Button className="bare lesson-back" aria-label={t`Back to where you were`} onClick={onBack}>
                  <ArrowLeft aria-hidden /> <span>{t`Back [as to a page]`}</span>
                </Button>
              )}
              {clip && (
                <MotionSlider
                  value={Math.round(share * SLIDER_STEPS)}
                  length={SLIDER_STEPS}
                  valueText={`${Math.round(share * 100)} %`}
                  onDrag={(value) => onDrag(value / SLIDER_STEPS)}
                />
              )}
              {clip && <PauseButton isPlaying={isPlaying} isAtEnd={share >= 1} onToggle={onToggle} />}
              {clip && onTry && (
                <Button className="solid lesson-forward" aria-disabled={!frame} onClick={onTry}>
                  {t`Try it yourself`} <ArrowRight aria-hidden />
                </Button>
              )}
            </div>
          </footer>
        </section>
        {clip && <BugNote bugs={clip.bugs} />}
        {problem && <p className="empty">{problem}</p>}
        {frame && <Picture scene={frame.scene} />}
      </div>
    </main>
  );
}

type LineProps = { readonly clip: AnswerClip } & Pick<AnswerFrame, 'stop' | 'isAtStop'> & Pick<Props, 'onStop'>;

/** On the way to a stop, its line isn't true yet, so a label says so. */
const Line = memo(function Line({ clip: { stops }, stop, isAtStop, onStop }: LineProps): ReactNode {
  return (
    <div className="answer-line" data-stop={isAtStop ? stop + 1 : undefined}>
      <div className="answer-rule">
        {!isAtStop && t`Coming up`}
        <hr />
        {stops.length > 1 && (
          <StopDots total={stops.length} current={stop + 1} onPick={(number) => onStop(number - 1)} />
        )}
      </div>
      <LessonSentence text={stops[stop]?.line ?? ''} />
      {stops.map(({ line }) => (
        <div key={line} className="lesson-text answer-spacer" data-text={line} />
      ))}
    </div>
  );
});

/** It's inert, because the menus and gestures of its views act on the reader's own run. */
const Picture = memo(function Picture({ scene }: Pick<AnswerFrame, 'scene'>): ReactNode {
  const world = usePage(selectWorld);
  const isCramped = useIsCramped();
  return (
    <>
      <PictureText scene={scene} />
      <div className="answer-picture">
        {world && <ScenePicture world={world} scene={scene} isCramped={isCramped} isInert />}
      </div>
    </>
  );
});
