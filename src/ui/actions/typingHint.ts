// The hint for a line that is typed beside an editor's text. While it shows, the rest of that line does nothing.
import { t } from '../../translations/translate.ts';
import { isComposing } from '../browser/isComposing.ts';
import { dismissNotice, notify } from '../session/notices.ts';
import { type Notice, pageStore } from '../store/store.ts';
import { shortcutText } from './shortcutText.ts';

/** These keys only change other keys, so they don't end the hint. */
export const isModifier = ({ key }: KeyboardEvent): boolean =>
  /^(Shift|Control|Alt|AltGraph|Meta|CapsLock|NumLock)$/.test(key);

/** Some keyboards type with AltGr or Option, which Windows reports as Ctrl+Alt. Alt with a plain letter is a command. */
const isCombination = ({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean =>
  metaKey || (altKey ? /^[a-z\d]$/i.test(key) : ctrlKey);

/** Whether a key would type a character other than a space, or begin one, as an accent or an input method does. */
export const typesCharacter = (press: KeyboardEvent): boolean =>
  (/^(\S|Dead)$/u.test(press.key) || isComposing(press)) && !isCombination(press);

/** Whether a key would change a text. */
export const isTypingKey = (press: KeyboardEvent): boolean =>
  typesCharacter(press) || (/^(\s|Enter|Backspace|Delete)$/.test(press.key) && !isCombination(press));

const hintTitle = (): string => t`Click the text to type`;

/** The notice is the only state, so keys are never off without a reason on the screen. */
export const findTypingHint = (): Notice | undefined =>
  pageStore.getState().notices.find(({ title }) => title === hintTitle());

export function showTypingHint(): void {
  const detail = t`Typing is off until you press Esc. To act, use the buttons or ${shortcutText('$mod+k')}.`;
  notify(pageStore, {
    tone: 'info',
    title: hintTitle(),
    detail,
    action: null,
    outlastsEdits: true,
    isPersistent: true,
  });
}

export function endTypingHint(): void {
  const hint = findTypingHint();
  if (hint) dismissNotice(pageStore, hint.id);
}
