// What the page says about the first try at the task shown. It agrees with the grader, whatever the reader does later.
//
// A question has two right choices, which differ if the reader has since reached a goal in another way: that of the run
// shown, and that of the run in which they answered. The second one counts. Until it's known, there is no verdict.
import type { LessonStop } from '../../model/scenario/director.ts';
import { choiceText } from '../../translations/scenarioText.ts';
import { t } from '../../translations/translate.ts';
import { sentences } from '../../wording/text/richText.ts';
import type { CountedTry, PageState } from '../store/store.ts';
import type { LessonPhase } from './lesson.ts';
import { selectHasGivenUpGoal, selectIsGraded, selectLessonHelp } from './lessonHelp.ts';
import { hasSendersMoves } from './replay.ts';

/** Null if tries don't count, if the first one is still to come, or until the stored ones have been read. */
export const selectCountedTry = (state: PageState): CountedTry | null =>
  selectIsGraded(state) ? state.firstTry : null;

/** Returns the right choice of the run shown. Null until that run has revealed it. */
const selectRevealedChoice = (state: PageState): number | null => state.world?.director.stop?.right ?? null;

/** Returns the right choice that counts. Null before the reveal, and until it's known. */
export function selectRightChoice(state: PageState): number | null {
  const revealed = selectRevealedChoice(state);
  if (revealed === null || !selectIsGraded(state) || state.firstTry?.isGivenUp) return revealed;
  // An embedding page can show the answer to a question that has had no try. A link that opens will go back to it.
  if (state.firstTry === null && state.triesStatus !== 'unread' && state.outsideMoves === 0) return revealed;
  return state.firstTry?.right ?? null;
}

/** Whether the two right choices are known to differ. */
function selectIsJudgedByOtherRun(state: PageState): boolean {
  const right = selectRightChoice(state);
  return right !== null && right !== selectRevealedChoice(state);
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
  if (isRight === null || !selectIsGraded(state)) return null;
  if (!selectIsJudgedByOtherRun(state) && !selectLessonHelp(state).hasPickedAgain) return null;
  return isRight ? t`Your first answer was right.` : t`Your first answer was wrong.`;
}

/** Returns the label above a task, which says what the reader has done with it. Null if the phase's own label applies. */
export function tryLabel(state: PageState, phase: LessonPhase): string | null {
  if (phase === 'reached') return selectHasGivenUpGoal(state) ? t`Given up` : null;
  if (phase !== 'act' && phase !== 'ask' && phase !== 'answered') return null;
  if (selectIsGraded(state) && state.triesStatus === 'unread') return '';
  const first = selectCountedTry(state);
  if (first?.isGivenUp) return t`Given up`;
  if (phase === 'act') return first ? t`Already done` : null;
  if (phase === 'ask') return first && !first.isNew ? t`Answered [as a question]` : null;
  // The label gives the verdict, because the reader's choice may be scrolled out of view on a small screen.
  const isRight = selectIsAnswerRight(state);
  if (isRight === null) return first ? t`Answered [as a question]` : null;
  return selectFirstAnswerVerdict(state) ?? (isRight ? t`Right!` : t`Not quite`);
}

/** Returns the note below a task that has had its first try. It's empty if there is nothing to explain. */
export function selectCountedTryNote(state: PageState): string {
  const first = selectCountedTry(state);
  const stop = state.world?.director.stop;
  if (!first && stop?.action.do === 'goal' && selectIsGraded(state) && hasSendersMoves(state))
    return t`The link’s moves aren’t your try. Only your own earn the point.`;
  if (!first || !stop) return '';
  if (first.isGivenUp) return t`You gave this up, so you get no point for it.`;
  if (stop.action.do === 'goal') return stop.isReached ? '' : t`You’ve already reached this goal, and that try counts.`;
  if (stop.right === null) {
    const answer = quotedChoice(stop, first.choice);
    const isObvious = first.isNew && !selectLessonHelp(state).hasPickedAgain;
    return isObvious ? '' : sentences(t`You answered “${answer}”.`, t`Your first answer counts.`);
  }
  if (selectIsJudgedByOtherRun(state)) {
    const answer = quotedChoice(stop, stop.right);
    return t`Your answer is judged by the run in which you gave it. In this run, the answer is “${answer}”.`;
  }
  const isUnchecked = first.right === null && state.triesStatus === 'failed';
  return isUnchecked ? t`Your answer couldn’t be checked here.` : '';
}

/** Returns a choice's text without its full stop, for use inside a sentence. */
function quotedChoice({ action }: LessonStop, index: number | null): string {
  const choice = action.do === 'question' && index !== null ? action.choices[index] : undefined;
  return choiceText(choice?.text ?? '', action.text).replace(/[.。]$/, '');
}
