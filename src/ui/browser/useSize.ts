// Measures an element, and tracks changes of its size.

import { type RefObject, useContext, useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react';
import type { Size } from '../theme/sizes.ts';
import { type Prerender, PrerenderContext } from './prerender.ts';

const NONE: Size = { width: 0, height: 0 };

/** A ref for an element that is always drawn, and its inner size in CSS px; 0 by 0 until it has been laid out once. */
export function useSize<E extends HTMLElement>(posterPart?: keyof Prerender['sizes']): [RefObject<E | null>, Size] {
  const ref = useRef<E>(null);
  const prerender = useContext(PrerenderContext);
  const [size, setSize] = useState(prerender && posterPart ? prerender.sizes[posterPart] : NONE);
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    const measure = () => {
      // The window may have a new size whose `resize` event hasn't come yet. The font size must match the measured size.
      forgetUnit();
      const { clientWidth: width, clientHeight: height } = element;
      setSize((was) => (was.width === width && was.height === height ? was : { width, height }));
    };
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, []);
  return [ref, size];
}

/** Cached until the window is resized or an element is measured, because reading the font size forces a style recalculation. */
let unit: number | null = null;

/** Returns the root font size divided by 16 px: normally 1, and more on large screens. */
export function rootFontScale(): number {
  if (typeof document === 'undefined') return 1;
  if (unit === null) {
    addEventListener('resize', forgetUnit, { once: true });
    unit = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16 || 1;
  }
  return unit;
}

function forgetUnit(): void {
  unit = null;
}

function watchResize(onChange: () => void): () => void {
  const resized = (): void => {
    forgetUnit();
    onChange();
  };
  addEventListener('resize', resized);
  return () => removeEventListener('resize', resized);
}

/** `rootFontScale` for a component that doesn't measure itself, and so wouldn't render again after a resize. */
export function useRootFontScale(): number {
  return useSyncExternalStore(watchResize, rootFontScale);
}
