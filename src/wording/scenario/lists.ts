// How messages about a scenario quote its writer's text, and suggest what was meant.

import { t } from '../../translations/translate.ts';
import { eitherOf } from '../richText.ts';

export const quoted = (word: string): string => t`"${word}"`;

/** The writer's text, cut to a length that is good to read. */
export function shortened(text: string): string {
  return text.length > 40 ? `${text.slice(0, 39)}…` : text;
}

/** Null where nothing is near. */
export function didYouMean(meant: readonly string[]): string | null {
  return meant.length === 0 ? null : t`Did you mean ${eitherOf(meant.map(quoted))}?`;
}
