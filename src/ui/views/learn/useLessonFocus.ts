// Leads the keyboard through a lesson: from a question to its choices, and from an answer or a reached goal to Continue.

import { useEffect, useLayoutEffect } from 'react';
import { focusSource, isUsingKeys } from '../../browser/focusSource.ts';
import { NO_CONTROL } from '../../browser/keepFocus.ts';
import { moveFocus } from '../../browser/moveFocus.ts';
import type { LessonState } from '../../lessons/lesson.ts';
import { isEmbedded } from '../../store/embedded.ts';
import { selectIsPresenting, selectScenario } from '../../store/selectors.ts';
import { pageStore, usePage } from '../../store/store.ts';

/** Where the focus is when a lesson opens: nowhere, or on the button that led to it. */
const ENTRANCES = `${NO_CONTROL}, .area, .topbar-area, .lesson-list`;

const find = (selector: string): HTMLElement | null => document.querySelector<HTMLElement>(selector);

export function useLessonFocus({ phase, stop }: LessonState): void {
  const { script } = usePage(selectScenario);
  const isAtGoal = phase === 'act';

  // biome-ignore lint/correctness/useExhaustiveDependencies: two stops in a row can have the same phase
  useLayoutEffect(() => {
    if (phase !== 'free' && phase !== 'left' && mayLead(phase === 'solved' || phase === 'reached')) lead();
  }, [script, phase, stop?.number]);

  // The first Tab skips the top bar and the words of the sentence.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each lesson has its own first Tab
  useEffect(() => {
    function focusAction(press: KeyboardEvent): void {
      if (press.key !== 'Tab') return;
      removeEventListener('keydown', focusAction);
      const from = document.activeElement;
      if (press.shiftKey || !from?.matches(isAtGoal ? `${ENTRANCES}, .lesson-forward` : ENTRANCES)) return;
      const first = isAtGoal
        ? '.puzzle .button:not([aria-disabled]), .learn [data-node][tabindex="0"]'
        : '.lesson-choice:enabled';
      const action = find('.lesson-action') ?? find(first) ?? find('.lesson-forward');
      if (!action || action === from) return;
      action.focus();
      press.preventDefault();
    }
    addEventListener('keydown', focusAction);
    return () => removeEventListener('keydown', focusAction);
  }, [script, isAtGoal]);
}

/** It scrolls only to what is wholly out of the window, because the text above should stay in sight. */
function lead(): void {
  const target = find('.lesson [data-focus-home]');
  if (!target || target === document.activeElement) return;
  const { top, bottom } = target.getBoundingClientRect();
  moveFocus(target, { preventScroll: bottom > 0 && top < innerHeight });
}

/** The focus stays where a reader has put it for something else, such as Back, the dots or the logs. */
function mayLead(isGoalReached: boolean): boolean {
  const focused = document.activeElement;
  if (!focused || !document.hasFocus() || !isUsingKeys()) return false;
  // A remote control sends keys too, and a hall shouldn't see a focus ring.
  const state = pageStore.getState();
  // In the editor, the keys may be meant for the text.
  if (focused.matches(NO_CONTROL)) return !isEmbedded && !selectIsPresenting(state) && !state.isPreview;
  const done = `.lesson-forward, .lesson-choices${isGoalReached ? ', .ring' : ''}`;
  return focusSource() !== 'pointer' && focused.closest(done) !== null;
}
