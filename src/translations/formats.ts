// Formats lists and numbers for the current language.
import { fixSpacing } from './spacing.ts';
import { currentLanguage, perLanguage } from './translate.ts';

const listFormats = perLanguage((language) => {
  // British English has no comma before "and", like our texts.
  const locale = language === 'en' ? 'en-GB' : language;
  return {
    and: new Intl.ListFormat(locale, { type: 'conjunction' }),
    or: new Intl.ListFormat(locale, { type: 'disjunction' }),
  };
});

/** Returns the texts before, between and after the items of a list (`items.length + 1` strings). */
export function listSeparators(items: readonly string[], kind: 'and' | 'or'): string[] {
  const words = [''];
  // Intl.ListFormat drops empty items, so a space replaces them.
  for (const { type, value } of listFormats()[kind].formatToParts(items.map((item) => item || ' '))) {
    if (type === 'element') words.push('');
    else words[words.length - 1] += value;
  }
  return currentLanguage() === 'en' ? words : fixSpacing(words, items);
}

const numberFormat = perLanguage((language) => new Intl.NumberFormat(language));

/** Formats a number with thousands separators. English uses a narrow no-break space (`1 318`), which is no decimal mark. */
export function countText(n: number): string {
  return currentLanguage() === 'en' ? String(n).replace(/\B(?=(\d{3})+$)/g, '\u202f') : numberFormat().format(n);
}
