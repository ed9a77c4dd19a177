// Chooses the run to preview beside an exercise: with the paper's rule, with the user's code, or both if they differ.
import { createStore } from 'zustand/vanilla';
import { demoScenarioFor } from '../../../content/exercises/demos.ts';
import type { Exercise } from '../../../content/exercises/exercises.ts';
import { withOwnRules } from '../../../content/exercises/ownRules.ts';
import { labScenario } from '../../../content/labs/labScenario.ts';
import { findLab } from '../../../content/labs/labs.ts';
import type { Tick } from '../../../model/base/ids.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { backgroundEngine, mayAutoplay } from '../../app/pageSession.ts';
import { createComparison } from '../../sideRuns/comparison.ts';

/** Virtual ms per real ms. At this speed a run takes about ten seconds. */
const SPEED = 1 / 15;
/** In virtual ms. Wrong code can stall a run for a long time, which is useless to watch. */
const MAX_PREVIEW_MS = 1500;
/** How much of a lab test is searched for a difference, in virtual ms. */
const SEARCH_LIMIT_MS = 10_000;

export const comparison = createComparison(() => SPEED);

export interface PreviewVerdict {
  /** `unseen`: the code is wrong, but that makes no difference in the runs that were tried. */
  readonly code: 'paper' | 'right' | 'wrong' | 'unseen';
  /** The time at which the user's code breaks an invariant; null if no invariant breaks. */
  readonly brokenAt: Tick | null;
}

export const previewStore = createStore<PreviewVerdict>()(() => ({ code: 'paper', brokenAt: null }));

/** Counts the previews, so that late results of an older preview are ignored. */
let latest = 0;

/** Starts a new preview. Returns a function that checks whether this preview is still the latest. */
function begin(code: PreviewVerdict['code']): () => boolean {
  const mine = ++latest;
  comparison.clear();
  previewStore.setState({ code, brokenAt: null });
  return () => mine === latest;
}

export const stopPreview = (): void => void begin('paper');

/** Runs the scenario and returns the time at which its preview ends and the time of the first violation. */
async function previewTimes(scenario: Scenario): Promise<{ readonly end: Tick; readonly brokenAt: Tick | null }> {
  const run = await backgroundEngine.trial(scenario);
  if (typeof run === 'string') return { end: MAX_PREVIEW_MS, brokenAt: null };
  const brokenAt = run.violations[0]?.at ?? null;
  return { end: Math.max(Math.min(run.endedAt, MAX_PREVIEW_MS), brokenAt ?? 0), brokenAt };
}

async function showAlone(scenario: Scenario, isLatest: () => boolean): Promise<void> {
  const { end } = await previewTimes(scenario);
  if (isLatest()) await comparison.showRuns([scenario], end);
}

export const previewPaperRule = ({ rule }: Exercise): Promise<void> => showAlone(demoScenarioFor(rule), begin('paper'));

export async function previewCorrectCode({ rule }: Exercise, code: string): Promise<void> {
  const isLatest = begin('right');
  await showAlone(withOwnRules(demoScenarioFor(rule), { [rule]: code }), isLatest);
  if (isLatest() && mayAutoplay()) await comparison.togglePlay();
}

/** Previews the first run in which the code changes the behaviour. `failed` is a lab test that the code failed. */
export async function previewWrongCode({ rule, labs }: Exercise, code: string, failed: Scenario | null): Promise<void> {
  const isLatest = begin('wrong');
  const withCode = (scenario: Scenario) => withOwnRules(scenario, { [rule]: code });
  const show = withCode(demoScenarioFor(rule));
  const tests = labs.flatMap((id) => findLab(id) ?? []).map((lab) => withCode(labScenario(lab, 1)));
  for (const scenario of failed ? [failed] : [show, ...tests]) {
    const { end, brokenAt } = await previewTimes(scenario);
    if (isLatest()) await comparison.compare(scenario, Math.max(end, SEARCH_LIMIT_MS), end);
    if (!isLatest()) return;
    if (comparison.store.getState().state !== 'none') return previewStore.setState({ brokenAt });
  }
  previewStore.setState({ code: 'unseen' });
  await showAlone(show, isLatest);
}
