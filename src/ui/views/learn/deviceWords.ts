// Lessons say "click". On a touch screen, the reader sees "tap". A translation needs one word that fits both.
import { verbatim } from '../../../translations/translate.ts';
import { useMedia } from '../../widgets/useMedia.ts';

const withTaps = (text: string): string =>
  text.replace(/\bClick\b/g, verbatim`Tap`).replace(/(?<!right[ -])\bclick\b/g, 'tap');

/** Turns the text of a goal or a hint into the words for this device. */
export function useDeviceWords(): (text: string) => string {
  return useMedia('(pointer: coarse)') ? withTaps : (text) => text;
}
