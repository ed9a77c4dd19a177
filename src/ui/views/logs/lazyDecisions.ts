// The layer of decisions loads when a table of logs is first shown, because the first screen has none.
import { lazyView } from '../../lazy/lazyView.ts';

export const Decisions = lazyView(() => import('./Decisions.tsx'));
