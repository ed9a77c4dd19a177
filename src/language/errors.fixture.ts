// For tests: the errors of a text as its writer reads them.
import { errorHint, errorText } from '../wording/scenario/errors.ts';
import { parse, type ScenarioError } from './parse.ts';

export interface WordedError {
  readonly line: number;
  readonly column: number;
  readonly length: number;
  readonly message: string;
  readonly hint?: string;
}

export function worded(error: ScenarioError): WordedError {
  const { line, column, length } = error;
  const hint = errorHint(error);
  return { line, column, length, message: errorText(error), ...(hint !== null && { hint }) };
}

export function errorsOf(text: string): WordedError[] {
  const parsed = parse(text);
  return parsed.ok ? [] : parsed.errors.map(worded);
}
