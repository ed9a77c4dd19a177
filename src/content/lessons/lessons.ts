// The paths: every lesson, in the order in which they lead to each other.

import { inEnglish, later, t } from '../../translations/translate.ts';
import { BUGS } from './bugs.ts';
import { CLIENTS } from './clients.ts';
import { CLUSTERS } from './clusters.ts';
import { COMMITS } from './commits.ts';
import { ELECTIONS } from './elections.ts';
import { JOBS } from './jobs.ts';
import type { Chapter, Lesson, Path } from './lesson.ts';
import { LOGS } from './logs.ts';
import { MEMBERS } from './members.ts';
import { READS } from './reads.ts';

/** Raft alone, from zero on. Its first lesson is what a newcomer sees. */
export const MAIN_PATH: Path = {
  title: later`Raft`,
  summary: later`How servers elect a leader and never lose a confirmed change.`,
  ending: later`You’ve seen how servers elect a leader, agree on a log and survive crashes. That’s Raft.`,
  chapters: [ELECTIONS, COMMITS, BUGS, LOGS, CLIENTS],
};

/** Each further path needs only the main one. */
export const PATHS: readonly Path[] = [
  MAIN_PATH,
  {
    title: later`Raft in production`,
    summary: later`Fast reads, and adding and removing servers.`,
    ending: later`You’ve seen how a cluster answers reads quickly, and changes its servers without stopping.`,
    chapters: [READS, MEMBERS],
  },
  {
    title: later`Shards`,
    summary: later`More data than one group of servers can hold.`,
    ending: later`You’ve seen how several Raft groups share the data, and move it while it’s in use.`,
    chapters: [CLUSTERS],
  },
  {
    title: later`MapReduce`,
    summary: later`More work than one computer can do.`,
    ending: later`You’ve seen how workers share a job, and finish it although some of them fail.`,
    chapters: [JOBS],
  },
];

export const CHAPTERS: readonly Chapter[] = PATHS.flatMap(({ chapters }) => chapters);

/** All lessons in one row. */
export const LESSONS: readonly Lesson[] = CHAPTERS.flatMap(({ lessons }) => lessons);

/** The title line of the test at the end of a chapter. Like every scenario's, it's English, and `scenarioText` shows it. */
export const quizTitle = ({ title }: Chapter): string => `Test: ${inEnglish(() => t(title))}`;
