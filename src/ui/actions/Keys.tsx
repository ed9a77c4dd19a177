// The keyboard: runs the actions of the registry by their keys.

import { useEffect } from 'react';
import { createKeybindingsHandler } from 'tinykeys';
import { t } from '../../translations/translate.ts';
import { announce } from '../announcer/announce.ts';
import { pendingNavigation } from '../app/history/navigationQueue.ts';
import { session } from '../app/pageSession.ts';
import { focusSource } from '../browser/focusSource.ts';
import { isComposing } from '../browser/isComposing.ts';
import { isUsable, releaseFocus } from '../browser/keepFocus.ts';
import { movesFocusSideways } from '../lessons/sideArrows.ts';
import { selectArea, selectIsRunVisible } from '../store/selectors.ts';
import { pageStore } from '../store/store.ts';
import { type Action, runAction } from './action.ts';
import { cancelMenuOfUsedKey } from './menuKey.ts';
import { bufferForWidget, isBufferingForWidget, takeBufferedKeys } from './pendingKeys.ts';
import { ACTIONS, actionOfKey } from './registry.ts';
import {
  endTypingHint,
  findTypingHint,
  isModifier,
  isTypingKey,
  showTypingHint,
  typesCharacter,
} from './typingHint.ts';

/** Elements that handle keys themselves while they have the focus. */
const TEXT_INPUTS =
  'input:not([type=range], .stand-in-field), textarea, select, [contenteditable=""], [contenteditable=true]';
/** The shortcuts that work there too. */
const KEYS_IN_TEXT = ['$mod+k', '$mod+p'];
const LAYERS = 'dialog, [role=dialog], [role=menu]';
const OWN_KEYS = `${LAYERS}, [role=combobox]`;
/** Sliders handle their own keys, except the time slider: there the arrow keys step through the run. */
const SLIDER = 'input[type=range]:not(.scrubber)';
const SLIDER_KEYS = /^(Arrow(Left|Right|Up|Down)|Home|End|PageUp|PageDown)$/;
// Elements that Space or Enter activates. Tabs (opened by focus) and selected stage elements are excluded.
const PRESSABLE =
  'button:not([role=tab]), a[href], summary, [role=button]:not(.ring [aria-pressed=true]), [role=option], [role=menuitem]';

/** Returns the event's real target, even inside a shadow root such as the code editor's. */
const targetOf = (press: KeyboardEvent): EventTarget | null => press.composedPath()[0] ?? press.target;

/** Whether the page handles this key, and not the element with the focus. */
function isForPage(press: KeyboardEvent): boolean {
  if (press.defaultPrevented || isComposing(press)) return false;
  // An open dialog blocks the page's shortcuts, even while the dialog is still loading.
  if (pageStore.getState().dialog !== null && press.key !== 'Escape') return false;
  // The browser closes the popover, and the selection stays.
  if (press.key === 'Escape' && document.querySelector('[popover=auto]:popover-open')) return false;
  const target = targetOf(press);
  if (!(target instanceof Element)) return true;
  // A field has no use for the debugger's function keys.
  if (/^F\d+$/.test(press.key)) return !target.closest(LAYERS);
  if (target.closest(TEXT_INPUTS)) return false;
  if (target.closest(OWN_KEYS)) return false;
  // A remote control must still work after the lecturer has dragged the slider.
  if (press.key.startsWith('Page') && selectArea(pageStore.getState()) === 'learn') return true;
  if (target.matches(SLIDER) && SLIDER_KEYS.test(press.key) && !press.shiftKey) return false;
  // In a lesson, Space continues the lesson even if a server has the focus. Enter opens the server's menu.
  if (press.key === ' ' && selectArea(pageStore.getState()) === 'learn' && target.closest('.ring')) return true;
  // The button that has led to this area keeps the focus, but Space is for the run.
  if (press.key === ' ' && target.matches(pendingNavigation() ? '.area' : '.area[aria-current]')) return true;
  // Space and Enter press a button that was reached by keyboard, but not one that was clicked.
  const pressing = focusSource() === 'key' ? [' ', 'Enter'] : focusSource() === 'escape' ? ['Enter'] : [];
  return !pressing.includes(press.key) || !target.closest(PRESSABLE);
}

/** Shortcut keys that focused elements would also handle. */
const SHARED_KEYS = new Set([' ', 'Enter', 'ArrowLeft', 'ArrowRight', 'Home', 'End']);

/** After a click, only the page gets the shared keys, not the element that was clicked. */
function isOnlyForPage(press: KeyboardEvent): boolean {
  if (movesFocusSideways(press)) return false;
  const isPlain = !press.ctrlKey && !press.metaKey && !press.altKey;
  return (
    focusSource() !== 'key' && isPlain && SHARED_KEYS.has(press.key) && !isBufferingForWidget() && isForPage(press)
  );
}

/**
 * An editor's text with its controls has `data-editor`, also while its code is loading. No event says that a style has
 * hidden it, so this runs before each key, and whenever the pointer or the focus may bring up a tooltip or a menu.
 */
function noteEditorInSight(): void {
  const isEditorInSight = [...document.querySelectorAll('[data-editor]')].some(isUsable);
  if (isEditorInSight !== pageStore.getState().isEditorInSight) pageStore.setState({ isEditorInSight });
  if (!isEditorInSight) endTypingHint();
}

/** Whether a key is pressed beside an editor's text, and not in a field, a menu or a dialog, which may still be loading. */
function isBesideText(press: KeyboardEvent): boolean {
  const { isEditorInSight, dialog } = pageStore.getState();
  const target = targetOf(press);
  const hasOwnKeys = target instanceof Element && target.closest(`${TEXT_INPUTS}, ${OWN_KEYS}, [popover]`) !== null;
  return isEditorInSight && dialog === null && !isBufferingForWidget() && !hasOwnKeys;
}

/** While the typing hint shows, cancels a key that types, and returns true. Other keys end the hint, but for modifiers. */
function swallowStrayKey(press: KeyboardEvent): boolean {
  if (!findTypingHint() || isModifier(press)) return false;
  noteEditorInSight();
  if (!isTypingKey(press) || !isBesideText(press)) {
    endTypingHint();
    return false;
  }
  press.preventDefault();
  press.stopImmediatePropagation();
  return true;
}

/** A press of the pointer waits for its click, which would miss its target if the hint's room went to the panel earlier. */
function endHintAtFocus(): void {
  if (focusSource() !== 'pointer') endTypingHint();
}

/** The chain of actions that wait for the engine; null if no action is waiting. */
let queue: Promise<void> | null = null;

/**
 * Runs an action. An unavailable action is retried after the engine has answered all pending requests. Auto-repeated keys are
 * never queued, because they would run after the key is released. Returns false if nothing was run or queued.
 */
function runByKey(action: Action, isRepeated: boolean): boolean {
  const answers = session.settled();
  if (isRepeated && answers) return true;
  // While an area opens, the store still has the run of the last area.
  if (action.group !== 'page') queue ??= pendingNavigation()?.catch(() => {}) ?? null;
  if (action.waitsForEngine) queue ??= answers;
  if (queue === null && runAction(action) === null) return true;
  if (queue === null && answers === null) return false;
  const last: Promise<void> = (queue ?? Promise.resolve())
    .then(() => session.settled())
    .then(() => {
      runAction(action);
      if (queue === last) queue = null;
    });
  queue = last;
  return true;
}

export default function Keys(): null {
  useEffect(() => cancelMenuOfUsedKey(), []);
  useEffect(() => {
    /** The latest press that was an action's key, whether or not the action could run. */
    let shortcut: KeyboardEvent | null = null;
    const bindings: Record<string, (press: KeyboardEvent) => void> = {};
    for (const key of ACTIONS.flatMap(({ keys = [] }) => keys)) {
      bindings[key] = (event) => {
        const state = pageStore.getState();
        const action = actionOfKey(key, state);
        if (action) shortcut = event;
        if (!action || (action.group !== 'page' && state.isLoadingJob)) return;
        const isCombination = key.startsWith('$mod');
        if (isCombination ? isComposing(event) : !isForPage(event)) return;
        const target = targetOf(event);
        if (isCombination && target instanceof Element && target.closest(TEXT_INPUTS) && !KEYS_IN_TEXT.includes(key))
          return;
        // The key would give a clicked button a focus ring.
        if (event.code === 'Space' && focusSource() === 'pointer' && target instanceof HTMLElement) releaseFocus();
        if (runByKey(action, event.repeat)) return event.preventDefault();
        // Without sight, a step that can't be taken is like a key that wasn't noticed. Shift+F10 goes on to open a menu.
        const unavailable =
          action.group === 'time' && key !== 'Shift+F10' && !event.repeat && action.unavailable?.(state);
        if (unavailable) announce(t`Not available: ${unavailable}`);
      };
      // Some keyboards type a sign with AltGr or Option. tinykeys reports that as Alt, and on Windows as Ctrl+Alt.
      if (/^\W$/.test(key)) bindings[`[Control]+Alt+${key}`] = bindings[key];
    }
    const runShortcut = createKeybindingsHandler(bindings, { ignore: () => false }); // `isForPage` decides that
    const handle = (press: KeyboardEvent): void => {
      noteEditorInSight();
      runShortcut(press);
      if (press === shortcut || press.defaultPrevented || !typesCharacter(press) || !isBesideText(press)) return;
      press.preventDefault(); // Firefox would open its search for some signs.
      showTypingHint();
    };
    const handleAlone = (press: KeyboardEvent) => {
      if (!isOnlyForPage(press)) return;
      handle(press);
      press.preventDefault();
      press.stopPropagation();
    };
    const listening = new AbortController();
    const { signal } = listening;
    // Starts handling keys once a run has loaded, beginning with the keys buffered since the page appeared.
    const begin = () => {
      for (const press of takeBufferedKeys()) if (!bufferForWidget(press) && !swallowStrayKey(press)) handle(press);
      addEventListener('keydown', swallowStrayKey, { capture: true, signal });
      addEventListener('keydown', handleAlone, { capture: true, signal });
      addEventListener('keydown', handle, { signal });
      addEventListener('click', endTypingHint, { capture: true, signal });
      addEventListener('focusin', endHintAtFocus, { signal });
      for (const type of ['pointerover', 'focusin']) addEventListener(type, noteEditorInSight, { signal });
    };
    const stop = pageStore.subscribe(
      (state) => state.world !== null || state.fault !== null || !selectIsRunVisible(state),
      (isThere) => isThere && begin(),
      { fireImmediately: true },
    );
    return () => {
      stop();
      listening.abort();
    };
  }, []);
  return null;
}
