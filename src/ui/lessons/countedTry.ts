// What the page says about the first try at the task shown. It agrees with the grader, whatever the reader does later.
import { choiceText } from '../../translations/scenarioText.ts';
import { t } from '../../translations/translate.ts';
import { sentences } from '../../wording/text/richText.ts';
import type { CountedTry, PageState } from '../store/store.ts';
import { selectIsGraded, selectLessonHelp } from './lessonHelp.ts';

/** Null if the reader's first try is still to come, or tries don't count. */
export const selectCountedTry = (state: PageState): CountedTry | null =>
  selectIsGraded(state) ? state.firstTry : null;

/** Returns the choice by which the reader's answer is judged. Null until the run has shown its answer. */
export function selectRightChoice(state: PageState): number | null {
  const shown = state.world?.director.stop?.right ?? null;
  const first = selectCountedTry(state);
  return shown !== null && first && !first.isGivenUp ? first.right : shown;
}

/** Whether the reader's answer is right. Null without an answer, or until that is known. */
export function selectIsAnswerRight(state: PageState): boolean | null {
  const { choice } = selectLessonHelp(state);
  const right = selectRightChoice(state);
  return choice === null || right === null ? null : choice === right;
}

/** Returns the verdict if a plain "Not quite" would seem to be about a second answer, or about this run. */
export function selectFirstAnswerVerdict(state: PageState): string | null {
  const isRight = selectIsAnswerRight(state);
  const isOfOtherRun = selectRightChoice(state) !== state.world?.director.stop?.right;
  const needsSaying = isOfOtherRun || selectLessonHelp(state).hasPickedAgain;
  if (isRight === null || !needsSaying || !selectIsGraded(state)) return null;
  return isRight ? t`Your first answer was right.` : t`Your first answer was wrong.`;
}

/** Says that an open task has had its first try, or that another run decides the verdict. Otherwise, it's empty. */
export function selectCountedTryNote(state: PageState): string {
  const first = selectCountedTry(state);
  const stop = state.world?.director.stop;
  if (!first || !stop) return '';
  if (first.isGivenUp) return t`You gave this up, so you get no point for it.`;
  const { action } = stop;
  if (action.do !== 'question') return stop.isReached ? '' : t`You’ve already reached this goal, and that try counts.`;
  const shown = action.choices[stop.right ?? first.choice ?? -1];
  const answer = choiceText(shown?.text ?? '', action.text).replace(/[.。]$/, '');
  if (stop.right === null) return sentences(t`You answered “${answer}”.`, t`Your first answer counts.`);
  if (first.right === stop.right) return '';
  return t`Your answer is judged by your earlier moves. In this run, the answer is “${answer}”.`;
}
