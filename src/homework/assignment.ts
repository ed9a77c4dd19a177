// What a lecturer has set as homework: a lesson, a chapter's test, or exercises.

import { builtInScenario } from '../content/builtInScenario.ts';
import { EXERCISES, type Exercise } from '../content/exercises/exercises.ts';
import type { Chapter } from '../content/lessons/lesson.ts';
import { chapterOfQuiz, LESSONS, QUIZ_CHAPTERS, quizId, quizTitle } from '../content/lessons/lessons.ts';
import { chapterQuiz } from '../content/lessons/quiz.ts';
import { LINKED_TEXTS } from '../links/linkedTexts.ts';
import { lessonRevision } from '../links/studentLink.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { parse } from '../scenario/parse.ts';
import { scenarioText } from '../translations/scenarioText.ts';
import { t } from '../translations/translate.ts';
import { OWN_RULE_TITLES } from '../wording/rules/ruleTitles.ts';
import { EXERCISES_LESSON, type HandInLesson } from './handIn.ts';

export type Assignment =
  /** A built-in lesson's id stands for all its texts. `versions` has them by `lessonRevision`. */
  | { readonly kind: 'lesson'; readonly scenario: Scenario; readonly versions?: ReadonlyMap<string, Scenario> }
  /** Each student has other numbers, which follow from the seed in their file. */
  | { readonly kind: 'test'; readonly chapter: Chapter }
  | { readonly kind: 'exercises'; readonly exercises: readonly Exercise[] };

export const ASSIGNMENT_IDS: readonly string[] = [
  ...QUIZ_CHAPTERS.map(quizId),
  ...LESSONS.map(({ id }) => id),
  EXERCISES_LESSON.id,
  ...EXERCISES.map(({ rule }) => rule),
];

const archivedTexts = (id: string): string[] => (LINKED_TEXTS[id] ?? []).map(({ text }) => text);

function versionsOf(id: string): Map<string, Scenario> {
  return new Map(
    archivedTexts(id)
      .map(builtInScenario)
      .map((version) => [lessonRevision(version), version]),
  );
}

/** Returns the built-in ids that a file may be for. A link to an earlier text opens it without its id, so the title counts too. */
export function possibleIds({ id, title }: HandInLesson): string[] {
  if (id !== null) return [id];
  return ASSIGNMENT_IDS.filter((one) => archivedTexts(one).some((text) => text.includes(`\ntitle ${title}\n`)));
}

/** Returns null unless the id is one of ASSIGNMENT_IDS. */
export function builtInAssignment(id: string): Assignment | null {
  const chapter = chapterOfQuiz(id);
  if (chapter) return { kind: 'test', chapter };
  const lesson = LESSONS.find((one) => one.id === id);
  if (lesson) return { kind: 'lesson', scenario: builtInScenario(lesson.text), versions: versionsOf(id) };
  const exercises = EXERCISES.filter(({ rule }) => id === EXERCISES_LESSON.id || id === rule);
  return exercises.length > 0 ? { kind: 'exercises', exercises } : null;
}

export function assignmentTitle(assignment: Assignment): string {
  if (assignment.kind === 'test') return scenarioText(quizTitle(assignment.chapter));
  if (assignment.kind === 'lesson') return scenarioText(assignment.scenario.title) || t`A lesson without a title`;
  const [first, second] = assignment.exercises;
  return first && !second ? t(OWN_RULE_TITLES[first.rule]) : t`Exercises`;
}

/** Returns the lesson that this student should have seen, or null for exercises. The file only chooses a seed or a version. */
export function scenarioFor(
  assignment: Assignment,
  { seed, revision }: Pick<HandInLesson, 'seed' | 'revision'>,
): Scenario | null {
  if (assignment.kind === 'exercises') return null;
  if (assignment.kind === 'lesson') return assignment.versions?.get(revision ?? '') ?? assignment.scenario;
  const read = parse(chapterQuiz(assignment.chapter.id, seed));
  return read.ok ? read.scenario : null;
}

/** Says why a file doesn't belong to the assignment. Returns null if it does. */
export function assignmentMismatch(assignment: Assignment, lesson: HandInLesson): string | null {
  const isExercises = lesson.id === EXERCISES_LESSON.id;
  if (assignment.kind === 'exercises' && isExercises) return null;
  const scenario = scenarioFor(assignment, lesson);
  if (scenario && lessonRevision(scenario) === lesson.revision) return null;
  if (isExercises) return t`The file is for the exercises.`;
  return scenario?.title === lesson.title
    ? t`The file is for another version of this lesson. Grade it with the link that the student got.`
    : t`The file is for another lesson: “${scenarioText(lesson.title.slice(0, 100))}”.`;
}
