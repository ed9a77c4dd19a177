// Replaces "click" by "tap" in goals and hints on a touch screen. In other texts, the word may be a key or a value.
// A translation must use one word that fits both.
import { verbatim } from '../../translations/translate.ts';
import { matchesMedia, useMedia } from '../browser/useMedia.ts';

const TOUCH_QUERY = '(pointer: coarse)';

const withTaps = (text: string): string =>
  text.replace(/\bClick\b/g, verbatim`Tap`).replace(/(?<!right[ -])\bclick\b/g, 'tap');

const unchanged = (text: string): string => text;

/** Returns a function that replaces "click" by "tap" on a touch screen. */
export function useTouchWording(): (text: string) => string {
  return useMedia(TOUCH_QUERY) ? withTaps : unchanged;
}

/** Does the same outside a component. */
export const withTouchWording = (text: string): string => (matchesMedia(TOUCH_QUERY) ? withTaps(text) : text);
