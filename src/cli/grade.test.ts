import { readFileSync } from 'node:fs';
import { strToU8, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { builtInScenario } from '../content/builtInScenario.ts';
import { LESSON, LESSON_TEXT, studentFile } from '../homework/homework.fixture.ts';
import { encodeLink } from '../links/link.ts';
import { lessonRevision, studentLink } from '../links/studentLink.ts';
import { call, enterFolder, jsonIn } from './command.fixture.ts';

const FILES = {
  'class/lesson.raft': LESSON_TEXT,
  'class/ada.json': studentFile('Ada'),
  'class/.DS_Store': '\0\0\0\u0001Bud1',
  'class/__MACOSX/._ada.json': '\0',
  'class/Bob_123/homework.json': studentFile('Bob\u001b[2J', { answers: [{ stop: 2, choice: 2, moves: [] }] }),
  'broken.json': studentFile('Eve').slice(0, 90),
  'empty/.DS_Store': '',
  'canvas.zip': zipSync({
    'a_11_5_a.json': strToU8(studentFile('Ada')),
    'a_12_6_a.json': strToU8(studentFile('Ada', { answers: [] })),
  }),
  'book.csv': 'Student,ID,Section,Logs (7),Votes (8)\r\nAda,11,,,\r\nAda,12,,1,\r\n',
  'wide.csv': 'Student,ID,Votes (8),Current Score\n  Points Possible,,5.000E+01,(read only)\nAda,11,,\n',
};

it('prints a table of a folder, and reads no file twice', async () => {
  enterFolder(FILES);
  expect(await call('grade', 'class/lesson.raft class class/ada.json')).toEqual({
    status: 0,
    stderr: '',
    stdout: `A leader alone: 2 students

Score  Q1  G1  Q2  Name
3/3    +   +   +   Ada
0/3    x   .   .   Bob\\u{1b}[2J
(+ right, x wrong, . skipped)

Most often wrong or skipped
  1 of 2  Question 1: How many of three servers may crash?
  1 of 2  Goal 1: Crash a follower.
  1 of 2  Question 2: Is n2 still up?
`,
  });
});

it('takes the lesson from a link, and names the files that it can’t grade', async () => {
  enterFolder(FILES);
  const called = await call('grade', [
    '--json',
    `#${encodeLink(studentLink(LESSON))}`,
    'class/ada.json',
    'broken.json',
    'no',
  ]);
  expect([called.status, ...jsonIn(called)]).toMatchObject([
    2,
    {
      students: [{ name: 'Ada', score: 3, results: ['right', 'right', 'right'] }],
      notGraded: [{ file: 'broken.json' }, { file: 'no', message: 'There is no such file.' }],
      hardest: [],
    },
  ]);
});

it('grades an archive, and fills in a copy of the sheet', async () => {
  enterFolder(FILES);
  expect(await call('grade', 'class/lesson.raft canvas.zip --sheet book.csv --column votes')).toEqual({
    status: 0,
    stdout: expect.stringContaining('0/3    .   .   .   Ada (ID 12)  [same name] canvas.zip/a_12_6_a.json\n'),
    stderr: expect.stringContaining(
      '“Votes (8)”: 2 of 2. The sheet gives it no maximum above 0, so the scores are out of 3. Import book-graded.csv into Canvas.',
    ),
  });
  expect(readFileSync('book-graded.csv', 'utf8')).toBe(
    'Student,ID,Section,Logs (7),Votes (8)\r\nAda,11,,,3\r\nAda,12,,1,0\r\n',
  );
});

it('keeps a different grade in the sheet, unless --replace is given', async () => {
  enterFolder(FILES);
  const words = 'class/lesson.raft canvas.zip --sheet book.csv --column logs';
  expect(await call('grade', words)).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/1 of 2.*already has the grade 1, which stays.*add --replace/s),
  });
  expect(readFileSync('book-graded.csv', 'utf8')).toContain('Ada,11,,3,\r\nAda,12,,1,\r\n');
  expect(await call('grade', `${words} --replace`)).toMatchObject({
    status: 0,
    stderr: expect.stringMatching(/0 replaces the grade 1\.\n$/),
  });
  expect(readFileSync('book-graded.csv', 'utf8')).toContain('Ada,11,,3,\r\nAda,12,,0,\r\n');
});

it.each([
  ['class/lesson.raft canvas.zip', 0, /add --sheet FILE/],
  ['class/lesson.raft canvas.zip --sheet book.csv', 2, /^book\.csv: Name .* --column:\n {2}Logs \(7\)\n {2}Votes/],
  ['class/lesson.raft class --sheet book.csv --column (7)', 2, /“\(7\)” isn’t the title of .*\n {2}Logs \(7\)/],
  ['class/lesson.raft class --sheet book.csv --column logs --out b.csv', 2, /Import b\.csv.*Not entered/s],
  ['class/lesson.raft class --sheet broken.json', 2, /^broken.json: This isn’t Canvas’s gradebook/],
  ['class/lesson.raft class --sheet wide.csv --column votes', 2, /column “Votes \(8\)” is “5.000E\+01”/],
  ['class/lesson.raft class --out b.csv', 2, /need --sheet/],
  ['class/lesson.raft class --replace', 2, /need --sheet/],
  ['--csv class/lesson.raft class', 0, /^\uFEFFName,Score.*\r\nAda,3,3,1,1,1,.*\r\nBob\\u\{1b\}\[2J,0,3,0,,,/],
  ['quiz-elections class/ada.json', 2, /class.ada\.json: The file is for another lesson: “A leader alone”/],
  ['quiz-election class', 2, /no such file.*quiz-elections/],
  ['class/lesson.raft empty', 2, /^There are no files in empty/],
  ['class/lesson.raft', 2, /^Name the lesson, and then the files/],
  ['--csv --json class/lesson.raft class', 2, /^Choose either/],
])('grade %s returns %i', async (words, status, text) => {
  enterFolder(FILES);
  const called = await call('grade', words);
  expect([called.status, called.stdout + called.stderr]).toEqual([status, expect.stringMatching(text)]);
});

it('exits with 2 if one student of a class may have seen another run', async () => {
  const lesson = LESSON_TEXT.replace(/^(?=question|stop)/m, 'await majority.term >= 0\n');
  const named = { id: null, title: '', revision: lessonRevision(builtInScenario(lesson)), seed: 1 };
  const file = studentFile('Ada', { lesson: named, answers: [{ stop: 2, choice: 1, moves: [] }] });
  enterFolder({ 'lesson.raft': lesson, 'new.json': file, 'old.json': file.replace(/"engine": \d+/, '"engine": 9') });
  expect((await call('grade', 'lesson.raft new.json')).status).toBe(0);
  expect(await call('grade', 'lesson.raft new.json old.json')).toMatchObject({
    status: 2,
    stdout: expect.stringContaining('[other run, same name] old.json'),
  });
});
