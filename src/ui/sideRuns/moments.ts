// Finds the moments that the search shows, in the background worker. The reader's run isn't touched.
import type { RunName } from '../../content/questions/question.ts';
import { scenarioOfRun } from '../../content/questions/runs.ts';
import type { FoundMoment } from '../../model/scenario/foundMoment.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { BUG_TEXTS } from '../../wording/bugs/bugTexts.ts';
import { backgroundEngine } from '../app/pageSession.ts';

/** `at` are words of a stop or caption. */
export type MomentName = RunName & { readonly at?: string };

export interface ShownMoment extends FoundMoment {
  readonly scenario: Scenario;
}

/** The moment that was asked for last, because a reader opens the one whose picture they see. */
let last: { readonly name: string; readonly found: Promise<ShownMoment | string> } | null = null;

/** A string result is an error message. */
export function findMoment(moment: MomentName): Promise<ShownMoment | string> {
  const name = JSON.stringify(moment);
  if (last?.name === name) return last.found;
  const scenario = scenarioOfRun(moment, BUG_TEXTS);
  const found = backgroundEngine.findMoment(scenario, moment.at).then((result) => {
    if (typeof result !== 'string') return { ...result, scenario };
    last = null;
    return result;
  });
  last = { name, found };
  return found;
}
