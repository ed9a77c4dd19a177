// Scenarios in which the servers use code that the user has written.

import type { UserRuleId } from '../../model/raft/userRule.ts';
import type { Scenario, Statement } from '../../model/scenario/scenario.ts';
import { userRulesIn } from '../../model/scenario/walkScript.ts';
import { FOR_STUDENTS_LINE, isForStudents } from '../../scenario/forStudents.ts';
import { print } from '../../scenario/print.ts';
import { reparse } from '../../scenario/sourceText.ts';
import { builtInScenario } from '../builtInScenario.ts';

/** The user's code by rule. Null gives a line that keeps the paper's rule. */
export type RuleLines = Readonly<Partial<Record<UserRuleId, string | null>>>;

/** Returns the script lines that put the user's rules in place of the paper's. */
export function ruleStatements(own: RuleLines): Statement[] {
  return Object.entries(own).map(
    ([rule, code]): Statement => ({
      line: 0,
      when: null,
      action: { do: 'command', command: { type: 'rule', rule: rule as UserRuleId, code } },
    }),
  );
}

/** Adds the user's rules to the start of a scenario's script, and parses the new text to update line numbers. */
export function withOwnRules(scenario: Scenario, own: RuleLines): Scenario {
  const rules = ruleStatements(own);
  if (rules.length === 0) return scenario;
  const start = scenario.script[0]?.action.do === 'logs' ? 1 : 0;
  const read = reparse({ ...scenario, script: scenario.script.toSpliced(start, 0, ...rules) });
  if (!read.ok) throw new Error(`These rules can’t be part of a scenario: ${JSON.stringify(read.errors)}`);
  return read.scenario;
}

/** Returns the scenario with all user code replaced by the paper's rules. A lesson for students keeps its mark. */
export function withoutUserCode(scenario: Scenario): Scenario {
  if (userRulesIn(scenario).length === 0) return scenario;
  const { source: _source, ...plain } = scenario;
  const result: Scenario = JSON.parse(JSON.stringify(plain), (_, value) =>
    value?.type === 'rule' && typeof value.code === 'string' ? { ...value, code: null } : value,
  );
  return isForStudents(scenario) ? builtInScenario(`${print(result)}\n${FOR_STUDENTS_LINE}\n`) : result;
}

/** A demo of a finished Raft: the cluster survives a crash of its leader and answers correctly. */
const DEMO = `raft 1
title My own Raft

await leader
call c1 put x 1
await answered
crash leader
await leader
call c1 get x
await answered
expect answer c1 = 1
restart down
await value x=1 on servers
expect linearizable
end
`;

/** Returns a demo scenario that uses the user's rules, for sharing. */
export function ownRaftDemo(own: RuleLines): Scenario {
  return withOwnRules(builtInScenario(DEMO), own);
}
