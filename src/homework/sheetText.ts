// Compares a grade sheet's texts with others. If Excel has saved the sheet in a code page, only its ASCII can be read,
// and the rest proves nothing.
import { t } from '../translations/translate.ts';

/** Replaces each byte that can't be read by a space. */
export const readablePart = (text: string): string => text.replaceAll('\ufffd', ' ');

export const isReadable = (text: string): boolean => readablePart(text) === text;

/** Whether a cell may have lost letters of a text. Excel writes `?` for those that the code page lacks. */
export const mayLackLetters = (cell: string, text: string): boolean =>
  !isReadable(cell) || (cell.includes('?') && !isAscii(text));

export const isAscii = (text: string): boolean => asciiPart(text) === text;

/** Returns what would be readable of any text, in any code page. */
export const asciiPart = (text: string): string => text.normalize().replace(/[^ -~]/gu, ' ');

const asciiLetters = (text: string): string =>
  asciiPart(text)
    .toLowerCase()
    .replace(/[^a-z\d]/g, '');

/** Whether its ASCII is most of what a text says. Another script hides whole words. */
export const isLatin = (text: string): boolean => !/(?!\p{Script=Latin})\p{L}/u.test(text);

/** Whether what is readable allows a cell to be this text. In GBK, a character's second byte can look like a letter. */
export function mayBeSame(cell: string, text: string): boolean {
  const read = (written: string): string[] =>
    (isLatin(text) ? [written] : [written, written.replace(/(?<=[^ -~])[a-z]/gi, '')]).map(asciiLetters);
  return read(cell).some((letters) => read(text).includes(letters));
}

/**
 * Whether enough of a cell is readable to take it for a name: three letters, and some of each word but an initial.
 * Of a name in another script, the part that tells students apart is never readable.
 */
export const canConfirmName = (cell: string, name: string): boolean =>
  isLatin(name) &&
  asciiLetters(cell).length >= 3 &&
  cell.split(/[ ,.-]/).every((word) => word.length < 2 || asciiLetters(word) !== '');

export const saveAsUtf8Text = (): string => t`Save the sheet as “CSV UTF-8”, so that all its letters can be read.`;
