// The same scenario with no rule replaced, for comparing the two runs.
import type { Command } from '../model/command.ts';
import type { Scenario, Statement, UserCommand } from '../model/scenario.ts';

/**
 * A scenario in which every server follows the original rules. What would replace a rule restores it instead, so both runs have
 * the same steps until the rule makes a difference.
 */
export function withoutBugs(scenario: Scenario): Scenario {
  const { setup, script, userCommands } = scenario;
  return {
    ...scenario,
    setup: { ...setup, bugs: [] },
    script: script.map(restoredIn),
    userCommands: userCommands.map(byHand),
  };
}

function restored(command: Command): Command {
  if (command.type === 'bug') return { ...command, on: false };
  return command.type === 'rule' ? { ...command, code: null } : command;
}

const byHand = (hand: UserCommand): UserCommand => ({ ...hand, command: restored(hand.command) });

function restoredIn(statement: Statement): Statement {
  const { action } = statement;
  switch (action.do) {
    case 'command':
      return { ...statement, action: { ...action, command: restored(action.command) } };
    case 'repeat':
    case 'if':
      return { ...statement, action: { ...action, body: action.body.map(restoredIn) } };
    case 'choose': {
      const options = action.options.map((option) => ({ ...option, body: option.body.map(restoredIn) }));
      return { ...statement, action: { ...action, options } };
    }
    default:
      return statement;
  }
}
