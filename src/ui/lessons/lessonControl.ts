// The reader's controls in a lesson: forward, back, answer, hint, and return after an experiment.

import type { NodeId, StepIndex } from '../../model/base/ids.ts';
import { countStops, isGoalOpen } from '../../model/scenario/director.ts';
import { commandOfClick, isLiveGoal } from '../../model/scenario/oneClick.ts';
import type { Cursor, Scenario } from '../../model/scenario/scenario.ts';
import { LESSON_STOP_KINDS, type MilestoneKind } from '../../model/timeline.ts';
import { serversOf } from '../../model/world.ts';
import { isForStudents } from '../../scenario/forStudents.ts';
import { mayAutoplay, session } from '../app/pageSession.ts';
import { prefersReducedMotion } from '../browser/useMedia.ts';
import { firstStopBetween, isRepeatedViolation } from '../session/playbackStops.ts';
import { isEmbedded } from '../store/embedded.ts';
import { selectIsInPuzzle, selectLastLessonCommand, selectOpeningStep } from '../store/selectors.ts';
import { NO_LESSON_HELP, type PageState, pageStore } from '../store/store.ts';
import { setSelection } from '../store/view.ts';
import { goalReachedDifferently, replayGoalSolution } from './goalSolution.ts';
import {
  comingStop,
  LESSON_WAIT_KINDS,
  type LessonState,
  lessonState,
  presentationPauseKinds,
  previousMilestoneStep,
} from './lesson.ts';
import { lessonAttemptOf, showLessonEnding } from './lessonAttempt.ts';
import { selectHintsPassed, selectIsGraded, selectIsLecture, selectLessonHelp, updateHelp } from './lessonHelp.ts';
import { asOutsideMove } from './outsideMove.ts';
import { hasPendingReplayCommands, upcomingReplayGoalText } from './replay.ts';
import { endRewind, selectRewoundFrom } from './rewind.ts';
import { movesSinceStop, selectIsGoalSolved } from './solvedGoal.ts';

const { getState, setState } = pageStore;

const LESSON_PAUSE_KINDS: readonly MilestoneKind[] = [...LESSON_WAIT_KINDS, 'end'];

/** The start of a run, with its first caption. */
function startCursor(): Cursor {
  const step = selectOpeningStep(getState());
  return step > 0 ? { step } : { tick: 0 };
}

/** Null while another run loads. A press would be judged by the lesson shown, but act on the one that comes. */
function currentLessonState(): LessonState | null {
  if (session.isLoading()) return null;
  const { world, scenario } = getState();
  return world && lessonState(world, countStops(scenario.script), selectIsGoalSolved(getState()));
}

const isRewound = (): boolean => getState().rewoundFrom !== null;

const isInPuzzle = (): boolean =>
  selectIsInPuzzle(getState()) && !(currentLessonState()?.isOver && lessonAttemptOf(getState().scenario.script).ending);

/** Whether only giving up leads on: at a question or goal that counts, without a choice and with no hint left. */
export function selectIsHeldBack(state: PageState): boolean {
  if (!state.world || !selectIsGraded(state)) return false;
  const { phase, stop } = lessonState(state.world, countStops(state.scenario.script), selectIsGoalSolved(state));
  const { choice } = selectLessonHelp(state);
  if (phase === 'ask') return choice === null;
  return (
    phase === 'act' &&
    stop?.action.do === 'goal' &&
    selectHintsPassed(state) === stop.action.hints.length &&
    !hasPendingReplayCommands(state)
  );
}

/** The last press of the forward button in a graded lesson. */
let lastPress: Promise<void> = Promise.resolve();

/** Handles the lesson's forward button. It never gives up a question or goal that counts. */
export function goForward(): Promise<void> {
  if (!selectIsGraded(getState()) || countStops(getState().scenario.script) === 0) return goOnOrGiveUp();
  // A second press waits for the first and for the engine, or it would be judged by the stop before.
  const press = async () => {
    if (isRewound()) await endRewind(session);
    while (session.settled()) await session.settled();
    if (!selectIsHeldBack(getState())) await goOnOrGiveUp();
  };
  lastPress = lastPress.then(press, press);
  return lastPress;
}

/** Plays to the next stop, or jumps there if the run is already playing. This shows an open question's answer, or a goal's help. */
export async function goOnOrGiveUp(): Promise<void> {
  if (isRewound()) await endRewind(session);
  const state = currentLessonState();
  if (state === null) return;
  const { phase, stop, isOver } = state;
  setSelection(null); // the inspector would cover the next text or hint
  if (isInPuzzle() && (await (await import('./puzzleControl.ts')).forwardInPuzzle())) return;
  if (phase === 'left') return returnToLesson();
  if (phase === 'free') return isOver ? session.seek(startCursor()) : playOrJumpTo(eventsToShow(true));
  if (phase === 'solved') return getState().playing ? session.skipSolvedGoal() : session.playSolvedGoal();
  if (phase === 'act' && stop?.action.do === 'goal' && !hasPendingReplayCommands(getState()))
    return showHelp(stop.action.hints.length, stop.step);
  if (isOver) return leaveLesson('openNextLesson');
  if (getState().playing) return session.jump(LESSON_PAUSE_KINDS, true);
  // In a replay, skip the pause at the goal, because the viewer has nothing to do there.
  if (upcomingReplayGoalText(getState()) !== null) await session.jump(['goal'], true);
  const goal = goalReachedDifferently(getState());
  if (goal) await asOutsideMove(pageStore, () => replayGoalSolution(session, goal));
  await playToNextStop();
}

/** With reduced motion, the picture goes there at once, and the slider shows the way. */
async function playToNextStop(): Promise<void> {
  if (prefersReducedMotion()) await session.jump(LESSON_PAUSE_KINDS, true);
  else session.play();
}

/** Plays to the next milestone of these kinds, or jumps there if the run is already playing. */
async function playOrJumpTo(places: readonly MilestoneKind[]): Promise<void> {
  if (!getState().playing) return session.playUntil(places);
  const from = getState().step;
  await session.jump(places, true);
  // If the jump ended at a repeated violation, keep playing, as normal playback would.
  const { milestones, step } = getState();
  const isAtRepeat = step > from && milestones.some((one) => one.step === step && isRepeatedViolation(one, milestones));
  if (isAtRepeat && !firstStopBetween(milestones, places, from, step)) session.playUntil(places);
}

/** Returns the milestone kinds to pause at in a run that isn't a lesson. */
function eventsToShow(forward: boolean): readonly MilestoneKind[] {
  const { world, scenario, milestones, step } = getState();
  // When replaying a run with user commands, the captions end at the first user command.
  const next = milestones.find((one) => one.step > step && (one.by === 'hand' || one.kind === 'note'));
  if (forward && next?.by === 'hand') return [next.kind];
  return world ? presentationPauseKinds(scenario.script, world.director, forward) : [];
}

/** Handles the space bar: continues a lesson, or pauses an ordinary scenario that is playing. */
export function goForwardOrPause(): Promise<void> | void {
  return currentLessonState()?.phase === 'free' && getState().playing ? session.togglePlay() : goForward();
}

/** Jumps back to the previous lesson stop or caption. */
export async function goBack(): Promise<void> {
  if (isRewound()) await endRewind(session);
  const state = currentLessonState();
  if (state === null) return;
  if (state.phase === 'left') return returnToLesson();
  if (isInPuzzle() && (await (await import('./puzzleControl.ts')).backInPuzzle())) return;
  const { step, milestones, scenario } = getState();
  if (state.phase === 'intro' && selectIsLecture(getState()) && !isEmbedded) return leaveLesson('openPreviousLesson');
  if (state.isOver && lessonAttemptOf(scenario.script).ending !== null) return showLessonEnding(scenario.script, null);
  const opening = selectOpeningStep(getState());
  if (state.phase !== 'free')
    return session.seek({ step: Math.max(opening, previousMilestoneStep(LESSON_STOP_KINDS, step, milestones)) });
  const halts = milestones.filter((one) => !isRepeatedViolation(one, milestones));
  const before = previousMilestoneStep(eventsToShow(false), step, halts);
  await session.seek(before > opening ? { step: before } : startCursor());
}

async function leaveLesson(way: 'openNextLesson' | 'openPreviousLesson'): Promise<void> {
  const { scenario } = getState();
  const lessons = await import('./openLesson.ts');
  // An earlier press may have opened that lesson meanwhile, and this one mustn't skip it.
  if (getState().scenario.script === scenario.script && !session.isLoading()) await lessons[way]();
}

/** Limits a stop's number to a student's first open task, because later stops give its answer away. */
async function allowedStop(wanted: number): Promise<number> {
  const [open] = isForStudents(getState().scenario) ? (await import('./firstTries.ts')).openTasks(getState()) : [];
  return Math.min(wanted, open?.stop ?? wanted);
}

/** Goes to the lesson stop with this 1-based number, and runs the simulation further if needed. */
export async function showLessonStop(wanted: number): Promise<void> {
  if (session.isLoading()) return;
  await session.skipSolvedGoal(); // so that the goal counts
  const number = await allowedStop(wanted);
  setSelection(null); // the inspector would cover the text
  setState({ rewoundFrom: null });
  if (currentLessonState()?.phase === 'left') await returnToScenario();
  await session.seekStop(number);
}

/** Reloads the lesson without user commands, and goes to the stop with this number. */
export async function restartLesson(number = 1): Promise<void> {
  const { reparse } = await import('../../scenario/sourceText.ts');
  const cursor = { stop: await allowedStop(number) };
  const { scenario, preset, isPreview } = getState();
  const read = reparse(scenario);
  if (!read.ok) return;
  setState({ lessonHelp: NO_LESSON_HELP });
  await session.load(read.scenario, { preset, isPreview, cursor, keepsUrl: true });
}

/** Records the reader's choice and plays the run, which shows the right answer. */
export async function answerQuestion(choice: number): Promise<void> {
  if (isRewound()) await endRewind(session);
  if (session.isLoading()) return;
  updateHelp({ choice });
  setSelection(null);
  if (!getState().playing) await playToNextStop();
}

/** Starts playback if the lesson waits at a one-click first goal. Does nothing if the reader has gone on meanwhile. */
export async function autoplayLiveGoal(scenario: Scenario): Promise<void> {
  await session.settled();
  const { world, scenario: shown } = getState();
  const isThere = shown === scenario && world !== null && isLiveGoal(world.director);
  // After Back, the reader's earlier move lies ahead, and playback would repeat it unasked.
  const hasOwnMove = selectLastLessonCommand(getState()) !== undefined && !hasPendingReplayCommands(getState());
  if (isThere && !hasOwnMove && session.settled() === null && mayAutoplay()) session.play();
}

/** Moves to a goal whose text is shown while the picture is still before it. Returns null if there is no such goal. */
export function catchUpWithGoal(): Promise<void> | null {
  const state = getState();
  const rewound = selectRewoundFrom(state);
  if (rewound) return isGoalOpen(rewound.world.director) ? endRewind(session) : null;
  const lesson = currentLessonState();
  const isComing = state.playing && lesson !== null && comingStop(lesson, state.scenario.script)?.do === 'goal';
  return isComing ? session.jump(LESSON_PAUSE_KINDS, true) : null;
}

/**
 * Handles a click in the picture at a goal that a click or a button solves. `id` is null for a link or a message.
 * Returns false if the click should open a menu.
 */
export function handleGoalClick(id: NodeId | null): boolean {
  const state = getState();
  const { world } = state;
  const stop = world?.director.stop;
  if (selectIsGoalSolved(state)) return true; // a second move would make the next text false
  if (!world || stop?.action.do !== 'goal' || currentLessonState()?.phase !== 'act') return false;
  const command = id && commandOfClick(world, id);
  if (command) {
    void session.perform(command);
    return true;
  }
  // A reader who has taken another way needs the menus.
  if (movesSinceStop(state).length > 0) return false;
  if (stop.action.button && id && stop.about?.kind === 'nodes' && stop.about.sets.flat().includes(id)) {
    void pressGoalButton();
    return true;
  }
  const hasButton = Boolean(stop.action.button);
  const isOneClick = hasButton || serversOf(world).some((server) => commandOfClick(world, server.id));
  const needsHint = isOneClick && stop.action.hints.length > 0;
  if (needsHint) updateHelp({ hints: Math.max(1, selectLessonHelp(state).hints) });
  return needsHint || hasButton;
}

/** Shows the next hint. After the last hint, rewinds to the goal's start and plays the solution. */
async function showHelp(count: number, goal: StepIndex): Promise<void> {
  const hints = selectHintsPassed(getState());
  if (hints > count && getState().playing) return skipSolution();
  updateHelp({ hints: hints + 1 });
  if (hints >= count) await playSolution(goal);
}

/** Handles a goal's own button. Unlike Show me, it counts as reaching the goal. */
export async function pressGoalButton(): Promise<void> {
  if (isRewound()) await endRewind(session);
  const state = currentLessonState();
  setSelection(null);
  if (state?.phase === 'act' && state.stop) await playSolution(state.stop.step);
}

async function playSolution(goal: StepIndex): Promise<void> {
  await session.seek({ step: goal });
  await session.solve();
  if (prefersReducedMotion() && currentLessonState()?.phase === 'act') await skipSolution();
}

async function skipSolution(): Promise<void> {
  await session.jump(['reached'], true);
  await session.skipSolvedGoal();
}

/** Undoes all user commands, so that the scenario's captions apply again. */
export async function returnToScenario(): Promise<void> {
  // While a job loads, Undo does nothing, so the loop would never end.
  while (!session.isLoading() && getState().world?.director.handStep !== null && getState().canUndo)
    await session.undo();
}

/** Undoes all user commands and returns to the last lesson stop. */
async function returnToLesson(): Promise<void> {
  await returnToScenario();
  const stop = getState().world?.director.stop;
  await session.seek({ step: stop?.step ?? 0 });
}
