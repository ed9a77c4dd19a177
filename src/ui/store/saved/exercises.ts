// Stores the user's exercise code in the browser. Code for rules that this version doesn't know is preserved.
import { USER_RULE_IDS, type UserRuleId } from '../../../model/raft/userRule.ts';
import { readSaved, updateSaved } from './saved.ts';
import { objectOrEmpty, type SavedFields } from './savedFormat.ts';
import { STORAGE_KEYS } from './storage.ts';

export type CodeByRule = Readonly<Record<string, string>>;

export interface SavedExercises {
  readonly open: UserRuleId;
  /** What the reader has written, finished or not. */
  readonly code: CodeByRule;
  /** The code that has passed all tests. */
  readonly passed: CodeByRule;
}

/** Adds what isn't part of the user's work, and so never comes from a file. */
export interface CheckedExercises extends SavedExercises {
  /** The passed code that this browser has found right on all small inputs. Older releases tried fewer. */
  readonly checked: CodeByRule;
}

/** The stored name of `checked`. It changes when inputs are added, so that all passed code is checked again. */
const CHECKED = 'checked2';

const codesIn = (value: unknown): CodeByRule =>
  Object.fromEntries(
    Object.entries(objectOrEmpty(value)).filter((one): one is [string, string] => typeof one[1] === 'string'),
  );

export function parseSavedExercises({ open, code, passed }: SavedFields): SavedExercises {
  return {
    open: USER_RULE_IDS.find((id) => id === open) ?? 'electionQuorum',
    // If the current code is missing or damaged, fall back to the last code that passed.
    code: { ...codesIn(passed), ...codesIn(code) },
    passed: codesIn(passed),
  };
}

export const readExercises = (): SavedExercises => parseSavedExercises(readSaved(STORAGE_KEYS.exercises));

export function readCheckedExercises(): CheckedExercises {
  const saved = readSaved(STORAGE_KEYS.exercises);
  return { ...parseSavedExercises(saved), checked: codesIn(saved[CHECKED]) };
}

/** Saves the code of the given rules, and keeps the code of all other rules. */
export function saveExercises({ open, code, passed, checked }: Partial<CheckedExercises>): void {
  updateSaved(STORAGE_KEYS.exercises, (saved) => ({
    open: open ?? saved.open ?? parseSavedExercises(saved).open,
    code: { ...objectOrEmpty(saved.code), ...code },
    passed: { ...objectOrEmpty(saved.passed), ...passed },
    ...(checked && { [CHECKED]: { ...objectOrEmpty(saved[CHECKED]), ...checked } }),
  }));
}
