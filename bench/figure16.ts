// The measurement of the paper's Figure 16, which several rows use.
import { findMeasurement } from '../src/content/presets/measurements.ts';
import { rowLabels } from '../src/model/measure/measurement.ts';
import type { Scenario } from '../src/model/scenario/scenario.ts';
import { parse } from '../src/scenario/parse.ts';
import { rowScenario } from '../src/scenario/rows.ts';

export const FIGURE_16 = 'measure-randomness';

/** Returns the scenario of each of its four rows. */
export function figure16Rows(): Scenario[] {
  const parsed = parse(findMeasurement(FIGURE_16)?.text ?? '');
  if (!parsed.ok) throw new Error('the measurement can’t be read');
  return rowLabels(parsed.scenario).map((_, row) => rowScenario(parsed.scenario, row));
}
