// Estimates how long a chapter takes. It counts words and lines, so that the menu of lessons needs no parser and no run.
import type { Chapter } from './lesson.ts';
import { chapterQuiz } from './quiz.ts';

/** Our assumptions, not measurements: careful reading of a technical text, and the seconds that each thing takes besides. */
const WORDS_PER_MINUTE = 150;
const SECONDS = { picture: 5, question: 15, goal: 20, puzzleMove: 20 } as const;

/** A reader sees every stop with its picture, every choice, one reason for each question, and no hint. */
export function lessonSeconds(text: string): number {
  const lines = (keywords: string): string[] => text.match(new RegExp(`(?<=^ *(${keywords}) ).*`, 'gm')) ?? [];
  const words = (keywords: string): number =>
    lines(keywords)
      .join(' ')
      .match(/[\p{L}\p{N}’]+/gu)?.length ?? 0;
  const questions = lines('question').length;
  const reasons = (questions * words('because')) / (lines('because').length || 1);
  const puzzleMoves = lines('allow').length > 0 ? lines('solve').length : 0;
  return (
    (60 * (words('stop|question|goal|note|choice|button') + reasons)) / WORDS_PER_MINUTE +
    SECONDS.picture * lines('stop|question|goal').length +
    SECONDS.question * questions +
    SECONDS.goal * lines('goal').length +
    SECONDS.puzzleMove * puzzleMoves
  );
}

/** The lessons and the quiz together. From 10 minutes on, it rounds to 5, because it is only an estimate. */
export function chapterMinutes({ id, lessons, hasNoQuiz }: Chapter): number {
  const texts = [...lessons.map(({ text }) => text), ...(hasNoQuiz ? [] : [chapterQuiz(id, 1)])];
  const minutes = texts.reduce((sum, text) => sum + lessonSeconds(text), 0) / 60;
  return minutes < 10 ? Math.ceil(minutes) : 5 * Math.round(minutes / 5);
}
