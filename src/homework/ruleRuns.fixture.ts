// Records the arguments that rules get in real runs, and mutates the exercises' solutions.
import { parseSync } from 'vite';
import { type SyntaxNode, walk } from '../../scripts/tidy/source.ts';
import { createDrawInt } from '../cli/randomRuns/randomOptions.ts';
import { builtInScenario } from '../content/builtInScenario.ts';
import { EXERCISES } from '../content/exercises/exercises.ts';
import { withOwnRules } from '../content/exercises/ownRules.ts';
import { setUserRuleRunner } from '../engine/raft/ownRules.ts';
import { createUserRuleRunner } from '../engine/raft/userRuleRunner.ts';
import { runTrial } from '../engine/trials/trial.ts';
import type { CallRule, RuleCallResult, UserRuleId } from '../model/raft/userRule.ts';
import type { Scenario } from '../model/scenario/scenario.ts';

export interface RecordedCall {
  readonly args: readonly unknown[];
  readonly result: RuleCallResult;
}

/** Runs the scenarios with all solutions, and returns the different calls that each rule has got. */
export function recordCalls(call: CallRule, scenarios: readonly Scenario[]): (rule: UserRuleId) => RecordedCall[] {
  const seen = new Map(EXERCISES.map(({ rule }) => [rule, new Map<string, RecordedCall>()]));
  setUserRuleRunner(
    createUserRuleRunner((rule, code, args) => {
      const key = JSON.stringify(args);
      const known = seen.get(rule)?.get(key) ?? { args, result: call(rule, code, args) };
      seen.get(rule)?.set(key, known);
      return known.result;
    }),
  );
  const solutions = Object.fromEntries(EXERCISES.map(({ rule, solution }) => [rule, solution]));
  for (const scenario of scenarios)
    if (!runTrial(withOwnRules(scenario, solutions), { until: null }).ok) throw new Error(scenario.source);
  setUserRuleRunner(null);
  return (rule) => [...(seen.get(rule)?.values() ?? [])];
}

/** Returns a short run with many faults, so that its terms and indexes stay small while its logs diverge. */
export function smallRandomRun(seed: number): Scenario {
  const draw = createDrawInt(seed);
  const onOrOff = (name: string): string => `${name} ${draw(name, 0, 2) > 0 ? 'on' : 'off'}`;
  return builtInScenario(`raft 1
seed ${seed}
nodes ${seed % 4 === 0 ? draw('nodes', 1, 9) : draw('nodes', 3, 5)}
clerks 2
latency 2..${draw('latency', 5, 150)}
loss ${draw('loss', 0, 25)}%
duplicate ${draw('duplicate', 0, 20)}%
disk 0..${draw('disk', 0, 40)}
batch ${draw('batch', 1, 4)}
window ${draw('window', 1, 2)}
retry ${draw('retry', 40, 200)}
snapshot-every ${draw('snapshot', 0, 3)}
${onOrOff('noop')}
${onOrOff('conflict-hints')}
workload c1, c2 keys 1 gap 20..${draw('gap', 40, 600)} get 1 put 2 append 0 until 2500
nemesis crash, partition, pause every 50..${draw('peace', 100, 500)} until 2500
wait 2500
end
`);
}

const OPERATOR_KINDS = [
  ['<', '<=', '>', '>=', '===', '!=='],
  ['+', '-', '*', '/', '%'],
  ['&&', '||'],
];

const OTHER_NAMES = [
  ['floor', 'ceil', 'round'],
  ['min', 'max'],
  ['lastIndex', 'lastTerm'],
  ['lastLogIndex', 'lastLogTerm'],
  ['prevLogIndex', 'conflictIndex', 'leaderCommit'],
  ['electionTerm', 'term'],
  ['lastIncludedIndex', 'lastIncludedTerm'],
  ['commitIndex', 'log.lastIndex'],
  ['currentTerm', 'log.lastTerm'],
];

const OTHER_VALUES = [
  ['true', 'false'],
  ['null', 'undefined', '0'],
  ["'candidate'", "'follower'", "'leader'"],
];

const othersOf = (kinds: readonly string[][], word: string): string[] =>
  kinds.find((kind) => kind.includes(word))?.filter((other) => other !== word) ?? [];

/** Returns the texts that a mutation can put in place of a node. */
function mutateNode(node: SyntaxNode, field: string, textOf: (node: unknown) => string): string[] {
  const text = textOf(node);
  const offByOne = [`(${text} + 1)`, `(${text} - 1)`];
  if (node.type === 'BinaryExpression' || node.type === 'LogicalExpression') {
    const left = textOf(node.left);
    const right = textOf(node.right);
    const operator = String(node.operator);
    const swapped = othersOf(OPERATOR_KINDS, operator).map((other) => `((${left}) ${other} (${right}))`);
    return [...swapped, ...(OPERATOR_KINDS[1]?.includes(operator) ? [left, right] : ['true', 'false', `!(${text})`])];
  }
  if (node.type === 'UpdateExpression') return [`${textOf(node.argument)}++`, `${textOf(node.argument)} -= 2`];
  if (node.type === 'Literal') return typeof node.value === 'number' ? offByOne : othersOf(OTHER_VALUES, text);
  if (node.type === 'IfStatement') return [';'];
  if (node.type === 'Identifier' && field === 'property') return othersOf(OTHER_NAMES, text);
  if (text.startsWith('Math.m') && node.type === 'CallExpression') return (node.arguments as unknown[]).map(textOf);
  const isValue = /Identifier|MemberExpression|CallExpression/.test(node.type);
  return isValue && /^(left|right|argument|arguments|init)$/.test(field) ? offByOne : [];
}

/** Returns the code with one operator, constant, name or condition changed, in every way that is still JavaScript. */
export function listMutants(code: string): string[] {
  const parse = (body: string) => parseSync('rule.js', `function f() {${body}\n}`);
  const offset = 'function f() {'.length;
  const textOf = (node: unknown) =>
    code.slice((node as SyntaxNode).start - offset, Number((node as SyntaxNode).end) - offset);
  const mutants = new Set<string>();
  walk(parse(code).program as never, (node, _parent, field) => {
    if (node.start < offset) return;
    for (const text of mutateNode(node, field, textOf))
      mutants.add(code.slice(0, node.start - offset) + text + code.slice(Number(node.end) - offset));
  });
  return [...mutants].filter((mutant) => parse(mutant).errors.length === 0);
}
