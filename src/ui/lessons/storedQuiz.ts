// Chooses among the stored attempts at a chapter's quiz. The quiz opens at the reader's own latest attempt, and their
// last finished one stays within reach. An attempt from a link or a presentation displaces neither.
import { builtInScenario } from '../../content/builtInScenario.ts';
import { chapterOfQuiz } from '../../content/lessons/lessons.ts';
import { namedQuiz } from '../../links/namedQuiz.ts';
import { type LessonTask, lessonTasks } from '../../model/scenario/director.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { type Attempt, readAttempts } from '../store/saved/attempts.ts';

export interface StoredQuiz {
  /** The quiz's scenario, in the attempt's own edition. */
  readonly text: string;
  /** The stop to go on at. Null if the attempt is finished. */
  readonly stop: number | null;
}

/** Earlier releases stored no `isOwn`. They took an attempt for the reader's if it had more than a given-up first question. */
export const isOwnAttempt = ({ isOwn, tries }: Attempt): boolean =>
  isOwn ?? tries.some(({ stop, moves }) => stop === 1 && (moves !== null || tries.length > 1));

const hasAnswer = ({ tries }: Attempt): boolean => tries.some(({ choice }) => choice !== undefined);

/** Returns the questions that are neither answered nor given up. An attempt without any is finished. */
export const untriedTasks = ({ script }: Scenario, { tries }: Attempt): LessonTask[] =>
  lessonTasks(script).filter((task) => !tries.some(({ stop }) => stop === task.stop));

/** Returns null if no edition of the quiz has the attempt's text. */
function resumeAttempt(attempt: Attempt): StoredQuiz | null {
  const chapter = chapterOfQuiz(attempt.id);
  const text = chapter && namedQuiz(chapter, attempt)?.text;
  if (!text) return null;
  const untried = untriedTasks(builtInScenario(text), attempt);
  const last = attempt.tries.at(-1);
  // The reader may have left before the reveal of their last answer.
  if (untried.length > 0 && last && last.right === undefined) return { text, stop: last.stop };
  const next = untried.find(({ stop }) => stop > (last?.stop ?? 0)) ?? untried[0];
  return { text, stop: next?.stop ?? null };
}

/** Returns the attempts at a quiz, oldest first. */
const attemptsAt = (id: string): Attempt[] =>
  readAttempts()
    .filter((attempt) => attempt.id === id)
    .sort((a, b) => (a.time ?? 0) - (b.time ?? 0));

/** Returns the reader's last finished attempt. Without an own one, that is any in which they have given an answer. */
export function finishedQuiz(id: string): StoredQuiz | null {
  const attempts = attemptsAt(id);
  const isFinished = (attempt: Attempt): boolean => resumeAttempt(attempt)?.stop === null;
  const last = attempts.filter(isOwnAttempt).findLast(isFinished) ?? attempts.filter(hasAnswer).findLast(isFinished);
  return last ? resumeAttempt(last) : null;
}

/** Returns the attempt that a quiz opens at, or null for a new one. */
export function storedQuiz(id: string): StoredQuiz | null {
  const attempts = attemptsAt(id);
  // An earlier release's attempt may also be one whose reader has skipped the first question.
  const own =
    attempts.findLast(isOwnAttempt) ?? attempts.filter(hasAnswer).findLast(({ isOwn }) => isOwn === undefined);
  return own ? resumeAttempt(own) : finishedQuiz(id);
}
