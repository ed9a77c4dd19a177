// The moments that the static pages show. Each is computed by the engine, and its link opens the same moment in the playground.

import { loadJobBook } from '../content/books/books.ts';
import type { Lab } from '../content/labs/lab.ts';
import { labScenario } from '../content/labs/labScenario.ts';
import { scenarioOfRun } from '../content/questions/runs.ts';
import { runTrial } from '../engine/trials/trial.ts';
import { encodeLink, linkSource } from '../links/link.ts';
import { ENGINE_VERSION } from '../model/base/version.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import type { BugId } from '../model/scenario/setup.ts';
import type { World } from '../model/world.ts';
import { BUG_TEXTS } from '../wording/bugs/bugTexts.ts';

export interface ExampleMoment {
  readonly scenario: Scenario;
  readonly world: World;
  /** The URL fragment that opens this moment, without `#`. */
  readonly link: string;
}

/** Returns the moment of a run's most serious violation, or else of a failed expectation, or else its end. */
async function outcomeOf(scenario: Scenario): Promise<ExampleMoment> {
  const data = await loadJobBook(scenario.setup);
  const whole = runTrial(scenario, { until: null, data });
  const { world } = whole.fault ? runTrial(scenario, { until: { step: whole.fault.step }, data }) : whole;
  const link = encodeLink({
    engine: ENGINE_VERSION,
    ...linkSource(scenario, null),
    cursor: { step: world.step, tick: world.now },
    view: { tab: null, speed: null, selection: null },
    fingerprint: null,
  });
  return { scenario, world, link };
}

export const bugMoment = (bug: BugId): Promise<ExampleMoment> => outcomeOf(scenarioOfRun({ bug }, BUG_TEXTS));

export const labMoment = (lab: Lab): Promise<ExampleMoment> => outcomeOf(labScenario(lab, 1));
