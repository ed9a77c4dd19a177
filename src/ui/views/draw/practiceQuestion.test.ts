import { describe, expect, test } from 'vitest';
import { LONG } from '../../../../scripts/suites.ts';
import {
  DRAWING_TASKS,
  FIGURE_7_DRAWING,
  FIGURE_8_DRAWING,
  FIRST_DRAWING,
  isTaskSolved,
} from '../../../content/drawings.ts';
import { logsOf } from '../../../model/drawing/drawing.ts';
import { printDrawing } from '../../../scenario/printDrawing.ts';
import { answersOf } from './drawing.fixture.ts';
import { practiceQuestion } from './practiceQuestion.ts';

const questionOf = (seed: number) => practiceQuestion(seed, async (drawing) => answersOf(drawing));

describe('practice', () => {
  test('a seed keeps its question, because links name it', async () => {
    const [winners, safe] = [await questionOf(2), await questionOf(3)];
    expect([winners.kind, printDrawing(winners.drawing), winners.solution]).toEqual([
      'winners',
      '1 1 4 4 4 | 1 | 1 1 4 4 | 1 1 2 3 | 1 1 4',
      [true, false, true, false, true],
    ]);
    expect([safe.kind, printDrawing(safe.drawing), safe.solution]).toEqual([
      'safe',
      '1 1 1 3 | 1 1 1 3 3 3 | 1 1 1 2 | 1 1 1 3 3 3 | 1',
      [true, true, true, false, true, false, false],
    ]);
  });

  test(
    'the logs differ from seed to seed, Raft can reach them, and neither all nor nothing is right',
    LONG,
    async () => {
      const questions = await Promise.all(Array.from({ length: 40 }, (_, seed) => questionOf(seed)));
      expect(new Set(questions.map(({ drawing }) => printDrawing(drawing))).size).toBe(40);
      for (const { answers, solution } of questions) {
        expect(answers.impossible).toBeNull();
        expect(new Set(solution).size).toBe(2);
      }
    },
  );
});

describe('the drawings that the page offers', () => {
  test('Raft can reach each', () => {
    for (const drawing of [
      FIRST_DRAWING,
      FIGURE_7_DRAWING,
      FIGURE_8_DRAWING,
      ...DRAWING_TASKS.map(({ start }) => start),
    ]) {
      expect(answersOf(drawing).impossible).toBeNull();
    }
  });

  test.each(DRAWING_TASKS)('task %# begins unsolved, and its solution keeps to its rules', (task) => {
    const { start, solution, locked, candidate, maxEntries = Infinity } = task;
    expect([start, solution].map((drawing) => isTaskSolved(task, answersOf(drawing)))).toEqual([false, true]);
    for (const server of locked) expect(logsOf(solution)[server]).toEqual(logsOf(start)[server]);
    expect(logsOf(solution)[candidate]?.length).toBeLessThanOrEqual(maxEntries);
  });
});
