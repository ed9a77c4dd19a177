import { expect, it } from 'vitest';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { LESSONS, QUIZ_CHAPTERS } from '../../content/lessons/lessons.ts';
import { chapterQuiz } from '../../content/lessons/quiz.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import type { Event } from '../../model/event.ts';
import type { World } from '../../model/world.ts';
import { areVerdictsHidden, isHiddenByTest } from './hiddenVerdicts.ts';

function eachStep(text: string, check: (world: World, events: readonly Event[]) => void) {
  runTrial(builtInScenario(text), { until: null, onEvents: (events, world) => check(world, events) });
}

it.each(QUIZ_CHAPTERS)(
  'the test of $id hides verdicts up to each question, and shows them up to its answer',
  ({ id }) => {
    for (const seed of [1, 2]) {
      let steps = '';
      eachStep(chapterQuiz(id, seed), (world, events) => {
        steps += areVerdictsHidden(world, events) && isHiddenByTest('old leader', world, events) ? 'h' : 's';
        if (events.some(({ type }) => type === 'StopReached')) steps += '?';
        if (events.some(({ type }) => type === 'AnswerShown')) steps += '!';
      });
      expect(steps).toMatch(/^(h+\?s+!){2,}s*$/);
    }
  },
);

it('keeps the old leader that a lesson speaks of, and the verdicts of a reached goal', () => {
  const seen = new Set<string>();
  for (const { text } of LESSONS.filter(({ id }) => ['two-sides', 'lose-a-change'].includes(id)))
    eachStep(text, (world, events) => {
      if (isHiddenByTest('old leader', world, events)) seen.add('no old leader');
      if (events.some(({ type }) => type === 'GoalReached'))
        seen.add(areVerdictsHidden(world, events) ? 'hidden' : 'shown');
    });
  expect([...seen]).toEqual(['shown']);
});
