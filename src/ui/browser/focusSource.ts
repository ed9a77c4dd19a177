// How the focus got where it is: by pointer or by keyboard. After a click, Space should play or pause the run, not press the
// clicked button again. `:focus-visible` can't tell the two apart: it matches as soon as a key is down.
import { moveFocus } from './moveFocus.ts';
import { matchesMedia } from './useMedia.ts';

/** `escape`: closing a menu or dialog returned the focus to the button that opened it. */
type FocusSource = 'pointer' | 'key' | 'escape';

let latest: FocusSource | null = null;
let source: FocusSource = 'key';
let latestKey = '';
let latestPointerType = '';
let sourceKey = '';
/** No key that moves the focus has been pressed since the last click. */
let isAfterClick = false;

/** Starts to track how the focus moves. Call it once. */
export function watchFocus(): void {
  addEventListener('pointerdown', () => (latest = source = 'pointer'), true);
  addEventListener('keydown', ({ key }) => (latest = key === 'Escape' ? 'escape' : 'key'), true);
  // `data-tabbed` tells those who navigate by keyboard from those who only use shortcuts or a remote control.
  const root = document.documentElement;
  addEventListener('keyup', ({ key }) => key === 'Tab' && root.toggleAttribute('data-tabbed', true), true);
  addEventListener('pointerdown', () => root.removeAttribute('data-tabbed'), true);
  addEventListener('focusin', () => (source = latest ?? 'key'), true);
  addEventListener('focusin', () => (sourceKey = latestKey), true);
  addEventListener('pointerdown', () => (isAfterClick = true), true);
  addEventListener('pointerdown', ({ pointerType }) => (latestPointerType = pointerType), true);
  addEventListener('keydown', noteKey, true);
}

/** Linux's WebKit gives Shift+Tab no `key`. */
export const isTab = ({ key, code }: KeyboardEvent): boolean => key === 'Tab' || code === 'Tab';

function noteKey(press: KeyboardEvent): void {
  latestKey = isTab(press) ? 'Tab' : press.key;
  if (['Tab', 'Enter', 'ArrowUp', 'ArrowDown'].includes(latestKey)) isAfterClick = false;
}

/** Stays true when Escape closes a menu that a key has opened, and false if a click has opened it. */
export const isNavigatingByKeys = (): boolean => source !== 'pointer' && !isAfterClick;

/** Whether the focus came after one of the keys that a remote control for presentations sends. */
export const isFocusedByRemote = (): boolean => ['ArrowRight', 'ArrowLeft', 'PageDown', 'PageUp'].includes(sourceKey);

export const isFocusedByTab = (): boolean => source === 'key' && sourceKey === 'Tab';

/** Returns what moved the focus last: the pointer, a key, or Escape. */
export const focusSource = (): FocusSource => source;

/**
 * Whether focusing a text now would open a keyboard on the screen: the last input was a finger's or a pen's, on a phone
 * or a tablet. A laptop with a touch screen has real keys.
 */
export const mayOpenKeyboard = (): boolean =>
  latest === 'pointer' && latestPointerType !== 'mouse' && matchesMedia('(pointer: coarse)');

/** Whether the user's last input was a key. */
export const isUsingKeys = (): boolean => latest !== null && latest !== 'pointer';

/** Moves the focus on the user's behalf. One that came by pointer still counts as such. */
export function passFocus(element: HTMLElement | SVGElement): void {
  const isByPointer = source === 'pointer';
  moveFocus(element, { preventScroll: isByPointer || element.hasAttribute('data-focus-rest') });
  if (isByPointer) source = 'pointer';
}
