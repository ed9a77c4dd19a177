// Checks the lesson that is being written, and keeps its preview at the cursor.

import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { withoutLinesByHand } from '../../../model/scenario/byHand.ts';
import type { GoalWarning } from '../../../model/scenario/lessonReview.ts';
import { backgroundEngine, session } from '../../app/pageSession.ts';
import { type Checker, createChecker, type ScriptCheck, TYPING_PAUSE_MS } from '../../script/checker.ts';
import { allowCodeOf, isCodeAllowed } from '../../session/ownCode.ts';
import { previewTargetAt } from './lessonText.ts';
import { showPreview } from './showPreview.ts';

/** Students get a lesson without what its writer did by hand. */
const createLessonChecker = (): Checker =>
  createChecker((scenario, options) => backgroundEngine.runLines(withoutLinesByHand(scenario), options), isCodeAllowed);

/** Returns the latest check, which may be for an earlier text, and a function that allows the text's code and runs it now. */
export function useLessonCheck(text: string): readonly [ScriptCheck | null, () => void] {
  const [checker] = useState(createLessonChecker);
  const check = useStore(checker.store);
  useEffect(() => {
    const timer = setTimeout(() => void checker.check(text), checker.store.getState() ? TYPING_PAUSE_MS : 0);
    return () => {
      clearTimeout(timer);
      checker.cancel();
    };
  }, [checker, text]);
  const runNow = (): void => {
    if (check?.kind === 'code') allowCodeOf(check.scenario);
    checker.cancel();
    void checker.check(text);
  };
  return [check, runNow];
}

/** Reviews the goals once the text has its verdict. The next edit ends that. Undefined until there is a result. */
export function useGoalWarnings(check: ScriptCheck | null): readonly GoalWarning[] | undefined {
  const [reviewed, setReviewed] = useState<{ check: ScriptCheck; warnings: readonly GoalWarning[] } | null>(null);
  useEffect(() => {
    if (check?.kind !== 'ran') return;
    const abort = new AbortController();
    void backgroundEngine.reviewGoals(check.scenario, abort.signal).then((warnings) => {
      if (warnings) setReviewed({ check, warnings });
    });
    return () => abort.abort();
  }, [check]);
  return reviewed?.check === check ? reviewed.warnings : undefined;
}

/** Keeps the preview at the stop that `line` belongs to. While the text has errors, the last valid preview stays. */
export function useLessonPreview(check: ScriptCheck | null, line: number): void {
  const ran = check?.kind === 'ran' ? check : null;
  const place = useMemo(() => ran && previewTargetAt(ran.text, ran.scenario.script, line), [ran, line]);
  const { stop = 0, shows = 'text', choice = null, moves = 0 } = place ?? {};
  useEffect(() => {
    if (ran) void showPreview(session, withoutLinesByHand(ran.scenario), ran.run.trial, { stop, shows, choice, moves });
  }, [ran, stop, shows, choice, moves]);
}
