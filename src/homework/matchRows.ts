// Finds the sheet's rows for a graded file: one student's, or one group's. In doubt, it finds none.
import { t } from '../translations/translate.ts';
import { type Submitter, submitterOf } from './classFiles.ts';
import type { GradedStudent } from './grade.ts';
import type { GradeSheet, GradeSheetStudent } from './gradeSheet.ts';

/** The rows, or the reason why there are none. */
type Match = readonly GradeSheetStudent[] | string;

const wordsOf = (name: string): string[] =>
  name
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/\p{L}+/gu) ?? [];

/** Canvas joins the words of a name, and can change their order: `Jo Doe` becomes `doejo`. */
function hasName(text: string, name: string): boolean {
  const words = wordsOf(name).sort((a, b) => b.length - a.length);
  const letters = wordsOf(text).join('');
  const rest = words.reduce((left, word) => left.replace(word, ''), letters);
  return words.length > 0 && letters.length - rest.length === words.join('').length;
}

/** Moodle escapes a name as HTML, and drops what a file's name can't have: `A & B` becomes `A amp; B`. */
const asFolder = (name: string): string =>
  name
    .normalize()
    .toLowerCase()
    .replace(/(?:amp|lt|gt|quot);|[&<>"`|':\\/?*]/g, '')
    .replace(/[\s_]+/g, ' ')
    .trim();

/** Returns a match for each file. */
export function matchRows(sheet: GradeSheet, files: readonly GradedStudent[]): Match[] {
  const { platform, csv, groupColumns } = sheet;
  const students = sheet.students.map((student) => ({ ...student, folder: asFolder(student.name) }));
  const groups = students.flatMap((student) =>
    groupColumns
      .map((i) => csv.rows[student.row]?.[i] ?? '')
      .map((name) => ({ student, name, folder: asFolder(name) })),
  );
  const submitters = files
    .map(({ source }) => submitterOf(source.file))
    .map((one) => one && { ...one, folder: asFolder(one.name) });

  /** An id alone proves little: it can be any number in a file's name, or a group's id. */
  function isConfirmed({ row, name }: GradeSheetStudent, submitter: Submitter, typedName: string): boolean {
    if (platform === 'Canvas') return hasName(submitter.name, name) || hasName(typedName, name);
    const folder = asFolder(submitter.name);
    // Older versions put the group before the name. With blind marking, the name is the identifier's word.
    const names = [name, csv.rows[row]?.[0]?.replace(/\d+$/, '') ?? ''].map(asFolder);
    const prefixes = ['', ...groupColumns.map((i) => `${asFolder(csv.rows[row]?.[i] ?? '')}-`)];
    if (names.some((one) => prefixes.some((prefix) => prefix + one === folder))) return true;
    // A name can be spelled in another way. But the lecturer can also have deleted the column of groups.
    const typed = asFolder(typedName);
    const isOtherTyped = typed !== '' && names[0] !== typed;
    const isOfOther = students.some((other) => other.folder === folder || (isOtherTyped && other.folder === typed));
    const hasNoSubmission = csv.rows[row]?.some((cell) => cell.startsWith('No submission'));
    return groupColumns.length === 0 && !isOfOther && !hasNoSubmission;
  }

  return submitters.map((submitter, i) => {
    if (submitter?.platform !== platform) return t`Its path has no id from ${platform}.`;
    const { id, name, folder } = submitter;
    const [row, second] = students.filter((student) => student.id === id);
    const own = row && isConfirmed(row, submitter, files[i]?.name ?? '') ? row : null;
    const group = groups.filter((one) => one.folder === folder && folder !== '');
    if (group.length > 0) {
      const members = [...new Set(group.map(({ student }) => student))];
      const isAmbiguous =
        group.some((one) => one.name !== group[0]?.name) ||
        submitters.some((other) => other?.folder === folder && other.id !== id) ||
        (own && !members.includes(own));
      return isAmbiguous ? t`“${name}” can mean more than one group or student.` : members;
    }
    if (!own && groupColumns.length > 0)
      return t`The sheet has no group “${name}”, and no such student with the id ${id}.`;
    if (!row) return t`The sheet has no row for the id ${id}.`;
    if (second) return t`The sheet has several rows for the id ${id}.`;
    return own ? [own] : t`In the sheet, the id ${id} has another name: “${row.name}”.`;
  });
}
