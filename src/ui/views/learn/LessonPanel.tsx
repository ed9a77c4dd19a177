// Shows the lesson's current text, question or goal, and its navigation buttons.

import { useEffect, useLayoutEffect, useState } from 'react';
import { countStops } from '../../../model/scenario/director.ts';
import type { SolutionStep } from '../../../model/scenario/scenario.ts';
import { serversOf, type World } from '../../../model/world.ts';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import { scriptCaption } from '../../../wording/captions/scriptCaption.ts';
import { noBreakBeforeUnits } from '../../../wording/text/amounts.ts';
import { sentences } from '../../../wording/text/richText.ts';
import { useAnnouncement } from '../../announcer/announce.ts';
import { session } from '../../app/pageSession.ts';
import { focusSource } from '../../browser/focusSource.ts';
import { releaseFocus } from '../../browser/keepFocus.ts';
import { useSize } from '../../browser/useSize.ts';
import { lazyView } from '../../lazy/lazyView.ts';
import { selectCountedTry, selectIsAnswerRight, selectRightChoice, tryLabel } from '../../lessons/countedTry.ts';
import { useTouchWording } from '../../lessons/deviceWords.ts';
import { goalReachedDifferently } from '../../lessons/goalSolution.ts';
import {
  comingStop,
  isBetweenStops,
  type LessonPhase,
  type LessonState,
  lessonState,
  lessonText,
} from '../../lessons/lesson.ts';
import { useLessonAttempt } from '../../lessons/lessonAttempt.ts';
import { pressGoalButton } from '../../lessons/lessonControl.ts';
import { selectIsGraded, selectLessonHelp } from '../../lessons/lessonHelp.ts';
import { isPlainPicture } from '../../lessons/plainPicture.ts';
import { hasPendingReplayCommands, upcomingReplayGoalText } from '../../lessons/replay.ts';
import { usePageAtStop } from '../../lessons/rewind.ts';
import { selectIsGoalSolved } from '../../lessons/solvedGoal.ts';
import { useLessonScene } from '../../lessons/useLessonScene.ts';
import {
  selectIsInPuzzle,
  selectLastLessonCommand,
  selectPlaying,
  selectScenario,
  selectUserCommands,
} from '../../store/selectors.ts';
import { Button, TextButton } from '../../widgets/Button.tsx';
import { CaptionsEnded } from '../../widgets/CaptionsEnded.tsx';
import { LoadingCover } from '../../widgets/LoadingCover.tsx';
import { hideClippedSentences, Sentences } from '../../widgets/Sentences.tsx';
import { GoalHints, QuestionChoices } from './Choices.tsx';
import { GiveUp } from './GiveUp.tsx';
import { LessonControls } from './LessonControls.tsx';
import { LessonSentence } from './LessonSentence.tsx';
import { PuzzleBody } from './lazyPuzzle.ts';
import { StoryButton } from './story/StoryButton.tsx';
import { useLessonEffects } from './useLessonEffects.ts';
import { useLessonFocus } from './useLessonFocus.ts';
import { useSituation } from './useSituation.ts';
import './lesson.css';

const Happened = lazyView(() => import('./CurrentMilestone.tsx'));
const Ending = lazyView(() => import('./LessonEnding.tsx'));
const MeasurementOffer = lazyView(() => import('./MeasurementOffer.tsx'));
const Reward = lazyView(() => import('./RewardCard.tsx'));
const Story = lazyView(() => import('./story/LessonStory.tsx'));

/** In virtual ms. A correct action usually reaches the goal within this time, so a restart isn't suggested earlier. */
const GOAL_GRACE_MS = 600;

export function LessonPanel({ world }: { readonly world: World }) {
  const { script, title } = usePageAtStop(selectScenario);
  const playing = usePageAtStop(selectPlaying);
  const state = lessonState(world, countStops(script), usePageAtStop(selectIsGoalSolved));
  const { phase, stop } = state;
  useLessonEffects(world, state);
  useLessonFocus(state);
  const { ending } = useLessonAttempt(script);
  const { showsStory } = useLessonScene(world);
  // Where the story covers the text, the next text closes it.
  const [storyOpenAt, setStoryOpenAt] = useState<string | null>(null);
  const textKey = `${title} ${stop?.number} ${phase}`;
  const isStoryOpen = storyOpenAt === textKey;
  if (storyOpenAt !== null && !isStoryOpen) setStoryOpenAt(null);
  const forDevice = useTouchWording();
  // Otherwise a key press would give the last clicked server a focus ring, which looks like part of the lesson.
  useEffect(() => {
    const focused = document.activeElement;
    if (playing && focusSource() === 'pointer' && focused instanceof SVGElement) releaseFocus();
  }, [playing]);
  const lastTry = usePageAtStop(selectLastLessonCommand);
  const isWatching = usePageAtStop(hasPendingReplayCommands);
  const task = usePageAtStop(upcomingReplayGoalText);
  const { hints } = usePageAtStop(selectLessonHelp);
  const isOwnWay = usePageAtStop((page) => phase === 'reached' && !playing && goalReachedDifferently(page) !== null);
  const isGraded = usePageAtStop(selectIsGraded);
  const isInPuzzle = usePageAtStop(selectIsInPuzzle);
  const next = comingStop(state, script);
  // A pause on the way to a question keeps its text, because a caption of the cluster could answer it.
  const coming =
    playing || phase === 'solved' || (next?.do === 'question' && isBetweenStops(state, world)) ? next : null;
  const text = phase === 'free' ? scriptCaption(world) : scenarioText(lessonText(world.director, coming) ?? title);
  // Playback shows the text of the stop that it leads to. That text isn't true yet, so a label says so.
  const isAhead = coming !== null && text === scenarioText(coming.text);
  const isBetween = !playing && coming === null && isBetweenStops(state, world);
  const usesSituationText = isBetween || phase === 'left' || (phase === 'free' && scriptCaption(world) === null);
  const describeSituation = useSituation(world);
  const seen = usesSituationText ? describeSituation() : null;
  const tries = usePageAtStop(selectUserCommands).filter(
    ({ tick }) => tick >= (stop?.at ?? 0) && tick <= world.now,
  ).length;
  // The user is off track after waiting too long, asking for a hint, or giving more commands than the solution needs.
  const isOffTrack =
    lastTry !== undefined &&
    !isWatching &&
    (world.now > lastTry.tick + GOAL_GRACE_MS ||
      (hints > 0 && !playing) ||
      (stop?.action.do === 'goal' && tries > commandCount(stop.action.solution, world)));
  const goal = stop?.action.do === 'goal' ? stop.action : null;
  const ownText = text ?? scenarioText(title);
  const isGoalText = [goal, coming].some((action) => action?.do === 'goal' && scenarioText(action.text) === text);
  const taskLabel = usePageAtStop((page) => (playing ? null : tryLabel(page, phase)));
  const hasBroken = phase === 'reached' && !playing && goal?.reach.some(({ kind }) => kind === 'violation');
  const isMissed = phase === 'act' && isOffTrack && !isInPuzzle && world.step > (stop?.step ?? 0);
  const hasHadTry = usePageAtStop(selectCountedTry) !== null;
  const hasMissedAnswer = usePageAtStop((page) => selectRightChoice(page) !== null && !selectIsAnswerRight(page));
  useAnnouncement(
    isMissed &&
      (hasHadTry
        ? t`You can go on, or press “Start again”.`
        : t`The task isn’t done yet. You can go on, or press “Start again”.`),
  );
  if (state.isOver && ending !== null) {
    return <Ending kind={ending} fallback={<LoadingCover text={t`Loading…`} />} />;
  }
  if (isInPuzzle) {
    const goalText = (
      <>
        <div className="lesson-body">
          <LessonSentence text={text ?? ''} />
        </div>
        <LoadingCover text={t`Loading…`} />
      </>
    );
    return (
      <>
        <PuzzleBody world={world} fallback={goalText} />
        <LessonControls state={state} world={world} />
      </>
    );
  }
  return (
    <>
      <div className="lesson-body more-below">
        {/* Always rendered, so that the text below doesn't move. */}
        <p className="lesson-kind">
          {phase === 'free' && seen && !state.isOver ? (
            playing ? (
              '\u00a0'
            ) : (
              <Happened />
            )
          ) : isWatching ? (
            t`A replay of somebody’s moves`
          ) : isAhead ? (
            t`Coming up`
          ) : (
            (taskLabel ?? phaseLabel(isBetween ? { ...state, phase: 'left' } : state, playing))
          )}
        </p>
        <LessonSentence text={seen ? seen.title : isGoalText ? forDevice(ownText) : ownText} />
        {stop?.action.do === 'question' && phase !== 'left' && coming === null && (
          <QuestionChoices stop={stop} question={stop.action.text} choices={stop.action.choices} />
        )}
        {task && (
          <p className="lesson-note">{t`Somebody got the task “${scenarioText(task)}” The replay shows how they did it.`}</p>
        )}
        {goal?.button && phase === 'act' && (!isWatching || (isGraded && !hasHadTry)) && !(playing && lastTry) && (
          <Button className="solid lesson-action" data-focus-home onClick={() => void pressGoalButton()}>
            {scenarioText(goal.button)}
          </Button>
        )}
        {goal && phase === 'act' && <GoalHints hints={goal.hints.map((hint) => forDevice(scenarioText(hint)))} />}
        {isGraded && stop && stop.action.do !== 'stop' && phase !== 'left' && coming === null && (
          <GiveUp isQuestion={!goal} />
        )}
        {goal && hasBroken && <Reward isOwn={hints <= goal.hints.length} />}
        {phase === 'act' && lastTry && stop && world.step > stop.step && (isOffTrack || !isPlainPicture(world)) && (
          <p className="lesson-note">
            {sentences(
              describeSituation().title,
              isOffTrack &&
                (hasHadTry
                  ? t`You can go on, or take back what you’ve tried:`
                  : t`The task isn’t done yet. You can go on, or take back what you’ve tried:`),
            )}{' '}
            {isOffTrack && (
              <TextButton onClick={() => void session.seek({ step: stop.step })}>{t`Start again`}</TextButton>
            )}
          </p>
        )}
        {state.isOver && phase !== 'free' && !playing && <MeasurementOffer />}
        {isOwnWay && (
          <p className="lesson-note">{t`When you continue, the lesson uses its own solution, so the picture may change.`}</p>
        )}
        {phase === 'free' && <CaptionsEnded director={world.director} className="lesson-note" />}
        {seen && <Detail text={seen.detail} />}
        {phase === 'left' && (
          <p className="lesson-note lesson-left">{t`This is your own run now. The lesson waits where you left it.`}</p>
        )}
      </div>
      {showsStory && <Story isOpen={isStoryOpen} />}
      <LessonControls state={state} world={world}>
        {showsStory && (
          <StoryButton
            isOpen={isStoryOpen}
            isNeeded={phase === 'answered' && !playing && hasMissedAnswer}
            onToggle={() => setStoryOpenAt(isStoryOpen ? null : textKey)}
          />
        )}
      </LessonControls>
    </>
  );
}

/** Returns how many commands a user needs for the solution. A command for many servers counts once per server. */
function commandCount(solution: readonly SolutionStep[], world: World): number {
  const isForMany = ({ command }: SolutionStep) =>
    'nodes' in command && command.nodes?.some(({ kind }) => kind === 'servers' || kind === 'of');
  return solution.some(isForMany) ? serversOf(world).length : solution.length;
}

function phaseLabel({ phase, isOver }: LessonState, playing: boolean): string {
  if (phase === 'free') return isOver ? t`The end of the scenario` : '';
  if (playing && phase !== 'left' && phase !== 'act') return '';
  return phase === 'intro' || phase === 'read' || phase === 'solved' ? '' : t(PHASE_LABELS[phase]);
}

/** The label above the lesson's text in each phase. */
const PHASE_LABELS: Readonly<Record<Exclude<LessonPhase, 'free' | 'intro' | 'read' | 'solved'>, Untranslated>> = {
  ask: later`What do you think?`,
  answered: later`The answer [as to a question]`,
  act: later`Your turn`,
  reached: later`Done!`,
  left: later`What you see`,
};

/** Shows more details about the cluster's state, in as many whole sentences as fit. */
function Detail({ text }: { readonly text: string }) {
  const [room, { width, height }] = useSize<HTMLParagraphElement>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the text and the room decide how much can be seen
  useLayoutEffect(() => {
    if (room.current) hideClippedSentences(room.current, 0);
  }, [room, text, width, height]);
  return (
    <p className="lesson-note lesson-detail" ref={room}>
      <Sentences text={noBreakBeforeUnits(text)} />
    </p>
  );
}
