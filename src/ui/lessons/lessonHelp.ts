// The reader's chosen answer and number of hints at the current lesson stop, and the hints that a hall doesn't get.
import { isForLecture, isForStudents } from '../../scenario/forStudents.ts';
import { selectIsPresenting } from '../store/selectors.ts';
import { type LessonHelp, NO_LESSON_HELP, type PageState, pageStore } from '../store/store.ts';
import { isAboutMouse } from './mouseHints.ts';

export const selectLessonHelp = ({ lessonHelp, world }: PageState): LessonHelp =>
  lessonHelp.stop === world?.director.stop?.number ? lessonHelp : NO_LESSON_HELP;

export function updateHelp(change: Partial<LessonHelp>): void {
  const stop = pageStore.getState().world?.director.stop?.number ?? 0;
  pageStore.setState((state) => ({ lessonHelp: { ...selectLessonHelp(state), ...change, stop } }));
}

/** True in a presentation, and after a link for the lecture. Homework stays homework. */
export const selectIsLecture = (state: PageState): boolean =>
  isForLecture(state.scenario) || (selectIsPresenting(state) && !isForStudents(state.scenario));

/** Whether the reader's tries count: in homework and tests, but not in a lecture or the editor's preview. */
export function selectIsGraded(state: PageState): boolean {
  const { scenario, preset, isPreview } = state;
  if (isPreview || selectIsLecture(state)) return false;
  return isForStudents(scenario) || preset === null || preset.startsWith('quiz-');
}

/** Whether the reader has asked for the solution of a goal that counts, and that they haven't reached before. */
export function selectHasGivenUpGoal(state: PageState): boolean {
  if (state.firstTry?.isGivenUp === false) return false;
  const goal = state.world?.director.stop?.action;
  return goal?.do === 'goal' && selectLessonHelp(state).hints > goal.hints.length && selectIsGraded(state);
}

/**
 * A puzzle skips the hints that are done, and all once it's lost. A presentation skips those about the mouse, which a hall doesn't
 * have. `index` counts the goal's hints from 0.
 */
export function isHintSkipped(state: PageState, index: number): boolean {
  const { action, progress } = state.world?.director.stop ?? {};
  const hint = action?.do === 'goal' ? action.hints[index] : undefined;
  if (hint === undefined) return false;
  if (progress?.lost || progress?.doneHints.includes(index)) return true;
  return selectIsPresenting(state) && selectIsLecture(state) && isAboutMouse(hint);
}

/** Returns the number of hints that are shown or skipped before the next press. */
export function selectHintsPassed(state: PageState): number {
  let { hints } = selectLessonHelp(state);
  while (isHintSkipped(state, hints)) hints++;
  return hints;
}
