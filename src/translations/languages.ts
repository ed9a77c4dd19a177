// The languages that Raft Playground speaks, and which of them a reader gets.

/** Tags of BCP 47. Each but English has a folder of catalogues beside this file (docs/translations.md). */
export const LANGUAGES = ['en', 'zh-Hans'] as const;

export type Language = (typeof LANGUAGES)[number];

/** `zh` for `zh-CN`, and for the `zh_CN.UTF-8` of a shell. */
const mainPart = (tag: string): string => tag.toLowerCase().split(/[-_.@]/)[0] ?? '';

/** The first of these wishes that we can meet, whatever its region or script. Null: none. */
export function languageFor(wishes: readonly unknown[]): Language | null {
  const parts = wishes.filter((wish) => typeof wish === 'string').map(mainPart);
  return parts.flatMap((part) => LANGUAGES.filter((language) => mainPart(language) === part))[0] ?? null;
}

/** What a language calls itself. The platform knows, so that no page has to load words of another language. */
export const nameOf = (language: Language): string =>
  new Intl.DisplayNames(language, { type: 'language' }).of(language) ?? language;
