// What a lecturer has set as homework: a lesson, a chapter's test, or exercises.

import { builtInScenario } from '../content/builtInScenario.ts';
import { EXERCISES, type Exercise } from '../content/exercises/exercises.ts';
import type { Chapter } from '../content/lessons/lesson.ts';
import { chapterOfQuiz, LESSONS, QUIZ_CHAPTERS, quizId, quizTitle } from '../content/lessons/lessons.ts';
import { buildQuiz, chapterQuiz } from '../content/lessons/quiz.ts';
import { QUIZ_EDITIONS } from '../content/lessons/quizParts.ts';
import { withLineFeeds } from '../files/lineFeeds.ts';
import { LINKED_TEXTS } from '../links/linkedTexts.ts';
import { migrateAnswered, migrateLesson } from '../links/migration.ts';
import { namedQuiz } from '../links/namedQuiz.ts';
import { formerRevision, lessonRevision } from '../links/studentLink.ts';
import { needsMigration } from '../model/base/version.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { SCENARIO_LIMITS } from '../model/scenario/setup.ts';
import { parse, parseAnyLength } from '../scenario/parse.ts';
import { scenarioText } from '../translations/scenarioText.ts';
import { t } from '../translations/translate.ts';
import { OWN_RULE_TITLES } from '../wording/rules/ruleTitles.ts';
import { EXERCISES_LESSON, type HandIn, type HandInLesson } from './handIn.ts';

export type Assignment =
  /** `versions` has further texts by `lessonRevision`: all of a built-in lesson, or a lecturer's after its migration. */
  | { readonly kind: 'lesson'; readonly scenario: Scenario; readonly versions?: ReadonlyMap<string, Scenario> }
  /** Each student has other numbers, which follow from the seed in their file. The revision there tells the edition. */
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

/**
 * Returns a lecturer's lesson, or null if it has errors. Students of earlier releases have seen its migrated version. A
 * link's text was measured before its migration.
 */
export function ownAssignment(written: string, isFromLink = false): Extract<Assignment, { kind: 'lesson' }> | null {
  if (!isFromLink && withLineFeeds(written).length > SCENARIO_LIMITS.text) return null;
  const text = migrateAnswered(withLineFeeds(written));
  const read = parseAnyLength(text);
  const migrated = migrateLesson(read.ok ? (read.scenario.source ?? text) : text);
  const earlier = read.ok && migrated === read.scenario.source ? read : parseAnyLength(migrated);
  if (!earlier.ok) return read.ok ? { kind: 'lesson', scenario: read.scenario } : null;
  if (!read.ok || earlier === read) return { kind: 'lesson', scenario: earlier.scenario };
  const versions = new Map([earlier.scenario, read.scenario].map((version) => [lessonRevision(version), version]));
  return { kind: 'lesson', scenario: read.scenario, versions };
}

/** Returns what a file says about its lesson. A file from before engine 10 gets today's revision of what it has seen. */
export function currentLesson(assignment: Assignment, { engine, lesson }: HandIn): HandInLesson {
  if (assignment.kind !== 'lesson' || !needsMigration(engine) || lesson.revision === null) return lesson;
  // A migrated version has the same former revision as its original, and comes before it.
  const versions = [...(assignment.versions?.values() ?? []), assignment.scenario];
  const seen = versions.find((version) => formerRevision(version) === lesson.revision);
  return seen ? { ...lesson, revision: lessonRevision(seen) } : lesson;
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
  const { chapter } = assignment;
  const read = parse(namedQuiz(chapter, { seed, revision })?.text ?? chapterQuiz(chapter.id, seed));
  return read.ok ? read.scenario : null;
}

/**
 * Returns the versions that these files are for, the commonest first, or else today's version. A test's editions have the numbers of
 * one seed, because the other seeds ask the same with other numbers.
 */
export function versionsIn(
  assignment: Exclude<Assignment, { kind: 'exercises' }>,
  named: readonly HandInLesson[],
): Scenario[] {
  const counted =
    assignment.kind === 'lesson'
      ? [...(assignment.versions ?? [])].map(([revision, scenario]) => ({
          scenario,
          count: named.filter((one) => one.revision === revision).length,
        }))
      : QUIZ_EDITIONS.map((edition) => ({
          scenario: builtInScenario(buildQuiz(assignment.chapter.id, 1, edition).text),
          count: named.filter((one) => namedQuiz(assignment.chapter, one)?.edition === edition).length,
        }));
  const found = counted.filter(({ count }) => count > 0).sort((a, b) => a.count - b.count);
  if (found.length > 0) return found.map(({ scenario }) => scenario).reverse();
  return [scenarioFor(assignment, { seed: 1, revision: null }) as Scenario];
}

/** Each answer of each file asks, and finding out parses all versions of the lesson. */
const builtInRevisions = new Map<string, boolean>();

/** Whether a file is for a released version of a built-in lesson or test, however the lecturer has named that. */
export function isBuiltIn(lesson: HandInLesson): boolean {
  const fits = (assignment: Assignment | null): boolean =>
    assignment !== null && !assignmentMismatch(assignment, lesson);
  const key = JSON.stringify(lesson);
  if (!builtInRevisions.has(key)) builtInRevisions.set(key, possibleIds(lesson).map(builtInAssignment).some(fits));
  return builtInRevisions.get(key) === true;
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
