// Enters the grades of a class in the lecturer's sheet, and says what it couldn't enter.
import { t } from '../translations/translate.ts';
import { sentences } from '../wording/text/richText.ts';
import { type GradedStudent, type Grades, otherRunText } from './grade.ts';
import { type GradeSheet, type GradeSheetColumn, maximumProblem, pointsIn } from './gradeSheet.ts';
import { matchRows } from './matchRows.ts';

export interface FilledSheet {
  /** The copy, to be written as UTF-8. */
  readonly text: string;
  readonly summary: string;
  /** What the lecturer should look at before the import. */
  readonly notes: readonly { readonly file: string; readonly message: string }[];
  /** Whether the sheet has the grade of every graded file. */
  readonly isComplete: boolean;
  /** How many cells had another grade, whether it stays or is replaced. */
  readonly differing: number;
}

/** Case and punctuation don't matter in a title, but `1.11` isn't `11.1`. */
const titleKey = (text: string): string =>
  (
    text
      .normalize()
      .toLowerCase()
      .match(/\p{L}|\p{N}+/gu) ?? []
  ).join(' ');

/** Returns the one column with this title, with or without Canvas's `(id)`. Returns null if there are none or several. */
export function columnNamed({ columns }: GradeSheet, name: string): GradeSheetColumn | null {
  // Excel writes `??` for words that a code page lacks.
  const isTitled = (title: string): boolean =>
    titleKey(title) === titleKey(name) && (name.includes('??') || !title.includes('??'));
  const [first, second] = columns.filter(({ title }) => isTitled(title) || isTitled(title.replace(/\(\d+\)$/, '')));
  return second ? null : (first ?? null);
}

/** Returns null if the lecturer has to choose. A worksheet of Moodle is for one assignment, and doesn't name it. */
export const obviousColumn = (sheet: GradeSheet, lessonTitle: string): GradeSheetColumn | null =>
  sheet.platform === 'Moodle' ? (sheet.columns[0] ?? null) : columnNamed(sheet, lessonTitle);

export const filledSheetName = (name: string): string => name.replace(/(\.\w+)?$/, '-graded$1');

/**
 * If the column has another maximum than the homework, the scores are scaled to it. A different grade in a cell may be
 * the lecturer's correction, so it stays unless `mayReplace`. A score whose run is in doubt needs `entersFlagged`.
 */
export function fillSheet(
  sheet: GradeSheet,
  column: GradeSheetColumn,
  { tasks, students }: Grades,
  { mayReplace = false, entersFlagged = false } = {},
): FilledSheet {
  const { index, title, maximum } = column;
  const problem = maximumProblem(column);
  const outOf = pointsIn(maximum) || tasks.length;
  const matches = problem ? students.map(() => problem) : matchRows(sheet, students);
  const rows = matches.map((match) => (typeof match === 'string' ? [] : match));
  const entered = new Map<number, string>();
  const differing = new Set<number>();
  const notes: FilledSheet['notes'][number][] = [];
  let isComplete = true;
  const pointsOf = (one: GradedStudent): number => Math.round((100 * outOf * one.score) / one.outOf) / 100;
  for (const [i, graded] of students.entries()) {
    const { source, isEdited, mayDiffer } = graded;
    const { file } = source;
    const skip = (why: string) => {
      notes.push({ file, message: sentences(t`Not entered.`, why) });
      isComplete = false;
    };
    const points = pointsOf(graded);
    const match = matches[i];
    if (typeof match === 'string') skip(match);
    for (const student of rows[i] ?? []) {
      const { row } = student;
      const name = student.name || student.id;
      const old = sheet.csv.rows[row]?.[index] ?? '';
      const isDifferent = /\p{N}/u.test(old) && pointsIn(old) !== points;
      if (mayDiffer && !entersFlagged) skip(otherRunText());
      else if (student.lock === 'locked')
        skip(t`The grade of “${name}” can’t be changed. Unlock it in Moodle’s gradebook, or remove its override.`);
      else if (students.some((other, k) => pointsOf(other) !== points && rows[k]?.includes(student)))
        skip(t`Another file of this student has another score. Remove one, or enter the grade yourself.`);
      else if (/\p{L}/u.test(old)) skip(t`The cell says “${old}”, which stays.`);
      else if (isDifferent && !mayReplace) {
        differing.add(row);
        skip(t`“${name}” already has the grade ${old}, which stays. The file has earned ${points}.`);
      } else {
        entered.set(
          row,
          pointsIn(old) === points ? old : /,\d+$/.test(maximum) ? `${points}`.replace('.', ',') : `${points}`,
        );
        if (isDifferent) {
          differing.add(row);
          notes.push({ file, message: t`${points} replaces the grade ${old}.` });
        }
        if (mayDiffer) notes.push({ file, message: t`Entered, although the student may have seen another run.` });
        if (isEdited) notes.push({ file, message: t`Entered, although the file was edited after it was saved.` });
      }
    }
  }
  const [filled, all] = [entered.size, sheet.students.length];
  return {
    text: sheet.csv.withChanges([...entered].map(([row, text]) => ({ row, column: index, text }))),
    summary: sentences(
      t`Grades entered in the column “${title}”: ${filled} of ${all}.`,
      !problem &&
        !pointsIn(maximum) &&
        t`The sheet gives it no maximum above 0, so the scores are out of ${tasks.length}.`,
      outOf !== tasks.length && t`Its maximum is ${outOf}, so the scores out of ${tasks.length} are scaled to that.`,
      sheet.students.some(({ row, lock }) => lock === 'unknown' && entered.has(row)) &&
        t`The grader can’t tell from the sheet’s words which grades are locked. Moodle skips locked rows.`,
    ),
    notes,
    isComplete,
    differing: differing.size,
  };
}
