// Opens the chart of a measurement in place of the run, and leaves it for the run of one dot.

import { builtInScenario } from '../../content/builtInScenario.ts';
import { type Recipe, recipeText } from '../../content/measureRecipes.ts';
import { findMeasurement } from '../../content/presets/measurements.ts';
import type { StepIndex } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import { runningSetup } from '../../model/scenario/runningSetup.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import { parse } from '../../scenario/parse.ts';
import { reparse } from '../../scenario/sourceText.ts';
import { t } from '../../translations/translate.ts';
import { explainEvent } from '../actions/inspect.ts';
import { notify } from '../session/notices.ts';
import { replayedSheet } from '../store/screen.ts';
import { selectOpenSheet, withUserCommands } from '../store/selectors.ts';
import { pageStore } from '../store/store.ts';
import { openSheet, playReplay } from './openSheet.ts';
import { session } from './pageSession.ts';

export const openChart = (scenario: Scenario): void => openSheet({ kind: 'chart', scenario });

export function openMeasurement(id: string): void {
  const known = findMeasurement(id);
  if (known) openChart(builtInScenario(known.text));
}

/** Opens the chart of the scenario that runs. After the run of a dot, that is the chart which it came from. */
export function openChartOfRun(): void {
  const state = pageStore.getState();
  const sheet = selectOpenSheet(state) ?? replayedSheet(state.screen);
  if (sheet?.kind === 'chart') openSheet(sheet);
  else openChart(withUserCommands(state));
}

/** The chart that "Measure this" has led to, with the choices in its form, and the setup that it began with. */
let lastMeasured: { readonly setup: Setup; readonly scenario: Scenario } | null = null;

export function openRecipe(recipe: Recipe): void {
  const read = parse(recipeText(recipe));
  if (!read.ok) return;
  const sheet = selectOpenSheet(pageStore.getState());
  if (sheet?.kind === 'chart' && sheet.scenario === lastMeasured?.scenario)
    lastMeasured = { ...lastMeasured, scenario: read.scenario };
  openChart(read.scenario);
}

/** Measures the cluster with the settings that it has now. The same settings bring back the chart that was closed. */
export function measureThis(): void {
  const { world } = pageStore.getState();
  if (!world) return;
  const setup = runningSetup(world);
  if (!isEqual(lastMeasured?.setup, setup)) {
    const read = parse(recipeText({ setup, subject: 'downtime', setting: 'election' }));
    lastMeasured = read.ok ? { setup, scenario: read.scenario } : null;
  }
  if (lastMeasured) openChart(lastMeasured.scenario);
}

/**
 * `step` is that of the `measure` line. The election or answer that the line waited for is shown, since that has a "Why?".
 * `headline` has the dot's value.
 */
export async function openDot(run: Scenario, step: StepIndex, headline: string): Promise<void> {
  const read = reparse(run);
  const scenario = read.ok ? read.scenario : run;
  await playReplay(scenario, step);
  const { events, world, scenario: shown } = pageStore.getState();
  if (shown.script !== scenario.script) return;
  const awaited = events.findLast(
    ({ type, at, step: its }) =>
      (type === 'BecameLeader' || type === 'OperationReturned') && at === world?.now && its <= step,
  );
  if (awaited) await session.seek({ step: awaited.step });
  const action = awaited ? { label: t`Why?`, run: () => explainEvent(awaited) } : null;
  notify(pageStore, { tone: 'info', title: headline, detail: '', action });
}
