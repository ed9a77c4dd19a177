// The parts of the lesson's player that only a puzzle needs. They are one download.
import { lazyView } from '../../lazy/lazyView.ts';

const load = (): Promise<typeof import('./Puzzle.tsx')> => import('./Puzzle.tsx');

export const PuzzleBody = lazyView(async () => ({ default: (await load()).PuzzleBody }));
export const PuzzleScene = lazyView(async () => ({ default: (await load()).PuzzleScene }));
export const PuzzleRestart = lazyView(async () => ({ default: (await load()).PuzzleRestart }));
export const PuzzleLabel = lazyView(async () => ({ default: (await load()).PuzzleLabel }));
export const PuzzlePause = lazyView(async () => ({ default: (await load()).PuzzlePause }));
