// The reader's work as a file, and what such a file adds to the work that is here.

import { t } from '../../translations/translate.ts';
import { type Codes, exercisesIn, type SavedExercises } from './exercises.ts';
import { LESSON_DRAFT } from './lessonDraft.ts';
import { type Progress, progressIn } from './progress.ts';
import { type Copy, copiesIn, isSameCopy, readSaved } from './saved.ts';
import { type Fields, fieldsIn, itemsIn, migrated, parseJson, SAVED_VERSION, versionOf } from './savedFormat.ts';
import { recall, SLOTS } from './storage.ts';

/** The first field of the file says what it is. */
export const WORK_FORMAT = 'raft-playground-work';

export interface SavedWork {
  readonly progress: Progress;
  readonly exercises: SavedExercises;
  readonly draft: string | null;
  readonly lessonDraft: string | null;
  readonly copies: readonly Copy[];
}

/** What this browser has, with the parts that the page doesn't understand. Settings belong to the device, and stay out. */
function savedParts() {
  return {
    lessons: readSaved(SLOTS.lessons),
    exercises: readSaved(SLOTS.exercises),
    draft: recall(SLOTS.draft),
    lessonDraft: recall(SLOTS.lessonDraft),
    copies: readSaved(SLOTS.copies),
  };
}

export const workFileText = (): string =>
  `${JSON.stringify({ format: WORK_FORMAT, version: SAVED_VERSION, ...savedParts() }, null, 2)}\n`;

const partOf = (parts: Fields, name: 'lessons' | 'exercises' | 'copies') => migrated(parts[name] ?? {}, SLOTS[name]);

const draftIn = (value: unknown): string | null => (typeof value === 'string' && value !== '' ? value : null);

function workIn(parts: Fields): SavedWork {
  return {
    progress: progressIn(partOf(parts, 'lessons') ?? {}),
    exercises: exercisesIn(partOf(parts, 'exercises') ?? {}),
    draft: draftIn(parts.draft),
    lessonDraft: draftIn(parts.lessonDraft),
    copies: copiesIn(partOf(parts, 'copies') ?? {}),
  };
}

export const readWork = (): SavedWork => workIn(savedParts());

/** Whether `workIn` leaves out work that the file has. */
function hasDamage(parts: Fields): boolean {
  const [lessons, exercises, copies] = [partOf(parts, 'lessons'), partOf(parts, 'exercises'), partOf(parts, 'copies')];
  if (!lessons || !exercises || !copies) return true;
  const areTexts = (items: readonly unknown[]) => items.every((item) => typeof item === 'string');
  const isCodes = (value: unknown = {}) => value === fieldsIn(value) && areTexts(Object.values(fieldsIn(value)));
  const { finished = [] } = lessons;
  return (
    !(Array.isArray(finished) && areTexts(finished) && areTexts([parts.draft ?? '', parts.lessonDraft ?? ''])) ||
    !(isCodes(exercises.code) && isCodes(exercises.passed)) ||
    itemsIn(copies.items).length > copiesIn(copies).length
  );
}

/** `warning` and `message` are for the reader. */
export type WorkFile =
  | { readonly ok: true; readonly work: SavedWork; readonly warning: string | null }
  | { readonly ok: false; readonly message: string };

export function readWorkFile(name: string, text: string): WorkFile {
  const parts = fieldsIn(parseJson(text));
  if (parts.format !== WORK_FORMAT) {
    const message = text.includes(`"${WORK_FORMAT}"`)
      ? t`${name} was cut off or changed, so it can’t be read. Save your work again in the other browser.`
      : t`${name} isn’t a file of saved work. Choose one that “Save to a file” has written.`;
    return { ok: false, message };
  }
  const warning =
    versionOf(parts) > SAVED_VERSION
      ? t`The file is from a newer version of this page, and may have more than was loaded. Keep it.`
      : hasDamage(parts)
        ? t`Parts of the file are damaged, and were left out. Keep it.`
        : null;
  return { ok: true, work: workIn(parts), warning };
}

/** What has to be added to the work that is here. */
export interface Additions {
  /** The lessons that weren't finished here, and the place to go on from. */
  readonly progress: Progress;
  readonly code: Codes;
  readonly passed: Codes;
  readonly draft: string | null;
  readonly lessonDraft: string | null;
  readonly copies: readonly Copy[];
}

export const codeCopy = (rule: string, text: string): Copy => ({ of: `code.${rule}`, text });

/** Nothing that is here is replaced. Where both have a text and they differ, the file's becomes a copy. */
export function additionsFrom(file: SavedWork, here: SavedWork): Additions {
  const mine = new Map(Object.entries(here.exercises.code).filter(([, text]) => text.trim() !== ''));
  const theirs = Object.entries(file.exercises.code).filter(([, text]) => text.trim() !== '');
  const code = Object.fromEntries(theirs.filter(([rule]) => !mine.has(rule)));
  const passed = Object.entries(file.exercises.passed).filter(([rule]) => !Object.hasOwn(here.exercises.passed, rule));
  const draft = here.draft === null ? file.draft : null;
  const lessonDraft = here.lessonDraft === null ? file.lessonDraft : null;
  const inUse = (work: SavedWork): Copy[] => [
    ...Object.entries(work.exercises.code).map(([rule, text]) => codeCopy(rule, text)),
    ...(work.draft === null ? [] : [{ of: 'draft', text: work.draft }]),
    ...(work.lessonDraft === null ? [] : [{ of: LESSON_DRAFT, text: work.lessonDraft }]),
  ];
  const taken = inUse({ ...file, exercises: { ...file.exercises, code }, draft, lessonDraft });
  const known = [...inUse(here), ...here.copies, ...taken];
  const isNew = (copy: Copy) => copy.text.trim() !== '' && !known.some((one) => isSameCopy(one, copy));
  const further = isFurther(file.progress, here.progress) ? file.progress : here.progress;
  const finished = [...new Set(file.progress.finished)].filter((id) => !here.progress.finished.includes(id));
  return {
    progress: { ...further, finished },
    code,
    passed: Object.fromEntries(passed),
    draft,
    lessonDraft,
    copies: [...inUse(file), ...file.copies].filter(isNew),
  };
}

function isFurther(one: Progress, other: Progress): boolean {
  if (one.lesson === null || other.lesson === null) return one.lesson !== null;
  if (one.lesson === other.lesson) return one.stop > other.stop;
  return one.finished.length > other.finished.length || other.finished.length === 0;
}
