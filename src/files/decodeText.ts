// Decodes the files that the page and the shell read: by their byte order mark, and otherwise as UTF-8.
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import type { EncodingProblem } from '../model/problems/encoding.ts';
import { withLineFeeds } from './lineFeeds.ts';

// Browsers and Node both have TextDecoder. The engine is compiled without their types, so this file declares it.
interface TextDecoder {
  readonly encoding: string;
  decode(bytes: Uint8Array, options?: { stream: boolean }): string;
}
declare const TextDecoder: new (encoding: string, options?: { fatal: boolean }) => TextDecoder;

/** The decoded text (no byte order mark, LF line endings), or the encoding problem. */
export type DecodeResult = { readonly ok: true; readonly text: string } | ({ readonly ok: false } & EncodingProblem);

/** Decodes a file in chunks and never throws. Bad bytes become U+FFFD, and `problem` returns the first line with one. */
export interface Decoder {
  /** Decodes the next chunk. The returned text may end in the middle of a line. */
  push(bytes: Uint8Array): string;
  /** Ends the input and returns the remaining text. */
  end(): string;
  problem(): EncodingProblem | null;
}

/** The length of the longest byte order mark. */
const MARK_BYTES = 3;

export const encodingOf = (bytes: Uint8Array): string => getBOMEncoding(bytes) ?? 'utf-8';

/** Decodes a whole file or its start, whatever its bytes are. */
export const decodeLeniently = (bytes: Uint8Array): string =>
  withLineFeeds(new TextDecoder(encodingOf(bytes)).decode(bytes));

/** Decodes a whole file. Returns its text or the encoding problem. */
export function decodeText(bytes: Uint8Array): DecodeResult {
  const decoder = createDecoder();
  const text = decoder.push(bytes) + decoder.end();
  const problem = decoder.problem();
  return problem ? { ok: false, ...problem } : { ok: true, text };
}

export function createDecoder(): Decoder {
  let head: number[] = [];
  /** Only the strict one can tell a bad byte from a U+FFFD that the file really has. */
  let decoders: readonly [lenient: TextDecoder, strict: TextDecoder] | null = null;
  let problem: EncodingProblem | null = null;
  let line = 1;
  let isAfterCR = false;

  function read(bytes: Uint8Array, stream: boolean): string {
    if (!decoders) {
      const start = [...head, ...bytes.subarray(0, MARK_BYTES)];
      if (stream && start.length < MARK_BYTES) {
        head = start;
        return '';
      }
      const encoding = encodingOf(Uint8Array.from(start));
      decoders = [new TextDecoder(encoding), new TextDecoder(encoding, { fatal: true })];
      return read(Uint8Array.from(head), true) + read(bytes, stream);
    }
    const [lenient, strict] = decoders;
    const raw = lenient.decode(bytes, { stream });
    const text = withLineFeeds(isAfterCR && raw[0] === '\n' ? raw.slice(1) : raw);
    if (raw !== '') isAfterCR = raw.endsWith('\r');
    const lineOf = (character: string): number => line + countLineFeeds(text.slice(0, text.indexOf(character)));
    // Without this, ASCII text in UTF-16 without a mark would pass for UTF-8.
    if (text.includes('\0')) problem ??= { line: lineOf('\0'), fault: 'zero-bytes' };
    try {
      if (!problem) strict.decode(bytes, { stream });
    } catch {
      problem = { line: lineOf('\ufffd'), fault: strict.encoding === 'utf-8' ? 'other-encoding' : 'broken-utf16' };
    }
    line += countLineFeeds(text);
    return text;
  }

  return { push: (bytes) => read(bytes, true), end: () => read(new Uint8Array(0), false), problem: () => problem };
}

function countLineFeeds(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++;
  return count;
}
