// Grades the files of a class against the lecturer's assignment. The page and the shell both use this.

import { hasChangedLine } from '../links/changedLines.ts';
import { migrateMoves } from '../links/migration.ts';
import { ENGINE_VERSION } from '../model/base/version.ts';
import { lessonTasks } from '../model/scenario/director.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { scenarioText } from '../translations/scenarioText.ts';
import { t } from '../translations/translate.ts';
import { OWN_RULE_TITLES } from '../wording/rules/ruleTitles.ts';
import { sentences } from '../wording/text/richText.ts';
import {
  type Assignment,
  assignmentMismatch,
  assignmentTitle,
  currentLesson,
  isBuiltIn,
  scenarioFor,
  versionsIn,
} from './assignment.ts';
import { type HandInFile, type Submitter, submittersOf } from './classFiles.ts';
import type { HandIn, HandInAnswer, HandInLesson } from './handIn.ts';
import { markExercise } from './markExercise.ts';
import { type GradingEngine, GradingError, type Mark, markAnswer, solutionMoves } from './marks.ts';

/** A question, goal or exercise. Each is one column of the table, and worth one point. */
export interface Task {
  readonly label: string;
  readonly text: string;
}

/** One file's row in the table. */
export interface GradedStudent {
  /** What the student has typed. */
  readonly name: string;
  readonly source: HandInFile;
  readonly submitter: Submitter | null;
  readonly isEdited: boolean;
  /** The student may have seen another run than the one that was graded, so a sheet gets the score only on request. */
  readonly mayDiffer: boolean;
  readonly score: number;
  /** How many tasks the student's version of the lesson has. */
  readonly outOf: number;
  /** One for each task of the table. null: the student's version doesn't have that task. */
  readonly results: readonly (Mark['result'] | null)[];
  /** About the student's work. `flaggedRows` adds those about the file. */
  readonly remarks: readonly string[];
}

export const otherRunText = (): string =>
  t`The student may have seen another run than the one that was graded, so check the score.`;

export interface Grades {
  readonly title: string;
  readonly tasks: readonly Task[];
  /** Sorted by name, and then by file. */
  readonly students: readonly GradedStudent[];
  readonly notGraded: readonly { readonly source: HandInFile; readonly message: string }[];
}

export const hasFlaggedScore = ({ students }: Grades): boolean => students.some(({ mayDiffer }) => mayDiffer);

export function withoutFile(grades: Grades, removed: HandInFile): Grades {
  const isOther = ({ source }: { readonly source: HandInFile }) => source !== removed;
  return { ...grades, students: grades.students.filter(isOther), notGraded: grades.notGraded.filter(isOther) };
}

function labelledTasks({ script }: Scenario): Task[] {
  const counts = { question: 0, goal: 0 };
  return lessonTasks(script).map(({ kind, text }) => {
    const number = ++counts[kind];
    return { label: kind === 'question' ? t`Question ${number}` : t`Goal ${number}`, text: scenarioText(text) };
  });
}

const taskKinds = ({ script }: Scenario): string =>
  lessonTasks(script)
    .map(({ kind }) => kind)
    .join();

const lessonsOf = (assignment: Assignment, files: readonly HandInFile[]): HandInLesson[] =>
  files.flatMap(({ read }) => (read.ok ? [currentLesson(assignment, read.handIn)] : []));

/** The title that most of the students have seen, and that their sheet's column has. A built-in lesson may have another today. */
export function gradesTitle(assignment: Assignment, files: readonly HandInFile[]): string {
  if (assignment.kind !== 'lesson') return assignmentTitle(assignment);
  const [scenario = assignment.scenario] = versionsIn(assignment, lessonsOf(assignment, files));
  return assignmentTitle({ kind: 'lesson', scenario });
}

interface Marking {
  readonly tasks: readonly Task[];
  /** Gives one mark for each task, or null if the student's version lacks it, and a remark if that version has other tasks. */
  readonly marksOf: (handIn: HandIn) => Promise<{ marks: readonly (Mark | null)[]; remarks: readonly string[] }>;
}

/** Throws if the assignment can't be graded. */
async function prepare(assignment: Assignment, files: readonly HandInFile[], engine: GradingEngine): Promise<Marking> {
  if (assignment.kind === 'exercises') {
    const { exercises } = assignment;
    return {
      tasks: exercises.map(({ rule }) => ({ label: rule, text: t(OWN_RULE_TITLES[rule]) })),
      marksOf: async ({ code }) => ({
        marks: await inTurn(exercises, (one) => markExercise(engine, one, code[one.rule]?.trimEnd() ?? '')),
        remarks: [],
      }),
    };
  }
  const versions = versionsIn(assignment, lessonsOf(assignment, files));
  const example = versions[0] as Scenario;
  // The other versions add a column for each further question or goal.
  const tasks = versions
    .flatMap(labelledTasks)
    .filter((task, i, all) => all.findIndex(({ label }) => label === task.label) === i);
  if (tasks.length === 0)
    throw new GradingError(t`The lesson has no question and no goal, so there is nothing to grade.`);
  const exampleSolution = await solutionMoves(engine, example);
  return {
    tasks,
    async marksOf(handIn) {
      const named = currentLesson(assignment, handIn);
      const lesson = scenarioFor(assignment, named) ?? example;
      const labels = labelledTasks(lesson).map(({ label }) => label);
      if (labels.length === 0)
        throw new GradingError(t`The lesson has no question and no goal, so there is nothing to grade.`);
      const solution = lesson === example ? exampleSolution : await solutionMoves(engine, lesson);
      const marks = await inTurn(lessonTasks(lesson.script), async ({ kind, stop }) => {
        const answer = handIn.answers.find((one) => one.stop === stop);
        if (!answer) return { result: 'skipped' };
        const moves = migrateMoves(answer.moves, handIn.engine, lesson.setup);
        const mark = await markAnswer(engine, lesson, solution, kind, { ...answer, moves });
        return { ...mark, doubt: findDoubt(mark, answer, lesson, { ...handIn, lesson: named }) };
      });
      return {
        marks: tasks.map(({ label }) => marks[labels.indexOf(label)] ?? null),
        remarks:
          taskKinds(lesson) === taskKinds(example)
            ? []
            : [t`The file is for a version with other tasks, and was graded against that version.`],
      };
    },
  };
}

/** Returns why the student's page may have judged an answer otherwise than the replay, or null. */
function findDoubt(mark: Mark, answer: HandInAnswer, lesson: Scenario, handIn: HandIn): string | null {
  const { isRight, moves, engine = handIn.engine } = answer;
  const isRightNow = mark.result === 'right';
  if (isRight && !isRightNow) return t`The student’s page judged this right, but the replay judges it wrong.`;
  if (isRight === false && isRightNow) return t`The student’s page judged this wrong, but the replay judges it right.`;
  // An answer that was chosen in an earlier release may have got its verdict in a later one's run.
  if (isRight !== undefined && answer.engine === undefined) return null;
  if (engine > ENGINE_VERSION) return t`The answer is from a newer version of Raft Playground.`;
  // builtInRuns.test.ts shows that the built-in lessons have kept their runs, but not for moves that fail today.
  const isExempt = mark.remark === undefined && isBuiltIn(handIn.lesson);
  if (!hasChangedLine(isExempt ? null : lesson, moves, engine)) return null;
  return t`The answer is from an earlier version of Raft Playground, in which a line may have meant something else.`;
}

async function inTurn<T>(items: readonly T[], mark: (item: T) => Promise<Mark>): Promise<Mark[]> {
  const marks: Mark[] = [];
  for (const item of items) marks.push(await mark(item));
  return marks;
}

const tidyName = (name: string): string => name.normalize().trim().replace(/\s+/g, ' ');

const alphabetically = new Intl.Collator('en', { numeric: true, sensitivity: 'accent' }).compare;

/** Without the extension, `a.json` comes before `a (1).json`, which was saved later. */
const stem = ({ file }: HandInFile): string => file.replace(/\.\w+$/, '');

/**
 * A file that can't be graded is listed, and doesn't stop the others. Throws a GradingError if the assignment itself can't be
 * graded. `onProgress` gets the number of finished files, and can throw to cancel.
 */
export async function gradeFiles(
  assignment: Assignment,
  files: readonly HandInFile[],
  engine: GradingEngine,
  onProgress: (done: number) => void = () => {},
): Promise<Grades> {
  const { tasks, marksOf } = await prepare(assignment, files, engine);
  const students: Omit<GradedStudent, 'submitter'>[] = [];
  const notGraded: Grades['notGraded'][number][] = [];

  async function grade(source: HandInFile): Promise<void> {
    const { read } = source;
    if (!read.ok) throw new GradingError(read.message);
    const { handIn, isEdited } = read;
    const mismatch = assignmentMismatch(assignment, currentLesson(assignment, handIn));
    if (mismatch !== null) throw new GradingError(mismatch);
    const { marks, remarks: aboutVersion } = await marksOf(handIn);
    const remarks = marks.flatMap((mark, i) => {
      const remark = sentences(mark?.doubt, mark?.remark);
      return remark ? [t`${tasks[i]?.label ?? ''}: ${remark} [as remark on a task]`] : [];
    });
    const results = marks.map((mark) => mark?.result ?? null);
    const score = results.filter((result) => result === 'right').length;
    students.push({
      name: tidyName(handIn.name),
      source,
      isEdited,
      mayDiffer: marks.some((mark) => mark?.doubt),
      score,
      outOf: results.filter((result) => result !== null).length,
      results,
      remarks: [...aboutVersion, ...remarks],
    });
  }

  for (const [done, one] of files.toSorted((a, b) => alphabetically(stem(a), stem(b))).entries()) {
    onProgress(done);
    await grade(one).catch((error: unknown) => {
      const message = error instanceof GradingError ? error.message : t`The replay failed: ${String(error)}`;
      notGraded.push({ source: one, message });
    });
  }
  const submitters = submittersOf(students.map(({ name, source: { file } }) => ({ name, file })));
  const sorted = students
    .map((student, i) => ({ ...student, submitter: submitters[i] ?? null }))
    .sort((a, b) => alphabetically(a.name, b.name));
  return { title: gradesTitle(assignment, files), tasks, students: sorted, notGraded };
}
