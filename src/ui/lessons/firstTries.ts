// Records the reader's first try at each question and goal. The score and the homework file come from these.

import { chapterOfQuiz } from '../../content/lessons/lessons.ts';
import type { LessonEngine } from '../../homework/marks.ts';
import { keepsFormerRun, migrateMoves } from '../../links/migration.ts';
import { formerRevision, lessonRevision } from '../../links/studentLink.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import { ENGINE_VERSION, needsMigration } from '../../model/base/version.ts';
import { withoutLinesByHand } from '../../model/scenario/byHand.ts';
import { countStops, type LessonTask, lessonTasks } from '../../model/scenario/director.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { isForLecture, isForStudents } from '../../scenario/forStudents.ts';
import { printUserCommand } from '../../scenario/print.ts';
import { scenarioSourceText } from '../../scenario/sourceText.ts';
import { isLoadFailure } from '../session/loadFailure.ts';
import {
  type Attempt,
  engineOfTry,
  type FirstTry,
  joinAttempts,
  listTriesWithEngines,
  nextTryTime,
  readAttempts,
  saveAttempt,
} from '../store/saved/attempts.ts';
import { readLessonProgress, saveLessonProgress } from '../store/saved/progress.ts';
import { readStorage, STORAGE_KEYS } from '../store/saved/storage.ts';
import { selectArea, selectIsPresenting, selectUserCommands } from '../store/selectors.ts';
import { type CountedTry, NO_LESSON_HELP, type PageState, type PageStore } from '../store/store.ts';
import { hasSendersMoves } from './replay.ts';
import { selectRewoundFrom, stateAtStop } from './rewind.ts';
import { currentLessonId } from './route.ts';

export type OpenLesson = Pick<PageState, 'preset' | 'scenario' | 'isPreview'>;

/** Whether the lesson ends on a score: a test, a lecturer's lesson, or a built-in lesson from a link for students. */
function hasScore(open: OpenLesson): boolean {
  const id = currentLessonId(open);
  return id === null || chapterOfQuiz(id) !== undefined || isForStudents(open.scenario);
}

/** Whether the open run can be handed in. */
export const isHomework = (open: OpenLesson): boolean =>
  !open.isPreview && !isForLecture(open.scenario) && countStops(open.scenario.script) > 0 && hasScore(open);

/** The attempts at all other lessons, such as the editor's preview. They last until the lesson is loaded again. */
const unsaved = new WeakMap<Scenario['script'], Attempt>();

export function attemptAt(open: OpenLesson): Attempt {
  const { scenario } = open;
  const empty = { revision: '', id: currentLessonId(open), seed: scenario.setup.seed, tries: [] };
  if (!isHomework(open)) return unsaved.get(scenario.script) ?? empty;
  const revision = lessonRevision(scenario);
  // The last record wins, because those of a loaded file come first.
  const records = readAttempts()
    .filter((attempt) => [revision, formerRevision(scenario)].includes(attempt.revision))
    .map((attempt) => ({ ...attempt, tries: listTriesWithEngines(attempt).filter(countsIn(scenario, attempt)) }));
  const joined = records.length > 0 ? records.reduceRight(joinAttempts) : empty;
  return { ...joined, revision, tries: joined.tries.filter((first) => first === tryAt(joined, first.stop)) };
}

/** Caches `keepsFormerRun`, which parses the text several times and is needed at every stop. */
const hasFormerRun = new WeakMap<Scenario['script'], boolean>();

/**
 * One revision can have two runs, because some lines had other meanings before engine 10. A try counts only in its own.
 */
const countsIn =
  (scenario: Scenario, { revision }: Attempt) =>
  (first: FirstTry): boolean => {
    if (!needsMigration(engineOfTry(first))) return revision === lessonRevision(scenario);
    const isKept =
      hasFormerRun.get(scenario.script) ?? keepsFormerRun(scenarioSourceText(withoutLinesByHand(scenario)));
    hasFormerRun.set(scenario.script, isKept);
    return isKept;
  };

/** Saves an attempt, together with the tries of its revision that belong to the other run. */
function saveWithOtherRun(attempt: Attempt, scenario: Scenario): void {
  const stored = readAttempts().find(({ revision }) => revision === attempt.revision);
  const others = stored ? listTriesWithEngines(stored).filter((first) => !countsIn(scenario, stored)(first)) : [];
  saveAttempt({ ...attempt, tries: [...others, ...attempt.tries] });
}

export const tryAt = ({ tries }: Attempt, stop: number): FirstTry | undefined => tries.find((one) => one.stop === stop);

/** Whether the reader chose after other moves than these, which may have made another choice right. */
const isOfOtherRun = (first: FirstTry, moves: FirstTry['moves']): boolean =>
  first.moves !== null && !isEqual(first.moves, moves);

/** Returns the moves until now, or until the question shown was asked. The branch may also have those of later goals. */
function printedMoves(state: PageState): string[] {
  const stop = state.world?.director.stop;
  const until = stop?.action.do === 'question' ? stop.at : (state.world?.now ?? 0);
  return selectUserCommands(state)
    .filter(({ tick }) => tick <= until)
    .map(printUserCommand);
}

/** Adds to the try at this stop. What it already has stays. Returns the result. */
export function recordTry(open: PageState, seen: FirstTry): FirstTry {
  const attempt = attemptAt(open);
  const old = tryAt(attempt, seen.stop);
  if (old && (old.right !== undefined || seen.right === undefined)) return old;
  // In homework, only the run in which the reader chose may judge that choice.
  if (old && isOfOtherRun(old, seen.moves) && isHomework(open)) return old;
  const first = old ? { ...old, right: seen.right } : { ...seen, engine: ENGINE_VERSION };
  const beginsQuiz = attempt.tries.length === 0 && chapterOfQuiz(attempt.id) !== undefined;
  const next = {
    ...attempt,
    tries: [...attempt.tries.filter((one) => one !== old), first],
    ...(!old && { time: nextTryTime() }),
    ...(beginsQuiz && {
      isOwn: readStorage(STORAGE_KEYS.begunQuiz(attempt.revision)) !== null && !selectIsPresenting(open),
    }),
  };
  if (isHomework(open)) saveWithOtherRun(next, open.scenario);
  else unsaved.set(open.scenario.script, next);
  return first;
}

/**
 * Returns what the reader has done at the shown stop, or null if nothing counts yet. `isOwnResult` says whether a shown
 * answer or a reached goal is the reader's doing.
 */
function seenTry(state: PageState, isOwnResult: boolean): FirstTry | null {
  const { world, lessonHelp } = state;
  const stop = world?.director.stop;
  if (!world || !stop || world.director.handStep !== null) return null;
  const { choice, hints } = lessonHelp.stop === stop.number ? lessonHelp : NO_LESSON_HELP;
  const moves = printedMoves(state);
  if (stop.action.do === 'goal') {
    if (hints > stop.action.hints.length) return { stop: stop.number, moves: null };
    return stop.isReached && isOwnResult ? { stop: stop.number, moves } : null;
  }
  if (stop.action.do !== 'question') return null;
  const right = stop.right === null ? {} : { right: stop.right + 1 };
  if (choice !== null) return { stop: stop.number, choice: choice + 1, moves, ...right };
  return stop.right !== null && isOwnResult ? { stop: stop.number, moves: null, ...right } : null;
}

function findFirstTry(state: PageState, isNew: boolean): CountedTry | null {
  const stop = state.world?.director.stop;
  const first = stop && stop.action.do !== 'stop' && tryAt(attemptAt(state), stop.number);
  if (!first) return null;
  // During playback, the run shows its answer before that is recorded.
  const shownRight = isOfOtherRun(first, printedMoves(state)) ? null : stop.right;
  return {
    isGivenUp: first.moves === null,
    isNew,
    choice: first.choice === undefined ? null : first.choice - 1,
    right: first.right === undefined ? shownRight : first.right - 1,
  };
}

/**
 * Returns the answers that have no verdict, although the run shown has got to their reveal or past it. The others must
 * stay open, so that a test that is opened again goes on with them.
 */
function answersToCheck(state: PageState): FirstTry[] {
  const shown = state.world?.director.stop;
  if (!shown || !hasScore(state)) return [];
  const lastRevealed = shown.right === null ? shown.number - 1 : shown.number;
  return attemptAt(state).tries.filter((first) => first.stop <= lastRevealed && isTryRight(first) === null);
}

/** Finds the right choices as the grader does, and records them. After a failure, the remaining answers have no verdict. */
async function recordGradersVerdicts(
  engine: LessonEngine,
  open: PageState,
  answers: readonly FirstTry[],
): Promise<void> {
  const grader = await import('../../homework/marks.ts').catch((error: unknown) => {
    if (!isLoadFailure(error)) throw error;
  });
  if (!grader) return;
  try {
    const solution = await grader.solutionMoves(engine, open.scenario);
    for (const first of answers) {
      const answer = {
        stop: first.stop,
        moves: migrateMoves(first.moves ?? [], engineOfTry(first), open.scenario.setup),
      };
      const right = await grader.findRightChoice(engine, open.scenario, solution, answer);
      if (right !== null) recordTry(open, { ...first, right });
    }
  } catch (error) {
    if (!(error instanceof grader.GradingError)) throw error;
  }
}

/** Gives a test the tick that its last stop couldn't give, because a verdict came later. */
function tickIfPassed(open: OpenLesson): void {
  const id = currentLessonId(open);
  if (id !== null && chapterOfQuiz(id) && isQuizPassed(questionResults(open)))
    saveLessonProgress({ ...readLessonProgress(), finished: [id] });
}

const hasLeftOrGoneBack = (before: PageState, state: PageState): boolean =>
  state.step < before.step || state.world?.director.stop?.number !== before.world?.director.stop?.number;

/** A try can begin or end with a change of these fields, or of the lesson's stop. */
const WATCHED_FIELDS = [
  'lessonHelp',
  'hasArrived',
  'rewoundFrom',
  'playing',
  'outsideMoves',
  'screen',
  'loadedTries',
] as const;

/** A choice counts from the click on, because the run then shows what happens. */
export function watchFirstTries(store: PageStore, engine: LessonEngine): void {
  /** The furthest stop that each branch has shown. A jump past a goal puts its solution on the branch. */
  const furthest = new Map<number, number>();
  /** The stops of the open lesson whose answers the grader is checking. */
  let checking = new Set<number>();
  /** The `isNew` of the try at the stop shown. */
  let isNew = false;
  /** The question at which the lesson has waited for the reader. Only there can a press of theirs reveal an answer. */
  let askedStop: number | null = null;
  /** The goal that a link's moves have reached. It stays theirs while the lesson replaces them by its own solution. */
  let sendersGoal: number | null = null;

  function record(state: PageState): void {
    const shown = state.world?.director.stop;
    const stop = shown?.number ?? 0;
    furthest.set(state.branch, Math.max(stop, furthest.get(state.branch) ?? 0));
    // Play shows no tasks, although it can run a lesson's text.
    const isReadersTurn = state.outsideMoves === 0 && selectArea(state) === 'learn';
    if (!isReadersTurn) askedStop = null;
    if (!state.hasArrived || selectRewoundFrom(state)) return;
    const isQuestion = shown?.action.do === 'question';
    if (isReadersTurn && isQuestion && shown.right === null && !state.playing) askedStop = stop;
    if (isReadersTurn && !shown?.isReached) sendersGoal = null;
    else if (shown?.isReached && hasSendersMoves(state)) sendersGoal = stop;
    const isOwnResult = isQuestion
      ? askedStop === stop
      : isReadersTurn && furthest.get(state.branch) === stop && sendersGoal !== stop;
    const seen = seenTry(state, isOwnResult);
    if (seen && !tryAt(attemptAt(state), stop)) isNew = true;
    const first = seen ? recordTry(state, seen) : isQuestion && tryAt(attemptAt(state), stop);
    if (!first || !isQuestion || !isHomework(state)) return;
    // The page shows the choice that counts, also after a reload or a second click.
    const choice = first.choice === undefined ? null : first.choice - 1;
    const { lessonHelp } = state;
    if (lessonHelp.stop !== stop || lessonHelp.choice !== choice) {
      const hasPickedAgain = lessonHelp.stop === stop && lessonHelp.choice !== null;
      store.setState({ lessonHelp: { stop, choice, hints: 0, ...(hasPickedAgain && { hasPickedAgain }) } });
    }
  }

  /** Asks the grader for the missing verdicts. If that fails, the next stop asks again. */
  async function checkAnswers(state: PageState): Promise<void> {
    const stops = checking;
    const answers = state.hasArrived ? answersToCheck(state).filter(({ stop }) => !stops.has(stop)) : [];
    if (answers.length === 0) return;
    for (const { stop } of answers) stops.add(stop);
    store.setState({ triesStatus: 'checking' });
    try {
      await recordGradersVerdicts(engine, state, answers);
      tickIfPassed(state);
    } finally {
      for (const { stop } of answers) stops.delete(stop);
      showFirstTry();
      const hasFailed = answersToCheck(stateAtStop(store.getState())).length > 0;
      if (checking.size === 0) store.setState({ triesStatus: hasFailed ? 'failed' : 'read' });
    }
  }

  function showFirstTry(): void {
    const firstTry = findFirstTry(stateAtStop(store.getState()), isNew);
    if (!isEqual(firstTry, store.getState().firstTry)) store.setState({ firstTry });
  }

  function update(): void {
    record(store.getState());
    void checkAnswers(stateAtStop(store.getState()));
    showFirstTry();
  }

  update();
  if (checking.size === 0) store.setState({ triesStatus: 'read' });
  store.subscribe((state, before) => {
    const isOtherLesson = state.scenario.script !== before.scenario.script;
    if (isOtherLesson) {
      furthest.clear();
      checking = new Set();
      askedStop = null;
      sendersGoal = null;
    }
    const hasLeftTry = isOtherLesson || hasLeftOrGoneBack(stateAtStop(before), stateAtStop(state));
    if (hasLeftTry) isNew = false;
    // A choice in the lesson before must not count in this one.
    if (isOtherLesson && !state.isPreview && state.lessonHelp !== NO_LESSON_HELP)
      return store.setState({ lessonHelp: NO_LESSON_HELP });
    const isOtherStop = state.world?.director.stop !== before.world?.director.stop;
    if (
      isOtherStop ||
      (hasLeftTry && state.firstTry?.isNew) ||
      WATCHED_FIELDS.some((key) => state[key] !== before[key])
    )
      update();
  });
}

export interface QuestionResult extends LessonTask {
  /** Null for an answer whose verdict isn't known. */
  readonly isRight: boolean | null;
}

/** Returns the verdict on a try at a question, or null if it isn't known. */
export function isTryRight(first: FirstTry | undefined): boolean | null {
  if (first?.choice === undefined) return false;
  return first.right === undefined ? null : first.choice === first.right;
}

/** Returns one result for each question. A skipped question counts as wrong. */
export function questionResults(open: OpenLesson): readonly QuestionResult[] {
  const attempt = attemptAt(open);
  return lessonTasks(open.scenario.script)
    .filter(({ kind }) => kind === 'question')
    .map((task) => ({ ...task, isRight: isTryRight(tryAt(attempt, task.stop)) }));
}

/** Counts the questions that the reader has answered, right or wrong, or the goals that they have reached. */
export function countDone(open: OpenLesson, kind: LessonTask['kind']): { readonly done: number; readonly all: number } {
  const attempt = attemptAt(open);
  const tasks = lessonTasks(open.scenario.script).filter((task) => task.kind === kind);
  return { done: tasks.filter(({ stop }) => tryAt(attempt, stop)?.moves).length, all: tasks.length };
}

/** All answers must be right. Quizzes are short, so guessing could reach a lower score. */
export const isQuizPassed = (results: readonly QuestionResult[]): boolean => results.every(({ isRight }) => isRight);

/** Returns the questions whose right choice isn't recorded yet, and the goals that are neither reached nor given up. */
export function openTasks(open: OpenLesson): readonly LessonTask[] {
  const attempt = attemptAt(open);
  return lessonTasks(open.scenario.script).filter(({ kind, stop }) =>
    kind === 'goal' ? !tryAt(attempt, stop) : tryAt(attempt, stop)?.right === undefined,
  );
}
