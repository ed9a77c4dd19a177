// Grades homework files in the page: reads them, finds their lesson, and keeps the result until the
// lecturer clears it. Closing the dialog loses nothing.

import { createStore } from 'zustand/vanilla';
import { lessonTemplate } from '../../../content/lessons/template.ts';
import {
  type Assignment,
  assignmentMismatch,
  builtInAssignment,
  currentLesson,
  ownAssignment,
  possibleIds,
} from '../../../homework/assignment.ts';
import {
  addFiles,
  bytesToRead,
  type HandInFile,
  isSystemPath,
  readClassFile,
  submitterOf,
} from '../../../homework/classFiles.ts';
import { type Grades, gradeFiles, withoutFile } from '../../../homework/grade.ts';
import {
  type GradeSheet,
  type GradeSheetColumn,
  MAX_SHEET_BYTES,
  notASheetText,
  readGradeSheet,
} from '../../../homework/gradeSheet.ts';
import { refused } from '../../../homework/handIn.ts';
import { GradingError } from '../../../homework/marks.ts';
import { decodeLink, textOfLink } from '../../../links/link.ts';
import { looksLikeLink } from '../../../links/linkRepair.ts';
import { isCurrentLink, upgradeLink } from '../../../links/linkTarget.ts';
import { migrateLink } from '../../../links/migration.ts';
import { countStops } from '../../../model/scenario/director.ts';
import { later, t } from '../../../translations/translate.ts';
import { linkProblemText } from '../../../wording/problems/linkProblem.ts';
import { dismissNotice, notify } from '../../session/notices.ts';
import { LESSON_DRAFT_KEY, QUESTION_KEY, readLessonDraft } from '../../store/saved/lessonDraft.ts';
import { readBackups } from '../../store/saved/saved.ts';
import { pageStore } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { backgroundEngine } from '../pageSession.ts';
import type { DroppedFile } from './droppedFolders.ts';
import { readScenarioFile } from './scenarioFile.ts';

export type GradingStatus =
  | { readonly kind: 'waiting' }
  | { readonly kind: 'running'; readonly done: number }
  | { readonly kind: 'failed'; readonly message: string }
  | { readonly kind: 'graded'; readonly grades: Grades };

interface Grading {
  readonly files: readonly HandInFile[];
  /** The lessons whose files came with the homework. */
  readonly lessons: readonly Assignment[];
  /** The lesson that the lecturer has named. null: the page looks for it. */
  readonly chosen: Assignment | null;
  /** The sheet from Canvas or Moodle, and its file's name. */
  readonly sheet: (GradeSheet & { readonly name: string }) | null;
  /** Why the latest sheet can't be used, with its file's name. */
  readonly sheetRefusal: { readonly name: string; readonly message: string } | null;
  /** The title of the sheet's column that the lecturer has chosen. */
  readonly column: string | null;
  /** The lecturer has agreed to replace these listed grades, and not those of another column, sheet or table. */
  readonly replaced: { readonly column: GradeSheetColumn; readonly grades: Grades } | null;
  /** The table whose flagged scores the lecturer has checked, and wants in the sheet. */
  readonly checked: Grades | null;
  /** What the lecturer has typed in place of the lesson that the page has found. */
  readonly typedLesson: string;
  /** The files that were dropped on the page while the closed dialog still had others. */
  readonly lateDrop: readonly DroppedFile[] | null;
  readonly status: GradingStatus;
}

const NOTHING_TO_GRADE: Grading = {
  files: [],
  lessons: [],
  chosen: null,
  sheet: null,
  sheetRefusal: null,
  column: null,
  replaced: null,
  checked: null,
  typedLesson: '',
  lateDrop: null,
  status: { kind: 'waiting' },
};

export const gradingStore = createStore<Grading>()(() => NOTHING_TO_GRADE);

/** Incremented to cancel the grading that is running. */
let gradingId = 0;

export const hasGradingWork = ({ files, chosen, sheet, sheetRefusal }: Grading): boolean =>
  files.length > 0 || chosen !== null || sheet !== null || sheetRefusal !== null;

const TABLE_IS_KEPT = later`The table of grades is kept`;

export function clearGrading(): void {
  const notice = pageStore.getState().notices.find(({ title }) => title === t(TABLE_IS_KEPT));
  if (notice) dismissNotice(pageStore, notice.id);
  gradingId++;
  gradingStore.setState(NOTHING_TO_GRADE);
}

/** The dialog may have been closed by mistake, so a notice leads back to its table. */
export function closeGrading(): void {
  openDialog(null);
  if (gradingStore.getState().files.length === 0) return;
  notify(pageStore, {
    tone: 'info',
    title: t(TABLE_IS_KEPT),
    detail: t`It stays until you clear it, or reload or close this page.`,
    action: { label: t`Show the table`, run: () => openDialog('grade') },
  });
}

// The table has texts in the language in which it was made.
pageStore.subscribe(
  ({ language }) => language,
  () => void grade(),
);

function lessonOf(text: string, isFromLink = false): Assignment | null {
  const assignment = ownAssignment(text, isFromLink);
  return assignment && countStops(assignment.scenario.script) > 0 ? assignment : null;
}

const startOf = async (file: File, bytes: number): Promise<Uint8Array> =>
  new Uint8Array(await file.slice(0, bytes).arrayBuffer());

async function readFile({ file, path }: DroppedFile): Promise<HandInFile[]> {
  try {
    return readClassFile(path, await startOf(file, bytesToRead(await startOf(file, 4))));
  } catch {
    return [{ file: path, read: refused(t`The file can’t be read. Choose it again.`) }];
  }
}

/** Returns a message if the file can't be used as a sheet, or else null. */
async function takeSheet(file: File): Promise<string | null> {
  const sheet = await startOf(file, MAX_SHEET_BYTES + 1).then(readGradeSheet, notASheetText);
  if (typeof sheet === 'string') return sheet;
  gradingStore.setState({ sheet: { ...sheet, name: file.name }, sheetRefusal: null });
  return null;
}

export async function chooseSheet(file: File): Promise<void> {
  const message = await takeSheet(file);
  if (message !== null) gradingStore.setState({ sheetRefusal: { name: file.name, message } });
}

/** The files are added to the earlier ones. A lesson or a sheet among them is the lecturer's, unless a student has handed it in. */
export async function gradeDroppedFiles(dropped: readonly DroppedFile[]): Promise<void> {
  const isLate = pageStore.getState().dialog !== 'grade' && hasGradingWork(gradingStore.getState());
  gradingStore.setState({ lateDrop: isLate ? dropped : null });
  openDialog('grade');
  const [files, lessons]: [HandInFile[], Assignment[]] = [[], []];
  for (const one of dropped.filter(({ path }) => !isSystemPath(path))) {
    const found = await readFile(one);
    const mayBeOwn = !found.some(({ read }) => read.ok) && submitterOf(one.path) === null;
    const refusal = mayBeOwn && /\.([ct]sv|txt)$/i.test(one.path) && (await takeSheet(one.file));
    if (refusal === null) continue;
    const read = mayBeOwn ? await readScenarioFile(one.file).catch(() => null) : null;
    const lesson = read && 'text' in read ? lessonOf(read.text) : null;
    if (lesson) lessons.push(lesson);
    else if (!refusal || !/sv$/i.test(one.path)) files.push(...found);
    // A readable file that is no sheet may be a student's mistake, and so stays in the list.
    else if (read && 'text' in read) files.push({ file: one.path, read: refused(refusal) });
    else gradingStore.setState({ sheetRefusal: { name: one.path, message: refusal } });
  }
  if (files.length + lessons.length === 0) return;
  // A lesson's file on its own is the lecturer's choice for the files that are already there.
  if (files.length === 0 && lessons[0]) gradingStore.setState({ chosen: lessons[0] });
  else gradingStore.setState((old) => ({ files: addFiles(old.files, files), lessons: [...lessons, ...old.lessons] }));
  await grade();
}

/** Forgets all earlier files, with their lesson and sheet. */
export function gradeOnly(dropped: readonly DroppedFile[]): void {
  clearGrading();
  void gradeDroppedFiles(dropped);
}

export function removeGradedFile(shown: Grades, removed: HandInFile): void {
  const grades = withoutFile(shown, removed);
  gradingStore.setState(({ files }) => ({
    files: files.filter((one) => one !== removed),
    status: { kind: 'graded', grades },
  }));
  // Without students, the other files may be for another lesson.
  if (grades.students.length === 0) void grade();
}

/** Grades against a link for students or the id of a built-in lesson. Returns a message if the text is neither. */
export async function gradeAgainst(linkOrId: string): Promise<string | null> {
  const chosen = builtInAssignment(linkOrId) ?? (await lessonOfLink(linkOrId));
  if (typeof chosen === 'string') return chosen;
  gradingStore.setState({ chosen });
  void grade();
  return null;
}

async function lessonOfLink(address: string): Promise<Assignment | string> {
  if (!looksLikeLink(address))
    return t`Paste the link for students, or type an id such as quiz-elections or grantVote.`;
  const decoded = decodeLink(address);
  if (!decoded.ok) return linkProblemText(decoded.error);
  const linked = isCurrentLink(decoded.link) ? {} : (await import('../../../links/linkedTexts.ts')).LINKED_TEXTS;
  const target = upgradeLink(decoded.link, linked);
  if (!target.ok) return linkProblemText(target.error);
  return lessonOf(textOfLink(migrateLink(target.link)), true) ?? t`This link doesn’t lead to a lesson.`;
}

/** Returns the lesson that most files are for. Its text never comes from a student's homework file. */
function likeliestAssignment(files: readonly HandInFile[], dropped: readonly Assignment[]): Assignment | undefined {
  const handIns = files.flatMap(({ read }) => (read.ok ? [read.handIn] : []));
  const named = handIns.map(({ lesson }) => lesson);
  const { scenario, isPreview } = pageStore.getState();
  const versions = readBackups().flatMap(({ of, text }) =>
    of === LESSON_DRAFT_KEY || of === QUESTION_KEY ? [text] : [],
  );
  const own = lessonOf(readLessonDraft() ?? (isPreview ? lessonTemplate() : ''));
  const others = [
    ...[...new Set(named.flatMap(possibleIds))].map(builtInAssignment),
    ...[...versions, lessonTemplate(), scenario.source ?? ''].map((text) => lessonOf(text)),
  ];
  const matches = (one: Assignment) =>
    handIns.filter((handIn) => assignmentMismatch(one, currentLesson(one, handIn)) === null).length;
  // The lecturer's own lessons count even without a match, so that each file is told how it differs.
  const candidates = [...dropped, own, ...others.filter((one) => one && matches(one) > 0)].filter(
    (one) => one !== null,
  );
  return candidates.map((one) => ({ one, count: matches(one) })).sort((a, b) => b.count - a.count)[0]?.one;
}

async function grade(): Promise<void> {
  const mine = ++gradingId;
  const report = (status: GradingStatus) => void (mine === gradingId && gradingStore.setState({ status }));
  const { files, lessons, chosen } = gradingStore.getState();
  if (files.length === 0) return report({ kind: 'waiting' });
  const notGraded = files.flatMap((source) => (source.read.ok ? [] : [{ source, message: source.read.message }]));
  // Without a readable file there is no lesson to look for.
  if (notGraded.length === files.length)
    return report({ kind: 'graded', grades: { title: '', tasks: [], students: [], notGraded } });
  report({ kind: 'running', done: 0 });
  try {
    const assignment = chosen ?? likeliestAssignment(files, lessons);
    if (!assignment)
      throw new GradingError(
        t`This browser doesn’t have the lesson for these files. Paste its link, or drop its file here.`,
      );
    const grades = await gradeFiles(assignment, files, backgroundEngine, (done) => {
      if (mine !== gradingId) throw new GradingError();
      report({ kind: 'running', done });
    });
    report({ kind: 'graded', grades });
  } catch (error) {
    report({ kind: 'failed', message: error instanceof GradingError ? error.message : String(error) });
  }
}
