// Students don't get the author's comments, and a lesson is the same homework with them and without them.
import { expect, it } from 'vitest';
import { startGradingEngine } from '../cli/grade/localEngine.ts';
import { builtInScenario } from '../content/builtInScenario.ts';
import { asLectureLink } from '../links/lectureLink.ts';
import { migrateLesson } from '../links/migration.ts';
import { firstStopLink, lessonRevision, studentLink, textRevision } from '../links/studentLink.ts';
import { FOR_STUDENTS_LINE } from '../scenario/forStudents.ts';
import { ownAssignment } from './assignment.ts';
import { gradeFiles } from './grade.ts';
import { readHandIn } from './handIn.ts';
import { COMMENTED_TEXT, LESSON, studentFile } from './homework.fixture.ts';

const engine = await startGradingEngine('lesson');

const linkText = (text: string) => studentLink(builtInScenario(text)).text;

/** The file of a student who has seen this text. Before engine 10, its revision counted a comment after a command. */
function fileFor(seen: string, version: number) {
  const revision = version < 10 ? textRevision(seen) : lessonRevision(builtInScenario(seen));
  const file = JSON.parse(studentFile('A', { lesson: { id: null, title: LESSON.title, revision, seed: 1 } }));
  return { file: 'a.json', read: readHandIn(Buffer.from(JSON.stringify({ ...file, engine: version }))) };
}

const scores = async (lesson: string, files: ReturnType<typeof fileFor>[]) =>
  (await gradeFiles(ownAssignment(lesson)!, files, engine)).students.map(({ score }) => score);

it('no link to a lesson’s start has a comment', () => {
  const lesson = builtInScenario(`${COMMENTED_TEXT}by hand\n# secret\n@5 heal # secret\n`);
  for (const { text } of [studentLink(lesson), asLectureLink(firstStopLink(lesson))])
    expect(text).not.toMatch(/secret|heal/);
});

it('a link that is made from a link stays the same', () => {
  expect(linkText(linkText(COMMENTED_TEXT))).toBe(linkText(COMMENTED_TEXT));
});

it('an edit of a comment makes no new version', () => {
  expect(lessonRevision(builtInScenario(COMMENTED_TEXT))).toBe(lessonRevision(LESSON));
});

it.each([
  ['keeps its lines', COMMENTED_TEXT],
  ['needs a migration', COMMENTED_TEXT.replace(/^end/m, 'crash all # secret\nend')],
])('the file and the links of a lesson that %s grade old and new students', async (_, file) => {
  const oldLink = migrateLesson(`${file}${FOR_STUDENTS_LINE}\n`);
  const ofOldLink = [fileFor(file, 9), fileFor(oldLink, 10), fileFor(linkText(oldLink), 10)];
  const all = [...ofOldLink, fileFor(linkText(file), 10)];
  for (const lesson of [file, linkText(file)]) expect(await scores(lesson, all)).toEqual([3, 3, 3, 3]);
  // The new link of a migrated lesson has another run.
  const expected = oldLink.includes('crash all') ? [3, 3, 3] : [3, 3, 3, 3];
  for (const lesson of [oldLink, linkText(oldLink)]) expect(await scores(lesson, all)).toEqual(expected);
});

it('a link whose lesson was edited doesn’t grade the old files', async () => {
  const edited = linkText(COMMENTED_TEXT).replace('n1 leads.', 'n1 has won.');
  expect(await scores(edited, [fileFor(COMMENTED_TEXT, 9)])).toEqual([]);
});
