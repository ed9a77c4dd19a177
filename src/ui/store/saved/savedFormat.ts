// The format of saved data: JSON objects with a version. Readers validate each field separately.
import { STORAGE_KEYS, type StorageKey } from './storage.ts';

export type SavedFields = Readonly<Record<string, unknown>>;

/** MIGRATIONS[n] turns a value of version n into one of version n + 1. To change a format, add one. Never edit those that exist. */
const MIGRATIONS: readonly ((value: unknown, slot: StorageKey) => unknown)[] = [
  // Version 0 had no field `version`, and two of its values were arrays.
  (value, { key }) => {
    if (!Array.isArray(value)) return value;
    if (key === STORAGE_KEYS.allowedCode.key) return { codes: value };
    return key === STORAGE_KEYS.firstRun.key ? { hash: value[0], link: value[1] } : value;
  },
];

export const SAVED_VERSION = MIGRATIONS.length;

export const isPlainObject = (value: unknown): value is SavedFields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const objectOrEmpty = (value: unknown): SavedFields => (isPlainObject(value) ? value : {});

export const arrayOrEmpty = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

export const stringItems = (value: unknown): readonly string[] =>
  arrayOrEmpty(value).filter((item) => typeof item === 'string');

export function savedVersionOf(value: unknown): number {
  const { version } = objectOrEmpty(value);
  return typeof version === 'number' && Number.isInteger(version) && version > 0 ? version : 0;
}

/** Converts a saved value to the current format. Newer versions stay unchanged. Returns null if the value is unreadable. */
export function migrateSaved(value: unknown, slot: StorageKey): SavedFields | null {
  const version = savedVersionOf(value);
  const current = MIGRATIONS.slice(version).reduce((old, migrate) => migrate(old, slot), value);
  return isPlainObject(current) ? { ...current, version: Math.max(version, SAVED_VERSION) } : null;
}

const kindOf = (value: unknown): string => (Array.isArray(value) ? 'array' : typeof value);

/** Whether `next` changes the type of any part of `old`. The page can't have understood such a part. */
export function overwritesUnknownData(old: unknown, next: unknown): boolean {
  if (old === undefined || old === null || next === null || old === next) return false;
  if (!isPlainObject(old) || !isPlainObject(next)) return kindOf(old) !== kindOf(next);
  return Object.keys(old).some((name) => overwritesUnknownData(old[name], next[name]));
}
