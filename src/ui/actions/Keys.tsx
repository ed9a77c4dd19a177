// The keyboard: runs the actions of the registry by their keys.

import { useEffect } from 'react';
import { createKeybindingsHandler } from 'tinykeys';
import { session } from '../session/pageSession.ts';
import { selectIsShown } from '../store/selectors.ts';
import { pageStore } from '../store/store.ts';
import { focusMover } from '../widgets/focusMover.ts';
import { isComposing } from '../widgets/isComposing.ts';
import { type Action, runAction } from './action.ts';
import { isCollecting, passOn, takeKeys } from './pendingKeys.ts';
import { ACTIONS, keyBindings } from './registry.ts';

/** Elements that handle keys themselves while they have the focus. */
const TYPING = 'input:not([type=range]), textarea, select, [contenteditable=""], [contenteditable=true]';
const OWN_KEYS = 'dialog, [role=dialog], [role=menu], [role=combobox]';
/** Sliders handle the keys that move them. In the one that shows the time, the arrow keys step, as everywhere. */
const SLIDER = 'input[type=range]:not(.scrubber)';
const SLIDES = /^(Arrow(Left|Right|Up|Down)|Home|End|PageUp|PageDown)$/;
// Not tabs: a tab opens when it gets the focus, so Space does nothing there. Nor something on the stage that's already selected.
const PRESSABLE =
  'button:not([role=tab]), a[href], summary, [role=button]:not(.ring [aria-pressed=true]), [role=option], [role=menuitem]';

/** Also inside of a shadow root, such as that of the code editor. */
const targetOf = (press: KeyboardEvent): EventTarget | null => press.composedPath()[0] ?? press.target;

/** Whether the page handles this key, and not the element with the focus. */
function isForPage(press: KeyboardEvent): boolean {
  if (press.defaultPrevented || isComposing(press)) return false;
  // Also while the dialog is still loading.
  if (pageStore.getState().dialog !== null && press.key !== 'Escape') return false;
  const target = targetOf(press);
  if (!(target instanceof Element)) return true;
  if (target.closest(TYPING)) return false;
  if (target.closest(OWN_KEYS)) return false;
  if (target.matches(SLIDER) && SLIDES.test(press.key) && !press.shiftKey) return false;
  // In a lesson, Enter opens the menu of what is on the stage, and Space goes on with the text.
  if (press.key === ' ' && pageStore.getState().area === 'learn' && target.closest('.ring')) return true;
  // Space and Enter press a button that was reached by keyboard, but not one that was clicked.
  const pressing = focusMover() === 'key' ? [' ', 'Enter'] : focusMover() === 'escape' ? ['Enter'] : [];
  return !pressing.includes(press.key) || !target.closest(PRESSABLE);
}

/** Keys of actions that many elements would handle, too. */
const SHARED = new Set([' ', 'Enter', 'ArrowLeft', 'ArrowRight', 'Home', 'End']);

/** After a click, only the page gets the shared keys, not the element that was clicked. */
function isOnlyForPage(press: KeyboardEvent): boolean {
  const isPlain = !press.ctrlKey && !press.metaKey && !press.altKey;
  return focusMover() !== 'key' && isPlain && SHARED.has(press.key) && !isCollecting() && isForPage(press);
}

/** Runs the waiting actions one after the other. Null: none is waiting. */
let queue: Promise<void> | null = null;

/**
 * Runs an action. If it isn't available, it may become so when the engine has answered the requests before, so it waits for them.
 * The repeats of a key held down don't wait: otherwise they would go on after it's released. False: nothing happened.
 */
function runByKey(action: Action, isRepeated: boolean): boolean {
  const answers = session.settled();
  if (isRepeated && answers) return true;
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
  useEffect(() => {
    const bindings: Record<string, (press: KeyboardEvent) => void> = {};
    for (const key of ACTIONS.flatMap(({ keys = [] }) => keys)) {
      bindings[key] = (event) => {
        const state = pageStore.getState();
        const action = keyBindings(state.area).get(key);
        if (!action || (action.group !== 'page' && !selectIsShown(state))) return;
        const isCombination = key.startsWith('$mod');
        if (isCombination ? isComposing(event) : !isForPage(event)) return;
        const target = targetOf(event);
        if (isCombination && target instanceof Element && target.closest(TYPING) && key !== '$mod+k') return;
        if (event.code === 'Space' && document.activeElement instanceof HTMLElement) document.activeElement.blur();
        if (runByKey(action, event.repeat)) event.preventDefault();
      };
    }
    const handle = createKeybindingsHandler(bindings);
    const handleAlone = (press: KeyboardEvent) => {
      if (!isOnlyForPage(press)) return;
      handle(press);
      press.preventDefault();
      press.stopPropagation();
    };
    // Starts when a run has loaded, with the keys pressed since the page appeared.
    const begin = () => {
      for (const press of takeKeys()) if (!passOn(press)) handle(press);
      addEventListener('keydown', handleAlone, true);
      addEventListener('keydown', handle);
    };
    const stop = pageStore.subscribe(
      (state) => state.world !== null || state.fault !== null || !selectIsShown(state),
      (isThere) => isThere && begin(),
      { fireImmediately: true },
    );
    return () => {
      stop();
      removeEventListener('keydown', handleAlone, true);
      removeEventListener('keydown', handle);
    };
  }, []);
  return null;
}
