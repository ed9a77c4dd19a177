// The exercises: each solution is the paper's rule, and typical mistakes are found with a message that helps.

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { bySuite, LONG, longUnless } from '../../../scripts/suites.ts';
import { demoScenarioFor } from '../../content/exercises/demos.ts';
import { EXERCISES, paperRule } from '../../content/exercises/exercises.ts';
import { firstFailedCase, formatCall, wrongAnswerText } from '../../content/exercises/failedCase.ts';
import { withOwnRules } from '../../content/exercises/ownRules.ts';
import { findLab } from '../../content/labs/labs.ts';
import type { CallRule, UserRuleId } from '../../model/raft/userRule.ts';
import { USER_RULE_IDS } from '../../model/raft/userRule.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { serversOf } from '../../model/world.ts';
import { parse } from '../../scenario/parse.ts';
import { withoutBugs } from '../../scenario/withoutBugs.ts';
import { startRuleSandbox } from '../../userCode/quickjs/startRules.ts';
import { ruleFaultLine, scriptProblemLine } from '../../wording/problemLine.ts';
import { exerciseFailureText } from '../../wording/problems/codeFault.ts';
import { setUserRuleRunner } from '../raft/ownRules.ts';
import { createUserRuleRunner } from '../raft/userRuleRunner.ts';
import { MARKING_STEPPER, simulatedSource } from '../timeline/source.ts';
import { createTimeline, seek } from '../timeline/timeline.ts';
import { firstRunDifference } from '../trials/compare.ts';
import { runTrial } from '../trials/trial.ts';

let call: CallRule;

beforeAll(async () => {
  call = await startRuleSandbox();
  setUserRuleRunner(createUserRuleRunner(call));
});
afterAll(() => setUserRuleRunner(null));

it('writes each call the way one would say it', () => {
  for (const { rule, cases } of EXERCISES) {
    for (const one of cases) {
      const call = formatCall(rule, one);
      expect(call).toMatch(/^\w+\(.*\)$/);
      expect(call).not.toMatch(/–|undefined|terms \d+(?![\d,])/);
    }
  }
});

/** Typical wrong answers for each, and the message for each. */
const WRONG: Readonly<Partial<Record<UserRuleId, readonly (readonly [code: string, message: RegExp])[]>>> = {
  electionQuorum: [
    ['return servers / 2;', /returned 2.5/],
    ['return Math.ceil(servers / 2);', /only half/],
    ['Math.floor(servers / 2) + 1;', /Is a “return” missing/],
    ['function half(n) {\n  return n >> 1;\n}\nhalf(servers) + 1;', /Is a “return” missing/],
    [
      'function half(n) {\n  return n >> 1;\n}\nif (servers > 9) {\n  return half(servers) + 1;\n}',
      /Is a “return” missing/,
    ],
    ['function electionQuorum(servers) {\n  return (servers >> 1) + 1;\n}', /Write only the lines between/],
    ['// Mine\nfunction majority(n) {\n  if (n) {\n    return (n >> 1) + 1;\n  }\n}', /Write only the lines between/],
    ['const electionQuorum = (servers) => (servers >> 1) + 1;', /Write only the lines between/],
    ['console.log(servers);', /can’t print here.*throw JSON.stringify/],
    ['throw JSON.stringify({ servers });', /\{"servers":5\}/],
  ],
  adoptTerm: [
    ['return term >= server.currentTerm;', /already/],
    ['return term === server.currentTerm + 1;', /missed terms/],
    ['return term !== server.currentTerm;', /never go back/],
    ['return term > currentTerm;', /currentTerm.*not defined/],
  ],
  grantVote: [
    ['return request.term >= server.currentTerm && server.votedFor === null;', /asks again/],
    ['return server.votedFor === null || server.votedFor === request.candidateId;', /Term 1 is over/],
    [
      'return request.term >= server.currentTerm && (server.votedFor ?? request.candidateId) === request.candidateId && request.lastLogIndex >= server.log.lastIndex;',
      /older term/,
    ],
  ],
  countVote: [
    ['return reply.voteGranted;', /no is an answer/],
    ["return server.role === 'candidate';", /was for term 1/],
    ['return reply.electionTerm === server.currentTerm;', /won already/],
  ],
  acceptAppend: [
    ['return true;', /gap/],
    ['return request.prevLogIndex <= log.lastIndex;', /from term 1 here/],
    ['return request.prevLogIndex === log.lastIndex && request.prevLogTerm === log.lastTerm;', /doesn’t matter yet/],
  ],
  findConflict: [
    ['return entries[0].index;', /after the log’s last one/],
    ['return entries[0].index <= log.lastIndex ? entries[0].index : null;', /late/],
    ['return null;', /entry 3 is from another term/],
  ],
  backUpNext: [
    ['return reply.prevLogIndex;', /entry 3 is the next/],
    ['return reply.conflictIndex;', /last one is entry 4/],
    ['return 1;', /entry 3 is the next/],
  ],
  followCommit: [
    ['return request.leaderCommit;', /only two entries/],
    ['return Math.min(request.leaderCommit, server.log.lastIndex);', /may still be replaced/],
    ['return server.log.lastIndex;', /only entry 2 so far/],
  ],
  majorityStores: [
    ['return Math.min(...stored);', /Three of five/],
    ['return [...stored].sort().reverse()[Math.floor(stored.length / 2)];', /Two of three/],
    ['return [...stored].sort((a, b) => b - a)[Math.ceil(stored.length / 2) - 1];', /only half/],
  ],
  mayCommit: [
    ['return true;', /old term/],
    ['return entryTerm <= server.currentTerm;', /old term/],
    ['return entryTerm < server.currentTerm;', /own term/],
  ],
  acceptSnapshot: [
    ['return true;', /back in time/],
    ['return snapshot.lastIncludedIndex > server.log.lastIndex;', /only two are committed/],
    ['return snapshot.lastIncludedIndex >= server.commitIndex;', /nothing new/],
  ],
  applyOnce: [
    ['return request === last;', /came before request 3/],
    ['return request < last;', /twice/],
    ['return false;', /twice/],
  ],
};

const tried = (rule: UserRuleId, code: string) => {
  const exercise = EXERCISES.find((one) => one.rule === rule);
  if (!exercise) throw new Error(rule);
  const failure = firstFailedCase(
    exercise.cases,
    exercise.cases.map(({ args }) => call(rule, code, args)),
  );
  if (!failure) return null;
  const { input, result } = failure;
  return result.ok ? wrongAnswerText(code, input, result.value) : exerciseFailureText(result.fault, result.line);
};

it('are twelve, and the other rules have code, too', () => {
  expect(EXERCISES.map(({ rule }) => rule)).toEqual(USER_RULE_IDS.slice(0, 12));
  for (const rule of USER_RULE_IDS) {
    const cases = paperRule(rule)?.cases ?? [];
    const results = cases.map(({ args }) => call(rule, paperRule(rule)?.solution ?? '', args));
    expect(firstFailedCase(cases, results)).toBeNull();
    expect(results.length).toBeGreaterThan(0);
  }
  for (const { labs } of USER_RULE_IDS.flatMap((rule) => paperRule(rule) ?? []))
    for (const id of labs) expect(findLab(id)?.id).toBe(id);
});

it('strands a follower that refuses a snapshot because it has the last entry', () => {
  const read = parse(`raft 1
nodes 3 snapshot-every 1 noop off latency 10..10 election 9000..9900
timeout n1
await leader n1
wait 100
cut n3 > n1
start n1 a
await n3.lastIndex = 1
cut n1 > n3
await n1.snapshotIndex = 1
wait 100
heal
wait 3000
expect n3.commitIndex = 1`);
  if (!read.ok) throw new Error(JSON.stringify(read));
  const catchesUp = (acceptSnapshot: string) =>
    runTrial(withOwnRules(read.scenario, { acceptSnapshot }), { until: null }).ok;
  expect(catchesUp('return snapshot.lastIncludedIndex > server.commitIndex;')).toBe(true);
  expect(catchesUp('return snapshot.lastIncludedIndex > server.log.lastIndex;')).toBe(false);
});

describe.each(EXERCISES)('$rule', ({ rule, solution, text, hints }) => {
  it('has a solution that passes its cases', () => {
    expect(tried(rule, solution)).toBeNull();
    expect(String(text).split(' ').length).toBeLessThan(40);
    expect(hints.length).toBeGreaterThan(0);
  });

  it('has a short run whose first caption says what its first picture shows', () => {
    const { world } = runTrial(demoScenarioFor(rule), { until: { tick: 0 } });
    const facts = serversOf(world).flatMap(({ id, health, raft }) =>
      health === 'down' ? `${id} is down.` : raft.role.kind === 'candidate' ? `${id} asks for votes.` : [],
    );
    expect(world.director.caption?.split(/(?<=\.) /).sort()).toEqual(facts.sort());
  });

  it('has a short run that passes with its solution, and that a typical mistake changes', () => {
    const { ok, world } = runTrial(withOwnRules(demoScenarioFor(rule), { [rule]: solution }), { until: null });
    expect([ok, world.director.ended]).toEqual([true, true]);
    expect(world.now).toBeLessThan(1500);
    const changes = ([code]: readonly [string, RegExp]) => {
      const scenario = withOwnRules(demoScenarioFor(rule), { [rule]: code });
      return firstRunDifference({ scenario, other: withoutBugs(scenario), until: world.now }) !== null;
    };
    expect(WRONG[rule]?.some(changes)).toBe(true);
  });

  it(
    'has no wrong decision with its solution, but one with a typical mistake',
    longUnless(rule === 'grantVote'),
    () => {
      const hasWrongDecision = (code: string) => {
        const scenario = withOwnRules(demoScenarioFor(rule), { [rule]: code });
        const timeline = createTimeline(simulatedSource(scenario, MARKING_STEPPER));
        seek(timeline, { tick: 1500 });
        return timeline.branch.milestones.list.some(({ kind }) => kind === 'wrong');
      };
      expect(hasWrongDecision(solution)).toBe(false);
      expect(WRONG[rule]?.some(([code]) => hasWrongDecision(code))).toBe(true);
    },
  );

  it.each(WRONG[rule] ?? [])('tells the writer of %s what is wrong', (code, message) => {
    expect(tried(rule, code)).toMatch(message);
  });
});

/** The scenario with own rules, from its beginning on. */
function withRules(id: string, rules: readonly (readonly [UserRuleId, string | null])[], seed = 1): Scenario {
  const parsed = parse(findLab(id)?.text ?? '');
  if (!parsed.ok) throw new Error(id);
  const { scenario } = parsed;
  const own = rules.map(
    ([rule, code]) =>
      ({ line: 0, when: null, action: { do: 'command', command: { type: 'rule', rule, code } } }) as const,
  );
  return { ...scenario, setup: { ...scenario.setup, seed }, script: [...own, ...scenario.script] };
}

const ALL = USER_RULE_IDS.map((rule) => [rule, paperRule(rule)?.solution ?? ''] as const);
/** As many commands, so that random choices are the same. */
const PAPER = USER_RULE_IDS.map((rule) => [rule, null] as const);

describe('all solutions together', () => {
  const allLabs = [...new Set(EXERCISES.flatMap(({ labs }) => labs))];
  for (const [cases, suite] of bySuite(allLabs, (_, i) => i === 0))
    it.each(cases)('pass %s, with the same run as the paper’s rules', suite, (id) => {
      const paper = runTrial(withRules(id, PAPER), { until: null });
      const own = runTrial(withRules(id, ALL), { until: null });
      expect(own).toMatchObject({ ok: true, failures: [], violations: [] });
      expect(own.world.now).toBe(paper.world.now);
      expect(own.world.tally).toEqual(paper.world.tally);
    });
});

it('code that fails is given up, and the run says so and goes on by the paper', () => {
  const ruleFaults: string[] = [];
  const scenario = withRules('2A/initial-election', [['grantVote', 'if (request.term > 0) oops();\nreturn true;']]);
  const { world, ok, failures } = runTrial(scenario, {
    until: null,
    onEvents: (events) => {
      for (const event of events)
        if (event.type === 'RuleFailed') ruleFaults.push(`${event.node} ${ruleFaultLine(event.fault)}`);
    },
  });
  expect(ruleFaults).toHaveLength(2); // the third one is the candidate
  expect(ruleFaults[0]).toMatch(/n\d ReferenceError: .*oops.* \(line 1\)/);
  expect(ok).toBe(false);
  expect(failures.map(({ problem }) => scriptProblemLine(problem))).toContainEqual(
    expect.stringMatching(/^Your grantVote failed/),
  );
  expect(world.director.failures).toEqual([]);
});

it('a rule that is wrong breaks what it protects', LONG, () => {
  const scenario = withRules('2C/figure-8', [
    [
      'grantVote',
      'return request.term >= server.currentTerm && (server.votedFor ?? request.candidateId) === request.candidateId;',
    ],
  ]);
  const { ok, violations } = runTrial(scenario, { until: null });
  expect(ok).toBe(false);
  expect(violations.length).toBeGreaterThan(0);
});
