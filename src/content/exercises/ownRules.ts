// Scenarios in which the servers use code that the user has written.
import { parse } from '../../language/parse.ts';
import { readAgain } from '../../language/text.ts';
import type { OwnRules } from '../../model/ownRule.ts';
import type { Scenario, Statement } from '../../model/scenario.ts';
import { ownRulesIn } from '../../model/scriptParts.ts';

/** The scenario with the rules at the beginning of its script, as it would be read from its new text. */
export function withOwnRules(scenario: Scenario, own: OwnRules): Scenario {
  const rules = Object.entries(own).map(
    ([rule, code]): Statement => ({
      line: 0,
      when: null,
      action: { do: 'command', command: { type: 'rule', rule: rule as keyof OwnRules, code } },
    }),
  );
  if (rules.length === 0) return scenario;
  const read = readAgain({ ...scenario, script: [...rules, ...scenario.script] });
  if (!read.ok) throw new Error(`These rules can’t be part of a scenario: ${JSON.stringify(read.errors)}`);
  return read.scenario;
}

/** The scenario with the paper's rules where it has code. */
export function withoutCode(scenario: Scenario): Scenario {
  if (ownRulesIn(scenario).length === 0) return scenario;
  const { source: _source, ...plain } = scenario;
  return JSON.parse(JSON.stringify(plain), (_, value) =>
    value?.type === 'rule' && typeof value.code === 'string' ? { ...value, code: null } : value,
  );
}

/** What a finished Raft shows to others: it survives a crash of its leader, and answers correctly. */
const SHOW = `raft 1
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

/** A run of a Raft that the user has written, to be shared. */
export function ownRaft(own: OwnRules): Scenario {
  const read = parse(SHOW);
  if (!read.ok) throw new Error(JSON.stringify(read.errors));
  return withOwnRules(read.scenario, own);
}
