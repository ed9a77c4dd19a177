// Breakpoints as text: a condition in the words of a scenario.
import type { ScenarioError } from '../../language/parse.ts';
import { parseCondition } from '../../language/parse.ts';
import { printCondition } from '../../language/printCondition.ts';
import { selectIsRecording } from '../store/selectors.ts';
import { pageStore } from '../store/store.ts';
import { examplesFor } from '../widgets/condition/examples.ts';
import { session } from './pageSession.ts';

/** Runs until a condition is true, and remembers it. Returns what is wrong with the text, if anything. */
export function runUntilText(text: string): ScenarioError | null {
  const state = pageStore.getState();
  const { setup } = state.scenario;
  const read = parseCondition(text.trim(), setup);
  if (!read.ok) return read.error;
  const breakpoint = printCondition(read.condition);
  const example = examplesFor(setup).find(({ condition }) => condition === breakpoint);
  pageStore.setState({ breakpoint });
  // In a recording, single decisions are checked too. Conditions can't see those.
  if (selectIsRecording(state) && breakpoint === 'violation') void session.jump(['violation'], true);
  else void session.runUntil(read.condition, example ? `“${example.says}”` : breakpoint);
  return null;
}
