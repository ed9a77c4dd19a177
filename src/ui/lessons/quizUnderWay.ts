// Finds a chapter's quiz that the reader has begun but not finished.
import { builtInScenario } from '../../content/builtInScenario.ts';
import { chapterOfQuiz } from '../../content/lessons/lessons.ts';
import { namedQuiz } from '../../links/namedQuiz.ts';
import { lessonTasks } from '../../model/scenario/director.ts';
import { readAttempts } from '../store/saved/attempts.ts';
import { openTasks } from './firstTries.ts';

/** Returns the quiz's text and the stop to go on at. Only the latest attempt can be under way, in its own edition. */
export function quizUnderWay(id: string): { readonly text: string; readonly stop: number } | null {
  const [chapter, attempt] = [chapterOfQuiz(id), readAttempts().findLast((one) => one.id === id)];
  const text = chapter && attempt && namedQuiz(chapter, attempt)?.text;
  if (!text) return null;
  const scenario = builtInScenario(text);
  const left = openTasks({ scenario, preset: id, isPreview: false });
  const isOver = left.at(-1)?.stop !== lessonTasks(scenario.script).at(-1)?.stop;
  return left[0] && !isOver ? { text, stop: left[0].stop } : null;
}
