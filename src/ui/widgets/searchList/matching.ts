// Which items of a list a search finds.

export interface SearchItem<Id extends string = string> {
  readonly id: Id;
  /** The heading that it stands under. */
  readonly group: string;
  readonly title: string;
  readonly about: string;
  /** Other words that find it. */
  readonly keywords?: string;
}

/** The items that contain every word typed, by group. Those that have the words in their titles or ids come first. */
export function matching<Item extends SearchItem>(items: readonly Item[], typed: string): Map<string, Item[]> {
  const plain = (text: string): string => text.toLowerCase().replaceAll('’', "'");
  const words = plain(typed).split(/\s+/).filter(Boolean);
  const hasWords = (...texts: readonly string[]): boolean =>
    words.every((word) => plain(texts.join(' ')).includes(word));
  const byName = items.filter(({ id, title }) => hasWords(id, title));
  const byText = items.filter(({ id, title, group, about, keywords = '' }) =>
    hasWords(id, title, group, about, keywords),
  );
  const groups = new Map<string, Item[]>();
  for (const item of new Set([...byName, ...byText])) groups.set(item.group, [...(groups.get(item.group) ?? []), item]);
  return groups;
}
