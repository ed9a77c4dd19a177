// Tells a learner which input of an exercise their code gets wrong.
import type { RuleCallResult, UserRuleId } from '../../model/raft/userRule.ts';
import { t } from '../../translations/translate.ts';
import type { ExerciseCase } from './cases.ts';

/** An input for which the learner's code failed, or returned a wrong result. */
export interface FailedCase {
  readonly input: ExerciseCase;
  readonly result: RuleCallResult;
  /** Whether the result is undefined although the code has reached a `return`. */
  readonly returnsUndefined?: boolean;
}

export function isRightAnswer({ returns }: ExerciseCase, value: unknown): boolean {
  if (returns === 'either') return typeof value === 'boolean';
  if (typeof returns !== 'object' || returns === null) return (value ?? null) === returns;
  return Number.isInteger(value) && Number(value) >= returns.min && Number(value) <= returns.max;
}

/** Returns the first input that the code fails, or null if all pass. `results` are in the order of the inputs. */
export function firstFailedCase(
  inputs: readonly ExerciseCase[],
  results: readonly RuleCallResult[],
): FailedCase | null {
  for (const [i, input] of inputs.entries()) {
    const result = results[i];
    if (result && !(result.ok && isRightAnswer(input, result.value))) return { input, result };
  }
  return null;
}

function rightAnswerText({ returns }: ExerciseCase): string {
  if (returns === 'either') return t`true or false`;
  if (typeof returns !== 'object' || returns === null) return JSON.stringify(returns);
  const { min, max } = returns;
  return min === max ? `${min}` : t`an index from ${min} to ${max}`;
}

/** Whether the code's first function is never called, as when a whole function is pasted. */
function hasUncalledFunction(code: string): boolean {
  const bare = code.replace(/\/\/.*/g, '');
  const declared = /\bfunction\s+(\w+)|\b(\w+)\s*=\s*(?:function\b|(?:\([^()]*\)|\w+)\s*=>)/.exec(bare);
  const name = declared?.[1] ?? declared?.[2];
  return bare.split(/\W+/).filter((word) => word === name).length === 1;
}

/** Says what the code should have returned in place of `value`, and why. */
export function wrongAnswerText(code: string, input: ExerciseCase, value: unknown, returnsUndefined = false): string {
  const lacksReturn = value === undefined && !returnsUndefined;
  if (lacksReturn && hasUncalledFunction(code))
    return t`Your code declares a function, but never calls it. Write only the lines between the function’s braces.`;
  const reason = t(input.why);
  const right = rightAnswerText(input);
  return lacksReturn
    ? t`${reason} It should return ${right}, but your code returned nothing. Is a “return” missing?`
    : t`${reason} It should return ${right}, but your code returned ${truncate(JSON.stringify(value) ?? 'undefined')}.`;
}

const truncate = (text: string) => (text.length > 60 ? `${text.slice(0, 59)}…` : text);

/** Writes a call of the rule, much like JavaScript. */
export const formatCall = (rule: UserRuleId, { args }: Pick<ExerciseCase, 'args'>): string =>
  `${rule}(${args.map(formatArgument).join(', ')})`;

function formatLog(base: number, [baseTerm, ...terms]: readonly number[]): string {
  const list = terms.join(', ');
  if (base > 0) {
    const snapshot = t`a log with a snapshot up to entry ${base} of term ${baseTerm ?? 0}`;
    if (terms.length === 0) return snapshot;
    return terms.length === 1
      ? t`${snapshot} and then an entry of term ${list}`
      : t`${snapshot} and then entries of terms ${list}`;
  }
  if (terms.length === 0) return t`an empty log`;
  return terms.length === 1 ? t`a log with an entry of term ${list}` : t`a log with entries of terms ${list}`;
}

/** Formats an argument for the learner, without the fields that only the sandbox needs. */
function formatArgument(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatArgument).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if ('base' in value && 'terms' in value) return formatLog(value.base as number, value.terms as number[]);
  return `{ ${Object.entries(value)
    .map(([name, one]) => `${name}: ${formatArgument(one)}`)
    .join(', ')} }`;
}
