// Parses and prints the setup line of a MapReduce job: `job wordcount input moby-dick splits 8 workers 3`. Options come in any
// order. A missing option has its value from DEFAULT_JOB.

import {
  DEFAULT_JOB,
  JOB_LIMITS,
  JOB_NAMES,
  type JobInput,
  type JobName,
  type JobSetup,
  type TaskSleep,
} from '../model/jobs/mapreduce.ts';
import type { ExpectedName } from './expected.ts';
import { printPercent, printRange } from './printValues.ts';
import { quoteIfNeeded } from './quote.ts';
import {
  acceptSwitch,
  errorAt,
  isAtEnd,
  peek,
  peekValue,
  type Reader,
  readOneOf,
  readOnOrOff,
  takeToken,
  takeValue,
} from './reader.ts';
import { readInteger, readPercent, readRange, readTicks } from './readValues.ts';
import { tokenAt } from './tokens.ts';

/** An option of the `job` line, with its parser and printer. */
interface JobOption {
  readonly word: string;
  readonly read: (reader: Reader) => Partial<JobSetup>;
  readonly print: (job: JobSetup) => string;
}

type JobField = Exclude<keyof JobSetup, 'name' | 'pattern' | 'code'>;

function jobOption<F extends JobField>(
  word: string,
  field: F,
  read: (reader: Reader) => JobSetup[F],
  printValue: (value: JobSetup[F]) => string,
): JobOption {
  return {
    word,
    read: (reader) => ({ [field]: read(reader) }) as Partial<JobSetup>,
    print: (job) => `${word} ${printValue(job[field])}`,
  };
}

/** The options, in printing order. */
const JOB_OPTIONS: readonly JobOption[] = [
  jobOption('input', 'input', readInput, printInput),
  jobOption('splits', 'splits', (r) => readInteger(r, 'splits', JOB_LIMITS.splits), String),
  jobOption('reduces', 'reduces', (r) => readInteger(r, 'reduces', JOB_LIMITS.reduces), String),
  jobOption('workers', 'workers', (r) => readInteger(r, 'workers', JOB_LIMITS.workers), String),
  jobOption('coordinator', 'coordinator', (r) => readOneOf(r, ['pull', 'push', 'replicated']), String),
  jobOption('backups', 'backups', readOnOrOff, (on) => (on ? 'on' : 'off')),
  jobOption('task-timeout', 'taskTimeout', (r) => readTicks(r, 'task-timeout', 1), String),
  jobOption('speed', 'speed', (r) => readInteger(r, 'speed', JOB_LIMITS.speed), String),
  jobOption('store', 'store', (r) => readRange(r, 'file-access'), printRange),
  jobOption('map-sleep', 'mapSleep', readSleep, printSleep),
  jobOption('reduce-sleep', 'reduceSleep', readSleep, printSleep),
  jobOption('exit', 'exit', (r) => readPercent(r, 'exit-chance'), printPercent),
  jobOption('lifetime', 'lifetime', (r) => readInteger(r, 'lifetime', JOB_LIMITS.lifetime), String),
];

/** The keywords that may follow a job's name. */
export const JOB_OPTION_WORDS: readonly string[] = JOB_OPTIONS.map(({ word }) => word);

/** Reads a `job` line after its first word: the job's name and options. */
export function readJob(reader: Reader): JobSetup {
  const name: JobName = readOneOf(reader, JOB_NAMES, 'job');
  let job: JobSetup = { ...DEFAULT_JOB, name };
  if (name === 'grep') job = { ...job, pattern: readText(reader, 'job-pattern', 1_000) };
  if (name === 'custom') job = { ...job, code: readText(reader, 'job-code', JOB_LIMITS.code) };
  const seen = new Set<string>();
  while (!isAtEnd(reader)) {
    const token = peek(reader);
    const found = JOB_OPTIONS.find(({ word }) => token.kind === 'word' && word === token.text);
    if (!found) return job; // a setup option may follow on the same line
    if (seen.has(found.word)) throw errorAt(reader, token, { code: 'set-twice-on-line', word: found.word });
    seen.add(found.word);
    takeToken(reader);
    job = { ...job, ...found.read(reader) };
  }
  return job;
}

/** Prints the `job` line, without options that have their default value. */
export function printJob(job: JobSetup): string {
  const argument = { grep: job.pattern, custom: job.code }[job.name as string];
  const name = argument === undefined ? job.name : `${job.name} ${quoteIfNeeded(argument)}`;
  const words = JOB_OPTIONS.flatMap(({ print }) => (print(job) === print(DEFAULT_JOB) ? [] : [print(job)]));
  return [`job ${name}`, ...words].join('  ');
}

/** Reads `moby-dick`, `notes.txt 0123456789abcdef`, `numbers 1000` or `text "a b c"`. */
function readInput(reader: Reader): JobInput {
  const first = peek(reader);
  // `Text` or `Numbers` with a capital letter is the name of an input, unless a value follows.
  const second = tokenAt(reader.source, first.offset + first.length);
  const hasValue = second.kind === 'text' || /^\d{1,15}$/.test(second.text);
  const isKeyword = first.kind === 'word' && (hasValue || peekValue(reader).text === first.text);
  if (isKeyword && first.text === 'text') {
    takeToken(reader);
    return { kind: 'text', text: readText(reader, 'job-text', JOB_LIMITS.text) };
  }
  if (isKeyword && first.text === 'numbers') {
    takeToken(reader);
    return { kind: 'numbers', count: readInteger(reader, 'numbers', JOB_LIMITS.numbers) };
  }
  const name = readText(reader, 'job-input', 100);
  const next = peek(reader);
  if (next.kind !== 'word' || !/^[0-9a-f]{16}$/i.test(next.text)) return { kind: 'named', name, digest: null };
  return { kind: 'named', name, digest: takeToken(reader).text.toLowerCase() };
}

function printInput(input: JobInput): string {
  if (input.kind === 'numbers') return `numbers ${input.count}`;
  if (input.kind === 'text') return `text ${quoteIfNeeded(input.text)}`;
  // An input called "text" or "numbers" needs quotes, or it would parse as a keyword.
  const name = /^(text|numbers)$/.test(input.name) ? `"${input.name}"` : quoteIfNeeded(input.name);
  return input.digest === null ? name : `${name} ${input.digest}`;
}

function readText(reader: Reader, what: ExpectedName, most: number): string {
  const token = takeValue(reader, what);
  if (token.text.length > most) {
    throw errorAt(reader, token, { code: 'long-job-text', most, count: token.text.length });
  }
  return token.text;
}

/** Reads `2000..5000` (every task), `10% 2000..5000` (one in ten) or `off`. */
function readSleep(reader: Reader): TaskSleep | null {
  if (acceptSwitch(reader, 'off')) return null;
  const chance = peek(reader).text.endsWith('%') ? readPercent(reader, 'sleep-chance', [1, 1000]) : 1000;
  return { chance, time: readRange(reader, 'sleep-time') };
}

function printSleep(sleep: TaskSleep | null): string {
  if (sleep === null) return 'off';
  return sleep.chance === 1000 ? printRange(sleep.time) : `${printPercent(sleep.chance)} ${printRange(sleep.time)}`;
}
