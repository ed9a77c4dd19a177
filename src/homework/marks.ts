// Judges one student's questions and goals by a replay of the lesson.

import type { RuleCallResult, UserRuleId } from '../model/raft/userRule.ts';
import { withoutLinesByHand } from '../model/scenario/byHand.ts';
import { countStops } from '../model/scenario/director.ts';
import type { Scenario, UserCommand } from '../model/scenario/scenario.ts';
import type { StopReplay } from '../model/scenario/stopReplay.ts';
import { parseCommand } from '../scenario/parse.ts';
import { t } from '../translations/translate.ts';
import type { TrialReply } from '../wire/protocol.ts';
import type { HandInAnswer } from './handIn.ts';

/** The real time that one replay, one run of a lab test, or one check of a rule may take. */
export const REPLAY_LIMIT_MS = 20_000;

/** The page runs these in a worker, and the shell in its own thread. A string result is an error message. */
export interface GradingEngine {
  replayToStop(scenario: Scenario, stop: number, budgetMs: number): Promise<StopReplay | string>;
  trial(scenario: Scenario, budgetMs: number): Promise<TrialReply | string>;
  callRule(
    rule: UserRuleId,
    code: string,
    calls: readonly (readonly unknown[])[],
  ): Promise<readonly RuleCallResult[] | string>;
}

/** The part of the engine that a lesson's tasks need. */
export type LessonEngine = Pick<GradingEngine, 'replayToStop' | 'trial'>;

/** The work can't be judged. The message is for the lecturer. */
export class GradingError extends Error {}

/** `remark` explains a result that could surprise the lecturer. */
export interface Mark {
  readonly result: 'right' | 'wrong' | 'skipped';
  readonly remark?: string;
  /** Why the student may have seen another result. */
  readonly doubt?: string | null;
}

const markOf = (isRight: boolean): Mark => ({ result: isRight ? 'right' : 'wrong' });

export function orThrow<T extends object>(reply: T | string): T {
  if (typeof reply === 'string') throw new GradingError(reply);
  return reply;
}

export const tooSlow = (): GradingError =>
  new GradingError(t`A replay took more than ${REPLAY_LIMIT_MS / 1000} seconds, so it was stopped.`);

/** Returns the moves that the lesson's own solutions make. Throws if the lesson fails with them. */
export async function solutionMoves(engine: LessonEngine, lesson: Scenario): Promise<readonly UserCommand[]> {
  const run = orThrow(await engine.trial(withoutLinesByHand(lesson), REPLAY_LIMIT_MS));
  // An `always` that fails after the last stop, such as in a closing `wait`, changes no answer.
  const lastStop = run.stops.at(-1)?.step ?? 0;
  const failures = run.failures.filter(({ problem, step }) => problem.code !== 'always' || step <= lastStop);
  if (failures.length === 0 && run.stops.length === countStops(lesson.script)) return run.userCommands;
  throw new GradingError(
    t`The lesson doesn’t run to its end. Open it in the lesson editor, which says why. If it did in an earlier version of Raft Playground, grade it with that version.`,
  );
}

/** Reads lines such as `@400.2 crash n3`. Each is one command, so it can't add anything else to the lesson. */
function parseMoves(lines: readonly string[], { setup }: Scenario): UserCommand[] {
  return lines.map((line) => {
    const [, tick, after = '0', text = ''] = /^@(\d{1,12})(?:\.(\d{1,9}))? (.*)$/s.exec(line) ?? [];
    const read = parseCommand(text, setup);
    if (read.ok) return { tick: Number(tick), after: Number(after), command: read.command };
    throw new GradingError(t`The move “${line.slice(0, 60)}” is damaged. Ask the student to save the file again.`);
  });
}

async function replay(
  engine: LessonEngine,
  lesson: Scenario,
  stop: number,
  userCommands: readonly UserCommand[],
): Promise<StopReplay> {
  const result = orThrow(await engine.replayToStop({ ...lesson, userCommands }, stop, REPLAY_LIMIT_MS));
  if (result.kind === 'too-slow') throw tooSlow();
  return result;
}

/**
 * Returns a question's right choice, from 1, or null if no run shows it. The student's run decides, because their moves
 * in an earlier goal may have changed the answer. `solution` is the result of `solutionMoves`.
 */
export async function findRightChoice(
  engine: LessonEngine,
  lesson: Scenario,
  solution: readonly UserCommand[],
  { stop, moves }: Pick<HandInAnswer, 'stop' | 'moves'>,
): Promise<number | null> {
  const own = await replay(engine, lesson, stop, parseMoves(moves, lesson));
  const deciding = own.kind === 'answered' ? own : await replay(engine, lesson, stop, solution);
  return deciding.kind === 'answered' ? deciding.right + 1 : null;
}

/** Judges a question or a goal. `solution` is the result of `solutionMoves`. */
export async function markAnswer(
  engine: LessonEngine,
  lesson: Scenario,
  solution: readonly UserCommand[],
  kind: 'question' | 'goal',
  { stop, choice, moves }: HandInAnswer,
): Promise<Mark> {
  if (kind === 'question') {
    const right = await findRightChoice(engine, lesson, solution, { stop, moves });
    return markOf(right !== null && right === choice);
  }
  const own = await replay(engine, lesson, stop, parseMoves(moves, lesson));
  if (own.kind === 'reached') return markOf(true);
  if (own.kind !== 'not-allowed') return { result: 'wrong', remark: t`The moves don’t reach the goal.` };
  const move = moves[own.move]?.slice(0, 60) ?? '';
  return { result: 'wrong', remark: t`The goal doesn’t allow the move “${move}”.` };
}
