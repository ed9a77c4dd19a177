// Finds the line that a trace names in the user's source file, which may have changed since.
import type { CodePlace } from '../model/codePlace.ts';

/** In bytes. No student's file is larger. */
export const LARGEST_SOURCE = 2 << 20;

export const linesOfSource = (text: string): readonly string[] => text.split(/\r?\n/);

/** As in docs/trace.md: FNV-1a of the UTF-8 text, without the white space around it. */
export function lineHash(line: string): number {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(line.trim())) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash >>> 0;
}

/** The start of a Go function, with the type of its receiver and its name. */
const FUNCTION = /^func\s*(?:\(\s*(?:[^\s*()]+[\s*]+|\*)?([^\s()[]+)[^)]*\)\s*)?([^\s([]+)/;

/** The name of the function that each line is in or follows, like `Raft.Start`. */
function functionsOf(lines: readonly string[]): string[] {
  let name = '';
  return lines.map((line) => {
    const found = FUNCTION.exec(line.slice(0, 200));
    if (found) name = found.slice(1).filter(Boolean).join('.');
    return name;
  });
}

/**
 * The number that a place's line has now; null: it has changed, or the file is another one. A line that has moved is found if
 * its function has no other line with the same text.
 */
export function lineNow({ line, func, hash }: CodePlace, lines: readonly string[]): number | null {
  const functions = functionsOf(lines);
  const fits = (text: string | undefined, i: number) =>
    text !== undefined &&
    (func === '' || functions[i] === func) &&
    (hash === null || lineHash(text) === Number.parseInt(hash, 16));
  if (fits(lines[line - 1], line - 1)) return line;
  const others = hash === null ? [] : lines.flatMap((text, i) => (fits(text, i) ? [i + 1] : []));
  return others.length === 1 ? (others[0] as number) : null;
}

/** A place's line in one of the files that have its file's name. */
export interface FoundLine<Source> {
  readonly source: Source;
  /** null: no file has the line any more, and `source` is the first of them. */
  readonly line: number | null;
}

/** null: there are no files. */
export function findLine<Source extends { readonly lines: readonly string[] }>(
  place: CodePlace,
  sources: readonly Source[],
): FoundLine<Source> | null {
  const found = sources.map((source) => ({ source, line: lineNow(place, source.lines) }));
  return found.find(({ line }) => line !== null) ?? found[0] ?? null;
}

/** A line with up to `around` others on each side, inside its function and without the indentation that they share. */
export function excerpt(lines: readonly string[], line: number, around: number): { number: number; text: string }[] {
  let [first, last] = [line, line];
  while (first > Math.max(1, line - around) && !lines[first - 1]?.startsWith('func')) first--;
  while (last < Math.min(lines.length, line + around) && !/^(func.*)?}/.test(lines[last - 1] ?? '')) last++;
  const texts = lines.slice(first - 1, last).map((text) => text.replace(/^\t+/, (tabs) => '  '.repeat(tabs.length)));
  const shared = Math.min(...texts.map((text) => (text.trim() === '' ? Number.POSITIVE_INFINITY : text.search(/\S/))));
  return texts.map((text, i) => ({ number: first + i, text: text.slice(shared).trimEnd() }));
}
