// Finds the reader's stored attempt at a chapter's quiz, so that the quiz opens where they left it.
import { builtInScenario } from '../../content/builtInScenario.ts';
import { chapterOfQuiz } from '../../content/lessons/lessons.ts';
import { namedQuiz } from '../../links/namedQuiz.ts';
import { lessonTasks } from '../../model/scenario/director.ts';
import { type Attempt, readAttempts } from '../store/saved/attempts.ts';
import { openTasks } from './firstTries.ts';

export interface StoredQuiz {
  /** The quiz's scenario, in the attempt's own edition. */
  readonly text: string;
  /** The stop to go on at. Null if the attempt is finished. */
  readonly stop: number | null;
}

/**
 * Whether the reader has begun the attempt. Somebody's link leaves one without a try at the first question, which is
 * the first stop, or with nothing but that question given up to see the link's moment (spoiledTask.ts).
 */
function isOwn({ tries }: Attempt): boolean {
  const first = tries.find(({ stop }) => stop === 1);
  return first !== undefined && (first.moves !== null || tries.length > 1);
}

/**
 * Returns the reader's latest own attempt, or null for a new one. If they have none, an unfinished attempt from a link
 * goes on, because it can't be told from one in which the reader has skipped the first question.
 */
export function storedQuiz(id: string): StoredQuiz | null {
  const chapter = chapterOfQuiz(id);
  const attempts = readAttempts().filter((attempt) => attempt.id === id);
  const attempt = attempts.findLast(isOwn) ?? attempts.at(-1);
  const text = chapter && attempt && namedQuiz(chapter, attempt)?.text;
  if (!text) return null;
  const scenario = builtInScenario(text);
  const left = openTasks({ scenario, preset: id, isPreview: false });
  const isFinished = left.at(-1)?.stop !== lessonTasks(scenario.script).at(-1)?.stop;
  if (left[0] && !isFinished) return { text, stop: left[0].stop };
  return isOwn(attempt) ? { text, stop: null } : null;
}
