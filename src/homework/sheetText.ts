// Compares a grade sheet's texts with others. If Excel has saved the sheet in a code page, its characters beyond ASCII are U+FFFD.

const asciiPart = (text: string): string => text.normalize().replace(/[^ -~]/g, '');

/** Compares two texts by `keyOf`. If the sheet's has unknown characters among ASCII letters, only the rest counts. */
export function isSameAsInSheet(inSheet: string, text: string, keyOf: (text: string) => string): boolean {
  const isPartlyKnown = inSheet.includes('\ufffd') && /[a-z]/i.test(inSheet);
  return isPartlyKnown ? keyOf(asciiPart(inSheet)) === keyOf(asciiPart(text)) : keyOf(inSheet) === keyOf(text);
}
