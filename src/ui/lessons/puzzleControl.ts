// The reader's controls in a puzzle: moves, Undo, hints, the solution, and the replay on correct Raft.
import { isEqual } from '../../model/base/isEqual.ts';
import type { Command } from '../../model/scenario/command.ts';
import { currentPuzzle, type LessonStop } from '../../model/scenario/director.ts';
import { offeredMove } from '../../model/scenario/puzzleMoves.ts';
import { actionCommands } from '../../model/scenario/walkScript.ts';
import { session } from '../app/pageSession.ts';
import { readLessonProgress, saveLessonProgress } from '../store/saved/progress.ts';
import { selectUserCommands } from '../store/selectors.ts';
import { type PageState, pageStore } from '../store/store.ts';
import { selectHintsPassed, selectLessonHelp, updateHelp } from './lessonHelp.ts';
import { playMove } from './playMove.ts';
import { reviewWin, showCorrectRun, showOwnRun, winAt } from './puzzleWin.ts';
import { isLessonReplay } from './replay.ts';

const { getState } = pageStore;

let lastTurn: Promise<unknown> = Promise.resolve();
let waiting = 0;
const isHurried = (): boolean => waiting > 0;

/** Runs the reader's presses in order. A press ends the motion of the one before. Gives undefined if the puzzle is gone by then. */
function inTurn<T>(act: (stop: LessonStop) => Promise<T> | T): Promise<T | undefined> {
  const { script } = getState().scenario;
  async function run(): Promise<T | undefined> {
    waiting--;
    await session.settled();
    const { world, scenario } = getState();
    const stop = world && scenario.script === script && currentPuzzle(world.director) && world.director.stop;
    return stop ? act(stop) : undefined;
  }
  waiting++;
  const turn = lastTurn.then(run, run);
  lastTurn = turn;
  return turn;
}

/** Ignores a move that is no longer offered, such as the second click of a double click. */
export const makeMove = (command: Command): Promise<void> =>
  inTurn(async () => {
    const { world } = getState();
    if (world && offeredMove(world, command))
      await playMove(pageStore, command, () => session.perform(command), isHurried);
  });

export const startPuzzleAgain = (): Promise<void> => inTurn(({ step }) => session.seek({ step }));

export const undoLosingMove = (): Promise<void> =>
  inTurn(async ({ progress }) => {
    if (progress?.lost) await session.seek({ step: progress.lost.step - 1 });
  });

export const chooseRun = (run: 'own' | 'correct'): Promise<void> =>
  inTurn(() => (run === 'own' ? showOwnRun() : showCorrectRun(isHurried)));

/** Whether the moves of this branch are those of the `solve` lines, and the reader has asked for them. */
export function selectShowsSolution(state: PageState): boolean {
  const stop = state.world?.director.stop;
  if (stop?.action.do !== 'goal' || selectLessonHelp(state).hints <= stop.action.hints.length) return false;
  const moves = selectUserCommands(state).flatMap(({ tick, command }) => (tick > stop.at ? [command] : []));
  return isEqual(moves, actionCommands(stop.action));
}

/** Returns the next move of the solution or of a shared link, or null if the reader plays. */
export function selectNextMove(state: PageState): Command | null {
  if (!selectShowsSolution(state) && !isLessonReplay(state)) return null;
  return selectUserCommands(state).find(({ tick }) => tick > (state.world?.now ?? 0))?.command ?? null;
}

/**
 * Gives a built-in puzzle its tick when the reader's own move wins it. The next move of the solution or of a link
 * doesn't count, and neither does opening a run that is won. Returns a function that stops this.
 */
export function tickOwnWins(): () => void {
  return pageStore.subscribe((state, before) => {
    const isWinningMove =
      before.world?.director.stop?.isReached === false &&
      state.world?.director.stop?.isReached &&
      state.scenario.script === before.scenario.script &&
      state.step === before.step + 1;
    if (isWinningMove && state.preset !== null && selectNextMove(before) === null)
      saveLessonProgress({ ...readLessonProgress(), finished: [state.preset] });
  });
}

/** Handles the forward button. Resolves to false if the puzzle has nothing more to show, so that the lesson goes on. */
export async function forwardInPuzzle(): Promise<boolean> {
  // A press during the replay only skips to its end.
  const { isExplained } = winAt(getState().world?.director.stop);
  const progress = getState().world?.director.stop?.progress;
  const isHandled = await inTurn(async (stop) => {
    if (stop.isReached) {
      await reviewWin(stop);
      if (isExplained || !winAt(stop).review?.replay) return false;
      const isSkipping = winAt(stop).correct !== null;
      if (!winAt(stop).isExplained) await showCorrectRun(() => isSkipping || isHurried());
    } else if (stop.progress === progress || !skipsLastHint(stop)) await helpWith(stop);
    return true;
  });
  return isHandled ?? true;
}

/** A move that was still playing can take away the hint that a press asked for. That press mustn't give the puzzle up. */
function skipsLastHint({ action }: LessonStop): boolean {
  const count = action.do === 'goal' ? action.hints.length : 0;
  const state = getState();
  return selectNextMove(state) === null && selectLessonHelp(state).hints < count && selectHintsPassed(state) >= count;
}

/** Shows the next hint. After the last one, each press makes one move of the solution. */
async function helpWith({ action, step }: LessonStop): Promise<void> {
  if (action.do === 'goal' && selectNextMove(getState()) === null) {
    const hints = selectHintsPassed(getState());
    updateHelp({ hints: hints + 1 });
    if (hints < action.hints.length) return;
    await session.seek({ step });
    await session.solve();
  }
  const move = selectNextMove(getState());
  if (move) await playMove(pageStore, move, () => session.seek({ step: getState().step + 1 }), isHurried);
}

/** Handles the back button: leaves the correct run, or takes a move back. Resolves to false before the first move. */
export async function backInPuzzle(): Promise<boolean> {
  const isHandled = await inTurn(async (stop) => {
    const { step } = getState();
    if (winAt(stop).correct) showOwnRun();
    else if (step > stop.step) await session.seek({ step: step - 1 });
    return step > stop.step;
  });
  return isHandled ?? true;
}
