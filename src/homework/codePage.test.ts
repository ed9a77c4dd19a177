// A grade sheet in a code page gets the grades that it would get in UTF-8, or advice. It never gets another grade.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { adviseOnTitles, columnNamed, fillSheet } from './fillSheet.ts';
import type { Grades } from './grade.ts';
import { readGradeSheet } from './gradeSheet.ts';

/** Returns a function that saves a text as Excel does. */
function encoderFor(encoding: string) {
  const decoder = new TextDecoder(encoding);
  const table = new Map<string, number[]>();
  for (let first = 0; first < 256; first++) {
    if (encoding !== 'gbk' || first < 0x80) table.set(decoder.decode(Uint8Array.of(first)), [first]);
    else for (let last = 0x40; last < 255; last++) table.set(decoder.decode(Uint8Array.of(first, last)), [first, last]);
  }
  return (text: string) => Uint8Array.from([...text].flatMap((letter) => table.get(letter) ?? [0x3f]));
}

const SAVE = {
  'utf-8': (text: string) => Buffer.from(text),
  'windows-1252': encoderFor('windows-1252'),
  'windows-1250': encoderFor('windows-1250'),
  gbk: encoderFor('gbk'),
};
type Encoding = keyof typeof SAVE;

/** Each file's score is its position, from 1. Returns each row's grade, and each file's notes. */
function fill(text: string, encoding: Encoding, files: readonly { file: string; name?: string }[]) {
  const sheet = readGradeSheet(SAVE[encoding](text))!;
  const column = sheet.columns[0]!;
  const students = files.map(({ file, name = '' }, i) => ({ source: { file }, name, score: i + 1, outOf: 10 }));
  const { bytes, notes } = fillSheet(sheet, column, { tasks: Array(10), students } as unknown as Grades);
  const { rows } = readGradeSheet(bytes)!.csv;
  return {
    grades: sheet.students.map(({ row }) => rows[row]![column.index]),
    notes: files.map(({ file }) => notes.flatMap((note) => (note.file === file ? note.message : [])).join()),
  };
}

const ADVICE = expect.stringContaining('“CSV UTF-8”');
const moodleFile = (name: string, id: number) => ({ file: `${name}_${id}_assignsubmission_file/a.json` });

it.each([
  ['Tomáš Novák', 'windows-1252'],
  ['Lukáš Král', 'windows-1250'],
  ['Jan Sokół', 'windows-1250'],
  ['Łukasz Sokół', 'windows-1252'],
  ['Anders Å. Berg', 'windows-1252'],
] as const)('finds %s in %s, and gives nobody else that grade', (name, encoding) => {
  const groups = `Identifier,Full name,Group,Grade,Maximum grade\nP 11,${name},Red,,10\nP 12,Al B,Blue,,10\n`;
  expect(fill(groups, encoding, [moodleFile(name, 11)])).toEqual({ grades: ['1', ''], notes: [''] });
  const otherIds = `Identifier,Full name,Grade,Maximum grade\nP 11,Ann A,,10\nP 12,${name},,10\n`;
  expect(fill(otherIds, encoding, [moodleFile(name, 11)])).toEqual({
    grades: ['', ''],
    notes: [expect.stringContaining('the id 11 has another name: “Ann A”')],
  });
});

it.each([
  ['Lê Hà', 'Lã Hò', 'windows-1252'],
  ['王伟 Wang', '王芳 Wang', 'gbk'],
  ['王伟Wang', '王芳Wang', 'gbk'],
  ['朱镕 Wang', '张镕 Wang', 'gbk'],
  ['王伟2023', '张敏2023', 'gbk'],
  ['王伟 Wei', 'Wei', 'gbk'],
  ['王伟 Wei', '李娜 Wei', 'windows-1252'],
] as const)('can’t tell %s from a stranger %s in %s', (name, stranger, encoding) => {
  const moodle = `Identifier,Full name,Group,Grade,Maximum grade\nP 11,${name},Red,,10\n`;
  expect(fill(moodle, encoding, [moodleFile(stranger, 11)])).toEqual({ grades: [''], notes: [ADVICE] });
  const canvas = `Student,ID,Votes (1)\nPoints Possible,,10\n${name},11,\n`;
  expect(fill(canvas, encoding, [{ file: 'x_11_9_a', name: stranger }])).toEqual({ grades: [''], notes: [ADVICE] });
});

it('advises on a Chinese name in GBK', () => {
  const book = 'Student,ID,Majorities (501)\nPoints Possible,,10\n王伟,2001,\nAl Boe,2002,\n';
  expect(fill(book, 'gbk', [{ file: '王伟_2001_9_hw.json' }, { file: 'boeal_2002_9_hw.json' }])).toEqual({
    grades: ['', '2'],
    notes: [ADVICE, ''],
  });
});

it.each([
  ['否', 'gbk', '', ADVICE],
  ['否', 'windows-1252', '', ADVICE],
  ['Não', 'windows-1252', '', ADVICE],
  ['Nein', 'windows-1252', '', expect.stringContaining('can’t be changed')],
  ['Sí', 'windows-1252', '1', ''],
] as const)('reads the lock %s in %s', (lock, encoding, grade, note) => {
  const sheet = `ID,Name,Note,Max,Änderbar\nP 11,Al Boe,,10,${lock}\n`;
  expect(fill(sheet, encoding, [moodleFile('Al Boe', 11)])).toEqual({ grades: [grade], notes: [note] });
});

it.each([
  ['Activité\u00a0: Raft', 'windows-1252', 'Activité : Raft', true],
  ['Übung 1: Raft', 'windows-1252', 'Übung 1 - Raft', true],
  ['Übung 1: Raft', 'windows-1252', 'Übung 2 - Raft', false],
  ['第五周作业', 'gbk', '(501)', true],
  ['第五周作业', 'gbk', '第五周作业', false],
  ['Raft 作业', 'gbk', 'Raft', false],
  ['Raft 作', 'gbk', 'Raft', false],
  ['Räft 作业', 'windows-1252', 'Räft', false],
] as const)('takes the column %s in %s for “%s”: %s', (title, encoding, name, isTaken) => {
  const sheet = readGradeSheet(SAVE[encoding](`Student,ID,${title} (501)\nJo,11,\n`))!;
  expect(columnNamed(sheet, name) !== null).toBe(isTaken);
  expect(adviseOnTitles(sheet)).toEqual(ADVICE);
});

it('advises on titles if one of several can’t be read', () => {
  const book = 'Student,ID,Übung (1),Votes (2)\nJo,11,,\n';
  const advice = (['windows-1252', 'utf-8'] as const).map((saved) =>
    adviseOnTitles(readGradeSheet(SAVE[saved](book))!),
  );
  expect(advice).toEqual([ADVICE, false]);
});

it('doesn’t choose between two names of Canvas whose readable letters are the same', () => {
  const book = 'Student,ID,Votes (1)\nPoints Possible,,10\n"Müller, Jo",11,\n"Möller, Jo",12,\n"Boe, Al",13,\n';
  expect(fill(book, 'windows-1252', [{ file: 'mollerjo_11_9_a' }])).toEqual({ grades: ['', '', ''], notes: [ADVICE] });
});

it.each([
  ['Jörg Müller', '', true],
  ['J. Mueller', 'Jörg Müller', true],
  ['Al Boe', 'Al Boe', false],
])('advises UTF-8 if the id of “%s” (%s) may be refused for an unreadable name: %s', (folder, name, isAdvised) => {
  const sheet = 'Identifier,Full name,Grade,Maximum grade\nP 11,Ann A,,10\nP 12,Jörg Müller,,10\nP 13,Al Boe,,10\n';
  const { grades, notes } = fill(sheet, 'windows-1252', [{ ...moodleFile(folder, 11), name }]);
  expect([grades.join(''), notes[0]?.includes('“CSV UTF-8”')]).toEqual(['', isAdvised]);
});

it('takes a title of question marks for words that the code page lacks', () => {
  const sheet = readGradeSheet(SAVE['windows-1252']('Student,ID,Raft 作业 (1),Why Raft? (2)\nJo,11,,\n'))!;
  expect([columnNamed(sheet, 'Raft'), columnNamed(sheet, 'Why Raft')?.title]).toEqual([null, 'Why Raft? (2)']);
});

it('doesn’t take the fragments of a name for a stranger’s longer one', () => {
  const book = 'Student,ID,Votes (1)\nPoints Possible,,10\n"Lý, Åsa",11,\n';
  const grades = ['salazarmaria', 'lyasa'].map(
    (name) => fill(book, 'windows-1252', [{ file: `${name}_11_9_a` }]).grades,
  );
  expect(grades).toEqual([[''], ['1']]);
});

it('reads a question mark as one where no letter can be missing', () => {
  const sheet =
    'Identifier,Full name,Group,Grade,Maximum grade\nP 1,Al,Raft?,,10\nP 2,Bo,Raft!,,10\nP 3,王伟,???,,10\n';
  expect(fill(sheet, 'utf-8', [moodleFile('Raft!', 9), moodleFile('王伟', 3)]).grades).toEqual(['', '1', '2']);
});

const FIRST = 'Tomáš Tomás Tom Lukáš Łukasz Jörg Jürg Åsa Zoë Zo José Ann Amy Jan Éric Šárka 伟 娜 镕基'.split(' ');
const LAST = 'Novák Nová Král Müller Möller Miller Sokół Lý Ö Öz Li Lee García Weiß Dvořák O’Neil 王 李 朱'.split(' ');
const GROUPS = ['Red', 'Blue', 'Grün', 'Grön', '第一组', '第二组'];

const asciiLetters = (name: string) => name.replace(/[^A-Za-z]/g, '').toLowerCase();

it('gives each row the grade that it has in UTF-8, or none and advice', async () => {
  const student = fc.record({
    first: fc.constantFrom(...FIRST),
    last: fc.constantFrom(...LAST),
    group: fc.constantFrom(...GROUPS),
    isLocked: fc.nat(9).map((n) => n === 5),
    /** The row whose id the file has, if not its own. */
    otherRow: fc.option(fc.nat(7), { freq: 2 }).map((row) => (row !== null && row < 4 ? row : null)),
    typesName: fc.boolean(),
  });
  const layout = fc.constantFrom('Canvas', 'Moodle', 'Moodle with groups', 'Moodle by groups');
  let entered = 0;
  const property = fc.property(fc.array(student, { minLength: 8, maxLength: 8 }), layout, (students, kind) => {
    const isCanvas = kind === 'Canvas';
    const names = students.map(({ first, last }) => (isCanvas ? `${last}, ${first}` : `${first} ${last}`));
    const hasGroups = kind.endsWith('groups');
    const text = [
      isCanvas
        ? 'Student,ID,Votes (1)\nPoints Possible,,10'
        : `Identifier,Full name,${hasGroups ? 'Group' : 'Status'},Grade,Maximum grade,Grade can be changed`,
      ...students.map(({ group, isLocked }, i) =>
        isCanvas ? `"${names[i]}",${i},` : `P ${i},${names[i]},${group},,10,${isLocked ? 'No' : 'Yes'}`,
      ),
    ].join('\n');
    const files = students.map(({ first, last, group, otherRow, typesName }, i) => {
      const joined = `${last}${first}`.normalize('NFKD').replace(/\P{L}/gu, '').toLowerCase();
      const folder = kind === 'Moodle by groups' ? `${group}_${GROUPS.indexOf(group)}` : `${names[i]}_${otherRow ?? i}`;
      const file = isCanvas ? `${joined}_${otherRow ?? i}_9_${i}.json` : `${folder}_assignsubmission_file/${i}.json`;
      return { file, name: typesName ? `${first} ${last}` : '' };
    });
    // One file at a time, because two files for one row block each other.
    for (const [i, file] of files.entries()) {
      const right = fill(text, 'utf-8', [file]);
      const letters = asciiLetters(names[i]!);
      const isUnique = letters.length >= 3 && names.filter((name) => asciiLetters(name) === letters).length === 1;
      const isOwnFile = kind !== 'Moodle by groups' && (students[i]!.otherRow ?? i) === i;
      if (isUnique && isOwnFile && (isCanvas || !students[i]!.isLocked)) expect(right.grades[i]).toBe('1');
      for (const encoding of ['windows-1252', 'windows-1250', 'gbk'] as const) {
        const { grades, notes } = fill(text, encoding, [file]);
        const about = `${file.file} in ${encoding}:\n${text}`;
        entered += Number(grades.includes('1'));
        if (grades.join() === right.grades.join()) continue;
        expect({ grades: grades.join(''), notes }, about).toEqual({ grades: '', notes: [ADVICE] });
        // A Chinese name's rival can be one whose letter would be half a character in GBK, as “Ann Öz” for “Ann 朱”.
        const isChinese = /\p{Script=Han}/u.test(names[i]!);
        // Canvas drops the accents in a file's name, so `litomas` also fits what is readable of “Lý, Tomás”.
        const fits = (name: string) =>
          name
            .toLowerCase()
            .split(/[^a-z]+/)
            .every((part) => file.file.includes(part));
        const rivals = names.filter((name) => isCanvas && asciiLetters(name).length >= letters.length && fits(name));
        expect(isUnique && isOwnFile && encoding !== 'gbk' && !isChinese && rivals.length < 2, about).toBe(false);
      }
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 40 });
  expect(entered).toBeGreaterThan(200);
});
