// The build renders some screens in Node (src/site/Poster.tsx), where nothing can be measured.

import { createContext } from 'react';
import type { Size } from '../theme/sizes.ts';

export interface Prerender {
  /** The media queries that match. */
  readonly media: readonly string[];
  readonly sizes: { readonly stage: Size; readonly board: Size };
  /** Collects the downloads of lazy views. */
  readonly loading: Promise<void>[];
}

/** Null in the browser. */
export const PrerenderContext = /* @__PURE__ */ createContext<Prerender | null>(null);
