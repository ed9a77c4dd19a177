// Records the reader's first try at each question and goal. The score and the homework file come from these.
import { chapterOfQuiz } from '../../content/lessons/lessons.ts';
import type { LessonEngine } from '../../homework/marks.ts';
import { lessonRevision } from '../../links/studentLink.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import { countStops, type LessonTask, lessonTasks } from '../../model/scenario/director.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { isForLecture, isForStudents } from '../../scenario/forStudents.ts';
import { printUserCommand } from '../../scenario/print.ts';
import { type Attempt, type FirstTry, readAttempts, saveAttempt } from '../store/saved/attempts.ts';
import { selectUserCommands } from '../store/selectors.ts';
import { type CountedTry, NO_LESSON_HELP, type PageState, type PageStore } from '../store/store.ts';
import { selectRewoundFrom, stateAtStop } from './rewind.ts';
import { currentLessonId } from './route.ts';

export type OpenLesson = Pick<PageState, 'preset' | 'scenario' | 'isPreview'>;

/** Whether the open run can be handed in: a test, a lecturer's lesson, or a built-in lesson from a link for students. */
export function isHomework(open: OpenLesson): boolean {
  if (open.isPreview || isForLecture(open.scenario) || countStops(open.scenario.script) === 0) return false;
  const id = currentLessonId(open);
  return id === null || chapterOfQuiz(id) !== undefined || isForStudents(open.scenario);
}

/** The attempts at all other lessons, such as the editor's preview. They last until the lesson is loaded again. */
const unsaved = new WeakMap<Scenario['script'], Attempt>();

export function attemptAt(open: OpenLesson): Attempt {
  const { scenario } = open;
  const empty = { revision: '', id: currentLessonId(open), seed: scenario.setup.seed, tries: [] };
  if (!isHomework(open)) return unsaved.get(scenario.script) ?? empty;
  const revision = lessonRevision(scenario);
  return readAttempts().find((one) => one.revision === revision) ?? { ...empty, revision };
}

const tryAt = ({ tries }: Attempt, stop: number): FirstTry | undefined => tries.find((one) => one.stop === stop);

/** Whether the reader chose after other moves than these, which may have made another choice right. */
const isOfOtherRun = (first: FirstTry, moves: FirstTry['moves']): boolean =>
  first.moves !== null && !isEqual(first.moves, moves);

const printedMoves = (state: PageState): string[] =>
  selectUserCommands(state)
    .filter(({ tick }) => tick <= (state.world?.now ?? 0))
    .map(printUserCommand);

/** Adds to the try at this stop. What it already has stays. Returns the result. */
export function recordTry(open: OpenLesson, seen: FirstTry): FirstTry {
  const attempt = attemptAt(open);
  const old = tryAt(attempt, seen.stop);
  if (old && (old.right !== undefined || seen.right === undefined)) return old;
  // In homework, only the run in which the reader chose may judge that choice.
  if (old && isOfOtherRun(old, seen.moves) && isHomework(open)) return old;
  const first = old ? { ...old, right: seen.right } : seen;
  const next = { ...attempt, tries: [...attempt.tries.filter((one) => one !== old), first] };
  if (isHomework(open)) saveAttempt(next);
  else unsaved.set(open.scenario.script, next);
  return first;
}

/** Returns what the reader has done at the shown stop, or null if nothing counts yet. */
function seenTry(state: PageState, wasSolvedForReader: boolean): FirstTry | null {
  const { world, lessonHelp } = state;
  const stop = world?.director.stop;
  if (!world || !stop || world.director.handStep !== null) return null;
  const { choice, hints } = lessonHelp.stop === stop.number ? lessonHelp : NO_LESSON_HELP;
  const moves = printedMoves(state);
  if (stop.action.do === 'goal') {
    if (hints > stop.action.hints.length) return { stop: stop.number, moves: null };
    return stop.isReached && !wasSolvedForReader ? { stop: stop.number, moves } : null;
  }
  if (stop.action.do !== 'question') return null;
  const right = stop.right === null ? {} : { right: stop.right + 1 };
  if (choice !== null) return { stop: stop.number, choice: choice + 1, moves, ...right };
  return stop.right === null ? null : { stop: stop.number, moves: null, ...right };
}

function findFirstTry(state: PageState): CountedTry | null {
  const stop = state.world?.director.stop;
  const first = stop && stop.action.do !== 'stop' && tryAt(attemptAt(state), stop.number);
  if (!first) return null;
  // During playback, the run shows its answer before that is recorded.
  const shownRight = isOfOtherRun(first, printedMoves(state)) ? null : stop.right;
  return {
    isGivenUp: first.moves === null,
    choice: first.choice === undefined ? null : first.choice - 1,
    right: first.right === undefined ? shownRight : first.right - 1,
  };
}

/** Records the right choice for an answer whose own run was left before it showed that. It's found as the grader does it. */
async function recordGradersVerdict(engine: LessonEngine, open: OpenLesson, first: FirstTry): Promise<void> {
  const { findRightChoice, GradingError, solutionMoves } = await import('../../homework/marks.ts');
  const { scenario } = open;
  const answer = { stop: first.stop, moves: first.moves ?? [] };
  try {
    const right = await findRightChoice(engine, scenario, await solutionMoves(engine, scenario), answer);
    if (right !== null) recordTry(open, { ...first, right });
  } catch (error) {
    // The page then gives no verdict, and tries again at the reader's next visit to this answer.
    if (!(error instanceof GradingError)) throw error;
  }
}

/** A choice counts from the click on, because the run then shows what happens. */
export function watchFirstTries(store: PageStore, engine: LessonEngine): void {
  /** The furthest stop that each branch has shown. A jump past a goal puts its solution on the branch. */
  const furthest = new Map<number, number>();

  function record(state: PageState): void {
    const stop = state.world?.director.stop?.number ?? 0;
    furthest.set(state.branch, Math.max(stop, furthest.get(state.branch) ?? 0));
    if (!state.hasArrived || selectRewoundFrom(state)) return;
    const isQuestion = state.world?.director.stop?.action.do === 'question';
    const seen = seenTry(state, furthest.get(state.branch) !== stop);
    const first = seen ? recordTry(state, seen) : isQuestion && tryAt(attemptAt(state), stop);
    if (!first || !isQuestion || !isHomework(state)) return;
    // The page shows the choice that counts, also after a reload or a second click.
    const choice = first.choice === undefined ? null : first.choice - 1;
    const { lessonHelp } = state;
    if (lessonHelp.stop !== stop || lessonHelp.choice !== choice) {
      const hasPickedAgain = lessonHelp.stop === stop && lessonHelp.choice !== null;
      store.setState({ lessonHelp: { stop, choice, hints: 0, ...(hasPickedAgain && { hasPickedAgain }) } });
    } else if (first.right === undefined && seen?.right !== undefined) {
      void recordGradersVerdict(engine, state, first).then(showFirstTry);
    }
  }

  function showFirstTry(): void {
    const firstTry = findFirstTry(stateAtStop(store.getState()));
    if (!isEqual(firstTry, store.getState().firstTry)) store.setState({ firstTry });
  }

  function update(): void {
    record(store.getState());
    showFirstTry();
  }

  update();
  store.subscribe((state, before) => {
    const isOtherLesson = state.scenario.script !== before.scenario.script;
    if (isOtherLesson) furthest.clear();
    // A choice in the lesson before must not count in this one.
    if (isOtherLesson && !state.isPreview && state.lessonHelp !== NO_LESSON_HELP)
      return store.setState({ lessonHelp: NO_LESSON_HELP });
    const parts = (one: PageState) => [one.world?.director.stop, one.lessonHelp, one.hasArrived, one.rewoundFrom];
    if (parts(state).some((part, i) => part !== parts(before)[i])) update();
  });
}

export interface QuestionResult extends LessonTask {
  readonly isRight: boolean;
}

/** Returns one result for each question. A skipped question counts as wrong. */
export function questionResults(open: OpenLesson): readonly QuestionResult[] {
  const attempt = attemptAt(open);
  return lessonTasks(open.scenario.script)
    .filter(({ kind }) => kind === 'question')
    .map((task) => {
      const { choice, right } = tryAt(attempt, task.stop) ?? {};
      return { ...task, isRight: choice !== undefined && choice === right };
    });
}

/** Counts the questions that the reader has answered, right or wrong, or the goals that they have reached. */
export function countDone(open: OpenLesson, kind: LessonTask['kind']): { readonly done: number; readonly all: number } {
  const attempt = attemptAt(open);
  const tasks = lessonTasks(open.scenario.script).filter((task) => task.kind === kind);
  return { done: tasks.filter(({ stop }) => tryAt(attempt, stop)?.moves).length, all: tasks.length };
}

/** All answers must be right. Quizzes are short, so guessing could reach a lower score. */
export const isQuizPassed = (results: readonly QuestionResult[]): boolean => results.every(({ isRight }) => isRight);

/** Returns the questions whose answer the reader hasn't seen yet, and the goals that they have neither reached nor given up. */
export function openTasks(open: OpenLesson): readonly LessonTask[] {
  const attempt = attemptAt(open);
  return lessonTasks(open.scenario.script).filter(({ kind, stop }) =>
    kind === 'goal' ? !tryAt(attempt, stop) : tryAt(attempt, stop)?.right === undefined,
  );
}
