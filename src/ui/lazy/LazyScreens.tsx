// Lazily loaded screens that several areas share. They are built from the views in LazyViews.tsx.

import { lazyView } from './lazyView.ts';

export const Learn = lazyView(() => import('../views/learn/Learn.tsx'));

/** The cluster views and the shared clock of a comparison. */
export const ComparedRuns = lazyView(() => import('../views/compare/ComparedRuns.tsx'));

/** The open answer to "Why?", for an exported picture. */
export const WhySlide = lazyView(() => import('../views/why/WhySlide.tsx'));

/** The open chart, for an exported picture. */
export const ChartSlide = lazyView(() => import('../views/chart/ChartSlide.tsx'));

/** The picture of a lesson, for a slide or a handout. */
export const ScenePicture = lazyView(async () => ({
  default: (await import('../views/learn/LessonScene.tsx')).ScenePicture,
}));
