// Shows in a lesson's text how it will be graded. Only the lesson editor does, because students can open Play's script.

import type { GoalWarning, RightChoice } from '../../../model/scenario/lessonReview.ts';
import { isForStudents } from '../../../scenario/forStudents.ts';
import { choiceLines } from '../../../scenario/solveLines.ts';
import { t } from '../../../translations/translate.ts';
import { goalFlawText, rightChoiceText } from '../../../wording/scenario/lessonReviewText.ts';
import type { FinishedCheck } from '../../script/checker.ts';
import { type LineMark, type LineNote, lineMarks, TONE_SIGNS } from '../../script/marks.ts';

const rightChoices = ({ scenario, run }: FinishedCheck): RightChoice[] =>
  isForStudents(scenario) ? [] : run.trial.stops.map(({ right }) => right).filter((right) => right !== undefined);

/** Returns the marks of all lines. The right choices have one too, and a goal with a warning has no tick. */
export function lessonMarks(check: FinishedCheck, warnings: readonly GoalWarning[]): LineMark[] {
  const marks = new Map(lineMarks(check).map((mark) => [mark.line, mark]));
  for (const { line } of warnings) {
    const text = marks.get(line)?.text.replace(`${TONE_SIGNS.passed} `, '') ?? '';
    marks.set(line, { line, tone: 'warning', text });
  }
  const lines = choiceLines(check.text);
  for (const { questionLine, index } of rightChoices(check)) {
    const line = lines[lines.findIndex((other) => other >= questionLine) + index];
    // Beside several choices, a mark wouldn't say which is meant.
    if (line !== undefined && lines.indexOf(line) === lines.lastIndexOf(line))
      marks.set(line, { line, tone: 'passed', text: `${TONE_SIGNS.passed} ${t`right choice`}` });
  }
  return [...marks.values()];
}

export function gradingNotes(check: FinishedCheck, warnings: readonly GoalWarning[]): LineNote[] {
  return [
    ...rightChoices(check).map(
      (right): LineNote => ({ line: right.revealLine, tone: 'plain', text: rightChoiceText(right) }),
    ),
    ...warnings.map(({ line, flaw }): LineNote => ({ line, tone: 'warning', text: goalFlawText(flaw) })),
  ];
}
