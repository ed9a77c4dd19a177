// Why JavaScript that the user has written gave no result in the sandbox.
import type { Coded, NoValues } from './coded.ts';
import type { MissingInput } from './mapreduce.ts';

export type CodeFault = Coded<{
  /** The error's own words, and its class, such as `TypeError`. Null: it's a plain `Error`, or no error at all. */
  thrown: { name: string | null; said: string };
  'ends-early': NoValues;
  'too-slow': NoValues;
  'returned-function': NoValues;
  /** `NaN` or an infinity, which JSON can't carry. */
  'returned-no-number': { value: string };
}>;

/** Why a job's own map and reduce weren't run to their end. */
export type JobCodeProblem = Coded<{
  'no-input': { missing: MissingInput };
  'no-function': { name: 'map' | 'reduce' };
  /** `part` is `code` while it is being read. */
  stopped: { part: 'code' | 'map' | 'reduce'; fault: CodeFault };
  'many-pairs': { count: number; most: number };
  'much-text': { count: number; most: number };
  'no-answer': NoValues;
  /** `said` is the browser's own message. */
  'thread-failed': { said: string };
}>;

/** Whether the code can't even be read. */
export function isSyntaxError(fault: CodeFault): boolean {
  return fault.code === 'ends-early' || (fault.code === 'thrown' && fault.name === 'SyntaxError');
}
