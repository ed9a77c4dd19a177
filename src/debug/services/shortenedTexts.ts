// Compares texts that a trace may have shortened to their start, length and hash (docs/debug/trace.md).
import { addToFnv } from '../../model/base/fnv1a.ts';
import { jsonValueText } from '../importers/values.ts';

/** `length#hash`: a text's length in UTF-8 bytes and its 32-bit FNV-1a hash. Shortening a text keeps its digest. */
export type TextDigest = string;

const SHORTENED = /…(\d+#[0-9a-f]{1,8})$/;

export const EMPTY_TEXT_DIGEST: TextDigest = '0#811c9dc5';

/** Returns the digest of a trace value. A missing value counts as the empty text. */
export function textDigestOf(value: unknown): TextDigest {
  if (value === undefined || value === null) return EMPTY_TEXT_DIGEST;
  const text = jsonValueText(value);
  return SHORTENED.exec(text)?.[1] ?? digestAfterAppend(EMPTY_TEXT_DIGEST, text);
}

/** Returns the digest after appending `text`. FNV-1a hashes byte by byte, so the original text is not needed. */
export function digestAfterAppend(id: TextDigest, text: string): TextDigest {
  const [length = '', hex = ''] = id.split('#');
  const bytes = utf8(text);
  const hash = bytes.reduce(addToFnv, Number.parseInt(hex, 16));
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

/** Formats a value for display. A shortened value shows its length instead of its hash. */
export function formatTraceValue(value: unknown): string {
  return jsonValueText(value).replace(/…(\d+)#[0-9a-f]{1,8}$/, '… ($1 bytes)');
}

/** Formats a value for a small space. A shortened value shows only its length, such as `…134B`. */
export function formatTraceValueBriefly(value: unknown): string {
  const text = jsonValueText(value);
  const id = SHORTENED.exec(text)?.[1];
  return id === undefined ? text : `…${id.split('#')[0]}B`;
}

/** Returns all scalar values in a nested object. */
export function leafValues(value: unknown): unknown[] {
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(leafValues) : [value];
}
