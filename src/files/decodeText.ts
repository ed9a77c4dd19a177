// Bytes to text, for every file that the page or the shell reads: UTF-8, UTF-16 and Western European text from Windows, with any line end.
import type { EncodingFault, EncodingProblem } from '../model/encoding.ts';
import { fromWindows1252, isWestern } from './windows1252.ts';

// Browsers and Node both have it. It is declared here because the engine is compiled without the types of either.
declare const TextDecoder: new (
  encoding: string,
  options: { fatal: boolean; ignoreBOM: boolean },
) => { decode(bytes: Uint8Array, options?: { stream: boolean }): string };

export type Encoding = 'UTF-8' | 'UTF-16LE' | 'UTF-16BE' | 'Windows-1252';

/** The text has no byte order mark, and its lines end with a line feed alone. */
export type Decoded =
  | { readonly ok: true; readonly text: string; readonly encoding: Encoding }
  | ({ readonly ok: false } & EncodingProblem);

/**
 * Decodes a file that comes in pieces, cut anywhere. It never throws: bytes that it can't read with certainty become one character
 * each, so that different bytes stay different, and `problem` names the first such line.
 */
export interface Decoder {
  /** The next stretch of the text. It may end within a line. */
  push(bytes: Uint8Array): string;
  /** The rest of the text. */
  end(): string;
  /** What the file has turned out to be so far. */
  encoding(): Encoding;
  problem(): EncodingProblem | null;
}

/** How many bytes at the start of a file decide whether it is UTF-16. */
const SAMPLE = 1024;

/** A whole file as text, or why it is refused. */
export function decodeText(bytes: Uint8Array): Decoded {
  const decoder = startDecoding();
  const text = decoder.push(bytes) + decoder.end();
  const problem = decoder.problem();
  return problem ? { ok: false, ...problem } : { ok: true, text, encoding: decoder.encoding() };
}

/** A text whose lines end with a line feed alone. */
export function withLineFeeds(text: string): string {
  return text.replace(/\r\n?/g, '\n');
}

/**
 * Whether a line is JSON in another encoding than the rest of its file. PowerShell's `>>` appends UTF-16 to anything. Read as UTF-8, that
 * has zero bytes. The other way round, the two bytes of `":` become one rare character.
 */
export function hidesJson(line: string): boolean {
  return line.includes('"\0:') || /[\u3a22\u223a].*[\u3a22\u223a]/s.test(line);
}

/** A decoder at the start of a file. */
export function startDecoding(): Decoder {
  let head: Uint8Array = new Uint8Array(0);
  let reading: Reading | null = null;
  let problem: EncodingProblem | null = null;
  let line = 1;
  let last = ''; // the last character before line ends were changed; '' at the start

  const emit = (raw: string): string => {
    if (raw === '') return '';
    const skips = (last === '' && raw[0] === '\ufeff') || (last === '\r' && raw[0] === '\n');
    const text = withLineFeeds(skips ? raw.slice(1) : raw);
    last = raw.at(-1) as string;
    const zero = text.indexOf('\0');
    if (zero >= 0) problem ??= { line: line + countOf(text.slice(0, zero), '\n'), fault: 'zero-bytes' };
    line += countOf(text, '\n');
    return text;
  };

  const read = (bytes: Uint8Array, isLast: boolean): string => {
    const all = reading ? bytes : concatenated([head, bytes]);
    if (!reading && all.length < SAMPLE && !isLast) {
      head = new Uint8Array(all);
      return '';
    }
    reading ??= readingFor(all.subarray(0, SAMPLE));
    const { text, doubt } = reading.read(all, isLast);
    if (!doubt) return emit(text);
    const before = emit(text.slice(0, doubt.offset));
    const fault = text.includes('\0') ? 'zero-bytes' : doubt.fault;
    problem ??= { line, fault };
    return before + emit(text.slice(doubt.offset));
  };

  return {
    push: (bytes) => read(bytes, false),
    end: () => read(new Uint8Array(0), true),
    encoding: () => reading?.encoding() ?? 'UTF-8',
    problem: () => problem,
  };
}

/** One way from bytes to characters. `doubt`: the first place in `text` that may be wrong. */
interface Reading {
  read(bytes: Uint8Array, isLast: boolean): { text: string; doubt: Doubt | null };
  encoding(): Encoding;
}

interface Doubt {
  readonly offset: number;
  readonly fault: EncodingFault;
}

/** UTF-16 shows by its byte order mark, or by the zero byte that it puts beside each ASCII character. */
function readingFor(sample: Uint8Array): Reading {
  if (sample[0] === 0xff && sample[1] === 0xfe) return utf16('UTF-16LE');
  if (sample[0] === 0xfe && sample[1] === 0xff) return utf16('UTF-16BE');
  let [little, big] = [0, 0];
  // Blanks and line ends count more: in the other byte order, some common Chinese characters look like ASCII letters.
  const weight = (byte: number) => ([9, 10, 13, 32].includes(byte) ? 4 : byte > 32 && byte < 127 ? 1 : 0);
  for (let at = 0; at + 1 < sample.length; at += 2) {
    if (sample[at + 1] === 0) little += weight(sample[at] as number);
    if (sample[at] === 0) big += weight(sample[at + 1] as number);
  }
  // One stray zero byte doesn't make a file UTF-16.
  if (Math.max(little, big) * 32 <= sample.length) return utf8OrWestern();
  return utf16(little >= big ? 'UTF-16LE' : 'UTF-16BE');
}

function utf16(encoding: 'UTF-16LE' | 'UTF-16BE'): Reading {
  const lenient = new TextDecoder(encoding, { fatal: false, ignoreBOM: true });
  const strict = new TextDecoder(encoding, { fatal: true, ignoreBOM: true });
  return {
    encoding: () => encoding,
    read(bytes, isLast) {
      const text = lenient.decode(bytes, { stream: !isLast });
      try {
        strict.decode(bytes, { stream: !isLast });
        return { text, doubt: null };
      } catch {
        return { text, doubt: { offset: Math.max(0, text.indexOf('\ufffd')), fault: 'broken-utf16' } };
      }
    },
  };
}

/** Each run of bytes above 127 is judged as a whole, so the text doesn't depend on where the pieces were cut. */
function utf8OrWestern(): Reading {
  const utf8 = new TextDecoder('utf-8', { fatal: false, ignoreBOM: true });
  let held: Uint8Array[] = [];
  let hasUtf8 = false;
  let hasWestern = false;

  const readRuns = (bytes: Uint8Array) => {
    let text = '';
    let doubt: Doubt | null = null;
    for (let start = 0, end = 0; start < bytes.length; start = end) {
      const isHigh = (bytes[start] as number) > 127;
      while (end < bytes.length && (bytes[end] as number) > 127 === isHigh) end++;
      const run = bytes.subarray(start, end);
      const asUtf8 = utf8.decode(run);
      const isUtf8 = !isHigh || countOf(asUtf8, '\ufffd') === countReplacementBytes(run);
      const characters = isUtf8 ? asUtf8 : fromWindows1252(run);
      if (!isUtf8 && !isWestern(characters)) doubt ??= { offset: text.length, fault: 'other-encoding' };
      hasUtf8 ||= isHigh && isUtf8;
      hasWestern ||= !isUtf8;
      if (isHigh && hasUtf8 && hasWestern) doubt ??= { offset: text.length, fault: 'mixed' };
      text += characters;
    }
    return { text, doubt };
  };

  return {
    encoding: () => (hasWestern && !hasUtf8 ? 'Windows-1252' : 'UTF-8'),
    read(bytes, isLast) {
      const cut = isLast ? bytes.length : bytes.findLastIndex((byte) => byte < 128) + 1;
      const isWithinRun = cut === 0 && !isLast;
      const ready = isWithinRun ? new Uint8Array(0) : concatenated([...held, bytes.subarray(0, cut)]);
      if (!isWithinRun) held = [];
      held.push(new Uint8Array(bytes.subarray(cut))); // a copy: the caller may use its buffer again
      const text = utf8.decode(ready);
      if (hasWestern || text.includes('\ufffd')) return readRuns(ready);
      hasUtf8 ||= text.length < ready.length;
      return { text, doubt: null };
    },
  };
}

/** How often the bytes spell U+FFFD themselves. Any more of them in the decoded text stand for bytes that aren't UTF-8. */
function countReplacementBytes(bytes: Uint8Array): number {
  let count = 0;
  for (let at = bytes.indexOf(0xef); at >= 0; at = bytes.indexOf(0xef, at + 1)) {
    if (bytes[at + 1] === 0xbf && bytes[at + 2] === 0xbd) count++;
  }
  return count;
}

function countOf(text: string, character: string): number {
  let count = 0;
  for (let at = text.indexOf(character); at >= 0; at = text.indexOf(character, at + 1)) count++;
  return count;
}

function concatenated(pieces: readonly Uint8Array[]): Uint8Array {
  const filled = pieces.filter(({ length }) => length > 0);
  if (filled.length === 1) return filled[0] as Uint8Array;
  const all = new Uint8Array(filled.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const piece of filled) {
    all.set(piece, at);
    at += piece.length;
  }
  return all;
}
