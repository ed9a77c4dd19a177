// Reads the files named on the command line. Each problem becomes a UsageError that names the file.

import { closeSync, openSync, readSync, type Stats, statSync } from 'node:fs';
import { findExamples } from '../../faq/scriptExamples.ts';
import { decodeText } from '../../files/decodeText.ts';
import { withLineFeeds } from '../../files/lineFeeds.ts';
import { printable, printableLines } from '../../files/printable.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { SCENARIO_LIMITS } from '../../model/scenario/setup.ts';
import { SYNTAX_LIMITS } from '../../scenario/bounds.ts';
import { parse } from '../../scenario/parse.ts';
import { t } from '../../translations/translate.ts';
import { encodingProblemText } from '../../wording/problems/encoding.ts';
import { adviceOn, correctionText } from '../../wording/scenario/advice.ts';
import { sentences, withFullStop } from '../../wording/text/richText.ts';
import { UsageError } from './program.ts';

/** The largest allowed file size, and the sentence that tells the user about the limit. */
export interface FileSizeLimit {
  readonly bytes: number;
  readonly rule: () => string;
}

export const SCENARIO_FILE_LIMIT: FileSizeLimit = {
  bytes: SYNTAX_LIMITS.fileBytes,
  rule: () => t`A scenario can have at most ${SCENARIO_LIMITS.text} characters.`,
};

/** Reads at most this many bytes of a file, or of standard input for `-`. Throws Node's errors. */
export function readFileStart(name: string, bytes: number): Buffer {
  const buffer = Buffer.allocUnsafe(bytes);
  const file = name === '-' ? 0 : openSync(name, 'r');
  let size = 0;
  try {
    for (let read = 1; read > 0 && size < bytes; size += read) read = readSome(file, buffer.subarray(size));
  } finally {
    if (file !== 0) closeSync(file);
  }
  return buffer.subarray(0, size);
}

/** Reads a file, or standard input for `-`, up to the size limit. `missingFileHint` is added to the error for a missing file. */
export function readFileBytes(name: string, limit: FileSizeLimit, missingFileHint: () => string = () => ''): Buffer {
  let bytes: Buffer;
  try {
    bytes = readFileStart(name, limit.bytes + 1);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const isMissing = code === 'ENOENT' || code === 'ENOTDIR' || code === 'ENAMETOOLONG';
    const why = code === 'EISDIR' ? t`this is a folder. Name a file.` : t`the file can’t be read (${String(code)}).`;
    throw new UsageError(`${printable(name)}: ${isMissing ? t`there is no such file.` + missingFileHint() : why}`);
  }
  if (bytes.length > limit.bytes)
    throw new UsageError(`${printable(name)}: ${sentences(t`the file is too large.`, limit.rule())}`);
  return bytes;
}

/** Reads once, and waits if standard input has no data yet. Windows reports the end of a pipe as an error. */
function readSome(file: number, into: Buffer): number {
  for (;;) {
    try {
      return readSync(file, into);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EOF') return 0;
      if (code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }
  }
}

export function decodeFileText(name: string, bytes: Uint8Array): string {
  const decoded = decodeText(bytes);
  if (!decoded.ok) throw new UsageError(`${printable(name)}:${decoded.line}: ${encodingProblemText(decoded)}`);
  return decoded.text;
}

export function readFileText(name: string, limit: FileSizeLimit, missingFileHint?: () => string): string {
  return decodeFileText(name, readFileBytes(name, limit, missingFileHint));
}

/** Parses a scenario. Throws a UsageError that lists all errors with file name, line and column. */
export function parseScenarioFile(name: string, text: string): Scenario {
  const parsed = parse(text);
  if (parsed.ok) return parsed.scenario;
  const errors = adviceOn(withLineFeeds(text), parsed.errors, findExamples).map(({ error, message, correction }) => {
    const isSaid = error.code === 'no-header' || ('meant' in error && Boolean(error.meant?.length));
    const remedy = correction && !isSaid ? withFullStop(correctionText(correction)) : null;
    return `${printable(name)}:${error.line}:${error.column}: ${sentences(message, remedy)}`;
  });
  throw new UsageError(printableLines(errors.join('\n')));
}

/** Returns null for a path that doesn't exist or can't be reached. */
export function statsOf(path: string): Stats | null {
  try {
    return statSync(path);
  } catch {
    return null;
  }
}

export const isFolder = (path: string): boolean => statsOf(path)?.isDirectory() === true;
