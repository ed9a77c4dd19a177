// Lists and numbers as the reader's language writes them.
import { spacedAround } from './spacing.ts';
import { currentLanguage, perLanguage } from './translate.ts';

const listFormats = perLanguage((language) => {
  // Our English has no comma before "and".
  const locale = language === 'en' ? 'en-GB' : language;
  return {
    and: new Intl.ListFormat(locale, { type: 'conjunction' }),
    or: new Intl.ListFormat(locale, { type: 'disjunction' }),
  };
});

/** The words before, between and after the items of a list: one more than there are items. */
export function listWords(items: readonly string[], kind: 'and' | 'or'): string[] {
  const words = [''];
  // Intl leaves an empty item out.
  for (const { type, value } of listFormats()[kind].formatToParts(items.map((item) => item || ' '))) {
    if (type === 'element') words.push('');
    else words[words.length - 1] += value;
  }
  return currentLanguage() === 'en' ? words : spacedAround(words, items);
}

const numberFormat = perLanguage((language) => new Intl.NumberFormat(language));

/** A number with its thousands set apart. English has thin spaces, which no reader takes for a decimal mark: `1 318`. */
export function countText(n: number): string {
  return currentLanguage() === 'en' ? String(n).replace(/\B(?=(\d{3})+$)/g, '\u2009') : numberFormat().format(n);
}
