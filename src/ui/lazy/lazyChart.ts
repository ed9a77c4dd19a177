// The page of a chart, which a view that offers one can load early.

import { workerPool } from '../workers/pool.ts';
import { lazyView } from './lazyView.ts';

/** Its first worker starts while its code loads. */
export const Chart = lazyView(() => {
  workerPool.warmUp();
  return import('../views/chart/Chart.tsx');
});

/** For a view that offers a chart. A failed download is reported only if the chart is opened. */
export const prepareChart = (): void => void Chart.preload().catch(() => {});
