// Keeps the focus in the page. When the focused element is removed, disabled, hidden or made inert, browsers drop the focus to
// <body>, and a keyboard or screen reader user loses their place. A view that knows a better place just focuses it.

import { focusSource, passFocus } from './focusSource.ts';
import { isFocusOutside } from './moveFocus.ts';

type Focusable = HTMLElement | SVGElement;

/** A focused element and its ancestors, innermost first, each with the position that it had among its siblings. */
type Trail = readonly { readonly element: Focusable; readonly index: number }[];

/** When one of these closes, the focus returns to where it came from. */
const LAYERS = 'dialog, [role=dialog], [role=menu], [popover], [data-focus-layer]';

/** The focus stays within such a part of the page. Its `data-focus-home` is preferred to controls that aren't near. */
const PARTS = ['section', 'main', 'dialog', '[role=tabpanel]', '.tool-row', '.page'].join();

/** No fields, because they open a phone's keyboard and swallow shortcuts. */
const CONTROLS = 'button:not([tabindex="-1"]), a[href], summary, [role=gridcell], [tabindex="0"]';

/** A second Enter must not answer a question. The others open a popover, take the arrow keys, or are about to go too. */
const AVOIDED = 'input, textarea, .lesson-choice, .live-word, [role=separator], [data-message]';

/** Matches what has the focus while no control has it. */
export const NO_CONTROL = 'body, [data-focus-rest]';

const openers = new WeakMap<Element, Trail>();

function trailOf(element: Focusable): Trail {
  const parent = element.parentElement;
  return parent && !element.matches('body, #root')
    ? [{ element, index: [...parent.children].indexOf(element) }, ...trailOf(parent)]
    : [];
}

/** Whether an element is shown, and neither disabled nor inert. */
export function isUsable(element: Element): boolean {
  if (!element.isConnected || element.matches(':disabled, [inert], [inert] *')) return false;
  const { display, visibility } = getComputedStyle(element);
  return visibility === 'visible' && (display === 'contents' || element.getClientRects().length > 0);
}

/** Returns whether the element took the focus. */
function tryFocus(element: Focusable): boolean {
  if (!isUsable(element)) return false;
  passFocus(element);
  return element.contains(document.activeElement);
}

/** Focuses a part of the page itself. There, all keys are the page's, and Tab leads to the part's first control. */
export function restFocusOn(part: Focusable | null): boolean {
  if (!part || !isUsable(part)) return false;
  const isFocusable = part.hasAttribute('tabindex');
  if (!isFocusable) part.tabIndex = -1;
  part.dataset.focusRest = '';
  const restore = (blur?: Event): void => {
    if (document.activeElement === part) return; // only the window has lost the focus
    const next = (blur as FocusEvent | undefined)?.relatedTarget;
    if (next instanceof Element && next.closest('dialog, [role=menu], .stand-in-field')) return; // they give it back
    if (!isFocusable) part.removeAttribute('tabindex');
    delete part.dataset.focusRest;
    part.removeEventListener('blur', restore);
  };
  part.addEventListener('blur', restore);
  const hasFocus = tryFocus(part);
  if (!hasFocus) restore();
  return hasFocus;
}

/** Moves the focus from a control to the part of the page around it. Use it in place of `blur()`. */
export function releaseFocus(): void {
  restFocusOn(document.activeElement?.closest<HTMLElement>(PARTS) ?? null);
}

function controlsIn(element: Element): Focusable[] {
  const all = [element, ...element.querySelectorAll(CONTROLS)] as Focusable[];
  return all.filter((one) => one.matches(CONTROLS) && !one.matches(AVOIDED));
}

/** The controls in `parent`: those of its child at `index`, of the later children, and then of the earlier ones. */
function controlsNear(parent: Element, index: number): Focusable[] {
  const children = [...parent.children];
  return [...children.slice(index), ...children.slice(0, index).toReversed()].flatMap(controlsIn);
}

function refocus(trail: Trail, wantsControl: boolean): boolean {
  for (const [level, { element }] of trail.entries()) {
    const child = trail[level - 1];
    if (!isUsable(element)) {
      const opener = openers.get(element);
      openers.delete(element);
      if (opener) return refocus(opener, wantsControl);
      if (element.matches('main')) break; // another screen has opened
    } else if (!child) {
      if (element.matches(PARTS) ? restFocusOn(element) : wantsControl && tryFocus(element)) return true;
    } else {
      const isPart = element.matches(PARTS);
      const homes = isPart ? element.querySelectorAll<HTMLElement>('[data-focus-home]') : [];
      if (wantsControl && [...homes, ...controlsNear(element, child.index)].some(tryFocus)) return true;
      if (isPart && restFocusOn(element)) return true;
    }
  }
  return ['dialog[open]', 'main', '.page'].some((part) => restFocusOn(document.querySelector<HTMLElement>(part)));
}

/** Call it once. While `isPlaying`, controls come and go by themselves, and Space must still pause, so none gets the focus. */
export function keepFocus(isPlaying: () => boolean): void {
  let trail: Trail = [];
  let frame = 0;
  // Waits for a frame, so that views and dialogs can move the focus first.
  const checkSoon = (): void => {
    if (frame === 0) frame = requestAnimationFrame(check);
  };
  // Browsers don't agree on which of these losses fire `focusout`.
  const mutations = new MutationObserver((records) => {
    const focused = trail[0]?.element;
    isDisplaced ||= records.some(({ removedNodes }) => [...removedNodes].some((one) => one.contains(focused ?? null)));
    checkSoon();
  });
  const sizes = new ResizeObserver(checkSoon);
  /** React reorders a list by removing and inserting elements, which also drops the focus. */
  let isDisplaced = false;

  function follow(element: Focusable | null): void {
    trail = element ? trailOf(element) : [];
    isDisplaced = false;
    mutations.disconnect();
    sizes.disconnect();
    if (element) sizes.observe(element);
    for (const step of trail)
      mutations.observe(step.element, { childList: true, attributeFilter: ['disabled', 'inert', 'hidden', 'open'] });
  }

  function check(): void {
    frame = 0;
    const focused = trail[0]?.element;
    if (!focused) return;
    if (isFocusOutside()) return follow(null);
    const { activeElement, body } = document;
    if (activeElement !== focused && activeElement !== body) return follow(activeElement as Focusable | null);
    if (!isUsable(focused)) refocus(trail, focusSource() !== 'pointer' && !isPlaying());
    else if (activeElement === body) {
      // Otherwise the user has clicked the background, or has left the page by Tab.
      if (!isDisplaced || !tryFocus(focused)) follow(null);
    } else if (focused.matches('.page'))
      restFocusOn(focused.querySelector('main')); // the screen was still loading
    else trail = trailOf(focused);
  }

  addEventListener('focusout', checkSoon, true);
  addEventListener(
    'focusin',
    ({ target }) => {
      if (!(target instanceof HTMLElement || target instanceof SVGElement)) return;
      const layer = target.closest(LAYERS);
      if (layer && !trail.some(({ element }) => element === layer)) openers.set(layer, trail);
      follow(target);
    },
    true,
  );
}
