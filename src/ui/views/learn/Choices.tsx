// Shows the answer choices of a lesson's question, and the hints for a lesson's goal.

import { ArrowRight, Check, X } from 'lucide-react';
import type { KeyboardEvent } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { LessonStop } from '../../../model/scenario/director.ts';
import type { QuestionChoice } from '../../../model/scenario/scenario.ts';
import { choiceText, scenarioText } from '../../../translations/scenarioText.ts';
import { t } from '../../../translations/translate.ts';
import { announce } from '../../announcer/announce.ts';
import { useScrollToNewest } from '../../browser/useScrollToNewest.ts';
import { selectCountedTry, selectRightChoice } from '../../lessons/countedTry.ts';
import { answerQuestion } from '../../lessons/lessonControl.ts';
import { isHintSkipped, selectLessonHelp } from '../../lessons/lessonHelp.ts';
import { usePageAtStop } from '../../lessons/rewind.ts';
import { arrowSteps } from '../../lessons/sideArrows.ts';
import { selectIsPresenting } from '../../store/selectors.ts';
import { pageStore } from '../../store/store.ts';
import { ExplainedText } from '../../widgets/Explained.tsx';
import { moveFocusBy } from './arrowFocus.ts';

interface ChoicesProps {
  readonly stop: LessonStop;
  readonly question: string;
  readonly choices: readonly QuestionChoice[];
}

/** After the run has revealed the answer, the right choice and the user's choice show their explanations. */
export function QuestionChoices({ stop, question, choices }: ChoicesProps) {
  const { choice: picked } = usePageAtStop(selectLessonHelp);
  const right = usePageAtStop(selectRightChoice);
  const isOpen = stop.right === null;
  // A green tick would look like a point.
  const isGivenUp = usePageAtStop(selectCountedTry)?.isGivenUp;
  const reason = useScrollToNewest<HTMLLIElement>(right);
  return (
    <ul
      className="lesson-choices"
      aria-label={t`Answers [as choices]`}
      tabIndex={-1}
      data-focus-home={isOpen || undefined}
      onKeyDown={handleKey}
    >
      {choices.map(({ text, because }, i) => {
        const isRight = i === right;
        const isPicked = i === picked;
        const verdict = right === null ? null : isRight ? 'right' : isPicked ? 'wrong' : 'other';
        return (
          <li key={text} ref={isRight ? reason : undefined}>
            <button
              type="button"
              className={`lesson-choice ${isRight && isGivenUp ? '' : (verdict ?? '')}`}
              aria-pressed={isPicked}
              disabled={!isOpen}
              onClick={() => void answerQuestion(i)}
            >
              {isRight &&
                (isGivenUp ? (
                  <ArrowRight aria-label={t`The answer [as to a question]`} />
                ) : (
                  <Check aria-label={t`Right [as correct]`} />
                ))}
              {verdict === 'wrong' && <X aria-label={t`Not quite`} />}
              <span>{choiceText(text, question)}</span>
            </button>
            {because && (verdict === 'right' || (verdict === 'wrong' && because !== choices[right ?? i]?.because)) && (
              <p className="lesson-because">
                <ExplainedText text={scenarioText(because)} />
              </p>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** A question focuses the list, not a choice, so that one Enter too many neither answers it nor shows its answer. */
function handleKey(press: KeyboardEvent): void {
  moveFocusBy(arrowSteps(press), '.lesson-choice:enabled', press);
  const isOnList = press.target === press.currentTarget && press.currentTarget.hasAttribute('data-focus-home');
  if (press.key !== 'Enter' || !isOnList || selectIsPresenting(pageStore.getState())) return;
  press.preventDefault();
  announce(t`Press Tab or the down arrow to go to the choices.`);
}

/** Shows the hints that the user has asked for. */
export function GoalHints({ hints }: { readonly hints: readonly string[] }) {
  const shown = usePageAtStop(
    useShallow((state) => hints.slice(0, selectLessonHelp(state).hints).filter((_, i) => !isHintSkipped(state, i))),
  );
  const list = useScrollToNewest<HTMLOListElement>(shown.length);
  return (
    <ol ref={list} className="lesson-hints">
      {shown.map((hint) => (
        <li key={hint}>
          <ExplainedText text={hint} />
        </li>
      ))}
    </ol>
  );
}
