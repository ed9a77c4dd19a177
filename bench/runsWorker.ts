// The worker that `reference.ts` starts in Chromium. It runs the given seeds of each row of Figure 16, and answers with their steps.
import { runDot } from '../src/engine/trials/measurement.ts';
import { figure16Rows } from './figure16.ts';

addEventListener('message', ({ data: seeds }: MessageEvent<readonly number[]>) => {
  const dots = figure16Rows().flatMap((row) => seeds.map((seed) => runDot(row, seed)));
  postMessage(dots.reduce((sum, { steps }) => sum + steps, 0));
});
