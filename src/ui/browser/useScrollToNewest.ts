// Scrolls new content into view, because on a small screen it often appears below the visible area.
import { type RefObject, useEffect, useRef } from 'react';

/** Returns a ref for a container. Its last child is scrolled into view whenever `trigger` changes, but not on mount. */
export function useScrollToNewest<E extends HTMLElement>(trigger: unknown): RefObject<E | null> {
  const ref = useRef<E>(null);
  const known = useRef(trigger);
  useEffect(() => {
    if (known.current === trigger) return;
    known.current = trigger;
    ref.current?.lastElementChild?.scrollIntoView({ block: 'nearest' });
  }, [trigger]);
  return ref;
}
