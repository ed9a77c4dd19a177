// A view whose code is loaded when it's first shown. React's `lazy` suspends even if the code is there, and then keeps the fallback
// for 300 ms (FALLBACK_THROTTLE_MS in react-dom).

import { type ComponentType, createElement, type ReactNode, useContext, useLayoutEffect, useState } from 'react';
import { PrerenderContext } from '../browser/prerender.ts';

export interface LazyView<Props> {
  /** `fallback` is shown until the code is there. A failed download is thrown to the nearest error boundary. */
  (props: Props & { readonly fallback?: ReactNode }): ReactNode;
  /** Loads the code. From then on, the view appears in its first render. */
  preload(): Promise<void>;
}

/** The downloads that shown views wait for. A picture isn't saved before they end. */
export const pendingViews = new Set<Promise<void>>();

export function lazyView<Props extends object>(
  load: () => Promise<{ default: ComponentType<Props> }>,
): LazyView<Props> {
  let Loaded: ComponentType<Props> | null = null;

  async function preload(): Promise<void> {
    Loaded ??= (await load()).default;
  }

  // biome-ignore lint/correctness/noComponentHookFactories: each loader is made once, when its module loads
  function View({ fallback = null, ...props }: Props & { readonly fallback?: ReactNode }): ReactNode {
    const [outcome, setOutcome] = useState<'loading' | 'loaded' | { error: unknown }>(Loaded ? 'loaded' : 'loading');
    const prerender = useContext(PrerenderContext);
    if (!Loaded) prerender?.loading.push(preload());
    // A layout effect starts the download before the browser paints.
    useLayoutEffect(() => {
      if (outcome !== 'loading') return;
      const download = preload().then(
        () => setOutcome('loaded'),
        (error: unknown) => setOutcome({ error }),
      );
      pendingViews.add(download);
      return () => void pendingViews.delete(download);
    }, [outcome]);
    if (typeof outcome === 'object') throw outcome.error;
    return Loaded ? createElement(Loaded, props as Props) : fallback;
  }

  return Object.assign(View, { preload });
}
