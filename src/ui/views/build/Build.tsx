// The Build page: twelve exercises. In each, the user writes one Raft rule, and the lab tests run it.

import { Check } from 'lucide-react';
import { useMemo } from 'react';
import { EXERCISES, type Exercise } from '../../../content/exercises/exercises.ts';
import { ownRaftDemo } from '../../../content/exercises/ownRules.ts';
import { t } from '../../../translations/translate.ts';
import { OWN_RULE_TITLES } from '../../../wording/rules/ruleTitles.ts';
import { usePageTitle } from '../../announcer/pageTitle.ts';
import { urlWithFragment } from '../../app/permalink.ts';
import { scrollIntoSight } from '../../browser/scrollIntoSight.ts';
import { useScrollToNewest } from '../../browser/useScrollToNewest.ts';
import { linkToStart } from '../../sideRuns/labResults.ts';
import { openDialog } from '../../store/view.ts';
import { Button, TextButton } from '../../widgets/Button.tsx';
import { CopyButton } from '../../widgets/CopyButton.tsx';
import { ExerciseCluster } from './ExerciseCluster.tsx';
import { ExerciseOutcome } from './ExerciseOutcome.tsx';
import { RuleEditor } from './RuleEditor.tsx';
import {
  isFinished,
  openExercise,
  saveRuleCode,
  selectFinishedCount,
  showHint,
  stopTests,
  testAllRules,
  testExercise,
  useExerciseWork,
} from './work.ts';
import './build.css';

export default function Build() {
  const open = useExerciseWork((work) => work.open);
  const exercise = EXERCISES.find(({ rule }) => rule === open) ?? EXERCISES[0];
  return (
    <div className="build">
      <Exercises />
      {exercise && <Task key={exercise.rule} exercise={exercise} />}
      {exercise && <ExerciseCluster exercise={exercise} />}
    </div>
  );
}

/** Lists all exercises and the user's progress. */
function Exercises() {
  const open = useExerciseWork((work) => work.open);
  const finished = useExerciseWork(selectFinishedCount);
  const hasCode = useExerciseWork((work) => Object.keys(work.code).length > 0);
  const finishedIds = useExerciseWork((work) =>
    EXERCISES.map(({ rule }) => (isFinished(work, rule) ? rule : '')).join(),
  );
  return (
    <nav className="exercises" aria-label={t`Exercises`}>
      <h2>{t`Write your own Raft`}</h2>
      <p className="faint">
        {finished === 0
          ? t`Raft makes twelve decisions. Write them in JavaScript, and the lab tests run your code.`
          : t`${finished} of ${EXERCISES.length} finished`}
      </p>
      <ol>
        {EXERCISES.map(({ rule }) => (
          <li key={rule}>
            <button
              type="button"
              className="menu-item"
              aria-current={rule === open ? 'step' : undefined}
              onClick={() => {
                openExercise(rule);
                // On a phone, the exercise is below the list, so scroll to the exercise.
                requestAnimationFrame(() => scrollIntoSight(document.querySelector('.task'), { block: 'start' }));
              }}
            >
              <span>{t(OWN_RULE_TITLES[rule])}</span>
              {finishedIds.includes(rule) && <Check aria-label={t`Finished`} />}
            </button>
          </li>
        ))}
      </ol>
      {finished === EXERCISES.length && <Finished />}
      {hasCode && (
        <p>
          <TextButton onClick={() => openDialog('work')}>{t`Save or load your work…`}</TextButton>
          <br />
          <TextButton onClick={() => openDialog('handIn')}>{t`Hand in…`}</TextButton>
        </p>
      )}
    </nav>
  );
}

/** Shown when all exercises are finished: buttons to test all rules together and to share them. */
function Finished() {
  const passed = useExerciseWork((work) => work.passed);
  return (
    <div className="exercises-done">
      <p>{t`You’ve written your own Raft.`}</p>
      <Button onClick={() => void testAllRules()}>{t`Run all Raft tests`}</Button>
      <CopyButton label={t`Copy a link to it`} text={() => urlWithFragment(linkToStart(ownRaftDemo(passed)))} />
    </div>
  );
}

function Task({ exercise }: { readonly exercise: Exercise }) {
  const { rule, text, parameters } = exercise;
  const title = t(OWN_RULE_TITLES[rule]);
  usePageTitle(title);
  const code = useExerciseWork((work) => work.code)[rule] ?? '';
  const verdict = useExerciseWork((work) => work.verdict);
  const isRunning = verdict?.kind === 'running';
  const next = EXERCISES[EXERCISES.indexOf(exercise) + 1];
  const problem = useMemo(
    () => (verdict?.kind === 'failed' && verdict.line !== null ? { line: verdict.line, message: verdict.text } : null),
    [verdict],
  );
  return (
    <section className="task" aria-label={t`Exercise`}>
      <h2>{title}</h2>
      <p className="task-text">{t(text)}</p>
      <dl className="task-gets">
        {parameters.map(([name, meaning]) => (
          <div key={name}>
            <dt className="code">{name}</dt>
            <dd>{t(meaning)}</dd>
          </div>
        ))}
      </dl>
      <RuleEditor
        rule={rule}
        code={code}
        problem={problem}
        onChange={(changed) => saveRuleCode(rule, changed)}
        onRun={() => void testExercise(exercise)}
      />
      <div className="task-buttons">
        <Button className="solid" onClick={() => (isRunning ? stopTests() : void testExercise(exercise))}>
          {isRunning ? t`Stop [as ending tests]` : t`Run the tests`}
        </Button>
        <HintButton exercise={exercise} />
      </div>
      <ExerciseOutcome verdict={verdict}>
        {next && <Button onClick={() => openExercise(next.rule)}>{t`Next exercise`}</Button>}
      </ExerciseOutcome>
      <Hints exercise={exercise} />
    </section>
  );
}

function HintButton({ exercise: { rule, hints } }: { readonly exercise: Exercise }) {
  const shown = useExerciseWork((work) => work.hints)[rule] ?? 0;
  if (shown > hints.length) return null;
  return <Button onClick={() => showHint(rule)}>{shown < hints.length ? t`Hint` : t`Show a solution`}</Button>;
}

function Hints({ exercise: { rule, hints, solution } }: { readonly exercise: Exercise }) {
  const shown = useExerciseWork((work) => work.hints)[rule] ?? 0;
  const list = useScrollToNewest<HTMLUListElement>(shown);
  return (
    <ul ref={list} className="task-hints" aria-live="polite">
      {hints.slice(0, shown).map((hint) => (
        <li key={t(hint)}>{t(hint)}</li>
      ))}
      {shown > hints.length && (
        <li>
          <pre className="code">{solution}</pre>
        </li>
      )}
    </ul>
  );
}
