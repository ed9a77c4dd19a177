// The values of the MapReduce job form: validates them and turns them into a scenario.

import {
  DEFAULT_JOB,
  JOB_LIMITS,
  type JobInput,
  type JobName,
  type JobSetup,
  type TaskSizes,
} from '../../../model/jobs/mapreduce.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { defaultSetupFor, SETUP_OPTIONS } from '../../../model/scenario/setup.ts';
import { t, verbatim } from '../../../translations/translate.ts';
import { jobTitle } from '../../../wording/jobs/jobTitle.ts';
import { roundedSizeText } from '../../../wording/text/amounts.ts';
import { andList, plural } from '../../../wording/text/richText.ts';
import { clamp } from '../../figures/geometry.ts';
import { type DividedText, divideIntoDocuments, type UserText } from './inputFiles.ts';

/** The job form's values, with numbers as typed. */
export interface JobDraft {
  readonly name: JobName;
  readonly pattern: string;
  readonly code: string;
  readonly source: 'book' | 'own' | 'numbers';
  readonly numbers: string;
  readonly own: UserText | null;
  readonly splits: string;
  /** Null until the user changes it. Read it with `reducesOf`. */
  readonly reduces: string | null;
  readonly workers: string;
  /** The task timeout in ms. */
  readonly taskTimeout: string;
  readonly seed: string;
  readonly coordinator: JobSetup['coordinator'];
  readonly backups: boolean;
}

/** A form field that can have an error. */
type JobField = 'pattern' | 'code' | 'numbers' | 'own' | 'splits' | 'reduces' | 'workers' | 'taskTimeout' | 'seed';

/** An error message for each invalid field. */
export type JobFormErrors = Readonly<Partial<Record<JobField, string>>>;

/** The initial code of a custom job. */
export const EXAMPLE_JOB_CODE = verbatim`// How long the words are.
function map(document, text, emit) {
  for (const word of text.match(/\\p{L}+/gu) ?? []) {
    emit(String(word.length).padStart(2, ' '), '1');
  }
}

function reduce(key, values) {
  return String(values.length);
}
`;

export const DEFAULT_JOB_DRAFT: JobDraft = {
  name: 'wordcount',
  pattern: 'whale',
  code: EXAMPLE_JOB_CODE,
  source: 'book',
  numbers: '1000',
  own: null,
  splits: '8',
  reduces: null,
  workers: '3',
  taskTimeout: '1500',
  seed: '1',
  coordinator: 'pull',
  backups: false,
};

/** The built-in input text. */
export const DEFAULT_BOOK = { name: 'moby-dick', bytes: 1_205_000 } as const;

/**
 * The longest that a task computes, in virtual ms: long enough to watch, and much longer than a message. The rest of the default
 * timeout is for messages, and for a user's map function that emits more than a word count does.
 */
const LONGEST_MS = { map: 400, reduce: 800 } as const;

/** Gives the scenario's job the lowest speed at which no task takes too long. */
export function withSpeedFor(scenario: Scenario, sizes: TaskSizes): Scenario {
  const { setup } = scenario;
  const needed = Math.ceil(Math.max(sizes.map / LONGEST_MS.map, sizes.reduce / LONGEST_MS.reduce));
  const job = setup.job && { ...setup.job, speed: clamp(needed, ...JOB_LIMITS.speed) };
  return { ...scenario, setup: { ...setup, job } };
}

/** Whether the user's text is short enough to be stored in the scenario, and so in a link. */
export function fitsIntoScenario({ text }: Pick<UserText, 'text'>): boolean {
  return text.length <= JOB_LIMITS.text;
}

/** The table has room for the files of this many reduce tasks beside whole lines of the input. */
const SHORT_TEXT_REDUCES = 2;

/** Returns the number of reduce tasks as typed, or else one that suits the input. */
export function reducesOf({ reduces, source, own }: JobDraft): string {
  const isShort = source === 'own' && (own === null || fitsIntoScenario(own));
  return reduces ?? `${isShort ? SHORT_TEXT_REDUCES : DEFAULT_JOB.reduces}`;
}

/**
 * An index of one document would say the same of every word, so a single text is divided. Returns null if it stays whole. A text
 * that doesn't fit into a link does, because the link's readers open the undivided file.
 */
export function indexDocuments({ name, own }: Pick<JobDraft, 'name' | 'own'>): DividedText | null {
  const divided = name === 'index' && own && fitsIntoScenario(own) ? divideIntoDocuments(own.text) : null;
  return divided && fitsIntoScenario(divided) ? divided : null;
}

/** Turns the form's values into a scenario, or returns their errors. `withSpeedFor` completes the scenario. */
export function parseJobDraft(
  draft: JobDraft,
): { readonly ok: true; readonly scenario: Scenario } | { readonly ok: false; readonly errors: JobFormErrors } {
  const errors: Partial<Record<JobField, string>> = {};
  const whole = (field: JobField & keyof JobDraft, [low, high]: readonly [number, number]): number => {
    const text = (field === 'reduces' ? reducesOf(draft) : String(draft[field])).trim();
    const value = /^\d{1,10}$/.test(text) ? Number(text) : Number.NaN;
    if (value >= low && value <= high) return value;
    errors[field] = t`Enter a whole number from ${low} to ${high}.`;
    return low;
  };
  if (draft.name === 'grep' && draft.pattern === '') errors.pattern = t`Enter the text to find.`;
  const wrongCode = draft.name === 'custom' ? jobCodeError(draft.code) : null;
  if (wrongCode !== null) errors.code = wrongCode;
  const input = readInput(draft, whole, errors);
  const splits = whole('splits', JOB_LIMITS.splits);
  const job: JobSetup = {
    ...DEFAULT_JOB,
    name: draft.name,
    pattern: draft.name === 'grep' ? draft.pattern : '',
    code: draft.name === 'custom' ? draft.code : '',
    input,
    splits,
    reduces: whole('reduces', JOB_LIMITS.reduces),
    workers: whole('workers', [1, JOB_LIMITS.workers[1]]),
    coordinator: draft.coordinator,
    backups: draft.backups,
    taskTimeout: whole('taskTimeout', [1, 600_000]),
  };
  const seed = whole('seed', SETUP_OPTIONS.seed.bounds);
  if (Object.keys(errors).length > 0) return { ok: false, errors };
  const setup = { ...defaultSetupFor(job), seed };
  return { ok: true, scenario: { version: 1, title: jobTitle(job), setup, script: [], userCommands: [] } };
}

function readInput(
  draft: JobDraft,
  whole: (field: 'numbers', bounds: readonly [number, number]) => number,
  errors: Partial<Record<JobField, string>>,
): JobInput {
  switch (draft.source) {
    case 'book':
      return { kind: 'named', name: DEFAULT_BOOK.name, digest: null };
    case 'numbers':
      return { kind: 'numbers', count: whole('numbers', JOB_LIMITS.numbers) };
    case 'own': {
      const { own } = draft;
      if (own === null || own.text === '') {
        errors.own = t`Drop a file here, open one, or paste text.`;
        return DEFAULT_JOB.input;
      }
      const wrong = inputSizeError(own);
      if (wrong !== null) errors.own = wrong;
      return fitsIntoScenario(own)
        ? { kind: 'text', text: indexDocuments(draft)?.text ?? own.text }
        : { kind: 'named', name: own.name, digest: null };
    }
  }
}

/** Returns an error message if the input text is too large, otherwise null. */
export function inputSizeError({ bytes }: Pick<UserText, 'bytes'>): string | null {
  if (bytes <= JOB_LIMITS.handed) return null;
  return t`This text has ${roundedSizeText(bytes)}, but at most ${roundedSizeText(JOB_LIMITS.handed)} are allowed.`;
}

/** Returns an error message if the code is too long or lacks `map` or `reduce`, otherwise null. The sandbox checks the rest. */
export function jobCodeError(code: string): string | null {
  if (code.length > JOB_LIMITS.code) return t`Use at most ${JOB_LIMITS.code} characters. You have ${code.length}.`;
  const lacking = ['map', 'reduce'].filter((name) => !new RegExp(`\\b${name}\\b`).test(code));
  if (lacking.length === 0) return null;
  const names = andList(lacking);
  return plural(lacking.length, t`Add the missing function ${names}.`, t`Add the missing functions ${names}.`);
}
