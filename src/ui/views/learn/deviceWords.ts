// Lessons say "click". On a touch screen, the reader sees "tap".
import { useMedia } from '../../widgets/useMedia.ts';

const withTaps = (text: string): string => text.replace(/\bClick\b/g, 'Tap').replace(/(?<!right[ -])\bclick\b/g, 'tap');

/** Turns the text of a goal or a hint into the words for this device. */
export function useDeviceWords(): (text: string) => string {
  return useMedia('(pointer: coarse)') ? withTaps : (text) => text;
}
