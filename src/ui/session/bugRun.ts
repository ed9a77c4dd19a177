// The shortest scenario that shows a bug. It's large, so it's loaded when it's asked for.
import { bugScenario } from '../../content/bugs/bugScripts.ts';
import { parse } from '../../language/parse.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { BugId } from '../../model/setup.ts';
import { BUG_TEXTS } from '../../wording/bugs.ts';

export function bugRun(bug: BugId): Scenario {
  const parsed = parse(bugScenario(bug, BUG_TEXTS[bug]));
  if (!parsed.ok) throw new Error(`The scenario of the bug ${bug} has an error`);
  return parsed.scenario;
}
