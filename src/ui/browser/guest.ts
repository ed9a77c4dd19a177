// In any frame, the web app is a guest in another page, and leaves vertical wheels and swipes to it.
import { useSyncExternalStore } from 'react';

/** A presentation and a slide of a deck have no page to scroll. theme/controls.css has the same selector. */
export const isGuest = (): boolean =>
  document.documentElement.matches('[data-in-frame]:not([data-presenting], [data-in-deck])');

function watchRoot(onChange: () => void): () => void {
  const observer = new MutationObserver(onChange);
  observer.observe(document.documentElement, { attributes: true });
  return () => observer.disconnect();
}

export const useIsGuest = (): boolean => useSyncExternalStore(watchRoot, isGuest);

/** Whether the browser may still turn this press into a scroll of the surrounding page. */
export const mayScrollPage = ({ pointerType }: { readonly pointerType: string }): boolean =>
  pointerType !== 'mouse' && isGuest();

interface PointerPosition {
  readonly clientX: number;
  readonly clientY: number;
}

/** A finger that has moved this far has chosen its direction. */
const LEAST_DRAG_PX = 8;

export function hasMovedSideways(from: PointerPosition, to: PointerPosition): boolean {
  return Math.abs(to.clientX - from.clientX) > Math.max(LEAST_DRAG_PX, Math.abs(to.clientY - from.clientY));
}
