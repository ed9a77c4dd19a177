// Evaluates CSS media queries, directly or as a React hook.

import { useContext, useSyncExternalStore } from 'react';
import { HEIGHTS_REM, upToWidth } from '../theme/sizes.ts';
import { PrerenderContext } from './prerender.ts';

/** Matches windows that are too small for several panels: phones, short windows, and pages zoomed to 200 %. */
export const ONE_PANEL_QUERY = `${upToWidth('onePanel')}, (max-height: ${HEIGHTS_REM.low}rem)`;

/** Caches the queries, because calling matchMedia on every render is slow. */
const queryCache = new Map<string, MediaQueryList>();

function mediaOf(query: string): MediaQueryList {
  let media = queryCache.get(query);
  if (!media) {
    media = matchMedia(query);
    queryCache.set(query, media);
  }
  return media;
}

/** Outside a browser, no query matches. */
export function matchesMedia(query: string): boolean {
  return typeof matchMedia === 'function' && mediaOf(query).matches;
}

export const prefersReducedMotion = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** Returns whether the media query matches, and renders again when that changes. */
export function useMedia(query: string): boolean {
  const prerender = useContext(PrerenderContext);
  return useSyncExternalStore(
    (changed) => {
      const media = mediaOf(query);
      media.addEventListener('change', changed);
      return () => media.removeEventListener('change', changed);
    },
    () => matchesMedia(query),
    () => prerender?.media.includes(query) ?? false,
  );
}
