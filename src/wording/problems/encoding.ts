// Error messages for files with a wrong text encoding.
import type { EncodingFault, EncodingProblem } from '../../model/problems/encoding.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';

const TEXTS: Readonly<Record<EncodingFault, Untranslated>> = {
  'other-encoding': later`This line isn’t UTF-8. The file has another encoding, such as Windows-1252 or GBK. Save the file as UTF-8.`,
  'broken-utf16': later`The file’s encoding is UTF-16, but this line has half a character. Save the file as UTF-8.`,
  'zero-bytes': later`This line has zero bytes. The file isn’t plain text, or its encoding is UTF-16 without a byte order mark. Save the file as plain text in UTF-8.`,
};

/** The message has no file name or line number. The caller adds them. */
export function encodingProblemText({ fault }: EncodingProblem): string {
  return t(TEXTS[fault]);
}
