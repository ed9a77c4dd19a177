// Stores the reader's first try at each question and goal of a test or a lecturer's lesson, so that a reload can't take it back.
import * as v from 'valibot';
import { LAST_MIGRATED_ENGINE } from '../../../model/base/version.ts';
import { readSaved, updateSaved } from './saved.ts';
import { arrayOrEmpty, objectOrEmpty } from './savedFormat.ts';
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
  /** The engine that the moves were made with. Absent without moves, and before engine 10. */
  engine: v.optional(v.number()),
});

const AttemptSchema = v.object({
  /** The `lessonRevision` of the lesson's text, which identifies the attempt. */
  revision: v.string(),
  id: v.nullable(v.string()),
  seed: v.number(),
  tries: v.array(FirstTrySchema),
});

export type FirstTry = v.InferOutput<typeof FirstTrySchema>;
export type Attempt = v.InferOutput<typeof AttemptSchema>;

/** Returns the attempts that can be read. The one that was changed last comes last. */
export const readAttempts = (): readonly Attempt[] =>
  arrayOrEmpty(readSaved(STORAGE_KEYS.attempts).items).filter((item) => v.is(AttemptSchema, item));

export function saveAttempt(attempt: Attempt): void {
  const isOther = (item: unknown) => objectOrEmpty(item).revision !== attempt.revision;
  updateSaved(STORAGE_KEYS.attempts, ({ items }) => ({ items: [...arrayOrEmpty(items).filter(isOther), attempt] }));
}

/** Merges two stored lists of attempts. Of two tries at one task, the older one counts. Unreadable items stay. */
export function mergeAttempts(older: readonly unknown[], newer: readonly unknown[]): readonly unknown[] {
  const olderAttempts = older.filter((item) => v.is(AttemptSchema, item));
  const replaced = new Set<unknown>();
  const merged = newer.map((item) => {
    if (!v.is(AttemptSchema, item)) return item;
    const old = olderAttempts.find(({ revision }) => revision === item.revision);
    if (!old) return item;
    replaced.add(old);
    const laterTries = item.tries.filter(({ stop }) => !old.tries.some((first) => first.stop === stop));
    return { ...item, tries: [...old.tries, ...laterTries] };
  });
  return [...older.filter((item) => !replaced.has(item)), ...merged];
}

export const engineOfTry = ({ engine = LAST_MIGRATED_ENGINE }: FirstTry): number => engine;
