// Homework from before engine 10 keeps its grades, although lines of its lesson mean something else today.

import { expect, it } from 'vitest';
import { LONG } from '../../scripts/suites.ts';
import { startGradingEngine } from '../cli/grade/localEngine.ts';
import { builtInScenario } from '../content/builtInScenario.ts';
import { LESSONS, QUIZ_CHAPTERS } from '../content/lessons/lessons.ts';
import { buildQuiz } from '../content/lessons/quiz.ts';
import { QUIZ_EDITIONS } from '../content/lessons/quizParts.ts';
import { runTrial } from '../engine/trials/trial.ts';
import { DEFAULT_LINK_VIEW } from '../links/link.ts';
import { LINKED_TEXTS } from '../links/linkedTexts.ts';
import { migrateLesson, migrateLink } from '../links/migration.ts';
import { lessonRevision, textRevision } from '../links/studentLink.ts';
import { lessonTasks } from '../model/scenario/director.ts';
import { withoutComments } from '../scenario/sourceText.ts';
import { ownAssignment } from './assignment.ts';
import { fillSheet } from './fillSheet.ts';
import { gradeFiles } from './grade.ts';
import { readGradeSheet } from './gradeSheet.ts';
import { gradesJson } from './gradeTable.ts';
import { handInText, readHandIn } from './handIn.ts';
import { solutionMoves } from './marks.ts';

/** Before engine 10, `partition leader` left every server alone. */
const LESSON = `raft 1
await leader
partition leader
question Is there a second leader? {
  choice Yes
    if count of leaders = 2
    because The others are a majority.
  choice No
    if count of leaders = 1
    because Each server is alone.
}
wait 2s
reveal
goal Crash the servers. {
  reach count of down = 5
  reach not answered
  solve call c1 get x
  solve crash servers
}
`;

const engine = await startGradingEngine('lesson');

function gradeOne(lesson: string, seen: string, version: number, choice: number, moves: string[] = []) {
  const answers = [{ stop: 1, choice, moves: [] }, ...(moves.length > 0 ? [{ stop: 2, moves }] : [])];
  const named = { id: null, title: '', revision: textRevision(withoutComments(seen)), seed: 1 };
  const file = { ...JSON.parse(handInText({ name: 'A', lesson: named, answers, code: {} })), engine: version };
  const read = readHandIn(Buffer.from(JSON.stringify(file)));
  return gradeFiles(ownAssignment(lesson)!, [{ file: 'A_1_assignsubmission_file/a.json', read }], engine);
}

async function scoreOf(...args: Parameters<typeof gradeOne>) {
  const { students, notGraded } = await gradeOne(...args);
  return students[0]?.score ?? notGraded[0]?.message;
}

it.each([
  ['file', LESSON],
  ['link', migrateLesson(LESSON)],
])('with the lesson’s %s, each student is graded by the run that they have seen', async (_, lesson) => {
  expect([await scoreOf(lesson, LESSON, 9, 2), await scoreOf(lesson, LESSON, 9, 1)]).toEqual([1, 0]);
  expect(await scoreOf(lesson, migrateLesson(LESSON), 10, 2)).toBe(1);
});

it('a file for today’s meaning gets today’s answer, and doesn’t fit the old link', async () => {
  expect(await scoreOf(LESSON, LESSON, 10, 1)).toBe(1);
  expect(await scoreOf(migrateLesson(LESSON), LESSON, 10, 1)).toContain('another version');
});

it('moves keep their meaning', async () => {
  const moves = ['@2500 call c1 get x', '@2500.1 crash servers n1'];
  expect([await scoreOf(LESSON, LESSON, 9, 2, moves), await scoreOf(LESSON, LESSON, 10, 1, moves)]).toEqual([2, 1]);
});

it.each([
  [8, true],
  [9, false],
])('blames failed moves on engine %i: %s', async (version, isBlamed) => {
  const { students } = await gradeOne(LESSON, LESSON, version, 2, ['@2500 crash n1']);
  expect(students[0]?.remarks.join().includes('The moves are from another version')).toBe(isBlamed);
});

it('a lesson’s file with a line that is an error today still grades the old files', async () => {
  const lesson = `${LESSON}stop the leader\n`;
  expect(await scoreOf(lesson, lesson, 9, 2)).toBe(1);
});

it.each([
  ['await majority.term = 1', 9, true],
  ['if leader majority { wait 0 }', 9, true],
  ['await majority.term = 1', 10, false],
  ['wait 0', 9, false],
])('after “%s” in engine %i, the grader can’t replay what the student saw: %s', async (line, version, isFlagged) => {
  const lesson = LESSON.replace('await leader', `await leader\n${line}`);
  for (const given of version === 9 ? [lesson, migrateLesson(lesson)] : [lesson]) {
    const grades = await gradeOne(given, lesson, version, 2);
    const sheet = readGradeSheet(Buffer.from('Identifier,Full name,Grade\nP 1,A,'))!;
    const { isComplete, bytes } = fillSheet(sheet, sheet.columns[0]!, grades);
    expect(gradesJson(grades).students[0]?.remarks.join().includes('another run')).toBe(isFlagged);
    expect([isComplete, /,\d$/.test(Buffer.from(bytes).toString())]).toEqual([!isFlagged, !isFlagged]);
  }
});

/** A lesson whose question comes after these lines. */
const lessonAfter = (lines: string) =>
  `raft 1\n${lines.replaceAll(' / ', '\n')}\nquestion Ready? {\n  choice Yes\n    correct\n    because It is.\n  choice No\n    because It is.\n}\nreveal\n`;

it.each([
  ['wait 5 / let a = any server / let b = any server', true],
  ['wait 5 / let a = any server / wait 1 / let b = any server', false],
  ['nodes 3  spares 6 / await leader / crash any 2 followers', true],
  ['await leader / crash any follower', false],
  ['nodes 1 / await leader / restart leader / await new leader', true],
  ['await leader / wait 100 / timeout n3 / await new leader', true],
  ['await leader / wait 100 / timeout n3 / wait 100 / crash old leader', true],
  ['await leader / crash leader / await new leader / restart old leader / await logs agree', false],
  ['await leader / crash leader / await new leader / restart old leader / wait 500 / transfer old leader', true],
  ['await leader / crash followers / if logs agree { heal }', true],
  ['await leader / expect not new leader / if leader n1 { await new leader }', false],
])('after %s, a file of engine 10 is flagged: %s', async (lines, isFlagged) => {
  const lesson = lessonAfter(lines);
  const flags = [10, 11].map(async (version) => (await gradeOne(lesson, lesson, version, 1)).students[0]?.mayDiffer);
  expect(await Promise.all(flags)).toEqual([isFlagged, false]);
});

it.each([
  ['let a = any server', 'let b = any server'],
  ['choose { 1% { wait 0 } }', 'choose { 50% { let b = 1 } }'],
])('flags “%s” before “%s” only if the second choice has changed', async (first, second) => {
  const found = new Set<boolean>();
  for (let seed = 1; seed <= 16; seed++) {
    const lesson = (line: string) => lessonAfter(`nodes 3  seed ${seed} / wait 5 / ${line} / ${second}`);
    const run = (line: string) => runTrial(builtInScenario(`${lesson(line)}end`), { until: null }).world;
    // A line that draws nothing leaves the second choice as engine 10 made it.
    const isChanged = String(run(first).director.names.b) !== String(run('let a = 0').director.names.b);
    expect((await gradeOne(lesson(first), lesson(first), 10, 1)).students[0]?.mayDiffer).toBe(isChanged);
    found.add(isChanged);
  }
  expect(found.size).toBe(2);
});

it.each([
  ['reach n1.role = down\n  reach new leader', false],
  ['reach new leader\n  reach leader != n1', false],
  ['reach n1.role = down', false],
  ['reach new leader\n  reach n2.role != down', true],
])('with the goal “%s”, a file of engine 10 is flagged: %s', async (reach, isFlagged) => {
  const lesson = `${lessonAfter('timeout n1 / await leader')}goal Go. {\n  ${reach}\n  solve crash n1\n}\n`;
  const [student] = (await gradeOne(lesson, lesson, 10, 1, ['@1000 crash n1'])).students;
  expect(student).toMatchObject({ score: 2, mayDiffer: isFlagged });
});

it.each([9, 10])(
  'grades the files of engine %i for a lesson that asks whether a server was answered',
  async (version) => {
    const text = lessonAfter('await leader / await answered n1');
    const stored = { engine: version, preset: null, text, cursor: null, view: DEFAULT_LINK_VIEW, fingerprint: null };
    const opened = migrateLink(stored).text;
    // A student who opens the link today hands in the same homework.
    expect(lessonRevision(builtInScenario(opened))).toBe(textRevision(text));
    for (const lesson of [text, opened, withoutComments(opened)])
      expect(await scoreOf(lesson, text, version, 1)).toBe(1);
    expect(await scoreOf(opened.replace('Ready?', 'Set?'), text, version, 1)).toContain('another version');
  },
);

it('flags an answer from engine 10 in a later file', async () => {
  const lesson = lessonAfter('wait 5 / let a = any server / let b = any server');
  const named = { id: null, title: '', revision: textRevision(lesson), seed: 1 };
  const answers = [{ stop: 1, choice: 1, moves: [], engine: 10 }];
  const read = readHandIn(Buffer.from(handInText({ name: 'A', lesson: named, answers, code: {} })));
  const { students } = await gradeFiles(ownAssignment(lesson)!, [{ file: 'a.json', read }], engine);
  expect(students).toMatchObject([{ score: 1, isEdited: false, mayDiffer: true }]);
});

it('flags no built-in lesson or test', LONG, async () => {
  const tests = QUIZ_CHAPTERS.flatMap(({ id }) => QUIZ_EDITIONS.map((edition) => buildQuiz(id, 1, edition)));
  for (const { text } of [...LESSONS.flatMap(({ id }) => LINKED_TEXTS[id] ?? []), ...tests]) {
    const lesson = builtInScenario(text);
    const last = lessonTasks(lesson.script).at(-1);
    if (!last || lesson.setup.job) continue;
    const userCommands = await solutionMoves(engine, lesson);
    const replay = await engine.replayToStop({ ...lesson, userCommands }, last.stop, 60_000);
    expect(replay, lesson.title).not.toHaveProperty('isCorrected');
  }
});

it.each([
  ['@1000 crash new leader', true],
  ['@1000 crash n2', false],
])('after the move %s, a file of engine 10 is flagged: %s', async (move, isFlagged) => {
  const goal = 'goal Crash n2. {\n  reach n2.role = down\n  solve crash n2\n}\n';
  const lesson = lessonAfter('await leader') + goal;
  expect((await gradeOne(lesson, lesson, 10, 1, [move])).students[0]?.mayDiffer).toBe(isFlagged);
});
