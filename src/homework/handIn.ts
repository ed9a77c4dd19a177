// The file that a student hands in. It has no score: the grader works that out. docs/reference/formats.md describes the format.

import * as v from 'valibot';
import { decodeLeniently, decodeText } from '../files/decodeText.ts';
import { linkChecksum } from '../links/packing.ts';
import { ENGINE_VERSION } from '../model/base/version.ts';
import { t } from '../translations/translate.ts';
import { encodingProblemText } from '../wording/problems/encoding.ts';

/** The value of the file's first field, `format`, which identifies the file. */
export const HAND_IN_FORMAT = 'raft-playground-homework';

const HAND_IN_VERSION = 2;

export const HAND_IN_LIMITS = { bytes: 1_000_000, nameChars: 100 } as const;

const integer = (min: number) => v.pipe(v.number(), v.safeInteger(), v.minValue(min));
const shortText = v.pipe(v.string(), v.maxLength(1000));

const LessonSchema = v.object({
  /** The id of a built-in test or lesson, or `exercises`. null: a lecturer's lesson. */
  id: v.nullable(shortText),
  title: v.string(),
  /** The `lessonRevision` of its text. Exercises have none. */
  revision: v.nullable(shortText),
  /** A test's questions follow from its seed. */
  seed: integer(0),
});

/** A student's first try at a question or goal. Those that the student has skipped aren't listed. */
const AnswerSchema = v.object({
  /** The stop's number, from 1. */
  stop: integer(1),
  /** The choice's number, from 1. Goals have none. */
  choice: v.optional(integer(1)),
  /** All moves from the lesson's start until then, as lines of `by hand`. Earlier goals decide what the cluster looks like. */
  moves: v.array(v.string()),
  /** The verdict of the student's page. It earns no point. Absent in version 1, and if the page couldn't check the answer. */
  isRight: v.optional(v.boolean()),
  /**
   * The engine that showed the task, if it's older than the file's. The moves have the file's meanings all the same.
   */
  engine: v.optional(integer(1)),
});

const HandInSchema = v.object({
  engine: integer(1),
  name: v.pipe(v.string(), v.maxLength(HAND_IN_LIMITS.nameChars), v.regex(/\S/)),
  lesson: LessonSchema,
  answers: v.array(AnswerSchema),
  /** The student's code, by the rule's id. */
  code: v.record(v.string(), v.string()),
});

export type HandIn = v.InferOutput<typeof HandInSchema>;
export type HandInAnswer = v.InferOutput<typeof AnswerSchema>;
export type HandInLesson = v.InferOutput<typeof LessonSchema>;

/** A student's file has the code for all exercises, and the lecturer chooses which to grade. */
export const EXERCISES_LESSON = { id: 'exercises', title: '', revision: null, seed: 0 } as const satisfies HandInLesson;

/** Shows an edit with a text editor. It's no signature: anybody can compute it. Spaces and the order of fields don't matter. */
function checksumOf({ name, lesson, answers, code }: HandIn): string {
  const tries = answers.map(({ stop, choice, moves, isRight }) => [
    stop,
    choice,
    moves,
    ...(isRight === undefined ? [] : [isRight]),
  ]);
  const values = [name, lesson.id, lesson.revision, lesson.seed, tries, Object.entries(code).sort()];
  return linkChecksum(JSON.stringify(values).normalize());
}

export function handInText(work: Omit<HandIn, 'engine'>): string {
  const handIn = { engine: ENGINE_VERSION, ...work };
  const file = { format: HAND_IN_FORMAT, version: HAND_IN_VERSION, ...handIn, checksum: checksumOf(handIn) };
  return `${JSON.stringify(file, null, 2)}\n`;
}

export type HandInResult =
  | { readonly ok: true; readonly handIn: HandIn; readonly isEdited: boolean }
  | { readonly ok: false; readonly message: string };

export const refused = (message: string): HandInResult => ({ ok: false, message });

export const tooLarge = (): HandInResult => refused(t`The file is too large. A homework file has at most 1 MB.`);

/** Never throws. A message says what is wrong and what to do, without the file's name. */
export function readHandIn(bytes: Uint8Array): HandInResult {
  if (bytes.length > HAND_IN_LIMITS.bytes) return tooLarge();
  const decoded = decodeText(bytes);
  // Without its mark, UTF-16 has a zero byte beside each letter of the format's name.
  const text = decoded.ok ? decoded.text : decodeLeniently(bytes).replaceAll('\0', '');
  if (decoded.ok && text.trim() === '') return refused(t`The file is empty. Ask the student to save it again.`);
  if (!text.includes(HAND_IN_FORMAT))
    return refused(t`This isn’t a homework file. Students save one with “Hand in” at the end of their work.`);
  if (!decoded.ok) return refused(t`Line ${decoded.line}: ${encodingProblemText(decoded)}`);
  const file = parseObject(text);
  if (file?.format !== HAND_IN_FORMAT || typeof file.version !== 'number')
    return refused(t`The file was cut off or changed, so it can’t be read. Ask the student to save it again.`);
  if (file.version > HAND_IN_VERSION)
    return refused(t`The file is from a newer version of Raft Playground. Grade it with that version.`);
  const read = v.safeParse(HandInSchema, file, { abortEarly: true });
  if (read.success) return { ok: true, handIn: read.output, isEdited: file.checksum !== checksumOf(read.output) };
  const field = v.getDotPath(read.issues[0]) ?? '';
  return refused(t`The file’s field “${field}” is damaged. Ask the student to save it again.`);
}

function parseObject(text: string): Readonly<Record<string, unknown>> | null {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

/** Whether an operating system has put this file or folder beside the user's own. */
export const isSystemFile = (name: string): boolean => /^(\..*|__MACOSX|Thumbs\.db|desktop\.ini)$/is.test(name);
