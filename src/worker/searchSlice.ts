// Runs the bug search in short time slices, so that the page can show results so far and stop the search.

import { type BugSearchProgress, type Counterexample, findBugs, searchStartWorlds } from '../engine/search/findBugs.ts';
import { counterexampleToCommands } from '../engine/search/toCommands.ts';
import { runTrial } from '../engine/trials/trial.ts';
import { evaluateCondition } from '../engine/world/conditions.ts';
import { counterexampleToScenario } from '../export/foundScenario.ts';
import type { UserRules } from '../model/raft/userRule.ts';
import { compareTimes, withLinesByHand } from '../model/scenario/byHand.ts';
import type { ExactTime, Scenario } from '../model/scenario/scenario.ts';
import { userRulesIn } from '../model/scenario/walkScript.ts';
import { serversOf, type World } from '../model/world.ts';
import { parse } from '../scenario/parse.ts';
import { print } from '../scenario/print.ts';
import { printCondition } from '../scenario/printCondition.ts';
import { scenarioSourceText } from '../scenario/sourceText.ts';
import type { FoundRun, SearchReply, SearchRequest } from '../wire/protocol.ts';

/** The real time that one slice takes. */
const SLICE_MS = 200;

/** Returns a handler for search requests. A request with the same id as the last one continues that search. */
export function createSearcher(clock: (() => number) | null) {
  let id = 0;
  let reports: Generator<BugSearchProgress, never> | null = null;
  const converted = new WeakMap<Counterexample, FoundRun>();

  return (request: SearchRequest): SearchReply => {
    if (reports === null || request.search !== id) {
      const { goal, seed, shard } = request;
      const isReached = goal && ((world: World) => evaluateCondition(world, goal).holds);
      reports = findBugs({ starts: startsFor(request), seed, goal: isReached, shard });
      ({ search: id } = request);
    }
    const began = clock?.() ?? 0;
    let { value: progress } = reports.next();
    while (clock !== null && clock() - began < SLICE_MS) ({ value: progress } = reports.next());
    const found = progress.findings.map((finding) => {
      const run = converted.get(finding) ?? foundRun(finding, request);
      converted.set(finding, run);
      return run;
    });
    const { runs, steps, failed, seen } = progress;
    return { type: 'searched', runs, steps, failed, seen, found };
  };
}

/** Returns the initial worlds: the run's world at `until`, or new clusters with the scenario's setup and the user's rules. */
function startsFor({ scenario, until }: SearchRequest): World[] {
  if (until !== null) return [runTrial(scenario, { until: { step: until } }).world];
  const own: UserRules = Object.fromEntries(userRulesIn(scenario).map(({ rule, code }) => [rule, code]));
  return searchStartWorlds(scenario.setup, Object.keys(own).length > 0 ? own : undefined);
}

/** Converts a counterexample for the page: its scenario text, and the moment at which it fails. */
function foundRun(finding: Counterexample, { scenario, until, goal }: SearchRequest): FoundRun {
  const text =
    until === null ? print(counterexampleToScenario(finding, goal)) : scenarioSourceText(continued(scenario, finding));
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(`The text of a found run can’t be read: ${JSON.stringify(parsed.errors)}`);
  const steps = until === null ? null : { step: finding.start.step + counterexampleToCommands(finding).length };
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

/** Returns the scenario up to the start of the search, followed by the counterexample's commands. */
function continued(scenario: Scenario, finding: Counterexample): Scenario {
  const { now, after } = finding.start;
  const isBefore = (time: ExactTime): boolean => compareTimes(time, { tick: now, after }) < 0;
  return withLinesByHand(scenario, {
    userCommands: [...scenario.userCommands.filter(isBefore), ...counterexampleToCommands(finding)],
    annotations: scenario.annotations?.filter(isBefore) ?? [],
  });
}
