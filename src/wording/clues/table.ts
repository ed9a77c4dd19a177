// The form of the tables of clues.
import { t, type Untranslated } from '../../translations/translate.ts';

/** For each code a title, and sentences: first what the recording shows, then what to check. */
export type ClueTexts<Union extends { readonly code: string }> = {
  readonly [Code in Union['code']]: {
    readonly title: Untranslated | ((facts: Extract<Union, { readonly code: Code }>) => string);
    readonly detail: (facts: Extract<Union, { readonly code: Code }>) => string;
  };
};

/** A sentence for what has happened more than once. */
export const often = (times: number): string | null => (times > 1 ? t`That happened ${times} times.` : null);
