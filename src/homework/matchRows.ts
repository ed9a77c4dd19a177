// Finds the sheet's rows for a graded file: one student's, or one group's. In doubt, it finds none.
import { t } from '../translations/translate.ts';
import { sentences } from '../wording/text/richText.ts';
import { type Submitter, submitterOf } from './classFiles.ts';
import type { GradedStudent } from './grade.ts';
import type { GradeSheet, GradeSheetStudent } from './gradeSheet.ts';
import { canConfirmName, isAscii, isReadable, mayBeSame, mayLackLetters, saveAsUtf8Text } from './sheetText.ts';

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

const isSame = (cell: string, name: string): boolean => isReadable(cell) && asFolder(cell) === asFolder(name);

/** Whether a cell is this name, or nothing readable speaks against that. */
const mayBe = (cell: string, name: string): boolean =>
  isSame(cell, name) ||
  (mayLackLetters(cell, name) && name !== '' && mayBeSame(cell, name.replace(/(?:amp|lt|gt|quot);/g, '')));

/** Canvas may drop accents from a file's name, so there `?` can stand for a letter that looks plain. */
const isWhole = (name: string): boolean => isReadable(name) && !name.includes('?');

const countLetters = (name: string): number => wordsOf(name).join('').length;

/** Returns a match for each file. */
export function matchRows(sheet: GradeSheet, files: readonly GradedStudent[]): Match[] {
  const { platform, csv, groupColumns, students } = sheet;
  const groups = students.flatMap((student) =>
    groupColumns
      .map((i) => csv.rows[student.row]?.[i] ?? '')
      .map((name) => ({ student, name, folder: asFolder(name) })),
  );
  const submitters = files
    .map(({ source }) => submitterOf(source.file))
    .map((one) => one && { ...one, folder: asFolder(one.name) });

  /** A name that isn't whole must account for the whole text, and no other student's may fit as many letters. */
  function isNamedForCanvas(student: GradeSheetStudent, text: string): boolean {
    if (!hasName(text, student.name)) return false;
    const fitsAsWell = (other: GradeSheetStudent): boolean =>
      other !== student && countLetters(other.name) >= countLetters(student.name) && hasName(text, other.name);
    if (isWhole(student.name)) return true;
    const mostLetters = student.name.replace(/[ -/]/g, '').length;
    return canConfirmName(student.name, text) && countLetters(text) <= mostLetters && !students.some(fitsAsWell);
  }

  /** Older versions of Moodle put the group before the name. */
  function listFolders({ row }: GradeSheetStudent, name: string): string[] {
    return [name, ...groupColumns.map((i) => `${csv.rows[row]?.[i] ?? ''}-${name}`)];
  }

  /** An id alone proves little: it can be any number in a file's name, or a group's id. */
  function isConfirmed(student: GradeSheetStudent, { name }: Submitter, typedName: string): boolean {
    if (platform === 'Canvas') return isNamedForCanvas(student, name) || isNamedForCanvas(student, typedName);
    const cells = csv.rows[student.row] ?? [];
    const folders = listFolders(student, student.name);
    // With blind marking, the name is the identifier's word.
    const blindFolders = listFolders(student, cells[0]?.replace(/\d+$/, '') ?? '');
    const fits = (folder: string): boolean =>
      isSame(folder, name) || (canConfirmName(folder, name) && mayBe(folder, name));
    if (folders.some((folder) => isSame(folder, name)) || blindFolders.some(fits)) return true;
    const others = students.filter((other) => other !== student);
    if (others.some((other) => listFolders(other, other.name).some((folder) => mayBe(folder, name)))) return false;
    if (folders.some(fits)) return true;
    // A name can be spelled in another way. But the lecturer can also have deleted the column of groups.
    const isOtherTyped =
      asFolder(typedName) !== '' &&
      !isSame(student.name, typedName) &&
      others.some((other) => mayBe(other.name, typedName));
    return groupColumns.length === 0 && !isOtherTyped && !cells.some((cell) => cell.startsWith('No submission'));
  }

  return submitters.map((submitter, i) => {
    if (submitter?.platform !== platform) return t`Its path has no id from ${platform}.`;
    const { id, name, folder } = submitter;
    const [row, second] = students.filter((student) => student.id === id);
    const typedName = files[i]?.name ?? '';
    const own = row && isConfirmed(row, submitter, typedName) ? row : null;
    const group = groups.filter((one) => one.folder === folder && folder !== '' && isReadable(one.name));
    // Two groups may differ only in what can't be read.
    const mayHide = (cell: string): boolean => !isSame(cell, name) && mayBe(cell, name);
    // An exact match beyond ASCII shows that the sheet has lost nothing.
    const isUnicode = !isAscii(name) && (group.length > 0 || (own !== null && isSame(own.name, name)));
    if (
      (!isUnicode && groups.some((other) => mayHide(other.name))) ||
      (group.length === 0 && row && !own && !isWhole(row.name))
    )
      return sentences(t`The sheet’s names can’t be read well enough to find “${name}”.`, saveAsUtf8Text());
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
    if (own) return [own];
    const mayBeOther = students.some(
      (other) => mayHide(other.name) || (!isWhole(other.name) && mayBe(other.name, typedName)),
    );
    return sentences(t`In the sheet, the id ${id} has another name: “${row.name}”.`, mayBeOther && saveAsUtf8Text());
  });
}
