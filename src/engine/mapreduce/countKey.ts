// Finds one key in a job's input and files.
import type { TextFile } from '../../model/jobs/jobFiles.ts';
import { formatRecord, parseRecords } from '../../model/jobs/jobRecords.ts';
import type { KeyInInput, KeyRecords } from '../../model/jobs/keyTrail.ts';
import { hasLineKeys, type JobPlan, type JobSetup } from '../../model/jobs/mapreduce.ts';
import { parseDocuments } from './documents.ts';
import { jobFunctionsOf, keyPatternOf } from './jobs.ts';

const SHOWN_VALUES = 12;
const FREQUENT_KEYS = 8;
const NEAREST_KEYS = 3;
/** "didn" is similar to "didn't", but "t" isn't. */
const MIN_SHARE_OF_WANTED = 1 / 3;
/** Frequent keys are chosen from about this many records, so that a book needn't be counted first. */
const SAMPLE_RECORDS = 5000;
/** The most characters of the input that are quoted before and after the key. */
const QUOTED_CHARS = 100;

/** Cuts a text after each `separator`, and leaves out the pieces without `part`. That is much faster than mapping them. */
function piecesWith(text: string, part: string, separator: string): string {
  if (part === '') return text;
  const pieces: string[] = [];
  for (let at = text.indexOf(part); at >= 0;) {
    const end = text.indexOf(separator, at) + 1 || text.length;
    pieces.push(text.slice(text.lastIndexOf(separator, at) + 1, end));
    at = text.indexOf(part, end);
  }
  return pieces.join('');
}

/** Only the records that are shown are parsed. */
export function keyInFiles(files: readonly TextFile[], key: string): KeyRecords {
  const written = formatRecord(key, '').slice(0, -1);
  const lines: string[] = [];
  for (const { text } of files)
    for (let at = text.indexOf(written); at >= 0 && at < text.length;) {
      const end = text.indexOf('\n', at) + 1 || text.length;
      const next = text[at + written.length] ?? '\n';
      if ((at === 0 || text[at - 1] === '\n') && (next === '\t' || next === '\n')) lines.push(text.slice(at, end));
      at = text.indexOf(written, end);
    }
  return {
    count: lines.length,
    values: lines
      .slice(0, SHOWN_VALUES)
      .flatMap((line) => parseRecords(line))
      .map(({ value }) => value),
    isUniform: lines.every((line) => line === lines[0]),
  };
}

/** `inputs` are the texts of the job's splits. */
export function keyInInputs(job: JobSetup, plan: JobPlan, inputs: readonly string[], key: string): KeyInInput[] {
  const functions = jobFunctionsOf(job);
  return inputs.map((input, map) => {
    const documents = parseDocuments(input, '');
    let count = plan.results?.maps[map]?.filter((record) => record.key === key).length ?? 0;
    // Every key of a built-in job is a whole line, or has no space.
    for (const { name, text } of documents)
      functions?.map(name, piecesWith(text, key, hasLineKeys(job.name) ? '\n' : ' '), (emitted) => {
        if (emitted === key) count++;
      });
    const text = documents
      .map((document) => document.text)
      .join('')
      .replace(/^\n+/, '');
    if (job.name === 'grep') return { count, ...matchesIn(text, job) };
    return { count, excerpt: excerptOf(text, key, count === 0 ? [] : offsetsOfKey(text, key, keyPatternOf(job.name))) };
  });
}

function matchesIn(text: string, job: JobSetup): Pick<KeyInInput, 'matches' | 'excerpt'> {
  let matches = 0;
  jobFunctionsOf(job)?.map('', text, () => matches++);
  return { matches, excerpt: excerptOf(text, job.pattern, matches === 0 ? [] : offsetsOfPart(text, job.pattern)) };
}

function* offsetsOfPart(text: string, part: string): Generator<number> {
  for (let at = part === '' ? -1 : text.indexOf(part); at >= 0; at = text.indexOf(part, at + part.length)) yield at;
}

/** Finds the key where `pattern` matches it whole, and so skips "the" in "other". */
function* offsetsOfKey(text: string, key: string, pattern: RegExp): Generator<number> {
  for (let at = key === '' ? -1 : text.indexOf(key); at >= 0;) {
    const [start, end] = [text.lastIndexOf('\n', at) + 1, text.indexOf('\n', at) + 1 || text.length];
    for (const match of text.slice(start, end).matchAll(pattern)) if (match[0] === key) yield start + match.index;
    at = text.indexOf(key, end);
  }
}

function excerptOf(text: string, key: string, offsets: Iterable<number>): string[] {
  const pieces: string[] = [];
  let [from, end] = [0, QUOTED_CHARS];
  for (const at of offsets) {
    if (pieces.length === 0) {
      const lead = text.slice(Math.max(0, at - QUOTED_CHARS), at);
      pieces.push(lead.length < at ? lead.replace(/^(\S*\s+|.)/u, '…') : lead);
      end = at + key.length + QUOTED_CHARS;
    } else if (at < end) pieces.push(text.slice(from, at));
    else break;
    from = at + key.length;
  }
  const rest = text.slice(from, end);
  return [...pieces, end < text.length ? rest.replace(/(\s+\S*|.?)$/u, '…') : rest];
}

/** The most frequent key comes first. The empty key, a blank line of a sort, is left out. */
export function frequentKeys(job: JobSetup, plan: JobPlan, inputs: readonly string[]): string[] {
  const counts = countKeys(job, plan, inputs, SAMPLE_RECORDS);
  return [...counts]
    .sort(([, a], [, b]) => b - a)
    .slice(0, FREQUENT_KEYS)
    .map(([key]) => key);
}

/** Counts how often the map function emits each key that isn't blank, in about the first `limit` records. */
export function countKeys(
  job: JobSetup,
  plan: JobPlan,
  inputs: readonly string[],
  limit = Number.POSITIVE_INFINITY,
): Map<string, number> {
  const counts = new Map<string, number>();
  let records = 0;
  const add = (key: string): void => {
    records++;
    if (key.trim() !== '') counts.set(key, (counts.get(key) ?? 0) + 1);
  };
  const functions = jobFunctionsOf(job);
  if (!functions) for (const { key } of plan.results?.maps.flat().slice(0, limit) ?? []) add(key);
  else
    for (const { name, text } of inputs.flatMap((input) => parseDocuments(input, '')))
      for (const line of text.split('\n')) {
        functions.map(name, line, add);
        if (records >= limit) return counts;
      }
  return counts;
}

/** Returns the keys that contain `wanted` or are a good part of it, in any case. The closest in length comes first, then the most frequent. */
export function nearestKeys(counts: ReadonlyMap<string, number>, wanted: string): string[] {
  const text = wanted.toLowerCase();
  const isSimilar = (key: string): boolean =>
    key.includes(text) || (key.length >= MIN_SHARE_OF_WANTED * text.length && text.includes(key));
  const distance = (key: string): number => Math.abs(key.length - wanted.length);
  return [...counts]
    .filter(([key]) => isSimilar(key.toLowerCase()))
    .sort(([a, countA], [b, countB]) => distance(a) - distance(b) || countB - countA)
    .slice(0, NEAREST_KEYS)
    .map(([key]) => key);
}
