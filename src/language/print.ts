// From scenario to text: the one way in which each thing is written. Defaults are not.
import type { Action, Scenario, Statement, UserCommand, When } from '../model/scenario.ts';
import { DEFAULT_WITHIN } from './bounds.ts';
import { printCommand } from './printCommand.ts';
import { printCondition } from './printCondition.ts';
import { joined, printAmount, printRange, printSelection } from './printValues.ts';
import { quote, quoteLine } from './quote.ts';
import { printSetup } from './setupLines.ts';
import { printFocus, printStop } from './stops.ts';

/** Longest block that is written on one line, in characters. */
const LINE_BLOCK = 90;

/** A scenario as text. An empty line stands before the script, before each caption and before what was done by hand. */
export function print(scenario: Scenario): string {
  const title = scenario.title === '' ? [] : [`title ${quoteLine(scenario.title)}`];
  const lines = ['raft 1', ...title, ...printSetup(scenario.setup)];
  scenario.script.forEach((statement, i) => {
    if (i === 0 || isText(statement.action)) lines.push('');
    lines.push(...printStatement(statement));
  });
  if (scenario.userCommands.length > 0) lines.push('', printUserCommands(scenario.userCommands));
  else lines.push('');
  return lines.join('\n');
}

/** What was done by hand: the line `by hand` and one line for each command, each with its line end. */
export function printUserCommands(userCommands: readonly UserCommand[]): string {
  return `by hand\n${userCommands.map((hand) => `${printUserCommand(hand)}\n`).join('')}`;
}

/** A command given by hand, with its place. */
export function printUserCommand({ tick, after, command }: UserCommand): string {
  return `@${tick}${after === 0 ? '' : `.${after}`} ${printCommand(command)}`;
}

function printStatement(statement: Statement): string[] {
  const { action } = statement;
  const [first, ...rest] = printAction(action) as [string, ...string[]];
  const about = 'about' in action && action.about ? [`about ${printFocus(action.about)}`] : [];
  return [...about, joined(statement.when ? printWhen(statement.when) : '', first), ...rest];
}

/** Whether the reader is told something: an empty line sets it off. */
function isText(action: Action): boolean {
  return action.do === 'note' || 'about' in action;
}

function printWhen(when: When): string {
  return when.kind === 'at' ? `@${when.tick}` : `+${when.ticks}`;
}

/** The lines of an action; the first one can follow a time. */
function printAction(action: Action): string[] {
  switch (action.do) {
    case 'command':
      return printCommand(action.command).split('\n');
    case 'await':
      return [
        joined(
          `await ${printCondition(action.condition)}`,
          action.within === DEFAULT_WITHIN ? '' : `within ${action.within}`,
        ),
      ];
    case 'expect':
      return [`expect ${printCondition(action.condition)}`];
    case 'always':
      return [`always ${printCondition(action.condition)}`];
    case 'note':
      return [`note ${quoteLine(action.text)}`];
    case 'stop':
    case 'question':
    case 'goal':
      return printStop(action);
    case 'reveal':
      return ['reveal'];
    case 'wait':
      return [`wait ${printRange(action.ticks)}`];
    case 'repeat':
      return printBlock(`repeat ${action.times}`, action.body);
    case 'if':
      return printBlock(`if ${printCondition(action.condition)}`, action.body);
    case 'choose':
      return [
        'choose {',
        ...action.options.flatMap(({ weight, body }) => printBlock(`${weight}%`, body).map((line) => `  ${line}`)),
        '}',
      ];
    case 'let':
      return [`let ${action.name} = ${action.nodes ? printSelection(action.nodes) : printAmount(action.amount ?? [])}`];
    case 'agree':
      return [
        joined(
          `agree ${quote(action.value)} on ${action.servers}`,
          action.retry ? 'retry' : '',
          action.as === null ? '' : `as ${action.as}`,
        ),
      ];
    case 'end':
      return ['end'];
  }
}

/** On one line when it is short and holds neither a block nor a caption (which would need quotes there). */
function printBlock(head: string, body: readonly Statement[]): string[] {
  const lines = body.flatMap(printStatement);
  const oneLine = `${head} { ${lines.join('; ')} }`;
  const isFlat = body.every(
    ({ action }) => action.do !== 'repeat' && action.do !== 'if' && action.do !== 'choose' && !isText(action),
  );
  const isLong = lines.length > body.length || oneLine.length > LINE_BLOCK;
  if (isFlat && !isLong) return [oneLine];
  return [`${head} {`, ...lines.map((line) => `  ${line}`), '}'];
}
