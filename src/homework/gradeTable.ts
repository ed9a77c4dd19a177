// Summarises the grades of a class: what to look at in each row, the tasks that most students got wrong, and the table as CSV and JSON.

import { type CsvCell, csvText } from '../files/csv.ts';
import { printable } from '../files/printable.ts';
import { t } from '../translations/translate.ts';
import { type GradedStudent, type Grades, otherRunText, type Task } from './grade.ts';

/** Something about a file that the lecturer should look at. `label` fits in a row. */
export interface Flag {
  readonly label: string;
  readonly remark: string;
}

/** Without an id, two files seem to be one student's if only a number that a browser adds, such as `(1)`, tells them apart. */
function ownerOf({ submitter, name, source }: GradedStudent): string {
  if (submitter) return `${submitter.platform} ${submitter.id}`;
  return `${name.toLowerCase()}/${source.file.replace(/ ?\(\d+\)(?=\.\w+$)/, '')}`;
}

export function flaggedRows({ students }: Grades): (GradedStudent & { readonly flags: readonly Flag[] })[] {
  const keys = students.map((student) => ({ student, name: student.name.toLowerCase(), owner: ownerOf(student) }));
  return keys.map(({ student, name, owner }) => {
    const first = keys.find((other) => other.owner === owner)?.student ?? student;
    const sharesName = keys.some((other) => other.name === name && other.student !== student);
    const flags = [
      student.isEdited && { label: t`edited`, remark: t`The file was edited after it was saved.` },
      student.mayDiffer && { label: t`other run`, remark: otherRunText() },
      sharesName && { label: t`same name`, remark: t`Another file has the same student’s name.` },
      first !== student && {
        label: t`second file`,
        remark: t`This seems to be a second file of the student who handed in ${first.source.file}.`,
      },
    ];
    return { ...student, flags: flags.filter((flag) => flag !== false) };
  });
}

/** What `grade --json` prints. */
export function gradesJson(grades: Grades) {
  const students = flaggedRows(grades).map(
    ({ name, source: { file }, submitter, score, outOf, results, flags, remarks }) => ({
      name,
      ...(submitter && { id: submitter.id }),
      file,
      score,
      outOf,
      results,
      remarks: [...new Set([...flags.map(({ remark }) => remark), ...remarks])],
    }),
  );
  const notGraded = grades.notGraded.map(({ source: { file }, message }) => ({ file, message }));
  return { title: grades.title, tasks: grades.tasks, students, notGraded, hardest: hardestTasks(grades) };
}

const MAX_HARDEST_TASKS = 5;

/** `wrong` also counts the students who skipped the task, and `asked` those whose version has it. The worst task comes first. */
export function hardestTasks({
  tasks,
  students,
}: Grades): (Task & { readonly wrong: number; readonly asked: number })[] {
  return tasks
    .map((task, i) => ({
      ...task,
      wrong: students.filter(({ results }) => results[i] && results[i] !== 'right').length,
      asked: students.filter(({ results }) => results[i]).length,
    }))
    .filter(({ wrong }) => wrong > 0)
    .sort((a, b) => b.wrong - a.wrong)
    .slice(0, MAX_HARDEST_TASKS);
}

const POINTS = { right: 1, wrong: 0, skipped: '' } as const;

/** A file that wasn't graded has a row without a score, so that it isn't overlooked. */
export function gradesCsv(grades: Grades): string {
  const { tasks, students, notGraded } = gradesJson(grades);
  const idCell = (cell: CsvCell) => (students.some(({ id }) => id) ? [cell] : []);
  const rows = [
    [
      t`Name [as of a student]`,
      t`Score`,
      t`Out of`,
      ...tasks.map(({ label }) => label),
      t`File [as column]`,
      t`Remarks`,
      ...idCell(t`ID`),
    ],
    ...students.map(({ name, score, outOf, results, file, remarks, id }) => [
      name,
      score,
      outOf,
      ...results.map((result) => (result ? POINTS[result] : '')),
      file,
      remarks.join(' '),
      ...idCell(id ? Number(id) : ''),
    ]),
    ...notGraded.map(({ file, message }) => ['', '', '', ...tasks.map(() => ''), file, message, ...idCell('')]),
  ];
  return csvText(rows.map((row) => row.map((cell) => (typeof cell === 'string' ? printable(cell) : cell))));
}
