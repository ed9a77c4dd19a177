// The texts that `--text` hands to a job.
import { isUtf8 } from 'node:buffer';
import { booksFor } from '../content/books/books.ts';
import { digestOf } from '../engine/mapreduce/plan.ts';
import { printable } from '../files/printable.ts';
import { JOB_LIMITS, type JobData } from '../model/mapreduce.ts';
import type { Setup } from '../model/setup.ts';
import type { ScenarioArguments } from './arguments.ts';
import { UsageError } from './program.ts';
import { type Limit, readBytes, textIn } from './readFile.ts';

const TEXT_FILE: Limit = {
  bytes: JOB_LIMITS.handedFile,
  rule: () => `A job’s text can have at most ${JOB_LIMITS.handed} bytes in UTF-8.`,
};

/** A text by its name in the scenario. `saved`: with the line ends of its file, if that is UTF-8. */
export interface JobText {
  readonly name: string;
  readonly text: string;
  readonly saved: string | null;
}

/** Throws a UsageError. */
export function readJobTexts(files: ScenarioArguments['texts']): JobText[] {
  return files.map(({ name, file }) => {
    const bytes = readBytes(file, TEXT_FILE);
    const text = textIn(file, bytes);
    if (Buffer.byteLength(text) > JOB_LIMITS.handed)
      throw new UsageError(`${printable(file)}: the file is too large. ${TEXT_FILE.rule()}`);
    return { name, text, saved: isUtf8(bytes) ? bytes.toString() : null };
  });
}

/** What a job reads: these texts, and books. A digest may stand for a file exactly as it was saved, even with mixed line ends. */
export async function dataFor(setup: Setup, texts: readonly JobText[]): Promise<JobData> {
  const digest = setup.job?.input.kind === 'named' ? setup.job.input.digest : null;
  const own = texts.map(({ name, text, saved }) => [
    name,
    digest && saved && digestOf(saved) === digest ? saved : text,
  ]);
  const books = await booksFor(setup);
  return { ...books, texts: { ...books.texts, ...Object.fromEntries(own) } };
}
