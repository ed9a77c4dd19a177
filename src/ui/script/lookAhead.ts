// Runs the script of Play's run in the background, to learn its outline. The run on screen stays where it is: running
// it ahead would give away its alarms, and make the user's first action start a branch.
import { countStops } from '../../model/scenario/director.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { type Outline, outlineStore } from '../store/outline.ts';
import { selectUserCommands } from '../store/selectors.ts';
import type { PageState, PageStore } from '../store/store.ts';
import type { RunLines } from './checker.ts';

const MAX_STEPS = 20_000;

/** Selects the scenario whose future may be shown. Its code is allowed, because it runs on screen. */
function selectForeseeable(state: PageState): Scenario | null {
  const { screen, world, recording, scenario } = state;
  const isAsWritten = world !== null && recording === null && selectUserCommands(state).length === 0;
  return screen.kind === 'play' && isAsWritten && scenario.script.length > 0 ? scenario : null;
}

/** Returns null for a script that has stops, is too long or can't be run. */
async function findOutline(scenario: Scenario, runLines: RunLines, abort: AbortController): Promise<Outline | null> {
  if (countStops(scenario.script) > 0) return null;
  const run = await runLines(scenario, {
    signal: abort.signal,
    onProgress: ({ step }) => step > MAX_STEPS && abort.abort(),
  }).catch(() => null);
  if (run === null || typeof run === 'string') return null;
  const { captions, visits, visitCount, trial } = run;
  const last = (visits.length === visitCount && visits.at(-1)) || { step: trial.steps, at: trial.endedAt };
  return last.step > MAX_STEPS ? null : { captions, end: { step: last.step, tick: last.at } };
}

/** Keeps `outlineStore` current, until the returned function is called. */
export function watchOutline(store: PageStore, runLines: RunLines): () => void {
  let latest = new AbortController();
  async function update(scenario: Scenario | null): Promise<void> {
    latest.abort();
    const abort = new AbortController();
    latest = abort;
    outlineStore.setState(null, true);
    const outline = scenario && (await findOutline(scenario, runLines, abort));
    if (!abort.signal.aborted) outlineStore.setState(outline, true);
  }
  const stop = store.subscribe(selectForeseeable, (scenario) => void update(scenario), { fireImmediately: true });
  return () => {
    stop();
    void update(null);
  };
}
