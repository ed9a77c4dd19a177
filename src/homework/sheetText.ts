// Compares a grade sheet's texts with others. If Excel has saved the sheet in a code page, its characters beyond ASCII are U+FFFD.

/** The letters and punctuation that take one byte in a code page for Latin letters. */
const ONE_BYTE = /[\u00a0-\u024f\u2013-\u2026]/;

/** Whether two texts are equal, if each U+FFFD in the sheet's stands for one such character. */
export const isSameAsInSheet = (inSheet: string, text: string): boolean =>
  inSheet.length === text.length &&
  inSheet.split('').every((one, i) => one === text[i] || (one === '\ufffd' && ONE_BYTE.test(text.charAt(i))));
