// Walks a scenario: all its lines, and the commands, conditions and selectors in them.
import type { Command, Selector } from './command.ts';
import type { Action, Condition, Scenario, Statement } from './scenario.ts';

/** What all lines do, those inside blocks included, in the order of the text. */
export function actionsOf(script: readonly Statement[]): Action[] {
  return script.flatMap(({ action }) => {
    if (action.do === 'choose') return [action, ...action.options.flatMap(({ body }) => actionsOf(body))];
    return 'body' in action ? [action, ...actionsOf(action.body)] : [action];
  });
}

/** The commands of one line. Those of a goal are its solution. */
export function commandsOf(action: Action): readonly Command[] {
  if (action.do === 'goal') return action.solution.map(({ command }) => command);
  return action.do === 'command' ? [action.command] : [];
}

/** The conditions of one line, with those of a question's choices. */
export function conditionsOf(action: Action): readonly Condition[] {
  if (action.do === 'goal') return action.reach;
  if (action.do === 'question') return action.choices.flatMap(({ condition }) => condition ?? []);
  return 'condition' in action ? [action.condition] : [];
}

/** All selectors of a command, also those inside others: `any 2 followers` has two. */
export function selectorsOf(command: Command): Selector[] {
  const withInner = (selector: Selector): Selector[] =>
    'of' in selector ? [selector, ...withInner(selector.of)] : [selector];
  return outerSelectors(command).flatMap(withInner);
}

function outerSelectors(command: Command): readonly Selector[] {
  switch (command.type) {
    case 'call':
      return command.via ? [command.clerk, command.via] : [command.clerk];
    case 'workload':
      return command.clerks;
    case 'transfer':
      return [command.to];
    case 'replace':
      return [...command.nodes, ...command.by];
    case 'cut':
    case 'mend':
    case 'link':
      return [...command.from, ...command.to];
    case 'partition':
      return command.sides.flat();
    case 'drop':
    case 'duplicate':
    case 'deliver':
    case 'delay':
      return typeof command.message === 'string' ? [] : [...command.message.from, ...command.message.to];
    case 'nemesis':
    case 'switch':
    case 'change':
    case 'network':
    case 'heal':
    case 'rule':
      return [];
    default:
      return command.nodes ?? [];
  }
}

/** A command that brings code. */
export type OwnRuleCommand = Extract<Command, { type: 'rule' }> & { readonly code: string };

const isOwnRule = (command: Command): command is OwnRuleCommand => command.type === 'rule' && command.code !== null;

/** The code in a scenario, wherever it stands. */
export function ownRulesIn({
  script,
  userCommands,
}: Pick<Scenario, 'script' | 'userCommands'>): readonly OwnRuleCommand[] {
  return [...actionsOf(script).flatMap(commandsOf), ...userCommands.map(({ command }) => command)].filter(isOwnRule);
}
