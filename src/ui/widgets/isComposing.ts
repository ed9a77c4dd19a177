// Whether a key belongs to an input method. In Chinese, Enter, Escape and the arrows choose among the words that it offers.

/** Safari ends the composition before it reports the key that ended it. Only the code tells that key from others. */
const FOR_INPUT_METHOD = 229;

export const isComposing = (press: Pick<KeyboardEvent, 'isComposing' | 'keyCode'>): boolean =>
  press.isComposing || press.keyCode === FOR_INPUT_METHOD;
