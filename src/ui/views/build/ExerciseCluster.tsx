// Shows a simulated cluster beside an exercise.
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { isLogRule } from '../../../content/exercises/demos.ts';
import type { Exercise } from '../../../content/exercises/exercises.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import { ComparedRuns } from '../../lazy/LazyScreens.tsx';
import { ErrorBoundary } from '../../widgets/ErrorBoundary.tsx';
import { comparison, type PreviewVerdict, previewPaperRule, previewStore, stopPreview } from './preview.ts';

const PAPER = later`With the paper’s rule`;
const OWN = later`With your code`;

const NOTES: Readonly<Partial<Record<PreviewVerdict['code'], Untranslated>>> = {
  paper: later`Run the tests, and these servers use your code.`,
  unseen: later`The tests have found a mistake, but it makes no difference in this run.`,
};

export function ExerciseCluster({ exercise }: { readonly exercise: Exercise }) {
  const { code, brokenAt } = useStore(previewStore);
  const { runs, problem } = useStore(comparison.store);
  useEffect(() => {
    void previewPaperRule(exercise);
    return stopPreview;
  }, [exercise]);
  // With two runs there is only room for servers or logs, not both.
  const shown = !isLogRule(exercise.rule) ? 'servers' : runs.length > 1 ? 'logs' : 'both';
  const note = NOTES[code];
  const waiting = code === 'wrong' ? t`Looking for a run in which your code makes a difference…` : '';
  return (
    <section className="build-cluster" aria-label={t`A cluster that uses this rule`} data-runs={runs.length}>
      <ErrorBoundary name={t`The cluster`}>
        <ComparedRuns
          comparison={comparison}
          shown={shown}
          titles={code === 'paper' ? [t(PAPER)] : [t(OWN), t(PAPER)]}
          brokenAt={brokenAt}
        />
      </ErrorBoundary>
      <p className="build-note">{runs.length > 0 ? note && t(note) : problem || waiting}</p>
    </section>
  );
}
