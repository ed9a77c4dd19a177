// The setup line of a MapReduce job: `job wordcount input moby-dick splits 8 reduces 10 workers 3`. What follows the job's name
// are its own words, in any order; what is not said has the value of DEFAULT_JOB.

import {
  DEFAULT_JOB,
  JOB_LIMITS,
  JOB_NAMES,
  type JobInput,
  type JobName,
  type JobSetup,
  type Sleep,
} from '../model/mapreduce.ts';
import { readPercent, readRange, readTicks, readWhole } from './amounts.ts';
import { printPercent, printRange } from './printValues.ts';
import { quote } from './quote.ts';
import { isAtEnd, oneOf, peek, peekValue, problemAt, type Reader, take, takeValue } from './reader.ts';
import { tokenAt } from './tokens.ts';
import type { WantedName } from './wanted.ts';

/** One word of a job: how its value is read and how it is printed. */
interface JobWord {
  readonly word: string;
  readonly read: (reader: Reader) => Partial<JobSetup>;
  readonly print: (job: JobSetup) => string;
}

type JobField = Exclude<keyof JobSetup, 'name' | 'pattern' | 'code'>;

function jobWord<F extends JobField>(
  word: string,
  field: F,
  read: (reader: Reader) => JobSetup[F],
  printValue: (value: JobSetup[F]) => string,
): JobWord {
  return {
    word,
    read: (reader) => ({ [field]: read(reader) }) as Partial<JobSetup>,
    print: (job) => `${word} ${printValue(job[field])}`,
  };
}

const onOff = ['on', 'off'] as const;

/** In the order in which they are printed. */
const WORDS: readonly JobWord[] = [
  jobWord('input', 'input', readInput, printInput),
  jobWord('splits', 'splits', (r) => readWhole(r, 'splits', JOB_LIMITS.splits), String),
  jobWord('reduces', 'reduces', (r) => readWhole(r, 'reduces', JOB_LIMITS.reduces), String),
  jobWord('workers', 'workers', (r) => readWhole(r, 'workers', JOB_LIMITS.workers), String),
  jobWord('coordinator', 'coordinator', (r) => oneOf(r, ['pull', 'push', 'replicated']), String),
  jobWord(
    'backups',
    'backups',
    (r) => oneOf(r, onOff) === 'on',
    (on) => (on ? 'on' : 'off'),
  ),
  jobWord('task-timeout', 'taskTimeout', (r) => readTicks(r, 'task-timeout', 1), String),
  jobWord('speed', 'speed', (r) => readWhole(r, 'speed', JOB_LIMITS.speed), String),
  jobWord('store', 'store', (r) => readRange(r, 'file-access'), printRange),
  jobWord('map-sleep', 'mapSleep', readSleep, printSleep),
  jobWord('reduce-sleep', 'reduceSleep', readSleep, printSleep),
  jobWord('exit', 'exit', (r) => readPercent(r, 'exit-chance'), printPercent),
  jobWord('lifetime', 'lifetime', (r) => readWhole(r, 'lifetime', JOB_LIMITS.lifetime), String),
];

/** The words that may follow a job's name. */
export const JOB_WORDS: readonly string[] = WORDS.map(({ word }) => word);

/** Reads the rest of a `job` line after its first word: the name, and as many of the job's words as follow. */
export function readJob(reader: Reader): JobSetup {
  const name: JobName = oneOf(reader, JOB_NAMES, 'job');
  let job: JobSetup = { ...DEFAULT_JOB, name };
  if (name === 'grep') job = { ...job, pattern: readText(reader, 'job-pattern', 1_000) };
  if (name === 'custom') job = { ...job, code: readText(reader, 'job-code', JOB_LIMITS.code) };
  const seen = new Set<string>();
  while (!isAtEnd(reader)) {
    const token = peek(reader);
    const found = WORDS.find(({ word }) => token.kind === 'word' && word === token.text);
    if (!found) return job; // a word of the setup may share the line
    if (seen.has(found.word)) throw problemAt(reader, token, { code: 'set-twice-on-line', word: found.word });
    seen.add(found.word);
    take(reader);
    job = { ...job, ...found.read(reader) };
  }
  return job;
}

/** A job as its line. */
export function printJob(job: JobSetup): string {
  const argument = { grep: job.pattern, custom: job.code }[job.name as string];
  const name = argument === undefined ? job.name : `${job.name} ${quote(argument)}`;
  const words = WORDS.flatMap(({ print }) => (print(job) === print(DEFAULT_JOB) ? [] : [print(job)]));
  return [`job ${name}`, ...words].join('  ');
}

/** Reads `moby-dick`, `notes.txt 0123456789abcdef`, `numbers 1000` or `text "a b c"`. */
function readInput(reader: Reader): JobInput {
  const first = peek(reader);
  // With capitals, either word is the name of a text, unless its value follows.
  const second = tokenAt(reader.source, first.offset + first.length);
  const hasValue = second.kind === 'text' || /^\d{1,15}$/.test(second.text);
  const isKeyword = first.kind === 'word' && (hasValue || peekValue(reader).text === first.text);
  if (isKeyword && first.text === 'text') {
    take(reader);
    return { kind: 'text', text: readText(reader, 'job-text', JOB_LIMITS.text) };
  }
  if (isKeyword && first.text === 'numbers') {
    take(reader);
    return { kind: 'numbers', count: readWhole(reader, 'numbers', JOB_LIMITS.numbers) };
  }
  const name = readText(reader, 'job-input', 100);
  const next = peek(reader);
  if (next.kind !== 'word' || !/^[0-9a-f]{16}$/i.test(next.text)) return { kind: 'named', name, digest: null };
  return { kind: 'named', name, digest: take(reader).text.toLowerCase() };
}

function printInput(input: JobInput): string {
  if (input.kind === 'numbers') return `numbers ${input.count}`;
  if (input.kind === 'text') return `text ${quote(input.text)}`;
  // A name that could be taken for one of the two words stands in quotes.
  const name = /^(text|numbers)$/.test(input.name) ? `"${input.name}"` : quote(input.name);
  return input.digest === null ? name : `${name} ${input.digest}`;
}

function readText(reader: Reader, what: WantedName, most: number): string {
  const token = takeValue(reader, what);
  if (token.text.length > most) {
    throw problemAt(reader, token, { code: 'long-job-text', most, count: token.text.length });
  }
  return token.text;
}

/** Reads `2000..5000` (every task), `10% 2000..5000` (one in ten) or `off`. */
function readSleep(reader: Reader): Sleep | null {
  const token = peek(reader);
  if (token.kind === 'word' && token.text === 'off') {
    take(reader);
    return null;
  }
  const chance = token.text.endsWith('%') ? readPercent(reader, 'sleep-chance', [1, 1000]) : 1000;
  return { chance, time: readRange(reader, 'sleep-time') };
}

function printSleep(sleep: Sleep | null): string {
  if (sleep === null) return 'off';
  return sleep.chance === 1000 ? printRange(sleep.time) : `${printPercent(sleep.chance)} ${printRange(sleep.time)}`;
}
