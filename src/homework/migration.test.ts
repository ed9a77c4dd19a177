// Homework from before engine 10 keeps its grades, although lines of its lesson mean something else today.

import { expect, it } from 'vitest';
import { startGradingEngine } from '../cli/grade/localEngine.ts';
import { builtInScenario } from '../content/builtInScenario.ts';
import { LESSONS } from '../content/lessons/lessons.ts';
import { DEFAULT_LINK_VIEW } from '../links/link.ts';
import { migrateLesson, migrateLink } from '../links/migration.ts';
import { lessonRevision, textRevision } from '../links/studentLink.ts';
import { ENGINE_VERSION } from '../model/base/version.ts';
import { lessonTasks } from '../model/scenario/director.ts';
import { printUserCommand } from '../scenario/print.ts';
import { withoutComments } from '../scenario/sourceText.ts';
import { builtInAssignment, ownAssignment } from './assignment.ts';
import { fillSheet } from './fillSheet.ts';
import { gradeFiles } from './grade.ts';
import { type GradeSheet, readGradeSheet } from './gradeSheet.ts';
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
    const sheet = readGradeSheet(Buffer.from('Identifier,Full name,Grade\nP 1,A,')) as GradeSheet;
    const { isComplete, text } = fillSheet(sheet, sheet.columns[0]!, grades);
    expect(fillSheet(sheet, sheet.columns[0]!, grades, { entersFlagged: true }).text).toMatch(/,\d$/);
    expect(gradesJson(grades).students[0]?.remarks.join().includes('another run')).toBe(isFlagged);
    expect([isComplete, /,\d$/.test(text)]).toEqual([!isFlagged, !isFlagged]);
  }
});

/** A lesson whose question comes after these lines. */
const lessonAfter = (lines: string) =>
  `raft 1\n${lines.replaceAll(' / ', '\n')}\nquestion Ready? {\n  choice Yes\n    correct\n    because It is.\n  choice No\n    because It is.\n}\nreveal\n`;

it.each([
  ['wait 5 / let a = any server', 10],
  ['wait 5..9', 10],
  ['choose { 50% { heal } }', 10],
  ['await leader / crash minority', 10],
  ['await leader / repeat 1 { crash any follower }', 10],
  ['await leader / restart leader / await new leader', 11],
  ['await leader / crash leader / restart old leader', 11],
  ['shards 6  groups 2  nodes 3 / await leader / crash leader of 100 / if new leader of 101 { heal }', 11],
  ['await leader / if not logs agree { heal }', 10],
  ['await leader / if committed x=none on 1 { heal }', 9],
  ['await leader / call c1 vput x 1 0', 8],
  ['await leader / if appends once { heal }', 8],
  ['await leader / if followers.term > 0 { heal }', 7],
  ['await leader / if leader.term > n1.term { heal }', 6],
  ['await leader / wait 5 / note "any new leader" / expect not new leader / always no violation', 6],
])('after %s, a file without verdicts is flagged up to engine %i', async (lines, lastEngine) => {
  const lesson = lessonAfter(lines);
  const engines = Array.from({ length: ENGINE_VERSION - 5 }, (_, i) => i + 7);
  const flags = engines.map(async (version) => (await gradeOne(lesson, lesson, version, 1)).students[0]?.mayDiffer);
  expect(await Promise.all(flags)).toEqual(engines.map((version) => version <= lastEngine || version > ENGINE_VERSION));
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

it.each([
  ['its solution', [], false],
  ['a move that fails today', ['@9000 heal'], true],
  ['a random move', ['@9000 crash any follower'], true],
])('after %s, a file of engine 10 for a built-in lesson is flagged: %s', async (_, moves, isFlagged) => {
  const { id, text } = LESSONS.find((lesson) => lesson.id === 'after-a-crash')!;
  const lesson = builtInScenario(text);
  const first = printUserCommand((await solutionMoves(engine, lesson))[0]!);
  const answers = [
    { stop: lessonTasks(lesson.script)[0]!.stop, moves: moves.length > 0 ? moves : [first], engine: 10 },
  ];
  const named = { id, title: lesson.title, revision: lessonRevision(lesson), seed: 1 };
  const read = readHandIn(Buffer.from(handInText({ name: 'A', lesson: named, answers, code: {} })));
  for (const assignment of [builtInAssignment(id)!, ownAssignment(text)!])
    expect((await gradeFiles(assignment, [{ file: 'a.json', read }], engine)).students[0]?.mayDiffer).toBe(isFlagged);
});

it.each([
  ['@1000 crash new leader', true],
  ['@1000 crash n2', false],
])('after the move %s, a file of engine 10 is flagged: %s', async (move, isFlagged) => {
  const goal = 'goal Crash n2. {\n  reach n2.role = down\n  solve crash n2\n}\n';
  const lesson = lessonAfter('await leader') + goal;
  expect((await gradeOne(lesson, lesson, 10, 1, [move])).students[0]?.mayDiffer).toBe(isFlagged);
});
