// Each puzzle can be won in several ways, but not by accident, and never on correct Raft.

import { describe, expect, it } from 'vitest';
import { byBreadth, bySuite } from '../../../scripts/suites.ts';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { PUZZLES_CHAPTER } from '../../content/lessons/puzzles.ts';
import { NEVER } from '../../model/base/ids.ts';
import type { Command } from '../../model/scenario/command.ts';
import { isGoalOpen } from '../../model/scenario/director.ts';
import { HARM_KINDS } from '../../model/scenario/harm.ts';
import { offeredMove, offeredMoves } from '../../model/scenario/puzzleMoves.ts';
import type { World } from '../../model/world.ts';
import { withoutBugs } from '../../scenario/withoutBugs.ts';
import { contrastTexts, harmText } from '../../wording/puzzle/puzzleTexts.ts';
import { rand } from '../base/rand.ts';
import { reviewPuzzle } from '../trials/reviewPuzzle.ts';
import { findHarm } from '../world/harms.ts';
import { nextStepAt } from '../world/step.ts';
import {
  CASES,
  copy,
  grade,
  move,
  movesOf,
  puzzleOf,
  send,
  solutionOf,
  startOf,
  textOf,
  vote,
  withMoves,
} from './puzzles.fixture.ts';

/** Mixes random offered moves with those of a solution, because random moves alone rarely get near the harm. */
function playAtRandom(start: World, solution: readonly Command[], seed: number) {
  let world = start;
  for (let i = 0, followed = 0; i < 30; i++) {
    const hinted = rand(seed, 'choose', i, 0) % 4 < seed % 4 ? solution[followed++] : undefined;
    const offered = offeredMoves(world);
    const command = (hinted && offeredMove(world, hinted)) ?? offered[rand(seed, 'choose', i, 1) % offered.length];
    if (!command) break;
    const next = move(world, command);
    if (next.events[0]?.type !== 'CommandPerformed') throw new Error(`Seed ${seed}: move ${i + 1} was refused`);
    world = next.world;
  }
  return world;
}

it('has a case for each puzzle', () => {
  expect(
    PUZZLES_CHAPTER.lessons
      .slice(1)
      .map(({ id }) => id)
      .sort(),
  ).toEqual(CASES.map(({ bug }) => `puzzle-${bug}`).sort());
});

describe.each(CASES)('puzzle-$bug', ({ bug, other, harm, decision }) => {
  const puzzle = puzzleOf(bug);
  const solution = solutionOf(puzzle);

  it('is won by two solutions, which correct Raft stops with the missing rule', () => {
    const reviews = [solution, movesOf(puzzle, other)].map((moves) => {
      expect(grade(withMoves(puzzle, moves))).toEqual({ kind: 'reached' });
      expect(grade(withMoves(puzzle, moves.slice(0, -1)))).toEqual({ kind: 'missed' });
      const review = reviewPuzzle(withMoves(puzzle, moves), 2);
      const decisive = review?.replay?.moves[review.replay.decisive];
      expect(contrastTexts(decisive?.own ?? [], decisive?.correct ?? []).correct).toMatch(decision);
      return review;
    });
    expect(reviews[1]?.harms.map(harmText).join()).toContain(harm);
  });

  it('isn’t won by delivering everything in order', () => {
    let world = startOf(puzzle);
    // An empty network gets an election to deliver.
    if (world.bus.length === 0) world = move(world, movesOf(puzzle, 'timeout n2')[0] as Command).world;
    while (world.bus.length > 0 && isGoalOpen(world.director))
      world = move(world, offeredMoves(world)[0] as Command).world;
    expect(isGoalOpen(world.director)).toBe(true);
  });

  for (const [[count = 0], suite] of bySuite([10, byBreadth({ sample: 60, full: 300 })], (n) => n === 10)) {
    it(`does no harm without its bug in ${count} sequences of offered moves`, suite, () => {
      const start = startOf(withoutBugs(puzzle));
      for (let seed = 1; seed <= count; seed++) {
        const world = playAtRandom(start, solution, seed);
        const found = [...HARM_KINDS.flatMap((kind) => findHarm(world, kind) ?? []), ...world.ghost.violations];
        expect([seed, isGoalOpen(world.director), found]).toEqual([seed, true, []]);
      }
    });
  }
});

describe('a puzzle', () => {
  const puzzle = puzzleOf('vote-not-durable');

  it('stands still with ordinary timers and messages on their way', () => {
    const ordinary = builtInScenario(textOf('vote-not-durable').replace(/latency.*/, ''));
    const { world } = move(startOf(ordinary), solutionOf(puzzle)[0] as Command);
    expect([world.bus.length, nextStepAt(world)]).toEqual([2, NEVER]);
    expect(grade(withMoves(ordinary, solutionOf(puzzle)))).toEqual({ kind: 'reached' });
  });

  it.each(['crash n1', 'timeout n1, n2', 'heal', send('n1', 'n2')])('refuses `%s`, also in grading', (line) => {
    const moves = movesOf(puzzle, line);
    expect(move(startOf(puzzle), moves[0] as Command).events).toMatchObject([{ refusal: { code: 'not-offered' } }]);
    expect(grade(withMoves(puzzle, moves))).toEqual({ kind: 'not-allowed', move: 0 });
  });

  it('lets no time pass between the moves of a homework', () => {
    expect(grade(withMoves(puzzle, solutionOf(puzzle), 50))).toEqual({ kind: 'not-allowed', move: 0 });
  });

  it('isn’t won by a broken invariant alone', () => {
    const figure8 = puzzleOf('commit-old-term');
    const world = solutionOf(figure8)
      .slice(0, 5)
      .reduce((before, command) => move(before, command).world, startOf(figure8));
    expect(world.ghost.violations).not.toEqual([]);
    expect(isGoalOpen(world.director)).toBe(true);
  });

  it('passes over a first difference that doesn’t matter, and marks the impossible moves', () => {
    const lines = `timeout n3; ${send('n3', 'n1')}; ${vote('n3', 'n2')}; ${copy('n3', 'n2')}`;
    const scenario = puzzleOf('no-log-check');
    const replay = reviewPuzzle(withMoves(scenario, movesOf(scenario, lines)), 2)?.replay;
    expect(replay?.moves[1]?.own.some(({ wrong }) => wrong)).toBe(true);
    expect(replay?.decisive).toBe(2);
    expect(replay?.moves.map(({ correct }) => correct !== null)).toEqual([true, true, true, false, false, false]);
  });
});
