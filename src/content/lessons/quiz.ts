// The test at the end of each chapter. Each seed gives another run, with other numbers, servers and answers.
import { jobs, members, reads, shards } from './furtherQuizzes.ts';
import { CHAPTERS, quizTitle } from './lessons.ts';
import { bugs, clients, commits, elections, logs } from './mainQuizzes.ts';
import { lotOf, type Quiz } from './quizParts.ts';

/** By the id of the chapter. */
const QUIZZES: Readonly<Record<string, Quiz>> = {
  elections,
  commits,
  bugs,
  logs,
  clients,
  reads,
  members,
  clusters: shards,
  jobs,
};

/** The test of a chapter, as a scenario. */
export function chapterQuiz(id: string, seed: number): string {
  const chapter = CHAPTERS.find((one) => one.id === id);
  const quiz = QUIZZES[id];
  if (!chapter || !quiz) throw new Error(`The chapter ${id} has no test`);
  const { setup, script } = quiz(lotOf(seed));
  return `raft 1\ntitle ${quizTitle(chapter)}\nseed ${seed}  ${setup}\n\n${script.join('\n')}\nend\n`;
}
