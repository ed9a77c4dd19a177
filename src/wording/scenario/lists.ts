// How messages about a scenario quote its writer's text, list keywords, and put sentences one after the other.

/** `a, b or c`. */
export function eitherOf(words: readonly string[]): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;
}

export const quoted = (word: string): string => `"${word}"`;

/** The writer's text, cut to a length that is good to read. */
export function shortened(text: string): string {
  return text.length > 40 ? `${text.slice(0, 39)}…` : text;
}

/** Whole sentences as one text. Those that are null are left out. */
export function paragraph(...sentences: readonly (string | null)[]): string {
  return sentences.filter((sentence) => sentence !== null).join(' ');
}

/** Null where nothing is near. */
export function didYouMean(meant: readonly string[]): string | null {
  return meant.length === 0 ? null : `Did you mean ${eitherOf(meant.map(quoted))}?`;
}
