// Walks a scenario's script to collect its actions, commands, conditions and selectors.
import type { Command, Selector } from './command.ts';
import type { Condition, Quantity, Scenario, ScriptAction, Statement } from './scenario.ts';

/** Returns all statements, including nested ones, in the order of the text. */
function allStatements(script: readonly Statement[]): Statement[] {
  return script.flatMap((statement) => {
    const { action } = statement;
    if (action.do === 'choose') return [statement, ...action.options.flatMap(({ body }) => allStatements(body))];
    return 'body' in action ? [statement, ...allStatements(action.body)] : [statement];
  });
}

/** Returns the statements that follow an `end` in its block, and so can never run. */
export function statementsBelowEnd(script: readonly Statement[]): Statement[] {
  const blocks = allActions(script).flatMap((action) => {
    if (action.do === 'choose') return action.options.map(({ body }) => body);
    return 'body' in action ? [action.body] : [];
  });
  return [script, ...blocks].flatMap((block) => {
    const end = block.findIndex(({ action }) => action.do === 'end');
    return end < 0 ? [] : block.slice(end + 1).filter(({ action }) => action.do !== 'end');
  });
}

/** A measurement asks for the same script's actions in each of its runs. */
const actionsCache = new WeakMap<readonly Statement[], readonly ScriptAction[]>();

export function allActions(script: readonly Statement[]): readonly ScriptAction[] {
  const actions = actionsCache.get(script) ?? allStatements(script).map(({ action }) => action);
  actionsCache.set(script, actions);
  return actions;
}

/** Returns the numbers of the lines on which a statement begins. */
export const statementLines = (script: readonly Statement[]): ReadonlySet<number> =>
  new Set(allStatements(script).flatMap(({ line }) => (line > 0 ? line : [])));

/** The page asks for the current line's actions in every frame. */
const linesCache = new WeakMap<readonly Statement[], Map<number, readonly ScriptAction[]>>();

/** Returns the actions of the statements that begin on a line. */
export function actionsAtLine(script: readonly Statement[], line: number): readonly ScriptAction[] {
  const lines = linesCache.get(script) ?? new Map<number, readonly ScriptAction[]>();
  const actions = lines.get(line) ?? allStatements(script).flatMap((one) => (one.line === line ? one.action : []));
  linesCache.set(script, lines.set(line, actions));
  return actions;
}

/** Returns the commands of one action. For a goal, returns its solution. */
export function actionCommands(action: ScriptAction): readonly Command[] {
  if (action.do === 'goal') return action.solution.map(({ command }) => command);
  return action.do === 'command' ? [action.command] : [];
}

/** Returns the conditions of one action, including those of a question's choices. */
export function actionConditions(action: ScriptAction): readonly Condition[] {
  if (action.do === 'goal') return action.reach;
  if (action.do === 'question') return action.choices.flatMap(({ condition }) => condition ?? []);
  return 'condition' in action ? [action.condition] : [];
}

/** Returns the quantities that a condition compares, also below a `not`. */
export function conditionQuantities(condition: Condition): Quantity[] {
  if (condition.kind === 'not') return conditionQuantities(condition.condition);
  return condition.kind === 'amounts' ? [...condition.left, ...condition.right].map(({ quantity }) => quantity) : [];
}

/** Returns all selectors of a command, including nested ones: `any 2 followers` has two. */
export function selectorsOf(command: Command): Selector[] {
  const withInner = (selector: Selector): Selector[] =>
    'of' in selector ? [selector, ...withInner(selector.of)] : [selector];
  return outerSelectors(command).flatMap(withInner);
}

function outerSelectors(command: Command): readonly Selector[] {
  switch (command.type) {
    case 'call':
      return [command.clerk, command.via ?? command.first ?? []].flat();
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

/** A `rule` command that contains a user's code. */
export type UserRuleCommand = Extract<Command, { type: 'rule' }> & { readonly code: string };

const isUserRule = (command: Command): command is UserRuleCommand => command.type === 'rule' && command.code !== null;

/** Returns all commands with a user's code, from the script and the user commands. */
export function userRulesIn({
  script,
  userCommands,
}: Pick<Scenario, 'script' | 'userCommands'>): readonly UserRuleCommand[] {
  return [...allActions(script).flatMap(actionCommands), ...userCommands.map(({ command }) => command)].filter(
    isUserRule,
  );
}

/** Whether a syntax tree has a selector or condition of this kind. */
export function mentions(tree: unknown, kind: string): boolean {
  if (typeof tree !== 'object' || tree === null) return false;
  return (tree as { kind?: string }).kind === kind || Object.values(tree).some((part) => mentions(part, kind));
}
