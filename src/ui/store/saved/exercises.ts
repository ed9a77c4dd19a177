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

/** Saves the code of the given rules, and keeps the code of all other rules. */
export function saveExercises({ open, code, passed }: Partial<SavedExercises>): void {
  updateSaved(STORAGE_KEYS.exercises, (saved) => ({
    open: open ?? saved.open ?? parseSavedExercises(saved).open,
    code: { ...objectOrEmpty(saved.code), ...code },
    passed: { ...objectOrEmpty(saved.passed), ...passed },
  }));
}
