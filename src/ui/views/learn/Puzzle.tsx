// A puzzle in the lesson's player: its column, its picture, and its part of the buttons.

import { type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { World } from '../../../model/world.ts';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { t } from '../../../translations/translate.ts';
import { PictureText } from '../../lazy/LazyViews.tsx';
import { selectIsGraded } from '../../lessons/lessonHelp.ts';
import {
  chooseRun,
  selectNextMove,
  selectShowsSolution,
  startPuzzleAgain,
  tickOwnWins,
} from '../../lessons/puzzleControl.ts';
import { type PuzzleWin, pauseCorrectRun, reviewWin, winAt, winStore } from '../../lessons/puzzleWin.ts';
import { useLessonScene } from '../../lessons/useLessonScene.ts';
import { selectWorld } from '../../store/selectors.ts';
import { pageStore, StoreContext, usePage } from '../../store/store.ts';
import { Button } from '../../widgets/Button.tsx';
import { GoalHints } from './Choices.tsx';
import { GiveUp } from './GiveUp.tsx';
import { ScenePicture } from './LessonScene.tsx';
import { LessonSentence } from './LessonSentence.tsx';
import { PauseButton } from './PauseButton.tsx';
import { PuzzleHistory } from './PuzzleHistory.tsx';
import { PuzzleMoves } from './PuzzleMoves.tsx';
import { PuzzleNotice } from './PuzzleNotice.tsx';
import { PuzzleResult } from './PuzzleResult.tsx';
import { useIsCramped } from './useIsCramped.ts';
import './puzzle.css';

interface Props {
  readonly world: World;
}

const useWin = ({ director }: World): PuzzleWin => useStore(winStore, (win) => winAt(director.stop, win));

export function PuzzleBody({ world }: Props): ReactNode {
  const { stop } = world.director;
  const win = useWin(world);
  const isGraded = usePage(selectIsGraded);
  const showsSolution = usePage(selectShowsSolution);
  const body = useRef<HTMLDivElement>(null);
  useEffect(tickOwnWins, []);
  useEffect(() => {
    if (!stop?.isReached) return;
    void reviewWin(stop);
    body.current?.scrollTo(0, 0);
  }, [stop]);
  if (stop?.action.do !== 'goal' || !stop.action.puzzle) return null;
  const { text, hints, puzzle } = stop.action;
  const giveUp = isGraded && <GiveUp isQuestion={false} />;
  return (
    <div className="lesson-body more-below puzzle" data-won={stop.isReached || undefined} ref={body}>
      {stop.isReached ? (
        <>
          <PuzzleResult world={world} win={win} goal={text} because={puzzle.because} />
          {giveUp}
        </>
      ) : (
        <>
          <LessonSentence text={scenarioText(text)} />
          {!showsSolution && <GoalHints hints={hints.map((hint) => scenarioText(hint))} />}
          {giveUp}
          <PuzzleMoves world={world} puzzle={puzzle} />
          {!showsSolution && <PuzzleNotice world={world} />}
        </>
      )}
    </div>
  );
}

export function PuzzleScene({ world }: Props): ReactNode {
  const win = useWin(world);
  const store = win.correct ?? pageStore;
  const shown = useStore(store, selectWorld) ?? world;
  return (
    <>
      <StoreContext value={store}>
        <Picture key={`${win.correct === null}`} world={shown} isCorrectRun={win.correct !== null} />
      </StoreContext>
      <PuzzleHistory world={world} win={win} className="puzzle-history beside" isAnnounced />
    </>
  );
}

function Picture({ world, isCorrectRun }: Props & { readonly isCorrectRun: boolean }): ReactNode {
  const scene = useLessonScene(world);
  const isCramped = useIsCramped();
  return (
    <>
      <PictureText scene={scene} />
      {/* Inert, because an action on the correct run's stage would change the reader's run. */}
      <div className="puzzle-scene" inert={isCorrectRun}>
        <ScenePicture world={world} scene={scene} isCramped={isCramped} />
      </div>
    </>
  );
}

/** Pauses and resumes the replay on correct Raft. */
export function PuzzlePause({ world }: Props): ReactNode {
  const { correct, isExplained, isPaused } = useWin(world);
  if (!correct || isExplained) return null;
  return <PauseButton isPlaying={!isPaused} onToggle={isPaused ? () => void chooseRun('correct') : pauseCorrectRun} />;
}

export function PuzzleRestart({ world: { step, director } }: Props): ReactNode {
  return (
    <Button
      className="bare puzzle-restart"
      aria-disabled={step === director.stop?.step || undefined}
      onClick={() => void startPuzzleAgain()}
    >{t`Start again`}</Button>
  );
}

/** The text of the lesson's back or forward button. `usual` is its text outside a puzzle. */
export function PuzzleLabel(props: Props & { readonly of: 'back' | 'forward'; readonly usual: string }): ReactNode {
  const { world, of, usual } = props;
  const { review, problem, correct, isExplained } = useWin(world);
  const hasNextMove = usePage(selectNextMove) !== null;
  const { stop } = world.director;
  if (of === 'back') return correct || world.step === stop?.step ? usual : t`Undo`;
  if (!stop?.isReached) return hasNextMove ? t`Next move` : usual;
  const hasReplay = review ? review.replay !== null : problem === null && world.setup.bugs.length > 0;
  if (!hasReplay || isExplained) return usual;
  return correct ? t`Skip [as in a lesson]` : t`Try correct Raft`;
}
