// Compares texts of which a trace may have only the start, the length and a hash (docs/trace.md).
import { textOfValue } from '../import/values.ts';

/** A text as `length#hash`: its bytes in UTF-8, and their FNV-1a hash of 32 bits. Equal texts have equal ids, shortened or not. */
export type TextId = string;

const SHORTENED = /…(\d+#[0-9a-f]{1,8})$/;

export const EMPTY_TEXT: TextId = '0#811c9dc5';

/** Of a value in a trace. One that doesn't exist counts as empty. */
export function idOf(value: unknown): TextId {
  if (value === undefined || value === null) return EMPTY_TEXT;
  const text = textOfValue(value);
  return SHORTENED.exec(text)?.[1] ?? idAfterAppend(EMPTY_TEXT, text);
}

/** The id of a text with another one appended. The hash goes byte by byte, so the first text isn't needed. */
export function idAfterAppend(id: TextId, text: string): TextId {
  const [length = '', hex = ''] = id.split('#');
  const bytes = utf8(text);
  let hash = Number.parseInt(hex, 16);
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  return `${Number(length) + bytes.length}#${(hash >>> 0).toString(16)}`;
}

function utf8(text: string): number[] {
  const bytes: number[] = [];
  for (const letter of text) {
    const code = letter.codePointAt(0) ?? 0;
    const more = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
    bytes.push(more === 0 ? code : ((0xff80 >> more) & 0xff) | (code >> (6 * more)));
    for (let i = more - 1; i >= 0; i--) bytes.push(0x80 | ((code >> (6 * i)) & 0x3f));
  }
  return bytes;
}

/** A value for the reader: a shortened one without its hash. */
export function shownText(value: unknown): string {
  return textOfValue(value).replace(/…(\d+)#[0-9a-f]{1,8}$/, '… ($1 bytes)');
}

/** A value where there is little room. Of a shortened one, only its length tells how far a server has come: `…134B`. */
export function briefText(value: unknown): string {
  const text = textOfValue(value);
  const id = SHORTENED.exec(text)?.[1];
  return id === undefined ? text : `…${id.split('#')[0]}B`;
}

/** The plain values in a struct, at any depth. */
export function leavesOf(value: unknown): unknown[] {
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(leavesOf) : [value];
}
