// Views that are made of those in LazyViews.tsx, and that several areas have.
import { lazy } from 'react';

export const Learn = lazy(() => import('./views/learn/Learn.tsx'));

/** The stages and the clock of a comparison. */
export const Runs = lazy(() => import('./views/compare/Runs.tsx'));
