// The buttons that move forward and back through a lesson.
import { ArrowLeft, ArrowRight } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Command } from '../../../model/scenario/command.ts';
import { isGoalOpen } from '../../../model/scenario/director.ts';
import { isLiveGoal } from '../../../model/scenario/oneClick.ts';
import { hasCuts, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { session } from '../../app/pageSession.ts';
import { forwardButtonLabel, type LessonState } from '../../lessons/lesson.ts';
import { goBack, goForward, returnToScenario, selectIsHeldBack, showLessonStop } from '../../lessons/lessonControl.ts';
import { selectHintsPassed } from '../../lessons/lessonHelp.ts';
import { hasPendingReplayCommands, upcomingReplayGoalText } from '../../lessons/replay.ts';
import { usePageAtStop } from '../../lessons/rewind.ts';
import { selectIsInPuzzle, selectLastLessonCommand, selectPlaying, selectUserCommands } from '../../store/selectors.ts';
import { Button } from '../../widgets/Button.tsx';
import { LessonPause } from './LessonPause.tsx';
import { PuzzleLabel, PuzzlePause, PuzzleRestart } from './lazyPuzzle.ts';
import { StopDots } from './StopDots.tsx';
import { StopSlider } from './StopSlider.tsx';

interface Props {
  readonly state: LessonState;
  readonly world: World;
  /** Small buttons beside the dots. */
  readonly children?: ReactNode;
}

/** The buttons stay in the same place for every length of the lesson's text. */
export function LessonControls({ state, world, children }: Props) {
  const hints = usePageAtStop(selectHintsPassed);
  const playing = usePageAtStop(selectPlaying);
  const isHeldBack = usePageAtStop(selectIsHeldBack);
  const { phase, stop, total } = state;
  const isReplaying = usePageAtStop((page) =>
    phase === 'act' ? hasPendingReplayCommands(page) : upcomingReplayGoalText(page) !== null,
  );
  // At a question or a goal, the forward button gives the answer away, so it must not look like the thing to do.
  const isReadersTurn = phase === 'ask' || phase === 'act';
  const isWaiting = usePageAtStop(selectLastLessonCommand) === undefined && isLiveGoal(world.director);
  const isFirst = usePageAtStop(({ step, shownAt }) =>
    phase === 'free' ? shownAt === 0 : phase !== 'left' && stop?.number === 1 && (step <= stop.step || isWaiting),
  );
  const isInPuzzle = usePageAtStop(selectIsInPuzzle);
  const label = (of: 'back' | 'forward', usual: string): ReactNode =>
    isInPuzzle ? <PuzzleLabel world={world} of={of} usual={usual} fallback={usual} /> : usual;
  const replayLabel = playing ? t`Skip [as in a lesson]` : t`Watch the replay`;
  const usualLabel = isHeldBack ? t`Continue [as in a lesson]` : forwardButtonLabel(state, hints, playing);
  return (
    <footer className="lesson-controls">
      <StopDots total={total} current={stop?.number ?? 0} onPick={(number) => void showLessonStop(number)} />
      <div className="lesson-repairs">
        {phase === 'free' && <BackToScenario world={world} />}
        {phase !== 'solved' && <Repair world={world} />}
        {children}
      </div>
      <div className="lesson-buttons">
        <Button
          className="bare lesson-back"
          aria-label={isInPuzzle ? undefined : t`Back [as in a lesson]`}
          disabled={isFirst}
          onClick={() => void goBack()}
        >
          <ArrowLeft aria-hidden /> <span>{label('back', t`Back [as in a lesson]`)}</span>
        </Button>
        {isInPuzzle ? <PuzzleRestart world={world} /> : phase !== 'free' && !isWaiting && <StopSlider />}
        {isInPuzzle && <PuzzlePause world={world} />}
        <LessonPause state={state} />
        <Button
          className={`lesson-forward ${(isReadersTurn && !isReplaying) || playing ? '' : 'solid'}`}
          aria-disabled={isHeldBack || undefined}
          data-focus-home
          onClick={() => void goForward()}
        >
          <span>{label('forward', isReplaying ? replayLabel : usualLabel)}</span> <ArrowRight aria-hidden />
        </Button>
      </div>
    </footer>
  );
}

/** The commands that cut or repair the network. */
const NETWORK: readonly Command['type'][] = ['cut', 'partition', 'disconnect', 'heal', 'mend', 'connect'];

/** A button that heals the network. Hidden if the cut belongs to the lesson and the user isn't meant to change it. */
function Repair({ world }: { readonly world: World }) {
  const { stop, handStep } = world.director;
  const goal = stop?.action.do === 'goal' ? stop.action : null;
  const solution = goal?.solution ?? [];
  const isAboutNetwork = [...solution, ...usePageAtStop(selectUserCommands)].some(({ command }) =>
    NETWORK.includes(command.type),
  );
  const mayAct = handStep !== null || (isGoalOpen(world.director) && isAboutNetwork && !goal?.button);
  if (!mayAct || !hasCuts(world)) return null;
  return (
    <Button
      className="small lesson-repair"
      onClick={() => void session.perform({ type: 'heal' })}
    >{t`Repair the network`}</Button>
  );
}

/** A button that returns to the scenario's own run, because its captions stop after a user's command. */
function BackToScenario({ world: { director, script } }: { readonly world: World }) {
  const canUndo = usePageAtStop((page) => page.canUndo);
  if (director.handStep === null || !canUndo || !script.some(({ action }) => action.do === 'note')) return null;
  return (
    <Button className="small lesson-repair" onClick={() => void returnToScenario()}>{t`Back to the scenario`}</Button>
  );
}
