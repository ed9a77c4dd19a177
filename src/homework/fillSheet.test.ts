import * as fc from 'fast-check';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { columnNamed, filledSheetName, fillSheet, obviousColumn } from './fillSheet.ts';
import { type Grades, hasFlaggedScore } from './grade.ts';
import { type GradeSheet, type GradeSheetColumn, MAX_SHEET_BYTES, pointsIn, readGradeSheet } from './gradeSheet.ts';

const sheetOf = (text: string) => readGradeSheet(Buffer.from(text)) as GradeSheet;

/** Fills the sheet with these scores out of 3. */
function fill(text: string, scores: Record<string, number>, name = 'Jo Doe', mayReplace = false) {
  const students = Object.entries(scores).map(([file, score]) => ({
    source: { file },
    name,
    score,
    outOf: file.includes('shorter') ? 2 : 3,
    isEdited: file.includes('edited'),
  }));
  const sheet = sheetOf(text);
  const filled = fillSheet(
    sheet,
    obviousColumn(sheet, 'Votes') as GradeSheetColumn,
    { tasks: [1, 2, 3], students } as unknown as Grades,
    { mayReplace },
  );
  return { ...filled, notes: filled.notes.map(({ message }) => message) };
}

const canvas = (
  a = '',
  b = '',
  maximum = '3.00',
) => `Student,ID,SIS Login ID,Section,Notes,Logs (70),Votes (71),Current Score (2030)
,,,,,,Manual Posting,
    Points Possible,,,,,5.00,${maximum},(read only)
"Doe, Jo",11,12,A,,4.00,${a},80.00
"Doe, Jo",12,11,A,,,${b},
`;
const moodle = (a = '', b = '') =>
  `Identifier,"Full name",Group,Grade,"Maximum grade"\nParticipant 11,Jo,Red,${a},3.00\nParticipant 12,Al,Blue,${b},3.00`;
const german = (a = '', b = '') =>
  `ID;Name;Status;Bewertung;Bestwertung;Änderbar\nTeilnehmer/in11;Jo;ok;${a};10,00;Ja\nTeilnehmer/in12;Al;ok;${b};10,00;Ja`;
const bare = (a = '', b = '') =>
  `Week 4\n\nLastName\tFirstName\tID\tSection\tVotes\nDoe\tJo\t11\t\t${a}\nDoe\tJo\t12\t\t${b}\n`;
const reordered = (a = '', b = '') => `Grade,Identifier\n${a},Participant 11\n${b},Participant 12`;

it.each([
  [canvas(), canvas('3', '0'), { a_11_1_a: 3, a_12_2_a: 0, a_12_3_a: 0 }],
  [canvas(), canvas('1', '1.5'), { a_11_1_a: 1, a_12_2_shorter: 1 }],
  [canvas('3.00'), canvas('3.00', '1'), { a_11_1_a: 3, a_12_2_a: 1 }],
  [canvas('', '', '100.00'), canvas('66.67', '', '100.00'), { a_11_1_a: 2 }],
  [canvas('', '', '0.00'), canvas('2', '', '0.00'), { a_11_1_a: 2 }],
  [bare(), bare('', '2'), { a_12_1_a: 2 }],
  [moodle('-'), moodle('1', '2'), { Jo_11_assignsubmission_file_a: 1, Al_12_assignsubmission_file_a: 2 }],
  [moodle(), moodle('', '2'), { Blue_11_assignsubmission_file_a: 2 }],
  [moodle(), moodle('', '2'), { 'Blue-Al_12_assignsubmission_file_a': 2 }],
  [moodle().replace('Red', 'A & B'), moodle('2').replace('Red', 'A & B'), { 'A amp; B_12_assignsubmission_file_a': 2 }],
  [german(), german('3,33'), { Jo_11_assignsubmission_file_a: 1 }],
  [german('10,00', '10,00'), german('10,00', '10,00'), { Jo_11_assignsubmission_file_a: 3 }],
  [reordered(), reordered('', '1'), { Al_12_assignsubmission_file_a: 1 }],
])('fills sheet %#', (before, text, scores) => {
  expect(fill(before, scores)).toMatchObject({ text, notes: [], isComplete: true });
});

it.each([
  [canvas(), { a: 1 }, /no id from Canvas/],
  [canvas(), { a_11_assignsubmission_file_a: 1 }, /no id from Canvas/],
  [canvas(), { a_1_1_a: 1 }, /no row for the id 1\./],
  [canvas('1,5'), { a_11_1_a: 1 }, /no row for the id 11/],
  [canvas(), { a_11_1_a: 1, a_11_2_a: 2 }, /another score/],
  [canvas().replace('Doe', 'Roe'), { hw_11_1_a: 1 }, /another name: “Roe, Jo”/],
  [canvas().replace('12,11', '11,11'), { a_11_1_a: 1 }, /several rows/],
  [moodle(), { Green_11_assignsubmission_file_a: 1 }, /no group “Green”/],
  [german(), { Grün_11_assignsubmission_file_a: 1 }, /no group “Grün”/],
  [moodle().replace('Blue', 'Red:'), { Red_1_assignsubmission_file_a: 1 }, /more than one group/],
  [german().replace('Ja', 'Nein'), { Jo_11_assignsubmission_file_a: 1 }, /“Jo” can’t be changed/],
  [
    'Identifier,Grade,Grade can be changed\nParticipant 1,,No',
    { Jo_1_assignsubmission_file_a: 1 },
    /“1” can’t be changed/,
  ],
  ['Identifier,Full name,Grade\nP 1,Al,\nP 2,Jo Doe,', { Red_1_assignsubmission_file_a: 1 }, /another name: “Al”/],
  [
    'Identifier,Full name,Status,Grade\nP 1,Al,No submission,',
    { Red_1_assignsubmission_file_a: 1 },
    /another name: “Al”/,
  ],
  [canvas('EX'), { a_11_1_a: 1 }, /“EX”, which stays/],
  [canvas('2.50'), { a_11_1_a: 1 }, /“Doe, Jo” already has the grade 2.50, which stays. The file has earned 1\./],
  [canvas('50%'), { a_11_1_a: 1 }, /already has the grade 50%/],
  [german('7,50'), { Jo_11_assignsubmission_file_a: 1 }, /already has the grade 7,50/],
  ['Identifier,Grade,Maximum grade\nP 1,,1E+02', { Jo_1_assignsubmission_file_a: 1 }, /“Grade” is “1E\+02”/],
])('enters no doubtful grade %#', (text, scores, note) => {
  expect(fill(text, scores)).toMatchObject({
    text,
    isComplete: false,
    notes: Object.keys(scores).map(() => expect.stringMatching(note)),
  });
});

it('says what it has scaled and replaced, and which files were edited', () => {
  expect(fill(canvas('0', '', '6'), { a_11_1_edited: 1 }, 'Jo Doe', true)).toMatchObject({
    text: canvas('2', '', '6'),
    summary:
      'Grades entered in the column “Votes (71)”: 1 of 2. Its maximum is 6, so the scores out of 3 are scaled to that.',
    notes: ['2 replaces the grade 0.', expect.stringMatching(/edited/)],
  });
  expect(fill(canvas(), {}).summary).not.toContain('scaled');
});

it('changes a grade only on request, and a locked cell or a word never', async () => {
  const cell = fc.constantFrom('', '-', '0', '1', '1.00', '2.5', '-1', 'EX');
  const property = fc.property(cell, fc.nat(3), fc.boolean(), fc.boolean(), (old, score, isLocked, mayReplace) => {
    const sheet = (grade: string) => `Identifier,Grade,Grade can be changed\nP 1,${grade},${isLocked ? 'No' : 'Yes'}`;
    const { text, isComplete } = fill(sheet(old), { Jo_1_assignsubmission_file_a: score }, 'Jo', mayReplace);
    const isEmpty = old === '' || old === '-';
    const isSame = !isEmpty && Number(old) === score;
    const changes = !isLocked && old !== 'EX' && !isSame && (isEmpty || mayReplace);
    expect([text, isComplete]).toEqual([sheet(changes ? `${score}` : old), changes || (isSame && !isLocked)]);
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});

it('chooses a column only by its whole title', () => {
  const sheet = sheetOf(canvas());
  expect(sheet.columns.map(({ title }) => title)).toEqual(['Logs (70)', 'Votes (71)']);
  expect(['logs', 'Votes (71)', 'Vote'].map((name) => obviousColumn(sheet, name)?.index)).toEqual([5, 6, undefined]);
  expect(columnNamed(sheetOf(canvas().replace('Logs', 'Votes')), 'Votes')).toBeNull();
  expect(obviousColumn(sheetOf(bare().replace('Votes', 'Quiz 1.11')), 'Quiz 11.1')).toBeNull();
  expect(['a.b.csv', 'a'].map(filledSheetName)).toEqual(['a.b-graded.csv', 'a-graded']);
});

it.each([
  '',
  'Name,Score\nAda,3',
  'Student,ID,Section\nA,1,B',
  'Student,ID,Quiz\n',
  'Name,ID,Quiz\nA,1,',
  'Identifier,Name\nParticipant 1,A',
  'a,b,c\nn1,2,x',
])('takes %j for no sheet', (text) => expect(readGradeSheet(Buffer.from(text))).toMatch(/^This isn’t/));

it('takes the maximum from a later row if the first has none', () => {
  expect(sheetOf(moodle().replace('3.00', '')).columns[0]?.maximum).toBe('3.00');
});

it('reads points as each country writes them', () => {
  expect(['2,5', '1,000.00', '1.000,00', '', 'A'].map(pointsIn)).toEqual([2.5, 1000, 1000, Number.NaN, Number.NaN]);
});

it.each(['Identifier,Status,Grade,Scale', 'ID,Status,Bewertung,Skala'])(
  'has no column for a scale under %s',
  (titles) => {
    expect(sheetOf(`${titles}\nP 1,ok,2,"1\n2"\nP 2,ok,2,"1\n2"`).columns).toEqual([]);
  },
);

it('gives no grade to a student without a file', async () => {
  const names = ['Ada Roe', 'Bo Li', 'Cy Li', '李 四'];
  const groups = ['Team 1.11', 'Team 11.1', 'Team 111', 'A & B', 'A B', 'A_B', 'C++', 'C#', 'Bo Li'];
  const student = fc.record({ group: fc.constantFrom(...groups), hasFile: fc.boolean(), number: fc.nat(3) });
  const titles = fc.constantFrom(
    'Identifier,Full name,Status,Group,Grade,Maximum grade',
    'ID,Name,Status,Gruppe,Bewertung,Bestwertung',
    'Student,ID,Section,Notes,Votes (1),Logs (2)',
  );
  let entered = 0;
  const property = fc.property(fc.array(student, { minLength: 4, maxLength: 4 }), titles, (students, head) => {
    const isCanvas = head.startsWith('Student');
    const rows = students.map(
      ({ group }, i) => `${isCanvas ? `${names[i]},${i}` : `P ${i},${names[i]}`},ok,${group},,3`,
    );
    // A group's id, or a number that a student has put in a file's name, is often another student's id.
    const files = students.flatMap(({ group, hasFile, number }, i) => {
      const folder = `${group.replace('&', 'amp;').replace('_', ' ')}_${groups.indexOf(group)}`;
      return hasFile ? [[isCanvas ? `${names[i]}_${number}_1_a` : `${folder}_assignsubmission_file/a`, 2]] : [];
    });
    const filled = fill([head, ...rows].join('\n'), Object.fromEntries(files), '')
      .text.split('\n')
      .slice(1);
    for (const one of students.filter((_, i) => filled[i] !== rows[i])) {
      entered++;
      expect(students.some((other) => other.hasFile && (isCanvas ? other === one : other.group === one.group))).toBe(
        true,
      );
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 400 });
  expect(entered).toBeGreaterThan(400);
});

it('scales to a maximum in full-width digits', () => {
  expect(fill(canvas('', '', '１２．００'), { a_11_1_a: 1 }).text).toBe(canvas('4', '', '１２．００'));
});

it.each(['١٠', '10%', '-10', '1 000', '10²', '###', "'10", '5.000E+01'])(
  'enters nothing below the maximum %j',
  (maximum) => {
    const text = canvas('', '', maximum);
    expect(fill(text, { a_11_1_a: 1 })).toMatchObject({ text, notes: [expect.stringContaining(`“${maximum}”`)] });
  },
);

it.each(['', '0.00'])('says what the scores are out of if the maximum is %j', (maximum) => {
  expect(fill(canvas('', '', maximum), { a_11_1_a: 1 }).summary).toContain('the scores are out of 3');
});

const umlauts = (grade: string) => `Student;ID;"Votes (71)"\r\nPoints Possible;;3\r\n"Müller, Jörg";11;${grade}\r\n`;

it('refuses a sheet in a code page, and asks for the export', () => {
  expect(readGradeSheet(Buffer.from(umlauts(''), 'latin1'))).toMatch(/^Line 3 .* as you downloaded it.*“CSV UTF-8”/);
});

it.each([
  ['an .xlsx file', zipSync({ '[Content_Types].xml': Buffer.from('<Types/>') })],
  ['UTF-16 without a mark', Buffer.from(umlauts(''), 'utf16le')],
])('says that %s is no CSV export', (_, bytes) => {
  expect(readGradeSheet(bytes)).toMatch(/isn’t a CSV export\. Export the sheet again as CSV/);
});

it.each([
  ['UTF-8', Buffer.from(`\uFEFF${umlauts('')}`)],
  ['UTF-16LE', Buffer.from(`\uFEFF${umlauts('')}`, 'utf16le')],
  ['UTF-16BE', Buffer.from(`\uFEFF${umlauts('')}`, 'utf16le').swap16()],
])('keeps the mark, the cells, the separator, the quotes and the line ends of a sheet in %s', (_, bytes) => {
  const sheet = readGradeSheet(bytes) as GradeSheet;
  const students = [{ source: { file: 'mullerjorg_11_5_a.json' }, name: '', score: 2, outOf: 3 }];
  const { text } = fillSheet(sheet, sheet.columns[0]!, { tasks: [1, 2, 3], students } as unknown as Grades);
  expect(text).toBe(`\uFEFF${umlauts('2')}`);
});

it('takes a title of question marks for words that were lost', () => {
  const sheet = sheetOf('Student,ID,Raft ?? (1)\nJo,11,\n');
  expect([obviousColumn(sheet, 'Raft'), columnNamed(sheet, 'Raft ??')?.index]).toEqual([null, 2]);
});

it.each([
  ['Ne', '2', 1],
  ['Ja', '2', 0],
  ['', '2', 0],
  ['Nein', '', 0],
])('with the word %j for a lock, enters %j, and warns %i times', (word, grade, warnings) => {
  const sheet = (cell: string) =>
    `ID,Název,Známka,Nejvyšší,Lze změnit\nÚčastník11,Jan,${cell},3,${word}\nÚčastník12,Eva,${cell},3,${word}`;
  const { text, summary } = fill(sheet(''), { Jan_11_assignsubmission_file_a: 2, Eva_12_assignsubmission_file_a: 2 });
  expect([text, summary.split('Moodle skips locked rows').length - 1]).toEqual([sheet(grade), warnings]);
});

it('knows a word for no lock beside the unknown state of a marking workflow', () => {
  const sheet = 'ID,Název,Známka,Nejvyšší,Stav,Lze změnit\nÚčastník11,Jan,,3,Zveřejněno,Ja';
  const { text, summary } = fill(sheet, { Jan_11_assignsubmission_file_a: 2 });
  expect([text.includes('Jan,2,'), summary.includes('locked rows')]).toEqual([true, false]);
});

it('finds one flagged score among others', () => {
  const has = (...flags: boolean[]) =>
    hasFlaggedScore({ students: flags.map((mayDiffer) => ({ mayDiffer })) } as unknown as Grades);
  expect([has(), has(false), has(false, true)]).toEqual([false, false, true]);
});

it('warns of locks although only one row has an unknown word', () => {
  const sheet = 'ID,Název,Známka,Nejvyšší,Lze změnit\nÚčastník11,Jan,,3,Ja\nÚčastník12,Eva,,3,Ne';
  expect(fill(sheet, { Eva_12_assignsubmission_file_a: 2 }).summary).toContain('Moodle skips locked rows');
});

it('enters a grade whose folder spells the name otherwise, if the typed name is the row’s', () => {
  const sheet = (grade: string) => `Identifier,Full name,Grade,Maximum grade\nParticipant 11,Jo Doe,${grade},3`;
  expect(fill(sheet(''), { Joanna_11_assignsubmission_file_a: 2 }).text).toBe(sheet('2'));
});

it('reads a sheet of exactly the largest size, and no larger one', () => {
  const read = (bytes: number) => typeof sheetOf('Student,ID,Votes (1),Notes\nJo,11,,'.padEnd(bytes, 'x'));
  expect([read(MAX_SHEET_BYTES), read(MAX_SHEET_BYTES + 1)]).toEqual(['object', 'string']);
});
