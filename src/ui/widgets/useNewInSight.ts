// Scrolls to what has just appeared, which on a small screen is often below the edge.
import { type RefObject, useEffect, useRef } from 'react';

/** For a container: whenever `news` changes, its last child is scrolled into sight. What is there from the beginning stays where it is. */
export function useNewInSight<E extends HTMLElement>(news: unknown): RefObject<E | null> {
  const ref = useRef<E>(null);
  const known = useRef(news);
  useEffect(() => {
    if (known.current === news) return;
    known.current = news;
    ref.current?.lastElementChild?.scrollIntoView({ block: 'nearest' });
  }, [news]);
  return ref;
}
