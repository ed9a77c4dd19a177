import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LONG } from '../../scripts/suites.ts';
import { startGradingEngine } from '../cli/grade/localEngine.ts';
import { builtInScenario } from '../content/builtInScenario.ts';
import { EXERCISES } from '../content/exercises/exercises.ts';
import { LESSONS, QUIZ_CHAPTERS, quizId } from '../content/lessons/lessons.ts';
import { buildQuiz } from '../content/lessons/quiz.ts';
import { QUIZ_EDITIONS, type QuizEdition } from '../content/lessons/quizParts.ts';
import { runTrial } from '../engine/trials/trial.ts';
import { decodeLink } from '../links/link.ts';
import { LINKED_TEXTS } from '../links/linkedTexts.ts';
import { lessonRevision } from '../links/studentLink.ts';
import { lessonTasks } from '../model/scenario/director.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { parse } from '../scenario/parse.ts';
import { printUserCommand } from '../scenario/print.ts';
import { type Assignment, assignmentMismatch, builtInAssignment, possibleIds } from './assignment.ts';
import { gradeFiles, withoutFile } from './grade.ts';
import { flaggedRows, gradesCsv, gradesJson, hardestTasks } from './gradeTable.ts';
import { EXERCISES_LESSON, readHandIn } from './handIn.ts';
import { LESSON, LESSON_TEXT, RIGHT_ANSWERS, studentFile, VERSION_1_FILE } from './homework.fixture.ts';
import { solutionMoves } from './marks.ts';
import { FILES_OF_RELEASE_1_0, RELEASED_FILE, RELEASED_QUESTIONS } from './releasedQuestions.fixture.ts';
import { OTHER_SAFE_RULES, WRONG_RULES } from './rules.fixture.ts';

const OWN: Assignment = { kind: 'lesson', scenario: LESSON };

// Starting the sandbox takes longer than grading.
let now = () => 0;
const engine = await startGradingEngine('lesson', () => now());

async function grade(files: Record<string, string | Uint8Array>, assignment: Assignment | null = OWN, clock = () => 0) {
  const read = Object.entries(files).map(([file, text]) => ({ file, read: readHandIn(Buffer.from(text)) }));
  now = clock;
  return gradeFiles(assignment as Assignment, read, engine);
}

const student = async (text: string | Uint8Array, assignment: Assignment | null = OWN) => {
  const { students, notGraded } = gradesJson(await grade({ a: text }, assignment));
  expect(notGraded).toEqual([]);
  return students[0];
};

const goal = (...moves: string[]) => studentFile('Ada', { answers: [{ stop: 3, moves }] });

describe('a released question from a run', () => {
  function lessonAt(link: string): Scenario {
    const decoded = decodeLink(link);
    const read = parse(decoded.ok ? decoded.link.text : '');
    if (!read.ok) throw new Error(`The link doesn’t open: ${link}`);
    return read.scenario;
  }

  it.each(RELEASED_QUESTIONS)(
    'keeps its stops and its answer: $name',
    ({ link, stops, question, choices, right, time }) => {
      const trial = runTrial(lessonAt(link), { until: null });
      expect([trial.ok, trial.stops.length]).toEqual([true, stops]);
      expect(trial.world.director.stop).toMatchObject({
        at: time,
        right: right - 1,
        action: { text: question, choices: choices.map((text) => ({ text })) },
      });
    },
  );

  it('keeps its version, and the mark of a file that was handed in', async () => {
    const scenario = lessonAt(RELEASED_QUESTIONS[0]?.link ?? '');
    expect(lessonRevision(scenario)).toBe(RELEASED_FILE.lesson.revision);
    const graded = await student(JSON.stringify(RELEASED_FILE), { kind: 'lesson', scenario });
    expect(graded).toMatchObject({ score: 1, outOf: 1, results: ['right'], remarks: [] });
  });

  it('keeps the mark of a file of release 1.0.0', async () => {
    const scenario = lessonAt(RELEASED_QUESTIONS.find(({ name }) => name.includes('1.0.0'))?.link ?? '');
    const graded = await student(FILES_OF_RELEASE_1_0.question, { kind: 'lesson', scenario });
    expect(graded).toMatchObject({ score: 1, outOf: 1, remarks: [] });
  });
});

it('keeps the marks of release 1.0.0 for both texts of the first lesson', async () => {
  const { lesson, earlierLesson } = FILES_OF_RELEASE_1_0;
  const assignment = builtInAssignment('crash-the-leader');
  expect(await student(lesson, assignment)).toMatchObject({ score: 9, outOf: 10, remarks: [] });
  expect(await student(earlierLesson, assignment)).toMatchObject({ score: 2, outOf: 2, remarks: [] });
});

it('gives every file a row, and marks a shared name, a second file and an edit until the cause is removed', async () => {
  const grades = await grade({
    'a (1).json': studentFile('ada '),
    'a.json': studentFile('Ada', { answers: [] }),
    'b.json': studentFile('Ada'),
    'c.json': studentFile('Eve').replace('Eve', 'Cy'),
    'c (1).json': studentFile('Di'),
    'x_1_5_a.json': studentFile('Ed'),
    'x_1_6_a.json': studentFile('Ed'),
    'x_2_7_a.json': studentFile('Gus'),
    z: '',
  });
  const rows = (shown: typeof grades) =>
    flaggedRows(shown).map(({ source, score, flags }) =>
      [source.file, score, ...flags.map(({ label }) => label)].join(),
    );
  expect(rows(grades)).toEqual([
    'a.json,0,same name',
    'a (1).json,3,same name,second file',
    'b.json,3,same name',
    'c.json,3,edited',
    'c (1).json,3',
    'x_1_5_a.json,3,same name',
    'x_1_6_a.json,3,same name,second file',
    'x_2_7_a.json,3',
  ]);
  expect(gradesCsv(grades)).toMatch(/Remarks,ID\r\n.*,\r\n.*x_2_7_a.json,,2\r\n.*again\.,\r\n$/s);
  const rest = [...grades.students.slice(0, 2), ...grades.notGraded]
    .map(({ source }) => source)
    .reduce(withoutFile, grades);
  expect([rows(rest)[0], rest.notGraded]).toEqual(['b.json,3', []]);
});

it('changes no score or mark, and finds no id, if students rename their files', async () => {
  const texts = [studentFile('Ada', { answers: RIGHT_ANSWERS.slice(0, 1) }), studentFile('Bob', { answers: [] })];
  const rowsWith = async (names: readonly string[]) => {
    const grades = await grade(Object.fromEntries(texts.map((text, i) => [`${i}/${names[i]}.json`, text])));
    return gradesJson(grades).students.map((row) => ({ ...row, file: '' }));
  };
  const expected = await rowsWith(['a', 'b']);
  const ending = fc.constantFrom(
    '',
    ' (1)',
    '_2026_10_01',
    '_2026_10_v2',
    '_01_10_2026',
    '_1_10_26',
    '_20261001_1200_a',
  );
  const name = fc.tuple(fc.constantFrom('hw', 'ada', 'my_work'), ending).map((parts) => parts.join(''));
  const property = fc.property(
    name,
    name,
    async (first, second) => void expect(await rowsWith([first, second])).toEqual(expected),
  );
  await fc.assert(property, { seed: 1, numRuns: 20, examples: [['lab_3_1_ada', 'lab_3_1_bob']] });
});

describe('a lesson', () => {
  it('gives a table, the hardest tasks, and CSV in which names stay text', async () => {
    const grades = await grade({
      'a.json': studentFile('Ada'),
      'b.json': studentFile('=1+1', { answers: [{ stop: 2, choice: 2, moves: [] }, ...RIGHT_ANSWERS.slice(1)] }),
      'c.json': studentFile('007', { answers: RIGHT_ANSWERS.slice(1, 2) }),
      'd.json': '',
    });
    expect(hardestTasks(grades).map(({ label, wrong }) => [label, wrong])).toEqual([
      ['Question 1', 2],
      ['Question 2', 1],
    ]);
    expect(gradesCsv(grades).split('\r\n')).toEqual([
      '\uFEFFName,Score,Out of,Question 1,Goal 1,Question 2,File,Remarks',
      "'=1+1,2,3,0,1,1,b.json,",
      "'007,1,3,,1,,c.json,",
      'Ada,3,3,1,1,1,a.json,',
      ',,,,,,d.json,The file is empty. Ask the student to save it again.',
      '',
    ]);
  });

  it('grades a file of version 1', async () => {
    expect(await student(VERSION_1_FILE)).toMatchObject({ name: 'Zoë 李', results: ['wrong', 'right', 'right'] });
    expect(readHandIn(Buffer.from(VERSION_1_FILE))).toMatchObject({ isEdited: false });
  });

  it('judges a question in the run that the student saw', async () => {
    const answers = [1, 2].map((choice) => [{ stop: 4, choice, moves: ['@500 crash n3'] }]);
    const graded = await Promise.all(answers.map((one) => student(studentFile('Ada', { answers: one }))));
    expect(graded.map((one) => one?.score)).toEqual([1, 0]);
  });

  it('counts a goal that is reached in another way', async () => {
    expect((await student(goal('@500 pause n1', '@600 resume n1', '@9000.1 crash n3')))?.remarks).toEqual([]);
  });

  it('is the same lesson with other comments, indentation and line ends', async () => {
    const text = `${LESSON_TEXT.replace('nodes 3', '# Week 2\n\n  nodes 3')}\nby hand\n@500 crash n1\n`;
    const scenario = builtInScenario(text.replaceAll('\n', '\r\n'));
    expect((await student(studentFile('Ada'), { kind: 'lesson', scenario }))?.score).toBe(3);
  });

  it.each([
    ['raft 1\nstop Look.\nend', /nothing to grade/],
    [LESSON_TEXT.replace('solve crash n2', 'solve heal'), /doesn’t run to its end/],
  ])('refuses a lesson that can’t be graded', async (text, message) => {
    await expect(grade({}, { kind: 'lesson', scenario: builtInScenario(text) })).rejects.toThrow(message);
  });
});

describe('tampering', () => {
  it('ignores a score in the file', async () => {
    const file = { ...JSON.parse(studentFile('Ada', { answers: [] })), score: 3, results: ['right', 'right', 'right'] };
    expect(await student(JSON.stringify(file))).toMatchObject({ score: 0, results: ['skipped', 'skipped', 'skipped'] });
  });

  it.each([
    ['"choice": 1', '"choice": 2'],
    ['Ada', 'Bob'],
  ])('remarks on an edit of %s', async (from, to) => {
    expect((await student(studentFile('Ada').replace(from, to)))?.remarks).toEqual([expect.stringMatching(/edited/)]);
  });

  it.each([
    ['turned', '"isRight": true', ['edited']],
    ['removed', '"other": false', ['edited']],
    ['kept', '"isRight": false', ['other run']],
  ])('labels a file whose verdict was %s', async (_, verdict, labels) => {
    const answers = [{ stop: 2, choice: 1, moves: [], isRight: false }];
    const file = studentFile('Ada', { answers }).replace('"isRight": false', verdict);
    const [row] = flaggedRows(await grade({ a: file }));
    expect(row?.flags.map(({ label }) => label)).toEqual(labels);
  });

  it('counts only the first of several answers, and none for other stops', async () => {
    const answers = [2, 1].flatMap((choice) => [1, 2, 99].map((stop) => ({ stop, choice, moves: [] })));
    expect((await student(studentFile('Ada', { answers })))?.score).toBe(0);
  });

  it.each([
    [[], 'The moves don’t reach the goal.'],
    [['@500 heal'], 'The moves don’t reach the goal.'],
    [['@0 crash n2'], 'The goal doesn’t allow the move “@0 crash n2”.'],
    [['@400 bug on half-quorum', '@500 crash n2'], 'The goal doesn’t allow the move “@400 bug on half-quorum”.'],
  ])('gives no point for the moves %j', async (moves, remark) => {
    expect(await student(goal(...moves))).toMatchObject({ score: 0, remarks: [`Goal 1: ${remark}`] });
  });

  it('allows a special move if the goal’s solution has it', async () => {
    const scenario = builtInScenario(
      LESSON_TEXT.replace('solve crash n2', 'solve bug on half-quorum\n  solve crash n2'),
    );
    const lesson = { id: null, title: '', revision: lessonRevision(scenario), seed: 1 };
    const answers = [{ stop: 3, moves: ['@400 bug on half-quorum', '@500 crash n2'] }];
    expect((await student(studentFile('Ada', { lesson, answers }), { kind: 'lesson', scenario }))?.score).toBe(1);
  });

  it('judges a question by the lesson’s solution if the moves before it don’t count', async () => {
    const answers = [{ stop: 4, choice: 1, moves: ['@400 bug on half-quorum', '@500 crash n3'] }];
    expect((await student(studentFile('Ada', { answers })))?.score).toBe(0);
  });

  it('stops a replay that takes too long, and goes on', async () => {
    let steps = 0;
    const grades = await grade({ a: goal('@999999999 crash n2'), b: studentFile('Bob') }, OWN, () => (steps += 10));
    expect(grades).toMatchObject({ students: [{ score: 3 }], notGraded: [{ source: { file: 'a' } }] });
    expect(grades.notGraded[0]?.message).toMatch(/more than 20 seconds/);
  });
});

describe('files', () => {
  const good = studentFile('Zoë 李');
  const other = { id: null, title: 'Other', revision: 'AAAA', seed: 1 };

  it.each([
    ['a byte order mark and CRLF', `\uFEFF${good.replaceAll('\n', '\r\n')}`],
    ['UTF-16', Buffer.from(`\uFEFF${good}`, 'utf16le')],
    ['one line', JSON.stringify(JSON.parse(good))],
    ['decomposed letters', good.normalize('NFD')],
  ])('reads a file with %s', async (_, text) => {
    expect(await student(text)).toMatchObject({ name: 'Zoë 李', score: 3, remarks: [] });
  });

  it.each([
    [good.slice(0, 200), /cut off or changed/],
    ['{"name": "Ada"}', /isn’t a homework file/],
    ['"raft-playground-homework"', /cut off or changed/],
    [Buffer.from([0x89, 0x50, 0, 0, 0, 0xff, 1]), /^This isn’t a homework file/],
    [Buffer.from('%PDF-1.7\n%\xe2\xe3\xcf\xd3\n', 'latin1'), /^This isn’t a homework file/],
    [Buffer.alloc(9), /^This isn’t a homework file/],
    [Buffer.from(studentFile('Zoë'), 'latin1'), /^Line \d+: This line isn’t UTF-8/],
    [Buffer.from(good, 'utf16le'), /^Line 1: .*UTF-16 without a byte order mark/],
    [good + ' '.repeat(1_000_000), /at most 1 MB/],
    [good.replace('"version": 2', '"version": 3'), /newer version/],
    [good.replace('"choice": 1', '"choice": "1"'), /“answers\.0\.choice” is damaged/],
    [studentFile(' '), /“name” is damaged/],
    [goal('@500 crash n9'), /The move “@500 crash n9” is damaged/],
    [goal('@500 crash n2\nend'), /is damaged/],
    [studentFile('Bob', { lesson: other }), /another lesson: “Other”/],
    [studentFile('Bob', { lesson: { ...other, title: LESSON.title } }), /another version of this lesson/],
    [studentFile('Bob', { lesson: EXERCISES_LESSON }), /for the exercises/],
  ])('names bad file %#, and grades the others', async (text, message) => {
    const { students, notGraded } = gradesJson(await grade({ a: good, b: text, c: studentFile('Eve') }));
    expect(students.map(({ score }) => score)).toEqual([3, 3]);
    expect(notGraded).toEqual([{ file: 'b', message: expect.stringMatching(message) }]);
  });
});

/** The file of a student who answers as the run does, and makes the moves of the solutions. */
function perfectFile(name: string, id: string, scenario: Scenario) {
  const answers: { stop: number; choice?: number; moves: string[] }[] = [];
  const reveals: number[] = [];
  const { userCommands } = runTrial(scenario, {
    until: null,
    onEvents: (events) =>
      reveals.push(...events.flatMap((e) => (/^(AnswerShown|GoalReached)$/.test(e.type) ? e.step : []))),
  });
  for (const step of reveals) {
    const { number = 0, right = null } = runTrial(scenario, { until: { step } }).world.director.stop ?? {};
    answers.push({
      stop: number,
      ...(right !== null && { choice: right + 1 }),
      moves: userCommands.map(printUserCommand),
    });
  }
  const lesson = { id, title: scenario.title, revision: lessonRevision(scenario), seed: scenario.setup.seed };
  return studentFile(name, { lesson, answers });
}

describe('built-in homework', () => {
  const testFile = (chapter: string, seed: number, edition?: QuizEdition) =>
    perfectFile(`Seed ${seed}`, `quiz-${chapter}`, builtInScenario(buildQuiz(chapter, seed, edition).text));

  it('grades a test with each student’s own numbers', async () => {
    const files = { a: testFile('elections', 5), b: testFile('elections', 6), c: testFile('commits', 5) };
    const { tasks, students, notGraded } = gradesJson(await grade(files, builtInAssignment('quiz-elections')));
    expect(students.map(({ score }) => score)).toEqual([tasks.length, tasks.length]);
    expect(notGraded).toEqual([{ file: 'c', message: expect.stringMatching(/another lesson/) }]);
  });

  it('gives full marks for every edition of every test, on any seed', LONG, async () => {
    for (const chapter of QUIZ_CHAPTERS)
      for (const edition of QUIZ_EDITIONS) {
        const files = Object.fromEntries([2, 3].map((seed) => [seed, testFile(chapter.id, seed, edition)]));
        const { tasks, students } = await grade(files, builtInAssignment(quizId(chapter)));
        expect(students.map(({ results }) => results)).toEqual(Array(2).fill(tasks.map(() => 'right')));
      }
  });

  const versionsOf = (id: string): Scenario[] => (LINKED_TEXTS[id] ?? []).map(({ text }) => builtInScenario(text));

  it.each(LESSONS.filter(({ text }) => /^(question|goal) /m.test(text)))(
    'gives full marks for every version of $id, in one table',
    LONG,
    async ({ id }) => {
      const files = versionsOf(id).map((version, i) => [i, perfectFile('Ada', id, version)]);
      const { students, notGraded } = gradesJson(await grade(Object.fromEntries(files), builtInAssignment(id)));
      expect(notGraded).toEqual([]);
      const counts = versionsOf(id).map(({ script }) => lessonTasks(script).length);
      expect(students.map(({ score, outOf }) => [score, outOf])).toEqual(counts.map((count) => [count, count]));
    },
  );

  it('finds every version of every lesson that there ever was, even if the file has no id', LONG, () => {
    for (const [id] of Object.entries(LINKED_TEXTS).filter(([, texts]) => texts.some(({ stops }) => stops))) {
      const assignment = builtInAssignment(id) as Assignment;
      for (const version of versionsOf(id)) {
        const named = { id: null, title: version.title, revision: lessonRevision(version), seed: 1 };
        expect(possibleIds(named)).toContain(id);
        expect(assignmentMismatch(assignment, named), id).toBeNull();
        expect(assignmentMismatch(assignment, { ...named, id, revision: 'AAAA' }), id).not.toBeNull();
      }
    }
  });

  it('grades a file that was saved before its lesson was reworded', async () => {
    const lesson = { id: 'old-entries', title: 'The puzzle of Figure 8', revision: '2pIZ', seed: 1 };
    const file = studentFile('Ada', { lesson, answers: [5, 7].map((stop) => ({ stop, choice: 2, moves: [] })) });
    expect(await student(file, builtInAssignment(lesson.id))).toMatchObject({ score: 1, remarks: [] });
  });

  it('takes the columns from the version of most files, and grades a file with other tasks out of its own', async () => {
    const shorter = builtInScenario(LESSON_TEXT.replace(/goal .*/s, 'end'));
    const versions = new Map([LESSON, shorter].map((version) => [lessonRevision(version), version]));
    const assignment: Assignment = { kind: 'lesson', scenario: shorter, versions };
    const files = { a: studentFile('Ada'), b: studentFile('Bob'), c: perfectFile('Cy', '', shorter) };
    const grades = await grade(files, assignment);
    expect(gradesJson(grades)).toMatchObject({
      students: [
        { score: 3, outOf: 3, remarks: [] },
        { score: 3, outOf: 3, remarks: [] },
        { score: 1, outOf: 1, results: ['right', null, null], remarks: [expect.stringMatching(/other tasks/)] },
      ],
      hardest: [],
    });
    expect(gradesCsv(grades)).toContain('Cy,1,1,1,,,c,');
    const withSkipped = await grade({ ...files, b: studentFile('Bob', { answers: [] }) }, assignment);
    expect(hardestTasks(withSkipped).map(({ wrong, asked }) => `${wrong} of ${asked}`)).toEqual([
      '1 of 3',
      '1 of 2',
      '1 of 2',
    ]);
    expect((await student(files.c, assignment))?.results).toEqual(['right']);
  });

  it('keeps the marks and the title of a lesson that has been renamed, and counts a goal’s button', async () => {
    const id = 'crash-the-leader';
    const texts = LINKED_TEXTS[id]?.map(({ text }) => builtInScenario(text)) ?? [];
    const versions = [texts.findLast(({ title }) => title === 'Crash the leader'), texts.at(-1)] as Scenario[];
    const results = [];
    for (const scenario of versions) {
      const moves = runTrial(scenario, { until: null }).userCommands.map(printUserCommand);
      const goals = lessonTasks(scenario.script).filter(({ kind }) => kind === 'goal');
      const answers = goals.map(({ stop }, i) => ({ stop, moves: moves.slice(0, i + 1) }));
      const lesson = { id, title: scenario.title, revision: lessonRevision(scenario), seed: 1 };
      const { title, students } = await grade({ a: studentFile('Ada', { lesson, answers }) }, builtInAssignment(id));
      results.push(`${title}: ${students[0]?.score} of ${students[0]?.outOf}`);
    }
    expect(results).toEqual(['Crash the leader: 2 of 2', 'Raft in ten minutes: 8 of 10']);
  });

  it('keeps the marks of a file for the first edition of a test, alone and beside newer files', async () => {
    const lesson = { id: 'quiz-elections', title: 'Test: Choosing a leader', revision: 'sMaH', seed: 715808 };
    const old = studentFile('Ada', { lesson, answers: [1, 2, 3].map((stop) => ({ stop, choice: 1, moves: [] })) });
    const assignment = builtInAssignment(lesson.id);
    const results = ['wrong', 'right', 'right'];
    expect(await student(old, assignment)).toMatchObject({ score: 2, outOf: 3, results, remarks: [] });
    const { tasks, students } = await grade({ a: old, b: testFile('elections', 5) }, assignment);
    expect(students).toMatchObject([
      { score: 2, outOf: 3, results: tasks.map((_, i) => results[i] ?? null) },
      { score: tasks.length, outOf: tasks.length },
    ]);
  });

  it.each([
    [EXERCISES[0]?.solution ?? '', 'right', []],
    ['', 'skipped', []],
    ['return 3;', 'wrong', []],
    ['for (;;);', 'wrong', []],
    ['return typeof process === "undefined" ? 0 : Math.floor(servers / 2) + 1;', 'wrong', []],
    [`${' '.repeat(4000)}return 3;`, 'wrong', [expect.stringMatching(/4000 characters/)]],
  ])('runs code %# in the sandbox', async (electionQuorum, result, remarks) => {
    const file = studentFile('Ada', { lesson: EXERCISES_LESSON, answers: [], code: { electionQuorum } });
    expect(await student(file, builtInAssignment('electionQuorum'))).toMatchObject({ results: [result], remarks });
  });

  it.each(WRONG_RULES)('gives no point for a wrong $rule that passes its cases', async ({ rule, code, call }) => {
    const file = studentFile('Ada', { lesson: EXERCISES_LESSON, answers: [], code: { [rule]: code } });
    const remarks = [expect.stringContaining(`${rule}: The code is wrong for ${call}. `)];
    expect(await student(file, builtInAssignment(rule))).toMatchObject({ results: ['wrong'], remarks });
  });

  it('gives the reason for a failing small input', async () => {
    const code = { applyOnce: 'return request !== last + 1;' };
    const file = studentFile('Ada', { lesson: EXERCISES_LESSON, answers: [], code });
    expect((await student(file, builtInAssignment('applyOnce')))?.remarks).toEqual([
      expect.stringMatching(/applyOnce\(1, 3\)\. .*Numbers can be skipped/),
    ]);
  });

  it.each(OTHER_SAFE_RULES)('gives the point for a $rule that $way', LONG, async ({ rule, code }) => {
    const file = studentFile('Ada', { lesson: EXERCISES_LESSON, answers: [], code: { [rule]: code } });
    expect(await student(file, builtInAssignment(rule))).toMatchObject({ results: ['right'], remarks: [] });
  });

  it('runs the lab tests on code that only knows the small inputs', async () => {
    const applyOnce = 'return request <= last || request > 12;';
    const file = studentFile('Ada', { lesson: EXERCISES_LESSON, answers: [], code: { applyOnce } });
    const { results, remarks } = (await student(file, builtInAssignment('applyOnce'))) ?? {};
    expect([results, remarks]).toEqual([['wrong'], [expect.stringMatching(/lab test .* failed on seed 1/)]]);
  });
});

it('grades a lesson whose `always` fails only after its last stop', async () => {
  const movesOf = (script: string) => {
    const read = parse(`raft 1\nalways now < 2000\n${script}`);
    return read.ok && solutionMoves(engine, read.scenario);
  };
  await expect(movesOf('stop One.\nwait 3000')).resolves.toEqual([]);
  await expect(movesOf('wait 3000\nstop One.')).rejects.toThrow('doesn’t run to its end');
});

it('escapes control characters and changes of direction in the CSV', async () => {
  const csv = gradesCsv(await grade({ a: studentFile('\u001b[31mRED'), b: studentFile('\u202eabc') }));
  for (const name of ['\\u{1b}[31mRED', '\\u{202e}abc']) expect(csv).toContain(`\r\n${name},3,3,`);
});
