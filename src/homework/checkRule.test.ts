// The check of an exercise fails every wrong rule and no right one, and its inputs are those of real runs.
import { describe, expect, it } from 'vitest';
import { byBreadth, LONG, longUnless } from '../../scripts/suites.ts';
import { EXERCISES, paperRule } from '../content/exercises/exercises.ts';
import { formatCall, isRightAnswer, wrongAnswerText } from '../content/exercises/failedCase.ts';
import { listInputs, listSmallInputs } from '../content/exercises/smallInputs.ts';
import type { ServerView } from '../content/exercises/smallStates.ts';
import { labScenario } from '../content/labs/labScenario.ts';
import { findLab } from '../content/labs/labs.ts';
import { createUserRuleRunner } from '../engine/raft/userRuleRunner.ts';
import type { RuleCallResult, UserRuleId } from '../model/raft/userRule.ts';
import { startRuleSandbox } from '../userCode/quickjs/startRules.ts';
import { checkRule } from './checkRule.ts';
import { listMutants, recordCalls, smallRandomRun } from './ruleRuns.fixture.ts';
import { OTHER_SAFE_RULES, RIGHT_RULES, UNFIT_RULES, WRONG_RULES } from './rules.fixture.ts';

const sandbox = await startRuleSandbox();
const runner = createUserRuleRunner(sandbox);
const engine: Parameters<typeof checkRule>[0] = { callRule: async (...request) => runner.call(...request) };

const check = (rule: UserRuleId, code: string) =>
  checkRule(engine, { rule, cases: paperRule(rule)?.cases ?? [] }, code);

async function explain(rule: UserRuleId, code: string): Promise<string> {
  const failure = await check(rule, code);
  if (typeof failure === 'string' || !failure?.result.ok) throw new Error(JSON.stringify(failure));
  return wrongAnswerText(code, failure.input, failure.result.value, failure.returnsUndefined);
}

it.each(WRONG_RULES)(
  'shows the smallest input for which a wrong $rule fails',
  async ({ rule, code, call, answers }) => {
    const failure = await check(rule, code);
    if (typeof failure === 'string' || !failure?.result.ok) throw new Error(JSON.stringify(failure));
    expect(formatCall(rule, failure.input)).toBe(call);
    expect(wrongAnswerText(code, failure.input, failure.result.value)).toContain(answers);
  },
);

it.each(OTHER_SAFE_RULES)('passes a $rule that $way', async ({ rule, code }) => {
  expect(await check(rule, code)).toBeNull();
});

it.each(UNFIT_RULES)('fails a $rule that $way', async ({ rule, code }) => {
  expect(await check(rule, code)).toMatchObject({ result: { ok: true } });
});

it('accepts no answer that gives a new vote to an older log, or counts a yes from another election', () => {
  const mayBeTrue = (rule: UserRuleId) =>
    listSmallInputs(rule)
      .filter((input) => isRightAnswer(input, true))
      .map(({ args }) => args as [ServerView, Record<string, never>]);
  const unsafeVotes = mayBeTrue('grantVote').filter(([{ currentTerm, votedFor, log }, request]) => {
    const lead = Number(request.lastLogTerm) - log.lastTerm || Number(request.lastLogIndex) - log.lastIndex;
    return request.term !== currentTerm || (votedFor ? votedFor !== request.candidateId : lead < 0);
  });
  const unsafeCounts = mayBeTrue('countVote').filter(
    ([{ role, currentTerm }, reply]) =>
      role !== 'candidate' || (reply.voteGranted && reply.electionTerm !== currentTerm),
  );
  expect([unsafeVotes, unsafeCounts]).toEqual([[], []]);
});

it('wants true or false where both are right', async () => {
  const code = `if (reply.term > reply.electionTerm && reply.term === server.currentTerm && server.role === 'candidate')
  return 1;
${paperRule('countVote')?.solution}`;
  expect(await explain('countVote', code)).toContain('should return true or false, but your code returned 1.');
});

it.each([
  ['return stored[stored.length / 2]', 'returned undefined.'],
  ['if (stored.length > 1) { return stored[0.5]; } else { return stored[0]; } // Done', 'returned undefined.'],
  ['const unused = () => 1;\nreturn stored.middle;', 'returned undefined.'],
  ['stored[2]', 'Is a “return” missing?'],
  ['if (stored.length === 1)\nreturn stored[0] // Alone', 'Is a “return” missing?'],
  ['stored.forEach((last) => { return last; });', 'Is a “return” missing?'],
])('asks for a “return” only if the code has reached none: %s', async (code, ending) => {
  expect(await explain('majorityStores', code)).toContain(ending);
});

it('shows a chosen case before a smaller input', async () => {
  expect(await check('electionQuorum', 'return 3;')).toMatchObject({ input: { args: [3] } });
});

it('calls no code right whose check was stopped, or couldn’t run', async () => {
  const { solution, cases } = EXERCISES[1]!;
  let batches = 0;
  const exercise = { rule: 'adoptTerm', cases } as const;
  expect(await checkRule(engine, exercise, solution, () => batches++ < 1)).toMatch(/stopped/);
  expect(await checkRule({ callRule: async () => 'No worker.' }, exercise, solution)).toBe('No worker.');
});

describe.each(EXERCISES)('$rule', ({ rule, solution }) => {
  it('passes its solution and rules that are written differently', longUnless(rule === 'backUpNext'), async () => {
    expect(RIGHT_RULES[rule]?.length).toBeGreaterThanOrEqual(2);
    for (const code of [solution, ...(RIGHT_RULES[rule] ?? [])]) expect(await check(rule, code), code).toBeNull();
  });
});

type Fields = Record<string, unknown>;

/** Leaves out what the exercises don't explain, and names the candidate n2 and any other server n1. */
function keyOf(args: readonly unknown[]): string {
  const candidate = (args[1] as Fields | undefined)?.candidateId;
  return JSON.stringify(args, (name, value) => {
    if (name === 'votedFor' || name === 'candidateId') return value && (value === candidate ? 'n2' : 'n1');
    if (name === 'log') return [value.lastIndex, value.lastTerm];
    if (name === 'type') return undefined;
    return value?.constructor === Object ? Object.fromEntries(Object.entries(value).sort()) : value;
  });
}

const numbersIn = (args: readonly unknown[]): number[] => (JSON.stringify(args).match(/(?<!n)\d+/g) ?? []).map(Number);

it('has only cases that can occur', LONG, () => {
  for (const { rule, cases } of EXERCISES)
    for (const { args, returns } of cases) {
      if (rule === 'majorityStores') continue; // Any list can.
      const numbers = [...new Set([1, 2, 4, ...numbersIn(args)])].filter((number) => number > 0).sort((a, b) => a - b);
      const bound = { terms: numbers.filter((number) => number <= (rule === 'adoptTerm' ? 5 : 3)), indexes: numbers };
      const key = keyOf(args);
      const listed = listInputs(rule, bound).find((input) => keyOf(input.args) === key);
      expect(listed && isRightAnswer(listed, returns), formatCall(rule, { args })).toBe(true);
    }
});

/** The rules that the mutations leave right, because no input tells them from the solution. */
const EQUIVALENT_MUTANTS: Readonly<Partial<Record<UserRuleId, number>>> = {
  // No request has a newer term. Three compare last terms that differ anyway.
  grantVote: 4,
  // No reply is for a later election, and no role comes before "candidate" in the alphabet.
  // The third goes by the voter's term.
  countVote: 3,
  // Nothing means null.
  findConflict: 1,
  // The leader's entries from prevLogIndex on don't have conflictTerm, and conflictIndex is at most prevLogIndex.
  backUpNext: 8,
  // No entry has a later term than its leader.
  mayCommit: 1,
};

describe('in lab tests and random runs', LONG, () => {
  let recorded: ReturnType<typeof recordCalls> | undefined;
  function callsOf(rule: UserRuleId) {
    recorded ??= recordCalls(sandbox, [
      ...[...new Set(EXERCISES.flatMap(({ labs }) => labs))].map((id) => labScenario(findLab(id)!, 1)),
      ...Array.from({ length: byBreadth({ sample: 300, full: 3000 }) }, (_, i) => smallRandomRun(i + 1)),
    ]);
    return recorded(rule);
  }

  function isSmall(rule: UserRuleId, args: readonly unknown[]): boolean {
    const numbers = numbersIn(args);
    if (rule === 'electionQuorum') return true;
    if (rule === 'majorityStores' && numbers.length > 5) return Math.max(...numbers) <= 1;
    // With a window, a leader probes with term 0 for an entry that it has compacted. The paper's Raft has no such
    // request.
    const { prevLogIndex, prevLogTerm } = (args[1] ?? {}) as Fields;
    return Math.max(...numbers) <= 3 && !(prevLogTerm === 0 && prevLogIndex !== 0);
  }

  it.each(EXERCISES)('every small input of $rule is among those that are checked', ({ rule }) => {
    const listed = new Set(listSmallInputs(rule).map(({ args }) => keyOf(args)));
    const small = callsOf(rule).filter(({ args }) => isSmall(rule, args));
    expect(small.length).toBeGreaterThan(5);
    expect(small.map(({ args }) => keyOf(args)).filter((key) => !listed.has(key))).toEqual([]);
  });

  /** What the engine does with an answer. It never lowers a commitIndex, and takes nothing for "no conflict". */
  function effectOf(rule: UserRuleId, args: readonly unknown[], result: RuleCallResult): unknown {
    if (!result.ok) return 'throws';
    const { value } = result;
    const [server, reply] = args as Fields[];
    // A no from the current term elects nobody, whichever election it was for.
    const isLateNo = rule === 'countVote' && !reply?.voteGranted && reply?.term !== reply?.electionTerm;
    if (isLateNo && server?.role === 'candidate' && reply?.term === server.currentTerm) return typeof value;
    if (rule !== 'followCommit' || !Number.isInteger(value) || Number(value) < 0) return value ?? null;
    return Math.max(Number(value), Number((args[0] as Fields).commitIndex));
  }

  // The runs judge a mutant without the check's inputs or answers, and their numbers go into the hundreds.
  it.each(EXERCISES)(
    'a mutant of $rule passes only if it always acts like the solution',
    async ({ rule, solution }) => {
      const mutants = listMutants(solution);
      expect(mutants.length).toBeGreaterThan(10);
      const passing: string[] = [];
      for (const mutant of mutants) if ((await check(rule, mutant)) === null) passing.push(mutant);
      for (const mutant of passing) {
        const differing = callsOf(rule).find(
          ({ args, result }) => effectOf(rule, args, sandbox(rule, mutant, args)) !== effectOf(rule, args, result),
        );
        expect(differing, mutant).toBeUndefined();
      }
      expect(passing).toHaveLength(EQUIVALENT_MUTANTS[rule] ?? 0);
    },
  );
});
