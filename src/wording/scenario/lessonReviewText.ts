// Tells a lesson's author how it will be graded. For the lesson editor and the CLI alike.
import type { GoalFlaw, RightChoice } from '../../model/scenario/lessonReview.ts';
import { printCommand } from '../../scenario/printCommand.ts';
import { t } from '../../translations/translate.ts';
import { andList, sentences } from '../text/richText.ts';

export const rightChoiceText = ({ text }: RightChoice): string => t`The right choice is “${text}”.`;

export function goalFlawText(flaw: GoalFlaw): string {
  if (flaw.code === 'needs-no-move')
    return t`This goal is reached without any move. Add a “reach” that only your solution makes true.`;
  const move = printCommand(flaw.move);
  if (flaw.code === 'part-wins')
    return sentences(
      t`“${move}” alone already wins this goal. One instant is enough for “reach”.`,
      t`Change “reach” so that it needs your whole solution. If that move is enough, make it the solution.`,
    );
  const { refused, accepted } = flaw;
  const solution = flaw.solution && printCommand(flaw.solution);
  return sentences(
    t`Clicks on ${andList(refused)} only show the hint, although “${move}” reaches this goal too.`,
    solution
      ? t`To accept them, write “solve ${solution}”.`
      : t`Name ${andList(accepted)} in the goal’s text, or remove the hints, so that a click opens the server’s menu.`,
    t`If those clicks are wrong, add a “reach” that says so.`,
  );
}
