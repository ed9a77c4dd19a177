// Prints what a lesson's author should know about its grading: the right choices, and the warnings about its goals.
import { startGoalReview } from '../../engine/trials/reviewGoals.ts';
import type { Link } from '../../links/link.ts';
import { isForStudents } from '../../scenario/forStudents.ts';
import { goalFlawText, rightChoiceText } from '../../wording/scenario/lessonReviewText.ts';
import type { HeadlessResult } from './headless.ts';
import { warningLine } from './scenarioReport.ts';

interface LessonSource {
  readonly link: Link | null;
  /** Allows the further runs that the goals need. */
  readonly triesAdvice?: boolean;
}

/** Empty for what students have, because these lines give answers away: a link, or the text of a link for students. */
export function lessonLines({ link, triesAdvice }: LessonSource, outcome: HeadlessResult): string[] {
  const { scenario, data, stops } = outcome;
  if (link || isForStudents(scenario)) return [];
  const choices = stops.map(({ right }) => right).filter((right) => right !== undefined);
  const warnings = (triesAdvice && startGoalReview(scenario, data)()) || [];
  return [
    ...choices.map((right) => `  question in line ${right.questionLine}: ${rightChoiceText(right)}`),
    ...warnings.map(({ line, flaw }) => warningLine(line, goalFlawText(flaw))),
  ];
}
