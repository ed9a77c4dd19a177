// What follows a won puzzle: the harm is named, and the same moves run on correct Raft. The reader's own run doesn't change.
import { createStore } from 'zustand/vanilla';
import type { LessonStop } from '../../model/scenario/director.ts';
import type { PuzzleReview } from '../../model/scenario/puzzleReview.ts';
import { backgroundEngine } from '../app/pageSession.ts';
import { createSideRun, type SideRun } from '../sideRuns/sideRun.ts';
import { withUserCommands } from '../store/selectors.ts';
import { type PageStore, pageStore } from '../store/store.ts';
import { playMove } from './playMove.ts';

export interface PuzzleWin {
  /** Each win has its own stop object. */
  readonly stop: LessonStop | null;
  readonly review: PuzzleReview | null;
  readonly problem: string | null;
  /** The store of the correct run, while that is shown. */
  readonly correct: PageStore | null;
  /** The correct run has got to the decision that prevents the harm. */
  readonly isExplained: boolean;
  /** The correct run waits after the current move. */
  readonly isPaused: boolean;
}

const NO_WIN: PuzzleWin = {
  stop: null,
  review: null,
  problem: null,
  correct: null,
  isExplained: false,
  isPaused: false,
};
export const winStore = createStore<PuzzleWin>()(() => NO_WIN);

export const winAt = (stop: LessonStop | null | undefined, win: PuzzleWin = winStore.getState()): PuzzleWin =>
  win.stop === stop ? win : NO_WIN;

const currentWin = (): PuzzleWin => winAt(pageStore.getState().world?.director.stop);

let reviewed: Promise<void> = Promise.resolve();
/** Created on first use, and reused. */
let sideRun: SideRun | null = null;

/** Asks the engine about the win that the page shows, once. */
export function reviewWin(stop: LessonStop): Promise<void> {
  if (winStore.getState().stop === stop) return reviewed;
  winStore.setState({ ...NO_WIN, stop });
  reviewed = backgroundEngine.reviewPuzzle(withUserCommands(pageStore.getState()), stop.number).then((reply) => {
    if (winStore.getState().stop === stop)
      winStore.setState(typeof reply === 'string' ? { problem: reply } : { review: reply });
  });
  return reviewed;
}

/** Starts or resumes the replay on correct Raft, up to the decisive move. A replay that has finished before jumps to that move. */
export async function showCorrectRun(isHurried: () => boolean): Promise<void> {
  const { review, isExplained, correct: shown } = currentWin();
  if (!review?.replay) return;
  const { start, moves, decisive, scenario } = review.replay;
  sideRun ??= createSideRun((problem) => winStore.setState({ problem, correct: null, review: null }));
  const { store, load, requests } = sideRun;
  const isWanted = (): boolean => currentWin().review === review;
  const end = moves[decisive]?.step ?? start;
  winStore.setState({ isPaused: false });
  if (!shown) {
    await load(scenario);
    await requests.seek({ step: isExplained ? end : start });
  }
  if (isWanted()) winStore.setState({ correct: store });
  for (const { correct, step } of isExplained ? [] : moves.slice(0, decisive + 1)) {
    if (currentWin().isPaused) return;
    const [move] = correct ?? [];
    if (move?.type === 'CommandPerformed' && isWanted() && step > store.getState().step)
      await playMove(store, move.command, () => requests.seek({ step }), isHurried);
  }
  if (isWanted()) winStore.setState({ isExplained: true });
}

export function pauseCorrectRun(): void {
  winStore.setState({ isPaused: true });
}

export function showOwnRun(): void {
  winStore.setState({ correct: null });
}
