// The Build page: twelve exercises. In each, the user writes one Raft rule, and the lab tests run it.

import { Check, TriangleAlert } from 'lucide-react';
import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { EXERCISES, type Exercise } from '../../../content/exercises/exercises.ts';
import { ownRaftDemo } from '../../../content/exercises/ownRules.ts';
import type { UserRuleId } from '../../../model/raft/userRule.ts';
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
import { checkPassedRules, finishedRules, isFinished, isUnchecked, type LostTick, lostTicksStore } from './ticks.ts';
import {
  explainLostTick,
  openExercise,
  saveRuleCode,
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

/** Returns a function that says why an exercise's current code has lost its tick, if it has. */
function useLostTicks(): (rule: UserRuleId) => LostTick | undefined {
  const work = useExerciseWork((all) => all);
  const lost = useStore(lostTicksStore);
  return (rule) => (isUnchecked(work, rule) && lost[rule]?.code === work.passed[rule] ? lost[rule] : undefined);
}

/** Lists all exercises and the user's progress. */
function Exercises() {
  const work = useExerciseWork((all) => all);
  const findLostTick = useLostTicks();
  const rules = EXERCISES.map(({ rule }) => rule);
  const finished = rules.filter((rule) => isFinished(work, rule)).length;
  const unchecked = rules.filter((rule) => isUnchecked(work, rule));
  const lost = unchecked.filter(findLostTick).length;
  const uncheckedCode = unchecked.map((rule) => `${rule} ${work.passed[rule]}`).join('\n');
  useEffect(() => {
    if (uncheckedCode !== '') checkPassedRules();
  }, [uncheckedCode]);
  return (
    <nav className="exercises" aria-label={t`Exercises`}>
      <h2>{t`Write your own Raft`}</h2>
      <p className="faint">
        {unchecked.length > lost
          ? t`Checking your saved code…`
          : finished + lost === 0
            ? t`Raft makes twelve decisions. Write them in JavaScript, and the lab tests run your code.`
            : t`${finished} of ${EXERCISES.length} finished`}
      </p>
      {lost > 0 && <p>{t`A marked exercise has lost its tick. Open it to see why.`}</p>}
      <ol>
        {EXERCISES.map(({ rule }) => (
          <li key={rule}>
            <button
              type="button"
              className="menu-item"
              aria-current={rule === work.open ? 'step' : undefined}
              onClick={() => {
                openExercise(rule);
                // On a phone, the exercise is below the list, so scroll to the exercise.
                requestAnimationFrame(() => scrollIntoSight(document.querySelector('.task'), { block: 'start' }));
              }}
            >
              <span>{t(OWN_RULE_TITLES[rule])}</span>
              {isFinished(work, rule) && <Check aria-label={t`Finished`} />}
              {findLostTick(rule) && <TriangleAlert className="exercise-lost" aria-label={t`Failed`} />}
            </button>
          </li>
        ))}
      </ol>
      {finished === EXERCISES.length && <Finished />}
      {Object.keys(work.code).length > 0 && (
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
  const work = useExerciseWork((all) => all);
  return (
    <div className="exercises-done">
      <p>{t`You’ve written your own Raft.`}</p>
      <Button onClick={() => void testAllRules()}>{t`Run all Raft tests`}</Button>
      <CopyButton
        label={t`Copy a link to it`}
        text={() => urlWithFragment(linkToStart(ownRaftDemo(finishedRules(work))))}
      />
    </div>
  );
}

function Task({ exercise }: { readonly exercise: Exercise }) {
  const { rule, text, parameters } = exercise;
  const title = t(OWN_RULE_TITLES[rule]);
  usePageTitle(title);
  const code = useExerciseWork((work) => work.code)[rule] ?? '';
  const tested = useExerciseWork((work) => work.verdict);
  const hasTick = useExerciseWork((work) => isFinished(work, rule));
  const lostTick = useLostTicks()(rule);
  const verdict = useMemo(
    () => tested ?? (lostTick ? explainLostTick(rule, lostTick) : null),
    [tested, lostTick, rule],
  );
  const isRunning = verdict?.kind === 'running';
  const next = EXERCISES[EXERCISES.indexOf(exercise) + 1];
  const problem = useMemo(
    () => (verdict?.kind === 'failed' && verdict.line !== null ? { line: verdict.line, message: verdict.text } : null),
    [verdict],
  );
  return (
    <section className="task" aria-label={t`Exercise`} data-editor>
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
        {next && hasTick && verdict && !isRunning && (
          <Button onClick={() => openExercise(next.rule)}>{t`Next exercise`}</Button>
        )}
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
