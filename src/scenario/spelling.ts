// Converts special characters from keyboards and word processors to ASCII in keywords, numbers and symbols. Keys, values,
// captions and code are never converted.

const PLAIN: Readonly<Record<string, string>> = {
  '…': '..',
  '。': '.',
  '、': ',',
  '≤': '<=',
  '≥': '>=',
  '≠': '!=',
};

/** The distance between the full-width forms (U+FF01 to U+FF5E) and their ASCII characters. */
const FULL_WIDTH_OFFSET = 0xfee0;

/** Converts full-width forms, dashes and similar characters to ASCII, and removes invisible characters. */
export function normalizeCharacters(text: string): string {
  return text.replace(/[^ -~]/gu, (character) => {
    if (/[！-～]/.test(character)) return String.fromCharCode(character.charCodeAt(0) - FULL_WIDTH_OFFSET);
    if (/[\u2010-\u2015\u2212]/.test(character)) return '-';
    return /\p{Cf}/u.test(character) ? '' : (PLAIN[character] ?? character);
  });
}

/**
 * Normalizes characters and case: `AWAIT` becomes `await`, `Give-Up` becomes `give-up`, and `N1.CommitIndex` becomes
 * `n1.commitIndex`. A `$name` keeps its case.
 */
export function normalizeWord(word: string): string {
  if (!/[^ -@[-~]/.test(word)) return word; // fast path: most words need no change
  return normalizeCharacters(word).replace(/(?<![^.-])[A-Z][^.-]*/g, (part) =>
    /[a-z]/.test(part) ? part.charAt(0).toLowerCase() + part.slice(1) : part.toLowerCase(),
  );
}

/** What `on`, `off` and the other words for them mean. Undefined for any other word. */
export function switchValueOf(word: string): boolean | undefined {
  if (/^(on|yes|true|enabled?)$/i.test(word)) return true;
  return /^(off|no|false|disabled?)$/i.test(word) ? false : undefined;
}

/** Returns the element of `words` that equals `text`, ignoring case. */
export function findIgnoringCase<W extends string>(words: readonly W[], text: string | null): W | undefined {
  const lowerCase = text?.toLowerCase();
  return words.find((word) => word.toLowerCase() === lowerCase);
}
