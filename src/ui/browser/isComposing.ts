// Whether a key press belongs to an input method (IME). Chinese input uses Enter, Escape and the arrows to choose words.

/** Safari ends the composition before it reports the last key, so only this key code identifies that key. */
const IME_KEY_CODE = 229;

export const isComposing = (press: Pick<KeyboardEvent, 'isComposing' | 'keyCode'>): boolean =>
  press.isComposing || press.keyCode === IME_KEY_CODE;
