// The form that turns the moment shown into a question about what happens next. Its link is a lesson for students.
import { type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { encodeLink } from '../../../links/link.ts';
import { studentLink } from '../../../links/studentLink.ts';
import type { FlatRun } from '../../../model/scenario/flatRun.ts';
import { parse } from '../../../scenario/parse.ts';
import { t } from '../../../translations/translate.ts';
import { secondsText, sentences } from '../../../wording/text/richText.ts';
import { openLessonEditor } from '../../app/openLessonEditor.ts';
import { urlWithFragment } from '../../app/permalink.ts';
import { questionLesson } from '../../lessons/lessonOfRun.ts';
import { flatRunOf, type OwnRun } from '../../lessons/ownRun.ts';
import type { RunFocus } from '../../lessons/runFocus.ts';
import { QUESTION_KEY } from '../../store/saved/lessonDraft.ts';
import { addBackups } from '../../store/saved/saved.ts';
import { pageStore } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { TextButton } from '../../widgets/Button.tsx';
import { richWith } from '../../widgets/Rich.tsx';
import { CopyLink } from './CopyLink.tsx';
import { checkQuestion, lengthProblem, type QuestionProblem } from './checkQuestion.ts';
import { type AskedRun, changeForm, type FormContents, keepShownWords, readForm } from './questionDraft.ts';
import './ask.css';

/** A string is an error message. */
type Prepared = FlatRun | string;

function usePrepared(own: OwnRun): Prepared | null {
  const [prepared, setPrepared] = useState<{ readonly of: OwnRun; readonly value: Prepared } | null>(null);
  useEffect(() => {
    let isCurrent = true;
    void flatRunOf(own).then((value) => isCurrent && setPrepared({ of: own, value }));
    return () => {
      isCurrent = false;
    };
  }, [own]);
  return prepared?.of === own ? prepared.value : null;
}

export function AskNext({ own, focus }: { readonly own: AskedRun; readonly focus: RunFocus }): ReactNode {
  const [draft, setDraft] = useState(() => readForm(pageStore, own));
  useEffect(() => keepShownWords(pageStore, own), [own]);
  const prepared = usePrepared(own);
  const [hasTried, setHasTried] = useState(false);
  const fields = useRef<HTMLDivElement>(null);
  const id = useId();
  if (prepared === null) return <p className="muted">{t`One moment…`}</p>;
  if (typeof prepared === 'string') return <p role="alert">{prepared}</p>;

  const checked = checkQuestion(draft);
  const key = JSON.stringify([own.place, focus.about, checked]);
  // Files are handed in for one text, so an unchanged question keeps it, however far the run has been played since.
  const given = draft.given?.key === key ? draft.given : null;
  const end = given?.end ?? prepared.lines.at(-1)?.tick ?? 0;
  const text = 'field' in checked ? null : (given?.lesson ?? questionLesson(prepared, focus, checked));
  const parsed = text === null ? null : parse(text);
  const url = parsed?.ok ? urlWithFragment(`#${encodeLink(studentLink(parsed.scenario))}`) : null;
  const problem = hasTried && 'field' in checked ? checked : lengthProblem(draft);
  const change = (part: Partial<FormContents>): void => setDraft(changeForm(pageStore, own, draft, part));

  /** Returns the lesson's text. If the form has a problem, shows the first one, moves the focus to its field, and returns null. */
  function finish(): string | null {
    setHasTried(true);
    if ('field' in checked) fields.current?.querySelector<HTMLElement>(`[name="${checked.field}"]`)?.focus();
    if (url === null || text === null) return null;
    change({ given: { key, lesson: text, end } });
    return text;
  }

  function keepAndLink(): Promise<string | null> {
    const lesson = finish();
    if (lesson !== null) addBackups([{ of: QUESTION_KEY, text: lesson }]);
    return Promise.resolve(lesson === null ? null : url);
  }

  function edit(): void {
    const lesson = finish();
    if (lesson === null) return;
    openDialog(null);
    void openLessonEditor(lesson);
  }

  const field = (name: QuestionProblem['field']) => ({
    name,
    'aria-invalid': problem?.field === name,
    'aria-describedby': problem?.field === name ? `${id}-problem` : undefined,
  });
  const typed = (name: QuestionProblem['field']) => ({
    ...field(name),
    className: 'field',
    dir: 'auto',
    autoComplete: 'off',
  });
  const [from, to] = [secondsText(own.shown.tick), secondsText(end)];
  // One empty field follows the last that is used.
  const choiceFields = Math.max(2, draft.choices.findLastIndex((choice) => choice !== '') + 2);
  return (
    <>
      <p className="share-intro">
        {sentences(
          t`They see what you did up to ${from} s, and choose. Then they watch and read what happens until ${to} s.`,
          !own.isRewound &&
            t`That part hasn’t been played here. To check your answer, close this, play on, and rewind.`,
          t`The link contains its answer.`,
        )}
      </p>
      <CopyLink url={url ?? ''} finalUrl={keepAndLink}>
        <div className="ask-fields" ref={fields}>
          <label htmlFor={`${id}-text`}>{t`Your question`}</label>
          <input
            {...typed('text')}
            id={`${id}-text`}
            value={draft.text}
            placeholder={t`For example: Who will lead next?`}
            onChange={({ target }) => change({ text: target.value })}
          />
          <fieldset>
            <legend>{t`Two to four choices. Mark the right one.`}</legend>
            {[...draft.choices.slice(0, choiceFields).entries()].map(([i, choice]) => (
              <div key={i} className="ask-choice">
                <label>
                  <input
                    type="radio"
                    name="right"
                    aria-label={t`Choice ${i + 1} is right`}
                    aria-describedby={field('right')['aria-describedby']}
                    checked={draft.right === i}
                    onChange={() => change({ right: i })}
                  />
                </label>
                <input
                  {...typed(`choice-${i}`)}
                  aria-label={t`Choice ${i + 1}`}
                  value={choice}
                  placeholder={i < 2 ? t`Choice ${i + 1}` : t`Optional`}
                  onChange={({ target }) => change({ choices: draft.choices.with(i, target.value) })}
                />
              </div>
            ))}
          </fieldset>
          <label htmlFor={`${id}-reason`}>{t`Why is it right?`}</label>
          <textarea
            {...typed('reason')}
            rows={2}
            id={`${id}-reason`}
            value={draft.reason}
            placeholder={t`Optional. They read it with the answer.`}
            onChange={({ target }) => change({ reason: target.value })}
          />
        </div>
        {(problem || parsed?.ok === false) && (
          <p id={`${id}-problem`} role="alert">
            {problem?.message ?? t`This run has too many commands for a link. Ask about a shorter one.`}
          </p>
        )}
      </CopyLink>
      <p className="share-note">
        {richWith({
          editor: (label: ReactNode) => <TextButton onClick={edit}>{label}</TextButton>,
        })`To try, present, print or grade your question, <editor>open it as a lesson</editor>. It is kept under “Save or load your work”.`}
      </p>
    </>
  );
}
