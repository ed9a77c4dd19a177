// Prints a scenario in its canonical text form. Default values are left out.

import { type LinesByHand, linesByHand } from '../model/scenario/byHand.ts';
import type {
  Annotation,
  ExactTime,
  Scenario,
  ScriptAction,
  Statement,
  StatementTime,
  UserCommand,
} from '../model/scenario/scenario.ts';
import { DEFAULT_AWAIT_MS } from './bounds.ts';
import { printCommand } from './printCommand.ts';
import { printCondition } from './printCondition.ts';
import { printDrawing } from './printDrawing.ts';
import { joinWords, printAmount, printRange, printSelection } from './printValues.ts';
import { quoteIfNeeded, quoteLine } from './quote.ts';
import { printVariedSetup } from './setupLines.ts';
import { printFocus, printStop } from './stops.ts';

/** A longer block is printed on several lines. */
const MAX_INLINE_BLOCK_CHARS = 90;

/** Prints a scenario, with an empty line before the script, each caption and the `by hand` section. */
export function print(scenario: Scenario): string {
  const title = scenario.title === '' ? [] : [`title ${quoteLine(scenario.title)}`];
  const lines = ['raft 1', ...title, ...printVariedSetup(scenario.setup, scenario.rows ?? [])];
  scenario.script.forEach((statement, i) => {
    if (i === 0 || isText(statement.action)) lines.push('');
    lines.push(...printStatement(statement));
  });
  const byHand = printLinesByHand(scenario);
  if (byHand.length > 0) lines.push('', 'by hand', ...byHand);
  return `${lines.join('\n')}\n`;
}

/** Prints the lines below `by hand`. */
export function printLinesByHand(lines: LinesByHand): string[] {
  return linesByHand(lines).map((line) => ('command' in line ? printUserCommand(line) : printAnnotation(line)));
}

/** Prints a user command with its time: `@400.2 crash n3`. */
export function printUserCommand(userCommand: UserCommand): string {
  return `${printExactTime(userCommand)} ${printCommand(userCommand.command)}`;
}

export function printAnnotation(annotation: Annotation): string {
  return joinWords(printExactTime(annotation), ...printAction(annotation.action));
}

export function printExactTime({ tick, after }: ExactTime): string {
  return `@${tick}${after === 0 ? '' : `.${after}`}`;
}

function printStatement(statement: Statement): string[] {
  const { action } = statement;
  const [first, ...rest] = printAction(action) as [string, ...string[]];
  const about = 'about' in action && action.about ? [`about ${printFocus(action.about)}`] : [];
  const show = 'about' in action && action.show ? [`show ${action.show.join(', ')}`] : [];
  return [...show, ...about, joinWords(statement.when ? printWhen(statement.when) : '', first), ...rest];
}

/** Whether the action shows a text to the reader. The printer puts an empty line before such an action. */
function isText(action: ScriptAction): boolean {
  return action.do === 'note' || 'about' in action;
}

function printWhen(when: StatementTime): string {
  if (when.kind === 'after') return `+${when.ticks}`;
  return when.after ? `@${when.tick}ms.${when.after}` : `@${when.tick}`;
}

/** Prints an action as lines, without its time. */
export function printAction(action: ScriptAction): string[] {
  switch (action.do) {
    case 'command':
      return printCommand(action.command).split('\n');
    case 'await':
      return [
        joinWords(
          `await ${printCondition(action.condition)}`,
          action.within === DEFAULT_AWAIT_MS ? '' : `within ${action.within}`,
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
    case 'logs':
      return [`logs ${printDrawing(action.drawing)}`];
    case 'if':
      return printBlock(`if ${printCondition(action.condition)}`, action.body);
    case 'choose':
      return [
        'choose {',
        ...action.options.flatMap(({ weight, body }) => printBlock(`${weight}%`, body).map((line) => `  ${line}`)),
        '}',
      ];
    case 'let': {
      const value = action.nodes ? printSelection(action.nodes) : printAmount(action.amount ?? []);
      return [`${action.isMeasured ? 'measure' : 'let'} ${action.name} = ${value}`];
    }
    case 'agree':
      return [
        joinWords(
          `agree ${quoteIfNeeded(action.value)} on ${action.servers}`,
          action.retry ? 'retry' : '',
          action.as === null ? '' : `as ${action.as}`,
        ),
      ];
    case 'end':
      return ['end'];
  }
}

/** Prints a block. A short block goes on one line, unless it has a nested block or a caption (which would need quotes). */
function printBlock(head: string, body: readonly Statement[]): string[] {
  const lines = body.flatMap(printStatement);
  const oneLine = `${head} { ${lines.join('; ')} }`;
  const isFlat = body.every(
    ({ action }) => action.do !== 'repeat' && action.do !== 'if' && action.do !== 'choose' && !isText(action),
  );
  const isLong = lines.length > body.length || oneLine.length > MAX_INLINE_BLOCK_CHARS;
  if (isFlat && !isLong) return [oneLine];
  return [`${head} {`, ...lines.map((line) => `  ${line}`), '}'];
}
