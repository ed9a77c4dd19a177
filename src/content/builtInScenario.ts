import { parse } from '../language/parse.ts';
import type { Scenario } from '../model/scenario.ts';

/** The scenario in a text that comes with the page. An error in it is our own bug, so this throws. */
export function builtInScenario(text: string): Scenario {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(`A built-in scenario can’t be read: ${JSON.stringify(parsed.errors)}\n\n${text}`);
  return parsed.scenario;
}
