// Runs lab tests with the user's rules, and finds the rules that make a test fail.
import { EXERCISE_SEEDS } from '../../../content/exercises/exercises.ts';
import { type RuleLines, withOwnRules } from '../../../content/exercises/ownRules.ts';
import type { Lab } from '../../../content/labs/lab.ts';
import { labScenario } from '../../../content/labs/labScenario.ts';
import type { UserRuleId, UserRules } from '../../../model/raft/userRule.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { t } from '../../../translations/translate.ts';
import type { TrialReply } from '../../../wire/protocol.ts';
import { OWN_RULE_TITLES } from '../../../wording/rules/ruleTitles.ts';
import { andList, sentences } from '../../../wording/text/richText.ts';
import { type LabFailure, labFailureOf, labFailureText } from '../../sideRuns/labResults.ts';

export interface LabRunner {
  readonly trial: (scenario: Scenario) => Promise<TrialReply | string>;
  /** False once the user has stopped the tests. */
  readonly isCurrent: () => boolean;
  readonly showProgress: (text: string) => void;
}

export interface LabOptions {
  /** The rule that the user is working on. A failure names the other rules that cause it. */
  readonly tested?: UserRuleId;
  readonly seeds?: readonly number[];
}

export interface FailedLabRun {
  readonly text: string;
  /** The link to the moment at which the run failed. */
  readonly run: string | null;
  readonly scenario: Scenario;
  /** The rules besides the tested one without which the run passes. */
  readonly culprits: readonly UserRuleId[];
}

/** Returns the shortest failing run of the first test that fails. Null if all tests pass, or were stopped. */
export async function runLabs(
  runner: LabRunner,
  labs: readonly Lab[],
  own: UserRules,
  { tested, seeds = EXERCISE_SEEDS }: LabOptions = {},
): Promise<FailedLabRun | null> {
  for (const lab of labs) {
    let shortest: { readonly failure: LabFailure; readonly steps: number; readonly scenario: Scenario } | null = null;
    for (const seed of seeds) {
      runner.showProgress(t`Running the lab test ${lab.name} on seed ${seed} of ${seeds.length}…`);
      const scenario = withOwnRules(labScenario(lab, seed), own);
      const reply = await runner.trial(scenario);
      if (!runner.isCurrent()) return null;
      const failure = labFailureOf(scenario, reply, lab.longest);
      const steps = typeof reply === 'string' ? 0 : reply.steps;
      if (failure && (!shortest || steps < shortest.steps)) shortest = { failure, steps, scenario };
    }
    if (!shortest) continue;
    const { failure, scenario } = shortest;
    const culprits = failure.link === null ? [] : await findCulprits(runner, lab, failure.seed, own, tested);
    return { text: failureText(lab, failure, culprits), run: failure.link, scenario, culprits };
  }
  return null;
}

/**
 * Puts the paper's rule back for one rule after another, and returns those without which the run passes. A rule that is
 * put back keeps its line, because the script's random choices depend on the number of commands.
 */
async function findCulprits(
  runner: LabRunner,
  lab: Lab,
  seed: number,
  own: UserRules,
  tested: UserRuleId | undefined,
): Promise<UserRuleId[]> {
  const culprits: UserRuleId[] = [];
  let failing: RuleLines = own;
  for (const rule of (Object.keys(own) as UserRuleId[]).filter((id) => id !== tested)) {
    if (!runner.isCurrent()) break;
    runner.showProgress(t`The lab test ${lab.name} failed. Looking for the rule that causes this…`);
    const fewer: RuleLines = { ...failing, [rule]: null };
    const scenario = withOwnRules(labScenario(lab, seed), fewer);
    if (labFailureOf(scenario, await runner.trial(scenario), lab.longest)) failing = fewer;
    else culprits.push(rule);
  }
  return culprits;
}

function failureText({ name }: Lab, failure: LabFailure, culprits: readonly UserRuleId[]): string {
  const titles = andList(culprits.map((rule) => t(OWN_RULE_TITLES[rule])).map((text) => t`“${text}”`));
  return sentences(
    culprits.length === 0
      ? t`The lab test ${name} failed on seed ${failure.seed}.`
      : t`Your code for ${titles} made the lab test ${name} fail on seed ${failure.seed}.`,
    labFailureText(failure),
  );
}
