// Which items of a list a search finds.

import { inEnglish } from '../../../translations/translate.ts';
import { searchable, wordsOf } from './searchWords.ts';

export interface SearchItem<Id extends string = string> {
  readonly id: Id;
  /** The heading that it stands under. */
  readonly group: string;
  readonly title: string;
  readonly about: string;
  /** Other words that find it. */
  readonly keywords?: string;
}

/** The items in the reader's language. Their English words find them, too. */
export function searchItems<Id extends string>(make: () => readonly SearchItem<Id>[]): SearchItem<Id>[] {
  const english = inEnglish(make).map(allWords);
  return make().map((item, i) => ({ ...item, keywords: `${item.keywords ?? ''} ${english[i]}` }));
}

const allWords = ({ id, title, group, about, keywords = '' }: SearchItem): string =>
  [id, title, group, about, keywords].join(' ');

/** The items that contain every word typed, by group. Those that have the words in their titles or ids come first. */
export function matching<Item extends SearchItem>(items: readonly Item[], typed: string): Map<string, Item[]> {
  const words = wordsOf(typed);
  const hasWords = (text: string): boolean => words.every((word) => searchable(text).includes(word));
  const byName = items.filter(({ id, title }) => hasWords(`${id} ${title}`));
  const byText = items.filter((item) => hasWords(allWords(item)));
  const groups = new Map<string, Item[]>();
  for (const item of new Set([...byName, ...byText])) groups.set(item.group, [...(groups.get(item.group) ?? []), item]);
  return groups;
}
