// Stores the reader's first try at each question and goal of a test or a lecturer's lesson, so that a reload can't take it back.
import * as v from 'valibot';
import { LAST_MIGRATED_ENGINE, needsMigration } from '../../../model/base/version.ts';
import { readSaved, updateSaved } from './saved.ts';
import { arrayOrEmpty, objectOrEmpty, type SavedFields } from './savedFormat.ts';
import { STORAGE_KEYS } from './storage.ts';

const FirstTrySchema = v.looseObject({
  /** The stop's number, from 1. */
  stop: v.number(),
  /** The reader's choice, from 1. */
  choice: v.optional(v.number()),
  /** The right choice, once the reader has seen its reveal or gone past it. */
  right: v.optional(v.number()),
  /** All moves until then. null: the reader has let the page show the answer or the solution. */
  moves: v.nullable(v.array(v.string())),
  /** The engine that the try was made with. Absent before engine 10, and in 2.0.0 without moves. */
  engine: v.optional(v.number()),
});

const AttemptSchema = v.object({
  /** The `lessonRevision` of the lesson's text, which identifies the attempt. */
  revision: v.string(),
  id: v.nullable(v.string()),
  seed: v.number(),
  tries: v.array(FirstTrySchema),
  /** When the last try was added, in ms since 1970. It orders the attempts of two browsers. Absent before engine 10. */
  time: v.optional(v.number()),
  /** Whether the reader began this test for themselves: not by a link, nor to present it. Absent before engine 10. */
  isOwn: v.optional(v.boolean()),
});

export type FirstTry = v.InferOutput<typeof FirstTrySchema>;
export type Attempt = v.InferOutput<typeof AttemptSchema>;

export const parseAttempts = ({ items }: SavedFields): readonly Attempt[] =>
  arrayOrEmpty(items).filter((item) => v.is(AttemptSchema, item));

/** Returns the attempts that can be read. The one that was changed last in this browser comes last. */
export const readAttempts = (): readonly Attempt[] => parseAttempts(readSaved(STORAGE_KEYS.attempts));

/** Returns the `time` of a try that is made now. It's the latest of all, even if a clock is wrong. */
export const nextTryTime = (): number =>
  readAttempts().reduce((next, { time = 0 }) => Math.max(next, time + 1), Date.now());

export function saveAttempt(attempt: Attempt): void {
  const isOther = (item: unknown) => objectOrEmpty(item).revision !== attempt.revision;
  updateSaved(STORAGE_KEYS.attempts, ({ items }) => ({ items: [...arrayOrEmpty(items).filter(isOther), attempt] }));
}

/** Names a try's task. Before engine 10, the same lesson may have had another run. */
const taskOfTry = (first: FirstTry): string => `${first.stop} ${needsMigration(engineOfTry(first))}`;

/** Joins two records of one attempt. Of two tries at one task, that of `kept` counts. */
export function joinAttempts(kept: Attempt, other: Attempt): Attempt {
  const own = listTriesWithEngines(kept);
  const added = listTriesWithEngines(other).filter((first) => !own.map(taskOfTry).includes(taskOfTry(first)));
  const time = added.length > 0 ? Math.max(kept.time ?? 0, other.time ?? 0) : 0;
  return {
    ...other,
    ...kept,
    tries: [...own, ...added],
    ...(time > 0 && { time }),
    ...(other.isOwn && { isOwn: true }),
  };
}

/** Merges two stored lists of attempts. `join` gets the two records of an attempt that is in both. Unreadable items stay. */
export function mergeAttempts(
  older: readonly unknown[],
  newer: readonly unknown[],
  join: (older: Attempt, newer: Attempt) => Attempt = joinAttempts,
): readonly unknown[] {
  const olderAttempts = parseAttempts({ items: older });
  const replaced = new Set<unknown>();
  const merged = newer.map((item) => {
    if (!v.is(AttemptSchema, item)) return item;
    const old = olderAttempts.find(({ revision }) => revision === item.revision);
    if (!old) return item;
    replaced.add(old);
    return join(old, item);
  });
  return [...older.filter((item) => !replaced.has(item)), ...merged];
}

export const engineOfTry = ({ engine = LAST_MIGRATED_ENGINE }: FirstTry): number => engine;

/** Returns an attempt's tries, each with its engine. Only engine 10 has stored a `time` without one. */
export function listTriesWithEngines({ tries, time }: Attempt): FirstTry[] {
  const guess = ({ moves }: FirstTry): number => (time !== undefined && !moves?.length ? 10 : LAST_MIGRATED_ENGINE);
  return tries.map((first) => ({ ...first, engine: first.engine ?? guess(first) }));
}
