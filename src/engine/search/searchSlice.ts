// The search for bugs as the page uses it: in slices, so that the page can show what has been found so far, and stop.
import { parse } from '../../language/parse.ts';
import { print } from '../../language/print.ts';
import { printCondition } from '../../language/printCondition.ts';
import { textOf } from '../../language/text.ts';
import type { OwnRules } from '../../model/ownRule.ts';
import type { Scenario, UserCommand } from '../../model/scenario.ts';
import { ownRulesIn } from '../../model/scriptParts.ts';
import { serversOf, type World } from '../../model/world.ts';
import type { FoundRun, SearchReply, SearchRequest } from '../../wire/protocol.ts';
import { runTrial } from '../trial.ts';
import { judge } from '../world/conditions.ts';
import { type Finding, findBugs, type Progress, startsOf } from './findBugs.ts';
import { toScenario, toUserCommands } from './toScenario.ts';

/** Wall time of a slice, in ms. */
const SLICE = 200;

/** A searcher knows the search that it was asked for last. */
export function createSearcher(clock: (() => number) | null) {
  let id = 0;
  let reports: Generator<Progress, never> | null = null;
  const told = new WeakMap<Finding, FoundRun>();

  return (request: SearchRequest): SearchReply => {
    if (reports === null || request.search !== id) {
      const { goal, seed, shard } = request;
      const isReached = goal && ((world: World) => judge(world, goal).holds);
      reports = findBugs({ starts: startsFor(request), seed, goal: isReached, shard });
      ({ search: id } = request);
    }
    const began = clock?.() ?? 0;
    let { value: progress } = reports.next();
    while (clock !== null && clock() - began < SLICE) ({ value: progress } = reports.next());
    const found = progress.findings.map((finding) => {
      const run = told.get(finding) ?? foundRun(finding, request);
      told.set(finding, run);
      return run;
    });
    const { runs, steps, failed, seen } = progress;
    return { type: 'searched', runs, steps, failed, seen, found };
  };
}

/** From a moment of a run, or from the beginning of a cluster with its setup and the user's own rules. */
function startsFor({ scenario, until }: SearchRequest): World[] {
  if (until !== null) return [runTrial(scenario, { until: { step: until } }).world];
  const own: OwnRules = Object.fromEntries(ownRulesIn(scenario).map(({ rule, code }) => [rule, code]));
  return startsOf(scenario.setup, Object.keys(own).length > 0 ? own : undefined);
}

/** The run as the page shows it: its text, and the moment at which it goes wrong. */
function foundRun(finding: Finding, { scenario, until, goal }: SearchRequest): FoundRun {
  const text = until === null ? print(toScenario(finding, goal)) : textOf(continued(scenario, finding));
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(`The text of a found run can’t be read: ${JSON.stringify(parsed.errors)}`);
  const steps = until === null ? null : { step: finding.start.step + toUserCommands(finding).length };
  const { world, fault, failures, violations } = runTrial(parsed.scenario, { until: steps });
  return {
    failure: finding.failure,
    goal: goal && printCondition(goal),
    violation: violations.find(({ invariant }) => invariant === finding.failure) ?? null,
    problem: failures[0]?.problem ?? null,
    servers: serversOf(finding.start).length,
    text,
    from: until === null ? null : { step: finding.start.step, tick: finding.start.now },
    at: fault ? { step: fault.step, tick: fault.at } : { step: world.step, tick: world.now },
  };
}

/** The scenario up to the moment at which the search began, and then what it found. */
function continued(scenario: Scenario, finding: Finding): Scenario {
  const { now, after } = finding.start;
  const isBefore = (hand: UserCommand) => hand.tick < now || (hand.tick === now && hand.after < after);
  return { ...scenario, userCommands: [...scenario.userCommands.filter(isBefore), ...toUserCommands(finding)] };
}
