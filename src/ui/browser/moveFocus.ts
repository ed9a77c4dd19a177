// Moves the focus at moments that the user hasn't chosen, such as when a view appears.
import { scrollIntoSight } from './scrollIntoSight.ts';

export const isInFrame = (): boolean => window !== window.top;

/** Whether this is an iframe, and the focus is in the page around it. That page keeps its focus. */
export const isFocusOutside = (): boolean => isInFrame() && !document.hasFocus();

/** Like `focus`, but an iframe neither takes the focus from the page around it, nor scrolls that page. */
export function moveFocus(element: HTMLElement | SVGElement | null | undefined, options: FocusOptions = {}): void {
  if (!element || isFocusOutside()) return;
  element.focus(isInFrame() ? { preventScroll: true } : options);
  if (isInFrame() && !options.preventScroll && element.contains(document.activeElement)) scrollIntoSight(element);
}

/** Scrolls the page around an iframe to it. Call this only when the user has moved the focus here. */
export function revealFrame(): void {
  if (isInFrame()) document.documentElement.scrollIntoView({ block: 'nearest' });
}
