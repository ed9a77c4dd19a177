// Whether the run shown is a test that has passed: a lab test, or the user's own scenario. A preset is no test to its reader.
import type { PageState } from '../store/store.ts';
import { selectVerdict } from './historyVerdict.ts';

/** It expects something, has run to its end as it was written, and nothing has gone wrong. */
export function selectHasPassed(state: PageState): boolean {
  const { world, preset, scenario } = state;
  if (!world?.director.ended || preset !== null || !scenario.script.some(({ action }) => action.do === 'expect'))
    return false;
  const { handStep, failures } = world.director;
  const isWrong = failures.length + world.ghost.violations.length > 0 || selectVerdict(state)?.verdict === 'illegal';
  return handStep === null && !isWrong;
}
