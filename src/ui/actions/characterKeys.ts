// Shortcuts of one character. Speech input types them by accident, so a setting turns them off (WCAG 2.1.4).
import type { PageState } from '../store/store.ts';

/** Whether a shortcut in tinykeys notation types a letter, digit or sign. Space doesn't count. */
export const isCharacterKey = (key: string): boolean => /^(Shift\+)?(.|NumpadAdd|NumpadSubtract)$/.test(key);

/** Whether a key is a letter that is off beside an editor, where it may be meant for the text. */
const isTextLetter = (key: string): boolean => /^(Shift\+)?\p{L}$/u.test(key) && key !== 'k';

export const isKeyOn = (key: string, { hasCharacterKeys, isEditorInSight }: PageState): boolean =>
  (hasCharacterKeys || !isCharacterKey(key)) && !(isEditorInSight && isTextLetter(key));
