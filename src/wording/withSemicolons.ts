// A list whose items have commas of their own.
import { t } from '../translations/translate.ts';

/** `a; b; c`, with the semicolons of the reader's language. */
export function withSemicolons([first = '', ...rest]: readonly string[]): string {
  return rest.reduce((before, item) => t`${before}; ${item}`, first);
}
