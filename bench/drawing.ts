// How long the answers about drawn logs take, in the worst case that is known.
import { answerDrawing } from '../src/engine/drawing/answer.ts';
import { replayDrawing } from '../src/export/drawingScenario.ts';
import type { Drawing } from '../src/model/drawing/drawing.ts';
import { readDrawing } from '../src/scenario/readDrawing.ts';
import { type Benchmark, timed } from './row.ts';

/** Many branches with many terms between them, many unknown logs, and the largest logs. The first two are impossible. */
const HARD_DRAWINGS = [
  '1 1 1 1 4 4 | 1 1 1 1 4 | ? | 2 2 35 35 35 35 | 2 2 3 3 3 3 3 | 1 1 1 1 34 34 34 34 | 5 5 5 5 5 5 | term 46',
  '? | 2 14 14 17 17 | 2 14 14 17 28 28 | 2 14 14 17 | 2 14 14 23 | 4 4 4 25 25 | 2 14 14 17 17 27 27',
  '1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 | 2 2 2 2 2 2 2 2 2 2 2 2 2 2 2 | 3 3 3 3 3 4 4 5 5 6 6 7 7 8 9 | ? | ? | ? | ? | term 99',
  Array(7).fill('1 1 1 1 1 1 1 2 3 4 5 6 7 8 99').join(' | '),
];

function drawingOf(text: string): Drawing {
  const read = readDrawing(text);
  if (!read.ok) throw new Error(`${text}: ${read.error.code}`);
  return read.drawing;
}

/** The time of the slowest drawing. Each counts with the best of three tries. */
function slowest(work: (drawing: Drawing) => unknown): number {
  const timeOf = (drawing: Drawing) => Math.min(...[1, 2, 3].map(() => timed(() => void work(drawing))));
  return Math.max(...HARD_DRAWINGS.map(drawingOf).map(timeOf));
}

export const answers: Benchmark = {
  name: 'drawn logs, all answers, hardest drawing',
  budget: 14.7,
  unit: 'ms',
  run: () => slowest(answerDrawing),
};

export const replay: Benchmark = {
  name: 'drawn logs, a replay, hardest drawing',
  budget: 280,
  unit: 'ms',
  run: () => slowest((drawing) => replayDrawing(drawing, { kind: 'history' })),
};
