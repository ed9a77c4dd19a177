// Judges the position after a puzzle's move, by the author's `lost`, `remark` and `until` lines.
import { currentPuzzle, type LessonStop, type PuzzleProgress } from '../../model/scenario/director.ts';
import { offeredMoves } from '../../model/scenario/puzzleMoves.ts';
import type { Condition, Puzzle, PuzzleRemark } from '../../model/scenario/scenario.ts';
import { serversOf, type World } from '../../model/world.ts';
import { evaluateCondition } from './conditions.ts';
import type { Transition } from './draft.ts';
import { goalHarms } from './harms.ts';

export function withPuzzleProgress(move: Transition): Transition {
  const { world, events } = move;
  const { director } = world;
  const { stop } = director;
  const puzzle = currentPuzzle(director);
  if (!puzzle || !stop) return move;
  const progress = stop.isReached ? progressOfWin(world) : progressOf(world, puzzle, stop);
  return { world: { ...world, director: { ...director, stop: { ...stop, progress } } }, events };
}

function progressOf(world: World, { remarks, hintEnds }: Puzzle, { progress }: LessonStop): PuzzleProgress {
  if (progress?.lost) return progress;
  const holds = (condition: Condition): boolean => evaluateCondition(world, condition).holds;
  const firstText = (kind: PuzzleRemark['kind']): string | null =>
    remarks.find((one) => one.kind === kind && one.conditions.every(holds))?.text ?? null;
  const text = firstText('lost');
  if (text !== null || (world.bus.length === 0 && offeredMoves(world).length === 0))
    return { lost: { step: world.step, text }, remark: null, doneHints: [] };
  const doneHints = hintEnds.filter(({ condition }) => holds(condition)).map(({ hint }) => hint);
  return { lost: null, remark: firstText('remark'), doneHints };
}

function progressOfWin(world: World): PuzzleProgress {
  const [entry] = goalHarms(world).flatMap((harm) => ('entry' in harm ? harm.entry : []));
  const nodes = serversOf(world).map(({ id }) => id);
  return {
    lost: null,
    remark: null,
    doneHints: [],
    ...(entry && { about: { kind: 'entry', index: entry.index, nodes } }),
  };
}
