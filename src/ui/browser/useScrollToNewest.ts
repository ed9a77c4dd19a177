// Scrolls new content into view, because on a small screen it often appears below the visible area.

import { type RefObject, useEffect, useRef } from 'react';
import { scrollIntoSight } from './scrollIntoSight.ts';

/** Returns a ref for a container. Its last child is scrolled into view whenever `trigger` changes, but not on mount. */
export function useScrollToNewest<E extends HTMLElement>(trigger: unknown): RefObject<E | null> {
  const ref = useRef<E>(null);
  const known = useRef(trigger);
  useEffect(() => {
    if (known.current === trigger) return;
    known.current = trigger;
    scrollIntoSight(ref.current?.lastElementChild);
  }, [trigger]);
  return ref;
}
