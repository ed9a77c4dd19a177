// Exports the user's saved work to a file, imports such a file, and restores backups.

import { createStore } from 'zustand/vanilla';
import { decodeLeniently, decodeText } from '../../../files/decodeText.ts';
import { USER_RULE_IDS, type UserRuleId } from '../../../model/raft/userRule.ts';
import { isForStudents } from '../../../scenario/forStudents.ts';
import { t } from '../../../translations/translate.ts';
import { encodingProblemText } from '../../../wording/problems/encoding.ts';
import { exactSizeText } from '../../../wording/text/amounts.ts';
import { andList, count, sentences } from '../../../wording/text/richText.ts';
import { resumeLesson } from '../../lessons/openLesson.ts';
import { replaceScenarioDraft } from '../../store/saved/draft.ts';
import { readExercises, saveExercises } from '../../store/saved/exercises.ts';
import { LESSON_DRAFT_KEY, replaceLessonDraft } from '../../store/saved/lessonDraft.ts';
import { saveLessonProgress } from '../../store/saved/progress.ts';
import { unfinishedQuestions, writeQuestionDrafts } from '../../store/saved/questionDrafts.ts';
import { addBackups, type Backup, deleteBackup, RUN_KEY } from '../../store/saved/saved.ts';
import {
  codeBackup,
  importAttempts,
  readSavedWork,
  readWorkFile,
  type SavedWork,
  WORK_FILE_FORMAT,
  workFileText,
  workToImport,
} from '../../store/saved/workFile.ts';
import { selectArea } from '../../store/selectors.ts';
import { pageStore } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { downloadFile } from '../files/downloadFile.ts';
import { linkToPlayRun } from '../history/playRun.ts';

/** Browsers store about 5 million characters per site, and a character takes up to three bytes. */
const MAX_FILE_BYTES = 16_000_000;

/** The message about the last imported file; null if no file was imported. */
export const workImportStore = createStore<{ readonly text: string; readonly isRefused: boolean } | null>()(() => null);

export function saveWorkToFile(): void {
  const text = workFileText(linkToPlayRun(pageStore.getState()));
  downloadFile(`${WORK_FILE_FORMAT}.json`, new Blob([text], { type: 'application/json' }));
}

const bytesOf = async (file: Blob) => new Uint8Array(await file.arrayBuffer());

/** Whether a file contains saved work. Reads only the first 256 bytes. */
export async function isWorkFile(file: File): Promise<boolean> {
  const head = await bytesOf(file.slice(0, 256)).catch(() => new Uint8Array());
  return decodeLeniently(head).includes(`"${WORK_FILE_FORMAT}"`);
}

/** Merges a file's work into this browser's work, and shows the result. No code from the file runs. */
export async function loadWorkFile(file: File): Promise<void> {
  const refuse = (why: string) =>
    workImportStore.setState({ text: sentences(why, t`Nothing has changed here.`), isRefused: true });
  openDialog('work');
  if (file.size > MAX_FILE_BYTES)
    return refuse(t`${file.name} has ${exactSizeText(file.size)}, too much for saved work.`);
  const decoded = await bytesOf(file).then(decodeText, () => null);
  if (decoded === null) return refuse(t`${file.name} can’t be read. Choose it again.`);
  if (!decoded.ok && (await isWorkFile(file)))
    return refuse(t`${file.name}, line ${decoded.line}: ${encodingProblemText(decoded)}`);
  const read = readWorkFile(file.name, decoded.ok ? decoded.text : '');
  if (!read.ok) return refuse(read.message);
  workImportStore.setState({ text: sentences(...add(read.work), read.warning), isRefused: false });
}

/** Merges imported work, and returns sentences that say what was added. */
function add(work: SavedWork): readonly string[] {
  const here = readSavedWork();
  const { progress, code, passed, draft, lessonDraft, questions, copies } = workToImport(work, here);
  const tries = importAttempts(work.attempts);
  saveLessonProgress(progress);
  saveExercises({ code, passed });
  addBackups(copies);
  if (questions.length > 0) writeQuestionDrafts([...questions, ...here.questions]);
  if (draft !== null) replaceScenarioDraft(draft);
  if (lessonDraft !== null) replaceLessonDraft(lessonDraft);
  const hasMoved = progress.lesson !== here.progress.lesson || progress.stop !== here.progress.stop;
  const state = pageStore.getState();
  // Homework from a link stays open, because the file may have been loaded for it.
  if (hasMoved && selectArea(state) === 'learn' && !isForStudents(state.scenario)) void resumeLesson();
  else if (tries > 0) pageStore.setState({ loadedTries: state.loadedTries + tries });
  const rules = Object.keys(code).length;
  const unfinished = unfinishedQuestions(questions).length;
  const added = [
    progress.finished.length > 0 && count(progress.finished.length, 'finished lesson'),
    hasMoved && t`your place in the lessons`,
    tries > 0 && count(tries, 'first answer'),
    rules > 0 && t`code for ${count(rules, 'exercise')}`,
    draft !== null && t`a draft of a scenario`,
    lessonDraft !== null && t`a draft of a lesson`,
    unfinished > 0 && count(unfinished, 'unfinished question'),
  ].filter((part) => part !== false);
  if (added.length === 0 && copies.length === 0) return [t`The file has nothing that isn’t here already.`];
  return [
    ...(added.length > 0 ? [t`Loaded ${andList(added)}.`] : []),
    ...(copies.some(({ of }) => of === RUN_KEY) ? [t`The file’s run is under “Other versions”.`] : []),
    ...(copies.some(({ of }) => of !== RUN_KEY)
      ? [t`The file’s other texts, such as finished questions and differing drafts, are under “Other versions”.`]
      : []),
  ];
}

/** Returns the exercise rule whose code the backup holds, or undefined for other backups. */
export const ruleOfBackup = ({ of }: Backup): UserRuleId | undefined =>
  USER_RULE_IDS.find((id) => codeBackup(id, '').of === of);

/** Restores a backup of code or of a draft. The replaced text becomes a backup. */
export function restoreBackup(copy: Backup): void {
  const rule = ruleOfBackup(copy);
  if (copy.of === LESSON_DRAFT_KEY) replaceLessonDraft(copy.text);
  else if (rule === undefined) replaceScenarioDraft(copy.text);
  else {
    const replaced = readExercises().code[rule] ?? '';
    if (replaced.trim() !== '') addBackups([codeBackup(rule, replaced)]);
    saveExercises({ code: { [rule]: copy.text } });
  }
  deleteBackup(copy);
}
