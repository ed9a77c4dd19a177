// Checks a question about a run as its author has typed it.
import { SCENARIO_LIMITS } from '../../../model/scenario/setup.ts';
import { SYNTAX_LIMITS } from '../../../scenario/bounds.ts';
import { t } from '../../../translations/translate.ts';
import type { OwnQuestion } from '../../lessons/lessonOfRun.ts';
import { wordsIn } from '../../lessons/lessonWords.ts';
import { asOneLine } from '../../store/saved/questionDrafts.ts';
import type { TypedQuestion } from './questionDraft.ts';

export interface QuestionProblem {
  /** The name of the field to correct. */
  readonly field: 'text' | 'reason' | 'right' | `choice-${number}`;
  readonly message: string;
}

/** Returns the question, or the first problem from the top of the form. */
export function checkQuestion(draft: TypedQuestion): OwnQuestion | QuestionProblem {
  const [text, reason, fields] = [asOneLine(draft.text), asOneLine(draft.reason), draft.choices.map(asOneLine)];
  const choices = fields.filter((choice) => choice !== '');
  const right = choices.indexOf(fields[draft.right ?? -1] ?? '');
  const problems: readonly (QuestionProblem | false)[] = [
    text === '' && { field: 'text', message: t`Type your question.` },
    tooLong('text', text),
    ...fields.flatMap((choice, i): (QuestionProblem | false)[] => [
      tooLong(`choice-${i}`, choice),
      choice !== '' &&
        fields.indexOf(choice) < i && { field: `choice-${i}`, message: t`Two choices are the same. Change this one.` },
    ]),
    choices.length < 2 && { field: `choice-${fields.indexOf('')}`, message: t`Type at least two choices.` },
    right < 0 && { field: 'right', message: t`Mark the right choice, with the circle beside it.` },
    tooLong('reason', reason),
  ];
  return problems.find((problem) => problem !== false) ?? { text, choices, right, reason };
}

/** The first field that is over its limit. The form tells this while the user types. */
export function lengthProblem({ text, choices, reason }: TypedQuestion): QuestionProblem | null {
  const problems = [
    tooLong('text', asOneLine(text)),
    ...choices.map((choice, i) => tooLong(`choice-${i}`, asOneLine(choice))),
    tooLong('reason', asOneLine(reason)),
  ];
  return problems.find((problem) => problem !== false) ?? null;
}

function tooLong(field: QuestionProblem['field'], text: string): QuestionProblem | false {
  const [words, most] = [wordsIn(text), field === 'reason' ? SYNTAX_LIMITS.reasonWords : SYNTAX_LIMITS.words];
  if (words > most) return { field, message: t`This has ${words} words. Shorten it to ${most}.` };
  const longest = SCENARIO_LIMITS.word;
  return text.length > longest && { field, message: t`This is too long. Shorten it to ${longest} characters.` };
}
