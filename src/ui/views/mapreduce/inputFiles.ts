// Reads a job's input from the user's files or pasted text.
import { decodeText } from '../../../files/decodeText.ts';
import { withLineFeeds } from '../../../files/lineFeeds.ts';
import { JOB_LIMITS } from '../../../model/jobs/mapreduce.ts';
import { utf8Length } from '../../../model/kv/kv.ts';
import { t } from '../../../translations/translate.ts';
import { encodingProblemText } from '../../../wording/problems/encoding.ts';
import { roundedSizeText } from '../../../wording/text/amounts.ts';
import { andList } from '../../../wording/text/richText.ts';

/** An input text that the user dropped, opened or pasted. The text is never uploaded. */
export interface UserText {
  /** The name by which a scenario refers to the text. */
  readonly name: string;
  readonly text: string;
  /** The size in UTF-8 bytes. */
  readonly bytes: number;
}

/** The scenario language's limit for a name. */
const MAX_NAME_CHARS = 60;

/** Reads the files into one text, with one document for each file, or returns an error message. */
export async function readInputFiles(files: readonly File[]): Promise<UserText | string> {
  const size = files.reduce((sum, file) => sum + file.size, 0);
  const tooLarge = (bytes: number) =>
    t`${andList(files.map(({ name }) => name))}: ${roundedSizeText(bytes)}, but at most ${roundedSizeText(JOB_LIMITS.handed)} are allowed.`;
  if (size > JOB_LIMITS.handedFile) return tooLarge(size);
  const texts: { name: string; text: string }[] = [];
  for (const file of files) {
    const decoded = decodeText(new Uint8Array(await file.arrayBuffer()));
    if (!decoded.ok) return t`${file.name}, line ${decoded.line}: ${encodingProblemText(decoded)}`;
    texts.push({ name: file.name, text: decoded.text });
  }
  const bytes = texts.reduce((sum, { text }) => sum + utf8Length(text), 0);
  if (bytes > JOB_LIMITS.handed) return tooLarge(bytes);
  return texts.length === 0 ? t`No file was chosen.` : joinDocuments(texts);
}

/** Joins several texts into one. Each starts with a form feed and its name, which is how jobs separate documents. */
export function joinDocuments(texts: readonly { readonly name: string; readonly text: string }[]): UserText {
  const [first, ...more] = texts;
  if (!first) return { name: 'nothing', text: '', bytes: 0 };
  if (more.length === 0) return ownText(first.name, first.text);
  const text = texts.map((one) => `\f${one.name.replace(/\s+/g, ' ')}\n${endedLine(one.text)}`).join('');
  return ownText(t`${first.name} and ${more.length} more [as files]`, text);
}

/** A text in which each paragraph, or each line, is a document. */
export interface DividedText {
  readonly unit: 'paragraph' | 'line';
  readonly text: string;
}

/** Makes documents such as `paragraph-1`, or `line-1` if there is one paragraph. Null if the text has documents, or just one line. */
export function divideIntoDocuments(text: string): DividedText | null {
  if (/^\f/m.test(text)) return null;
  const piecesAt = (gap: RegExp): string[] => text.split(gap).filter((piece) => piece.trim() !== '');
  const paragraphs = piecesAt(/\n\s*\n/);
  const [unit, pieces] =
    paragraphs.length > 1 ? (['paragraph', paragraphs] as const) : (['line', piecesAt(/\n/)] as const);
  if (pieces.length < 2) return null;
  // An index sorts the names as texts.
  const nameOf = (i: number): string => `${unit}-${`${i + 1}`.padStart(`${pieces.length}`.length, '0')}`;
  return { unit, text: joinDocuments(pieces.map((piece, i) => ({ name: nameOf(i), text: piece }))).text };
}

function endedLine(text: string): string {
  return text === '' || text.endsWith('\n') ? text : `${text}\n`;
}

/** Wraps pasted or typed text as a job's input. */
export function pastedText(text: string): UserText {
  return ownText(t`pasted text`, withLineFeeds(text));
}

function ownText(name: string, text: string): UserText {
  return { name: name.slice(0, MAX_NAME_CHARS), text, bytes: new TextEncoder().encode(text).length };
}
