// `npm run -s grade`: grades the homework files that students have handed in.
import { existsSync } from 'node:fs';
import { printable, printableJson } from '../files/printable.ts';
import { ASSIGNMENT_IDS, type Assignment, builtInAssignment, ownAssignment } from '../homework/assignment.ts';
import { gradeFiles, gradesTitle, hasFlaggedScore } from '../homework/grade.ts';
import { gradesCsv, gradesJson } from '../homework/gradeTable.ts';
import { GradingError } from '../homework/marks.ts';
import { textOfLink } from '../links/link.ts';
import { looksLikeLink } from '../links/linkRepair.ts';
import { suggestWords } from '../scenario/synonyms.ts';
import { didYouMean } from '../wording/scenario/quoting.ts';
import { sentences } from '../wording/text/richText.ts';
import { gradesReportLines } from './grade/gradesReport.ts';
import { readHandInFiles } from './grade/handInFiles.ts';
import { startGradingEngine } from './grade/localEngine.ts';
import { openSheet, sheetPaths } from './grade/sheetFile.ts';
import { readLinkArgument } from './scenarios/openLink.ts';
import { errorWithHelp, flag, helpText, optional, readCommandLine } from './shell/options.ts';
import { runProgram, UsageError } from './shell/program.ts';
import { parseScenarioFile, readFileText, SCENARIO_FILE_LIMIT } from './shell/readFile.ts';

const COMMAND = {
  synopsis: 'npm run -s grade -- [--csv | --json] [--sheet FILE] LESSON FILES...',
  about:
    'Replays the homework files of students against your lesson, and prints a table. Code runs only in the sandbox.',
  operands: {
    LESSON:
      'the file of a lesson, its link for students, or the id of a built-in test (quiz-elections),\nlesson or exercise (grantVote). "exercises" means all twelve',
    FILES: 'homework files, folders of them, or the zip archive from Canvas or Moodle',
  },
  options: {
    csv: flag('print the table for a spreadsheet'),
    json: flag('print one JSON object'),
    sheet: optional('FILE', String, "fill in a copy of Canvas's gradebook or Moodle's grading worksheet (CSV)"),
    column: optional('TITLE', String, "the gradebook's column, if it isn't named like the lesson"),
    out: optional('FILE', String, 'where the copy goes (default: beside the sheet, with -graded in its name)'),
    replace: flag('in the copy, replace grades that differ from the scores, which otherwise stay'),
    'enter-flagged': flag(
      'in the copy, also enter the scores that are flagged "other run", once you have checked them',
    ),
  },
  notes: [
    "Exit status: 0 if every file was graded, whatever the scores. 2 if a file wasn't, a grade is missing from the sheet,\na flagged score is left to check, or the lesson can't be used.",
  ],
};

function readAssignment(name: string): Assignment {
  const builtIn = builtInAssignment(name);
  if (builtIn) return builtIn;
  const hint = () =>
    ` ${sentences("It isn't a built-in test, lesson or exercise either.", didYouMean(suggestWords(name, ASSIGNMENT_IDS)))}\nIds: ${ASSIGNMENT_IDS.join(', ')}.`;
  const isLink = looksLikeLink(name) && !existsSync(name);
  const text = isLink ? textOfLink(readLinkArgument(name)) : readFileText(name, SCENARIO_FILE_LIMIT, hint);
  return ownAssignment(text, isLink) ?? { kind: 'lesson', scenario: parseScenarioFile(name, text) };
}

await runProgram(helpText(COMMAND), async (words) => {
  const { values, operands } = readCommandLine(COMMAND, words);
  const [lesson, ...paths] = operands;
  if (lesson === undefined || paths.length === 0) throw errorWithHelp(COMMAND, 'Name the lesson, and then the files.');
  if (values.csv && values.json) throw errorWithHelp(COMMAND, 'Choose either --csv or --json.');
  if (values.sheet === null && ((values.column ?? values.out) !== null || values.replace || values['enter-flagged']))
    throw errorWithHelp(COMMAND, '--column, --out, --replace and --enter-flagged need --sheet.');
  const assignment = readAssignment(lesson);
  const files = readHandInFiles(paths, [
    lesson,
    ...(values.sheet === null ? [] : sheetPaths(values.sheet, values.out)),
  ]);
  const sheet = values.sheet === null ? null : openSheet(values.sheet, values, gradesTitle(assignment, files));
  if (files.length === 0) throw new UsageError(printable(`There are no files in ${paths.join(', ')}.`));
  const grades = await gradeFiles(assignment, files, await startGradingEngine(lesson)).catch((error: unknown) => {
    throw error instanceof GradingError ? new UsageError(error.message) : error;
  });
  if (values.json) console.log(printableJson(gradesJson(grades)));
  else if (values.csv) {
    process.stdout.write(gradesCsv(grades));
    for (const { source, message } of grades.notGraded) console.error(printable(`${source.file}: ${message}`));
  } else console.log(gradesReportLines(grades).map(printable).join('\n'));
  const platform = grades.students.find(({ submitter }) => submitter)?.submitter?.platform;
  if (platform && !sheet)
    console.error(`To import the grades into ${platform}, export its sheet as CSV, and add --sheet FILE.`);
  const isComplete = sheet ? sheet.fill(grades) : !hasFlaggedScore(grades);
  return grades.notGraded.length === 0 && isComplete ? 0 : 2;
});
