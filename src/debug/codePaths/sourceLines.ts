// Finds a line that a trace refers to in the user's source file. The file may have changed since the recording.
import { addToFnv, FNV_START } from '../../model/base/fnv1a.ts';
import type { SourceLocation } from '../recording/sourceLocation.ts';

/** No student's source file is larger than this. */
export const MAX_SOURCE_BYTES = 2 << 20;

export const splitSourceLines = (text: string): readonly string[] => text.split(/\r?\n/);

/** The FNV-1a hash of the trimmed line in UTF-8 (docs/debug/trace.md). */
export function lineHash(line: string): number {
  return new TextEncoder().encode(line.trim()).reduce(addToFnv, FNV_START) >>> 0;
}

/** Matches the start of a Go function. Captures the receiver type and the function name. */
const FUNCTION = /^func\s*(?:\(\s*(?:[^\s*()]+[\s*]+|\*)?([^\s()[]+)[^)]*\)\s*)?([^\s([]+)/;

/** Returns, for each line, the name of the last function that starts at or above it, such as `Raft.Start`. */
function functionsOf(lines: readonly string[]): string[] {
  let name = '';
  return lines.map((line) => {
    const found = FUNCTION.exec(line.slice(0, 200));
    if (found) name = found.slice(1).filter(Boolean).join('.');
    return name;
  });
}

/**
 * Returns the current line number of a recorded location, or null if the line isn't found. A line that has moved is found only if
 * its text is unique in its function.
 */
export function currentLineNumber({ line, func, hash }: SourceLocation, lines: readonly string[]): number | null {
  const functions = functionsOf(lines);
  const fits = (text: string | undefined, i: number) =>
    text !== undefined &&
    (func === '' || functions[i] === func) &&
    (hash === null || lineHash(text) === Number.parseInt(hash, 16));
  if (fits(lines[line - 1], line - 1)) return line;
  const others = hash === null ? [] : lines.flatMap((text, i) => (fits(text, i) ? [i + 1] : []));
  return others.length === 1 ? (others[0] as number) : null;
}

/** The result of searching for a recorded line in all source files with the recorded name. */
export interface FoundLine<Source> {
  readonly source: Source;
  /** null: no file has the line any more, and `source` is the first file. */
  readonly line: number | null;
}

/** Searches the source files for a recorded line. Returns null if there are no files. */
export function locateSourceLine<Source extends { readonly lines: readonly string[] }>(
  place: SourceLocation,
  sources: readonly Source[],
): FoundLine<Source> | null {
  const found = sources.map((source) => ({ source, line: currentLineNumber(place, source.lines) }));
  return found.find(({ line }) => line !== null) ?? found[0] ?? null;
}

/** Returns a line with up to `around` lines of context on each side, from the same function, without common indentation. */
export function sourceExcerpt(
  lines: readonly string[],
  line: number,
  around: number,
): { number: number; text: string }[] {
  let [first, last] = [line, line];
  while (first > Math.max(1, line - around) && !lines[first - 1]?.startsWith('func')) first--;
  while (last < Math.min(lines.length, line + around) && !/^(func.*)?}/.test(lines[last - 1] ?? '')) last++;
  const texts = lines.slice(first - 1, last).map((text) => text.replace(/^\t+/, (tabs) => '  '.repeat(tabs.length)));
  const shared = Math.min(...texts.map((text) => (text.trim() === '' ? Number.POSITIVE_INFINITY : text.search(/\S/))));
  return texts.map((text, i) => ({ number: first + i, text: text.slice(shared).trimEnd() }));
}
