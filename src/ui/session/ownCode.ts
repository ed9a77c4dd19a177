// Tracks which user-written rule code may run: code written here, or approved by the user. A link alone never runs code.
import type { Scenario } from '../../model/scenario/scenario.ts';
import { userRulesIn } from '../../model/scenario/walkScript.ts';
import { readSaved, updateSaved } from '../store/saved/saved.ts';
import { stringItems } from '../store/saved/savedFormat.ts';
import { STORAGE_KEYS } from '../store/saved/storage.ts';

/** The approved code texts. Approval lasts until the browser tab is closed. */
const allowed = new Set<string>(stringItems(readSaved(STORAGE_KEYS.allowedCode).codes));

const codesIn = (scenario: Scenario) => userRulesIn(scenario).map(({ code }) => code);

export function allowCode(...codes: readonly string[]): void {
  for (const code of codes) allowed.add(code);
  updateSaved(STORAGE_KEYS.allowedCode, () => ({ codes: [...allowed] }));
}

export const allowCodeOf = (scenario: Scenario) => allowCode(...codesIn(scenario));

export const isCodeAllowed = (scenario: Scenario): boolean => codesIn(scenario).every((code) => allowed.has(code));
