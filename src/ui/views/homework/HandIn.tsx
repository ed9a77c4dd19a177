// The dialog in which a student types their name and saves their homework as a file.

import { Download } from 'lucide-react';
import { type FormEvent, useEffect, useId, useRef, useState } from 'react';
import { EXERCISES } from '../../../content/exercises/exercises.ts';
import { EXERCISES_LESSON, HAND_IN_LIMITS, type HandIn, handInText } from '../../../homework/handIn.ts';
import { migrateMoves } from '../../../links/migration.ts';
import { ENGINE_VERSION } from '../../../model/base/version.ts';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { t } from '../../../translations/translate.ts';
import { sentences } from '../../../wording/text/richText.ts';
import { downloadFile } from '../../app/files/downloadFile.ts';
import { attemptAt, countDone, isTryRight } from '../../lessons/firstTries.ts';
import { engineOfTry } from '../../store/saved/attempts.ts';
import { readExercises } from '../../store/saved/exercises.ts';
import { selectArea } from '../../store/selectors.ts';
import { type PageState, pageStore } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { Dialog } from '../../widgets/Dialog.tsx';
import { useKeptState } from '../../widgets/useKeptState.ts';
import './homework.css';

/** What the file will have, and the sentence that says so. */
interface Work extends Omit<HandIn, 'engine' | 'name'> {
  readonly summary: string;
}

function exerciseWork(): Work {
  const { code: saved } = readExercises();
  const written = EXERCISES.flatMap(({ rule }) => (saved[rule]?.trim() ? [[rule, saved[rule]] as const] : []));
  const summary = t`The file has your code for ${written.length} of ${EXERCISES.length} exercises.`;
  return { lesson: EXERCISES_LESSON, answers: [], code: Object.fromEntries(written), summary };
}

export function lessonWork(state: PageState): Work {
  const { title } = state.scenario;
  const { id, revision, seed, tries } = attemptAt(state);
  const answers = tries.flatMap((first) => {
    const { stop, choice, moves } = first;
    const engine = engineOfTry(first);
    const older = engine < ENGINE_VERSION && { engine };
    // A goal has moves only if it was reached.
    const isRight = choice === undefined || (isTryRight(first) ?? undefined);
    return moves ? [{ stop, choice, moves: migrateMoves(moves, engine, state.scenario.setup), isRight, ...older }] : [];
  });
  const [name, questions, goals] = [scenarioText(title), countDone(state, 'question'), countDone(state, 'goal')];
  const summary = sentences(
    t`The file has your first answers and your moves for “${name}”.`,
    questions.all > 0 && t`Questions answered, right or wrong: ${questions.done} of ${questions.all}.`,
    goals.all > 0 && t`Goals reached: ${goals.done} of ${goals.all}.`,
  );
  return { lesson: { id, title, revision, seed }, answers, code: {}, summary };
}

/** Keeps the letters and digits of any language, so that the files of a class have different names. */
function fileName(name: string, { id, title }: HandIn['lesson']): string {
  const words = (text: string) => [...text.replace(/[^\p{L}\p{M}\p{N}]+/gu, '-')].slice(0, 30).join('');
  return `${`${words(name)}-${id ?? words(title.toLowerCase())}`.replace(/^-+|-+$|(?<=-)-+/g, '') || 'homework'}.json`;
}

export default function HandInDialog() {
  const [{ summary, ...work }] = useState(() => {
    const state = pageStore.getState();
    return selectArea(state) === 'build' ? exerciseWork() : lessonWork(state);
  });
  const [typedName, setName] = useKeptState<string>('student');
  const name = typedName ?? '';
  const [confirmation, setConfirmation] = useState<string | null>(null);
  const form = useId();
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.focus(), []);
  const save = (submit: FormEvent) => {
    submit.preventDefault();
    const savedAs = fileName(name, work.lesson);
    const saved = t`Saved as ${savedAs}. Now send this file to your lecturer.`;
    downloadFile(savedAs, new Blob([handInText({ name: name.trim(), ...work })], { type: 'application/json' }), saved);
    setConfirmation(saved);
  };
  const button = (
    <button type="submit" form={form} className="button solid" disabled={name.trim() === ''}>
      <Download aria-hidden /> {t`Save the file`}
    </button>
  );
  return (
    <Dialog title={t`Hand in`} className="hand-in" onClose={() => openDialog(null)} foot={button}>
      <form id={form} onSubmit={save}>
        <p>{summary}</p>
        <label className="homework-field">
          {t`Your name`}
          <input
            ref={field}
            className="field"
            autoComplete="name"
            maxLength={HAND_IN_LIMITS.nameChars}
            value={name}
            onChange={({ target }) => setName(target.value)}
          />
        </label>
        <p className={confirmation === null ? 'muted' : 'homework-note'}>
          {confirmation ?? t`Nothing is uploaded. You send the file to your lecturer yourself.`}
        </p>
      </form>
    </Dialog>
  );
}
