// Stores the drafts of the form "Ask what happens next". Words that leave the list without their author's doing are
// kept as a backup.
import * as v from 'valibot';
import { tryParseJson } from '../../../model/base/tryParseJson.ts';
import { type Backup, readSaved, replaceWithBackup, updateSaved } from './saved.ts';
import { arrayOrEmpty, type SavedFields } from './savedFormat.ts';
import { readStorage, STORAGE_KEYS } from './storage.ts';

/** The `of` value of a backup that has a draft's words. */
export const QUESTION_DRAFT_KEY = 'question-draft';

/** Every key that is typed writes the whole list, so its length is limited. */
const MAX_DRAFTS = 50;

const Words = v.object({ text: v.string(), choices: v.array(v.string()), reason: v.string() });

/** A *place* is a run's checksum, a step and a tick, with spaces between them. */
const SavedDraft = v.object({
  /** The checksum of the scenario with its first `commands` commands by hand. Those are all, except in an old draft. */
  run: v.string(),
  commands: v.number(),
  /** The link to the run, without `#`. An old draft has none. */
  link: v.optional(v.string()),
  ...Words.entries,
  /** One for each field. The empty ones don't count. */
  choices: v.pipe(v.array(v.string()), v.length(4)),
  /** The index of the field that is marked as right. */
  right: v.nullable(v.number()),
  /** The place for which `right` holds. It's only a run's checksum if an old draft didn't tell the moment. */
  marked: v.optional(v.string()),
  /** How far the user had played past `place`. A reload forgets that. */
  played: v.nullable(v.object({ place: v.string(), until: v.number() })),
  /** The lesson that was last given out, and the time of its end. `key` is a `GivenKey` in JSON. */
  given: v.nullable(v.object({ key: v.string(), lesson: v.string(), end: v.number() })),
});

/** The place, the selection and the question. */
const GivenKey = v.tuple([v.string(), v.unknown(), Words]);

export type QuestionDraft = Readonly<v.InferOutput<typeof SavedDraft>>;
export type QuestionWords = Readonly<v.InferOutput<typeof Words>>;

/** Whether release 1.0.0 wrote the draft. Such a draft names only the commands before its question. */
export const isOldDraft = (draft: QuestionDraft): boolean => draft.marked === undefined;

export const parseQuestionDrafts = ({ items }: SavedFields): readonly QuestionDraft[] =>
  arrayOrEmpty(items).filter((item) => v.is(SavedDraft, item));

/** Returns the drafts, oldest first. */
export const readQuestionDrafts = (): readonly QuestionDraft[] =>
  parseQuestionDrafts(readSaved(STORAGE_KEYS.questions));

export const asOneLine = (text: string): string => text.trim().replace(/\s+/g, ' ');

/** Returns a line for each field that isn't empty. */
export const questionText = ({ text, choices, reason }: QuestionWords): string =>
  [text, ...choices.map((choice) => choice.trim() && `• ${choice}`), reason]
    .map(asOneLine)
    .filter((line) => line !== '')
    .join('\n');

export const hasSameWords = (a: QuestionWords, b: QuestionWords): boolean => questionText(a) === questionText(b);

/** Returns the place and the words of the question that was last given out, or null. */
export function givenQuestion({ given }: QuestionDraft): (QuestionWords & { readonly place: string }) | null {
  const key = given && tryParseJson(given.key);
  return v.is(GivenKey, key) ? { ...key[2], place: key[0] } : null;
}

/** Returns the newest draft of each wording that wasn't given out as a link or a lesson. Those are kept elsewhere. */
export function unfinishedQuestions(drafts: readonly QuestionDraft[]): readonly QuestionDraft[] {
  const byText = new Map(drafts.map((draft) => [questionText(draft), draft]));
  byText.delete('');
  for (const given of drafts.map(givenQuestion)) if (given) byText.delete(questionText(given));
  return [...byText.values()];
}

/** Returns backups of the unfinished questions in `drafts` whose words aren't among `kept`. */
const backupsForLostWords = (drafts: readonly QuestionDraft[], kept: readonly QuestionWords[]): readonly Backup[] =>
  unfinishedQuestions(drafts)
    .filter((draft) => !kept.some((words) => hasSameWords(words, draft)))
    .map((draft) => ({ of: QUESTION_DRAFT_KEY, text: questionText(draft) }));

/** Replaces the list. Items that this page can't read stay. */
export function writeQuestionDrafts(drafts: readonly QuestionDraft[]): void {
  updateSaved(STORAGE_KEYS.questions, ({ items }) => ({
    items: [...arrayOrEmpty(items).filter((item) => !v.is(SavedDraft, item)), ...drafts],
  }));
}

/** An old draft may be that of a longer run, so nothing replaces it. */
const isForSameRun = (a: QuestionDraft, b: QuestionDraft): boolean =>
  a.run === b.run && isOldDraft(a) === isOldDraft(b);

/** Stores a run's draft in place of its earlier one. `typedOver` are the words that the user saw and has changed. */
export function storeQuestionDraft(draft: QuestionDraft, typedOver: QuestionWords = draft): void {
  const before = readQuestionDrafts();
  const after = [...before.filter((other) => !isForSameRun(other, draft)), draft].slice(-MAX_DRAFTS);
  const removed = before.filter((other) => !after.includes(other));
  // If a backup doesn't fit into the storage, the stored list stays as it is.
  for (const copy of backupsForLostWords(removed, [...after, typedOver]))
    replaceWithBackup(STORAGE_KEYS.questions, readStorage(STORAGE_KEYS.questions), copy);
  writeQuestionDrafts(after);
}

/** Deletes the drafts that have these words. */
export const deleteQuestion = (words: QuestionWords): void =>
  writeQuestionDrafts(readQuestionDrafts().filter((draft) => !hasSameWords(draft, words)));

/** Returns what a file's drafts add. Those for which there is no room, or whose run has a draft here, become backups. */
export function questionsToImport(
  file: readonly QuestionDraft[],
  here: readonly QuestionDraft[],
): { readonly drafts: readonly QuestionDraft[]; readonly copies: readonly Backup[] } {
  const isTaken = (draft: QuestionDraft): boolean =>
    here.some((mine) => isForSameRun(mine, draft) || (isOldDraft(mine) && mine.run === draft.run));
  const free = file.filter((draft) => !isTaken(draft));
  const drafts = free.slice(Math.max(0, free.length + here.length - MAX_DRAFTS));
  return { drafts, copies: backupsForLostWords(file, [...here, ...drafts]) };
}
