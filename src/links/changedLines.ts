// Lists the lines whose meaning has changed since each earlier engine. docs/reference/upgrading.md explains the changes.
import { withoutLinesByHand } from '../model/scenario/byHand.ts';
import type { Scenario, ScriptAction } from '../model/scenario/scenario.ts';
import { actionCommands, actionConditions, allActions } from '../model/scenario/walkScript.ts';
import { printAction } from '../scenario/print.ts';
import { printCommand } from '../scenario/printCommand.ts';
import { printCondition } from '../scenario/printCondition.ts';
import { scenarioSourceText } from '../scenario/sourceText.ts';
import { hasInexactLine } from './formerRun.ts';

/**
 * Each row has the last engine in which some lines had another meaning. `lines` matches them as they are printed, with
 * `if` before each condition. `text` judges the whole text.
 */
const CHANGED_LINES: readonly { lastEngine: number; lines: RegExp; text?: (text: string) => boolean }[] = [
  { lastEngine: 7, lines: /\b(?!leader|n\d)[a-z]\w+\.[a-z]|\banswer clerks/ },
  {
    lastEngine: 8,
    lines: /\b(vput|__proto__)\b|^if .*\b(appends once|config|owne[rd]|balanced|voters|learners|witnesses)\b/,
  },
  { lastEngine: 9, lines: /\bcommitted \S+=none/, text: hasInexactLine },
  {
    lastEngine: 10,
    lines: /^(?!if ).*\b(any|majority|minority)\b|^wait .*\.\.|^choose|\blogs agree\b/,
  },
  { lastEngine: 11, lines: /\b(new|old) leader\b/ },
];

/** Prints what can steer a run. An `expect` or `always` can't. */
function printSteeringLines(action: ScriptAction): string[] {
  if (action.do === 'expect' || action.do === 'always') return [];
  if (action.do === 'let' || action.do === 'wait' || action.do === 'choose') return printAction(action).slice(0, 1);
  const conditions = actionConditions(action).map((condition) => `if ${printCondition(condition)}`);
  return [...actionCommands(action).map(printCommand), ...conditions];
}

/** Whether a student's moves, or their lesson if it's given, have a line that meant something else in this engine. */
export function hasChangedLine(lesson: Scenario | null, moves: readonly string[], engine: number): boolean {
  const steering = [...allActions(lesson?.script ?? []).flatMap(printSteeringLines), ...moves];
  const whole = [lesson ? scenarioSourceText(withoutLinesByHand(lesson)) : 'raft 1', 'by hand', ...moves].join('\n');
  return CHANGED_LINES.filter(({ lastEngine }) => engine <= lastEngine).some(
    ({ lines, text }) => steering.some((line) => lines.test(line)) || text?.(whole),
  );
}
