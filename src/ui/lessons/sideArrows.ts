// In a lesson, ← and → go back and forward, and forward gives an answer away. But a reader who is among the servers or the
// choices expects these keys to move the focus.

import { isFocusedByRemote, isNavigatingByKeys } from '../browser/focusSource.ts';
import { selectArea, selectIsPresenting, selectIsRunVisible } from '../store/selectors.ts';
import { pageStore } from '../store/store.ts';
import { selectIsLecture } from './lessonHelp.ts';

type KeyPress = Pick<KeyboardEvent, 'key' | 'target'>;

const VERTICAL = { ArrowDown: 1, ArrowUp: -1 };
const SIDEWAYS = { ArrowRight: 1, ArrowLeft: -1 };

/** Never in front of a hall, where these keys may come from a remote control. */
export function movesFocusSideways({ key, target }: KeyPress): boolean {
  if (!(key in SIDEWAYS) || !(target instanceof Element) || !isNavigatingByKeys()) return false;
  const state = pageStore.getState();
  if (selectArea(state) !== 'learn' || !selectIsRunVisible(state)) return false;
  if (selectIsPresenting(state) || selectIsLecture(state)) return false;
  if (target.matches('.lesson-choices')) return !isFocusedByRemote();
  return target.matches('.lesson-choice, .ring [data-node], .ring [data-message]');
}

/** How far each arrow key moves the focus among servers, messages or choices. */
export const arrowSteps = (press: KeyPress): Readonly<Record<string, number>> =>
  movesFocusSideways(press) ? SIDEWAYS : VERTICAL;
