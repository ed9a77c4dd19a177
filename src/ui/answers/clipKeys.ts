// The keys of a lesson, for the clip of an answer.

import { focusSource } from '../browser/focusSource.ts';
import { pageStore } from '../store/store.ts';
import { clipPlayer } from './clipPlayer.ts';

const KEYS: Readonly<Record<string, () => void>> = {
  ' ': clipPlayer.toggle,
  k: clipPlayer.toggle,
  ArrowRight: clipPlayer.next,
  PageDown: clipPlayer.next,
  ArrowLeft: clipPlayer.back,
  PageUp: clipPlayer.back,
};

function handle(press: KeyboardEvent): void {
  const { key, target, altKey, ctrlKey, metaKey } = press;
  const run = KEYS[key];
  const { dialog, isBlank, hasCharacterKeys } = pageStore.getState();
  if (!run || altKey || ctrlKey || metaKey || dialog !== null || isBlank || (key === 'k' && !hasCharacterKeys)) return;
  const isIn = (selector: string): boolean => target instanceof Element && target.closest(selector) !== null;
  if (isIn('input, [role=menu]') || (key === ' ' && focusSource() === 'key' && isIn('button'))) return;
  if (key.startsWith('Arrow') && focusSource() === 'key' && isIn('.lesson-dots')) return;
  press.preventDefault();
  run();
}

/** Returns a function that stops it. It captures, because the page's own handler keeps these keys from the elements. */
export function watchClipKeys(): () => void {
  addEventListener('keydown', handle, true);
  return () => removeEventListener('keydown', handle, true);
}
