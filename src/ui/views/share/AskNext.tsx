// The form that turns the moment shown into a question about what happens next. Its link is a lesson for students.
import { type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { useStore } from 'zustand';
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
import { whatWasDone } from '../../lessons/whatWasDone.ts';
import { questionDraft } from '../../store/questionDraft.ts';
import { openDialog } from '../../store/view.ts';
import { TextButton } from '../../widgets/Button.tsx';
import { richWith } from '../../widgets/Rich.tsx';
import { CopyLink } from './CopyLink.tsx';
import { checkQuestion, type QuestionProblem } from './checkQuestion.ts';
import './ask.css';

/** A string is an error message. */
type Prepared = { readonly run: FlatRun; readonly done: string } | string;

async function prepare(own: OwnRun): Promise<Prepared> {
  const [run, done] = await Promise.all([flatRunOf(own), whatWasDone()]);
  return typeof run === 'string' ? run : { run, done };
}

function usePrepared(own: OwnRun): Prepared | null {
  const [prepared, setPrepared] = useState<{ readonly of: OwnRun; readonly value: Prepared } | null>(null);
  useEffect(() => {
    let isCurrent = true;
    void prepare(own).then((value) => isCurrent && setPrepared({ of: own, value }));
    return () => {
      isCurrent = false;
    };
  }, [own]);
  return prepared?.of === own ? prepared.value : null;
}

export function AskNext({ own }: { readonly own: OwnRun }): ReactNode {
  const draft = useStore(questionDraft);
  const prepared = usePrepared(own);
  const [hasTried, setHasTried] = useState(false);
  const fields = useRef<HTMLDivElement>(null);
  const id = useId();
  if (prepared === null) return <p className="muted">{t`One moment…`}</p>;
  if (typeof prepared === 'string') return <p role="alert">{prepared}</p>;

  const checked = checkQuestion(draft);
  const text = 'field' in checked ? null : questionLesson(prepared.run, prepared.done, checked);
  const parsed = text === null ? null : parse(text);
  const url = parsed?.ok ? urlWithFragment(`#${encodeLink(studentLink(parsed.scenario))}`) : null;
  const problem = hasTried && 'field' in checked ? checked : null;

  /** Shows the first problem, if there is one, and moves the focus to its field. */
  function isReady(): boolean {
    setHasTried(true);
    if ('field' in checked) fields.current?.querySelector<HTMLElement>(`[name="${checked.field}"]`)?.focus();
    return url !== null;
  }

  function edit(): void {
    if (!isReady() || text === null) return;
    openDialog(null);
    void openLessonEditor(text);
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
  const [from, to] = [secondsText(own.shown.tick), secondsText(prepared.run.lines.at(-1)?.tick ?? 0)];
  const { lines } = prepared.run;
  const actsLater =
    lines.findLastIndex(({ kind }) => kind === 'command') > lines.findIndex(({ kind }) => kind === 'shown');
  // One empty field follows the last that is used.
  const choiceFields = Math.max(2, draft.choices.findLastIndex((choice) => choice !== '') + 2);
  return (
    <>
      <p className="share-intro">
        {sentences(
          t`They see what you did up to ${from} s, choose, and watch until ${to} s.`,
          !own.isRewound &&
            t`That part hasn’t been played here. To check your answer, close this, play on, and rewind.`,
          actsLater && t`They aren’t told of later actions, so name those that matter.`,
          t`The link contains its answer.`,
        )}
      </p>
      <CopyLink url={url ?? ''} finalUrl={() => Promise.resolve(isReady() ? url : null)}>
        <div className="ask-fields" ref={fields}>
          <label htmlFor={`${id}-text`}>{t`Your question`}</label>
          <input
            {...typed('text')}
            id={`${id}-text`}
            value={draft.text}
            placeholder={t`For example: Who will lead next?`}
            onChange={({ target }) => questionDraft.setState({ text: target.value })}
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
                    onChange={() => questionDraft.setState({ right: i })}
                  />
                </label>
                <input
                  {...typed(`choice-${i}`)}
                  aria-label={t`Choice ${i + 1}`}
                  value={choice}
                  placeholder={i < 2 ? t`Choice ${i + 1}` : t`Optional`}
                  onChange={({ target }) => questionDraft.setState({ choices: draft.choices.with(i, target.value) })}
                />
              </div>
            ))}
          </fieldset>
          <label htmlFor={`${id}-reason`}>{t`Why is it right?`}</label>
          <input
            {...typed('reason')}
            id={`${id}-reason`}
            value={draft.reason}
            placeholder={t`Optional. They read it with the answer.`}
            onChange={({ target }) => questionDraft.setState({ reason: target.value })}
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
        })`To try, present, print or grade your question, <editor>open it as a lesson</editor>.`}
      </p>
    </>
  );
}
