// The file format of the user's exported work, and the rules for merging such a file with the browser's work.

import { tryParseJson } from '../../../model/base/tryParseJson.ts';
import { t } from '../../../translations/translate.ts';
import { type Attempt, joinAttempts, mergeAttempts, parseAttempts, readAttempts } from './attempts.ts';
import { type CodeByRule, parseSavedExercises, type SavedExercises } from './exercises.ts';
import { LESSON_DRAFT_KEY } from './lessonDraft.ts';
import { type LessonProgress, parseLessonProgress } from './progress.ts';
import { parseQuestionDrafts, type QuestionDraft, questionsToImport } from './questionDrafts.ts';
import { type Backup, isSameBackup, parseBackups, RUN_KEY, readSaved, updateSaved } from './saved.ts';
import {
  arrayOrEmpty,
  migrateSaved,
  objectOrEmpty,
  SAVED_VERSION,
  type SavedFields,
  savedVersionOf,
} from './savedFormat.ts';
import { type ReadStorage, readStorage, STORAGE_KEYS } from './storage.ts';

/** The value of the file's first field, `format`, which identifies the file. */
export const WORK_FILE_FORMAT = 'raft-playground-work';

export interface SavedWork {
  readonly progress: LessonProgress;
  readonly attempts: readonly Attempt[];
  readonly exercises: SavedExercises;
  readonly draft: string | null;
  readonly lessonDraft: string | null;
  readonly questions: readonly QuestionDraft[];
  readonly copies: readonly Backup[];
}

/** Returns the stored work, including unknown fields. Preferences belong to the device and aren't exported. */
function savedParts(read: ReadStorage = readStorage) {
  return {
    lessons: readSaved(STORAGE_KEYS.lessons, read),
    attempts: readSaved(STORAGE_KEYS.attempts, read),
    exercises: readSaved(STORAGE_KEYS.exercises, read),
    draft: read(STORAGE_KEYS.draft),
    lessonDraft: read(STORAGE_KEYS.lessonDraft),
    questions: readSaved(STORAGE_KEYS.questions, read),
    copies: readSaved(STORAGE_KEYS.copies, read),
  };
}

/** `run` is the link to Play's run, without `#`. */
export const workFileText = (run: string | null = null): string =>
  `${JSON.stringify({ format: WORK_FILE_FORMAT, version: SAVED_VERSION, ...savedParts(), run }, null, 2)}\n`;

const partOf = (parts: SavedFields, name: 'lessons' | 'attempts' | 'exercises' | 'questions' | 'copies') =>
  migrateSaved(parts[name] ?? {}, STORAGE_KEYS[name]);

const draftIn = (value: unknown): string | null => (typeof value === 'string' && value !== '' ? value : null);

/** A file's run counts as a backup, because loading must neither replace the run on screen nor start one. */
function workIn(parts: SavedFields): SavedWork {
  const run = draftIn(parts.run);
  return {
    progress: parseLessonProgress(partOf(parts, 'lessons') ?? {}),
    attempts: parseAttempts(partOf(parts, 'attempts') ?? {}),
    exercises: parseSavedExercises(partOf(parts, 'exercises') ?? {}),
    draft: draftIn(parts.draft),
    lessonDraft: draftIn(parts.lessonDraft),
    questions: parseQuestionDrafts(partOf(parts, 'questions') ?? {}),
    copies: [...parseBackups(partOf(parts, 'copies') ?? {}), ...(run === null ? [] : [{ of: RUN_KEY, text: run }])],
  };
}

export const readSavedWork = (read: ReadStorage = readStorage): SavedWork => workIn(savedParts(read));

/** Whether the file has damaged parts, which `workIn` drops. */
function hasDamage(parts: SavedFields): boolean {
  const [lessons, exercises, copies] = [partOf(parts, 'lessons'), partOf(parts, 'exercises'), partOf(parts, 'copies')];
  const questions = partOf(parts, 'questions');
  const attempts = partOf(parts, 'attempts');
  if (!lessons || !attempts || !exercises || !questions || !copies) return true;
  const areTexts = (items: readonly unknown[]) => items.every((item) => typeof item === 'string');
  const isCodes = (value: unknown = {}) =>
    value === objectOrEmpty(value) && areTexts(Object.values(objectOrEmpty(value)));
  const { finished = [] } = lessons;
  return (
    !(
      Array.isArray(finished) &&
      areTexts(finished) &&
      areTexts([parts.draft ?? '', parts.lessonDraft ?? '', parts.run ?? ''])
    ) ||
    !(isCodes(exercises.code) && isCodes(exercises.passed)) ||
    !Array.isArray(attempts.items ?? []) ||
    arrayOrEmpty(attempts.items).length > parseAttempts(attempts).length ||
    arrayOrEmpty(questions.items).length > parseQuestionDrafts(questions).length ||
    arrayOrEmpty(copies.items).length > parseBackups(copies).length
  );
}

/** The result of reading a work file. `warning` and `message` are texts for the user. */
export type WorkFileResult =
  | { readonly ok: true; readonly work: SavedWork; readonly warning: string | null }
  | { readonly ok: false; readonly message: string };

export function readWorkFile(name: string, text: string): WorkFileResult {
  const parts = objectOrEmpty(tryParseJson(text));
  if (parts.format !== WORK_FILE_FORMAT) {
    const message = text.includes(`"${WORK_FILE_FORMAT}"`)
      ? t`${name} was cut off or changed, so it can’t be read. Save your work again in the other browser.`
      : t`${name} isn’t a file of saved work. Choose one that “Save to a file” has written.`;
    return { ok: false, message };
  }
  const warning =
    savedVersionOf(parts) > SAVED_VERSION
      ? t`The file is from a newer version of this page, and may have more than was loaded. Keep it.`
      : hasDamage(parts)
        ? t`Parts of the file are damaged, and were left out. Keep it.`
        : null;
  return { ok: true, work: workIn(parts), warning };
}

/** The parts of an imported file that must be added to the browser's work. */
export interface WorkAdditions {
  /** The newly finished lessons, and the position from which to continue. */
  readonly progress: LessonProgress;
  readonly code: CodeByRule;
  readonly passed: CodeByRule;
  readonly draft: string | null;
  readonly lessonDraft: string | null;
  readonly questions: readonly QuestionDraft[];
  readonly copies: readonly Backup[];
}

export const codeBackup = (rule: string, text: string): Backup => ({ of: `code.${rule}`, text });

/** Returns what an import adds. Existing work is never replaced: a differing text from the file becomes a backup. */
export function workToImport(file: SavedWork, here: SavedWork): WorkAdditions {
  const mine = new Map(Object.entries(here.exercises.code).filter(([, text]) => text.trim() !== ''));
  const theirs = Object.entries(file.exercises.code).filter(([, text]) => text.trim() !== '');
  const code = Object.fromEntries(theirs.filter(([rule]) => !mine.has(rule)));
  const passed = Object.entries(file.exercises.passed).filter(([rule]) => !Object.hasOwn(here.exercises.passed, rule));
  const draft = here.draft === null ? file.draft : null;
  const lessonDraft = here.lessonDraft === null ? file.lessonDraft : null;
  const inUse = (work: SavedWork): Backup[] => [
    ...Object.entries(work.exercises.code).map(([rule, text]) => codeBackup(rule, text)),
    ...(work.draft === null ? [] : [{ of: 'draft', text: work.draft }]),
    ...(work.lessonDraft === null ? [] : [{ of: LESSON_DRAFT_KEY, text: work.lessonDraft }]),
  ];
  const taken = inUse({ ...file, exercises: { ...file.exercises, code }, draft, lessonDraft });
  const known = [...inUse(here), ...here.copies, ...taken];
  const isNew = (copy: Backup) => copy.text.trim() !== '' && !known.some((one) => isSameBackup(one, copy));
  const questions = questionsToImport(file.questions, here.questions);
  const further = isFurther(file.progress, here.progress) ? file.progress : here.progress;
  const finished = [...new Set(file.progress.finished)].filter((id) => !here.progress.finished.includes(id));
  return {
    progress: { ...further, finished },
    code,
    passed: Object.fromEntries(passed),
    draft,
    lessonDraft,
    questions: questions.drafts,
    copies: [...inUse(file), ...questions.copies, ...file.copies].filter(isNew),
  };
}

/**
 * Stores a file's tries at the tasks that have none in this browser. Returns how many those are.
 * Attempts that are new here go to the front of the list, which `attemptAt` relies on.
 */
export function importAttempts(file: readonly Attempt[]): number {
  const countTries = (): number => readAttempts().reduce((sum, { tries }) => sum + tries.length, 0);
  const before = countTries();
  if (file.length > 0)
    updateSaved(STORAGE_KEYS.attempts, ({ items }) => ({
      items: mergeAttempts(file, arrayOrEmpty(items), (loaded, here) => joinAttempts(here, loaded)),
    }));
  return countTries() - before;
}

function isFurther(one: LessonProgress, other: LessonProgress): boolean {
  if (one.lesson === null || other.lesson === null) return one.lesson !== null;
  if (one.lesson === other.lesson) return one.stop > other.stop;
  return one.finished.length > other.finished.length || other.finished.length === 0;
}
