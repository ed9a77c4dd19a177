// Reads the sheet that `--sheet` names, and writes its copy with the grades.

import { writeFileSync } from 'node:fs';
import { printable, printableLines } from '../../files/printable.ts';
import { columnNamed, filledSheetName, fillSheet, obviousColumn } from '../../homework/fillSheet.ts';
import { type Grades, hasFlaggedScore } from '../../homework/grade.ts';
import { MAX_SHEET_BYTES, maximumProblem, readGradeSheet, scaleText } from '../../homework/gradeSheet.ts';
import { UsageError } from '../shell/program.ts';
import { readFileBytes } from '../shell/readFile.ts';

interface SheetFile {
  /** Writes the copy, and reports on standard error. Returns whether it has every grade. */
  readonly fill: (grades: Grades) => boolean;
}

/** The sheet and its copy. */
export const sheetPaths = (name: string, out: string | null): [string, string] => [name, out ?? filledSheetName(name)];

/** Throws a UsageError, before anything is graded, if the sheet can't be used. */
export function openSheet(
  name: string,
  options: {
    readonly column: string | null;
    readonly out: string | null;
    readonly replace: boolean;
    readonly 'enter-flagged': boolean;
  },
  lessonTitle: string,
): SheetFile {
  const sheet = readGradeSheet(
    readFileBytes(name, { bytes: MAX_SHEET_BYTES, rule: () => 'A sheet can have at most 5 MB.' }),
  );
  if (typeof sheet === 'string') throw new UsageError(`${printable(name)}: ${sheet}`);
  if (sheet.columns.length === 0) throw new UsageError(`${printable(name)}: ${scaleText()}`);
  const column = options.column === null ? obviousColumn(sheet, lessonTitle) : columnNamed(sheet, options.column);
  const titles = sheet.columns.map(({ title }) => `\n  ${title}`).join('');
  const cause = options.column === null ? '' : `“${printable(options.column)}” isn’t the title of exactly one column. `;
  if (!column)
    throw new UsageError(printableLines(`${name}: ${cause}Name one of these columns with --column:${titles}`));
  const problem = maximumProblem(column);
  if (problem) throw new UsageError(printable(`${name}: ${problem}`));
  const [, out] = sheetPaths(name, options.out);
  return {
    fill(grades) {
      const { replace: mayReplace, 'enter-flagged': entersFlagged } = options;
      const { text, summary, notes, isComplete, differing } = fillSheet(sheet, column, grades, {
        mayReplace,
        entersFlagged,
      });
      try {
        writeFileSync(out, text);
      } catch (error) {
        throw new UsageError(
          printable(
            `${out} can’t be written (${(error as NodeJS.ErrnoException).code}). Name another file with --out.`,
          ),
        );
      }
      const lines = [
        '',
        `${summary} Import ${out} into ${sheet.platform}.`,
        ...notes.map(({ file, message }) => `  ${file}: ${message}`),
        ...(differing > 0 && !mayReplace ? ['To replace the grades that differ, add --replace.'] : []),
        ...(hasFlaggedScore(grades) && !entersFlagged
          ? ['To enter the flagged scores after you have checked them, add --enter-flagged.']
          : []),
      ];
      console.error(lines.map(printable).join('\n'));
      return isComplete;
    },
  };
}
