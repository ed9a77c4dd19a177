// Compresses a text for a URL: deflate with a dictionary, then base64url. Decompression stops at a size limit, because links are
// untrusted.

import { deflateSync, Inflate, strFromU8, strToU8 } from 'fflate';
import { addToFnv, FNV_START } from '../model/base/fnv1a.ts';
import { LINK_DICTIONARY } from './dictionary.ts';

/** How many compressed bytes are inflated at once. One byte can expand to about 1,000, so this limits the overshoot. */
const SLICE_BYTES = 64;

const dictionary = strToU8(LINK_DICTIONARY);

/** Compresses a text to base64url. */
export function compressText(text: string): string {
  return toBase64Url(deflateSync(strToU8(text), { level: 9, mem: 8, dictionary }));
}

/** Decompresses a text. Returns null if the input is invalid, or the text has more than `maxChars` characters. */
export function decompressText(encoded: string, maxChars: number): string | null {
  const bytes = fromBase64Url(encoded);
  if (bytes === null) return null;
  const chunks: Uint8Array[] = [];
  let size = 0;
  let isComplete = false;
  const inflate = new Inflate({ dictionary }, (chunk, final) => {
    chunks.push(chunk);
    size += chunk.length;
    isComplete = final;
  });
  try {
    for (let at = 0; at < bytes.length; at += SLICE_BYTES) {
      inflate.push(bytes.subarray(at, at + SLICE_BYTES), at + SLICE_BYTES >= bytes.length);
      if (size > 3 * maxChars) return null; // a character takes up to three bytes
    }
  } catch {
    return null;
  }
  if (!isComplete) return null;
  const text = strFromU8(concatChunks(chunks, size));
  return text.length <= maxChars ? text : null;
}

const foldHash = (hash: number): number => (hash ^ (hash >>> 24)) & 0xffffff;

/** Returns a four-character checksum that detects a truncated or changed text (FNV-1a, folded to 24 bits). */
export function linkChecksum(text: string): string {
  const folded = foldHash(strToU8(text).reduce(addToFnv, FNV_START));
  return toBase64Url(Uint8Array.of(folded >> 16, folded >> 8, folded));
}

/** Returns the longest start of the text that has this `linkChecksum`, or null. It reads the text only once. */
export function prefixWithChecksum(text: string, checksum: string): string | null {
  const wanted = fromBase64Url(checksum)?.reduce((sum, byte) => sum * 256 + byte, 0);
  const bytes = strToU8(text);
  let hash = FNV_START;
  let length = 0;
  bytes.forEach((byte, i) => {
    hash = addToFnv(hash, byte);
    if (foldHash(hash) === wanted) length = i + 1;
  });
  return length > 0 ? strFromU8(bytes.subarray(0, length)) : null;
}

function toBase64Url(bytes: Uint8Array): string {
  let binary = '';
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

function fromBase64Url(encoded: string): Uint8Array | null {
  if (!/^[\w-]*$/.test(encoded) || encoded.length % 4 === 1) return null;
  return Uint8Array.from(atob(encoded.replaceAll('-', '+').replaceAll('_', '/')), (character) =>
    character.charCodeAt(0),
  );
}

function concatChunks(chunks: readonly Uint8Array[], size: number): Uint8Array {
  const whole = new Uint8Array(size);
  let at = 0;
  for (const chunk of chunks) {
    whole.set(chunk, at);
    at += chunk.length;
  }
  return whole;
}
